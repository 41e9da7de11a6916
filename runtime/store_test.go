package runtime_test

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/servertest"
)

// A test of this package runs the same code on each database, in the subtests /sqlite, /postgres and /mysql.

// database is a kind of database that the tests run on.
type database struct {
	name string
	// open opens the database with that number n times, as n processes would. It is empty when a test starts. Commits need to survive
	// a power failure only if durable is set.
	open func(t testing.TB, number, n int, durable bool) []store.Store
	// durabilityWarning is part of Doctor's warning if the database is not durable. It is empty if the database always is.
	durabilityWarning string
	// ownsTransactions is set if the store itself begins the transactions of inTransaction, and so detects calls inside them.
	ownsTransactions bool
	// locks is set if a lock reveals the death of a process at once.
	locks bool
	// begin runs f in a transaction of the store, or else in one of the application.
	begin func(ctx context.Context, db store.Store, f func(ctx context.Context, tx appTx) error) error
	// writeLimit is how long commit actions may take.
	writeLimit time.Duration
	// statements is the maximum number of statements of a warm call.
	statements int64
	// server is nil for SQLite.
	server *servertest.Server

	// State of the running test:
	opened int           // databases
	bubble bool          // its clock is not the real one
	clocks []*movedClock // of a server, in a bubble
}

var databases []*database

// The functions of each database call databaseOf, so an initializer of databases would be an initialization cycle.
func init() { databases = []*database{inSQLite, inPostgres, inMySQL} }

// databaseOf returns the database that the last element of a test's name selects. The default is SQLite.
func databaseOf(t testing.TB) *database {
	t.Helper()
	name := t.Name()[strings.LastIndex(t.Name(), "/")+1:]
	for _, d := range databases {
		if d.name == name {
			return d
		}
	}
	return inSQLite
}

// scale returns the size of a bulk test: n on SQLite, and half of it on a server.
func (d *database) scale(n int) int {
	if d == inSQLite {
		return n
	}
	return n / 2
}

// onEach runs a test on each database, on the real clock. Unless LOCKSTEP_TEST_FULL is 1, each server runs a different third of
// the tests, selected by their names.
func onEach(t *testing.T, test func(t *testing.T)) {
	t.Helper()
	for _, d := range databases {
		t.Run(d.name, func(t *testing.T) {
			skipOutsideSample(t, d)
			on(t, d, test)
		})
	}
}

// onlyOn runs a test on one database, on the real clock.
func onlyOn(t *testing.T, d *database, test func(t *testing.T)) {
	t.Helper()
	t.Run(d.name, func(t *testing.T) { on(t, d, test) })
}

func on(t *testing.T, d *database, test func(t *testing.T)) {
	t.Helper()
	defer func() { d.opened, d.clocks = 0, nil }()
	if d.server != nil {
		d.server.Require(t)
		defer func() {
			if err := d.server.Empty(d.opened); err != nil {
				t.Errorf("empty the databases for the next test: %v", err)
			}
		}()
	}
	test(t)
}

// slowOnServers are tests that check the runtime's own timing with thousands of statements. They are in no server's sample.
var slowOnServers = []string{
	"TestD20_BackoffIsClamped",
	"TestD38_WakeUpsDoNotGrowWithMessages",
	"TestD43_IntervalStaysOnItsGrid",
	"TestD56_BatchesShrinkAfterATimeout",
	"TestG25_OccurrencesOfAnUnknownMessageWait",
	"TestG34_ActorsExpireOnlyIfConfigured",
}

func skipOutsideSample(t *testing.T, d *database) {
	t.Helper()
	if d.server == nil {
		return
	}
	test, _, _ := strings.Cut(t.Name(), "/")
	if slices.Contains(slowOnServers, test) && os.Getenv("LOCKSTEP_TEST_FULL") != "1" {
		t.Skip("slow on a server; LOCKSTEP_TEST_FULL=1 runs it")
	}
	d.server.SkipOutsideSample(t)
}

// openStore opens a fresh database.
func openStore(t testing.TB) store.Store { return openFresh(t, 1, false)[0] }

// openShared opens one fresh database n times, as n processes would.
func openShared(t testing.TB, n int) []store.Store { return openFresh(t, n, true) }

func openFresh(t testing.TB, n int, durable bool) []store.Store {
	t.Helper()
	d := databaseOf(t)
	d.opened++
	stores := d.open(t, d.opened, n, durable)
	for _, db := range stores {
		t.Cleanup(func() {
			if err := db.Close(); err != nil {
				t.Errorf("close database: %v", err)
			}
		})
	}
	return stores
}

// inTransaction runs f in a transaction, which commits if f returns nil.
func inTransaction(t *testing.T, db store.Store, f func(ctx context.Context, tx actors.Tx) error) error {
	t.Helper()
	return databaseOf(t).begin(t.Context(), db, func(ctx context.Context, tx appTx) error { return f(ctx, tx.Tx()) })
}

// inTime runs a test on each database in a synctest bubble, where pass takes no real time. The bubble's clock stands still during
// a request to a server, and the server's clock follows it. The test ends only when all its goroutines have ended, so it also
// detects leaks.
func inTime(t *testing.T, test func(t *testing.T)) {
	t.Helper()
	onEach(t, bubble(test))
}

// inTimeOn is inTime for one database.
func inTimeOn(t *testing.T, d *database, test func(t *testing.T)) {
	t.Helper()
	onlyOn(t, d, bubble(test))
}

// slack returns the tolerance for durations measured in a bubble. It covers the lead of a server's clock, and the poll that finds
// work that was not yet due on that clock when a timer fired. It is zero if the database uses the bubble's clock.
func slack(t testing.TB) time.Duration {
	t.Helper()
	if len(databaseOf(t).clocks) == 0 {
		return 0
	}
	return ahead(t) + 2*time.Second
}

// ahead returns the largest lead of a server's clock over the bubble's, which results from the real duration of requests.
func ahead(t testing.TB) (most time.Duration) {
	t.Helper()
	for _, c := range databaseOf(t).clocks {
		most = max(most, c.most())
	}
	return most
}

// bubble wraps a test so that it runs in a synctest bubble.
func bubble(test func(t *testing.T)) func(t *testing.T) {
	return func(t *testing.T) {
		d := databaseOf(t)
		d.bubble = true
		defer func() { d.bubble = false }()
		synctest.Test(t, func(t *testing.T) {
			t.Cleanup(func() { time.Sleep(time.Second) }) // the last hints go out
			test(t)
		})
	}
}

// pass advances the bubble's clock by d and waits for the work that became due.
func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// settle waits until all other goroutines of the bubble are blocked, without advancing its clock.
func settle() { synctest.Wait() }

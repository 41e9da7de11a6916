//go:build linux

package field

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// failover is a primary, a store on it, and the standby that takes over.
type failover struct {
	primary, standby *server
	db               store.Store
	promote          func()
}

var failovers = map[string]func(t *testing.T, limit time.Duration) failover{
	"postgres with two hosts": func(t *testing.T, limit time.Duration) failover {
		primary, standby := startPostgresPair(t)
		db := must(postgres.Open(t.Context(), postgresDSN(primary, standby), postgres.Config{Limit: limit, WriteLimit: limit / 2}))
		return failover{primary, standby, db, standby.promote}
	},
	"postgres with an address that moves": func(t *testing.T, limit time.Duration) failover {
		primary, standby := startPostgresPair(t)
		address := newMovingAddress(t, primary)
		db := must(postgres.Open(t.Context(), fmt.Sprintf("postgres://postgres@%s/postgres", address.Addr()), postgres.Config{Limit: limit, WriteLimit: limit / 2}))
		return failover{primary, standby, db, func() {
			standby.promote()
			address.to.Store(standby)
		}}
	},
	"mysql": func(t *testing.T, limit time.Duration) failover {
		primary, replica := startMariaPair(t)
		address := newMovingAddress(t, primary)
		db := must(mysql.Open(t.Context(), mariaDSN(address.Addr().String()), mysql.Config{Limit: limit, WriteLimit: limit / 2}))
		return failover{primary, replica, db, func() {
			eventually(t, "the replica has applied its log", patience, func() (applied bool) {
				const query = `SELECT count(*) FROM information_schema.processlist WHERE state LIKE 'Slave has read all relay log%'`
				return replica.sql.QueryRow(query).Scan(&applied) == nil && applied
			})
			address.to.Store(replica)
		}}
	},
}

// The primary freezes under load and stays frozen. Actors, writes and live queries continue on the promoted standby. In CI the store's time
// limits are very long, so the test only passes if the store notices the failover. The full run has the default limit, also promotes late, and
// requires the ten seconds of the guide.
func TestG36_WorkContinuesAfterThePrimaryFreezes(t *testing.T) {
	limit, delays := time.Hour, []time.Duration{0}
	if full() {
		limit, delays = 0, []time.Duration{0, 6 * time.Second, 16 * time.Second, 35 * time.Second}
	}
	for name, prepare := range failovers {
		for _, delay := range delays {
			t.Run(fmt.Sprintf("%s, promoted after %v", name, delay), func(t *testing.T) {
				t.Parallel() // it mostly waits
				for what, took := range freezeUnderLoad(t, prepare(t, limit), delay) {
					t.Logf("%s continued %v after the promotion", what, took.Round(100*time.Millisecond))
					if full() && took > 10*time.Second {
						t.Errorf("%s took more than 10 s", what)
					}
				}
			})
		}
	}
}

// freezeUnderLoad returns how long after the promotion each kind of work continued.
func freezeUnderLoad(t *testing.T, f failover, delay time.Duration) map[string]time.Duration {
	t.Cleanup(func() { _ = f.db.Close() })
	f.primary.exec("CREATE TABLE notes (n int)")
	o := defineLines()
	lowest := livequery.New("lowest", func(ctx context.Context, tx *sql.Tx, _ int) (n int, err error) {
		err = tx.QueryRowContext(ctx, "SELECT coalesce(min(n), 0) FROM notes").Scan(&n)
		return n, err
	}, "notes")
	p := startOn(t, f.db, runtime.Config{Types: []actors.AnyType{o.Type, lowest}, Policy: actors.InsecureAllowAll(), InstallTriggers: true})
	t.Cleanup(f.primary.kill) // so that a failed test can close its connections

	var mu sync.Mutex
	var promoted time.Time
	took, counts := map[string]time.Duration{}, map[string]int{}
	succeeded := func(what string, began time.Time) {
		mu.Lock()
		defer mu.Unlock()
		counts[what]++
		if _, known := took[what]; !known && !promoted.IsZero() && began.After(promoted) {
			took[what] = time.Since(promoted)
		}
	}
	locked := func(f func() bool) func() bool {
		return func() bool {
			mu.Lock()
			defer mu.Unlock()
			return f()
		}
	}
	for n := range 4 {
		query := actors.Address{Type: lowest.Name(), ID: lowest.With(n).ID()}
		defer p.FollowQueryReads(query, func(s actors.Snapshot) {
			if *s.Rows.Value.(*int) == -1 {
				succeeded(fmt.Sprint("live query ", n), time.Now())
			}
		}, func(bool) {})()
		eventually(t, "the query is read", patience, func() bool {
			_, err := p.ReadQuery(t.Context(), query)
			return err == nil
		})
	}

	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var load sync.WaitGroup
	repeat := func(what string, call func() error) {
		load.Go(func() {
			for ctx.Err() == nil {
				began := time.Now()
				if err := call(); err == nil {
					succeeded(what, began)
				} else if !temporary(err) {
					t.Errorf("%s: %v", what, err)
				}
				time.Sleep(20 * time.Millisecond)
			}
		})
	}
	var notes atomic.Int32
	for n := range 4 {
		repeat(fmt.Sprint("actor ", n), func() error {
			_, err := o.add.Ask(ctx, p, o.Ref(fmt.Sprint(n)), "tea")
			return err
		})
		repeat(fmt.Sprint("writer ", n), func() error { return writeNote(ctx, p.Runtime, int(notes.Add(1))) })
	}
	eventually(t, "the load runs", patience, locked(func() bool { return len(counts) == 8 && counts["writer 0"] > 10 }))

	f.primary.freeze()
	time.Sleep(delay)
	f.promote()
	mu.Lock()
	promoted = time.Now()
	mu.Unlock()
	f.standby.exec("INSERT INTO notes VALUES (-1)")
	eventually(t, "all work continues", patience, locked(func() bool { return len(took) == 12 }))
	stop()
	load.Wait()

	slowest := map[string]time.Duration{}
	for what, d := range took {
		kind := what[:len(what)-2]
		slowest[kind] = max(slowest[kind], d)
	}
	return slowest
}

// temporary reports whether a form answers an error with 503.
func temporary(err error) bool {
	_, timedOut := errors.AsType[*actors.AskTimeout](err)
	if _, failed := errors.AsType[*store.WriteLimit](err); failed {
		return false
	}
	return timedOut || errors.Is(err, actors.ErrOutcomeUnknown) || errors.Is(err, store.ErrTransient) || errors.Is(err, store.ErrNotWritable) ||
		errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
}

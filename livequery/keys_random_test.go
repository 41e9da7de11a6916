package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
)

const (
	rowsOfWriter = 280 // more than the keys that one transaction counts
	crowdedTeams = 20  // share a counter, and are more than its lists hold
	otherTeams   = 10
)

var itemsByTeam = store.Table{Name: "items", Key: "team", Exact: true}

// keysRun follows the sums of teams while several sessions write their items. One goroutine takes turns between the sessions, so a writer
// that waits for another fails the test. Polls happen only while the test lets time pass.
type keysRun struct {
	*app
	db      *database
	random  *rand.Rand
	query   *livequery.Query[int, int64]
	teams   []int // that are followed; the crowded ones come first
	shown   map[int]*atomic.Int64
	stop    map[int]func()
	writers []*writer
	backup  map[string][][]any // the rows of each table
	steps   []string
}

// writer is a session, which writes only its own rows.
type writer struct {
	firstID int
	conn    *sql.Conn
	isOpen  bool // in a transaction
}

func TestQ20_RandomWritesLeaveNoResultStale(t *testing.T) {
	test := func(t *testing.T, db *database) {
		rounds := 40
		if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
			rounds = 2000
		} else if db.dialect == "sqlite" {
			rounds = 200
		}
		r := startKeysRun(db, seedtest.Seed(t))
		for round := range rounds {
			switch round {
			case rounds / 10:
				r.exchangeTriggers()
			case rounds / 4:
				pass(time.Minute) // the program checks the triggers
			}
			r.playRound()
			r.wantCurrent(round)
		}
		r.endTransactions()
		pass(2 * time.Second)
		r.store.reads.Store(0)
		db.exec("INSERT INTO items VALUES (-1, %d, 1)", r.teams[1])
		r.wantCurrent(rounds)
		r.wantReads(1) // the keys are still exact
	}
	onAllDatabases(t, test)
	if !testing.Short() {
		t.Run("pgbouncer", func(t *testing.T) { onDatabase(t, "pgbouncer", test) })
	}
}

// startKeysRun begins with the triggers of release 0.5.
func startKeysRun(db *database, seed uint64) *keysRun {
	r := &keysRun{db: db, random: rand.New(rand.NewPCG(seed, 0)), shown: map[int]*atomic.Int64{}, stop: map[int]func(){}}
	db.SetMaxIdleConns(0) // a closed connection ends its session
	db.exec("CREATE TABLE items (id integer PRIMARY KEY, team integer, amount bigint)")
	db.installTriggers(store.Table{Name: "items", Key: "team"}, store.Table{Name: "orders"}, store.Table{Name: "customers"})
	r.query = livequery.New("sum", r.readSum, "items").Key("items", "team").Every(1000 * time.Hour)
	r.app = db.startConfig(runtime.Config{Types: []actors.AnyType{r.query}, Policy: actors.InsecureAllowAll()})
	r.teams = neighborsOf(r.store, itemsByTeam, 1, crowdedTeams)
	for team := 2; len(r.teams) < crowdedTeams+otherTeams; team++ {
		if !slices.Contains(r.teams, team) {
			r.teams = append(r.teams, team)
		}
	}
	sessions := 3
	if db.dialect == "sqlite" {
		sessions = 1
	}
	for i := range sessions {
		w := &writer{firstID: i * 1000}
		r.writers = append(r.writers, w)
		var rows []string
		for n := range rowsOfWriter {
			rows = append(rows, fmt.Sprintf("(%d, %d, 1)", w.firstID+n, r.homeOf(n)))
		}
		db.exec("INSERT INTO items VALUES %s", strings.Join(rows, ", "))
	}
	db.t.Cleanup(func() {
		for _, w := range r.writers {
			w.close()
		}
	})
	for _, team := range r.teams {
		r.shown[team] = new(atomic.Int64)
		r.follow(team)
	}
	return r
}

// homeOf returns the first team of a writer's nth row.
func (r *keysRun) homeOf(n int) int {
	if n < len(r.teams) {
		return r.teams[n]
	}
	return 1_000_000 + n
}

func (r *keysRun) readSum(ctx context.Context, tx *sql.Tx, team int) (sum int64, err error) {
	err = tx.QueryRowContext(ctx, fmt.Sprint("SELECT coalesce(sum(amount), 0) FROM items WHERE team = ", team)).Scan(&sum)
	if team == 1 {
		time.Sleep(120 * time.Millisecond) // polls happen during this read
	}
	return sum, err
}

func (r *keysRun) address(team int) actors.Address {
	return actors.Address{Type: r.query.Name(), ID: strconv.Itoa(team)}
}

// follow follows a team as the hub does. It reads only if the result has no snapshot.
func (r *keysRun) follow(team int) {
	var received atomic.Bool
	r.stop[team] = r.rt.FollowQueryReads(r.address(team), func(s actors.Snapshot) {
		received.Store(true)
		r.shown[team].Store(*s.Rows.Value.(*int64))
	}, func(bool) {})
	if !received.Load() {
		r.load(team)
	}
}

// load reads a team's result as a page does that loads.
func (r *keysRun) load(team int) {
	r.note("load team %d", team)
	_, err := r.query.With(team).Snapshot(r.t.Context(), r.rt)
	must(r.t, err)
}

func (r *keysRun) note(format string, args ...any) {
	r.steps = append(r.steps, fmt.Sprintf("%.120s", fmt.Sprintf(format, args...)))
}

// exchangeTriggers does what a migration does, so that the program learns of it only at its next check.
func (r *keysRun) exchangeTriggers() {
	r.endTransactions()
	keep := []store.Table{itemsByTeam, {Name: "orders"}, {Name: "customers"}}
	r.db.migrate(r.store.Triggers(r.t.Context(), keep[:1]))
	r.db.migrate(r.store.UnusedTriggers(r.t.Context(), keep))
}

func (r *keysRun) playRound() {
	r.steps = nil
	away := r.teams[r.random.IntN(len(r.teams))]
	r.stop[away]()
	defer r.follow(away)
	switch r.random.IntN(8) {
	case 0, 1:
		r.restoreAfterSomeWrites()
	case 2:
		r.store.down.Store(true)
		r.writeAndWait()
		r.store.down.Store(false)
	default:
		r.writeAndWait()
	}
}

func (r *keysRun) writeAndWait() {
	for range 1 + r.random.IntN(12) {
		r.write(r.writers[r.random.IntN(len(r.writers))])
		if r.random.IntN(5) == 0 {
			r.note("wait")
			pass(time.Duration(r.random.IntN(200)) * time.Millisecond)
		}
	}
}

// write takes one random step in a session.
func (r *keysRun) write(w *writer) {
	n, amount := r.random.IntN(len(r.teams)), r.random.Int32()
	id := w.firstID + n
	switch choice := r.random.IntN(100); {
	case choice < 25:
		r.exec(w, "UPDATE items SET amount = %d WHERE id = %d", amount, id)
	case choice < 32: // a moved key
		r.exec(w, "UPDATE items SET team = %d WHERE id = %d", r.teams[r.random.IntN(len(r.teams))], id)
	case choice < 38:
		r.exec(w, "DELETE FROM items WHERE id = %d", id)
		r.exec(w, "INSERT INTO items VALUES (%d, %d, %d)", id, r.homeOf(n), amount)
	case choice < 43: // a bulk update
		count := []int{5, len(r.teams), rowsOfWriter}[r.random.IntN(3)]
		r.exec(w, "UPDATE items SET amount = amount + 1 WHERE id >= %d AND id < %d", w.firstID, w.firstID+count)
	case choice < 50: // a burst of commits, around the length of a list
		for _, n := range r.random.Perm(crowdedTeams)[:14+r.random.IntN(crowdedTeams-13)] {
			r.exec(w, "UPDATE items SET amount = amount + 1 WHERE id = %d", w.firstID+n)
			r.end(w, "COMMIT")
		}
	case choice < 55:
		r.exec(w, "SAVEPOINT a")
	case choice < 62:
		r.exec(w, "ROLLBACK TO SAVEPOINT a")
	case choice < 68:
		r.end(w, "ROLLBACK")
	case choice < 76:
		r.exec(w, "UPDATE items SET amount = %d WHERE id = %d", amount, id)
		r.end(w, "COMMIT")
		r.endSession(w)
	default:
		r.end(w, "COMMIT")
	}
}

// exec executes a statement in the transaction of a session, which it begins if necessary.
func (r *keysRun) exec(w *writer, format string, args ...any) {
	r.note("session %d: %s", w.firstID, fmt.Sprintf(format, args...))
	var statements []string
	if w.conn == nil {
		var err error
		w.conn, err = r.db.Conn(r.t.Context())
		must(r.t, err)
	}
	if !w.isOpen {
		begin := map[string][]string{
			"sqlite":   {"BEGIN IMMEDIATE"},
			"postgres": {"BEGIN ISOLATION LEVEL " + []string{"READ COMMITTED", "REPEATABLE READ"}[r.random.IntN(2)], "SET LOCAL lock_timeout = '20s'"},
			"mysql":    {"SET TRANSACTION ISOLATION LEVEL READ COMMITTED", "BEGIN"}, // without the gap locks of items
		}
		statements, w.isOpen = append(begin[r.db.dialect], "SAVEPOINT a"), true
	}
	for _, statement := range append(statements, fmt.Sprintf(format, args...)) {
		if _, err := w.conn.ExecContext(r.t.Context(), statement); err != nil {
			r.t.Fatalf("%.100s: %v", statement, err)
		}
	}
}

func (r *keysRun) end(w *writer, statement string) {
	if w.isOpen {
		r.exec(w, "%s", statement)
		w.isOpen = false
	}
}

func (r *keysRun) endTransactions() {
	for _, w := range r.writers {
		r.end(w, "COMMIT")
	}
}

// endSession merges the counters of a session before a poll has seen its last commit. The server needs a moment to end it.
func (r *keysRun) endSession(w *writer) {
	r.note("session %d ends", w.firstID)
	w.close()
	for range 3 {
		must(r.t, r.store.MergeCounters(r.t.Context()))
	}
}

func (w *writer) close() {
	if w.conn != nil {
		_ = w.conn.Close() // rolls back
		w.conn, w.isOpen = nil, false
	}
}

var restoredTables = []string{"items", "lockstep_row_changes", "lockstep_key_changes"}

// restoreAfterSomeWrites loses commits that polls or a page have seen. The sessions keep their ids, and often make up for the lost sums
// before the next poll.
func (r *keysRun) restoreAfterSomeWrites() {
	r.endTransactions()
	r.backUp()
	w, n := r.writers[r.random.IntN(len(r.writers))], r.random.IntN(crowdedTeams)
	r.exec(w, "UPDATE items SET team = %d, amount = amount + 1 WHERE id = %d", r.teams[n], w.firstID+n)
	r.end(w, "COMMIT")
	seenByPage, pollFails := r.random.IntN(2) == 0, r.random.IntN(3) == 0
	if seenByPage {
		r.load(r.teams[n])
	} else {
		pass(time.Second)
	}
	r.restore()
	if r.store.down.Store(pollFails); pollFails || seenByPage { // see "Q20" in docs/internals/rules.md for the remaining case
		r.note("wait, with a failing poll: %t", pollFails)
		pass(300 * time.Millisecond)
	}
	for range r.random.IntN(6) {
		r.exec(w, "UPDATE items SET amount = amount + 1 WHERE id = %d", w.firstID+(n+1)%crowdedTeams)
		r.end(w, "COMMIT")
	}
	r.store.down.Store(false)
}

func (r *keysRun) backUp() {
	r.note("back up")
	r.backup = map[string][][]any{}
	for _, table := range restoredTables {
		r.backup[table] = r.db.selectAll("SELECT * FROM " + table)
	}
}

// restore replaces the items first, so that it also undoes what their triggers count.
func (r *keysRun) restore() {
	w := r.writers[0]
	for _, table := range restoredTables {
		r.exec(w, "DELETE FROM %s", table)
		var rows []string
		for _, row := range r.backup[table] {
			rows = append(rows, fmt.Sprintf("('%s'"+strings.Repeat(", '%s'", len(row)-1)+")", row...))
		}
		if len(rows) > 0 {
			r.exec(w, "INSERT INTO %s VALUES %s", table, strings.Join(rows, ", "))
		}
	}
	r.end(w, "COMMIT")
}

// wantCurrent expects that each result gets the committed rows within two seconds. Transactions may still be open.
func (r *keysRun) wantCurrent(round int) {
	want := map[string]any{}
	for _, row := range r.db.selectAll("SELECT team, sum(amount) FROM items GROUP BY team") {
		want[row[0].(string)] = row[1]
	}
	isStale := func(team int) bool {
		sum, hasRows := want[strconv.Itoa(team)]
		shown := r.shown[team].Load()
		return hasRows && sum != strconv.FormatInt(shown, 10) || !hasRows && shown != 0
	}
	for range 20 {
		if pass(100 * time.Millisecond); !slices.ContainsFunc(r.teams, isStale) {
			return
		}
	}
	r.t.Fatalf("round %d: team %d stays stale after these steps:\n%s", round, r.teams[slices.IndexFunc(r.teams, isStale)], strings.Join(r.steps, "\n"))
}

// selectAll returns the rows of a query, with each value as a string.
func (db *database) selectAll(query string) (all [][]any) {
	rows, err := db.Query(query)
	must(db.t, err)
	defer func() { _ = rows.Close() }()
	columns, err := rows.Columns()
	must(db.t, err)
	for rows.Next() {
		row := make([]any, len(columns))
		for i := range row {
			row[i] = new(string)
		}
		must(db.t, rows.Scan(row...))
		for i := range row {
			row[i] = *row[i].(*string)
		}
		all = append(all, row)
	}
	must(db.t, rows.Err())
	return all
}

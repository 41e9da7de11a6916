package dashboard

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

// largeViews are the views that are measured. Each must read fewer rows than there are actors. Some also count dead letters or search
// messages up to a limit, which a small database does not reach. They may make some passes over those rows.
var largeViews = []struct {
	path   string
	passes int
}{
	{"/", 8},
	{"/find?q=a1", 0},
	{"/find?q=00000001-0000-7000-8000-000000000007", 0},
	{"/actors", 0},
	{"/actors?type=cart&id=a2", 0},
	{"/actors?state=working", 0},
	{"/actors?state=waiting", 0},
	{"/actors?state=waiting&type=cart&id=none", 0},
	{"/actors?state=paused", 0},
	{"/actors?state=dead_letters&type=order", 0},
	{"/actors/cart/a10", 0},
	{"/actors/cart/long", 0},
	{"/actors/cart/long?failed=1", 9},
	{"/runs", 0},
	{"/runs?status=completed", 0},
	{"/runs/order/a7", 0},
	{"/queues", 0},
	{"/queues?name=charge", 0},
	{"/queues/given-up", 0},
	{"/queues/given-up?name=rare", 0},
	{"/reminders", 0},
	{"/reminders?type=order", 0},
	{"/reminders?late=1", 0},
	{"/dead-letters", 2},
	{"/dead-letters?q=error:rare", 0},
	{"/dead-letters?q=type:order", 0},
	{"/dead-letters?q=since:1m", 0},
	{"/dead-letters/messages/00000002-0000-7000-8000-000000000007", 0},
	{"/pages", 0},
	{"/processes", 0},
	{"/audit", 0},
	{"/audit?kind=refusal", 0},
	{"/audit?q=object:cart/a1", 0},
	{"/audit?q=action:pause", 0},
	{"/audit?q=who:rare", 0},
}

// largeFilling makes an actor for each row of the table numbers, with 10 messages, a dead letter, a run, a reminder and an audit entry.
// One in ten waits and has an effect, and one in a thousand is paused. A statement with $sequence runs for each message. What stands
// between < and > is only for databases that chain the messages of an actor.
var largeFilling = []string{
	`INSERT INTO lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, history_id, paused_at, revision, created_at,
		last_used_at, state_version, state <, tail>)
	SELECT CONCAT('10000000', u), t, CONCAT('a', n), 11 - waits, 11, CASE waits WHEN 1 THEN CONCAT('00000010', u) ELSE '' END,
		CASE n % 10 WHEN 7 THEN CONCAT('00000001', u) ELSE '' END, CASE n % 1000 WHEN 1 THEN past END, 9, past, past, 1, '{"Qty":9}' <, CONCAT('00000010', u)>
	FROM numbers`,
	`INSERT INTO lockstep_messages (id, instance_id, sequence, operation, arguments, origin, attempts, max_attempts, enqueued_at, available_at,
		finished_at, status, result, history <, previous>)
	SELECT CONCAT('$sequence', u), CONCAT('10000000', u), $sequence, 'add', '{"Qty":1}', 'client', CASE waits * $sequence WHEN 10 THEN 0 ELSE 1 END, 5, past, past,
		CASE waits * $sequence WHEN 10 THEN NULL ELSE past END, CASE waits * $sequence WHEN 10 THEN 'live' ELSE 'completed' END, '{}',
		CASE $sequence WHEN 1 THEN CONCAT('{"version":1,"waits":["approval"],"now":', past, '}') END <, CONCAT('$previous', u)>
	FROM numbers`,
	`INSERT INTO lockstep_ready (instance_id, actor_type, due_at) SELECT CONCAT('10000000', u), t, past FROM numbers WHERE waits = 1`,
	`INSERT INTO lockstep_paused (instance_id, paused_at) SELECT CONCAT('10000000', u), past FROM numbers WHERE n % 1000 = 1`,
	`INSERT INTO lockstep_effects (id, instance_id, message_id, name, queue, max_attempts, due_at)
	SELECT CONCAT('20000000', u), CONCAT('10000000', u), CONCAT('00000009', u), 'charge', 'charge', 5, past FROM numbers WHERE waits = 1`,
	`INSERT INTO lockstep_effects (id, instance_id, message_id, name, queue, max_attempts, due_at, state, finished_at, error_kind, error_text)
	SELECT CONCAT('21000000', u), CONCAT('10000000', u), CONCAT('00000008', u), 'charge', 'charge', 5, past, 'failed', past, word, 'no answer'
	FROM numbers WHERE n % 20 = 3`,
	`INSERT INTO lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, attempts, max_attempts, enqueued_at,
		available_at, failed_at, error_kind, error_text, stack)
	SELECT CONCAT('00000002', u), CONCAT('10000000', u), t, CONCAT('a', n), 2, 'add', '{"Qty":1}', 'client', 5, 5, past, past, past, word, 'no answer', ''
	FROM numbers`,
	`INSERT INTO lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, first_sequence, history_id, started_at)
	SELECT CONCAT('10000000', u), CONCAT('00000001', u), t, CONCAT('a', n), 'add', CASE n % 10 WHEN 7 THEN 'running' ELSE 'completed' END, 1, '', past
	FROM numbers`,
	`INSERT INTO lockstep_reminders (instance_id, actor_type, operation, $reminder, catch_up, next_at, due_at)
	SELECT CONCAT('10000000', u), t, 'add', '', 0, 'latest', past + 86400000000, past + 86400000000 FROM numbers`,
	`INSERT INTO lockstep_audit (id, request_key, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, outcome, summary)
	SELECT CONCAT('30000000', u), u, past, word, 'command', 'change', 'resume', 'instance', CONCAT(t, '/a', n), '', '', 'done', '' FROM numbers`,

	// One more actor has a long history.
	`INSERT INTO lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, created_at, last_used_at <, tail>)
	SELECT 'long', 'cart', 'long', n + 1, n + 1, past, past <, CONCAT('40000000', u)> FROM numbers WHERE n = 3000`,
	`INSERT INTO lockstep_messages (id, instance_id, sequence, operation, origin, attempts, max_attempts, enqueued_at, available_at, finished_at, status <, previous>)
	SELECT CONCAT('40000000', u), 'long', n, 'add', 'client', 1, 5, past, past, past, 'completed' <, CONCAT('40000000', u_before)>
	FROM numbers WHERE n BETWEEN 1 AND 3000`,
}

// largeDatabase is a store, and the connection that it uses.
type largeDatabase struct {
	store.Store
	sql      *sql.DB
	dialect  *strings.Replacer
	settle   string     // runs after the filling
	rowsRead func() int // so far; nil if the database does not count them
}

var largeDatabases = []struct {
	name string
	open func(testing.TB) largeDatabase
}{{"sqlite", openLargeSQLite}, {"postgres", openLargePostgres}, {"mysql", openLargeMySQL}}

func failOn(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// connections returns the size of a server's pool. A test has one connection, because the servers count the rows that one session reads.
func connections(t testing.TB) int {
	if _, isBenchmark := t.(*testing.B); isBenchmark {
		return 4
	}
	return 1
}

func openLargeSQLite(t testing.TB) largeDatabase {
	path := filepath.Join(t.TempDir(), "large.db")
	s, err := sqlite.Open(t.Context(), path)
	failOn(t, err)
	db, err := sql.Open("sqlite", path+"?_pragma=synchronous(off)&_pragma=busy_timeout(60000)")
	failOn(t, err)
	return largeDatabase{Store: s, sql: db, dialect: strings.NewReplacer("<", "", ">", "", "$reminder", "key, interval"), settle: "PRAGMA wal_checkpoint"}
}

func openLargePostgres(t testing.TB) largeDatabase {
	dsn := cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
	cfg, err := pgxpool.ParseConfig(dsn)
	failOn(t, err)
	cfg.ConnConfig.Database, cfg.MaxConns = storetest.Empty(t, "pgx", dsn, "dashboard"), int32(connections(t))
	pool, err := pgxpool.NewWithConfig(t.Context(), cfg)
	failOn(t, err)
	t.Cleanup(pool.Close)
	s, err := postgres.New(t.Context(), pool, postgres.Config{Schema: "lockstep", NoNotify: true})
	failOn(t, err)
	d := largeDatabase{Store: s, sql: stdlib.OpenDBFromPool(pool), settle: "VACUUM ANALYZE"}
	d.dialect = strings.NewReplacer("<", "/*", ">", "*/", "$reminder", "key, interval", "lockstep_", "lockstep.lockstep_")
	if d.sum(t, "SELECT '', count(*) FROM pg_proc WHERE proname = 'pg_stat_force_next_flush'") == 0 {
		return d // before version 15, statistics arrive later
	}
	d.rowsRead = func() int {
		d.exec(t, "SELECT pg_stat_force_next_flush()")
		return d.sum(t, "SELECT relname, seq_tup_read FROM pg_stat_user_tables UNION ALL SELECT relname, idx_tup_read FROM pg_stat_user_indexes")
	}
	return d
}

func openLargeMySQL(t testing.TB) largeDatabase {
	dsn := cmp.Or(os.Getenv("LOCKSTEP_TEST_MYSQL"), "root@tcp(127.0.0.1:3306)/")
	cfg, err := mysqldriver.ParseDSN(dsn)
	failOn(t, err)
	cfg.DBName = storetest.Empty(t, "mysql", dsn, "dashboard")
	db, err := sql.Open("mysql", cfg.FormatDSN())
	failOn(t, err)
	s, err := mysql.New(t.Context(), db, mysql.Config{})
	failOn(t, err)
	db.SetMaxOpenConns(connections(t))
	d := largeDatabase{Store: s, sql: db, dialect: strings.NewReplacer("<", "", ">", "", "$reminder", "reminder_key, period")}
	d.settle = "ANALYZE TABLE lockstep_instances, lockstep_messages, lockstep_ready, lockstep_effects, lockstep_dead_letters, lockstep_runs, lockstep_audit"
	d.rowsRead = func() int { return d.sum(t, "SHOW SESSION STATUS LIKE 'Handler_read%'") }
	return d
}

func (d largeDatabase) closeWith(t testing.TB) {
	t.Cleanup(func() { failOn(t, cmp.Or(d.Close(), d.sql.Close())) })
}

func (d largeDatabase) exec(t testing.TB, statement string) {
	t.Helper()
	if _, err := d.sql.ExecContext(t.Context(), statement); err != nil {
		t.Fatalf("%.200s: %v", statement, err)
	}
}

// sum adds up the second column of a query.
func (d largeDatabase) sum(t testing.TB, query string) (sum int) {
	rows, err := d.sql.QueryContext(t.Context(), query)
	failOn(t, err)
	defer rows.Close()
	for rows.Next() {
		var n int
		failOn(t, rows.Scan(new(string), &n))
		sum += n
	}
	failOn(t, rows.Err())
	return sum
}

// usualCauses is how many kinds of errors most dead letters have.
const usualCauses = 3

// fill makes so many actors. One in a hundred is an order, and three have a rare error and a rare operator.
func (d largeDatabase) fill(t testing.TB, size int) {
	d.exec(t, "CREATE TABLE numbers (n BIGINT PRIMARY KEY, u VARCHAR(28), u_before VARCHAR(28), t VARCHAR(9), word VARCHAR(9), waits BIGINT, past BIGINT)")
	endOfID := func(n int) string { return fmt.Sprintf("-0000-7000-8000-%012d", n) }
	var rows []string
	for n, past := 1, time.Now().Add(-30*time.Minute).UnixMicro(); n <= size; n++ {
		typ, word := cmp.Or(textIf(n%100 == 7, "order"), "cart"), cmp.Or(textIf(n <= 3, "rare"), fmt.Sprint("usual", n%usualCauses))
		rows = append(rows, fmt.Sprintf("(%d, '%s', '%s', '%s', '%s', %d, %d)", n, endOfID(n), endOfID(n-1), typ, word, 1-min(n%10, 1), past+int64(n)))
	}
	for some := range slices.Chunk(rows, 1000) {
		d.exec(t, "INSERT INTO numbers VALUES "+strings.Join(some, ", "))
	}
	for _, statement := range largeFilling {
		for n := 1; n == 1 || n <= 10 && strings.Contains(statement, "$sequence"); n++ {
			d.exec(t, strings.NewReplacer("$sequence", fmt.Sprintf("%08d", n), "$previous", fmt.Sprintf("%08d", n-1)).Replace(d.dialect.Replace(statement)))
		}
	}
	d.exec(t, d.settle)
}

// serve fills the database and returns a dashboard on it. No worker runs, so the rows stay as they are.
func (d largeDatabase) serve(t testing.TB) (h http.Handler, size int) {
	d.closeWith(t)
	if size = 3000; os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		size = 100_000
	}
	d.fill(t, size)
	type item struct{ Qty int }
	cfg := runtime.Config{Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelError}))}
	for _, name := range []string{"cart", "order"} {
		typ := actors.Define(name, func() item { return item{} })
		actors.Workflow[item, item](typ, "add").Handle(func(_ *item, _ *actors.Run[item], in item) (item, error) { return in, nil })
		charge := actors.Effect[item, item](typ, "charge").By(func(context.Context, actors.EffectCall[item]) (item, error) { return item{}, nil })
		cfg.Types, cfg.Effects = append(cfg.Types, typ), []actors.Executor{charge}
	}
	rt, err := runtime.Open(t.Context(), d.Store, cfg)
	failOn(t, err)
	t.Cleanup(func() { failOn(t, rt.Close()) })
	live, err := web.New(rt, web.Config{Identify: identifyByHeader, Build: "test", Logger: cfg.Logger})
	failOn(t, err)
	return Handler("/ops", rt, live), size
}

// readLimit is how long a live query may read.
const readLimit = 5 * time.Second

// loadView loads a view, and reports whether that worked. A load that a busy server has delayed beyond readLimit is no error of the test.
func loadView(t testing.TB, h http.Handler, path string) bool {
	t.Helper()
	w, began := httptest.NewRecorder(), time.Now()
	h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/ops"+path, nil))
	if w.Code != http.StatusOK && time.Since(began) < readLimit {
		t.Fatalf("%s has status %d", path, w.Code)
	}
	return w.Code == http.StatusOK
}

// rowsOfView returns how many rows the update of an open view reads, or 0 if the database does not count them.
func (d largeDatabase) rowsOfView(t *testing.T, h http.Handler, path string) int {
	t.Helper()
	const tries = 30
	for range tries {
		if !loadView(t, h, path) {
			continue
		}
		if d.rowsRead == nil {
			return 0
		}
		if before := d.rowsRead(); loadView(t, h, dataPath(path)) {
			return d.rowsRead() - before
		}
	}
	t.Fatalf("%s took longer than %v in each of %d tries", path, readLimit, tries)
	return 0
}

// dataPath returns the path of a view's JSON, which makes the reads of an update of the open page.
func dataPath(path string) string {
	path, query, _ := strings.Cut(path, "?")
	return path + ".json?" + query
}

// The servers count the rows that each view reads. SQLite does not: its TestStatementsUseIndexes checks the plan of every statement.
func TestO2_NoViewReadsATableWhole(t *testing.T) {
	for _, database := range largeDatabases {
		t.Run(database.name, func(t *testing.T) {
			d := database.open(t)
			h, size := d.serve(t)
			for _, view := range largeViews {
				read, limit := d.rowsOfView(t, h, view.path), size+view.passes*min(size, usualCauses*runtime.MaxCount)
				if t.Logf("%6d rows: %s", read, view.path); read >= limit {
					t.Errorf("%s reads %d rows, want fewer than %d", view.path, read, limit)
				}
			}
		})
	}
}

// BenchmarkViews loads each page with its menu. With LOCKSTEP_TEST_FULL=1 the database has 1,000,000 messages, 100,000 actors, 100,000 dead
// letters and 10,000 waiting actors. update-ms is the time of the reads that an open page repeats.
func BenchmarkViews(b *testing.B) {
	for _, database := range largeDatabases {
		b.Run(database.name, func(b *testing.B) {
			h, _ := database.open(b).serve(b)
			for _, view := range largeViews {
				b.Run(cmp.Or(strings.ReplaceAll(view.path[1:], "/", "_"), "overview"), func(b *testing.B) {
					loadView(b, h, view.path)
					for b.Loop() {
						loadView(b, h, view.path)
					}
					began := time.Now()
					for range b.N {
						loadView(b, h, dataPath(view.path))
					}
					b.ReportMetric(0, "ns/op")
					b.ReportMetric(b.Elapsed().Seconds()*1000/float64(b.N), "page-ms")
					b.ReportMetric(time.Since(began).Seconds()*1000/float64(b.N), "update-ms")
				})
			}
		})
	}
}

// BenchmarkJournal compares calls without a journal and with a full one. Each of 16 callers for each core has its own actor.
func BenchmarkJournal(b *testing.B) {
	for _, database := range largeDatabases {
		b.Run(database.name+"/off", func(b *testing.B) { askWithJournal(b, database.open(b), nil) })
		b.Run(database.name+"/on", func(b *testing.B) {
			askWithJournal(b, database.open(b), map[string]runtime.Journal{"loan": {Revisions: 20}})
		})
	}
}

func askWithJournal(b *testing.B, d largeDatabase, journal map[string]runtime.Journal) {
	d.closeWith(b)
	loans := actors.Define("loan", func() loan { return loan{Holder: "ada", Notes: []string{"first", "second"}} })
	add := actors.Bare(loans, "add")
	add.Handle(func(s *loan, _ *actors.Turn[loan]) error {
		s.Cents++
		return nil
	})
	cfg := runtime.Config{Types: []actors.AnyType{loans}, Journal: journal, Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler)}
	rt, err := runtime.Open(b.Context(), d.Store, cfg)
	failOn(b, err)
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(b.Context()) }()
	b.Cleanup(func() { failOn(b, cmp.Or(<-ended, rt.Close())) })
	var callers atomic.Int64
	b.SetParallelism(16)
	b.ResetTimer()
	b.RunParallel(func(pb *testing.PB) {
		for ref := loans.Ref(fmt.Sprint(callers.Add(1))); pb.Next(); {
			if err := add.Ask(b.Context(), rt, ref); err != nil {
				b.Error(err)
			}
		}
	})
}

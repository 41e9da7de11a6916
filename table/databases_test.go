package table_test

import (
	"cmp"
	"database/sql"
	"fmt"
	"log"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/testing/servertest"
	"github.com/lockstep-go/lockstep/table"
)

func TestMain(m *testing.M) {
	captureLog()
	m.Run()
	servertest.Postgres.Drop()
}

// logged has the lines of all tests. A test finds its own by an id, or by the name of its database.
var logged logBuffer

func captureLog() { log.SetOutput(&logged) }

type logBuffer struct {
	mu   sync.Mutex
	text strings.Builder
}

func (b *logBuffer) Write(line []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.Write(line)
}

func (b *logBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.String()
}

// database belongs to one test. It is a file on SQLite, and a schema on PostgreSQL.
type database struct {
	*sql.DB
	t          *testing.T
	name       string // is unique in the process
	address    string // for sqldb.Open
	isPostgres bool
}

// onBoth runs a test with an empty database on SQLite, and with one on PostgreSQL.
func onBoth(t *testing.T, test func(*testing.T, database)) {
	t.Parallel()
	t.Run("SQLite", func(t *testing.T) { onSQLite(t, test) })
	t.Run("PostgreSQL", func(t *testing.T) { onPostgres(t, test) })
}

func onSQLite(t *testing.T, test func(*testing.T, database)) {
	t.Parallel()
	test(t, openSQLite(t))
}

func onPostgres(t *testing.T, test func(*testing.T, database)) {
	t.Parallel()
	test(t, openPostgres(t))
}

var databases atomic.Int64

func openSQLite(t *testing.T) database {
	d := database{t: t, name: servertest.Place(int(databases.Add(1))), address: filepath.Join(t.TempDir(), "test.db")}
	const options = "?_txlock=immediate&_pragma=busy_timeout(60000)&_pragma=foreign_keys(1)&_pragma=synchronous(0)"
	d.connect("sqlite", d.address+options)
	d.exec(`PRAGMA journal_mode = WAL`)
	return d
}

// openPostgres skips the test if there is no server.
func openPostgres(t *testing.T) database {
	servertest.Postgres.Require(t)
	shared, err := pgx.ParseConfig(servertest.Postgres.DSN)
	must(t, err)
	address, err := url.Parse(cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres"))
	must(t, err)
	d, options := database{t: t, name: servertest.Place(int(databases.Add(1))), isPostgres: true}, address.Query()
	options.Set("search_path", d.name)
	options.Set("synchronous_commit", "off")
	address.Path, address.RawQuery = shared.Database, options.Encode()
	d.address = address.String()
	d.connect("pgx", d.address)
	d.exec(`CREATE SCHEMA ` + d.name)
	return d
}

func (d *database) connect(driver, address string) {
	db, err := sql.Open(driver, address)
	must(d.t, err)
	d.t.Cleanup(func() { must(d.t, db.Close()) })
	d.DB = db
}

// prepare leaves the language English, because SQLite has one for all tests.
func (d database) prepare() {
	must(d.t, table.Prepare(d.t.Context(), d.DB, nil))
}

func (d database) either(onSQLite, onPostgres string) string {
	if d.isPostgres {
		return onPostgres
	}
	return onSQLite
}

func (d database) exec(statement string, args ...any) {
	d.t.Helper()
	_, err := d.ExecContext(d.t.Context(), statement, args...)
	must(d.t, err)
}

// insertNumbered runs an INSERT … SELECT … FROM numbers. Its column n counts from 1, and its column nn is that number with two digits.
func (d database) insertNumbered(count int, insert string) {
	d.t.Helper()
	d.exec(fmt.Sprintf(`
		WITH RECURSIVE counted (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM counted WHERE n < %d),
			numbers AS (SELECT n, substr(CAST(100 + n AS text), 2) AS nn FROM counted) %s`, count, insert))
}

func (d database) text(query string, args ...any) string {
	d.t.Helper()
	var text sql.NullString
	must(d.t, d.QueryRowContext(d.t.Context(), query, args...).Scan(&text))
	return text.String
}

// count takes what follows FROM.
func (d database) count(rows string, args ...any) (count int) {
	d.t.Helper()
	must(d.t, d.QueryRowContext(d.t.Context(), `SELECT count(*) FROM `+rows, args...).Scan(&count))
	return count
}

func (d database) waitForCount(rows string, count int) {
	d.t.Helper()
	waitUntil(d.t, fmt.Sprint(rows, " has ", count, " rows"), func() bool { return d.count(rows) == count })
}

// transact commits unless work returns an error.
func (d database) transact(work func(*sql.Tx) error) error {
	tx, err := d.BeginTx(d.t.Context(), nil)
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }() // it does nothing after the commit
	if err := work(tx); err != nil {
		return err
	}
	return tx.Commit()
}

// waitForBlocked waits on PostgreSQL until another transaction waits for this one, or has ended and sent its result.
func (d database) waitForBlocked(tx *sql.Tx, result chan error) {
	var process int
	must(d.t, tx.QueryRowContext(d.t.Context(), `SELECT pg_backend_pid()`).Scan(&process))
	waitUntil(d.t, "the other transaction waits", func() bool {
		return len(result) > 0 || d.count(`pg_stat_activity WHERE $1 = ANY (pg_blocking_pids(pid))`, process) > 0
	})
}

func waitUntil(t *testing.T, what string, isTrue func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !isTrue(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("it is still not true that %s", what)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func want[T comparable](t *testing.T, what string, got, wanted T) {
	t.Helper()
	if got != wanted {
		t.Errorf("%s: got %#v, want %#v", what, got, wanted)
	}
}

// wantPart takes a text or an error.
func wantPart(t *testing.T, what string, got any, part string) {
	t.Helper()
	if !strings.Contains(fmt.Sprint(got), part) {
		t.Errorf("%s: got %q, want a text with %q", what, fmt.Sprint(got), part)
	}
}

func wantPanic(t *testing.T, part string, call func()) {
	t.Helper()
	defer func() {
		t.Helper()
		wantPart(t, "panic", recover(), part)
	}()
	call()
}

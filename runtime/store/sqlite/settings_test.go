package sqlite_test

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	modernc "modernc.org/sqlite"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

const shopTables = `
CREATE TABLE customers (id INTEGER PRIMARY KEY, since DATETIME, seen DATETIME, age INTEGER CHECK (age > 0));
CREATE TABLE orders (customer INTEGER REFERENCES customers ON DELETE CASCADE);
CREATE TABLE reviews (customer INTEGER REFERENCES customers DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE numbers (n INTEGER);
CREATE TRIGGER count_up AFTER INSERT ON numbers WHEN new.n < 3 BEGIN INSERT INTO numbers VALUES (new.n + 1); END;
INSERT INTO customers VALUES (1, 1700000000, '2026-01-02 03:04:05', 30), (2, NULL, NULL, 40);
INSERT INTO orders VALUES (1);`

// someTime has a monotonic reading, and a zone that is not UTC.
var someTime, zonedTime = time.Now(), time.Date(2026, 1, 2, 3, 4, 5, 6000, time.FixedZone("X", 3600))

// answers runs statements and describes their results. It undoes what they write.
func answers(ctx context.Context, tx *sql.Tx, statements []string) (all []string) {
	_, _ = tx.ExecContext(ctx, "SAVEPOINT answers")
	defer func() { _, _ = tx.ExecContext(ctx, "ROLLBACK TO answers") }()
	for _, statement := range statements {
		var value any
		var args []any
		if strings.Contains(statement, "?") {
			args = []any{someTime, zonedTime}
		}
		err := tx.QueryRowContext(ctx, statement, args...).Scan(&value)
		all = append(all, fmt.Sprintf("%s: %T %[2]v, %v", statement, value, err))
	}
	return all
}

var (
	reading = []string{
		"SELECT quote(?) || quote(?)", "SELECT since FROM customers WHERE id = 1", "SELECT seen FROM customers WHERE id = 1",
		"SELECT max(seen) FROM customers", "SELECT 'a' LIKE 'A'", `SELECT "text"`, "SELECT id FROM customers",
		"SELECT twice(21)", "SELECT 'a' = 'b' COLLATE anything", "SELECT count(*) FROM adults", "SELECT count(*) FROM archive.sqlite_schema",
	}
	writing = append(slices.Clone(reading),
		"INSERT INTO orders VALUES (7)", "DELETE FROM customers WHERE id = 1", "SELECT count(*) FROM orders", "UPDATE customers SET age = -1",
		"INSERT INTO numbers VALUES (0)", "SELECT count(*) FROM numbers", "PRAGMA trusted_schema", "PRAGMA legacy_alter_table",
		"PRAGMA writable_schema = ON", "PRAGMA writable_schema", "PRAGMA writable_schema = OFF")
)

// poolAnswers returns the answers of a pool. They are the right ones.
func poolAnswers(t *testing.T, db *sql.DB, statements []string) []string {
	t.Helper()
	tx, err := db.Begin()
	must(t, err)
	defer func() { must(t, tx.Rollback()) }()
	return answers(t.Context(), tx, statements)
}

// commitWith commits a turn with a commit action.
func commitWith(t *testing.T, s store.Store, action func(context.Context, *sql.Tx) error) *store.Commit {
	t.Helper()
	e := message(newID())
	e.Claim = &store.Claim{Owner: "p", Token: newID(), Lease: time.Minute}
	flushed(t, s, &store.Flush{Enqueues: []*store.Enqueue{e}})
	c := &store.Commit{
		Fence: e.Claimed.Fence, Message: e.Message.ID, Sequence: 1, Status: store.Completed, State: []byte("{}"),
		Action: func(ctx context.Context, tx actors.Tx) error { return action(ctx, sqlite.Unwrap(tx)) },
	}
	flushed(t, s, &store.Flush{Commits: []*store.Commit{c}})
	return c
}

func checkSameAnswers(t *testing.T, db *sql.DB, s *sqlite.Store) {
	t.Helper()
	compare := func(where string, statements []string) func(context.Context, *sql.Tx) error {
		want := poolAnswers(t, db, statements)
		return func(ctx context.Context, tx *sql.Tx) error {
			for i, got := range answers(ctx, tx, statements) {
				if got != want[i] {
					t.Errorf("%s:\n got %s\nwant %s", where, got, want[i])
				}
			}
			return nil
		}
	}
	must(t, s.Write(t.Context(), compare("Write", writing)))
	if c := commitWith(t, s, compare("commit action", writing)); c.Outcome != store.Done {
		t.Errorf("the commit is %s: %v", c.Outcome, c.Err)
	}
	read := compare("live query", reading)
	_, err := s.ReadRows(t.Context(), store.RowsRead{Read: func(ctx context.Context, tx any) error { return read(ctx, tx.(*sql.Tx)) }})
	must(t, err)
}

func shopFile(t *testing.T) string {
	path := filepath.Join(t.TempDir(), "shop.db")
	db := pool(t, path, "_sync=0")
	_, err := db.Exec(shopTables)
	must(t, errors.Join(err, db.Close()))
	return path
}

func newBeside(t *testing.T, db *sql.DB) *sqlite.Store {
	t.Helper()
	s, err := sqlite.New(t.Context(), db, sqlite.Config{Synchronous: sqlite.UnsafeNormal, WriteLimit: time.Minute})
	must(t, err)
	t.Cleanup(func() { must(t, s.Close()) })
	return s
}

// unusual changes every setting that the store takes from a pool.
const unusual = "_fk=1&_pragma=recursive_triggers(1)&_pragma=case_sensitive_like(1)&_pragma=reverse_unordered_selects(1)" +
	"&_pragma=ignore_check_constraints(1)&_pragma=trusted_schema(0)&_pragma=legacy_alter_table(1)&_pragma=count_changes(1)" +
	"&_pragma=full_column_names(1)&_pragma=short_column_names(0)&_dqs=0&_defensive=1&_texttotime=1&_inttotime=1&_timezone=Asia/Tokyo"

func TestApplicationsSQLGivesTheSameResultsAsOnItsPool(t *testing.T) {
	for _, options := range []string{
		"", unusual, "_pragma=foreign_keys(1)", "_timezone=UTC", "_timezone=Local", "_time_format=sqlite", "_time_format=string_no_monotonic",
		"_time_format=datetime&_timezone=America/Lima", "_time_integer_format=unix", "_time_integer_format=unix_milli&_inttotime=1",
		"_time_integer_format=unix_micro", "_time_integer_format=unix_nano", "cache=shared&_fk=1",
	} {
		t.Run(options, func(t *testing.T) {
			path := shopFile(t)
			db := pool(t, path, options)
			db.SetMaxOpenConns(1)
			before := poolAnswers(t, db, writing)
			checkSameAnswers(t, db, newBeside(t, db))
			if after := poolAnswers(t, db, writing); !slices.Equal(after, before) {
				t.Errorf("New has changed the pool:\n%q\n%q", before, after)
			}
			checkSameAnswers(t, db, openFile(t, path+"?"+strings.TrimPrefix(options+"&_txlock=immediate", "&")))
		})
	}
}

func TestSettingsThatWereMadeByStatementsApply(t *testing.T) {
	db := pool(t, shopFile(t), "")
	db.SetMaxOpenConns(1)
	_, err := db.Exec("PRAGMA foreign_keys = ON; ATTACH ? AS archive", filepath.Join(t.TempDir(), "archive.db"))
	must(t, err)
	checkSameAnswers(t, db, newBeside(t, db))
}

// wrapping is a driver and its connector. It wraps the connections of another driver.
type wrapping struct {
	inner driver.Driver
	path  string
	wrap  func(driver.Conn) driver.Conn
}

func (w wrapping) Driver() driver.Driver                        { return w }
func (w wrapping) Connect(context.Context) (driver.Conn, error) { return w.Open(w.path) }

func (w wrapping) Open(name string) (driver.Conn, error) {
	c, err := w.inner.Open(name)
	if err != nil {
		return nil, err
	}
	return w.wrap(c), nil
}

func (w wrapping) pool(t *testing.T) *sql.DB {
	db := sql.OpenDB(w)
	t.Cleanup(func() { must(t, db.Close()) })
	return db
}

type (
	hidden    = driver.Conn
	embedding struct{ driver.Conn }
	opaque    struct{ hidden }
	withRaw   struct{ hidden } // like otelsql
	unwrapped struct{ hidden }
	// otherLibrary answers like a driver with its own copy of SQLite.
	otherLibrary struct{ hidden }
)

func (c withRaw) Raw() driver.Conn      { return c.hidden }
func (c unwrapped) Unwrap() driver.Conn { return c.hidden }

func (c otherLibrary) Prepare(text string) (driver.Stmt, error) {
	if text == "PRAGMA compile_options" {
		text = "VALUES ('COMPILER=gcc-12.2.0'), ('DEFAULT_WAL_SYNCHRONOUS=1'), ('THREADSAFE=1')"
	}
	return c.hidden.Prepare(text)
}

var wrappers = map[string]func(driver.Conn) driver.Conn{
	"none":   func(c driver.Conn) driver.Conn { return c },
	"field":  func(c driver.Conn) driver.Conn { return &embedding{c} },
	"Raw":    func(c driver.Conn) driver.Conn { return withRaw{c} },
	"nested": func(c driver.Conn) driver.Conn { return unwrapped{embedding{c}} },
	"opaque": func(c driver.Conn) driver.Conn { return opaque{c} },
}

func TestFunctionsCollationsAndHooksOfThePoolsDriverApplyBehindWrappers(t *testing.T) {
	private := &modernc.Driver{}
	private.MustRegisterScalarFunction("twice", 1, func(_ *modernc.FunctionContext, args []driver.Value) (driver.Value, error) {
		return 2 * args[0].(int64), nil
	})
	private.MustRegisterCollationUtf8("anything", func(string, string) int { return 0 })
	private.RegisterConnectionHook(func(c modernc.ExecQuerierContext, _ string) error {
		_, err := c.ExecContext(context.Background(), "CREATE TEMP VIEW adults AS SELECT id FROM customers WHERE age >= 18", nil)
		return err
	})
	for name, wrap := range wrappers {
		t.Run(name, func(t *testing.T) {
			inner := private
			if name == "opaque" { // the store cannot reach the driver, but still finds the settings
				inner = &modernc.Driver{}
			}
			db := wrapping{inner, shopFile(t) + "?_fk=1&_time_integer_format=unix", wrap}.pool(t)
			checkSameAnswers(t, db, newBeside(t, db))
		})
	}
}

func TestNewRefusesAPoolOfAnotherSQLiteBeforeItOpensTheFile(t *testing.T) {
	for name, wrap := range wrappers {
		path := shopFile(t)
		before, err := os.ReadFile(path)
		must(t, err)
		db := wrapping{&modernc.Driver{}, path, func(c driver.Conn) driver.Conn { return wrap(otherLibrary{c}) }}.pool(t)
		s, err := sqlite.New(t.Context(), db, sqlite.Config{})
		if err == nil {
			must(t, s.Close())
		}
		if !errors.Is(err, sqlite.ErrForeignDriver) {
			t.Errorf("wrapper %s: %v", name, err)
		}
		if after, err := os.ReadFile(path); err != nil || !slices.Equal(after, before) {
			t.Errorf("wrapper %s: the file has changed (%v)", name, err)
		}
	}
}

func TestForeignKeysOfConfigRefuseOrphans(t *testing.T) {
	for _, address := range []string{":memory:", filepath.Join(t.TempDir(), "shop.db")} {
		s, err := sqlite.Open(t.Context(), address, sqlite.Config{ForeignKeys: true, WriteLimit: time.Minute})
		must(t, err)
		t.Cleanup(func() { must(t, s.Close()) })
		run := func(statement string) func(context.Context, *sql.Tx) error {
			return func(ctx context.Context, tx *sql.Tx) error {
				_, err := tx.ExecContext(ctx, statement)
				return err
			}
		}
		must(t, s.Write(t.Context(), run(shopTables)))
		for _, orphan := range []string{"INSERT INTO orders VALUES (7)", "INSERT INTO reviews VALUES (7)"} {
			if err := s.Write(t.Context(), run(orphan)); !strings.Contains(fmt.Sprint(err), "FOREIGN KEY") {
				t.Errorf("Write of %s: %v", orphan, err)
			}
			if c := commitWith(t, s, run(orphan)); c.Outcome == store.Done || !strings.Contains(fmt.Sprint(c.Err), "FOREIGN KEY") {
				t.Errorf("commit action with %s: %s, %v", orphan, c.Outcome, c.Err)
			}
		}
		if c := commitWith(t, s, run("INSERT INTO reviews VALUES (1)")); c.Outcome != store.Done {
			t.Errorf("the next commit is %s: %v", c.Outcome, c.Err)
		}
	}
}

func TestStoreDecidesDurabilityAndLocksWhateverThePoolHas(t *testing.T) {
	for _, options := range []string{"mode=ro", "_query_only=1&_sync=0&_busy_timeout=1"} {
		s, err := sqlite.New(t.Context(), pool(t, shopFile(t), options), sqlite.Config{WriteLimit: time.Minute})
		must(t, err)
		enqueueTo(t, s, "a")
		must(t, s.Write(t.Context(), func(_ context.Context, tx *sql.Tx) error {
			for pragma, want := range map[string]int{"synchronous": 2, "fullfsync": 1, "busy_timeout": 5000} {
				var got int
				if err := tx.QueryRow("PRAGMA " + pragma).Scan(&got); err != nil || got != want {
					t.Errorf("%s: %s = %d, want %d (%v)", options, pragma, got, want, err)
				}
			}
			return nil
		}))
		must(t, s.Close())
	}
}

func TestUpgradeLeavesTheApplicationsForeignKeysOnTheirTable(t *testing.T) {
	format1, err := os.ReadFile("../../../internal/systemtest/upgrade/testdata/format1.sqlite.sql")
	must(t, err)
	for name, open := range map[string]func(*sql.DB, string) *sqlite.Store{
		"New":  func(db *sql.DB, _ string) *sqlite.Store { return newBeside(t, db) },
		"Open": func(_ *sql.DB, path string) *sqlite.Store { return openFile(t, path+"?"+unusual) },
	} {
		path := filepath.Join(t.TempDir(), "shop.db")
		_, err := pool(t, path, "_sync=0").Exec(string(format1) + `;
			DELETE FROM lockstep_processes;
			CREATE TABLE tags (instance TEXT REFERENCES lockstep_instances (id) ON DELETE CASCADE);
			INSERT INTO tags SELECT id FROM lockstep_instances LIMIT 1`)
		must(t, err)
		db := pool(t, path, unusual)
		must(t, open(db, path).Write(t.Context(), func(_ context.Context, tx *sql.Tx) error {
			var got string
			err := tx.QueryRow(`SELECT concat_ws(' ', (SELECT count(*) FROM tags), "table", foreign_keys, legacy_alter_table)
				FROM pragma_foreign_key_list('tags'), pragma_foreign_keys, pragma_legacy_alter_table`).Scan(&got)
			if want := "1 lockstep_instances 1 1"; got != want {
				t.Errorf("%s: rows, parent table and pragmas are %q, want %q", name, got, want)
			}
			return err
		}))
	}
}

// The store's own statements work with the application's settings.
func TestUnusualSettings(t *testing.T) {
	seedtest.Slow(t)
	storetest.Run(t, func(t *testing.T) store.Store {
		path := filepath.Join(t.TempDir(), "store.db")
		return file{host{}, openFile(t, path+"?"+unusual), path}
	})
}

// With _texttotime, the driver returns a text that looks like a date as a time, unless its column has a type.
func TestIDsThatLookLikeDatesStayText(t *testing.T) {
	const date = "2026-01-02"
	s := newBeside(t, pool(t, shopFile(t), unusual))
	first, again := message(date), message(date)
	first.Message.IdempotencyKey, again.Message.IdempotencyKey = date, date
	flushed(t, s, &store.Flush{Enqueues: []*store.Enqueue{first}})
	must(t, s.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error { return s.EnqueueTx(ctx, sqlite.Tx(tx), again) }))
	if m := again.Message; m.ID != first.Message.ID || m.ActorID != date || m.IdempotencyKey != date {
		t.Errorf("the second message with the key is %+v", m)
	}
}

// In memory, the store reads on the application's connection, whose pragmas may change the names of a subquery's columns.
func TestDeadLettersAreReadOnAPoolInMemoryWithUnusualSettings(t *testing.T) {
	db := pool(t, ":memory:", unusual)
	db.SetMaxOpenConns(1)
	_, err := newOn(t, db).Causes(t.Context())
	must(t, err)
}

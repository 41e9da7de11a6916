package sqldb_test

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/testing/servertest"
	"github.com/lockstep-go/lockstep/sqldb"
)

const (
	createTables = `CREATE TABLE products (id int PRIMARY KEY, name text); CREATE TABLE runs (n int)`
	addProduct   = `INSERT INTO products VALUES (1, 'private')`
	noteRun      = `INSERT INTO runs VALUES (1)`
	addReference = `CREATE TABLE invoices (product int REFERENCES products, note text DEFAULT 'private')`
	addIndex     = `CREATE INDEX CONCURRENTLY IF NOT EXISTS by_id ON products (id)`
	catchAll     = `DO $$ BEGIN ` + noteRun + `;` + addReference + `; EXCEPTION WHEN others THEN NULL; END $$`

	waits   = "a migration waits for another session file="
	gaveWay = "and will try again file="
)

type step = func(context.Context, *sql.DB) error

// script runs statements on one connection, without a transaction.
func script(statements ...string) step {
	return func(ctx context.Context, db *sql.DB) error {
		conn, err := db.Conn(ctx)
		if err != nil {
			return err
		}
		defer func() { _ = conn.Close() }()
		for _, statement := range statements {
			if _, err := conn.ExecContext(ctx, statement); err != nil {
				return fmt.Errorf("script: %w", err)
			}
		}
		return nil
	}
}

func transaction(statements ...string) step {
	return func(ctx context.Context, db *sql.DB) error {
		tx, err := db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer func() { _ = tx.Rollback() }()
		if _, err := tx.ExecContext(ctx, strings.Join(statements, ";")); err != nil {
			return fmt.Errorf("transaction: %w", err)
		}
		return tx.Commit()
	}
}

// start runs a migration with a new name in the background.
func start(ctx context.Context, address string, steps ...step) (file string, done chan error) {
	file, done = rand.Text()+".sql", make(chan error, 1)
	steps = append([]step{script("-- migration: " + file)}, steps...)
	go func() {
		done <- sqldb.Migrate(ctx, address, func(ctx context.Context, db *sql.DB) error {
			for _, run := range steps {
				if err := run(ctx, db); err != nil {
					return err
				}
			}
			return nil
		})
	}()
	return file, done
}

// forgetTransaction creates the tables, and returns an open transaction that has written to products.
func forgetTransaction(t *testing.T, address string) (*sql.DB, *sql.Tx) {
	db := open(t, address).DB
	must(t, script(createTables)(t.Context(), db))
	return db, begin(t, db, addProduct)
}

func behindPgBouncer(t *testing.T) string {
	proxy, err := pgx.ParseConfig(servertest.PgBouncer(t, emptyPostgres(t)))
	must(t, err)
	return fmt.Sprintf("postgres://%s@%s:%d/%s?sslmode=disable&default_query_exec_mode=exec", proxy.User, proxy.Host, proxy.Port, proxy.Database)
}

func TestMigrationGivesWayToWritersAndProblemsNamesIt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		database func(*testing.T) string
		apply    step
	}{
		"in a transaction": {emptyPostgres, transaction(noteRun, addReference)},
		"without one":      {emptyPostgres, script(noteRun, addReference)},
		"behind PgBouncer": {behindPgBouncer, transaction(noteRun, addReference)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			address := c.database(t)
			db, blocker := forgetTransaction(t, address)
			var pid int
			must(t, blocker.QueryRow(`SELECT pg_backend_pid() -- private`).Scan(&pid))
			lock := fmt.Sprintf("a lock on products of the session with pid %d,", pid)
			file, done := start(t.Context(), address, c.apply)
			logs.await(t, waits+file+` blocker="`+lock)

			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			must(t, script(`INSERT INTO products VALUES (2)`)(ctx, db))
			logs.await(t, gaveWay+file)
			time.Sleep(time.Second) // into the pause
			if out := problems(t, address); !strings.Contains(out, file+" waits for "+lock) || strings.Contains(out, "private") {
				t.Errorf("problems prints:\n%s", out)
			}

			must(t, blocker.Commit())
			must(t, <-done)
			if runs := count(t, db, "runs"); runs != 1 || count(t, db, "invoices") != 0 {
				t.Errorf("the first statement has run %d times", runs)
			}
			await(t, "the problem is gone", func() bool { return !strings.Contains(problems(t, address), "migrat") })
			for range 6 { // each connection of PgBouncer
				if count(t, db, `pg_settings WHERE name = 'lock_timeout' AND setting = '1500'`) > 0 {
					t.Error("another client has the limit of the migration")
				}
			}
			if logs.has("private") {
				t.Error("the log quotes a statement")
			}
		})
	}
}

func TestWhatCannotBeRepeatedWaits(t *testing.T) {
	t.Parallel()
	for name, steps := range map[string][]step{
		"concurrent index":     {script(noteRun, addIndex)},
		"BEGIN of a script":    {script("BEGIN", noteRun, addReference, "COMMIT")},
		"COMMIT within a text": {script("BEGIN;" + noteRun + ";COMMIT;" + addReference)},
		"second transaction":   {transaction(noteRun), transaction(addReference)},
		"after a query that writes": {func(ctx context.Context, db *sql.DB) error {
			return db.QueryRowContext(ctx, noteRun+" RETURNING n").Scan(new(int))
		}, transaction(addReference)},
		"after a prepared statement": {func(ctx context.Context, db *sql.DB) error {
			statement, err := db.PrepareContext(ctx, noteRun)
			if err != nil {
				return err
			}
			_, err = statement.ExecContext(ctx)
			return errors.Join(err, statement.Close())
		}, transaction(addReference)},
		"WHEN OTHERS":                  {script(catchAll)},
		"WHEN OTHERS in a transaction": {transaction(catchAll)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			address := emptyPostgres(t)
			db, blocker := forgetTransaction(t, address)
			file, done := start(t.Context(), address, steps...)
			logs.await(t, waits+file)
			time.Sleep(1600 * time.Millisecond) // longer than the limit
			must(t, blocker.Commit())
			must(t, <-done)
			invalid := count(t, db, `pg_index WHERE indrelid = 'products'::regclass AND NOT indisvalid`)
			if runs := count(t, db, "runs"); runs != 1 || invalid > 0 || logs.has(gaveWay+file) {
				t.Errorf("%d runs, %d invalid indexes, gave way: %t", runs, invalid, logs.has(gaveWay+file))
			}
		})
	}
}

// A second attempt would take the invalid index of the first one for finished.
func TestConcurrentIndexWithItsOwnLimitIsNotRepeated(t *testing.T) {
	t.Parallel()
	address := emptyPostgres(t)
	forgetTransaction(t, address)
	wantError(t, sqldb.Migrate(t.Context(), address, script(`SET lock_timeout = 100`, addIndex)), "lock timeout")
}

func TestWaitingMigrationEndsWithItsContext(t *testing.T) {
	t.Parallel()
	address := emptyPostgres(t)
	forgetTransaction(t, address)
	ctx, cancel := context.WithCancel(t.Context())
	file, done := start(ctx, address, transaction(addReference))
	logs.await(t, waits+file)
	cancel()
	wantError(t, <-done, "canceled")
	must(t, sqldb.Migrate(t.Context(), address, script()))
}

func TestStatementHasEndedWhenMigrateReturns(t *testing.T) {
	t.Parallel()
	const sessions = `pg_stat_activity WHERE datname = current_database() AND `
	const canceled = "context canceled"
	for address, cause := range map[string]string{emptyPostgres(t): canceled, behindPgBouncer(t): canceled, emptyPostgres(t): "keep the migration lock"} {
		db := open(t, address).DB
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		_, done := start(ctx, address, script(`SELECT pg_sleep(120)`))
		await(t, "the statement runs", func() bool { return count(t, db, sessions+`wait_event = 'PgSleep'`) == 1 })
		if cause == canceled {
			cancel()
		} else {
			must(t, script(`SELECT pg_terminate_backend(pid) FROM `+sessions+`application_name = 'lockstep migration lock'`)(ctx, db))
		}
		err := <-done
		wantError(t, err, cause)
		wantError(t, err, "SQLSTATE 57014") // the server has confirmed the end
		if count(t, db, sessions+`wait_event = 'PgSleep'`) != 0 {
			t.Error("the statement still runs")
		}
	}
}

func TestMigrateWaitsForTheLockOfAnEarlierStarter(t *testing.T) {
	t.Parallel()
	wantWait := func(t *testing.T, address string, lock *sql.Tx) {
		ctx, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
		defer cancel()
		if err := sqldb.Migrate(ctx, address, script()); err == nil {
			t.Errorf("Migrate has returned %v", err)
		}
		_, done := start(t.Context(), address)
		must(t, errors.Join(lock.Rollback(), <-done))
	}
	t.Run("SQLite", func(t *testing.T) {
		file := emptySQLite(t)
		open(t, file)
		earlier, err := sql.Open("sqlite", file+".migrating?_txlock=immediate")
		must(t, err)
		wantWait(t, file, begin(t, earlier, `SELECT 1`))
		must(t, earlier.Close())
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		address := emptyPostgres(t)
		lock := begin(t, open(t, address).DB, `SELECT pg_advisory_xact_lock(7461820395)`)
		if out := problems(t, address); !strings.Contains(out, "a process is migrating the database") {
			t.Errorf("problems prints:\n%s", out)
		}
		wantWait(t, address, lock)
	})
}

func TestSQLiteMigrationWaitsForAWriterAndCommandsNameIt(t *testing.T) {
	t.Parallel()
	address := emptySQLite(t)
	db, blocker := forgetTransaction(t, address)
	file, done := start(t.Context(), address, transaction(addReference))
	logs.await(t, waits+file)
	existing, err := sqldb.OpenExisting(t.Context(), address)
	must(t, err)
	logs.await(t, "the migration "+file+" waits for the write lock")
	must(t, errors.Join(existing.Close(), blocker.Commit(), <-done))
	count(t, db, "invoices")
}

// PostgreSQL 17 has added transaction_timeout.
func TestTimeoutsOfTheServerDoNotEndTheLock(t *testing.T) {
	t.Parallel()
	address := emptyPostgres(t)
	limited := address + separatorAfter(address) + "idle_in_transaction_session_timeout=150"
	if count(t, open(t, address).DB, `pg_settings WHERE name = 'transaction_timeout'`) > 0 {
		limited = address + separatorAfter(address) + "transaction_timeout=2000"
	}
	must(t, sqldb.Migrate(t.Context(), limited, func(ctx context.Context, _ *sql.DB) error {
		time.Sleep(2500 * time.Millisecond)
		return ctx.Err()
	}))
}

func separatorAfter(address string) string {
	if strings.Contains(address, "?") {
		return "&"
	}
	return "?"
}

func TestSettingsOfAFileEndWithIt(t *testing.T) {
	t.Parallel()
	const (
		// pg_dump begins with the first of these.
		change   = `SELECT set_config('search_path', '', false); SET statement_timeout = 54321; SET ROLE pg_monitor`
		record   = `INSERT INTO versions (version_id, is_applied) VALUES (1, true)` // as goose does
		settings = `current_user || current_setting('search_path') || current_setting('statement_timeout') || current_setting('work_mem')`
		note     = `INSERT INTO noted SELECT ` + settings
	)
	inOneTransaction := func(ctx context.Context, db *sql.DB) error {
		tx, err := db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		_, changed := tx.Exec(`INSERT INTO deferred VALUES (1);` + change)
		_, recorded := tx.Exec(record)
		return errors.Join(changed, recorded, tx.Commit())
	}
	for name, c := range map[string]struct {
		database func(*testing.T) string
		prepare  string // before the first file
		file     step
	}{
		"in a transaction":  {emptyPostgres, `SET work_mem = 4321`, inOneTransaction},
		"without one":       {emptyPostgres, `SET work_mem = 4321`, script(change, record)},
		"with another tool": {emptyPostgres, `SET work_mem = 4321`, transaction(change)},
		"behind PgBouncer":  {behindPgBouncer, `SELECT 1`, inOneTransaction},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			address := c.database(t)
			db := open(t, address).DB
			must(t, script(`CREATE TABLE noted (settings text); CREATE TABLE versions (version_id int, is_applied bool); CREATE TABLE deferred (n int);
				CREATE FUNCTION needs_settings() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN ASSERT current_user = 'pg_monitor'; RETURN NULL; END $$;
				CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON deferred INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION needs_settings()`)(t.Context(), db))
			must(t, sqldb.Migrate(t.Context(), address, func(ctx context.Context, db *sql.DB) error {
				return errors.Join(script(c.prepare, note, "-- migration: 1.sql")(ctx, db), c.file(ctx, db),
					script("-- migration: 2.sql")(ctx, db), transaction(note)(ctx, db))
			}))
			if count(t, db, `noted a, noted b WHERE a.settings = b.settings`) != 4 {
				t.Error("the second file has other settings than the program had before the first")
			}
			if count(t, db, `pg_settings WHERE setting = '54321'`) > 0 {
				t.Error("another client has the setting")
			}
		})
	}
}

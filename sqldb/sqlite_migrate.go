package sqldb

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"regexp"
	"sync"
	"sync/atomic"
	"time"

	modernc "modernc.org/sqlite"
	lib "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/internal/migrating"
)

const (
	// lockSuffix names an empty database beside the real one. A transaction on it is the migration lock. The name must not change, because
	// applications of earlier starters have a copy of it.
	lockSuffix = ".migrating"
	// statusSuffix names a file with a migrating.Status. It counts only while the lock is held, because a killed process leaves it behind.
	statusSuffix = ".migrating-status"

	// sqliteBlocker is all that SQLite reveals about a lock.
	sqliteBlocker = "the write lock of the database, which another connection holds"
)

func migrateSQLite(ctx context.Context, address string, apply func(context.Context, *sql.DB) error) (err error) {
	file, err := sqliteFile(address)
	if err != nil {
		return err
	}
	if err := createFolderOf(file); err != nil {
		return err
	}
	lock, err := openSQLiteLock(file)
	if err != nil {
		return err
	}
	defer lock.close()
	if err := awaitTurn(ctx, lock.try); err != nil {
		return fmt.Errorf("wait for other processes: %w", err)
	}
	defer func() { _ = os.Remove(file + statusSuffix) }()

	m := &sqliteMigration{driver: lock.pool.Driver(), database: file}
	lent := sql.OpenDB(m)
	defer func() { err = errors.Join(err, lent.Close()) }()
	lent.SetMaxIdleConns(0) // each migration gets a new connection, because the previous one may have turned foreign keys on

	if err := apply(ctx, lent); err != nil || !m.unchecked.Load() {
		return err
	}
	last, err := lent.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	return last.Commit() // checks the foreign keys
}

// logSQLiteMigration logs the migration of another process. It cannot be left to the list of problems, because runtime.Open needs the
// write lock too.
func logSQLiteMigration(ctx context.Context, file string) {
	comment, err := os.ReadFile(file + statusSuffix)
	if err != nil {
		return
	}
	lock, err := openSQLiteLock(file)
	if err != nil {
		return
	}
	defer lock.close()
	if free, err := lock.try(); !free && err == nil {
		slog.WarnContext(ctx, "the database may be locked until a migration has ended", "status", migrating.Parse(string(comment)).String())
	}
}

// sqliteLock is the migration lock. It is held if tx is set.
type sqliteLock struct {
	pool *sql.DB
	tx   *sql.Tx
}

func openSQLiteLock(file string) (*sqliteLock, error) {
	pool, err := sql.Open("sqlite", sqliteName(file+lockSuffix, "busy_timeout(100)"))
	return &sqliteLock{pool: pool}, err
}

// try reports whether it has taken the lock. It has no context, whose end would release the lock before apply has returned.
func (l *sqliteLock) try() (locked bool, err error) {
	l.tx, err = l.pool.Begin()
	if isBusy(err) {
		return false, nil
	}
	return err == nil, err
}

// close ignores errors, because the lock's database has no content.
func (l *sqliteLock) close() {
	if l.tx != nil {
		_ = l.tx.Rollback()
	}
	_ = l.pool.Close()
}

func isBusy(err error) bool {
	failure, ok := errors.AsType[*modernc.Error](err)
	return ok && failure.Code()&0xff == lib.SQLITE_BUSY
}

// sqliteMigration makes the connections of one call of Migrate, and follows what apply does with them.
type sqliteMigration struct {
	driver    driver.Driver // the registered one, which has the SQL functions of the application
	database  string
	unchecked atomic.Bool // a statement has run since the last check of the foreign keys

	mu   sync.Mutex
	file string // the last one that apply has named
}

func (m *sqliteMigration) Driver() driver.Driver { return m.driver }

func (m *sqliteMigration) Connect(context.Context) (driver.Conn, error) {
	conn, err := m.driver.Open(sqliteName(m.database, "foreign_keys(off)", waitForWriter))
	if err != nil {
		return nil, err
	}
	complete, ok := conn.(driverConn)
	if !ok {
		return nil, errors.Join(fmt.Errorf("the SQLite driver's %T lacks a method that migrations need", conn), conn.Close())
	}
	return &sqliteConn{driverConn: complete, migration: m}, nil
}

func (m *sqliteMigration) currentFile() string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.file
}

// publish ignores errors, because a migration must not fail over its status.
func (m *sqliteMigration) publish(status migrating.Status) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.file = status.File
	_ = os.WriteFile(m.database+statusSuffix, []byte(status.Comment()), 0o644)
}

type driverConn interface {
	driver.Conn
	driver.ConnBeginTx
	driver.ConnPrepareContext
	driver.ExecerContext
	driver.QueryerContext
	driver.Pinger
}

// sqliteConn is a connection that checks the foreign keys before a migration counts as applied.
type sqliteConn struct {
	driverConn
	migration *sqliteMigration
	inTx      bool // of BeginTx, and not of a BEGIN in a script
}

// recordsVersion matches the statement with which goose records a migration as applied.
var recordsVersion = regexp.MustCompile(`(?i)^\s*INSERT\s+INTO\s+"?goose_db_version\b`)

func (c *sqliteConn) ExecContext(ctx context.Context, statement string, args []driver.NamedValue) (driver.Result, error) {
	if file, ok := namedFile(statement); ok {
		c.migration.publish(migrating.Status{File: file})
		return driver.ResultNoRows, nil
	}
	c.migration.unchecked.Store(true)
	if !c.inTx && recordsVersion.MatchString(statement) {
		if err := c.checkForeignKeys(ctx); err != nil {
			return nil, err
		}
	}
	return c.driverConn.ExecContext(ctx, statement, args)
}

// BeginTx waits for the write lock until ctx ends. That delays no other writer, because SQLite has no queue.
func (c *sqliteConn) BeginTx(ctx context.Context, options driver.TxOptions) (driver.Tx, error) {
	file := c.migration.currentFile()
	tx, err := c.tryBegin(ctx, options)
	if isBusy(err) {
		c.migration.publish(migrating.Status{File: file, Blocker: sqliteBlocker})
		defer c.migration.publish(migrating.Status{File: file})
	}
	var nextLog time.Time
	for isBusy(err) {
		if time.Now().After(nextLog) {
			slog.WarnContext(ctx, "a migration waits for another session", "file", file, "blocker", sqliteBlocker)
			nextLog = time.Now().Add(logPause)
		}
		if err := pause(ctx, pollPause); err != nil {
			return nil, err
		}
		tx, err = c.tryBegin(ctx, options)
	}
	if err != nil {
		return nil, err
	}
	c.inTx = true
	return checkedTx{tx: tx, conn: c, check: func() error { return c.checkForeignKeys(ctx) }}, nil
}

// tryBegin waits only briefly for the write lock, because SQLite's own wait ignores ctx.
func (c *sqliteConn) tryBegin(ctx context.Context, options driver.TxOptions) (driver.Tx, error) {
	if _, err := c.driverConn.ExecContext(ctx, "PRAGMA busy_timeout(500)", nil); err != nil {
		return nil, err
	}
	defer func() { _, _ = c.driverConn.ExecContext(ctx, "PRAGMA "+waitForWriter, nil) }() // fails only if ctx has ended
	return c.driverConn.BeginTx(ctx, options)
}

func (c *sqliteConn) checkForeignKeys(ctx context.Context) (err error) {
	c.migration.unchecked.Store(false)
	rows, err := c.QueryContext(ctx, `SELECT "table", parent FROM pragma_foreign_key_check`, nil)
	if err != nil {
		return fmt.Errorf("check the foreign keys: %w", err)
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	names := make([]driver.Value, 2)
	if err := rows.Next(names); errors.Is(err, io.EOF) {
		return nil
	} else if err != nil {
		return fmt.Errorf("check the foreign keys: %w", err)
	}
	return fmt.Errorf("a row of %s refers to a missing row of %s; ON DELETE CASCADE has no effect in a migration", names[0], names[1])
}

// checkedTx is a transaction that commits only if check passes.
type checkedTx struct {
	tx    driver.Tx
	conn  *sqliteConn
	check func() error
}

func (t checkedTx) Commit() error {
	if err := t.check(); err != nil {
		return errors.Join(err, t.Rollback())
	}
	t.conn.inTx = false
	return t.tx.Commit()
}

func (t checkedTx) Rollback() error {
	t.conn.inTx = false
	return t.tx.Rollback()
}

package sqldb

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"sync"
	"sync/atomic"

	modernc "modernc.org/sqlite"
	lib "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/internal/foreignkeys"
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
	file, options, err := readSQLiteAddress(address)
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

	m := &sqliteMigration{driver: lock.pool.Driver(), database: file, options: options}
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
	withoutJournal := url.Values{"_pragma": {"journal_mode(memory)"}} // a full disk has no space for one
	pool, err := sql.Open("sqlite", sqliteName(file+lockSuffix, withoutJournal, "busy_timeout(100)"))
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
	options   url.Values
	unchecked atomic.Bool                       // a statement has run since the last check of the foreign keys
	known     atomic.Pointer[foreignkeys.State] // at that check, or before the first statement

	mu   sync.Mutex
	file string // the last one that apply has named
}

func (m *sqliteMigration) Driver() driver.Driver { return m.driver }

func (m *sqliteMigration) Connect(context.Context) (driver.Conn, error) {
	conn, err := m.driver.Open(sqliteName(m.database, m.options, "foreign_keys(off)"))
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

package sqlite

import (
	"context"
	sqldriver "database/sql/driver"
	"errors"
	"fmt"

	driver "modernc.org/sqlite"
	lib "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/internal/store"
)

// NotImmediate reports an application's transaction that cannot write at once, because it did not begin IMMEDIATE (or
// its connection does not wait for the lock). Open that pool with _txlock=immediate and a busy timeout, or use
// (*Store).Write.
type NotImmediate struct{ Cause error }

func (e *NotImmediate) Error() string {
	return "the transaction cannot write: it must begin IMMEDIATE (_txlock=immediate), or run in Write: " + e.Cause.Error()
}

func (e *NotImmediate) Unwrap() error { return e.Cause }

// MemoryPool reports a pool for an in-memory database that could open a second connection, which would be another
// database.
type MemoryPool struct{ MaxOpen int }

func (e *MemoryPool) Error() string {
	return fmt.Sprintf("an in-memory database is one connection: call SetMaxOpenConns(1), not %d (0 is no limit)", e.MaxOpen)
}

// ErrForeignDriver reports a pool that opens its file with another SQLite library than the store, such as github.com/mattn/go-sqlite3.
var ErrForeignDriver = errors.New(`the pool's driver is not modernc.org/sqlite, and two SQLite libraries in one process corrupt the file: ` +
	`open the pool with sql.Open("sqlite", …) instead of "sqlite3"`)

// code returns the SQLite result code of err, extended, or 0.
func code(err error) int {
	if e, ok := errors.AsType[*driver.Error](err); ok {
		return e.Code()
	}
	return 0
}

// transient reports whether a code justifies a retry of the whole transaction.
func transient(code int) bool {
	switch code & 0xff {
	case lib.SQLITE_BUSY, lib.SQLITE_LOCKED, lib.SQLITE_PROTOCOL, lib.SQLITE_INTERRUPT, lib.SQLITE_SCHEMA, lib.SQLITE_NOMEM:
		return true
	case lib.SQLITE_CANTOPEN:
		return true // a file descriptor limit, a directory that comes back
	}
	return false
}

// translate adds doing to a driver error and wraps it in the matching error of package store.
func translate(doing string, err error) error {
	if err == nil {
		return nil
	}
	c := code(err)
	switch {
	case transient(c):
		return fmt.Errorf("%s: %w: %w", doing, store.ErrTransient, err)
	case c&0xff == lib.SQLITE_FULL, c == lib.SQLITE_IOERR_SHMSIZE:
		return fmt.Errorf("%s: %w: %w", doing, store.ErrDiskFull, err)
	case c&0xff == lib.SQLITE_READONLY, c&0xff == lib.SQLITE_PERM:
		return fmt.Errorf("%s: %w: %w", doing, store.ErrNotWritable, err)
	case c&0xff == lib.SQLITE_IOERR:
		return fmt.Errorf("%s: %w: %w", doing, store.ErrTransient, err)
	}
	return fmt.Errorf("%s: %w", doing, err)
}

// actionError classifies the error of a commit action. There is one writer, so actions have no conflicts.
func actionError(err error) store.ActionError {
	if code(err)&0xff == lib.SQLITE_CONSTRAINT {
		return store.ConstraintError
	}
	return store.OtherError
}

// refusesContent reports whether err means that the database refuses an item for its content. Such an item can be found by writing the
// items one by one.
func refusesContent(err error) bool {
	switch {
	case err == nil:
		return false
	case errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded), errors.Is(err, sqldriver.ErrBadConn), errors.Is(err, errClosed):
		return false
	case code(err) == 0:
		return true // found by this package: a row that contradicts the item
	}
	switch code(err) & 0xff {
	case lib.SQLITE_CONSTRAINT, lib.SQLITE_TOOBIG, lib.SQLITE_MISMATCH, lib.SQLITE_RANGE, lib.SQLITE_ERROR:
		return true
	}
	return false
}

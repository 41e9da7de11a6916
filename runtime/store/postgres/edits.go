package postgres

// An edit must not overwrite what was committed after its read (E7). REPEATABLE READ ensures that, but breaks a function with locks of its
// own: its snapshot is older than its lock, so it misses what the previous holder has written. The level must be chosen before the function
// runs, and its locks are known only afterwards. So the store guesses, watches the function, and runs it again if the guess was wrong.

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

var (
	editBegin       = declare("EditBegin")
	editLockRecord  = declare("EditLockRecord")
	editRunTriggers = declare("EditRunTriggers")
	editNoJIT       = declare("EditNoJIT")
	editCheckLevel  = declare("EditCheckLevel")
)

var (
	errWrongLevel     = fmt.Errorf("%w: the function of the edit needs another isolation level", store.ErrTransient)
	errHiddenConflict = errors.New("a statement has lost against another transaction, and the function has not returned that error")
)

// tableWait limits each wait of a try that locks tables. Their other writers wait behind it, and so do those of rows that refer to them.
const tableWait = 100 * time.Millisecond

// writeEdit runs the tries of an edit. With a snapshot, it can never write a row that others change all the time. So after
// writes.PoliteTries it locks the tables in which it has lost, before it takes the snapshot. A row cannot be locked that early.
func (s *engine) writeEdit(ctx context.Context, rows store.RowsWrite) (written store.Written, err error) {
	record := s.lockNumber(store.Key{Type: "edit/", ID: rows.Edit.Record})
	_, hasSnapshot := s.lockFreeForms.Load(rows.Edit.Form)
	var busy []string
	err = s.edits.Retry(ctx, rows.Edit, s.cfg.Limit, func() bool { return !hasSnapshot }, func(n int) (again bool, err error) {
		try := &editTry{hasSnapshot: hasSnapshot, record: record}
		if hasSnapshot && n > writes.PoliteTries {
			try.tables = busy
		}
		written, err = s.tryWriteRows(ctx, rows, try)
		if errors.Is(err, errWrongLevel) {
			hasSnapshot = !hasSnapshot
			s.guessLevel(rows.Edit.Form, hasSnapshot)
			return true, err
		}
		_ = try.noteError("", err) // of BEGIN or COMMIT
		busy = try.busyTables(busy)
		if try.lacksLock(err) {
			return true, fmt.Errorf("%w: lock the tables of an edit: %s", store.ErrTransient, err.Error())
		}
		return mayPassNextTime(err, n), err
	})
	return written, err
}

// guessLevel sets the level at which the next edit of a form begins.
func (s *engine) guessLevel(form string, hasSnapshot bool) {
	if hasSnapshot {
		s.lockFreeForms.Store(form, true)
	} else {
		s.lockFreeForms.Delete(form)
	}
}

// editTry is what one try of an edit adds to a write. All of its statements travel with BEGIN or COMMIT. For another write it is nil, and
// adds nothing.
type editTry struct {
	hasSnapshot bool     // the level is REPEATABLE READ, and not the application's
	record      int64    // the advisory lock for store.Edit.Record
	tables      []string // to lock before the snapshot, as statements spell them

	hasBegun   bool // the function was called
	statements editStatements
	loss       atomic.Pointer[loss] // the first one
}

// loss is the error of a statement that has lost against another transaction.
type loss struct {
	text string
	err  error
}

func (e *editTry) begin(p *pipe) {
	if e == nil || !e.hasSnapshot {
		p.add(writeBegin, nil)
		return
	}
	p.add(editBegin, nil)
	if len(e.tables) > 0 { // neither statement takes the snapshot, or can have parameters
		p.addText(fmt.Sprint("SET LOCAL lock_timeout = ", tableWait.Milliseconds()), nil)
		p.addText("LOCK TABLE "+strings.Join(e.tables, ", ")+" IN EXCLUSIVE MODE", nil) // a weaker mode would deadlock with FOR UPDATE
	}
}

// lockRecord keeps two edits of one record apart if the function of one locks other rows, but not the one that it edits.
func (e *editTry) lockRecord(p *pipe) {
	if e != nil {
		p.add(editLockRecord, nil, e.hasSnapshot, e.record)
	}
}

func (e *editTry) watchTx(tx pgx.Tx) pgx.Tx {
	if e == nil {
		return tx
	}
	e.hasBegun = true
	return watchedTx{tx, e}
}

func (e *editTry) watchConn(c *stdlib.Conn) driver.Conn {
	if e == nil {
		return c
	}
	return watchedConn{c, e}
}

// noteError returns the error of a statement.
func (e *editTry) noteError(text string, err error) error {
	if e != nil && err != nil && (actionError(err) == store.ConflictError || e.lacksLock(err)) {
		e.loss.CompareAndSwap(nil, &loss{text, err})
	}
	return err
}

// lacksLock reports whether the try has failed only because it locks tables: it has waited for tableWait, or the store cannot lock them, as
// if the function reaches them through a role or a search path of its own.
func (e *editTry) lacksLock(err error) bool {
	return len(e.tables) > 0 && (code(err) == "55P03" || !e.hasBegun && code(err) != "" && !readOnly(err)) // lock_not_available
}

// busyTables returns the tables that the next try may lock, given those of earlier tries. If this try has not got a lock, there are none, so
// that the next one waits as long as it takes and delays no other writer.
func (e *editTry) busyTables(earlier []string) []string {
	lost := e.loss.Load()
	if lost == nil {
		return earlier
	}
	cause, ok := errors.AsType[*pgconn.PgError](lost.err)
	if !ok || cause.Code != "40001" { // serialization_failure
		return nil
	}
	tables := tablesWrittenBy(cause.Where) // by a trigger or a stored function
	if tables == nil {
		tables = tablesWrittenBy(withoutLiterals(lost.text))
	}
	return slices.Compact(slices.Sorted(slices.Values(append(tables, earlier...))))
}

// judge returns the outcome of the function, whose error is err. What it has decided counts only at the right level and without a conflict.
func (e *editTry) judge(err error) error {
	switch {
	case e == nil, errors.Is(err, store.ErrWriteEnded):
		return err
	case e.hasSnapshot && e.statements.takeLock():
		return errWrongLevel
	case e.loss.Load() != nil && !conflict(err):
		return &store.ActionFailed{Cause: errHiddenConflict, Conflict: true}
	}
	return err
}

// needsCheck reports whether only the server can tell if the function has taken a lock.
func (e *editTry) needsCheck() bool { return e != nil && !e.statements.takeLock() }

func (e *editTry) runDeferredTriggers(p *pipe) {
	if e.needsCheck() {
		p.add(editRunTriggers, nil)
	}
}

// checkLevel queues a statement for whose error isWrongLevel is true.
func (e *editTry) checkLevel(p *pipe) {
	if e.needsCheck() {
		written, calls := e.statements.names()
		p.add(editNoJIT, nil)
		p.add(editCheckLevel, nil, e.hasSnapshot, e.record, len(e.tables) > 0, written, calls, rowLock, advisoryLock, quotedOrComment)
	}
}

func isWrongLevel(err error) bool {
	return code(err) == "22P02" && strings.Contains(err.Error(), "the edit runs again") // invalid_text_representation, see the statement
}

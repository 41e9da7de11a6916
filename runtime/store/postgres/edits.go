package postgres

// An edit must not overwrite what was committed after its read (E7). REPEATABLE READ ensures that, but breaks a function with locks of its
// own: its snapshot is older than its lock, so it misses what the previous holder has written. The level must be chosen before the function
// runs, and its locks are known only afterwards. So the store guesses, watches the function, and runs it again if the guess was wrong.

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync/atomic"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	editBegin       = declare("EditBegin")
	editLockPath    = declare("EditLockPath")
	editRunTriggers = declare("EditRunTriggers")
	editCheckLevel  = declare("EditCheckLevel")
)

var (
	errWrongLevel     = fmt.Errorf("%w: the function of the edit needs another isolation level", store.ErrTransient)
	errHiddenConflict = errors.New("a statement has lost against another transaction, and the function has not returned that error")
)

func (s *engine) writeEdit(ctx context.Context, rows store.RowsWrite) (written store.Written, err error) {
	form, path := s.edits.Of(rows.Edit), s.lockNumber(store.Key{Type: "edit/", ID: rows.Edit.Path})
	hasSnapshot := form.TookNoLock.Load()
	form.Retry(ctx, s.cfg.Limit, func(try int) bool {
		written, err = s.tryWriteRows(ctx, rows, &editTry{hasSnapshot: hasSnapshot, path: path})
		if errors.Is(err, errWrongLevel) {
			hasSnapshot = !hasSnapshot
			form.TookNoLock.Store(hasSnapshot)
			return true
		}
		return mayPassNextTime(err, try)
	})
	return written, err
}

// editTry is what one try of an edit adds to a write. All of its statements travel with BEGIN or COMMIT. For another write it is nil, and
// adds nothing.
type editTry struct {
	hasSnapshot bool  // the level is REPEATABLE READ, and not the application's
	path        int64 // the advisory lock for store.Edit.Path

	// What the statements of the function have shown.
	locks, hasUnseen, hasLost atomic.Bool
}

func (e *editTry) begin() statement {
	if e != nil && e.hasSnapshot {
		return editBegin
	}
	return writeBegin
}

// lockPath keeps two edits of one record apart if the function of one locks other rows, but not the one that it edits.
func (e *editTry) lockPath(p *pipe) {
	if e != nil {
		p.add(editLockPath, nil, e.hasSnapshot, e.path)
	}
}

func (e *editTry) watchTx(tx pgx.Tx) pgx.Tx {
	if e == nil {
		return tx
	}
	return watchedTx{tx, e}
}

func (e *editTry) watchConn(c *stdlib.Conn) driver.Conn {
	if e == nil {
		return c
	}
	return watchedConn{c, e}
}

func (e *editTry) noteStatement(text string) {
	switch {
	case e.locks.Load():
	case !strings.ContainsAny(text, " \t\n"): // the name of a prepared statement
		e.hasUnseen.Store(true)
	case takesLock(text):
		e.locks.Store(true)
	}
}

func (e *editTry) noteError(err error) error {
	if e != nil && actionError(err) == store.ConflictError {
		e.hasLost.Store(true)
	}
	return err
}

// judge returns the outcome of the function, whose error is err. What it has decided counts only at the right level and without a conflict.
func (e *editTry) judge(err error) error {
	switch {
	case e == nil, errors.Is(err, store.ErrWriteEnded):
		return err
	case e.hasSnapshot && e.locks.Load():
		return errWrongLevel
	case e.hasLost.Load() && !conflict(err):
		return &store.ActionFailed{Cause: errHiddenConflict, Conflict: true}
	}
	return err
}

// needsCheck reports whether only the server can tell if the function has taken a lock.
func (e *editTry) needsCheck() bool { return e != nil && !e.locks.Load() }

func (e *editTry) runDeferredTriggers(p *pipe) {
	if e.needsCheck() {
		p.add(editRunTriggers, nil)
	}
}

// checkLevel queues a statement for whose error isWrongLevel is true.
func (e *editTry) checkLevel(p *pipe) {
	if e.needsCheck() {
		p.add(editCheckLevel, nil, e.hasSnapshot, e.hasUnseen.Load(), e.path, rowLock, advisoryLock)
	}
}

func isWrongLevel(err error) bool {
	return code(err) == "22P02" && strings.Contains(err.Error(), "the edit runs again") // invalid_text_representation, see the statement
}

// Patterns for SQL in lower case, which Go and the server read alike.
const (
	rowLock      = `\Wfor\s+(no\s+key\s+update|update|key\s+share|share)(\W|$)`
	advisoryLock = `pg_(try_)?advisory_(xact_)?lock`
)

var (
	literalOrComment = regexp.MustCompile(`"[^"]*"|'[^']*'|--.*|(?s:/\*.*?\*/)`)
	explicitLock     = regexp.MustCompile(rowLock + `|` + advisoryLock + `|(^|;)\s*lock\s`)
	onlyAssignment   = regexp.MustCompile(`\sset\s+("?\w+"?)\s*=\s*("?\w+"?)\s+where\s`)
)

// takesLock reports whether a statement asks for a lock. An UPDATE that assigns a column to itself does: it is how SQL that also runs on
// SQLite locks a row.
func takesLock(text string) bool {
	text = literalOrComment.ReplaceAllStringFunc(strings.ToLower(text), func(part string) string {
		if part[0] == '"' { // a name, which may contain a quote
			return part
		}
		return " "
	})
	sides := onlyAssignment.FindStringSubmatch(text)
	return sides != nil && sides[1] == sides[2] || explicitLock.MatchString(text)
}

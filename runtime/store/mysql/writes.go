package mysql

import (
	"context"
	"database/sql"
	"errors"
	"reflect"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

var (
	writeBegin  = declare("WriteBegin")
	writeCommit = declare("WriteCommit")
	writeClaim  = declare("WriteClaim")
	writeRead   = declare("WriteRead")
	writeFinish = declare("WriteFinish")
	editBegin   = declare("EditBegin")
	editCommit  = declare("EditCommit")
)

// TxTypes returns *sql.Tx.
func (s *engine) TxTypes() []reflect.Type { return []reflect.Type{reflect.TypeFor[*sql.Tx]()} }

// WriteRows implements store.RowWriter. After New it uses the application's pool as it is. After Open it has up to Config.Connections
// additional connections, on which the parameters of the DSN apply.
//
// If several repeats wait for a transaction that rolls back, InnoDB lets one continue and reports a deadlock to the others. They try again.
func (s *engine) WriteRows(ctx context.Context, rows store.RowsWrite) (written store.Written, err error) {
	try := func() error {
		written, err = s.tryWriteRows(ctx, rows)
		return err
	}
	if rows.Edit == nil {
		err = s.attempts(ctx, try)
	} else {
		err = s.edits.Retry(ctx, rows.Edit, s.cfg.Limit, func() bool { return false }, func(n int) (bool, error) {
			k := classify(try())
			return !errors.Is(err, store.ErrUnclear) && (k == retryable || k == broken && n < tries), err
		})
	}
	if err != nil {
		return store.Written{}, writes.Translate(translate("write rows", err))
	}
	return written, nil
}

func (s *engine) tryWriteRows(ctx context.Context, rows store.RowsWrite) (store.Written, error) {
	if s.closed.Load() {
		return store.Written{}, errClosed
	}
	waiting, cancel := context.WithTimeoutCause(ctx, s.cfg.Limit, errLimit)
	defer cancel()
	c, err := s.writers.Conn(waiting)
	if err != nil {
		return store.Written{}, withCause(waiting, err)
	}
	defer func() { _ = c.Close() }()
	w := &work{session: &session{store: s, q: c, ctx: context.WithoutCancel(ctx), id: connectionOf(c)}}
	begin, commit := writeBegin, writeCommit
	if rows.Edit != nil {
		begin, commit = editBegin, editCommit
	}
	written, err := w.writeOnce(c, begin, rows)
	if err != nil {
		return store.Written{}, w.undoWrite(c, commit, rows.Key, err)
	}
	if _, err := w.exec(commit); err != nil {
		retire(c)
		return store.Written{}, commitError(err)
	}
	s.commits.Add(1)
	return written, nil
}

// writeOnce begins the transaction and does all that comes before its commit.
func (w *work) writeOnce(on *sql.Conn, begin statement, rows store.RowsWrite) (none store.Written, err error) {
	if _, err := w.exec(begin); err != nil {
		return none, err
	}
	_, err = w.execInline(writeClaim, rows.Key, rows.Digest, w.store.offset.Load()+rows.Keep.Microseconds())
	if code(err) == 1062 { // duplicate key; its row is locked against retention
		first, found, err := w.first(writeRead, rows.Key)
		if err == nil && found {
			err = w.confirm()
		}
		if err != nil || !found {
			return none, errors.Join(store.ErrTransient, err)
		}
		return writes.Repeated(first.text(0), first.doc(1))
	}
	if err != nil {
		return none, err
	}
	call := &writes.Call{Write: rows, Unwrap: func(tx actors.Tx) any { return tx.(transaction).tx }}
	ended, err := w.lend(on, call)
	if w.unseen.Load() {
		err = writes.Unanswered(err)
	}
	if err == nil && !ended {
		if n, err := w.execInline(writeFinish, call.Result, rows.Key); err != nil || n == 1 {
			return call.Written(), err
		}
	}
	if err == nil {
		err = &store.ActionFailed{Cause: store.ErrActionEnded}
	}
	if rows.Edit != nil {
		w.noteHiddenDeadlock(rows.Key, err)
	}
	return none, err
}

// noteHiddenDeadlock marks the failure of a function as a conflict if the server has rolled its transaction back, and the key with it. An
// edit meets deadlocks although it takes no lock, so its function may have replaced or ignored that error.
func (w *work) noteHiddenDeadlock(key string, err error) {
	if failed, ok := errors.AsType[*store.ActionFailed](err); ok && !failed.Conflict {
		stored, found, err := w.first(writeRead, key) // a repeat may have stored it since, with a result
		failed.Conflict = err == nil && (!found || !stored.null(1)) || classify(err) == retryable
	}
}

// undoWrite rolls back after an error and returns that. It returns store.ErrWriteEnded instead if the function has committed the key.
func (w *work) undoWrite(on *sql.Conn, commit statement, key string, cause error) error {
	failed, ran := errors.AsType[*store.ActionFailed](cause)
	if _, err := w.exec(rollbackWork); err != nil || retiring(cause) || ran && classify(failed.Cause) == notWritable {
		retire(on)
		return writes.Interrupted(cause)
	}
	if ran {
		if stored, found, _ := w.first(writeRead, key); found && stored.null(1) {
			cause = store.ErrWriteEnded
		}
	}
	if _, err := w.exec(commit); err != nil {
		retire(on)
	}
	return cause
}

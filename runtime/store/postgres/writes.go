package postgres

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

var (
	writeBegin  = declare("WriteBegin")
	writeClaim  = declare("WriteClaim")
	writeRead   = declare("WriteRead")
	writeFinish = declare("WriteFinish")
)

// writeTries is how often WriteRows runs a transaction that loses against others.
const writeTries = 10

// TxTypes returns pgx.Tx and *sql.Tx.
func (s *engine) TxTypes() []reflect.Type {
	return []reflect.Type{reflect.TypeFor[pgx.Tx](), reflect.TypeFor[*sql.Tx]()}
}

// WriteRows implements store.RowWriter. After New it uses the application's pool. After Open it has a second pool with the same size and
// settings, so that slow functions cannot delay actors. The key travels with BEGIN and the result with COMMIT, so they cost no round trip.
func (s *engine) WriteRows(ctx context.Context, rows store.RowsWrite) (store.Written, error) {
	write := s.writeRows
	if rows.Edit != nil {
		write = s.writeEdit
	}
	written, err := write(ctx, rows)
	if err != nil {
		return store.Written{}, writes.Translate(translate("write rows", err))
	}
	return written, nil
}

func (s *engine) writeRows(ctx context.Context, rows store.RowsWrite) (store.Written, error) {
	for try := 1; ; try++ {
		written, err := s.tryWriteRows(ctx, rows, nil)
		if !mayPassNextTime(err, try) || try == writeTries || ctx.Err() != nil {
			return written, err
		}
		sleep(ctx, rand.N(time.Millisecond<<try))
	}
}

// mayPassNextTime reports whether a try of WriteRows has failed for a reason that the next one may not meet.
func mayPassNextTime(err error, try int) bool {
	return conflict(err) || actionError(err) == store.ConflictError || errors.Is(err, errKeyExpired) || errors.Is(err, errSchemaHidden) ||
		stale(err) && try == 1
}

var (
	errKeyExpired   = fmt.Errorf("%w: the key was deleted while it was read", store.ErrTransient)
	errSchemaHidden = fmt.Errorf("%w: the role of the function may not use the store's schema", store.ErrTransient)
)

// rowsWrite is one try of WriteRows.
type rowsWrite struct {
	store.RowsWrite
	pipe *pipe
	conn *stdlib.Conn
	edit *editTry // nil unless the write is an edit
	// returned is not nil if the function still has the connection, and is closed when the function returns.
	returned <-chan struct{}
}

func (s *engine) tryWriteRows(ctx context.Context, rows store.RowsWrite, edit *editTry) (none store.Written, err error) {
	conn, err := s.rowWriter(ctx)
	if err != nil {
		return none, err
	}
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.cfg.Limit+s.cfg.WriteLimit)
	defer cancel()
	var unseen atomic.Bool
	stopWatching := s.watchLent(limited, conn.Conn(), &unseen)
	tx, err := newWriteTx(limited, conn.Conn(), store.ErrWriteEnded)
	if err != nil {
		stopWatching()
		_ = conn.Close()
		return none, err
	}
	w := &rowsWrite{RowsWrite: rows, conn: conn, edit: edit, pipe: &pipe{to: tx.working, ctx: limited, store: s, inAppTx: true}}
	defer func() {
		stopWatching() // before another caller can get the connection
		w.release(err)
	}()
	claimed := 0
	edit.begin(w.pipe)
	w.pipe.counted(writeClaim, &claimed, w.Key, w.Digest, s.offset.Load()+w.Keep.Microseconds())
	edit.lockRecord(w.pipe)
	session := w.pipe.identify()
	if err := w.pipe.sync(); err != nil {
		return none, err
	}
	if claimed == 0 {
		return w.rollBackAndRead(true)
	}
	call, err := w.call(tx, session)
	if unseen.Load() {
		err = writes.Unanswered(err)
	}
	if w.returned == nil {
		err = edit.judge(err)
	}
	if err != nil {
		return none, w.undo(err)
	}
	return call.Written(), w.commit(call)
}

// rowWriter returns a connection that serves both pgx and database/sql. Closing it returns it to its pool.
func (s *engine) rowWriter(ctx context.Context) (_ *stdlib.Conn, err error) {
	if s.closed.Load() {
		return nil, errClosed
	}
	pool := s.pool
	if s.own {
		if pool, err = s.writers.of(s.template, int(s.pool.Stat().MaxConns())); err != nil {
			return nil, err
		}
	}
	waiting, stop := context.WithTimeout(ctx, s.cfg.Limit)
	defer stop()
	c, err := stdlib.GetPoolConnector(pool).Connect(waiting)
	if err != nil {
		return nil, err
	}
	return c.(*stdlib.Conn), nil
}

// call gives the transaction to the function and takes it back.
func (w *rowsWrite) call(tx *writeTx, session *lentSession) (*writes.Call, error) {
	limit := w.pipe.store.cfg.WriteLimit
	limited, cancel := context.WithTimeoutCause(w.pipe.ctx, limit, &store.WriteLimit{Limit: limit})
	defer cancel()
	var given any = w.edit.watchTx(tx)
	var loan *lend.Loan
	if w.SQL {
		var err error
		if loan, err = lend.Open(limited, w.edit.watchConn(w.conn)); err != nil {
			return nil, err
		}
		given = loan.Tx()
	}
	call := &writes.Call{Write: w.RowsWrite, Unwrap: func(actors.Tx) any { return given }}
	returned, err := writes.ActAndWatch(limited, call, transaction{tx, w.edit}, actionError, session)
	ended := tx.close()
	if loan != nil {
		ended = loan.Close() || ended
	}
	select {
	case <-returned:
	default:
		w.returned = returned
		return nil, err
	}
	switch server := w.conn.Conn().PgConn(); {
	case err != nil && (server.IsClosed() || unavailable(err)):
		return nil, writes.Interrupted(err)
	case server.TxStatus() == 'I': // by a statement: those that followed have committed by themselves
		return nil, store.ErrWriteEnded
	case err != nil:
		return nil, err
	case server.IsBusy():
		return nil, &store.ActionFailed{Cause: errors.New("the function did not close its rows or its batch")}
	case ended || server.TxStatus() == 'E':
		return nil, &store.ActionFailed{Cause: store.ErrActionEnded}
	}
	return call, nil
}

// unavailable reports whether the function has failed because the server accepts no writes, or lacks a resource such as disk space.
func unavailable(err error) bool {
	failed, ok := errors.AsType[*store.ActionFailed](err)
	return ok && (readOnly(failed.Cause) || strings.HasPrefix(code(failed.Cause), "53"))
}

// commit stores the result with the store's role, and commits. That takes one round trip. If a function's role turns out to lack USAGE on
// the store's schema, that write is tried again, and all later ones switch the role in a round trip of its own.
func (w *rowsWrite) commit(call *writes.Call) error {
	schemaHidden := &w.pipe.store.schemaHidden
	takesRoleFirst := schemaHidden.Load()
	w.edit.runDeferredTriggers(w.pipe)
	w.pipe.add(roleTake, nil)
	if takesRoleFirst {
		if err := w.pipe.sync(); err != nil {
			return err
		}
	}
	w.edit.checkLevel(w.pipe)
	w.pipe.exec(writeFinish, w.Key, string(call.Result))
	w.pipe.add(roleReturn, nil)
	switch err := w.pipe.end(); {
	case errors.Is(err, store.ErrUnclear):
		return err
	case isWrongLevel(err):
		return errWrongLevel
	case deniedAtParse(err) && !takesRoleFirst:
		schemaHidden.Store(true)
		return errSchemaHidden
	case code(err) == "22012": // division_by_zero, see the statement
		return store.ErrWriteEnded
	case code(err) != "" && !transient(err) && !readOnly(err): // a deferred constraint or trigger
		return &store.ActionFailed{Cause: err}
	default:
		return err
	}
}

// rollBackAndRead ends the transaction and returns what is stored under the key. With confirm it waits until the standby has that too.
func (w *rowsWrite) rollBackAndRead(confirm bool) (store.Written, error) {
	w.pipe.add(rollbackWork, nil) // sent alone, because a failed transaction cannot prepare other statements
	if err := w.pipe.sync(); err != nil {
		return store.Written{}, err
	}
	found, digest, result := false, "", []byte(nil)
	w.pipe.query(writeRead, func(rows pgx.Rows) error {
		found = true
		return rows.Scan(&digest, &result)
	}, w.Key)
	send := w.pipe.sync
	if confirm {
		w.pipe.exec(confirmWork)
		send = w.pipe.autocommit
	}
	if err := send(); err != nil {
		return store.Written{}, err
	}
	if !found {
		return store.Written{}, errKeyExpired
	}
	return writes.Repeated(digest, result)
}

// undo rolls back after an error of the function and returns that. It returns store.ErrWriteEnded instead if the function has committed
// the key.
func (w *rowsWrite) undo(cause error) error {
	if w.returned != nil {
		return cause
	}
	if _, err := w.rollBackAndRead(false); errors.Is(err, store.ErrWriteEnded) {
		return err
	}
	return cause
}

// release returns the connection to its pool, which closes it unless it is idle.
func (w *rowsWrite) release(err error) {
	c := w.conn.Conn()
	switch {
	case w.returned != nil:
		cancelAndDisconnect(c.PgConn())
		go func() {
			<-w.returned
			_ = c.Close(context.Background())
			_ = w.conn.Close()
		}()
		return
	case readOnly(err):
		_ = c.Close(w.pipe.ctx) // another connection may lead to the new primary
	case c.PgConn().TxStatus() != 'I':
		w.pipe.add(rollbackWork, nil)
		_ = w.pipe.sync() // if it fails, the connection is not idle
	}
	_ = w.conn.Close()
}

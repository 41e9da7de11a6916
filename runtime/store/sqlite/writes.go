package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"reflect"
	"time"

	modernc "modernc.org/sqlite"
	lib "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

var (
	writeRead      = declare("WriteRead")
	writeInsert    = declare("WriteInsert")
	actionUndo     = declare("ActionUndo")
	checksDeferred = declare("ChecksDeferred")
)

// A group takes no further write after so many, or after so much time, because actors and its own callers wait for its commit.
const (
	maxGroupJoins = 63
	maxGroupTime  = 5 * time.Millisecond
)

// TxTypes returns *sql.Tx.
func (s *engine) TxTypes() []reflect.Type { return []reflect.Type{reflect.TypeFor[*sql.Tx]()} }

// WriteRows implements store.RowWriter on the store's own writer. All actors and all other writes wait meanwhile, for at most
// Config.WriteLimit.
//
// With Config.ShareCommits, writes that wait at the same time form a group: they run one after another in one transaction, each in a
// savepoint, and return after its commit.
// If that transaction is rolled back, each of them runs again in a transaction of its own, so none fails because of another.
func (s *engine) WriteRows(ctx context.Context, rows store.RowsWrite) (store.Written, error) {
	p := &pendingWrite{rows: rows, ctx: ctx, done: make(chan struct{})}
	select {
	case s.groupJoins <- p:
		<-p.done
	case s.groupLock <- struct{}{}:
		s.writeGroup(p, s.groupJoins)
		<-s.groupLock
	case <-ctx.Done():
		return store.Written{}, fmt.Errorf("write rows: wait for the writer: %w", ctx.Err())
	}
	if p.again {
		p = &pendingWrite{rows: rows, ctx: context.WithoutCancel(ctx)}
		s.writeGroup(p, nil)
	}
	switch {
	case code(p.err)&0xff == lib.SQLITE_CONSTRAINT: // a deferred one, at the commit
		return store.Written{}, &store.WriteFailed{Cause: p.err}
	case unavailable(p.err):
		return store.Written{}, writes.Translate(writes.Interrupted(p.err))
	case p.err != nil:
		return store.Written{}, writes.Translate(p.err)
	}
	return p.written, nil
}

// pendingWrite is one try of WriteRows. Its outcome is valid when its group has ended: a refusal or a repeat can rest on rows of the
// same transaction.
type pendingWrite struct {
	rows store.RowsWrite
	ctx  context.Context
	done chan struct{} // closed at the end of a group that it has joined

	written store.Written
	err     error
	again   bool // nothing was written, and it has to run alone
}

// writeGroup performs a write, and then those that wait in others, in one transaction.
func (s *engine) writeGroup(first *pendingWrite, others <-chan *pendingWrite) {
	var joined []*pendingWrite
	err := s.write(first.ctx, "write rows", func(w *work) error {
		began := time.Now()
		if err := w.writeOnce(first); err != nil {
			return err
		}
		for others != nil && len(joined) < maxGroupJoins && time.Since(began) < maxGroupTime && !w.defersChecks() {
			select {
			case p := <-others:
				joined = append(joined, p)
				if err := w.writeOrUndo(p); err != nil {
					return err
				}
			default:
				return nil
			}
		}
		return nil
	})
	first.groupEnded(err, len(joined) > 0)
	for _, p := range joined {
		p.groupEnded(err, true)
		close(p.done)
	}
}

// groupEnded corrects the outcome of a write if its transaction has failed. shared reports whether that had other writes.
func (p *pendingWrite) groupEnded(err error, shared bool) {
	switch {
	case err == nil:
	case tooSlow(p.err): // its function may still run
	case shared && !errors.Is(err, store.ErrUnclear):
		p.again = true
	default:
		p.err = err
	}
}

// writeOnce calls the function of a write and stores its key, unless the key is stored.
func (w *work) writeOnce(p *pendingWrite) error {
	stored, found, err := w.first(writeRead, p.rows.Key)
	if err != nil {
		return err
	}
	if found {
		p.written, err = writes.Repeated(stored.text(0), stored.doc(1))
		return err
	}
	call := &writes.Call{Write: p.rows, Unwrap: func(tx actors.Tx) any { return tx.(transaction).tx }}
	if err := w.runAction(p.ctx, call); err != nil {
		return err
	}
	p.written = call.Written()
	_, err = w.exec(writeInsert, p.rows.Key, p.rows.Digest, w.Now+p.rows.Keep.Microseconds(), call.Result)
	return err
}

// writeOrUndo is writeOnce, but undoes a function that fails. It returns an error only if the transaction cannot continue. SQLite rolls
// back all of it after an interrupted statement or an ON CONFLICT ROLLBACK, and the savepoint is gone then.
func (w *work) writeOrUndo(p *pendingWrite) error {
	p.err = w.writeOnce(p)
	if _, failed := errors.AsType[*store.ActionFailed](p.err); !failed {
		return p.err
	}
	if _, err := w.exec(actionUndo); err != nil {
		return err
	}
	_, err := w.exec(actionRelease)
	return err
}

// defersChecks reports whether the transaction has left checks of foreign keys to its commit. No other write may follow in it: that
// could supply a missing row, or have its own checks deferred. If it cannot tell, it reports true.
func (w *work) defersChecks() bool {
	writer, ok := w.session.(*conn)
	if !ok {
		return true
	}
	counters, ok := unwrapped(writer.dc).(modernc.DBStatus)
	if !ok {
		return true
	}
	if violated, _, err := counters.Status(modernc.DBStatusDeferredFKs, false); err != nil || violated != 0 {
		return true
	}
	setting, found, err := w.first(checksDeferred)
	return err != nil || !found || setting.int(0) != 0
}

// tooSlow reports whether the function of a write has exceeded Config.WriteLimit. It calls no method of the function's error, which could
// panic while other writes wait for this goroutine.
func tooSlow(err error) bool {
	failed, ok := errors.AsType[*store.ActionFailed](err)
	if !ok {
		return false
	}
	_, ok = failed.Cause.(*store.WriteLimit) //nolint:errorlint // see above
	return ok
}

// unavailable reports whether the function has failed because the file cannot be written, such as on a full disk.
func unavailable(err error) bool {
	failed, ok := errors.AsType[*store.ActionFailed](err)
	if !ok {
		return false
	}
	c := code(failed.Cause) & 0xff
	return c == lib.SQLITE_FULL || c == lib.SQLITE_IOERR || c == lib.SQLITE_READONLY
}

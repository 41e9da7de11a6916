package runtime

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/writeclient"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
)

// This file has what web.Write, commit actions and package table need of a runtime.

// keepForever is how long the key of a write is kept if messages are kept Forever.
const keepForever = 200 * 365 * 24 * time.Hour

// CheckTx returns an error that names the fix if WriteRows cannot give a transaction to a function that takes this type.
func (rt engine) CheckTx(tx reflect.Type) error {
	if types := rt.store.TxTypes(); !slices.ContainsFunc(types, func(t reflect.Type) bool { return t.AssignableTo(tx) }) {
		return fmt.Errorf("its function takes a %v, which %s does not provide: take one of %v, or an interface that it implements", tx, rt.store.Dialect(), types)
	}
	return nil
}

// checkActions returns an error for each commit action whose function takes a transaction that the store does not have.
func (rt *Runtime) checkActions() error {
	var problems []error
	for name, action := range rt.program.Actions {
		if err := rt.CheckTx(action.TxType); err != nil {
			problems = append(problems, fmt.Errorf("commit action %q: %w", name, err))
		}
	}
	return errors.Join(problems...)
}

// Installation returns store.Traits.Installation, which tells the database from that of another application.
func (rt engine) Installation() string {
	return rt.store.Traits().Installation
}

// WriteRows changes the application's tables at most once for a key, as store.RowsWrite describes. No policy is asked. For a request, use
// web.Write.
//
// The key is kept for Config.MessageRetention, whatever w.Keep is. Without a key, the write is always performed. The result may have
// Config.ResultBytes. After the commit, its messages are announced, and live queries are brought up to date: those of other
// processes after a hint. If the answer to the commit was lost, the error wraps actors.ErrOutcomeUnknown.
func (rt *Runtime) WriteRows(ctx context.Context, w store.RowsWrite) (store.Written, error) {
	if err := rt.check(ctx, false); err != nil {
		return store.Written{}, err
	}
	if w.Keep = rt.cfg.MessageRetention; w.Keep < 0 {
		w.Keep = keepForever
	}
	if w.Key == "" { // the store needs one to notice a transaction that was ended
		w.Key, w.Keep = ids.New(), 0
	}
	write := w.Write
	w.Write = func(ctx context.Context, tx any, forEnqueue actors.Tx) (json.RawMessage, error) {
		result, err := write(writeclient.With(ctx, rt), tx, forEnqueue)
		if err == nil && len(result) > rt.cfg.ResultBytes {
			return nil, fmt.Errorf("the result has %d bytes, and Config.ResultBytes is %d", len(result), rt.cfg.ResultBytes)
		}
		return result, err
	}
	var ending untyped.Ending
	written, err := rt.store.WriteRows(untyped.WithEnding(ctx, &ending), w)
	if errors.Is(err, store.ErrUnclear) {
		err = fmt.Errorf("%w: %w", actors.ErrOutcomeUnknown, err)
	} else if err != nil {
		return written, err
	}
	actionHost{rt}.RowsWritten() // also after a repeat, because another process may have written
	ending.Run()
	return written, err
}

// actionHost implements actor.Host.
type actionHost struct{ *Runtime }

func (h actionHost) RowsWritten() {
	h.queries.Written()
	h.notify.RowsWritten()
}

func (h actionHost) EnqueueTx(ctx context.Context, tx actors.Tx, e *store.Enqueue) error {
	if err := h.store.EnqueueTx(ctx, tx, e); err != nil {
		return err
	}
	return enqueueError(e)
}

// TellTxCall implements actors.Client.
func (rt engine) TellTxCall(ctx context.Context, tx actors.Tx, c actors.Call) (actors.MessageRef, error) {
	told, err := rt.tellAllInTx(ctx, tx, []actors.Call{c})
	if err != nil {
		return actors.MessageRef{}, err
	}
	return told[0].Message, told[0].Err
}

// tellAllInTx stores messages in a transaction. An error of the database fails the whole call, because it may have rolled the transaction back.
func (rt *Runtime) tellAllInTx(ctx context.Context, tx actors.Tx, calls []actors.Call) (_ []actors.Told, err error) {
	if rt.closed.Load() {
		return nil, actors.ErrClosed
	}
	if untyped.InTurn(ctx) {
		return nil, actors.ErrCallCycle
	}
	told := make([]actors.Told, len(calls))
	var enqueues []*store.Enqueue
	var ends []func()
	for n, c := range calls {
		e, refusal := rt.message(ctx, c)
		if told[n].Err = refusal; refusal != nil {
			continue
		}
		ctx, span := rt.beginCall(ctx, "tell", c, &e.Message)
		enqueues, ends = append(enqueues, e), append(ends, func() {
			if err == nil {
				told[n] = rt.storedInTx(ctx, e)
			}
			rt.emit.CallEnded(span, &e.Message, cmp.Or(err, told[n].Err))
		})
	}
	for some := range slices.Chunk(enqueues, maxEnqueues) {
		if err = rt.store.EnqueueTx(ctx, tx, some...); err != nil {
			err = fmt.Errorf("enqueue in transaction: %w", err)
			break
		}
	}
	for _, end := range ends {
		end()
	}
	return told, err
}

// maxEnqueues limits the messages of one statement, as in a flush.
const maxEnqueues = 256

// storedInTx reports what has become of a message in a transaction.
func (rt *Runtime) storedInTx(ctx context.Context, e *store.Enqueue) actors.Told {
	err := enqueueError(e)
	if err == nil && e.Outcome == store.Missing {
		return actors.Told{}
	}
	rt.emit.MessageStoredTx(ctx, e, err)
	message := callers.RefOf(&e.Message)
	if err == nil {
		untyped.AfterTransaction(ctx, message.Type, func() { rt.Announce(message) })
	}
	rt.tasks.PollForAWhile()
	return actors.Told{Message: message, Err: err}
}

// destroyInTx removes an actor with a transaction, and reports what it was.
func (rt *Runtime) destroyInTx(ctx context.Context, tx actors.Tx, a actors.Address) (store.Destroyed, error) {
	if action := untyped.AttemptIn(ctx); action != nil && action.Actor == a {
		return store.Destroyed{}, actors.Permanent(fmt.Errorf("an actor cannot destroy itself, so enqueue a job that does: %w", actors.ErrCallCycle))
	}
	gone, err := rt.store.DestroyTx(ctx, tx, a)
	if err != nil {
		return store.Destroyed{}, fmt.Errorf("destroy in a transaction: %w", err)
	}
	if gone.Existed {
		untyped.AfterTransaction(ctx, gone, func() { go rt.confirmDestroyed(a, gone) }) // a turn's commit must not wait for the read
	}
	return gone, nil
}

// confirmDestroyed reports the end of an actor, unless a rollback has undone it.
func (rt *Runtime) confirmDestroyed(a actors.Address, gone store.Destroyed) {
	ctx, cancel := rt.withDeadline(context.Background())
	defer cancel()
	if now, err := rt.Committed(ctx, a); err == nil && now.Instance != gone.Instance {
		rt.destroyed(ctx, a, gone)
	}
}

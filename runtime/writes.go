package runtime

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/writeclient"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
)

// This file has what web.Write and package table need of a runtime.

// keepForever is how long the key of a write is kept if messages are kept Forever.
const keepForever = 200 * 365 * 24 * time.Hour

// CheckTx returns an error that names the fix if WriteRows cannot give a transaction to a function that takes this type.
func (rt engine) CheckTx(tx reflect.Type) error {
	if types := rt.store.TxTypes(); !slices.ContainsFunc(types, func(t reflect.Type) bool { return t.AssignableTo(tx) }) {
		return fmt.Errorf("its function takes a %v, which %s does not provide: take one of %v, or an interface that it implements", tx, rt.store.Dialect(), types)
	}
	return nil
}

// Installation returns store.Traits.Installation, which tells the database from that of another application.
func (rt engine) Installation() string {
	return rt.store.Traits().Installation
}

// WriteRows changes the application's tables at most once for a key, as store.RowsWrite describes. No policy is asked. For a request, use
// web.Write.
//
// The key is kept for Config.MessageRetention, whatever w.Keep is. Without a key, the write is always performed. The result may have
// Config.ResultBytes. After the commit, messages of TellTx are announced, and live queries are brought up to date: those of other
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
		result, err := write(context.WithValue(writeclient.With(ctx, rt), txOfWriteKey{}, forEnqueue), tx, forEnqueue)
		if err == nil && len(result) > rt.cfg.ResultBytes {
			return nil, fmt.Errorf("the result has %d bytes, and Config.ResultBytes is %d", len(result), rt.cfg.ResultBytes)
		}
		return result, err
	}
	sent := &sentInWrite{}
	written, err := rt.store.WriteRows(context.WithValue(ctx, sentInWriteKey{}, sent), w)
	if errors.Is(err, store.ErrUnclear) {
		err = fmt.Errorf("%w: %w", actors.ErrOutcomeUnknown, err)
	} else if err != nil {
		return written, err
	}
	rt.queries.Written() // also after a repeat, because another process may have written
	rt.notify.RowsWritten()
	rt.Announce(sent.all()...)
	return written, err
}

// txOfWriteKey is the key of the actors.Tx in the ctx of the function of WriteRows.
type txOfWriteKey struct{}

// txOfWrite returns the transaction if ctx is that of the function of WriteRows, and otherwise nil.
func txOfWrite(ctx context.Context) actors.Tx {
	tx, _ := ctx.Value(txOfWriteKey{}).(actors.Tx)
	return tx
}

// sentInWrite are the messages that the function of WriteRows has stored with TellTx, in any of its tries.
type sentInWrite struct {
	mu       sync.Mutex
	messages []actors.MessageRef
}

// sentInWriteKey is the key of the *sentInWrite in the ctx of such a function.
type sentInWriteKey struct{}

// noteSentInWrite records a message, if ctx is that of the function of WriteRows.
func noteSentInWrite(ctx context.Context, m actors.MessageRef) {
	if sent, ok := ctx.Value(sentInWriteKey{}).(*sentInWrite); ok {
		sent.mu.Lock()
		defer sent.mu.Unlock()
		sent.messages = append(sent.messages, m)
	}
}

func (s *sentInWrite) all() []actors.MessageRef {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.messages
}

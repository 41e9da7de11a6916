// Package writes has what the drivers do alike for store.RowWriter. A driver runs the application's function as it runs a commit action:
//
//	call := &writes.Call{Write: w, Unwrap: unwrap}
//	_, err := call.Act(limited, tx, actionError)
//	…
//	return writes.Translate(err)
package writes

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Action is application code that runs in a transaction of a driver: a *store.Commit or a *Call.
type Action interface {
	Act(ctx context.Context, tx actors.Tx, classify func(error) store.ActionError) (returned <-chan struct{}, err error)
}

// Call is one call of the function of a write.
type Call struct {
	Write  store.RowsWrite
	Unwrap func(actors.Tx) any // returns the transaction as the function takes it
	Result json.RawMessage     // set if Act succeeds
}

// Act calls the function as store.Commit.Act calls an action. A panic or a runtime.Goexit is an *actors.Panicked.
func (c *Call) Act(ctx context.Context, tx actors.Tx, classify func(error) store.ActionError) (returned <-chan struct{}, err error) {
	var result json.RawMessage
	var panicked *actors.Panicked
	action := store.Commit{Action: func(ctx context.Context, tx actors.Tx) (err error) {
		finished := false
		defer func() {
			if !finished {
				panicked = usererror.NewPanicked(recover())
			}
		}()
		result, err = c.Write.Write(ctx, c.Unwrap(tx), tx)
		err = usererror.Checked(err)
		finished = true
		return err
	}}
	returned, err = action.Act(ctx, tx, func(err error) store.ActionError {
		if classify(err) == store.ConflictError {
			return store.ConflictError
		}
		return store.OtherError // a violated constraint is an error like others, because nothing retries a write that failed
	})
	if err != nil {
		return returned, err
	}
	if panicked != nil {
		return returned, &store.ActionFailed{Cause: panicked}
	}
	c.Result = result
	return returned, nil
}

// Written returns what the commit of the call has stored.
func (c *Call) Written() store.Written {
	return store.Written{Digest: c.Write.Digest, Result: c.Result}
}

// Repeated returns what an earlier write has stored. A key has no result if that write's function committed by a statement of its own.
func Repeated(digest string, result json.RawMessage) (store.Written, error) {
	if result == nil {
		return store.Written{}, store.ErrWriteEnded
	}
	return store.Written{Repeated: true, Digest: digest, Result: result}, nil
}

// Interrupted marks the failure of a function as transient, because its connection was lost or the database accepted no writes. It returns
// other errors unchanged, and also those of a time limit: drivers close the connection of a statement whose ctx ends.
func Interrupted(err error) error {
	failed, ok := errors.AsType[*store.ActionFailed](err)
	if !ok || failed.Conflict {
		return err
	}
	_, tooSlow := errors.AsType[*store.WriteLimit](failed.Cause)
	if tooSlow || errors.Is(failed.Cause, context.DeadlineExceeded) || errors.Is(failed.Cause, context.Canceled) {
		return err
	}
	return &store.ActionFailed{Cause: fmt.Errorf("%w: %w", store.ErrTransient, failed.Cause)}
}

// Unanswered is for a function during which the server stopped answering. It turns the error of the write limit into a transient one, and
// returns other errors unchanged.
func Unanswered(err error) error {
	if failed, ok := errors.AsType[*store.ActionFailed](err); ok {
		if _, tooSlow := errors.AsType[*store.WriteLimit](failed.Cause); tooSlow {
			return &store.ActionFailed{Cause: fmt.Errorf("%w: the server does not answer", store.ErrTransient)}
		}
	}
	return err
}

// Translate turns a *store.ActionFailed into the error of WriteRows. It returns other errors unchanged.
func Translate(err error) error {
	failed, ok := errors.AsType[*store.ActionFailed](err)
	switch {
	case !ok:
		return err
	case failed.Conflict:
		return fmt.Errorf("write rows: %w: %w", store.ErrTransient, failed.Cause)
	case errors.Is(failed.Cause, store.ErrActionEnded):
		return &store.WriteFailed{Cause: store.ErrWriteEnded}
	}
	return &store.WriteFailed{Cause: failed.Cause}
}

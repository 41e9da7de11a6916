package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// ErrActionEnded reports that a commit action ended its transaction, or ignored an error that ended it.
var ErrActionEnded = errors.New("a commit action ended the transaction of its turn")

// ErrNotAlone is returned for a flush that contains a commit with an action and any other item.
var ErrNotAlone = errors.New("a commit with an action must be the only item in its flush")

// WriteLimit reports that the application's statements exceeded the time limit of the store's transaction. They were rolled back.
// If they were seen to wait for a lock, an error that says so wraps it.
type WriteLimit struct{ Limit time.Duration }

func (e *WriteLimit) Error() string {
	return fmt.Sprintf("the transaction was rolled back at its WriteLimit of %v", e.Limit)
}

// ActionFailed distinguishes the error of a commit action from the driver's own errors. It has no Unwrap method, so that the
// driver cannot mistake an application's error for the result of one of its own statements.
type ActionFailed struct {
	Cause    error
	Conflict bool // with another transaction: the driver runs the whole transaction again, a few times
}

// ActionError classifies the error of a statement in a commit action.
type ActionError int

const (
	// OtherError costs the turn an attempt.
	OtherError ActionError = iota
	// ConflictError is a deadlock or a serialization failure.
	ConflictError
	// ConstraintError is a violated constraint. The turn is not tried again.
	ConstraintError
)

func (e *ActionFailed) Error() string { return "a commit action failed" }

// ErrActionFenced rolls back a commit whose lease expired while its action ran.
var ErrActionFenced = errors.New("the lease expired while a commit action ran")

// ActionCommit returns the commit that has an action, or nil. It returns ErrNotAlone if the flush also has other items.
func (f *Flush) ActionCommit() (*Commit, error) {
	for _, c := range f.Commits {
		if c.Action == nil {
			continue
		}
		if len(f.Commits) > 1 || len(f.Failures)+len(f.Releases)+len(f.Renewals)+len(f.Effects)+len(f.Enqueues)+len(f.Scans)+len(f.Delivered) > 0 {
			return nil, ErrNotAlone
		}
		return c, nil
	}
	return nil, nil
}

// actionGracePeriod is how long an action may take to return after its ctx has ended.
const actionGracePeriod = 100 * time.Millisecond

// Act runs the commit action in tx. The error is an *ActionFailed; classify interprets the database's errors for it. The
// deadline of ctx is the write limit, with a *WriteLimit as its cause. The action receives ctx marked by untyped.WithTransaction.
//
// If the action does not return soon after ctx ends, Act returns without it. The action may use tx until returned is closed.
func (c *Commit) Act(ctx context.Context, tx actors.Tx, classify func(error) ActionError) (returned <-chan struct{}, err error) {
	done := make(chan struct{})
	var failure *ActionFailed
	go func() {
		defer close(done)
		if err := c.Action(untyped.WithTransaction(ctx, tx), tx); err != nil {
			failure = &ActionFailed{Cause: err}
			failure.classify(classify)
		}
	}()
	select {
	case <-done:
	case <-ctx.Done():
		grace := time.NewTimer(actionGracePeriod)
		defer grace.Stop()
		select {
		case <-done:
		case <-grace.C:
			return done, &ActionFailed{Cause: context.Cause(ctx)}
		}
	}
	if ctx.Err() != nil {
		return done, &ActionFailed{Cause: context.Cause(ctx)}
	}
	if failure != nil {
		return done, failure
	}
	return done, nil
}

func (e *ActionFailed) classify(by func(error) ActionError) {
	defer func() { _ = recover() }() // the methods of an application's error may panic
	if _, rejected := errors.AsType[*actors.Rejected](e.Cause); rejected {
		return
	}
	switch by(e.Cause) {
	case ConflictError:
		e.Conflict = true
	case ConstraintError:
		e.Cause = actors.Permanent(fmt.Errorf("a commit action violated a constraint: %w", e.Cause))
	}
}

// Acted records the error of the action's transaction as the commit's outcome if the action failed, the lease expired, or the
// database refused the commit's content. It returns any other error.
func (c *Commit) Acted(err error, refused bool) error {
	if failed, ok := errors.AsType[*ActionFailed](err); ok {
		c.Outcome, c.Err = Failed, failed.Cause
		return nil
	}
	if errors.Is(err, ErrActionFenced) {
		c.Outcome = Fenced
		return nil
	}
	if err != nil && refused {
		c.Outcome, c.Err = Refused, err
		return nil
	}
	return err
}

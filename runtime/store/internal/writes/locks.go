package writes

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/lock"
	"github.com/lockstep-go/lockstep/internal/store"
)

// LockFinder asks the server over another connection whether a session waits for a lock.
type LockFinder interface {
	// FindLockWait returns nil if the session does not wait, or if the server does not say. It leaves the field Limit empty.
	FindLockWait(ctx context.Context) *lock.Wait
}

// ActAndWatch calls action.Act. If the write limit ends the action, and its session was seen to wait for a lock, the cause is a *lock.Wait.
//
// The server forgets a wait when its statement is cancelled. So the finder is asked before: after half of the time, and again after four
// fifths. The last answer that arrives counts, so a wait that has ended does not excuse a slow action. A faster action costs no question.
func ActAndWatch(ctx context.Context, action Action, tx actors.Tx, classify func(error) store.ActionError,
	finder LockFinder) (returned <-chan struct{}, err error) {
	end, _ := ctx.Deadline()
	limit := time.Until(end)
	watching, stop := context.WithCancel(ctx)
	defer stop()
	var found atomic.Pointer[lock.Wait]
	timer := time.AfterFunc(limit/2, func() {
		found.Store(finder.FindLockWait(watching))
		select {
		case <-time.After(time.Until(end.Add(-limit / 5))):
			if wait := finder.FindLockWait(watching); watching.Err() == nil {
				found.Store(wait)
			}
		case <-watching.Done():
		}
	})
	defer timer.Stop()

	returned, err = action.Act(ctx, tx, classify)
	if failed, ok := errors.AsType[*store.ActionFailed](err); ok {
		_, isLate := failed.Cause.(*store.WriteLimit) //nolint:errorlint // the methods of an application's error may panic
		if wait := found.Load(); wait != nil && isLate {
			wait.Limit = failed.Cause
			failed.Cause = wait
		}
	}
	return returned, err
}

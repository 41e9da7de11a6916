package outbox

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/store"
)

// A call of Replace or Cancel is a message to the actor of its key. After a downtime, or behind a backlog, it can still be in that mailbox when the
// job that it removes is claimed. So an attempt begins only when its key has handled all calls (J8).
const (
	keyPatience = time.Second     // for which a worker waits for that
	keyRetry    = 2 * time.Second // until a job is claimed again whose key took longer
)

var errKeyBusy = errors.New("the key has calls that are not handled")

// mayStart reports whether a claimed effect is still wanted. Otherwise it ends the effect, or returns it to its queue without the loss of an attempt.
func (x *Effects) mayStart(ctx context.Context, e *store.Effect) bool {
	if _, hasKey := actors.JobKey(e.ActorID); !hasKey || !x.Program.IsJob(e.Type) {
		return true
	}
	dropped, err := x.awaitKey(ctx, e)
	o := &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: x.Process, Attempt: e.Attempt}
	switch {
	case err != nil:
		o.Again, o.Uncount, o.Retry = true, true, keyRetry
	case dropped: // release 0.4 starts a job without clearing this, so the store decides whether the attempt continues
		o.Continues = true
	default:
		return true
	}
	if errors.Is(err, errKeyBusy) || ctx.Err() != nil {
		err = nil
	}
	if err = errors.Join(err, x.record(e, o)); err != nil {
		x.Emit.PartFailed(ctx, tasks.Effects.String(), err, keyRetry)
	}
	return err == nil && o.Continues && o.Outcome == store.Done
}

// awaitKey waits until the mailbox of a job's key is empty, and reports whether the key has dropped its job by then.
func (x *Effects) awaitKey(ctx context.Context, e *store.Effect) (dropped bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, x.Renew)
	defer cancel()
	for waited := time.Duration(0); ; {
		found, err := x.Store.States(ctx, e.Type, []string{e.ActorID})
		switch {
		case err != nil:
			return false, fmt.Errorf("read the key of a job: %w", err)
		case len(found) == 0 || found[0].ID != e.Instance: // an operator has destroyed it
			return true, nil
		case found[0].Pending == 0:
			var key actors.JobState
			err = json.Unmarshal(found[0].State, &key)
			return !key.DroppedAt.IsZero(), err
		case waited >= keyPatience:
			return false, errKeyBusy
		}
		pause := max(waited, time.Millisecond)
		tasks.Sleep(ctx, pause)
		waited += pause
	}
}

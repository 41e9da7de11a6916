package outbox

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// A call of Replace or Cancel is a message to the actor of its key. After a downtime, or behind a backlog, it can still be in that mailbox when the
// job that it removes is claimed. So a worker reads the last call of the key before it starts an attempt (J8).
const (
	// callDelay is the age from which a call holds back the jobs before it. If it did so at once, the job of a busy key would never start.
	callDelay = time.Second
	// keyRetry is how long a job waits that is held back.
	keyRetry = 2 * time.Second
	// keyMessages is how many of a key's messages are read to find its last call among the wake-ups.
	keyMessages = 8
)

// mayStart reports whether a claimed effect is still wanted. Otherwise it ends the effect, or returns it to its queue without the loss of an attempt.
func (x *Effects) mayStart(ctx context.Context, e *store.Effect) bool {
	if _, hasKey := jobactor.ReplaceKey(e.ActorID); !hasKey || !x.Program.IsJob(e.Type) {
		return true
	}
	later, found, err := x.laterCall(ctx, e)
	if err == nil && !found {
		return true
	}
	o := &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: x.Process, Attempt: e.Attempt}
	if err != nil || later.Status == store.Live {
		o.Again, o.Uncount, o.Retry = true, true, keyRetry
	} else {
		o.Continues = true // the store refuses this if the call has withdrawn the job since its claim
	}
	if err = errors.Join(err, x.record(e, o)); err != nil && ctx.Err() == nil {
		x.Emit.PartFailed(ctx, tasks.Effects.String(), err, keyRetry)
	}
	return err == nil && o.Continues && o.Outcome == store.Done
}

// laterCall returns the last call of a job's key, unless that has enqueued the job or is younger than callDelay. If it finds only wake-ups, it
// returns the oldest of them, which is handled after that call.
func (x *Effects) laterCall(ctx context.Context, e *store.Effect) (m store.MessageSummary, found bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, x.Renew)
	defer cancel()
	newestFirst, err := x.Store.Timeline(ctx, e.Instance, "", keyMessages)
	if err != nil {
		return m, false, fmt.Errorf("read the calls of a job's key: %w", err)
	}
	for _, m = range newestFirst {
		if m.ID == e.ID {
			return m, false, nil
		}
		if m.Operation != untyped.JobOperation {
			now, err := x.Store.Now(ctx)
			return m, now.Sub(m.EnqueuedAt) >= callDelay, err
		}
	}
	return m, len(newestFirst) > 0, nil
}

package outbox

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// An operator can stop any queue (O17). The commit of a turn claims effects without looking at their queue, so each process decides just
// before an attempt. It relies on what it has read for stopsValid, and the operator's call waits for longer than that.
const (
	stopsValid = time.Second
	// StopDelay is the time from the commit of a stop until no process starts an effect of the queue.
	StopDelay = stopsValid + 500*time.Millisecond
)

// stops are the queues that were stopped when this process last looked. It looks only while it has effects to start.
type stops struct {
	read  time.Time // when the read began
	until map[string]time.Time
	err   error
}

func (s *stops) has(queue string) bool { return !s.until[queue].IsZero() }

// currentStops returns the stopped queues as they were at most stopsValid before the call.
func (x *Effects) currentStops(ctx context.Context) *stops {
	oldest := time.Now().Add(-stopsValid)
	if s := x.stops.Load(); s != nil && s.read.After(oldest) {
		return s
	}
	x.readingStops <- struct{}{}
	defer func() { <-x.readingStops }()
	if s := x.stops.Load(); s != nil && s.read.After(oldest) {
		return s
	}
	limited, cancel := context.WithTimeout(ctx, x.Renew)
	defer cancel()
	s := &stops{read: time.Now()}
	if s.until, s.err = x.Store.StoppedQueues(limited, x.Program.QueueNames); s.err != nil {
		x.Emit.PartFailed(ctx, tasks.Effects.String(), s.err, stopsValid)
	}
	x.stops.Store(s)
	return s
}

// wasStopped reports whether a queue was stopped when this process last looked. It reads nothing.
func (x *Effects) wasStopped(queue string) bool {
	s := x.stops.Load()
	return s != nil && s.has(queue)
}

// skipStopped frees the workers of queues that are still stopped, so that no effects are claimed for them.
func (x *Effects) skipStopped(ctx context.Context, free map[string]int) {
	for queue, n := range free {
		if x.wasStopped(queue) && x.currentStops(ctx).has(queue) {
			delete(free, queue)
			x.running.add(map[string]int{queue: n}, nil)
			x.Tasks.SetTimer(tasks.Effects, stopsValid)
		}
	}
}

// giveBackIfStopped returns a claimed effect to its queue if that is stopped, or may be. It reports whether it did. No attempt is lost.
func (x *Effects) giveBackIfStopped(ctx context.Context, e *store.Effect) bool {
	s := x.currentStops(ctx)
	if s.err == nil && !s.has(e.Queue) {
		return false
	}
	o := &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: x.Process, Attempt: e.Attempt, Again: true, Uncount: true}
	if s.err != nil && ctx.Err() == nil {
		o.Retry = stopsValid
	}
	if err := x.record(e, o); err != nil {
		x.Emit.PartFailed(ctx, tasks.Effects.String(), err, x.Lease)
	}
	x.freeWorker(e)
	return true
}

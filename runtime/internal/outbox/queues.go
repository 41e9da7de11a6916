package outbox

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// busyRetry is the delay before the next claim from a queue that another process had locked.
const busyRetry = 5 * time.Millisecond

// leftJobDelay is how long a job waits that was left to another build. Without it, a store that ignores QueueClaim.Skip would be claimed from in a loop.
const leftJobDelay = time.Second

// queues are the claims from the queues with limits, by name. Each remembers which partition is next, and which jobs this build lacks.
type queues map[string]*store.QueueClaim

func newQueues(x *Effects) queues {
	list := queues{}
	for name, q := range x.Program.Queues {
		list[name] = &store.QueueClaim{Queue: name, Total: q.Total, PerPartition: q.PerPartition, Owner: x.Process, Lease: x.Lease}
	}
	return list
}

// workers returns how many effects of each queue run at once. An effect without a queue is in one of its own name.
func (x *Effects) workers() map[string]int {
	workers := map[string]int{}
	for _, name := range x.Program.EffectNames {
		workers[name] = x.Workers
	}
	for name := range x.Program.Queues {
		workers[name] = x.Workers
		if n := x.QueueWorkers[name]; n != 0 {
			workers[name] = max(n, 0)
		}
	}
	return workers
}

// claimQueue starts due effects of a queue with limits, at most n. It visits each partition at least once, unless no worker is left.
func (x *Effects) claimQueue(ctx context.Context, attempts *attemptGroup, q *store.QueueClaim, n int) {
	var claimed []store.Effect
	more := false
	for ends, full := 0, false; ends < 2 && !full && len(claimed) < n; {
		if q.After == "" {
			ends++ // this claim begins with the first partition, so no other has to
		}
		q.Slots = n - len(claimed)
		if err := x.Store.ClaimQueue(ctx, q); err != nil {
			if ctx.Err() == nil {
				x.Emit.PartFailed(ctx, "queue "+q.Queue, err, time.Second)
				x.Tasks.Wake(tasks.Effects, time.Second)
			}
			break
		}
		if q.Busy {
			x.Tasks.SetTimer(tasks.Effects, busyRetry)
			break
		}
		if q.Next > 0 {
			x.Tasks.SetTimer(tasks.Effects, q.Next)
		}
		if q.Throttled {
			x.Emit.Emit(ctx, telemetry.Event{Kind: telemetry.QueueThrottled, Part: q.Queue, In: q.Next})
		}
		claimed, more, full = append(claimed, q.Claimed...), more || q.More, q.Full
		if q.After == "" {
			ends++
		}
	}
	if more && len(claimed) < n {
		x.Tasks.Wake(tasks.Effects, 0)
	}
	x.running.add(map[string]int{q.Queue: n}, claimed)
	for i := range claimed {
		e := &claimed[i]
		if x.lacksJob(e) && !slices.Contains(q.Skip, e.Name) {
			q.Skip = append(q.Skip, e.Name)
		}
		x.start(ctx, attempts, e)
	}
}

// lacksJob reports whether an effect is a job for which this build has no executor. It was claimed because it shares a queue with other work.
func (x *Effects) lacksJob(e *store.Effect) bool {
	_, known := x.Program.Effects[e.Name]
	return !known && jobactor.IsType(e.Type)
}

// leaveToOtherBuild returns an effect to its queue, because this build lacks the job, or the actor type that takes its reports. It loses no attempt.
// Later claims of this process skip the name of such a job.
func (x *Effects) leaveToOtherBuild(e *store.Effect) {
	o := &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: x.Process, Attempt: e.Attempt, Again: true, Uncount: true, Retry: leftJobDelay}
	err := fmt.Errorf("effect %q waits for a process whose type %q takes its reports", e.Name, e.Type)
	if x.lacksJob(e) {
		err = fmt.Errorf("job %q waits for a process that has it in Config.Jobs", e.Name)
	}
	err = errors.Join(err, x.record(e, o))
	x.Emit.PartFailed(context.Background(), "queue "+e.Queue, err, 0)
	x.notifyQueue(e)
}

// stopPartition stops the partition of an effect in all processes, if its executor returned actors.RetryAfter (F30).
func (x *Effects) stopPartition(e *store.Effect, err error) {
	wait, later := actors.RetryDelay(err)
	if !later || e.Partition == "" {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), x.Renew)
	defer cancel()
	if err := x.Store.StopPartition(ctx, e.Queue, e.Partition, wait); err != nil {
		x.Emit.PartFailed(ctx, "queue "+e.Queue, err, 0)
	}
}

// notifyQueue wakes this process and others if the end of an effect allows another one to start (F29).
func (x *Effects) notifyQueue(e *store.Effect) {
	if q := x.Program.Queues[e.Queue]; q != nil && q.Total.Concurrency+q.PerPartition.Concurrency > 0 {
		x.Notify.WorkForAll(tasks.Effects, e.Name, 0)
	}
}

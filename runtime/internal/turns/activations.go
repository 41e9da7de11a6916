package turns

import (
	"container/list"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/actor"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/inflight"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// pass describes the turns of an actor under one lease.
type pass struct {
	worker *workers // those of which it occupies one, or nil
	until  int64    // if a call runs the actor: the sequence of the call's message; otherwise 0
}

// activation is an actor in memory. While a turn runs it has a lease. An idle one has none, and any process may run the actor: its
// state is used again only if it is still the committed one.
type activation struct {
	// The goroutine that runs a turn, or handles its end, owns these fields.
	actor.Actor
	fence     store.Fence             // of the lease, or of the last one
	ctx       context.Context         // of its turns: ends when a lease is lost
	cancel    context.CancelCauseFunc // of ctx
	attempt   telemetry.Attempt       // of the running turn
	turnBegan time.Time
	turns     int       // under this lease
	passBegan time.Time // when the first turn under this lease began
	pass

	// The lock of Activations guards these fields.
	stamp     actors.Stamp   // of the committed state that is in memory
	started   StartedRun     // zero once a turn is about to end it
	parent    actors.Address // whose run has called that of this actor, or zero
	lease     lease
	renewing  bool // a renewal was not answered yet
	busy      bool // a turn runs or its end is being committed
	removed   bool
	bytes     int
	idle      *list.Element
	idleSince time.Time
}

// lease is how long this process may commit turns, by its own clocks.
type lease struct {
	taken time.Time
	lasts time.Duration
}

// expired reports whether the lease is over by the monotonic clock or by the wall clock.
func (l lease) expired(now time.Time) bool {
	elapsed := max(now.Sub(l.taken), now.Round(0).Sub(l.taken.Round(0)))
	return elapsed >= l.lasts
}

// Activations are the actors that this process has in memory. Their number and bytes are limited, and those that have been idle for
// longest are removed first (G33). All exported fields must be set before it is used. It is safe for concurrent use.
type Activations struct {
	Writer *groupcommit.Writer
	Emit   *telemetry.Emitter

	MaxCount int           // actors in memory
	MaxBytes int           // of their states
	Idle     time.Duration // until an idle actor is dropped
	Lease    time.Duration
	Renew    time.Duration

	running inflight.Counter // turns, and deactivation hooks

	mu      sync.Mutex
	byActor map[actors.Address]*activation
	lost    map[*activation]bool // removed while a turn ran, until that turn ends
	idle    list.List            // of *activation, the longest idle first
	bytes   int
}

// CountByType returns how many actors of each type are in memory.
func (l *Activations) CountByType() map[string]int {
	l.mu.Lock()
	defer l.mu.Unlock()
	counts := map[string]int{}
	for a := range l.byActor {
		counts[a.Type]++
	}
	return counts
}

// committedState returns the stamp of the actor's committed state and the fence of its last turn, if that state is in memory.
func (l *Activations) committedState(a actors.Address) (actors.Stamp, store.Fence, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if act := l.byActor[a]; act != nil {
		return act.stamp, act.fence, true
	}
	return actors.Stamp{}, store.Fence{}, false
}

// setCommittedState notes which state of an activation was committed.
func (l *Activations) setCommittedState(act *activation, s actors.Stamp) {
	l.mu.Lock()
	act.stamp = s
	l.mu.Unlock()
}

// StartedRun is a run of a workflow that a turn of this process has started.
type StartedRun struct {
	ID, Workflow, Instance string
	At                     time.Time
}

// StartedRun returns the run that this process has started for the actor and has not ended. Another process may have ended it since.
func (l *Activations) StartedRun(a actors.Address) (StartedRun, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if act := l.byActor[a]; act != nil {
		return act.started, act.started.ID != ""
	}
	return StartedRun{}, false
}

// RunTerminated makes StartedRun report no run for the actor.
func (l *Activations) RunTerminated(a actors.Address) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if act := l.byActor[a]; act != nil {
		act.started = StartedRun{}
	}
}

func (l *Activations) setStartedRun(act *activation, run StartedRun) {
	l.mu.Lock()
	act.started = run
	l.mu.Unlock()
}

// parent returns the actor whose run has called the unfinished run of this one, if this one is in memory.
func (l *Activations) parent(a actors.Address) actors.Address {
	l.mu.Lock()
	defer l.mu.Unlock()
	if act := l.byActor[a]; act != nil {
		return act.parent
	}
	return actors.Address{}
}

func (l *Activations) setParent(act *activation, parent actors.Address) {
	l.mu.Lock()
	act.parent = parent
	l.mu.Unlock()
}

// reuse returns the actor's idle activation for a turn under a new lease, if it has the state that the claim found and no other lease
// lies between. Otherwise it drops the activation and returns nil. An activation whose turn still runs has lost its lease, and is cancelled.
func (l *Activations) reuse(a actors.Address, claimed *store.ClaimedActor) *activation {
	l.mu.Lock()
	act := l.byActor[a]
	switch {
	case act == nil:
	case act.busy:
		l.remove(act)
		act.cancel(actors.ErrLostActivation)
		act = nil
	case act.stamp != claimed.Snapshot.Stamp || !claimed.Follows(act.fence.Mark()):
		l.remove(act)
		l.mu.Unlock()
		l.end(act)
		return nil
	default:
		l.idle.Remove(act.idle)
		act.idle, act.busy, act.fence, act.renewing = nil, true, claimed.Fence, false
	}
	l.mu.Unlock()
	return act
}

// add adds an activation whose first turn is about to begin.
func (l *Activations) add(act *activation) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byActor == nil {
		l.byActor, l.lost = map[actors.Address]*activation{}, map[*activation]bool{}
	}
	l.byActor[act.Address] = act
	act.busy = true
}

// setLease notes the lease of a turn that begins.
func (l *Activations) setLease(act *activation, lease lease) {
	l.mu.Lock()
	act.lease = lease
	l.mu.Unlock()
}

// setIdle makes an activation idle after its last turn, and drops those that must go to make room. Another turn may use the activation
// from then on.
func (l *Activations) setIdle(act *activation) {
	defer l.running.Done()
	var dropped []*activation
	l.mu.Lock()
	if act.removed {
		delete(l.lost, act)
		act.StopRun()
	} else {
		act.busy, act.turns, act.idleSince = false, 0, time.Now()
		size := act.Bytes()
		l.bytes += size - act.bytes
		act.bytes = size
		act.idle = l.idle.PushBack(act)
		if act.IsJob() { // a burst of jobs must not push other actors out of memory
			dropped = append(dropped, act)
			l.remove(act)
		}
		for len(l.byActor) > l.MaxCount || l.bytes > l.MaxBytes {
			oldest := l.idle.Front()
			if oldest == nil {
				break
			}
			dropped = append(dropped, oldest.Value.(*activation))
			l.remove(oldest.Value.(*activation))
		}
	}
	l.mu.Unlock()
	for _, act := range dropped {
		l.end(act)
	}
}

// drop removes an activation whose state may not be the committed one.
func (l *Activations) drop(act *activation) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !act.removed {
		l.remove(act)
	}
}

// Destroyed drops the activation of an instance that was destroyed.
func (l *Activations) Destroyed(a actors.Address, instance string) {
	l.mu.Lock()
	act := l.byActor[a]
	found := act != nil && act.fence.Instance == instance
	if found {
		l.remove(act)
		if !act.busy {
			act.StopRun()
		}
	}
	l.mu.Unlock()
	if found {
		act.cancel(actors.ErrLostActivation)
	}
}

func (l *Activations) remove(act *activation) {
	act.removed = true
	if act.busy {
		l.lost[act] = true
	}
	if l.byActor[act.Address] == act {
		delete(l.byActor, act.Address)
	}
	if act.idle != nil {
		l.idle.Remove(act.idle)
		act.idle = nil
	}
	l.bytes -= act.bytes
	act.bytes = 0
}

// DropIdle drops the activations that have been idle since before then, or all idle ones if then is zero.
func (l *Activations) DropIdle(then time.Time) {
	var dropped []*activation
	l.mu.Lock()
	for e := l.idle.Front(); e != nil; e = l.idle.Front() {
		act := e.Value.(*activation)
		if !then.IsZero() && act.idleSince.After(then) {
			break
		}
		l.remove(act)
		dropped = append(dropped, act)
	}
	l.mu.Unlock()
	for _, act := range dropped {
		l.end(act)
	}
}

// end ends an idle activation that was removed. The deactivation hook runs on its own goroutine, because this one may be that of the
// group commit, for which all turns wait.
func (l *Activations) end(act *activation) {
	l.Emit.ActivationDropped(act.ctx, act.Address)
	act.cancel(actors.ErrLostActivation)
	if !act.HasHook() {
		return
	}
	l.running.Add()
	go func() {
		defer l.running.Done()
		if err := act.Deactivate(); err != nil {
			l.Emit.ActorEvent(act.ctx, telemetry.HookFailed, act.Address, err)
		}
	}()
}

// turnEnded notes that the last turn of an activation ended, which was dropped before.
func (l *Activations) turnEnded(act *activation) {
	act.StopRun()
	l.mu.Lock()
	delete(l.lost, act)
	l.mu.Unlock()
	l.running.Done()
}

// busy returns the activations whose turns run in this process, also those that have lost their lease.
func (l *Activations) busy() (list []*activation) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for act := range l.lost {
		list = append(list, act)
	}
	for _, act := range l.byActor {
		if act.busy {
			list = append(list, act)
		}
	}
	return list
}

// Running reports whether a turn of the actor runs in this process.
func (l *Activations) Running(a actors.Address) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	act := l.byActor[a]
	return act != nil && act.busy
}

// held returns the leases under which a turn runs in this process, or its end is on the way to the database.
func (l *Activations) held() map[store.Fence]bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	fences := map[store.Fence]bool{}
	for act := range l.lost {
		fences[act.fence] = true
	}
	for _, act := range l.byActor {
		if act.busy {
			fences[act.fence] = true
		}
	}
	return fences
}

// Wait waits for the turns and deactivation hooks that run. It returns false if that takes longer than limit.
func (l *Activations) Wait(limit time.Duration) bool { return l.running.Wait(limit) }

// Finish waits for the running turns. After limit, it cancels their contexts and waits for overtime. The error names the turns that
// did not end even then.
func (l *Activations) Finish(limit, overtime time.Duration) error {
	if l.Wait(limit) {
		return nil
	}
	for _, act := range l.busy() {
		act.cancel(actors.ErrShutdown)
	}
	if l.Wait(overtime) {
		return nil
	}
	left := []error{actors.ErrShutdown}
	for _, act := range l.busy() {
		left = append(left, fmt.Errorf("a turn of a %s was not recorded within the limit and is left to its lease", act.Address.Type))
	}
	return errors.Join(left...)
}

// Package turns claims messages, runs the turns of their actors, and writes how they end.
//
// [Claimer] claims messages under a lease and hands them to [Runner]. A turn runs on its own goroutine, with no transaction open. Its
// commit goes out with the next flush, and can claim the actor's next message under the same lease. [Activations] keeps the actors in
// memory and renews the leases.
package turns

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/runtime/internal/actor"
	"github.com/lockstep-go/lockstep/runtime/internal/backoff"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
	"github.com/lockstep-go/lockstep/runtime/internal/outbox"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// Runner runs turns. All exported fields must be set before it is used. It is safe for concurrent use.
type Runner struct {
	Activations *Activations
	Tasks       *tasks.Scheduler
	Notify      *notify.Notifier
	Writer      *groupcommit.Writer
	Emit        *telemetry.Emitter
	Effects     *outbox.Effects
	Backoff     *backoff.Backoff

	PassMessages int           // most messages in one pass: the turns of an actor under one lease
	PassDuration time.Duration // after this time a pass ends too, and the actor queues behind others

	workers      workers
	failedSetups failedSetups
	expiring     sync.Map // the set of store.Fence from leaveToExpire
}

// start starts the turn of a claimed message.
func (r *Runner) start(act *activation, t *store.Turn) {
	act.turnBegan = time.Now()
	r.Activations.setLease(act, lease{act.turnBegan, t.LeaseUntil.Sub(t.ClaimedAt)})
	act.turns++
	go r.run(act, t)
}

// run runs a turn and submits how it ended. Application code can panic or end this goroutine: in a hook, a migration, an observable, a
// handler, or a method of its values. That is a failure of the turn, or of setting up the actor.
func (r *Runner) run(act *activation, t *store.Turn) {
	growStack(0)
	act.attempt = r.Emit.TurnStarted(act.ctx, t)
	prepared, ended := false, false
	defer func() {
		p := recover()
		switch {
		case ended:
		case prepared:
			r.fail(act, t, usererror.NewPanicked(p))
		default:
			r.failSetup(act, t, usererror.NewPanicked(p))
		}
	}()
	call, err := act.Prepare(act.attempt.Context, t)
	if err != nil {
		r.failSetup(act, t, err)
		ended = true
		return
	}
	prepared = true
	r.failedSetups.remove(act.Address)
	if c, change, err := act.Handle(act.attempt.Context, t, call); err != nil {
		r.fail(act, t, err)
	} else {
		r.commit(act, t, c, change)
	}
	ended = true
}

// growStack grows the stack of a new goroutine to the size that a simple turn needs. Each growth copies all frames, so one at the start
// costs much less than two in the middle of encoding/json. The argument keeps the compiler from removing the array.
//
//go:noinline
func growStack(i int) byte {
	var frame [5 << 10]byte
	return frame[i]
}

// commit submits the commit of a turn.
func (r *Runner) commit(act *activation, t *store.Turn, c *store.Commit, change *actor.Change) {
	c.Fence, c.ClaimNext = act.fence, r.mayContinue(act, t)
	r.Effects.Claim(c)
	r.spreadCalls(c.Sends)
	if c.Run != nil {
		r.Activations.setParent(act, change.Parent)
	}
	if c.Run != nil && c.Run.Status != "" {
		r.Activations.setStartedRun(act, StartedRun{})
	}
	r.Writer.Submit(&groupcommit.Item{Commit: c, Actor: act.Address, Receiver: &pendingCommit{r, act, t, c, change}})
}

// pendingCommit is a commit that waits for its flush.
type pendingCommit struct {
	runner *Runner
	act    *activation
	turn   *store.Turn
	commit *store.Commit
	change *actor.Change
}

func (p *pendingCommit) Flushed(err error) {
	r, act, t, c := p.runner, p.act, p.turn, p.commit
	r.Effects.Committed(act.Address, c, err)
	switch {
	case err == nil && c.Outcome == store.Done:
		r.committed(act, t, c, p.change)
	case err == nil && c.Outcome == store.Failed:
		action, cause := p.change.Actions.Failed(c.Err)
		go r.failAction(act, t, action, cause)
	case err == nil && c.Outcome == store.Refused:
		r.fail(act, t, actors.Permanent(fmt.Errorf("the database refused the commit: %w", c.Err)))
	default:
		r.lose(act, t, err)
	}
}

const (
	// callsAtOnce is how many calls of one turn to other actors are delivered without a delay.
	callsAtOnce = 16
	// The calls after them are delivered in groups of callGroup, with the time of flushesPerCall flushes for each call.
	callGroup      = 4
	flushesPerCall = 4
)

// spreadCalls delays the calls of a run that makes many at once. Together they would fill the flushes for which all other actors wait (W16).
// The pace follows the speed of the database, and the pauses grow by half if callers use every flush.
func (r *Runner) spreadCalls(sends []store.Send) {
	if len(sends) <= callsAtOnce {
		return
	}
	flushes := callGroup * flushesPerCall * (1 + r.Writer.CallerShare()/2)
	pause := time.Duration(flushes * float64(r.Writer.FlushDuration()))
	calls, delay := 0, time.Duration(0)
	for i := range sends {
		if s := &sends[i]; s.Message.Caller != nil {
			if calls >= callsAtOnce && calls%callGroup == 0 {
				delay += pause
			}
			s.DeliverAfter = delay
			calls++
		}
	}
}

// mayContinue reports whether the actor may process its next message at once, before other actors get a turn.
func (r *Runner) mayContinue(act *activation, t *store.Turn) bool {
	if act.until > 0 {
		return t.Sequence < act.until
	}
	return r.Tasks.Running() && act.turns < r.PassMessages && time.Since(act.passBegan) < r.PassDuration
}

// committed notifies callers, pages and tasks about a turn that was committed, and starts the actor's next one. It runs on a goroutine of
// the group commit, which starts no other turn of the actor meanwhile.
func (r *Runner) committed(act *activation, t *store.Turn, c *store.Commit, change *actor.Change) {
	kind := telemetry.TurnCompleted
	if c.Status == store.Rejected {
		kind = telemetry.TurnRejected
	}
	r.Emit.TurnEnded(&act.attempt, t, kind, telemetry.Failure{}, 0)
	act.Committed(c, change)
	r.warnOperators(act, t, c, change)
	if c.State != nil {
		r.Activations.setCommittedState(act, stampOf(c))
	}
	if c.Run != nil && c.Run.Started && c.Run.Status == "" {
		r.Activations.setStartedRun(act, StartedRun{ID: c.Run.ID, Workflow: c.Run.Workflow, Instance: c.Fence.Instance, At: time.Now()})
	}
	if c.Broadcast != nil {
		r.Notify.Broadcast(*c.Broadcast)
		r.Emit.BroadcastPublished(act.ctx, telemetry.BroadcastMade, c.Broadcast)
		r.Writer.DeleteBroadcast(c.Broadcast.ID, act.Address)
	}
	r.Notify.Finished(&t.Message, change.Result)
	if c.Run != nil {
		r.Emit.RunContinued(act.ctx, act.Address, c.Run, change.RunTurns, change.RunFailure)
		if c.Run.Status != "" {
			r.Notify.RunEnded(act.Address, c.Run)
		}
	}
	change.Actions.Committed()
	now := act.databaseTime(t)
	r.notifyOutboxes(c, now)
	r.next(act, c.NextTurn, c.NextDue, now, c.ClaimNext)
}

// stampOf returns the stamp of the state that a commit writes.
func stampOf(c *store.Commit) actors.Stamp {
	return actors.Stamp{Instance: c.Fence.Instance, Revision: c.Sequence, Message: c.Message}
}

// databaseTime returns the time of the database, a little early: when it claimed the turn, and what has passed since.
func (act *activation) databaseTime(t *store.Turn) time.Time {
	return t.ClaimedAt.Add(time.Since(act.turnBegan))
}

// notifyOutboxes wakes the tasks for what a commit has staged.
func (r *Runner) notifyOutboxes(c *store.Commit, now time.Time) {
	if len(c.Sends) > 0 {
		r.Notify.Work(tasks.Sends, "", 0)
	}
	for _, e := range c.Effects {
		if e.Owner == "" { // otherwise this process has started it
			r.Notify.Work(tasks.Effects, e.Name, 0)
		}
	}
	for _, m := range c.Reminders {
		if !m.Cancel {
			r.Notify.Work(tasks.Reminders, "", m.When.From(now).Sub(now))
		}
	}
}

// next starts the actor's next turn, or makes the actor idle. asked reports whether the store was asked for a next turn. due is when the
// next message is due, if there is one. now is the database's time.
func (r *Runner) next(act *activation, next *store.Turn, due, now time.Time, asked bool) {
	if next != nil {
		r.start(act, next)
		return
	}
	if !due.IsZero() {
		r.Notify.Work(tasks.Messages, act.Address.Type, due.Sub(now))
	}
	r.emitPassEnded(act, r.stopReason(act, asked))
	r.freeWorker(&act.pass)
	r.Activations.setIdle(act)
	if r.Activations.Idle < 0 || !r.Tasks.Running() {
		r.Activations.DropIdle(time.Time{})
	}
}

// stopReason returns why an actor that has ended its turn gets no other one now.
func (r *Runner) stopReason(act *activation, asked bool) telemetry.StopReason {
	switch {
	case asked:
		return telemetry.StopNothingDue
	case act.until > 0:
		return telemetry.StopAssisted
	case act.turns >= r.PassMessages || time.Since(act.passBegan) >= r.PassDuration:
		return telemetry.StopBudget
	}
	return telemetry.StopShutdown
}

func (r *Runner) emitPassEnded(act *activation, why telemetry.StopReason) {
	r.Emit.PassEnded(act.ctx, act.Address, why, act.turns, act.passBegan)
}

// fail records a failed attempt: it is retried after a backoff, which ends the lease, or the message becomes a dead letter.
func (r *Runner) fail(act *activation, t *store.Turn, cause error) {
	switch stopped := context.Cause(act.ctx); {
	case errors.Is(stopped, actors.ErrShutdown): // it failed because it was interrupted
		r.Emit.TurnEnded(&act.attempt, t, telemetry.TurnHandedBack, telemetry.Failure{}, 0)
		r.emitPassEnded(act, telemetry.StopShutdown)
		r.handBack(act)
		return
	case stopped != nil:
		r.lose(act, t, stopped)
		return
	}
	// A message that continues a run must not get lost, so it is tried until a build can process it (F12).
	_, inRun := errors.AsType[*actor.RunError](cause)
	final := !inRun && !untyped.IsInternal(t.Operation) && (actors.IsPermanent(cause) || t.Attempts >= t.MaxAttempts)
	why := telemetry.FailureOf(cause)
	f := &store.Failure{
		Fence: act.fence, Message: t.Message.ID, Sequence: t.Sequence, Final: final,
		ErrorKind: why.Kind, ErrorText: why.Text, Stack: why.Stack,
	}
	if final {
		f.ClaimNext = r.mayContinue(act, t)
	} else {
		f.Backoff = r.Backoff.After(t.Attempts)
	}
	act.Restore()
	r.Writer.Submit(&groupcommit.Item{Failure: f, Receiver: &pendingFailure{r, act, t, f, why}})
}

// pendingFailure is a failed attempt that waits for its flush.
type pendingFailure struct {
	runner  *Runner
	act     *activation
	turn    *store.Turn
	failure *store.Failure
	why     telemetry.Failure
}

func (p *pendingFailure) Flushed(err error) {
	r, act, t, f, why := p.runner, p.act, p.turn, p.failure, p.why
	switch {
	case err == nil && f.Outcome == store.Refused:
		r.leaveToExpire(act.fence)
		r.lose(act, t, nil)
	case err != nil || f.Outcome != store.Done:
		r.lose(act, t, err)
	case f.Final:
		r.Emit.TurnEnded(&act.attempt, t, telemetry.TurnFailed, why, 0)
		r.Notify.GivenUp(&t.Message, f.ErrorKind)
		r.next(act, f.NextTurn, f.NextDue, act.databaseTime(t), f.ClaimNext)
	default:
		r.Emit.TurnEnded(&act.attempt, t, telemetry.TurnRetried, why, f.Backoff)
		if t.Attempts == t.MaxAttempts {
			r.Emit.RunBlocked(act.ctx, &t.Message, why)
		}
		r.emitPassEnded(act, telemetry.StopRetry)
		r.Notify.Work(tasks.Messages, t.Type, f.Backoff)
		r.Activations.drop(act)
		r.ended(act)
	}
}

// leaveToExpire keeps Claimer.ReleaseLost from releasing a claim whose failure the database refused to record. Only the end of its lease
// counts the attempt.
func (r *Runner) leaveToExpire(f store.Fence) {
	r.expiring.Store(f, nil)
	time.AfterFunc(r.Activations.Lease, func() { r.expiring.Delete(f) })
}

// failAction ends a turn whose commit action failed, as if its handler had returned the error. It does not run on a goroutine of the group
// commit, because the methods of that error are application code.
func (r *Runner) failAction(act *activation, t *store.Turn, action string, cause error) {
	act.attempt.Action = action
	ended := false
	defer func() {
		if panicked := recover(); !ended {
			r.fail(act, t, usererror.NewPanicked(panicked))
		}
	}()
	_, inRun := errors.AsType[*actor.RunError](cause) // the message that has continued a run must not be rejected for it
	if rejected, ok := errors.AsType[*actors.Rejected](cause); ok && !inRun {
		c, change, err := act.Reject(t, rejected)
		if err == nil {
			ended = true
			r.commit(act, t, c, change)
			return
		}
		cause = err
	}
	r.fail(act, t, cause)
	ended = true
}

// failSetup gives the message back, without an attempt, and leaves the actor alone for a while in this process: another build may know
// what to do (G10).
func (r *Runner) failSetup(act *activation, t *store.Turn, cause error) {
	kind, why := telemetry.ActivationFailed, telemetry.FailureOf(cause)
	if _, ok := errors.AsType[*actors.IncompatibleRun](cause); ok {
		kind = telemetry.RunIncompatible
	}
	failed := FailedSetup{Actor: act.Address, Message: t.Message.ID, Incompatible: kind == telemetry.RunIncompatible, Failure: why}
	wait := r.failedSetups.add(failed, act.fence.Instance)
	r.Emit.TurnEnded(&act.attempt, t, kind, why, wait)
	r.emitPassEnded(act, telemetry.StopSetup)
	r.Notify.SetupFailed(&t.Message, cause)
	act.Restore()
	r.handBack(act)
	r.Tasks.Wake(tasks.Messages, wait)
}

// lose drops an activation whose lease is lost, or about whose commit nothing certain is known. The next claim reads the committed state
// from the database (G33).
func (r *Runner) lose(act *activation, t *store.Turn, err error) {
	r.Emit.TurnEnded(&act.attempt, t, telemetry.ActivationLost, telemetry.FailureOf(err), 0)
	r.emitPassEnded(act, telemetry.StopLeaseLost)
	act.cancel(actors.ErrLostActivation)
	r.Activations.drop(act)
	if err != nil {
		// The lease may still hold, for this message or, if the commit was written, for the next. The actor should not wait until it
		// expires.
		r.release(act.fence, t.Message.ID)
	}
	r.ended(act)
	r.Tasks.Wake(tasks.Messages, 0)
}

// handBack returns a claimed message to its mailbox. The attempt does not count.
func (r *Runner) handBack(act *activation) {
	r.Activations.drop(act)
	r.Writer.Submit(&groupcommit.Item{Release: &store.Release{Fence: act.fence}, Receiver: pendingHandBack{r, act}})
}

// pendingHandBack is the release of an activation's message that waits for its flush.
type pendingHandBack struct {
	runner *Runner
	act    *activation
}

func (p pendingHandBack) Flushed(err error) {
	r, act := p.runner, p.act
	if err != nil {
		r.Emit.ActorEvent(act.ctx, telemetry.ActivationUnreleased, act.Address, err)
	}
	r.Notify.HintWork(tasks.Messages, act.Address.Type) // another build may know the message, or this process is about to end
	r.ended(act)
}

// release returns a claimed message to its mailbox, for which no activation is kept. tried is the id of the message whose handler ran, or
// "".
func (r *Runner) release(f store.Fence, tried string) {
	r.Writer.Submit(&groupcommit.Item{Release: &store.Release{Fence: f, Tried: tried}, Receiver: pendingRelease{r.Tasks}})
}

// pendingRelease is a release that waits for its flush. Afterwards a scan can claim the message.
type pendingRelease struct{ tasks *tasks.Scheduler }

func (p pendingRelease) Flushed(error) { p.tasks.Wake(tasks.Messages, 0) }

// ended ends the last turn of an activation that was dropped.
func (r *Runner) ended(act *activation) {
	r.freeWorker(&act.pass)
	r.Activations.turnEnded(act)
}

func (r *Runner) freeWorker(p *pass) {
	from := p.worker
	if from == nil {
		return
	}
	p.worker = nil
	from.free(1)
	if from.scarce.Load() {
		r.Tasks.Wake(tasks.Messages, 0)
	}
}

package outbox

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/shutdown"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/backoff"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/inflight"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// EffectAttempts is how often an effect is tried unless its definition says otherwise. With effectBackoff, that takes a day.
const EffectAttempts = 36

// effectBackoff returns the wait after the n-th failed attempt at an effect, from 1.
func effectBackoff(n int) time.Duration { return backoff.Spread(effectWait(n)) }

// Turns start the turns of messages that this process has stored.
type Turns interface {
	// StartClaimed starts the turn of a message, if the flush that stored it has claimed it too. err is that of the flush.
	StartClaimed(e *store.Enqueue, err error)
	// Parent returns the actor whose run has called the unfinished run of this one. It is zero if this process knows of none.
	Parent(actors.Address) actors.Address
	// RunUntil makes a process without workers run an instance up to a message. It does not wait for that.
	RunUntil(instance string, m actors.MessageRef)
}

// Finisher is notified about effects that no longer exist.
type Finisher interface {
	// EffectFinished is called after the success or the rejection of an effect was committed.
	EffectFinished(e *store.Effect)
}

// Effects performs the effects that turns emit: those that commits of this process have claimed, and others that are due. All exported
// fields must be set before it is used.
type Effects struct {
	Store    store.Store
	Program  *program.Program
	Tasks    *tasks.Scheduler
	Notify   *notify.Notifier
	Writer   *groupcommit.Writer
	Emit     *telemetry.Emitter
	Turns    Turns
	Finisher Finisher
	Streams  *Streams

	Process         string         // id of this process
	Workers         int            // attempts of one name, or of one queue, at once
	QueueWorkers    map[string]int // of the queues for which that differs; negative for none
	Timeout         time.Duration  // of an attempt, unless its effect has its own
	Lease           time.Duration
	Renew           time.Duration
	Shutdown        time.Duration // for attempts to return after the context of Run has ended
	Grace           time.Duration // the part of Shutdown in which their contexts last
	ResultBytes     int
	OutcomeAttempts int // of the messages that report outcomes

	running   running
	calls     calls
	siblings  siblingGates
	abandoned atomic.Int64

	stops        atomic.Pointer[stops]
	readingStops chan struct{} // of capacity 1: held while they are read
}

// Run performs effects until ctx ends. Each queue has its own workers, and so has each effect that is in none. So a slow service delays no
// effects but its own. When ctx ends, the running attempts have Grace to finish. Then their contexts end, and other processes can claim them.
func (x *Effects) Run(ctx context.Context) error {
	if len(x.Program.EffectNames) == 0 {
		<-ctx.Done()
		return nil
	}
	if x.readingStops == nil {
		x.readingStops = make(chan struct{}, 1)
	}
	x.running.open(x.workers())
	queues := newQueues(x)
	attempts, ended := newAttemptGroup(ctx), make(chan struct{})
	tended := x.Streams.tend(ended, x.Renew)
	defer func() {
		close(ended)
		<-tended
	}()
	defer x.stop(ctx, attempts)
	go x.watchAttempts(ended)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-x.running.committed:
			for _, e := range x.running.next() {
				x.start(ctx, attempts, e)
			}
		case <-x.Tasks.Woken(tasks.Effects):
			x.claimDue(ctx, attempts, queues)
		}
	}
}

// claimDue claims effects that are due, as many as there are free workers.
func (x *Effects) claimDue(ctx context.Context, attempts *attemptGroup, queues queues) {
	free := x.running.takeFree() // the end of an effect wakes the task if there are none
	x.skipStopped(ctx, free)
	for name, q := range queues {
		if n := free[name]; n > 0 {
			delete(free, name)
			x.claimQueue(ctx, attempts, q, n)
		}
	}
	if len(free) == 0 {
		return
	}
	claimed, err := x.Store.ClaimEffects(ctx, x.Process, free, x.Lease)
	if err != nil && ctx.Err() == nil {
		x.Emit.PartFailed(ctx, tasks.Effects.String(), err, time.Second)
		x.Tasks.Wake(tasks.Effects, time.Second)
	}
	x.running.add(free, claimed)
	for i := range claimed {
		x.start(ctx, attempts, &claimed[i])
	}
}

// attemptGroup has the attempts that one call of Run has started. Their context outlasts that of Run.
type attemptGroup struct {
	inflight.Counter
	ctx       context.Context
	interrupt context.CancelCauseFunc
}

func newAttemptGroup(run context.Context) *attemptGroup {
	ctx, interrupt := context.WithCancelCause(context.WithoutCancel(run))
	return &attemptGroup{ctx: ctx, interrupt: interrupt}
}

func (x *Effects) start(ctx context.Context, attempts *attemptGroup, e *store.Effect) {
	shutdown.Restart(attempts.ctx)
	attempts.Add()
	go func() {
		defer attempts.Done()
		x.perform(attempts.ctx, ctx, e)
		x.running.remove(e)
	}()
}

// stop gives back the effects that were not started, and waits for the others (G31).
func (x *Effects) stop(run context.Context, attempts *attemptGroup) {
	for _, e := range x.running.close() {
		x.giveBack(e)
	}
	spent := min(shutdown.Elapsed(run), x.Grace)
	grace, deadline := x.Grace-spent, time.Now().Add(x.Shutdown-spent)
	if n := x.running.started(); n > 0 && grace > 0 && !errors.Is(context.Cause(run), actors.ErrShutdown) {
		x.Emit.AttemptsAwaited(run, n, grace.Round(time.Millisecond))
		attempts.Wait(grace)
	}
	attempts.interrupt(actors.ErrShutdown)
	if !attempts.Wait(time.Until(deadline)) {
		x.abandoned.Store(int64(x.running.started()))
	}
}

// Abandoned returns how many effects ignored their ctx when Run ended, and still run.
func (x *Effects) Abandoned() int { return int(x.abandoned.Load()) }

// Claim makes a commit claim those of its effects that this process can start at once.
func (x *Effects) Claim(c *store.Commit) {
	for i := range c.Effects {
		if e := &c.Effects[i]; e.Partition == "" && !x.wasStopped(e.Queue) && x.running.reserve(e) {
			e.Owner, e.Lease = x.Process, x.Lease
		}
	}
}

// Committed starts the effects that a commit of the actor has claimed. If the commit failed, it frees their workers. err is that of the
// flush.
func (x *Effects) Committed(actor actors.Address, c *store.Commit, err error) {
	for i := range c.Effects {
		e := &c.Effects[i]
		if e.Owner == "" {
			continue
		}
		e.Instance, e.Type, e.ActorID, e.Attempt = c.Fence.Instance, actor.Type, actor.ID, 1
		started := err == nil && c.Outcome == store.Done && x.running.start(e)
		if !started {
			x.running.remove(e)
			x.freeWorker(e)
		}
		if !started && (err != nil || c.Outcome == store.Done) { // with an error, the commit may still have been written
			x.giveBack(e)
		}
	}
}

// giveBack returns an effect that was claimed and not started. It loses no attempt.
func (x *Effects) giveBack(e *store.Effect) {
	o := &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: x.Process, Attempt: e.Attempt, Again: true, Uncount: true}
	x.Writer.Submit(&groupcommit.Item{Effect: o, Receiver: pendingGiveBack{x.Notify, e.Name}})
}

// pendingGiveBack is the return of an effect that waits for its flush. Afterwards any process can claim the effect.
type pendingGiveBack struct {
	notify *notify.Notifier
	name   string
}

func (p pendingGiveBack) Flushed(error) { p.notify.Work(tasks.Effects, p.name, 0) }

// perform makes one attempt and records how it ended. The end of ctx interrupts it. run is the context of Run, which ends earlier.
func (x *Effects) perform(ctx, run context.Context, e *store.Effect) {
	if e.Withdrawn() {
		x.freeWorker(e)
		x.endWithdrawn(e)
		return
	}
	if e.Tries() > e.MaxAttempts {
		x.freeWorker(e)
		x.giveUpLost(e)
		x.notifyQueue(e)
		return
	}
	if !x.mayStart(ctx, e) {
		x.freeWorker(e)
		x.notifyQueue(e)
		return
	}
	if x.giveBackIfStopped(ctx, e) {
		return
	}
	def, own := x.definition(e)
	if x.lacksJob(e) || def.Reports != "" && !own {
		x.freeWorker(e)
		x.leaveToOtherBuild(e)
		return
	}
	attempt, limit := x.Emit.EffectStarted(ctx, e), cmp.Or(def.Timeout, x.Timeout)
	var out any
	var err error
	if def.Reports != "" {
		out, err = x.executeWithReports(attempt.Context, e, limit, def.Reports)
	} else {
		out, err = x.execute(attempt.Context, e, limit)
		done := x.waitBehindSiblings(run, e)
		defer done()
		x.freeWorker(e) // it is for the call; many ends can be recorded together
	}
	var result json.RawMessage
	if err == nil {
		result, err = document.Encode("effect result", out, x.ResultBytes)
	}
	// An executor may use something that the program stops with the context of Run.
	interrupted := ctx.Err() != nil || run.Err() != nil && errors.Is(err, context.Canceled)
	o, why := x.outcome(e, result, err, interrupted || errors.Is(err, errNotHeld) || errors.Is(err, errStoppedQueue))
	if meta := x.Emit.Meta(attempt.Context); o.Message != nil && meta != nil {
		o.Message.Message.Meta = meta
	}
	x.Emit.EffectEnded(attempt, e, o, why, x.record(e, o))
	x.notifyQueue(e)
}

// definition returns what this build defines about an effect of its actor's type, or else of another type. own reports which of them it is.
func (x *Effects) definition(e *store.Effect) (def *untyped.EffectDefinition, own bool) {
	if typ := x.Program.Runnable[e.Type]; typ != nil && typ.Effects()[e.Name] != nil {
		return typ.Effects()[e.Name], true
	}
	for _, name := range x.Program.TypeNames {
		if def := x.Program.Types[name].Effects()[e.Name]; def != nil {
			return def, false
		}
	}
	return &untyped.EffectDefinition{}, false
}

// errStoppedQueue ends an attempt whose queue was stopped while it waited for its actor.
var errStoppedQueue = errors.New("the queue of the effect is stopped")

// executeWithReports is execute with a stream to an operation of the actor. It frees the worker before it waits for the last reports, so that a
// paused actor delays no others.
func (x *Effects) executeWithReports(ctx context.Context, e *store.Effect, limit time.Duration, operation string) (out any, err error) {
	stream, reporting := x.Streams.start(ctx, e, operation)
	err = stream.begin(ctx)
	if stops := x.currentStops(ctx); err == nil && (stops.err != nil || stops.has(e.Queue)) {
		err = errStoppedQueue
	}
	deadline := time.Now().Add(limit)
	if err == nil {
		out, err = x.execute(reporting, e, limit)
	}
	x.freeWorker(e)
	return out, stream.finish(deadline, err)
}

// execute calls the executor of an effect. A build can claim an effect that it lacks if that shares a queue with one that it has.
func (x *Effects) execute(ctx context.Context, e *store.Effect, limit time.Duration) (any, error) {
	executor, ok := x.Program.Effects[e.Name]
	if !ok {
		return nil, fmt.Errorf("effect %q has no executor in this build", e.Name)
	}
	ctx, stopTimer := context.WithTimeout(ctx, limit)
	defer stopTimer()
	ctx, cancel := context.WithCancelCause(ctx)
	c := &call{Attempt: Attempt{Effect: e, Began: time.Now(), Limit: limit}, cancel: cancel}
	x.calls.add(c)
	defer x.calls.remove(c)
	out, err := executor.Perform(ctx, actors.EffectAttempt{ID: e.ID, Attempt: e.Attempt, Type: e.Type, ActorID: e.ActorID, Arguments: e.Arguments})
	x.stopPartition(e, err) // before the worker is free, which would start another call of the partition
	if err != nil && errors.Is(context.Cause(ctx), errJobGone) {
		return nil, errNotHeld
	}
	return out, err
}

// freeWorker lets another effect of the same queue start.
func (x *Effects) freeWorker(e *store.Effect) {
	if x.running.freeWorker(e) {
		x.Tasks.Wake(tasks.Effects, 0)
	}
}

// outcome returns how an attempt ended, given the executor's result or error. stopped reports that it was interrupted.
func (x *Effects) outcome(e *store.Effect, result json.RawMessage, err error, stopped bool) (o *store.EffectOutcome, why telemetry.Failure) {
	o = &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: x.Process, Attempt: e.Attempt}
	rejected, isRejection := errors.AsType[*actors.Rejected](err)
	wait, later := actors.RetryDelay(err)
	switch {
	case err == nil:
		o.Success, o.Result = true, result
		arguments, err := untyped.EffectResult(e.ID, e.Arguments, e.Attempt, result)
		o.Message = x.outcomeMessage(e, e.Done, arguments, err)
	case errors.Is(err, errWithdrawn): // the store refuses another attempt, and record then ends the effect
		o.Again, o.Uncount, o.Retry = true, true, time.Second
	case later:
		why = telemetry.FailureOf(err)
		o.Again, o.Uncount, o.Retry = true, true, wait
	case stopped && !isRejection:
		o.Again, o.Uncount = true, true
	case !isRejection && !actors.IsPermanent(err) && e.Tries() < e.MaxAttempts:
		why = telemetry.FailureOf(err)
		o.Again, o.Retry = true, effectBackoff(e.Tries())
	default:
		why = telemetry.FailureOf(err)
		code, text := "failed", ""
		if isRejection {
			o.Rejected, code, text = true, rejected.Code, rejected.Message
		}
		o.Message = x.failureMessage(e, e.Attempt, code, text)
	}
	o.ErrorKind, o.ErrorText = why.Kind, why.StoredText()
	return o, why
}

// endWithdrawn ends an effect that its run does not want any more. If that cannot be recorded, the effect is claimed again after its lease.
func (x *Effects) endWithdrawn(e *store.Effect) {
	o := &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: x.Process, Attempt: e.Attempt, Rejected: true}
	o.Message = x.outcomeMessage(e, e.Failed, untyped.EffectCancelled(e.ID), nil)
	if err := x.record(e, o); err != nil {
		x.Emit.PartFailed(context.Background(), tasks.Effects.String(), err, x.Lease)
	}
	x.notifyQueue(e)
}

// giveUpLost ends an effect whose last attempt was lost with its process. It is not known whether that attempt succeeded outside.
func (x *Effects) giveUpLost(e *store.Effect) {
	o := &store.EffectOutcome{
		ID: e.ID, Instance: e.Instance, Owner: x.Process, Attempt: e.Attempt,
		ErrorKind: store.OwnerLost, ErrorText: "the process that performed the last attempt was lost",
	}
	o.Message = x.failureMessage(e, e.MaxAttempts, "failed", "")
	x.Emit.EffectLost(e, o, x.record(e, o))
}

// failureMessage returns the message that reports the final failure of an effect to its actor. If an operator retried the
// effect, the actor received that message the first time, and acted on it: a second one would make it act twice.
func (x *Effects) failureMessage(e *store.Effect, attempts int, code, text string) *store.Enqueue {
	if e.Before > 0 {
		return nil
	}
	arguments, err := untyped.EffectFailure(e.ID, e.Arguments, attempts, code, text)
	return x.outcomeMessage(e, e.Failed, arguments, err)
}

// outcomeMessage returns the message that reports an effect's outcome to its actor, or nil if the actor has no operation for it. err is
// that of encoding the arguments.
func (x *Effects) outcomeMessage(e *store.Effect, operation string, arguments json.RawMessage, err error) *store.Enqueue {
	if operation == "" {
		return nil
	}
	if err != nil {
		x.Emit.OutcomeNotEncoded(e, err)
		return nil
	}
	return &store.Enqueue{Message: store.Message{
		ID: ids.New(), Type: e.Type, ActorID: e.ActorID, Operation: operation, Arguments: arguments, MaxAttempts: x.OutcomeAttempts, Meta: e.Meta,
		Priority: e.Priority,
	}}
}

// record writes the end of an attempt. If that fails, the effect is repeated with the same id after its lease. Shutting down does not
// cancel it, because the work is done.
func (x *Effects) record(e *store.Effect, o *store.EffectOutcome) error {
	recorded := make(chan error, 1)
	x.Writer.Submit(&groupcommit.Item{Effect: o, Actor: actors.Address{Type: e.Type, ID: e.ActorID}, Receiver: &pendingOutcome{x.Turns, o, recorded}})
	err := <-recorded
	switch {
	case err == nil && o.Outcome == store.Withdrawn:
		x.endWithdrawn(e)
	case err == nil && o.Again:
		x.Notify.Work(tasks.Effects, e.Name, o.Retry)
	case err == nil && o.Outcome == store.Done && (o.Success || o.Rejected):
		x.Finisher.EffectFinished(e)
	}
	return err
}

// pendingOutcome is the end of an attempt, or a report, that waits for its flush.
type pendingOutcome struct {
	turns    Turns
	outcome  *store.EffectOutcome
	recorded chan<- error
}

func (p *pendingOutcome) Flushed(err error) {
	o := p.outcome
	if err == nil && o.Outcome == store.Refused {
		err = o.Err
	}
	if o.Message != nil && !o.Again {
		p.turns.StartClaimed(o.Message, err)
	}
	p.recorded <- err
}

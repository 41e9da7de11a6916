// Package telemetry reports what happens in a runtime: as events for the application, as log lines and as spans.
//
// The engine calls a method of [Emitter] whenever something happens that operators may want to see. No such call changes what the engine
// does. Nothing that is emitted has arguments, states, results or keys. An actor's id is in events only, and the text of an error in the
// log only.
package telemetry

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Emitter reports to a log, a sink and a tracer. It is safe for concurrent use.
type Emitter struct {
	Rates rates.Set // of messages, turns and effects

	log          *slog.Logger
	sink         Sink
	sinkPanicked atomic.Bool // and that was logged
	tracer       trace.Tracer
	repeats      repeats
	tallies      tallies
	streaks      streaks
	fullDiskAt   atomic.Int64 // Unix seconds of the last line about a full disk
}

// New returns an Emitter. The sink and the tracer may be nil.
func New(log *slog.Logger, sink Sink, tracer trace.Tracer) *Emitter {
	return &Emitter{log: log, sink: sink, tracer: tracer}
}

// wantsAll reports whether the sink or the log receives the events of a healthy run. If not, they are not even put together.
func (e *Emitter) wantsAll() bool {
	return e.sink != nil || e.log.Enabled(context.Background(), slog.LevelDebug)
}

// Emit logs an event and passes it to the sink.
func (e *Emitter) Emit(ctx context.Context, event Event) {
	e.write(ctx, &event)
	e.pass(ctx, event)
}

func (e *Emitter) write(ctx context.Context, event *Event) {
	if event.Failure.isDiskFull && event.Kind.Level >= slog.LevelWarn && !e.mayLogFullDisk() {
		return
	}
	if e.log.Enabled(ctx, event.Kind.Level) {
		e.log.LogAttrs(ctx, event.Kind.Level, event.Kind.message, event.attributes()...)
	}
}

// mayLogFullDisk reports true once a minute. Each part of the runtime fails on a full disk, and the log is often on the same one.
func (e *Emitter) mayLogFullDisk() bool {
	now, last := time.Now().Unix(), e.fullDiskAt.Load()
	return now-last >= 60 && e.fullDiskAt.CompareAndSwap(last, now)
}

// pass calls the sink, which is application code.
func (e *Emitter) pass(ctx context.Context, event Event) {
	if e.sink == nil {
		return
	}
	defer func() {
		if p := recover(); p != nil && !e.sinkPanicked.Swap(true) {
			LogPanic(ctx, e.log, "Config.Events", p)
		}
	}()
	e.sink.Event(ctx, &event)
}

// LogPanic logs that a function of runtime.Config panicked. Such functions are called too often to log each panic.
func LogPanic(ctx context.Context, log *slog.Logger, function string, value any) {
	p := usererror.NewPanicked(value)
	log.LogAttrs(ctx, slog.LevelError, function+" panicked; this is logged once", slog.String("error", p.Error()), slog.String("stack", p.Stack))
}

// Attempt is an attempt at a turn, an effect or a commit action that is running.
type Attempt struct {
	Context context.Context // for the handler or executor, with the attempt's span
	Action  string          // of a turn: the commit action that failed

	span  Span
	began time.Time
}

// TurnStarted starts the observation of a turn.
func (e *Emitter) TurnStarted(ctx context.Context, t *store.Turn) Attempt {
	a := Attempt{began: time.Now()}
	a.Context, a.span = e.startTurn(ctx, t)
	return a
}

// turnOutcomes are the outcomes in the spans of turns.
var turnOutcomes = map[*Kind]string{
	TurnCompleted: "completed", TurnRejected: "rejected", TurnRetried: "retried", TurnFailed: "failed",
	TurnHandedBack: "handed_back", ActivationLost: "lost", ActivationFailed: "setup_failed", RunIncompatible: "setup_failed",
}

// TurnEnded reports how an attempt at a turn ended, once that is certain. If it is retried, that is after in. The Attempt is zero
// afterwards.
func (e *Emitter) TurnEnded(a *Attempt, t *store.Turn, kind *Kind, why Failure, in time.Duration) {
	ended := *a
	*a = Attempt{}
	ended.span.end(turnOutcomes[kind], why.Kind)
	e.countTurn(t, kind, ended.began)
	if kind.usual() && !e.wantsAll() {
		return
	}
	event := messageEvent(kind, &t.Message)
	event.Attempt, event.Action, event.In, event.Failure = t.Attempts, ended.Action, in, why
	event.Took, event.Waited = time.Since(ended.began), max(0, t.ClaimedAt.Sub(t.AvailableAt))
	e.Emit(ended.Context, event)
	if kind == TurnFailed { // the log has that already
		event.Kind, event.Took, event.Waited = DeadLetterWritten, 0, 0
		e.pass(ended.Context, event)
	}
}

// PassEnded reports why an actor takes no further message for now, after so many turns since began.
func (e *Emitter) PassEnded(ctx context.Context, actor actors.Address, why StopReason, turns int, began time.Time) {
	if e.wantsAll() {
		e.Emit(ctx, Event{Kind: PassEnded, Type: actor.Type, ActorID: actor.ID, Outcome: string(why), Count: turns, Took: time.Since(began)})
	}
}

// ActivationDropped reports that the state of an idle actor was dropped from memory.
func (e *Emitter) ActivationDropped(ctx context.Context, actor actors.Address) {
	if e.wantsAll() {
		e.Emit(ctx, Event{Kind: ActivationReleased, Type: actor.Type, ActorID: actor.ID})
	}
}

// ActorEvent reports something that happened to an actor. The error may be nil.
func (e *Emitter) ActorEvent(ctx context.Context, kind *Kind, actor actors.Address, err error) {
	e.Emit(ctx, Event{Kind: kind, Type: actor.Type, ActorID: actor.ID, Failure: FailureOf(err)})
}

// JobMissing reports that the application has enqueued or emitted a job which this runtime lacks. typ is that of the job's actors.
func (e *Emitter) JobMissing(ctx context.Context, typ string) {
	name, _ := jobactor.Name(typ)
	mistake.Definition{Kind: mistake.Job, Name: name}.ReportNeeded(ctx, e.log)
}

// longRun is the number of turns in its history at which a run is first reported as long.
const longRun = 1000

// RunContinued reports that a turn has started or ended a run, or that the history of the run is long.
func (e *Emitter) RunContinued(ctx context.Context, actor actors.Address, run *store.RunChange, turns int, why Failure) {
	event := Event{Type: actor.Type, ActorID: actor.ID, Operation: run.Workflow, Message: run.ID}
	if run.Started && run.Status == "" {
		event.Kind = RunStarted
		e.Emit(ctx, event)
	}
	if n := turns / longRun; n*longRun == turns && n > 0 && n&(n-1) == 0 {
		event.Kind, event.Count = RunLong, turns
		e.Emit(ctx, event)
	}
	if run.Status == "" {
		return
	}
	event.Kind, event.Outcome, event.Count = RunEnded, string(run.Status), 0
	if run.Status == actors.RunFailed && run.Rejection == nil {
		event.Kind, event.Failure = RunFailed, why
	}
	e.Emit(ctx, event)
	if run.ErrorKind == store.CompensationFailed {
		event.Kind, event.Failure = RunCompensationFailed, Failure{Kind: run.ErrorKind, Text: why.Text}
		e.Emit(ctx, event)
	}
}

// RunBlocked reports that a message which continues a run has used its attempts, and is kept.
func (e *Emitter) RunBlocked(ctx context.Context, m *store.Message, why Failure) {
	event := messageEvent(RunBlocked, m)
	event.Attempt, event.Failure = m.Attempts, why
	e.Emit(ctx, event)
}

// MessageStored reports what became of an enqueue.
func (e *Emitter) MessageStored(ctx context.Context, enqueue *store.Enqueue, err error) {
	if err == nil && enqueue.Outcome == store.Done {
		e.countAccepted(1)
	}
	if !e.wantsAll() {
		return
	}
	event := messageEvent(MessageEnqueued, &enqueue.Message)
	switch {
	case err == nil && enqueue.Outcome == store.Duplicate:
		event.Kind = MessageDuplicate
	case err != nil:
		event.Kind, event.Outcome = MessageRefused, string(enqueue.Outcome)
		if event.Outcome == "" || enqueue.Outcome == store.Done {
			event.Outcome, event.Failure.Kind = "failed", errorKind(err)
		}
	}
	e.Emit(ctx, event)
}

// MessageStoredTx is MessageStored for an enqueue in the application's transaction, which may still be rolled back.
func (e *Emitter) MessageStoredTx(ctx context.Context, enqueue *store.Enqueue, err error) {
	if err != nil || enqueue.Outcome == store.Duplicate {
		e.MessageStored(ctx, enqueue, err)
		return
	}
	e.countAccepted(1)
	if e.wantsAll() {
		event := messageEvent(MessageEnqueued, &enqueue.Message)
		event.Outcome = "transaction"
		e.Emit(ctx, event)
	}
}

func messageEvent(kind *Kind, m *store.Message) Event {
	return Event{
		Kind: kind, Type: m.Type, ActorID: m.ActorID, Operation: m.Operation, Message: m.ID, Sequence: m.Sequence, Origin: string(m.Origin),
	}
}

// MessagesDelivered reports that sends or reminders are in their mailboxes.
func (e *Emitter) MessagesDelivered(kind *Kind, messages []store.Message) {
	e.countAccepted(len(messages))
	if len(messages) == 0 || !e.wantsAll() {
		return
	}
	for i := range messages {
		e.Emit(context.Background(), messageEvent(kind, &messages[i]))
	}
}

// DeadLetter reports a message that became a dead letter because its process died at the last attempt.
func (e *Emitter) DeadLetter(d *store.DeadLetter) {
	event := messageEvent(DeadLetterWritten, &d.Message)
	event.Attempt, event.Failure = d.Message.Attempts, Failure{Kind: d.ErrorKind, Text: d.ErrorText}
	e.Emit(context.Background(), event)
}

// DeadLetterRetried reports that an operator made a dead letter a new message.
func (e *Emitter) DeadLetterRetried(ctx context.Context, m *store.Message) {
	e.Emit(ctx, messageEvent(DeadLetterRetried, m))
}

// FlushWritten reports a flush of so many items, of which busy must wait for another session.
func (e *Emitter) FlushWritten(items, busy int, took time.Duration, err error) {
	if err == nil {
		e.streaks.end(FlushPart)
	}
	switch {
	case err != nil:
		e.streaks.add(FlushPart, err, 0)
		e.Emit(context.Background(), Event{Kind: FlushFailed, Count: items, Busy: busy, Took: took, Failure: FailureOf(err)})
	case e.wantsAll():
		e.Emit(context.Background(), Event{Kind: FlushWritten, Count: items, Busy: busy, Took: took})
	}
}

// FlushRetried reports that a flush is written again after a while.
func (e *Emitter) FlushRetried(err error, in time.Duration) {
	e.streaks.add(FlushPart, err, in)
	if e.wantsAll() {
		e.Emit(context.Background(), Event{Kind: FlushRetried, In: in, Failure: FailureOf(err)})
	}
}

// EffectStarted starts the observation of an attempt at an effect.
func (e *Emitter) EffectStarted(ctx context.Context, effect *store.Effect) Attempt {
	a := Attempt{began: time.Now()}
	e.queueCounter(effect).Add(a.began, 1)
	a.Context, a.span = e.startEffect(ctx, effect)
	return a
}

// EffectEnded reports how an attempt at an effect ended. why is the executor's error, and unrecorded the database's if the end could
// not be written.
func (e *Emitter) EffectEnded(a Attempt, effect *store.Effect, o *store.EffectOutcome, why Failure, unrecorded error) {
	kind, outcome := EffectCompleted, "completed"
	switch {
	case unrecorded != nil:
		kind, outcome, why = EffectUnrecorded, "unrecorded", FailureOf(unrecorded)
	case o.Success:
	case o.Outcome == store.Withdrawn:
		kind, outcome = EffectRejected, "withdrawn"
	case o.Again && why == (Failure{}): // the attempt did not fail, but was interrupted
		kind, outcome = EffectHandedBack, "handed_back"
	case o.Again:
		kind, outcome = EffectRetried, "retried"
	case o.Rejected:
		kind, outcome, why = EffectRejected, "rejected", Failure{}
	default:
		kind, outcome = EffectFailed, "failed"
	}
	a.span.end(outcome, why.Kind)
	e.countEffectEnd(effect, kind, a.began)
	if o.Message != nil && unrecorded == nil {
		e.countAccepted(1)
	}
	if kind.usual() && !e.wantsAll() {
		return
	}
	event := effectEvent(kind, effect)
	event.In, event.Took, event.Failure = o.Retry, time.Since(a.began), why
	e.Emit(a.Context, event)
}

// EffectLost reports an effect whose last attempt was lost with its process, and that is given up.
func (e *Emitter) EffectLost(effect *store.Effect, o *store.EffectOutcome, unrecorded error) {
	a := Attempt{Context: context.Background(), began: time.Now()}
	e.EffectEnded(a, effect, o, Failure{Kind: o.ErrorKind, Text: o.ErrorText}, unrecorded)
}

// OutcomeNotEncoded reports that an actor gets no message about the outcome of its effect.
func (e *Emitter) OutcomeNotEncoded(effect *store.Effect, err error) {
	event := effectEvent(EffectUnreported, effect)
	event.Failure = FailureOf(err)
	e.Emit(context.Background(), event)
}

// EffectRestarted reports that an operator retries an effect that was given up.
func (e *Emitter) EffectRestarted(ctx context.Context, effect *store.Effect) {
	event := effectEvent(EffectRestarted, effect)
	event.Attempt = 0
	e.Emit(ctx, event)
}

func effectEvent(kind *Kind, effect *store.Effect) Event {
	return Event{Kind: kind, Effect: effect.Name, Type: effect.Type, ActorID: effect.ActorID, Attempt: effect.Attempt}
}

// ActionStarted starts the observation of a commit action. Its span is a child of that in the turn's context.
func (e *Emitter) ActionStarted(ctx, turn context.Context, t *store.Turn, name string) Attempt {
	a := Attempt{began: time.Now()}
	a.Context, a.span = e.startAction(ctx, turn, t, name)
	return a
}

// ActionEnded reports how a commit action ended. The end of the turn reports whether its transaction was committed.
func (e *Emitter) ActionEnded(a Attempt, t *store.Turn, name string, err error) {
	kind, outcome, errorKind := ActionRan, "done", ""
	switch err.(type) { // no method of err is called: it is application code, and all commits wait
	case nil:
	case *actors.Rejected:
		kind, outcome = ActionRejected, "rejected"
	case *actors.Panicked:
		kind, outcome, errorKind = ActionFailed, "failed", "panic"
	default:
		kind, outcome, errorKind = ActionFailed, "failed", fmt.Sprintf("%T", err)
	}
	a.span.end(outcome, errorKind)
	if !e.wantsAll() {
		return
	}
	event := messageEvent(kind, &t.Message)
	event.Action, event.Attempt, event.Took, event.Failure.Kind = name, t.Attempts, time.Since(a.began), errorKind
	e.Emit(a.Context, event)
}

// BroadcastPublished reports that a broadcast was passed to the subscribers of this process.
func (e *Emitter) BroadcastPublished(ctx context.Context, kind *Kind, b *store.Broadcast) {
	if e.wantsAll() {
		e.Emit(ctx, Event{Kind: kind, Type: b.Actor.Type, ActorID: b.Actor.ID, Sequence: b.Revision, Count: len(b.Names)})
	}
}

// PartFailed reports that a part of the runtime failed and tries again after in. It reports nothing if the part failed because ctx
// ended.
func (e *Emitter) PartFailed(ctx context.Context, part string, err error, in time.Duration) {
	if ctx.Err() == nil || !errors.Is(err, ctx.Err()) {
		e.streaks.add(part, err, in)
		e.Emit(ctx, Event{Kind: PassFailed, Part: part, In: in, Failure: FailureOf(err)})
	}
}

// PartRestarted reports that a part of the runtime ended unexpectedly and is started again after in.
func (e *Emitter) PartRestarted(ctx context.Context, part string, err error, in time.Duration) {
	e.streaks.add(part, err, in)
	e.Emit(ctx, Event{Kind: SupervisorRestart, Part: part, In: in, Failure: FailureOf(err)})
}

// RowsDeleted reports how many rows were deleted, if any.
func (e *Emitter) RowsDeleted(ctx context.Context, kind *Kind, rows int, took time.Duration) {
	if rows > 0 {
		e.Emit(ctx, Event{Kind: kind, Count: rows, Took: took})
	}
}

// ProcessEvent reports something that happened to this process. The error may be nil.
func (e *Emitter) ProcessEvent(ctx context.Context, kind *Kind, err error) {
	e.Emit(ctx, Event{Kind: kind, Failure: FailureOf(err)})
}

// HeartbeatWritten reports how a heartbeat ended.
func (e *Emitter) HeartbeatWritten(ctx context.Context, err error) {
	if err == nil {
		e.streaks.end(HeartbeatPart)
		return
	}
	e.streaks.add(HeartbeatPart, err, 0)
	e.ProcessEvent(ctx, HeartbeatFailed, err)
}

// WorkRecovered reports what dead processes left behind.
func (e *Emitter) WorkRecovered(ctx context.Context, r *store.Recovered) {
	e.Emit(ctx, Event{Kind: ProcessRecovered, Count: len(r.Processes), Messages: r.Messages, Effects: r.Effects})
}

// NoBus logs that several processes share the database and get no hints.
func (e *Emitter) NoBus(ctx context.Context, dialect string, poll time.Duration) {
	e.log.WarnContext(ctx, "several processes share the database and no bus is configured: they find each other's work by polling",
		"dialect", dialect, "poll", poll)
}

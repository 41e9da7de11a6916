package runtime

import (
	"context"
	"log/slog"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// instrumentation is the name under which the runtime's spans are recorded.
const instrumentation = "github.com/lockstep-go/lockstep/runtime"

// EventName names a kind of Event. The list is closed, and the changelog has what is added to it.
//
// The log has the fields of an Event under the keys type, operation, message, sequence, attempt, origin, effect, action, part, policy, outcome, error_kind,
// count, busy, took, waited and in. It has no dead_letter.written beside a turn.failed.
type EventName string

// The events of a runtime. The word before the dot is the group.
const (
	PassEnded            EventName = "activation.pass_ended"  // an actor takes no further message for now; Outcome is a StopReason, Count its turns
	ActivationLost       EventName = "activation.lost"        // another process has the lease, or the outcome of a commit is unknown
	ActivationFailed     EventName = "activation.failed"      // the state could not be loaded or migrated, a hook failed, or the operation is unknown; the message keeps its attempts
	ActivationReleased   EventName = "activation.released"    // the state of an idle actor was dropped from memory
	ActivationUnreleased EventName = "activation.unreleased"  // releasing a lease failed; the actor waits until it expires
	HookFailed           EventName = "activation.hook_failed" // an OnDeactivate hook panicked
	ActorDestroyed       EventName = "actor.destroyed"
	ActorExpired         EventName = "actor.expired" // destroyed by Config.Retention because it was not used
	ActorPaused          EventName = "actor.paused"
	ActorResumed         EventName = "actor.resumed"

	RunStarted  EventName = "run.started"  // a run of a workflow waits for the first time; Message is its id, Operation the workflow
	RunEnded    EventName = "run.ended"    // Outcome is "completed", "cancelled", "terminated", or "failed" after a Reject
	RunFailed   EventName = "run.failed"   // with another error
	RunLong     EventName = "run.long"     // its history has Count turns: 1,000, and then twice as many each time
	RunDiverged EventName = "run.diverged" // a workflow did something else when its code was executed again with the same inputs

	RunBlocked            EventName = "run.blocked"             // its code has failed or killed its process in all attempts at a turn; the message is kept
	RunIncompatible       EventName = "run.incompatible"        // this build cannot continue it, and leaves its actor alone for In
	RunCompensationFailed EventName = "run.compensation_failed" // a function of OnFailure returned an error
	RunAbandoned          EventName = "run.abandoned"           // Admin.CancelRun has ended it, and it had no function of OnFailure

	MessageEnqueued  EventName = "message.enqueued"  // Outcome "transaction": stored in a transaction that may still be rolled back
	MessageDuplicate EventName = "message.duplicate" // its idempotency key was used before
	MessageRefused   EventName = "message.refused"   // Outcome "full", "conflict", "refused", or "failed" if the flush failed
	MessageDropped   EventName = "message.dropped"   // rejected, and no caller receives that; Outcome is the code of the rejection

	PolicyMissing  EventName = "policy.missing"      // access denied: the function of actors.Policy that Policy names is nil
	RuleMissing    EventName = "policy.rule_missing" // access denied: actors.Rules has no rule for it, and the log names the line to add
	PolicyRefused  EventName = "policy.refused"      // access denied by the policy
	PolicyPanicked EventName = "policy.panicked"     // access denied because the policy panicked

	TurnCompleted  EventName = "turn.completed"   // committed
	TurnRejected   EventName = "turn.rejected"    // committed as a rejection
	TurnRetried    EventName = "turn.retried"     // the attempt failed; the next one begins after In
	TurnFailed     EventName = "turn.failed"      // the last attempt failed
	TurnHandedBack EventName = "turn.handed_back" // the runtime shuts down; the message keeps its attempts

	DeadLetterWritten EventName = "dead_letter.written" // the message will not be retried
	DeadLetterRetried EventName = "dead_letter.retried" // by an operator

	EffectCompleted  EventName = "effect.completed"
	EffectRejected   EventName = "effect.rejected" // by the executor, or it failed after its run had withdrawn it; the actor is notified
	EffectRetried    EventName = "effect.retried"
	EffectFailed     EventName = "effect.failed"      // the last attempt failed; the actor is notified
	EffectRestarted  EventName = "effect.restarted"   // by an operator, after it had failed
	EffectHandedBack EventName = "effect.handed_back" // the runtime shuts down; the effect keeps its attempts
	EffectUnrecorded EventName = "effect.unrecorded"  // its outcome could not be written, so it will be repeated with the same id
	EffectUnreported EventName = "effect.unreported"  // its outcome could not be encoded for the actor
	EffectHung       EventName = "effect.hung"        // its function still runs 10 s after its timeout; once for each attempt

	QueueThrottled EventName = "queue.throttled" // effects of the queue Part wait for its limits

	ActionRan         EventName = "commit_action.completed" // its transaction may still fail, which the turn's event reports
	ActionRejected    EventName = "commit_action.rejected"
	ActionFailed      EventName = "commit_action.failed" // and so did the attempt at the turn
	ReminderFired     EventName = "reminder.fired"       // an occurrence is in its mailbox
	SendDelivered     EventName = "send.delivered"       // a message between actors is in its mailbox
	BroadcastMade     EventName = "broadcast.published"  // handed to the pages of this process
	BroadcastAdopted  EventName = "broadcast.taken_over" // from a process that did not publish it in time
	FlushWritten      EventName = "flush.written"        // Count items in one transaction, of which Busy had to wait for another session
	FlushRetried      EventName = "flush.retried"        // the database was busy or not writable
	FlushFailed       EventName = "flush.failed"         // its items got the error
	ProcessStarted    EventName = "process.started"
	ProcessStopped    EventName = "process.stopped"
	ProcessRecovered  EventName = "process.recovered"        // the work of Count dead processes can be claimed again
	HeartbeatFailed   EventName = "process.heartbeat_failed" // other processes may consider this one dead
	RetentionPruned   EventName = "retention.pruned"         // Count finished messages were deleted
	SweepDone         EventName = "sweep.swept"              // Count rows of destroyed actors were deleted
	SupervisorRestart EventName = "supervisor.restarted"     // a part of the runtime failed and restarts after In
	PassFailed        EventName = "supervisor.pass_failed"   // a Part of the runtime could not do its work, and tries again
)

// StopReason is why an actor takes no further message for now.
type StopReason string

const (
	StopNothingDue StopReason = "nothing_due"
	StopBudget     StopReason = "budget" // Config.PassMessages or PassDuration: other actors come first
	StopRetry      StopReason = "retry"  // its next message waits for another attempt
	StopLeaseLost  StopReason = "lease_lost"
	StopShutdown   StopReason = "shutdown"
	StopAssisted   StopReason = "assisted" // a call ran its own message because no workers run
	StopSetup      StopReason = "setup_failed"
)

// Event is something that happened in a runtime. Fields that do not apply are zero. An event has no arguments, state,
// results, keys or texts of errors. An actor's id may be personal data: only Config.Events gets it. The runtime's logs,
// spans and metrics do not have it.
type Event struct {
	Name      EventName
	Type      string // of the actor
	ActorID   string
	Operation string
	Message   string // the message's id
	Sequence  int64
	Attempt   int
	Origin    string // of the message: client, actor, reminder, effect, operator
	Effect    string // the effect's name
	Action    string // the commit action's name
	Part      string // of the runtime
	Policy    string // the function of actors.Policy that denied access: "Message", "Query", …
	Outcome   string
	ErrorKind string // the Go type of the error, or "panic"
	Count     int
	Messages  int // that can be claimed again
	Effects   int // that can be claimed again
	Busy      int
	Took      time.Duration // how long it took
	Waited    time.Duration // of a turn: from when the message was due until it was claimed, by the database's clock
	In        time.Duration // until it is retried
}

// Level returns the level at which the event is logged.
func (n EventName) Level() slog.Level {
	if k := telemetry.KindOf(string(n)); k != nil {
		return k.Level
	}
	return slog.LevelInfo
}

// EventNames returns all names.
func EventNames() []EventName {
	var names []EventName
	for k := range telemetry.Kinds() {
		names = append(names, EventName(k.Name))
	}
	return names
}

// eventSink is a Config.Events that receives the events of the engine.
type eventSink func(context.Context, Event)

func (s eventSink) Event(ctx context.Context, e *telemetry.Event) {
	s(ctx, Event{
		Name: EventName(e.Kind.Name), Type: e.Type, ActorID: e.ActorID, Operation: e.Operation, Message: e.Message, Sequence: e.Sequence,
		Attempt: e.Attempt, Origin: e.Origin, Effect: e.Effect, Action: e.Action, Part: e.Part, Policy: e.Policy, Outcome: e.Outcome,
		ErrorKind: e.Failure.Kind, Count: e.Count, Messages: e.Messages, Effects: e.Effects, Busy: e.Busy,
		Took: e.Took, Waited: e.Waited, In: e.In,
	})
}

// newEmitter returns what the engine reports to.
func (c *Config) newEmitter() *telemetry.Emitter {
	var sink telemetry.Sink
	if c.Events != nil {
		sink = eventSink(c.Events)
	}
	var tracer trace.Tracer
	if c.Tracer != nil {
		tracer = c.Tracer.Tracer(instrumentation)
	}
	return telemetry.New(c.Logger, sink, tracer)
}

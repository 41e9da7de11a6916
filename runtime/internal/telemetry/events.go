package telemetry

import (
	"context"
	"iter"
	"log/slog"
	"maps"
	"time"
)

// Kind is a kind of event: its name, and how it is logged.
type Kind struct {
	Name    string
	Level   slog.Level
	message string
}

// usual reports whether the event is part of a healthy run.
func (k *Kind) usual() bool { return k.Level < slog.LevelInfo }

// byName has all kinds of events. It does not change after the package is initialized.
var byName = map[string]*Kind{}

func define(name string, level slog.Level, message string) *Kind {
	byName[name] = &Kind{name, level, message}
	return byName[name]
}

// Kinds returns all kinds of events, in no particular order.
func Kinds() iter.Seq[*Kind] { return maps.Values(byName) }

// KindOf returns the kind with this name, or nil.
func KindOf(name string) *Kind { return byName[name] }

// The events of a runtime; package runtime documents them. The events of a healthy run are logged below Info, except for denied access:
// while an application is being written, a denial is often a mistake in its policy, and the log has few entries about it.
var (
	PassEnded             = define("activation.pass_ended", slog.LevelDebug, "an actor takes no further message for now")
	ActivationLost        = define("activation.lost", slog.LevelWarn, "an activation was lost")
	ActivationFailed      = define("activation.failed", slog.LevelWarn, "an actor could not be activated here")
	ActivationReleased    = define("activation.released", slog.LevelDebug, "the state of an idle actor was dropped from memory")
	ActivationUnreleased  = define("activation.unreleased", slog.LevelWarn, "a lease could not be released, so its actor waits until it expires")
	HookFailed            = define("activation.hook_failed", slog.LevelWarn, "a deactivation hook failed")
	ActorDestroyed        = define("actor.destroyed", slog.LevelDebug, "an actor was destroyed")
	ActorExpired          = define("actor.expired", slog.LevelDebug, "an actor expired")
	ActorPaused           = define("actor.paused", slog.LevelInfo, "an actor was paused")
	ActorResumed          = define("actor.resumed", slog.LevelInfo, "an actor was resumed")
	RunStarted            = define("run.started", slog.LevelDebug, "a run of a workflow has begun to wait")
	RunEnded              = define("run.ended", slog.LevelDebug, "a run of a workflow ended")
	RunFailed             = define("run.failed", slog.LevelWarn, "a run of a workflow failed")
	RunBlocked            = define("run.blocked", slog.LevelError, "the code of a run keeps failing, and is tried again until it is corrected")
	RunIncompatible       = define("run.incompatible", slog.LevelWarn, "this build cannot continue a run: keep the older function with HandleVersion")
	RunCompensationFailed = define("run.compensation_failed", slog.LevelError, "a function of OnFailure failed, so the work of a run may not be undone")
	RunAbandoned          = define("run.abandoned", slog.LevelError, "an operator has cancelled a run that has no function of OnFailure, so its work was not undone")
	RunLong               = define("run.long", slog.LevelWarn, "a run has a long history, which every replay reads: let it continue as new")
	RunDiverged           = define("run.diverged", slog.LevelError, "a workflow did something else when its code was executed again")
	MessageEnqueued       = define("message.enqueued", slog.LevelDebug, "a message was stored")
	MessageDuplicate      = define("message.duplicate", slog.LevelDebug, "a message was already stored")
	MessageRefused        = define("message.refused", slog.LevelDebug, "a message was not stored")
	MessageDropped        = define("message.dropped", slog.LevelWarn, "a message was rejected, and no caller receives the rejection")
	PolicyMissing         = define("policy.missing", slog.LevelWarn, "access was denied because this function of actors.Policy is not set")
	RuleMissing           = define("policy.rule_missing", slog.LevelWarn, "access was denied because the policy has no rule for this")
	PolicyRefused         = define("policy.refused", slog.LevelInfo, "access was denied by the policy")
	PolicyPanicked        = define("policy.panicked", slog.LevelError, "access was denied because the policy panicked")
	TurnCompleted         = define("turn.completed", slog.LevelDebug, "a turn committed")
	TurnRejected          = define("turn.rejected", slog.LevelDebug, "a message was rejected")
	TurnRetried           = define("turn.retried", slog.LevelWarn, "a turn failed and is retried")
	TurnFailed            = define("turn.failed", slog.LevelWarn, "a turn failed and is not retried")
	TurnHandedBack        = define("turn.handed_back", slog.LevelDebug, "a message waits for another process")
	DeadLetterWritten     = define("dead_letter.written", slog.LevelWarn, "a message became a dead letter")
	DeadLetterRetried     = define("dead_letter.retried", slog.LevelInfo, "a dead letter is retried")
	EffectCompleted       = define("effect.completed", slog.LevelDebug, "an effect was performed")
	EffectRejected        = define("effect.rejected", slog.LevelDebug, "an effect was rejected")
	EffectRetried         = define("effect.retried", slog.LevelWarn, "an effect failed and is retried")
	EffectFailed          = define("effect.failed", slog.LevelWarn, "an effect failed and is not retried")
	EffectRestarted       = define("effect.restarted", slog.LevelInfo, "a failed effect is tried again")
	EffectHandedBack      = define("effect.handed_back", slog.LevelDebug, "an effect waits for another process")
	EffectUnrecorded      = define("effect.unrecorded", slog.LevelError, "the outcome of an effect could not be written, so it will be repeated")
	EffectUnreported      = define("effect.unreported", slog.LevelError, "the outcome of an effect could not be encoded for its actor")
	EffectHung            = define("effect.hung", slog.LevelError, "an attempt ignores its timeout: make its function return when its context ends")
	QueueThrottled        = define("queue.throttled", slog.LevelDebug, "effects wait for the limits of their queue")
	ActionRan             = define("commit_action.completed", slog.LevelDebug, "a commit action ran")
	ActionRejected        = define("commit_action.rejected", slog.LevelDebug, "a commit action rejected its message")
	ActionFailed          = define("commit_action.failed", slog.LevelDebug, "a commit action failed")
	ReminderFired         = define("reminder.fired", slog.LevelDebug, "a reminder fired")
	SendDelivered         = define("send.delivered", slog.LevelDebug, "a message between actors was delivered")
	BroadcastMade         = define("broadcast.published", slog.LevelDebug, "a broadcast was published")
	BroadcastAdopted      = define("broadcast.taken_over", slog.LevelDebug, "a broadcast of another process was published")
	FlushWritten          = define("flush.written", slog.LevelDebug, "a flush was written")
	FlushRetried          = define("flush.retried", slog.LevelDebug, "a flush waits for the database")
	FlushFailed           = define("flush.failed", slog.LevelWarn, "a flush failed")
	ProcessStarted        = define("process.started", slog.LevelDebug, "the process was registered")
	ProcessStopped        = define("process.stopped", slog.LevelDebug, "the process was unregistered")
	ProcessRecovered      = define("process.recovered", slog.LevelInfo, "recovered the work of dead processes")
	HeartbeatFailed       = define("process.heartbeat_failed", slog.LevelWarn, "the heartbeat failed")
	RetentionPruned       = define("retention.pruned", slog.LevelDebug, "finished messages were deleted")
	SweepDone             = define("sweep.swept", slog.LevelDebug, "the history of destroyed actors was deleted")
	SupervisorRestart     = define("supervisor.restarted", slog.LevelError, "a part of the runtime failed and is restarted")
	PassFailed            = define("supervisor.pass_failed", slog.LevelWarn, "a part of the runtime failed and tries again")
)

// StopReason is why an actor takes no further message for now; package runtime documents the reasons.
type StopReason string

const (
	StopNothingDue StopReason = "nothing_due"
	StopBudget     StopReason = "budget"
	StopRetry      StopReason = "retry"
	StopLeaseLost  StopReason = "lease_lost"
	StopShutdown   StopReason = "shutdown"
	StopAssisted   StopReason = "assisted"
	StopSetup      StopReason = "setup_failed"
)

// Event is a runtime.Event with the text and the stack of the error, which only the log gets.
type Event struct {
	Kind      *Kind
	Type      string
	ActorID   string
	Operation string
	Message   string
	Sequence  int64
	Attempt   int
	Origin    string
	Effect    string
	Action    string
	Part      string
	Policy    string
	Outcome   string
	Count     int
	Messages  int
	Effects   int
	Busy      int
	Took      time.Duration
	Waited    time.Duration
	In        time.Duration

	Failure Failure
}

// Sink receives all events. Several goroutines may call it at the same time.
type Sink interface {
	Event(context.Context, *Event)
}

// attributes returns the fields that are set, without the actor's id.
func (e *Event) attributes() []slog.Attr {
	list := append(make([]slog.Attr, 0, 12), slog.String("event", e.Kind.Name))
	for _, f := range [...]struct{ key, value string }{
		{"type", e.Type}, {"operation", e.Operation}, {"message", e.Message}, {"origin", e.Origin}, {"effect", e.Effect},
		{"action", e.Action}, {"part", e.Part}, {"policy", e.Policy}, {"outcome", e.Outcome}, {"error_kind", e.Failure.Kind},
	} {
		if f.value != "" {
			list = append(list, slog.String(f.key, f.value))
		}
	}
	for _, f := range [...]struct {
		key   string
		value int64
	}{{"sequence", e.Sequence}, {"attempt", int64(e.Attempt)}, {"count", int64(e.Count)}, {"busy", int64(e.Busy)},
		{"messages", int64(e.Messages)}, {"effects", int64(e.Effects)}} {
		if f.value != 0 {
			list = append(list, slog.Int64(f.key, f.value))
		}
	}
	for _, f := range [...]struct {
		key   string
		value time.Duration
	}{{"took", e.Took}, {"waited", e.Waited}, {"in", e.In}} {
		if f.value != 0 {
			list = append(list, slog.Duration(f.key, f.value))
		}
	}
	if e.Failure.Text != "" {
		list = append(list, slog.String("error", e.Failure.Text))
	}
	if e.Failure.Stack != "" {
		list = append(list, slog.String("stack", e.Failure.Stack))
	}
	return list
}

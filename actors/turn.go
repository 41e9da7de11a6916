package actors

import (
	"context"
	"encoding/json"
	"fmt"
	"time"
)

// Turn is the handling of one message by an actor of state S. It is valid until the handler returns.
type Turn[S any] struct {
	x   *Execution
	typ *Type[S]
}

// AnyTurn is a Turn of any state.
type AnyTurn interface{ execution() *Execution }

func (t *Turn[S]) execution() *Execution { return t.x }

// Context ends when the lease is lost (cause ErrLostActivation) or the shutdown limit is reached (ErrShutdown). It does not
// end with the caller's context. Ask, Tell and Destroy refuse it and contexts derived from it.
func (t *Turn[S]) Context() context.Context { return t.x.Context }

// Now is the database's time when the message was claimed.
func (t *Turn[S]) Now() time.Time { return t.x.Now }

// ID is the actor's id.
func (t *Turn[S]) ID() string { return t.x.ActorID }

// Self is the reference to the actor.
func (t *Turn[S]) Self() Ref[S] { return t.typ.Ref(t.x.ActorID) }

// MessageID is the id of the message.
func (t *Turn[S]) MessageID() string { return t.x.MessageID }

// Sequence is the message's place in the actor's mailbox, from 1 without gaps.
func (t *Turn[S]) Sequence() int64 { return t.x.Sequence }

// Attempt is 1 at the first try.
func (t *Turn[S]) Attempt() int { return t.x.Attempt }

// Execution has a turn's two sides: the handler's inputs and the work that it staged. It is for the runtime.
type Execution struct {
	Context    context.Context
	Now        time.Time
	ActorID    string
	MessageID  string
	Sequence   int64
	Attempt    int
	Caller     json.RawMessage // the step of a run that waits for the end of the message, or nil
	Priority   Priority        // of the message
	Payload    int             // limit of staged arguments in bytes; zero is MaxPayloadBytes
	StateBytes int             // limit of the state while a run goes on; zero is 64 MiB
	// ReadReminders reads the actor's stored schedule.
	ReadReminders func(ctx context.Context) ([]Reminder, error)
	// Alarms is called if ReadReminders is nil.
	//
	// Deprecated: Use ReadReminders.
	Alarms func(ctx context.Context) ([]Reminder, error)

	Enqueued      time.Time      // when the message was stored, on the database's clock
	StoredEffects []StoredEffect // those of JobState.Effects that still exist, if the actor is that of a job's key

	Build string     // of the program; a run that was replayed by the same build must do the same
	Run   *ActiveRun // the actor's unfinished run, or nil; also one that the turn has started
	// LatestRun reads the workflow and the status of the actor's latest run, "" if it had none. It may be nil.
	LatestRun func(ctx context.Context) (workflow string, status RunStatus, err error)

	Sends     []Call
	Effects   []EffectIntent
	Reminders []ReminderIntent
	Actions   []ActionIntent
	RunTurn   *RunTurn // what the run did, or nil if it did nothing
	// ContinuesRun reports that the handler has succeeded, and that code of a run from an earlier turn was executed after it.
	ContinuesRun bool
	// HandlerActions is how many of Actions the handler has staged, if ContinuesRun is set. The run has staged the others.
	HandlerActions int
	// DroppedEffects are ids of effects of a run that has ended, or of a job that was replaced. Those that no process performs yet are removed.
	DroppedEffects []string
	// CancelledEffects are effects of a run that was cancelled or has failed. Those that no process performs yet are removed, and the run gets the messages.
	CancelledEffects []CancelledEffect

	stored []Reminder
	read   bool
	err    error
}

// CancelledEffect is an effect, and the message that reports its removal to the run. It is for the runtime.
type CancelledEffect struct {
	ID      string
	Message Call
}

// EffectIntent is a staged effect. It is for the runtime.
type EffectIntent struct {
	Name        string
	Arguments   json.RawMessage
	Done        string
	Failed      string
	MaxAttempts int    // 0 for the default
	ID          string // of a step of a run, or "" for a new one

	Queue     string // or "" for none
	Partition string
	Priority  Priority
	Weight    int

	WaitingSince time.Time // see store.Effect
}

// ReminderIntent is a staged reminder, or the removal of one. It is for the runtime.
type ReminderIntent struct {
	Operation string
	Key       string
	Arguments json.RawMessage
	When      When
	Interval  time.Duration
	CatchUp   CatchUpPolicy
	Cancel    bool
}

func (r *ReminderIntent) check() error {
	if r.Key != "" {
		if err := CheckKey("reminder key", r.Key); err != nil {
			return err
		}
	}
	if r.Interval != 0 && r.Interval < time.Millisecond {
		return Permanent(fmt.Errorf("reminder %s: an interval of %v is below a millisecond", r.Operation, r.Interval))
	}
	if r.CatchUp != Latest && r.CatchUp != All {
		return Permanent(fmt.Errorf("reminder %s: unknown catch-up policy %q", r.Operation, r.CatchUp))
	}
	if r.Interval != 0 && r.When.calendar != "" {
		return Permanent(fmt.Errorf("reminder %s: Daily and Cron repeat without Every", r.Operation))
	}
	return r.When.check()
}

// Staged reports whether anything was staged.
func (x *Execution) Staged() bool {
	return len(x.Sends)+len(x.Effects)+len(x.Reminders)+len(x.Actions) > 0 || x.err != nil
}

// Err is the first mistake made while staging; it fails the turn.
func (x *Execution) Err() error { return x.err }

func (x *Execution) stage(err error, add func()) {
	if err != nil {
		if x.err == nil {
			x.err = err
		}
		return
	}
	add()
}

func (x *Execution) payloadLimit() int {
	if x.Payload == 0 {
		return MaxPayloadBytes
	}
	return x.Payload
}

// findReminder returns the reminder with this operation and key as the turn's commit would leave it.
func (x *Execution) findReminder(operation, key string) (Reminder, bool, error) {
	for i := len(x.Reminders) - 1; i >= 0; i-- {
		if r := x.Reminders[i]; r.Operation == operation && r.Key == key {
			if r.Cancel {
				return Reminder{}, false, nil
			}
			return Reminder{operation, key, r.When.From(x.Now), r.Interval, r.When.calendar, r.CatchUp}, true, nil
		}
	}
	if read := x.reminderReader(); !x.read && read != nil {
		stored, err := read(x.Context)
		if err != nil {
			return Reminder{}, false, fmt.Errorf("read own schedule: %w", err)
		}
		x.stored, x.read = stored, true
	}
	for _, a := range x.stored {
		if a.Operation == operation && a.Key == key {
			return a, true, nil
		}
	}
	return Reminder{}, false, nil
}

type turnKey struct{}

// WithTurn marks a ctx as an actor's turn; an engine puts the result into Execution.Context. It is for the runtime.
func WithTurn(ctx context.Context) context.Context { return context.WithValue(ctx, turnKey{}, true) }

// InTurn reports whether ctx is, or derives from, a turn's. It is for the runtime.
func InTurn(ctx context.Context) bool { return ctx.Value(turnKey{}) != nil }

type transactionKey struct{}

// WithTransaction marks a ctx as inside a transaction that a store handed out; every call except TellTx refuses it. It is for the runtime.
func WithTransaction(ctx context.Context) context.Context {
	return context.WithValue(ctx, transactionKey{}, true)
}

// InTransaction reports whether ctx is, or derives from, one of WithTransaction. It is for the runtime.
func InTransaction(ctx context.Context) bool { return ctx.Value(transactionKey{}) != nil }

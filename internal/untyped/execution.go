package untyped

import (
	"context"
	"encoding/json"
	"fmt"
	"time"
)

// MaxPayloadBytes bounds a message's arguments unless the runtime sets another limit.
const MaxPayloadBytes = 1 << 20

// Execution has a turn's two sides: the handler's inputs and the work that it staged.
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

	Enqueued      time.Time      // when the message was stored, on the database's clock
	StoredEffects []StoredEffect // those of JobState.Effects that still exist, if the actor is that of a job's key

	Build string    // of the program; a run that was replayed by the same build must do the same
	Run   ActiveRun // the actor's unfinished run, or nil; also one that the turn has started
	// LatestRun reads the workflow and the status of the actor's latest run, "" if it had none. It may be nil.
	LatestRun func(ctx context.Context) (workflow string, status RunStatus, err error)

	Sends     []Call
	Effects   []EffectIntent
	Reminders []ReminderIntent
	Actions   []ActionIntent
	RunTurn   *RunTurn // what the run did, or nil if it did nothing
	// ContinuesRun reports that the handler has succeeded, and that code of a run from an earlier turn was executed after it.
	ContinuesRun bool
	// HandlerActions is how many of Actions the handler has staged, if there is a Run. The run has staged the others.
	HandlerActions int
	// DroppedEffects are ids of effects of a run that has ended, or of a job that was replaced. Those that no process performs yet are removed.
	DroppedEffects []string
	// CancelledEffects are effects of a run that was cancelled or has failed. Those that no process performs yet are removed, and the run gets the messages.
	CancelledEffects []CancelledEffect

	stored []Reminder
	read   bool
	err    error
}

// CancelledEffect is an effect, and the message that reports its removal to the run.
type CancelledEffect struct {
	ID      string
	Message Call
}

// EffectIntent is a staged effect.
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

// ReminderIntent is a staged reminder, or the removal of one.
type ReminderIntent struct {
	Operation string
	Key       string
	Arguments json.RawMessage
	When      When
	Interval  time.Duration
	CatchUp   CatchUpPolicy
	Cancel    bool
}

// Staged reports whether anything was staged.
func (x *Execution) Staged() bool {
	return len(x.Sends)+len(x.Effects)+len(x.Reminders)+len(x.Actions) > 0 || x.err != nil
}

// Err is the first mistake made while staging; it fails the turn.
func (x *Execution) Err() error { return x.err }

// Stage calls add, unless err is a mistake, which then fails the turn.
func (x *Execution) Stage(err error, add func()) {
	if err != nil {
		if x.err == nil {
			x.err = err
		}
		return
	}
	add()
}

// PayloadLimit returns the limit of staged arguments in bytes.
func (x *Execution) PayloadLimit() int {
	if x.Payload == 0 {
		return MaxPayloadBytes
	}
	return x.Payload
}

// FindReminder returns the reminder with this operation and key as the turn's commit would leave it.
func (x *Execution) FindReminder(operation, key string) (Reminder, bool, error) {
	for i := len(x.Reminders) - 1; i >= 0; i-- {
		if r := x.Reminders[i]; r.Operation == operation && r.Key == key {
			if r.Cancel {
				return Reminder{}, false, nil
			}
			return Reminder{operation, key, r.When.From(x.Now), r.Interval, r.When.calendar, r.CatchUp}, true, nil
		}
	}
	if !x.read && x.ReadReminders != nil {
		stored, err := x.ReadReminders(x.Context)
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

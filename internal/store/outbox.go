package store

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Effect is a row of the effect outbox.
type Effect struct {
	ID          string
	Name        string
	Arguments   json.RawMessage
	Done        string
	Failed      string
	MaxAttempts int
	Meta        json.RawMessage

	// Queue is the one that limits when the effect starts. An effect without limits is in a queue of its own name, which "" stands for.
	Queue     string
	Partition string // PartitionKey of the effect, or "" if there are no limits
	Priority  int    // as of a Message; 0 if there are no limits
	Weight    int

	// WaitingSince, if it is set and has passed, is stored as the due time. The effect then starts before those that became due later (J8).
	WaitingSince time.Time

	// Owner, if not "", is the process that performs the effect as soon as its turn is committed. The commit claims it for that
	// process and counts the attempt, as ClaimEffects does.
	Owner string
	Lease time.Duration

	// Filled in by ClaimEffects.
	Instance string
	Type     string
	ActorID  string
	Attempt  int // counts all attempts, also those before an operator retried the effect
	Before   int // how many those were; 0 if no operator did
}

// Tries returns how many of its MaxAttempts the effect has used.
func (e *Effect) Tries() int { return e.Attempt - e.Before }

// Withdrawn reports whether the effect's run has cancelled or dropped it during an earlier attempt. The store then sets MaxAttempts to 0.
// The process that claims the effect must end it without performing it.
func (e *Effect) Withdrawn() bool { return e.MaxAttempts == 0 }

// FailedEffect is an effect that was given up.
type FailedEffect struct {
	Effect
	FailedAt  time.Time
	ErrorKind string
	ErrorText string
}

// EffectProgress is the status of an effect that is pending or was given up.
type EffectProgress struct {
	ID        string
	Attempts  int       // with the one in progress
	DueAt     time.Time // of the next attempt; zero while a process makes one, or if there is none
	ErrorKind string    // of the last attempt that failed
	ErrorText string
	Arguments json.RawMessage
}

// EffectOutcome ends an attempt at an effect (G23, G26), or reports its progress (N2).
type EffectOutcome struct {
	ID        string
	Instance  string // to which the effect belongs
	Owner     string // that performs it; "" for an effect that no process has claimed, whatever its Attempt
	Attempt   int
	Retry     time.Duration // with Again
	Again     bool          // another attempt after Retry
	Uncount   bool          // with Again: the attempt does not count (shutdown, or actors.RetryAfter)
	Success   bool
	Rejected  bool // the executor refused, which is as final as a success; without Success, Rejected and Again the effect is given up
	Result    json.RawMessage
	ErrorKind string
	ErrorText string
	// Message reports the outcome to the actor, or is nil. It is enqueued in the same transaction, however full the mailbox is. With
	// Again it is not used.
	Message *Enqueue
	// Continues leaves the effect as it is: only Message is enqueued, if the attempt is still the current one.
	Continues bool

	// Outcome is Missing if the actor was destroyed, or the effect has another owner or attempt now. It is Withdrawn for Continues, and for Again
	// with a positive Retry, if the effect's run has cancelled or dropped it.
	Outcome Outcome
	Err     error // for Refused
}

// EndedEffects returns the ends of effects in a flush: its own and those of its commits.
func (f *Flush) EndedEffects() []*EffectOutcome {
	all := f.Effects
	for _, c := range f.Commits {
		if len(c.CancelledEffects) > 0 {
			all = append(all[:len(all):len(all)], c.CancelledEffects...)
		}
	}
	return all
}

// Messages returns the enqueues of a flush: its own and those that report the outcomes of effects.
func (f *Flush) Messages() []*Enqueue {
	all := f.Enqueues
	for _, o := range f.EndedEffects() {
		if o.Message != nil && !o.Again {
			all = append(all[:len(all):len(all)], o.Message)
		}
	}
	return all
}

// Reminder is a change of the reminders of the committing instance, in call order.
type Reminder struct {
	Operation string
	Key       string
	Arguments json.RawMessage
	When      actors.When
	Interval  time.Duration
	CatchUp   actors.CatchUpPolicy
	Cancel    bool
}

// Send is a row of the actor-to-actor outbox.
type Send struct {
	ID           string // becomes the message's id
	To           Key
	Message      Message // Operation, Arguments, IdempotencyKey, Fingerprint, MaxAttempts, Meta
	When         actors.When
	DeliverAfter time.Duration // until it is moved into the mailbox
}

// Broadcast describes what a commit changed (G27).
type Broadcast = untyped.Broadcast

// RetryAfter returns how long an outbox row waits after a failed try: backoff, doubled for each of the failed tries before it,
// up to a minute.
func RetryAfter(backoff time.Duration, tries int) time.Duration {
	backoff = max(backoff, time.Millisecond)
	return min(backoff<<min(max(tries, 0), 16), max(backoff, time.Minute))
}

// RefusedRow is a row that the database refused to process.
type RefusedRow struct {
	Row string        // identifies the row without revealing its content
	In  time.Duration // until it is tried again
	Err error
}

func (r *RefusedRow) Error() string { return fmt.Sprintf("%s: %v", r.Row, r.Err) }
func (r *RefusedRow) Unwrap() error { return r.Err }

// RefusedRows is the error of a Store method that processed all rows except these. Its other results are valid.
type RefusedRows []*RefusedRow

func (r RefusedRows) Error() string {
	texts := []string{fmt.Sprintf("the database refused %d rows", len(r))}
	for _, row := range r {
		texts = append(texts, row.Error())
	}
	return strings.Join(texts, "; ")
}

// OrNil returns the rows as an error, or nil if there are none.
func (r RefusedRows) OrNil() error {
	if len(r) == 0 {
		return nil
	}
	return r
}

// Package store is the contract that a database keeps for the runtime: a handful of verbs, each over a slice, each
// item with an outcome of its own. It is the one wide seam of the project and may change with any release;
// applications use the driver packages below it only to open one.
//
// # Vocabulary
//
// An instance is one incarnation of an actor: its row has the state, the lease and the next sequence. Its id is never
// reused. A message is a row of history from the moment it is enqueued; what is live of a mailbox is the range of
// sequences [Head, Next) of its instance. Messages are processed in strict order, so only the head can ever run: the
// ready table holds one narrow row for each mailbox whose head waits, the claimed table one for each mailbox whose
// head is being processed. Completed history is in neither.
//
// A lease lets one process run the messages of an actor for a time. It begins with a claim. A fence (instance, owner process, token,
// generation) identifies one lease. Every write of a turn carries a fence. If the fence does not match, or the lease has expired by the
// database's clock, nothing is written. An activation is the actor in a process's memory. It can outlive its leases.
//
// # Concurrency
//
// A Store is safe for concurrent use. Every verb is one transaction, or says otherwise.
//
// # Errors
//
// An item's Outcome says what became of that item. A verb's error is about all of it: nothing was written, unless it
// wraps ErrUnclear. Drivers translate their own errors: what is worth a retry wraps ErrTransient.
package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

var (
	// ErrTransient is a failure that may pass: busy, deadlock, connection refused.
	ErrTransient = errors.New("transient database failure")
	// ErrUnclear is a commit whose answer was lost: it may or may not have happened. Where the error wraps ErrTransient
	// or ErrNotWritable too, another call with the same *Flush finds out.
	ErrUnclear = errors.New("the outcome of the commit is unknown")
	// ErrNotWritable is a database that answers but does not take writes now.
	ErrNotWritable = errors.New("the database is not writable")
	// ErrSchemaTooNew is a database installed by a newer build.
	ErrSchemaTooNew = errors.New("the schema is newer than this build")
)

// Outcome is what became of one item of a verb.
type Outcome string

const (
	// Done: written.
	Done Outcome = "done"
	// Fenced: the fence did not match or the lease had expired; nothing was written.
	Fenced Outcome = "fenced"
	// Busy: another session holds a row that it needs; nothing was written, try again.
	Busy Outcome = "busy"
	// Duplicate: the idempotency key, or the message id itself, was stored before; the item holds that message.
	Duplicate Outcome = "duplicate"
	// Conflict: the idempotency key was used with another operation or other arguments.
	Conflict Outcome = "conflict"
	// Full: the mailbox has reached the cap.
	Full Outcome = "full"
	// Missing: the row that it addresses is not there (any more).
	Missing Outcome = "missing"
	// Failed: its action failed, and nothing was written; Err is the action's own error.
	Failed Outcome = "failed"
	// Refused: the database refused this item for a reason that is not transient; Err says why.
	Refused Outcome = "refused"
)

// Key addresses an actor.
type Key = actors.Address

// Fence identifies one lease.
type Fence struct {
	Instance   string
	Owner      string // process id
	Token      string // unique to the lease
	Generation int64
}

// Message is a stored message.
type Message struct {
	ID             string
	Instance       string
	Type           string
	ActorID        string
	Sequence       int64
	Operation      string
	Arguments      json.RawMessage
	Origin         Origin
	IdempotencyKey string // "" where there is none
	Fingerprint    string // of operation and canonical arguments; "" where there is no key
	Attempts       int
	MaxAttempts    int
	EnqueuedAt     time.Time
	AvailableAt    time.Time
	FinishedAt     time.Time // zero while live
	Status         Status
	Result         json.RawMessage // of a completed one
	Rejection      json.RawMessage // of a rejected one: an encoded actors.Rejected
	ErrorKind      string          // of the last failed attempt
	Meta           json.RawMessage // trace parent and the like; nil where there is none
	Caller         json.RawMessage // the step of a run that waits for the end, for actors.Answer; nil if none does
	Priority       int             // negative before 0, positive after it
}

// AvailableFrom returns from when a message can run, if the clock shows now; both are in microseconds since the epoch. A message that was not
// delayed can run at once, even if the clock was set back since it was stored.
func (m *Message) AvailableFrom(now int64) int64 {
	if !m.AvailableAt.After(m.EnqueuedAt) {
		return now
	}
	return m.AvailableAt.UnixMicro()
}

// Origin says how a message came in.
type Origin string

const (
	FromClient   Origin = "client"
	FromActor    Origin = "actor"
	FromReminder Origin = "reminder"
	FromEffect   Origin = "effect"
	FromOperator Origin = "operator"
)

// Status is a message's state.
type Status string

const (
	Live      Status = "live"
	Completed Status = "completed"
	Rejected  Status = "rejected"
	Dead      Status = "dead"
)

// Turn is a claimed message with its attempt already counted.
type Turn struct {
	Fence
	Message
	ClaimedAt  time.Time // database time of the claim
	LeaseUntil time.Time // until when the lease holds, by the database's clock
}

// ClaimedActor is an actor whose first waiting message was claimed, with its state.
type ClaimedActor struct {
	Turn
	Snapshot actors.Snapshot
	// Cached reports that Enqueue.Cached is the actor's state, so Snapshot has no State.
	Cached bool
	// History is the id of the last message in the history of the actor's unfinished run, or "" if there is none.
	History string
}

// Claim asks for a mailbox's head and for the lease under which it is processed. The lease ends with the last message that is claimed
// under it, so an idle actor has none and any process can claim its next message.
type Claim struct {
	Owner string        // process id
	Token string        // new for each claim
	Lease time.Duration // how long it holds
}

// Enqueue is one message on its way into a mailbox (G1, G2, G3). The instance is made if missing.
type Enqueue struct {
	// Message's ID, Type, ActorID, Operation, Arguments, Origin, IdempotencyKey, Fingerprint, MaxAttempts and Meta
	// are the caller's; the store fills in the rest.
	Message Message
	When    actors.When
	Cap     int // refuse with Full where the mailbox has this many unfinished; 0 is no cap
	// Claim, if not nil, also claims the message in the same transaction, if it is due and nothing is queued before it. Cached, if not
	// nil, names the state that the claimer has in memory. If it is still the actor's, it is not read again.
	Claim  *Claim
	Cached *actors.Stamp

	Outcome Outcome
	Head    bool          // it is its mailbox's head and waits to be claimed: a process should scan when it is due
	Depth   int           // for Full
	Differs string        // for Conflict: "operation" or "arguments"
	Claimed *ClaimedActor // if it was claimed
	Err     error         // for Refused
}

// Commit ends one turn in success or rejection (G7, G12).
type Commit struct {
	Fence    Fence
	Message  string // the claimed message's id
	Sequence int64

	Status    Status          // Completed or Rejected
	Result    json.RawMessage // for Completed
	Rejection json.RawMessage // for Rejected

	// State is nil where the turn committed none (a query, a rejection, an unchanged state); otherwise the revision
	// becomes Sequence. A first commit always stores state.
	State   json.RawMessage
	Version int
	Journal *JournalChange // with State, if the actor's type has a journal

	Effects   []Effect
	Reminders []Reminder
	Sends     []Send
	Broadcast *Broadcast

	Run            *RunChange // what the turn did with the actor's run, or nil
	DroppedEffects []string   // ids of effects that are removed if no process has claimed them
	// CancelledEffects end effects that no process has claimed: their Owner is "". Others go on.
	CancelledEffects []*EffectOutcome

	// Action, if not nil, is application code that runs inside the transaction, once the fence was found to hold, and
	// whose writes commit with the turn or not at all. Such a commit is alone in its flush. The action is given a
	// transaction as the driver's Tx makes it, which it cannot end, and a ctx with the mark of actors.WithTransaction
	// that ends with the driver's WriteLimit. It does not panic. It may run again where the transaction has to.
	Action func(ctx context.Context, tx actors.Tx) error

	// ClaimNext asks to claim the actor's next due message in the same transaction, under the same lease. Without it, or if none is
	// due, the lease ends, and the next message waits behind those of other actors.
	ClaimNext bool

	Outcome  Outcome
	NextTurn *Turn     // the next message, if ClaimNext is set and one was due
	NextDue  time.Time // when the waiting message is due; zero if NextTurn is set, none waits or the actor is paused
	Err      error
}

// Failure records a failed attempt (G16): a retry after Backoff, or for good a dead letter.
type Failure struct {
	Fence    Fence
	Message  string
	Sequence int64

	Final     bool // dead letter now; the next message may run
	Backoff   time.Duration
	ErrorKind string // Go type or "panic"
	ErrorText string // cleaned, bounded
	Stack     string

	// ClaimNext is as in Commit, for a final failure. A retry ends the lease.
	ClaimNext bool

	Outcome  Outcome
	NextTurn *Turn
	NextDue  time.Time
	Err      error
}

// Release gives a claimed message back to its mailbox and ends the lease (G10, G31).
type Release struct {
	Fence Fence
	// Tried is the id of the message whose handler ran. Its attempt counts. Any other message gets the attempt back that its claim counted.
	Tried string

	Outcome Outcome
}

// Renewal extends leases (G9).
type Renewal struct {
	Fence Fence
	Lease time.Duration

	Outcome Outcome
	Until   time.Time
}

// Flush is one group commit: all its parts in one transaction (or a fixed number of round trips), in the order of the
// fields but for Delivered, which comes first (a broadcast that was handed on is not absorbed by the next); later items
// see earlier ones. An item that the database refuses does not hurt its neighbours.
type Flush struct {
	Commits  []*Commit
	Failures []*Failure
	Releases []*Release
	Renewals []*Renewal
	Effects  []*EffectOutcome // ends of attempts
	Enqueues []*Enqueue
	Scans    []*Scan
	// Delivered are ids of broadcast rows that were handed on.
	Delivered []string
}

// Empty says whether there is nothing to do.
func (f *Flush) Empty() bool {
	return len(f.Scans)+len(f.Delivered) == 0 && f.OnlyScans()
}

// OnlyScans reports whether the flush has no items but scans and delivered broadcasts.
func (f *Flush) OnlyScans() bool {
	return len(f.Commits)+len(f.Failures)+len(f.Releases)+len(f.Renewals)+len(f.Effects)+len(f.Enqueues) == 0
}

// Scan claims up to Limit instances whose head is due and that no process has claimed, in pick order (priority,
// longest wait; G4, G5, G6, G32). Each gets a lease with a generation one higher and a token made of Claim.Token, "-" and the instance's
// index in the scan. A message whose attempts are used up is made a dead letter instead of being claimed (G16), and the actor's next
// one is looked at.
type Scan struct {
	Claim   Claim
	Types   []string // only these
	Skip    []string // not these instances
	Only    string   // if not "", just this instance
	Limit   int
	Claimed []*ClaimedActor
	Dead    []DeadLetter // heads that had no attempt left
}

// OwnerLost is the error kind of what was given up because its process died at the last attempt.
const OwnerLost = "owner lost"

// DeadLetter is a message that was given up.
type DeadLetter struct {
	ID          string
	Message     Message
	ErrorKind   string
	ErrorText   string
	FailedAt    time.Time
	Replacement string // id of the message that a retry made, or ""
}

// Process is a row of the process registry.
type Process struct {
	ID        string
	Kind      string
	Host      string
	PID       int
	Metadata  json.RawMessage
	StartedAt time.Time
	BeatAt    time.Time
	State     string    // "running", "draining", "stopped"
	StoppedAt time.Time // zero while it has not
}

// Recovered lists what a recovery released.
type Recovered struct {
	Processes  []string // found dead
	Messages   int
	Effects    int
	Broadcasts int
	Dead       []DeadLetter // messages that had no attempt left (OwnerLost)
	Refused    RefusedRows  // claims that the database did not let go; they are tried again
	Watched    bool         // another process is watching: see Reports
}

// RecoveryRetry is how long a claim is left alone that the database refused to release.
const RecoveryRetry = time.Minute

// Add adds what another transaction released.
func (r *Recovered) Add(more *Recovered) {
	r.Processes = append(r.Processes, more.Processes...)
	r.Messages += more.Messages
	r.Effects += more.Effects
	r.Broadcasts += more.Broadcasts
	r.Dead = append(r.Dead, more.Dead...)
	r.Refused = append(r.Refused, more.Refused...)
}

// LeftBehind reports actors that a Leave did not release, because other transactions kept them locked.
type LeftBehind struct{ Actors int }

func (e *LeftBehind) Error() string {
	return fmt.Sprintf("actors that other transactions kept locked and that are left to their leases: %d", e.Actors)
}

// Destroyed says what a Destroy removed.
type Destroyed struct {
	Existed  bool
	Instance string
}

// Due says when the earliest work of each kind can be taken; zero where there is none. It counts only the types named.
type Due struct {
	Now       time.Time
	Messages  time.Time
	Effects   time.Time
	Reminders time.Time
	Sends     time.Time
}

// Store is what a database does for a runtime.
type Store interface {
	AuditLog
	Letters
	Backlogs
	Tables

	// Dialect names the driver: "sqlite", "postgres", "mysql".
	Dialect() string
	// Now is the database's clock.
	Now(ctx context.Context) (time.Time, error)
	// Changes is a number that grows after another process committed, or -1 where the database cannot say cheaply.
	Changes(ctx context.Context) (int64, error)

	// Register writes the process's row and takes its lock, if the database has one (G31). Beat renews the row, and
	// returns Missing if the row was deleted. Leave releases everything that the process still owns and marks it
	// stopped. If other transactions keep some of it locked, it does the rest and the error is a *LeftBehind.
	Register(ctx context.Context, p Process) error
	Beat(ctx context.Context, id, state string) (Outcome, error)
	Leave(ctx context.Context, id string) (Recovered, error)
	Processes(ctx context.Context) ([]Process, error)
	// Recover releases what dead processes own: those whose lock is free, or whose beat is older than stale. It also
	// releases claims whose lease has expired. Work of a live process whose lease still holds stays (D12, D14). Processes stopped for
	// longer than retain are forgotten. A claim that the database refuses to release does not keep the others.
	Recover(ctx context.Context, self string, stale, retain time.Duration) (Recovered, error)

	Reports

	// Claims returns the fences under which a process has claimed messages.
	Claims(ctx context.Context, owner string) ([]Fence, error)

	// Flush is the group commit. On an error that is not transient the driver has already split the batch until the
	// refused item stood alone: every item has an outcome, and the error is for what could not be told apart.
	Flush(ctx context.Context, f *Flush) error

	// EnqueueTx is one enqueue inside an application's transaction, without a claim (TellTx).
	EnqueueTx(ctx context.Context, tx actors.Tx, e *Enqueue) error

	// Snapshots reads the committed state of each actor, in the order of keys and in one round trip for up to 1,000 of them.
	// The snapshot of a missing actor is zero.
	Snapshots(ctx context.Context, keys []Key) ([]actors.Snapshot, error)
	// Stamps reads, for each key, the stamp of the last broadcast (instance, broadcast revision, id of its message) and
	// the revision of the state.
	Stamps(ctx context.Context, keys []Key) ([]actors.Progress, error)

	// Revoke writes what was revoked under the next position, and forgets what is older than keep. Positions are
	// committed in their order and without gaps, and the newest row stays: who reads one knows all before it.
	Revoke(ctx context.Context, r actors.Revoked, keep time.Duration) error
	// Revocations reads up to limit of those after a position, in order, and the newest position that it saw, which lies
	// before after where the database was taken back; 0 where there never was one.
	Revocations(ctx context.Context, after int64, limit int) (list []actors.Revoked, newest int64, err error)

	Presence

	// History reads the turns of a run in their order, by the last of them (Activation.History).
	History(ctx context.Context, last string) ([]actors.HistoryTurn, error)
	// LatestRun reads the latest run of an actor; Missing if it had none.
	LatestRun(ctx context.Context, k Key) (Run, Outcome, error)
	// Runs lists runs without their results.
	Runs(ctx context.Context, p RunPage) ([]Run, error)

	// Terminate ends the unfinished run of an actor without its code, and deletes its timers and the effects that no process has claimed (F24). It returns
	// the id of the run; Missing if there is none.
	Terminate(ctx context.Context, k Key) (run string, o Outcome, err error)

	// RetryRun makes a message due now that continues the actor's run and waits for another attempt; Missing if there is none.
	RetryRun(ctx context.Context, k Key) (Outcome, error)

	Inspector
	JournalStore

	// Message reads a message by id; Missing where there is none, or its instance is gone. Waiting says what a live
	// one waits for, in the words of actors.AskTimeout.
	Message(ctx context.Context, id string) (m Message, waiting string, o Outcome, err error)
	// RemindersOf reads an instance's reminders.
	RemindersOf(ctx context.Context, instance string) ([]actors.Reminder, error)

	// Destroy removes the instance and all that can act or be addressed (G28), and answers whether it existed. Its
	// history becomes unreachable at once and is deleted by Sweep.
	Destroy(ctx context.Context, k Key) (Destroyed, error)
	// Sweep deletes up to limit rows of the history of destroyed instances and says how many.
	Sweep(ctx context.Context, limit int) (int, error)

	// Deliver moves up to limit staged sends into their mailboxes, in order for each source and target, exactly once
	// (D48). It returns what was enqueued. A send that its target does not take is tried again after RetryAfter; those
	// behind it, of the same source to the same target, are not due until it is delivered. If the error is RefusedRows,
	// everything else was done.
	Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]Message, error)
	// FireReminders enqueues up to limit due occurrences, each with the reminder's advance in one transaction (G25). One that
	// its mailbox does not take is tried again after RetryAfter. If the error is RefusedRows, everything else was done.
	FireReminders(ctx context.Context, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]Message, error)

	// ClaimEffects takes up to slots[queue] due effects of each queue without limits, longest due first, and counts the attempt. How many
	// effects of other queues are due changes neither what it finds nor what that costs. An effect is the owner's until it is
	// finished, or the owner is found dead, or lease has passed without renewal. One whose process died in its last attempt
	// comes back with more Tries than MaxAttempts: it is to be finished as failed, not performed.
	ClaimEffects(ctx context.Context, owner string, slots map[string]int, lease time.Duration) ([]Effect, error)
	RenewEffects(ctx context.Context, owner string, ids []string, lease time.Duration) error

	// ClaimQueue takes due effects of a queue with limits, in one transaction that excludes other claims from it. StopPartition lets no effect of a
	// partition start for a while. ForgetLimits deletes up to limit rows that limit nothing any more.
	ClaimQueue(ctx context.Context, q *QueueClaim) error
	StopPartition(ctx context.Context, queue, partition string, d time.Duration) error
	ForgetLimits(ctx context.Context, limit int) (int, error)
	// FailedEffects reads up to limit effects that were given up, of one name or, if name is "", of all: those that follow
	// (failed, id), oldest first. A zero time is the beginning.
	FailedEffects(ctx context.Context, name string, failed time.Time, id string, limit int) ([]FailedEffect, error)
	// Effects reads how far the effects with these ids have come, in any order. Those that have succeeded or were rejected are not there any more.
	Effects(ctx context.Context, ids []string) ([]EffectProgress, error)
	// RetryEffect makes an effect that was given up due now, with its id and all its attempts (G23). It returns Duplicate if
	// the effect is pending, and Missing if there is none. Of the Effect it returns only what names it and its actor.
	RetryEffect(ctx context.Context, id string) (Effect, Outcome, error)

	// TakeBroadcasts takes over up to limit rows whose process did not hand them on within age, for owner to do so.
	TakeBroadcasts(ctx context.Context, owner string, age time.Duration, limit int) ([]Broadcast, error)

	// ClockSetBack makes due at once what was due when the database's clock last showed before, since when it was set back.
	ClockSetBack(ctx context.Context, before time.Time) error

	// Due says when the earliest work can be taken.
	Due(ctx context.Context, types, effects []string) (Due, error)

	// DeadLetters reads the newest given-up messages; Retry makes one a new message at its mailbox's tail, once
	// (G17): a second call answers Duplicate with the same message.
	DeadLetters(ctx context.Context, limit int) ([]DeadLetter, error)
	Retry(ctx context.Context, id, newID string, mailboxCap int) (Message, Outcome, error)
	// Pause stops (or resumes) claims of an actor (G30); Missing where it has no row.
	Pause(ctx context.Context, k Key, paused bool) (Outcome, error)

	// Finished reads up to limit messages that finished at least age ago, those that follow after (its At, then its ID),
	// oldest first; a zero after is the beginning. Live messages and dead letters are not among them, whatever their age.
	Finished(ctx context.Context, age time.Duration, after Finished, limit int) ([]Finished, error)
	// Forget deletes messages by id and says how many, in one transaction. It passes over those that are not finished, or
	// that an unfinished effect, send or broadcast needs, as they are then (G34).
	Forget(ctx context.Context, ids []string) (int, error)
	// ForgetEffects deletes up to limit effects that were given up at least age ago.
	ForgetEffects(ctx context.Context, age time.Duration, limit int) (int, error)

	// Instances reads up to limit actors of a type in the order of the bytes of their ids, after the one given, without
	// their states. States reads those of the named actors that there are, in any order, each with its state of the same
	// moment.
	Instances(ctx context.Context, typ, after string, limit int) ([]Instance, error)
	States(ctx context.Context, typ string, ids []string) ([]Instance, error)
	// Expire is Destroy for those of these incarnations (by Instance.ID) that are Quiet and were not used for age, judged
	// under their locks, and answers which those were. One that somebody is at work with is passed over.
	Expire(ctx context.Context, instances []string, age time.Duration) ([]Instance, error)

	// Count counts what waits. It reads ranges of indexes, each up to limit entries, so that it stays cheap however much
	// there is.
	Count(ctx context.Context, limit int) (Counts, error)
	// OldestEffects reads when the first pending effect of each queue is due, in the order of the bytes of the queues' names, for those after the one
	// given. An effect without limits is in a queue of its own name. Together the queues have up to limit Groups, so that it stays cheap however many
	// effects there are. If they have as many, some groups of the last queue may be missing, and others follow it.
	OldestEffects(ctx context.Context, after string, limit int) ([]OldestEffect, error)
	// Reminders lists reminders in the order in which they are tried.
	Reminders(ctx context.Context, p ReminderPage) ([]Scheduled, error)
	// Warnings is what was found, when the store was opened, to be weaker than the contract wants: settings under which
	// an acknowledged commit may be lost.
	Warnings() []error

	// Offset moves the database's clock as this store sees it: tests only.
	Offset(d time.Duration)
	// Stats counts what went to the database since it was opened.
	Stats() Stats
	// Close releases what Open took. The application's own pool stays open.
	Close() error
}

// Stats are running counts. A commit is counted once others can see it, and also if its outcome is not known.
type Stats struct {
	Statements int64
	Commits    int64
}

// ReadSnapshot reads the committed state of one actor.
func ReadSnapshot(ctx context.Context, s Store, k Key) (actors.Snapshot, error) {
	list, err := s.Snapshots(ctx, []Key{k})
	if err != nil {
		return actors.Snapshot{}, err
	}
	return list[0], nil
}

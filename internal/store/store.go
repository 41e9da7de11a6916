// Package store defines the interface between the runtime and a database: [Store], which the three drivers below runtime/store implement.
// Its main methods take batches of items, and each item gets its own outcome. Package runtime/store has aliases of the few names that
// applications write.
//
// Every driver has every method, and what only some databases have is in [Traits]. No code asks a Store for its dynamic type, so a wrapper
// that embeds one loses nothing.
//
// # Vocabulary
//
// An instance is one incarnation of an actor. Its row holds the state, the lease and the next sequence. Its id is never reused.
// A message is stored as a row of history when it is enqueued. The live messages of a mailbox have the sequences [Head, Next) of
// its instance. Messages are processed in strict order, so only the first live one, the head, can run. The table ready has one
// narrow row for each mailbox whose head is waiting, and none for completed history. A claim is recorded in the instance's row.
//
// A lease lets one process run the messages of an actor for a time. It begins with a claim. A fence (instance, owner process, token,
// generation) identifies one lease. Every write of a turn carries a fence. If the fence does not match, or the lease has expired by the
// database's clock, nothing is written. An activation is the actor in a process's memory. It can outlive its leases.
//
// # Concurrency
//
// A Store is safe for concurrent use. Each method is one transaction, unless its documentation states otherwise.
//
// # Errors
//
// An Outcome is the result of one item. A method's error applies to all items: nothing was written, unless the error wraps
// ErrUnclear. Drivers translate database errors. An error that is worth a retry wraps ErrTransient.
package store

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

var (
	// ErrTransient reports a temporary failure, such as a busy database, a deadlock or a refused connection.
	ErrTransient = errors.New("transient database failure")
	// ErrUnclear reports that the response to a commit was lost, so the commit may or may not have happened. If the error also wraps
	// ErrTransient or ErrNotWritable, another call with the same *Flush determines the outcome.
	ErrUnclear = errors.New("the outcome of the commit is unknown")
	// ErrNotWritable reports that the database is reachable but currently refuses writes.
	ErrNotWritable = errors.New("the database is not writable")
	// ErrDiskFull is the ErrNotWritable of a database in a file whose disk has no space left.
	ErrDiskFull = fmt.Errorf("%w", ErrNotWritable)
	// ErrSchemaTooNew reports that a newer build installed the schema.
	ErrSchemaTooNew = errors.New("the schema is newer than this build")
)

// Outcome is the result of one item in a call to a Store.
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
	// Joined: the result of a step was added to the message before it (untyped.JoinResults), whose sequence the item holds.
	Joined Outcome = "joined"
	// Conflict: the idempotency key was used with another operation or other arguments.
	Conflict Outcome = "conflict"
	// Full: the mailbox has reached the cap.
	Full Outcome = "full"
	// Missing: the addressed row does not exist.
	Missing Outcome = "missing"
	// Withdrawn: the run of an effect wants no further attempt. Nothing was written, and the effect's owner must end it.
	Withdrawn Outcome = "withdrawn"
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

// Mark returns a positive number that identifies the lease after it has ended. The generation and the stamp of a state do not: after a
// restore of the database, another process can run the same message under the same generation, with another result.
func (f Fence) Mark() int64 {
	sum := sha256.Sum256([]byte(f.Token))
	return int64(binary.BigEndian.Uint32(sum[:])>>1) + 1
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
	IdempotencyKey string // "" if there is none
	Fingerprint    string // of operation and canonical arguments; "" if there is no key
	Attempts       int
	MaxAttempts    int
	EnqueuedAt     time.Time
	AvailableAt    time.Time
	FinishedAt     time.Time // zero while live
	Status         Status
	Result         json.RawMessage // of a completed one
	Rejection      json.RawMessage // of a rejected one: an encoded actors.Rejected
	ErrorKind      string          // of the last failed attempt
	Meta           json.RawMessage // metadata such as the trace parent, or nil
	Caller         json.RawMessage // the step of a run that waits for the end, for Answer; nil if none does
	Priority       int             // negative before 0, positive after it
	Queued         bool            // only from Deliver: it waits behind another message or for its actor to be resumed, or was Joined
}

// AvailableFrom returns from when a message can run, if the clock shows now; both are in microseconds since the epoch. A message that was not
// delayed can run at once, even if the clock was set back since it was stored.
func (m *Message) AvailableFrom(now int64) int64 {
	if !m.AvailableAt.After(m.EnqueuedAt) {
		return now
	}
	return m.AvailableAt.UnixMicro()
}

// Origin is the source of a message.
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
	// Previous is the Fence.Mark of the actor's lease before this one, or 0 if the store does not know it.
	Previous int64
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

// Follows reports whether no other lease is known to lie between the one with a mark and this claim. A mark of 0 matches every lease.
func (a *ClaimedActor) Follows(mark int64) bool {
	return mark == 0 || a.Previous == 0 || a.Previous == mark
}

// Enqueue adds one message to a mailbox, atomically and at most once for its key (G1, G3). It creates a missing instance (G2).
type Enqueue struct {
	// The caller sets ID, Type, ActorID, Operation, Arguments, Origin, IdempotencyKey, Fingerprint, MaxAttempts and Meta of Message,
	// and optionally Caller and Priority. The store fills in the rest.
	Message  Message
	When     actors.When
	Cap      int  // the outcome is Full if the mailbox has this many unfinished messages; 0 means no limit
	IfExists bool // the outcome is Missing if the actor does not exist; only for EnqueueTx, and not on MySQL
	// Claim, if not nil, also claims the message in the same transaction, if it is due and nothing is queued before it. Cached, if not
	// nil, names the state that the claimer has in memory. If it is still the actor's, it is not read again.
	Claim  *Claim
	Cached *actors.Stamp
	// CachedMark is the Fence.Mark of the last lease under which the claimer has used that state, or 0.
	CachedMark int64

	Outcome Outcome
	Head    bool          // it is its mailbox's head and waits to be claimed: a process should scan when it is due
	Depth   int           // for Full
	Differs string        // for Conflict: "operation" or "arguments"
	Claimed *ClaimedActor // if it was claimed
	Err     error         // for Refused
}

// WithoutClaims removes the claims of enqueues until restore is called.
func WithoutClaims(all []*Enqueue) (restore func()) {
	claims := make([]*Claim, len(all))
	for i, e := range all {
		claims[i], e.Claim = e.Claim, nil
	}
	return func() {
		for i, e := range all {
			e.Claim = claims[i]
		}
	}
}

// Commit ends one turn in success or rejection (G7, G12).
type Commit struct {
	Fence    Fence
	Message  string // the claimed message's id
	Sequence int64

	Status    Status          // Completed or Rejected
	Result    json.RawMessage // for Completed
	Rejection json.RawMessage // for Rejected

	// State is nil if the turn has no new state (a query, a rejection, an unchanged state). Otherwise the revision becomes Sequence.
	// A first commit always stores state.
	State   json.RawMessage
	Version int
	Journal *JournalChange // with State, if the actor's type has a journal

	Effects   []Effect
	Reminders []Reminder
	Sends     []Send
	Broadcast *Broadcast

	Run *RunChange // what the turn did with the actor's run, or nil
	// DroppedEffects are ids of effects that are removed if no process has claimed them. The others become Withdrawn.
	DroppedEffects []string
	// CancelledEffects end effects that no process has claimed: their Owner is "". The others become Withdrawn.
	CancelledEffects []*EffectOutcome

	// Action, if not nil, is application code that runs inside the transaction after the fence was checked. Its writes commit
	// atomically with the turn. Such a commit must be the only item in its flush. The action receives a transaction like those from
	// the driver's Tx, and cannot end it. Its ctx is marked by untyped.WithTransaction and ends at the driver's WriteLimit. The
	// action must not panic. It may run again if the transaction is retried.
	Action func(ctx context.Context, tx actors.Tx) error

	// ClaimNext asks to claim the actor's next due message in the same transaction, under the same lease. Without it, or if none is
	// due, the lease ends, and the next message waits behind those of other actors.
	ClaimNext bool

	Outcome  Outcome
	NextTurn *Turn     // the next message, if ClaimNext is set and one was due
	NextDue  time.Time // when the waiting message is due; zero if NextTurn is set, none waits or the actor is paused
	Err      error
}

// Failure records a failed attempt (G16). The message is retried after Backoff, or becomes a dead letter if Final is set.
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

// Flush is one group commit. Its items are written in one transaction (or a fixed number of round trips), in the order of the
// fields. Only Delivered is applied first, so that a new broadcast does not absorb a delivered one. Later items see the changes
// of earlier ones. If the database refuses an item, the others are not affected.
type Flush struct {
	Commits  []*Commit
	Failures []*Failure
	Releases []*Release
	Renewals []*Renewal
	Effects  []*EffectOutcome // ends of attempts
	Enqueues []*Enqueue
	Scans    []*Scan
	// Delivered lists the ids of broadcasts that were published.
	Delivered []string
}

// Empty reports whether the flush has no items.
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

	// PastBacklog reports that many actors of other types are probably due first. The store must not lock those. It may miss some
	// actors of Types, because a scan of all types follows (J2).
	PastBacklog bool
}

// OwnerLost is the error kind of work that was given up because its process died during the last attempt.
const OwnerLost = "owner lost"

// DeadLetter is a message that was given up.
type DeadLetter struct {
	ID          string
	Message     Message
	ErrorKind   string
	ErrorText   string
	FailedAt    time.Time
	Replacement string // id of the message that a retry created, or ""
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
	StoppedAt time.Time // zero until it stops
}

// Recovered lists what a recovery released.
type Recovered struct {
	Processes  []string // found dead
	Messages   int
	Effects    int
	Broadcasts int
	Dead       []DeadLetter // messages that had no attempt left (OwnerLost)
	Blocked    []Message    // that had none left either, and are kept for the run of their actor (F12)
	Refused    RefusedRows  // claims that the database refused to release; they are retried
	Watched    bool         // another process is watching: see Reports
}

// Add adds what another transaction released.
func (r *Recovered) Add(more *Recovered) {
	r.Processes = append(r.Processes, more.Processes...)
	r.Messages += more.Messages
	r.Effects += more.Effects
	r.Broadcasts += more.Broadcasts
	r.Dead = append(r.Dead, more.Dead...)
	r.Blocked = append(r.Blocked, more.Blocked...)
	r.Refused = append(r.Refused, more.Refused...)
}

// LeftBehind reports actors that a Leave did not release, because other transactions kept them locked.
type LeftBehind struct{ Actors int }

func (e *LeftBehind) Error() string {
	return fmt.Sprintf("actors that stay claimed until their leases expire, because other transactions kept them locked: %d", e.Actors)
}

// Destroyed is the result of Destroy.
type Destroyed struct {
	Existed  bool
	Instance string
	WasBusy  bool // Instance.Busy, read with the lock, so that the caller of DestroyTx can roll back
}

// Due holds the earliest time at which work of each kind can be claimed, or zero if there is none. It covers only the requested types.
type Due struct {
	Now       time.Time
	Messages  time.Time
	Effects   time.Time
	Reminders time.Time
	Sends     time.Time
}

// Store is the database of a runtime.
type Store interface {
	AuditLog
	Letters
	Backlogs
	Tables
	RowWriter
	JobStore
	KeyFinder
	FailureFinder
	ReportForgetter

	// Traits returns what only this kind of database has. It executes no statement.
	Traits() Traits
	// Dialect names the driver: "sqlite", "postgres", "mysql".
	Dialect() string
	// Now reads the database's clock.
	Now(ctx context.Context) (time.Time, error)
	// Changes returns a number that grows when another process commits, or -1 if the database cannot detect that cheaply.
	Changes(ctx context.Context) (int64, error)

	// Register writes the process's row and takes its lock, if the database has one (G31). Beat renews the row, and
	// returns Missing if the row was deleted. Leave releases everything that the process still owns and marks it
	// stopped. If other transactions keep some of it locked, it does the rest and the error is a *LeftBehind.
	Register(ctx context.Context, p Process) error
	Beat(ctx context.Context, id, state string) (Outcome, error)
	Leave(ctx context.Context, id string) (Recovered, error)
	Processes(ctx context.Context) ([]Process, error)
	// Recover releases the work of dead processes: those whose lock is free, or whose heartbeat is older than stale. It also
	// releases claims whose lease has expired. A live process keeps its work while the lease holds (D12, D14). Processes that
	// stopped more than retain ago are deleted. If the database refuses to release a claim, the others are still released.
	Recover(ctx context.Context, self string, stale, retain time.Duration) (Recovered, error)

	Reports

	// Claims returns the fences under which a process has claimed messages.
	Claims(ctx context.Context, owner string) ([]Fence, error)

	// Flush writes a group commit. If the database refuses an item, the driver splits the batch to isolate it, and every item gets
	// an outcome. Flush returns only errors that it cannot attribute to one item.
	Flush(ctx context.Context, f *Flush) error

	// EnqueueTx enqueues messages in an application's transaction, in their order. It claims none. After an error, some may be stored.
	EnqueueTx(ctx context.Context, tx actors.Tx, all ...*Enqueue) error

	// Snapshots reads the committed state of each actor, in the order of keys and in one round trip for up to 1,000 of them.
	// The snapshot of a missing actor is zero.
	Snapshots(ctx context.Context, keys []Key) ([]actors.Snapshot, error)
	// Stamps reads, for each key, the stamp of the last broadcast (instance, broadcast revision, id of its message) and
	// the revision of the state.
	Stamps(ctx context.Context, keys []Key) ([]untyped.Progress, error)

	// Revoke stores a revocation at the next position and deletes those older than keep, except for the newest. Positions are
	// committed in order and without gaps, so a visible position implies that all earlier ones are committed.
	Revoke(ctx context.Context, r untyped.Revoked, keep time.Duration) error
	// Revocations reads up to limit revocations after a position, in order. It also returns the newest position that it saw, or 0 if
	// there has never been one. That position is less than after if the database was restored to an earlier state.
	Revocations(ctx context.Context, after int64, limit int) (list []untyped.Revoked, newest int64, err error)

	Presence

	// History reads the turns of a run in order, given the id of its last message (ClaimedActor.History).
	History(ctx context.Context, last string) ([]untyped.HistoryTurn, error)
	// LatestRun reads the latest run of an actor; Missing if it had none.
	LatestRun(ctx context.Context, k Key) (Run, Outcome, error)
	// Runs lists runs without their results.
	Runs(ctx context.Context, p RunPage) ([]Run, error)

	// Terminate ends the unfinished run of an actor without its code, and deletes its timers and the effects that no process has claimed (F24). Its other
	// effects become Withdrawn. It returns the id of the run; Missing if there is none.
	Terminate(ctx context.Context, k Key) (run string, o Outcome, err error)

	// RetryRun makes a message due now that blocks the actor's run and waits for another attempt; Missing if there is none. It does
	// the same for the first message of a job's actor, if that is not due yet.
	RetryRun(ctx context.Context, k Key) (Outcome, error)

	Inspector
	JournalStore

	// Message reads a message by id. The outcome is Missing if the message or its instance does not exist. For a live message,
	// waiting is the reason why it is unfinished, as in actors.AskTimeout.
	Message(ctx context.Context, id string) (m Message, waiting string, o Outcome, err error)
	// RemindersOf reads an instance's reminders.
	RemindersOf(ctx context.Context, instance string) ([]actors.Reminder, error)

	// Destroy removes an instance with all of its rows that can cause work or be addressed (G28), and reports whether it existed.
	// Its history becomes unreachable at once, and Sweep deletes it later.
	Destroy(ctx context.Context, k Key) (Destroyed, error)
	// DestroyTx is Destroy in a transaction that the store has handed out.
	DestroyTx(ctx context.Context, tx actors.Tx, k Key) (Destroyed, error)
	// Sweep deletes up to limit rows of the history of destroyed instances and returns how many.
	Sweep(ctx context.Context, limit int) (int, error)

	// Deliver moves up to limit staged sends into their mailboxes, in order for each source and target, exactly once
	// (D48). It returns what was enqueued. A send that its target does not take is tried again after RetryAfter; those
	// behind it, of the same source to the same target, are not due until it is delivered. If the error is RefusedRows,
	// everything else was done.
	Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]Message, error)
	// FireReminders enqueues up to limit due occurrences, each with the reminder's advance in one transaction (G25). One that
	// its mailbox does not take is tried again after RetryAfter. If the error is RefusedRows, everything else was done.
	FireReminders(ctx context.Context, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]Message, error)

	// ClaimEffects claims up to slots[queue] due effects of each queue without limits, longest due first, and counts the attempt.
	// Effects of other queues affect neither its result nor its cost. The claim lasts until the effect is finished, the owner is
	// found dead, or the lease expires. If a process died during an effect's last attempt, the effect is returned with more Tries
	// than MaxAttempts. The caller must finish it as failed without performing it.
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
	// Effects reads the progress of the effects with these ids, in any order. Effects that succeeded or were rejected no longer exist.
	Effects(ctx context.Context, ids []string) ([]EffectProgress, error)
	// RetryEffect makes an effect that was given up due now, with its id and all its attempts (G23). It returns Duplicate if
	// the effect is pending, and Missing if there is none. Of the Effect it returns only what names it and its actor.
	RetryEffect(ctx context.Context, id string) (Effect, Outcome, error)

	// TakeBroadcasts claims for owner up to limit broadcasts that their process did not publish within age.
	TakeBroadcasts(ctx context.Context, owner string, age time.Duration, limit int) ([]Broadcast, error)

	// ClockSetBack is called after the database's clock was set back from the time before. Work that was due then becomes due now.
	// So do delayed deliveries of messages between actors.
	ClockSetBack(ctx context.Context, before time.Time) error

	// Due returns when the earliest work can be claimed.
	Due(ctx context.Context, types, effects []string) (Due, error)

	// DeadLetters reads the newest dead letters. Retry enqueues one as a new message at the end of its mailbox, at most once (G17):
	// a second call returns Duplicate and the same message.
	DeadLetters(ctx context.Context, limit int) ([]DeadLetter, error)
	Retry(ctx context.Context, id, newID string, mailboxCap int) (Message, Outcome, error)
	// Pause stops or resumes claims of an actor (G30). It returns Missing if the actor does not exist.
	Pause(ctx context.Context, k Key, paused bool) (Outcome, error)

	// Finished reads up to limit messages that finished at least age ago, those that follow after (its At, then its ID),
	// oldest first; a zero after is the beginning. Live messages and dead letters are not among them, whatever their age.
	Finished(ctx context.Context, age time.Duration, after Finished, limit int) ([]Finished, error)
	// Forget deletes messages by id in one transaction and returns how many. It skips messages that at that moment are unfinished,
	// or needed by an unfinished effect, send or broadcast (G34).
	Forget(ctx context.Context, ids []string) (int, error)
	// ForgetEffects deletes up to limit effects that were given up at least age ago.
	ForgetEffects(ctx context.Context, age time.Duration, limit int) (int, error)

	// Instances reads up to limit actors of a type without their states, in the byte order of their ids, beginning after the given
	// id. States reads those of the named actors that exist, in any order. It reads each actor and its state at the same moment.
	Instances(ctx context.Context, typ, after string, limit int) ([]Instance, error)
	States(ctx context.Context, typ string, ids []string) ([]Instance, error)
	// Expire destroys those of the instances (by Instance.ID) that are Quiet and were not used for age, and returns them. It checks
	// these conditions under each instance's lock, and skips instances that are in use.
	Expire(ctx context.Context, instances []string, age time.Duration) ([]Instance, error)

	// Count counts waiting work. It reads at most limit entries of each index range, so it stays cheap with any backlog.
	Count(ctx context.Context, limit int) (Counts, error)
	// OldestEffects reads when the first pending effect of each queue is due, in the order of the bytes of the queues' names, for those after the one
	// given. An effect without limits is in a queue of its own name. Together the queues have up to limit Groups, so that it stays cheap however many
	// effects there are. If they have as many, some groups of the last queue may be missing, and others follow it.
	OldestEffects(ctx context.Context, after string, limit int) ([]OldestEffect, error)
	// Reminders lists reminders in the order in which they are tried.
	Reminders(ctx context.Context, p ReminderPage) ([]Scheduled, error)
	// Warnings returns the settings, found when the store was opened, under which an acknowledged commit may be lost.
	Warnings() []error

	// Offset shifts the database's clock as this store sees it. It is only for tests.
	Offset(d time.Duration)
	// Stats counts the statements and commits since the store was opened.
	Stats() Stats
	// Close releases the store's resources. A pool that belongs to the application stays open.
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

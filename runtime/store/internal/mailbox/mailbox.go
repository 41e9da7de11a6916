// Package mailbox decides what becomes of actors and their messages. It is the one state machine for all databases.
//
// A driver runs a transaction in three steps:
//
//  1. It locks the instances that the items are about, reads them with the messages that matter, and adds them to a Batch.
//  2. The Batch decides in memory what becomes of each item. Later items see what earlier ones changed.
//  3. The driver writes the Changes.
//
// A mailbox is always in one of three states, and only the functions in state.go take it from one to another:
//
//   - empty: it has no live message.
//   - waiting: its head, which is the first live message, can be claimed from a certain time on. It has a row in the table ready.
//   - claimed: a process runs the head under a lease.
//
// The row of a message counts the attempts that have ended. While the message is claimed, it has one attempt more.
//
// # What one transaction contains
//
//   - Enqueue: the instance if it is missing, the mailbox's limit, the sequence and the message. The mailbox waits, or the message is claimed
//     under a lease of the next generation.
//   - Scan: such a lease, or a dead letter for a message without an attempt left.
//   - Commit: the fence; commit actions and the fence again; state, version, revision and result; effects, claimed if they can start at once;
//     reminders, sends and the broadcast. The next message is claimed, or the lease ends.
//   - Failure: the fence and the error. The message waits for its next attempt, or becomes a dead letter.
//   - Release: the fence. The message waits, and its attempt counts only if the handler ran.
//   - Delivery: a message with the id of the send, whose row is deleted.
//   - Firing: a message for the occurrence. The reminder advances or is deleted.
//   - End of an effect: its owner and attempt. The row is deleted, pending again or failed. The message with the outcome is claimed if it can
//     run at once.
//   - Report of an effect: its owner and attempt, and the message. The row stays as it is.
//   - Destruction: the instance and all that can act or be addressed. A tombstone stands for its history.
//   - Recovery: a part of a dead process's claims, effects and broadcasts. After the last part, the process is stopped.
//
// # Runs of workflows
//
// Each message needs a commit. If a transaction stores several $done for one actor, the Batch therefore joins them into one message, $results,
// of up to 64 KiB. A fan-out then takes a few turns, and has a short history. With tracing they are not joined, because each turn continues the
// span of one step. An actor type with commit actions receives $done_alone, which is never joined, because the actions of a turn share a time
// limit.
//
// A run that ends or is cancelled removes its effects. One that a process is performing gets max_attempts 0 instead. If that attempt fails, the
// store schedules no other, and the process ends the effect. If the process dies, the next one to claim the effect ends it.
package mailbox

import (
	"fmt"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Never is when a paused mailbox is due.
const Never = 1<<63 - 1

// Instance is a locked row of instances. Times are microseconds since the epoch.
type Instance struct {
	ID         string
	Actor      store.Key
	Head, Next int64  // the live messages have the sequences [Head, Next)
	HeadID     string // id of the message Head, or ""
	Tail       string // id of the newest message, or ""
	Owner      string // process that has claimed the head, or ""
	Token      string // of that claim
	Generation int64  // counts the claims
	LeaseUntil int64  // until when the claim holds; without an owner, the negated store.Fence.Mark of the last one, or 0
	Paused     int64  // since when, or 0
	Revision   int64  // sequence of the message that committed the state, or 0
	Message    string // id of that message
	Broadcast  int64  // sequence of the message that committed the last broadcast, or 0
	History    string // id of the last message in the history of the unfinished run, or ""

	// What turns have committed since the last Changes.
	Committed        bool   // a state, a broadcast or an entry of a run
	StateDirty       bool   // State and Version are to be written
	Version          int64  // of the state
	BroadcastMessage string // id of the message Broadcast, or ""

	State    []byte // the committed state, if HasState
	HasState bool
	Created  bool // the row is to be inserted

	Due      int64 // while it waits: since when, or from when, the head can be claimed
	Priority int   // then that of the head
	changed  bool  // it is in Changes.Instances
	requeue  bool  // Due was set

	stored position   // as the database has it
	live   []*Message // those live messages that are in memory, in any order
	newest unwritten  // the last message of the mailbox, until Changes returns it
}

// unwritten is a new message that the driver has not written yet.
type unwritten struct {
	message *Message
	claimed *store.ClaimedActor // nil if the message waits
}

// position is what the tables ready and queued, and the attempts of the head, depend on.
type position struct {
	head, next int64
	claimed    bool
}

func (i *Instance) position() position { return position{i.Head, i.Next, i.Owner != ""} }

func (p position) waiting() bool { return p.head < p.next && !p.claimed }

// Message is a message in memory.
type Message struct {
	store.Message
	Previous string // id of the message before it in the same mailbox, or ""
}

// Reader reads what a Batch was not given in advance.
type Reader interface {
	// ReadLive reads the live message of a locked instance that has a sequence. Its attempts are those of the row.
	ReadLive(i *Instance, sequence int64) (*Message, error)
}

// Batch is what one transaction knows and changes. It is for one goroutine.
type Batch struct {
	Now    int64 // the database's time, read once the locks were held
	reader Reader

	instances  map[string]*Instance
	actors     map[store.Key]*Instance
	busy       map[string]bool // instances that another transaction has locked
	busyActors map[store.Key]bool

	stored  map[string]*Message // by id
	keyed   map[messageKey]*Message
	pending map[string]*store.Broadcast // by instance; nil if there is none
	effects map[string]Effect

	changes Changes
	undo    []func()
}

type messageKey struct {
	actor store.Key
	key   string
}

// New returns an empty batch.
func New(r Reader) *Batch {
	return &Batch{
		reader: r, instances: map[string]*Instance{}, actors: map[store.Key]*Instance{}, busy: map[string]bool{},
		busyActors: map[store.Key]bool{}, stored: map[string]*Message{}, keyed: map[messageKey]*Message{},
		pending: map[string]*store.Broadcast{}, effects: map[string]Effect{},
	}
}

// AddInstance adds a row that the transaction has locked. If the batch has it already, that one is newer and is returned.
func (b *Batch) AddInstance(i *Instance) *Instance {
	if known := b.instances[i.ID]; known != nil {
		return known
	}
	i.stored = i.position()
	b.instances[i.ID], b.actors[i.Actor] = i, i
	return i
}

// Instance returns a locked instance, or nil.
func (b *Batch) Instance(id string) *Instance { return b.instances[id] }

// Actor returns the locked instance of an actor, or nil.
func (b *Batch) Actor(k store.Key) *Instance { return b.actors[k] }

// Instances returns all locked instances by id. The caller must not change the map.
func (b *Batch) Instances() map[string]*Instance { return b.instances }

// AddBusy notes that another transaction has locked an instance. The id may be "" if only the actor is known.
func (b *Batch) AddBusy(id string, k store.Key) {
	if id != "" {
		b.busy[id] = true
	}
	b.busyActors[k] = true
}

// IsBusy reports whether another transaction has locked an instance.
func (b *Batch) IsBusy(id string) bool { return b.busy[id] }

// IsBusyActor reports whether another transaction has locked an actor.
func (b *Batch) IsBusyActor(k store.Key) bool { return b.busyActors[k] }

// AddMessage adds a message as its row has it.
func (b *Batch) AddMessage(m *Message) *Message {
	if known := b.stored[m.ID]; known != nil {
		return known
	}
	if i := b.instances[m.Instance]; i != nil && m.Status == store.Live {
		if i.stored.claimed && m.Sequence == i.stored.head {
			m.Attempts++
		}
		i.live = append(i.live, m)
	}
	b.stored[m.ID] = m
	if m.IdempotencyKey != "" {
		b.keyed[messageKey{store.Key{Type: m.Type, ID: m.ActorID}, m.IdempotencyKey}] = m
	}
	return m
}

// inMemory returns the live message of a sequence, or nil if the batch does not have it.
func (i *Instance) inMemory(sequence int64) *Message {
	for _, m := range i.live {
		if m.Sequence == sequence {
			return m
		}
	}
	return nil
}

// AddPending adds the broadcast of an instance that was not delivered yet. A newer one will include it.
func (b *Batch) AddPending(instance string, p *store.Broadcast) { b.pending[instance] = p }

// Pending returns the undelivered broadcast of an instance, or nil. It is known only after AddPending or a commit with a broadcast.
func (b *Batch) Pending(instance string) (p *store.Broadcast, known bool) {
	p, known = b.pending[instance]
	return p, known
}

// message returns the live message of a sequence, or nil if the mailbox ends before it.
func (b *Batch) message(i *Instance, sequence int64) (*Message, error) {
	if sequence >= i.Next {
		return nil, nil
	}
	if m := i.inMemory(sequence); m != nil {
		return m, nil
	}
	m, err := b.reader.ReadLive(i, sequence)
	if err != nil {
		return nil, err
	}
	if m == nil {
		return nil, fmt.Errorf("live message %d of instance %s is missing", sequence, i.ID)
	}
	return b.AddMessage(m), nil
}

// Revert undoes the batch's changes to its callers' items, so that they can be retried.
func (b *Batch) Revert() {
	for i := len(b.undo) - 1; i >= 0; i-- {
		b.undo[i]()
	}
	b.undo = nil
}

// Include makes Revert also revert part, the batch of a part of the same transaction.
func (b *Batch) Include(part *Batch) { b.undo = append(b.undo, part.undo...) }

// restore makes Revert reset *p to its current value.
func restore[T any](b *Batch, p *T) {
	before := *p
	b.undo = append(b.undo, func() { *p = before })
}

// NewID returns an id that sorts by time.
func NewID() (string, error) {
	id, err := uuid.NewV7()
	return id.String(), err
}

// Micros returns a time in microseconds since the epoch, and 0 for the zero time.
func Micros(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMicro()
}

// DueTime returns the time of a column that says when something is due. Unlike Time, it never returns the zero time, which means that
// nothing is due: reminders and sends can be due at 0, and a reminder even at the first instant of the year 1.
func DueTime(micros int64) time.Time {
	t := time.UnixMicro(micros).UTC()
	if t.IsZero() {
		return t.Add(time.Nanosecond)
	}
	return t
}

// Time is the opposite of Micros.
func Time(micros int64) time.Time {
	if micros == 0 {
		return time.Time{}
	}
	return time.UnixMicro(micros).UTC()
}

// HasRoom reports whether n more messages fit into the mailbox. A limit of 0 is none.
func (i *Instance) HasRoom(n, limit int) bool { return limit <= 0 || int(i.Next-i.Head)+n <= limit }

// StoredHead returns the sequence of the head as the database has it.
func (i *Instance) StoredHead() int64 { return i.stored.head }

// Copy returns the instance as a row, to be remembered after the transaction: without its state and messages.
func (i *Instance) Copy() *Instance {
	c := *i
	c.State, c.HasState, c.StateDirty, c.Committed, c.BroadcastMessage = nil, false, false, false, ""
	c.live, c.newest, c.changed, c.requeue = nil, unwritten{}, false, false
	return &c
}

// Settled reports whether no message of the mailbox waits: it is empty, or its only message is claimed.
func (i *Instance) Settled() bool {
	live := i.Next - i.Head
	return !i.Created && i.Paused == 0 && (i.Owner == "" && live == 0 || i.Owner != "" && live == 1)
}

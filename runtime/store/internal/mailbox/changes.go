package mailbox

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// Changes are what a driver writes. Rows of one table are in one order, so that transactions cannot deadlock.
type Changes struct {
	Instances []*Instance // in the order of their ids; also those that are created
	Inserted  []*Message
	Messages  []*MessageChange
	Dead      []Dead // after Messages

	// The head of a mailbox that waits has a row in the table ready. Drivers that have a table for the live messages behind the heads
	// also write Queued and Unqueued.
	Ready    []*Instance
	NotReady []string // instances
	Queued   []*Message
	Unqueued []Place

	Effects        []NewEffect
	EffectsAgain   []*store.EffectOutcome
	EffectsDone    []string
	EffectsFailed  []*store.EffectOutcome
	EffectsDropped []string // that are deleted if no process has claimed them
	// EffectsWithdrawn get no further attempt, if they still exist after the changes above.
	EffectsWithdrawn []string

	Runs       []RunRow // that began or ended
	Sends      []NewSend
	Reminders  map[ReminderName]*NewReminder // nil: the reminder is cancelled
	Broadcasts map[string]*NewBroadcast      // by instance

	Journal         []JournalRow
	JournalTrim     []Place // entries up to these revisions are deleted
	JournalReplaced []Place // entries of these revisions are deleted

	// StatesToRead are claimed actors without their states. The driver reads these states after everything was written.
	StatesToRead []*store.ClaimedActor
}

// Place is a sequence of an instance.
type Place struct {
	Instance string
	Sequence int64
}

// MessageChange is how a stored message changes. What is zero stays as it is.
type MessageChange struct {
	ID                   string
	Status               store.Status
	Result, Rejection    json.RawMessage
	FinishedAt           int64
	AvailableAt          int64
	ErrorKind, ErrorText string
	Attempts             int // that are added

	History json.RawMessage // entry of the actor's run
	Before  string          // id of the message with the entry before, or ""
}

// RunRow is a run that began or ended. There is one row for each actor: that of its latest run.
type RunRow struct {
	*store.RunChange
	Instance string
	Actor    store.Key
	Sequence int64  // of the message
	Last     string // id of the last message in the history of a run that has ended, or ""
}

// First returns the sequence with which the history of the run begins, or 0 if that does not change.
func (r *RunRow) First() int64 {
	if r.Started || r.Part {
		return r.Sequence
	}
	return 0
}

// Ending returns the status of the run, and when it ended or 0.
func (r *RunRow) Ending(now int64) (status actors.RunStatus, ended int64) {
	if r.Status == "" {
		return actors.RunUnfinished, 0
	}
	return r.Status, now
}

// JournalRow is a new entry in the journal of an instance.
type JournalRow struct {
	Place
	ExpiresAt int64
	Entry     json.RawMessage
}

// Dead is a new dead letter.
type Dead struct {
	store.DeadLetter
	Stack string
}

// NewEffect is an effect that a turn has asked for.
type NewEffect struct {
	*store.Effect
	Instance, MessageID string
	Due                 int64
	Attempts            int
}

// NewSend is a message to another actor that a turn has sent.
type NewSend struct {
	*store.Send
	Instance, MessageID string
	Available           int64 // when its turn can begin
}

// ReminderName identifies a reminder.
type ReminderName struct{ Instance, Operation, Key string }

// NewReminder is a reminder that a turn has set.
type NewReminder struct {
	Type      string // of its actor
	Arguments json.RawMessage
	Interval  int64  // of actors.Every, or 0
	Calendar  string // of actors.Daily or actors.Cron, or ""
	CatchUp   string
	At        int64
}

// NewBroadcast is the broadcast of a commit, with the texts that its row has.
type NewBroadcast struct {
	*store.Broadcast
	Owner                 string
	NamesText, SharedText string
}

// change returns the change of a stored message, to be filled in.
func (b *Batch) change(id string) *MessageChange {
	list := b.changes.Messages
	if n := len(list); n > 0 && list[n-1].ID == id { // changes of one message follow each other
		return list[n-1]
	}
	c := &MessageChange{ID: id}
	b.changes.Messages = append(list, c)
	return c
}

// Changes returns what has changed since the last call. The driver writes it before it asks again.
func (b *Batch) Changes() *Changes {
	c := b.changes
	b.changes = Changes{}
	slices.SortFunc(c.Instances, func(a, b *Instance) int { return strings.Compare(a.ID, b.ID) })
	for _, i := range c.Instances {
		now := i.position()
		switch {
		case now.waiting() && i.requeue:
			c.Ready = append(c.Ready, i)
		case !now.waiting() && i.stored.waiting():
			c.NotReady = append(c.NotReady, i.ID)
		}
		for n := i.stored.head + 1; n < min(now.head+1, i.stored.next); n++ {
			c.Unqueued = append(c.Unqueued, Place{i.ID, n})
		}
		for n := max(now.head+1, i.stored.next); n < now.next; n++ {
			c.Queued = append(c.Queued, i.inMemory(n))
		}
		i.stored, i.newest, i.changed, i.requeue = now, unwritten{}, false, false
	}
	return &c
}

// Written notes that the driver has written the rows of instances.
func (c *Changes) Written() {
	for _, i := range c.Instances {
		i.Created, i.StateDirty, i.Committed, i.BroadcastMessage = false, false, false, ""
	}
}

// SortedReminders returns the changes of reminders in the order of their names.
func (c *Changes) SortedReminders() []ReminderName {
	names := make([]ReminderName, 0, len(c.Reminders))
	for name := range c.Reminders {
		names = append(names, name)
	}
	slices.SortFunc(names, func(a, b ReminderName) int {
		return cmp.Or(strings.Compare(a.Instance, b.Instance), strings.Compare(a.Operation, b.Operation), strings.Compare(a.Key, b.Key))
	})
	return names
}

// SortedBroadcasts returns the broadcasts in the order of their instances.
func (c *Changes) SortedBroadcasts() []*NewBroadcast {
	list := make([]*NewBroadcast, 0, len(c.Broadcasts))
	for _, n := range c.Broadcasts {
		list = append(list, n)
	}
	slices.SortFunc(list, func(a, b *NewBroadcast) int { return strings.Compare(a.Instance, b.Instance) })
	return list
}

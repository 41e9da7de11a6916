package store

import (
	"encoding/json"
	"math"
	"time"
)

// Finished holds what retention needs to know about a finished message.
type Finished struct {
	ID     string
	Type   string    // of its actor; "" if the actor was destroyed
	At     time.Time // when it finished
	Needed bool      // an effect, a send or a broadcast of it is unfinished, or an unfinished run needs its history entry or idempotency key (F7)
}

// Instance describes one incarnation of an actor and its remaining work.
type Instance struct {
	ID string
	Key
	CreatedAt time.Time
	UsedAt    time.Time // when a message last arrived, began or ended, or the lease was released
	Revision  int64
	Version   int // of the state; 0 if none was committed
	Pending   int // unfinished messages
	Held      bool
	Paused    bool
	Scheduled bool            // it has reminders
	Outbox    bool            // it has unfinished effects, sends or a broadcast
	Letters   bool            // it has dead letters, retried or not
	Running   bool            // it has an unfinished run
	State     json.RawMessage // set only if it was requested
}

// Quiet reports whether the actor may expire: it has no waiting or running work, and nothing that needs an operator.
func (i *Instance) Quiet() bool {
	return i.Pending == 0 && !i.Held && !i.Paused && !i.Scheduled && !i.Outbox && !i.Letters && !i.Running
}

// Busy reports whether destroying the actor would skip a compensation, or lose what a committed turn has yet to send.
func (i *Instance) Busy() bool { return i.Running || i.Outbox }

// Scheduled is a reminder with the actor that it is for.
type Scheduled struct {
	Key
	Instance  string
	Operation string
	Name      string // its key, or ""
	Next      time.Time
	Due       time.Time // of the next try; later than Next if the mailbox was full
	Interval  time.Duration
	Calendar  string // of actors.Daily or actors.Cron, or ""
	CatchUp   string
}

// ReminderPage selects reminders.
type ReminderPage struct {
	Type   string    // only of this actor type; "" is any
	LateAt time.Time // if not zero, only those that should have fired by then
	After  Scheduled // the last one of the page before, of which Due, Instance, Operation and Name matter
	Limit  int
}

// Latest returns the upper bounds of Scheduled.Next and Scheduled.Due, in microseconds since the epoch. A late reminder whose mailbox was
// full is tried again within a minute: see RetryAfter.
func (p *ReminderPage) Latest() (next, due int64) {
	if p.LateAt.IsZero() {
		return math.MaxInt64, math.MaxInt64
	}
	return p.LateAt.UnixMicro(), p.LateAt.Add(time.Minute).UnixMicro()
}

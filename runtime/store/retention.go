package store

import (
	"encoding/json"
	"math"
	"time"
)

// Finished is a message whose processing is over, as far as retention cares.
type Finished struct {
	ID     string
	Type   string    // of its actor; "" where that was destroyed
	At     time.Time // when it finished
	Needed bool      // an effect, a send or a broadcast of it, or the run of its actor is unfinished
}

// Instance is an incarnation of an actor and what it still has.
type Instance struct {
	ID string
	Key
	CreatedAt time.Time
	UsedAt    time.Time // when a message last came, began or ended, or its lease was given back
	Revision  int64
	Version   int // of the state; 0 where none was committed
	Pending   int // unfinished messages
	Held      bool
	Paused    bool
	Scheduled bool            // it has reminders
	Outbox    bool            // it has unfinished effects, sends or a broadcast
	Letters   bool            // it has dead letters, retried or not
	Running   bool            // it has an unfinished run
	State     json.RawMessage // only where it was asked for
}

// Quiet says whether nothing of the actor waits, works or is to be looked at by somebody, so that it may expire.
func (i *Instance) Quiet() bool {
	return i.Pending == 0 && !i.Held && !i.Paused && !i.Scheduled && !i.Outbox && !i.Letters && !i.Running
}

// Scheduled is a reminder with the actor that it is for.
type Scheduled struct {
	Key
	Instance  string
	Operation string
	Name      string // its key, or ""
	Next      time.Time
	Due       time.Time // when it is tried; after Next where its mailbox was full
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

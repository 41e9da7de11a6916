package store

import "time"

// Counts describes the work in the whole database, including actor types that this program does not know. No count exceeds the
// requested limit. Each Since field is when the oldest due item began to wait, or zero if none is due.
type Counts struct {
	Now time.Time

	Ready     int // mailboxes whose head may be claimed
	Delayed   int // mailboxes whose head is not due yet: it waits for its time or for another attempt
	Paused    int // mailboxes of paused actors, with a head that waits
	Claimed   int // mailboxes whose head is being processed
	Queued    int // messages behind the heads; those of destroyed actors count until they are swept
	Effects   int // due and unclaimed, or claimed under a lease that has expired
	Pending   int // all unfinished effects
	Failed    int // effects that were given up
	Reminders int // due
	Sends     int // messages between actors that are due for delivery
	Dead      int // dead letters that were not retried
	Runs      int // unfinished runs of workflows

	ReadySince    time.Time
	EffectSince   time.Time
	ReminderSince time.Time
	SendSince     time.Time // of the oldest undelivered send, even if its target accepts no messages
}

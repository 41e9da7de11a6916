package store

import (
	"context"
	"time"
)

// FailureFinder is the part of a Store that finds work whose last attempt has failed, and that will be tried again.
type FailureFinder interface {
	// FindFailing returns such work in any order. No index lists failing work, so it reads up to window rows of each kind. It reads the
	// rows that are most likely to be failing: effects that are due last, the other kinds that are due next after now, and what is in progress.
	FindFailing(ctx context.Context, now time.Time, window int) ([]Failing, error)
}

// WorkKind is a kind of work that is tried again after a failure.
type WorkKind string

// The kinds of work.
const (
	EffectWork   WorkKind = "effect"
	MessageWork  WorkKind = "message"
	SendWork     WorkKind = "send"
	ReminderWork WorkKind = "reminder"
)

// Failing is a piece of work whose last attempt has failed.
type Failing struct {
	Kind      WorkKind
	ID        string    // of an effect or a message
	Name      string    // of the effect, or the operation
	Queue     string    // of an effect
	Actor     Key       // that has emitted the effect, or is to receive the message
	Failures  int       // attempts that have ended and count; those that ended with actors.RetryAfter do not
	Running   bool      // another attempt is in progress
	Since     time.Time // when it was enqueued or first due; its first failure can be much later
	DueAt     time.Time // of the next attempt, unless Running
	ErrorKind string    // of an effect or a message
	Mailbox   int       // for a send or a reminder: the unfinished messages of Actor
}

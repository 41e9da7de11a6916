package store

import (
	"context"
	"time"
)

// JobStore is a Store with the methods that only jobs need. Jobs also run on a Store that lacks them.
type JobStore interface {
	// DeliverExcept is Deliver for the sends whose targets have none of these actor types, so that they can pass a backlog of jobs (J2).
	// It may read the due sends that it leaves out, but does not lock them.
	DeliverExcept(ctx context.Context, types []string, limit, mailboxCap int, backoff time.Duration) ([]Message, error)
	// FireRemindersExcept is FireReminders for the actors that have none of these types, so that they can pass a backlog of jobs (J2).
	// It may read the due reminders that it leaves out, but does not lock them.
	FireRemindersExcept(ctx context.Context, types []string, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]Message, error)
}

package store

import (
	"context"
	"time"
)

// JobStore is the part of a Store that only jobs need.
type JobStore interface {
	// DeliverExcept is Deliver for the sends whose targets have none of these actor types, so that they can pass a backlog of jobs (J2).
	// It may read the due sends that it leaves out, but does not lock them.
	DeliverExcept(ctx context.Context, types []string, limit, mailboxCap int, backoff time.Duration) ([]Message, error)
	// FireRemindersExcept is FireReminders for the actors that have none of these types, so that they can pass a backlog of jobs (J2).
	// It may read the due reminders that it leaves out, but does not lock them.
	FireRemindersExcept(ctx context.Context, types []string, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]Message, error)

	// JobNames lists up to limit names of jobs that have actors, in the order of their bytes.
	JobNames(ctx context.Context, limit int) ([]string, error)
	// CountJobs counts the jobs of these names, and may return other groups too. It reads up to limit rows of each kind, so it stays cheap with
	// any backlog. A name with fewer than 1,000 actors and effects is always counted in full.
	CountJobs(ctx context.Context, names []string, now time.Time, limit int) (map[JobGroup]JobCount, error)
	// FindJobs lists the positions of jobs, ordered by time and by Job.ID. It may read past the jobs of other names. An actor that has both a
	// message and a reminder may be listed and counted for each.
	FindJobs(ctx context.Context, p JobPage) ([]Position, error)
	// ReadJobs reads those of the jobs that exist, by Job.ID and in any order.
	ReadJobs(ctx context.Context, ids []string, now time.Time) ([]Job, error)
	// HurryEffects makes those of the effects due that are in the state JobRetrying, and returns how many.
	HurryEffects(ctx context.Context, ids []string, now time.Time) (int, error)
	// DeleteEffects deletes effects in any state, and returns how many. An attempt that runs ends with the outcome Missing.
	DeleteEffects(ctx context.Context, ids []string) (int, error)
}

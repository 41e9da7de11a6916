package store

import (
	"context"
	"time"
)

// Backlogs shows operators what waits in the queues of effects, and stops queues. An effect without limits is in a queue of its own name.
type Backlogs interface {
	// QueueBacklogs counts the effects of each queue at the time now, in the order of the names. It reads up to limit effects of each.
	QueueBacklogs(ctx context.Context, queues []string, now time.Time, limit int) ([]Backlog, error)
	// PartitionBacklogs does the same for the partitions of a queue that have pending effects, in the order of their keys.
	PartitionBacklogs(ctx context.Context, p PartitionPage) ([]Backlog, error)
	// CountFailedEffects counts the newest limit effects that were given up, by name.
	CountFailedEffects(ctx context.Context, limit int) (map[string]int, error)

	// StopQueue stores until when a queue is stopped. A zero time starts it. ClaimQueue takes nothing from a stopped queue. ClaimEffects and
	// commits do, so a process has to look at StoppedQueues before it starts an effect.
	StopQueue(ctx context.Context, queue string, until time.Time) error
	// StoppedQueues returns those of the queues that are stopped now, and until when.
	StoppedQueues(ctx context.Context, queues []string) (map[string]time.Time, error)
}

// Backlog counts the effects of a queue or of a partition.
type Backlog struct {
	Partition    string // a PartitionKey, or "" for a queue
	Pending      int    // all that were read: due, in progress, or waiting for another attempt
	Due          int
	InProgress   int       // exact, whatever the limit
	FirstDue     time.Time // of those that were read; it may be in the future
	StoppedUntil time.Time // only of a partition; it may be in the past
}

// PartitionPage selects partitions of a queue. The page ends at whichever limit is reached first.
type PartitionPage struct {
	Queue      string
	From       string // the first key
	Now        time.Time
	Effects    int
	Partitions int
}

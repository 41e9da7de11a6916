package store

import (
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// QueueClaim takes due effects of a queue with limits (F25 to F31).
type QueueClaim struct {
	Queue        string
	Total        untyped.Limit // of the queue
	PerPartition untyped.Limit

	Owner string
	Slots int           // effects that the owner can start
	Lease time.Duration // how long it has them, as in ClaimEffects

	// Skip has the names of effects that the owner leaves to other processes. They use none of its slots and none of the rate, and hold up no others.
	Skip []string

	// After is the partition after which the claim begins, or "". ClaimQueue sets it for the next claim, so that partitions take turns. It is "" again
	// after the last one.
	After string
	// Successors belongs to the driver. It may keep there which partition followed each one in earlier claims.
	Successors map[string]string

	Busy      bool // another process is claiming from the queue, so nothing was done
	Full      bool // the limit of the whole queue allows no more effects now
	Claimed   []Effect
	Throttled bool          // a limit keeps due effects from starting
	More      bool          // other effects of the same partitions may be able to start at once
	Next      time.Duration // after which another effect may start; zero if that does not depend on time
}

// Clear removes the results of the last claim.
func (q *QueueClaim) Clear() {
	q.Busy, q.Full, q.Claimed, q.More, q.Throttled, q.Next = false, false, nil, false, false, 0
}

// OldestEffect is the effect of a queue that is due first.
type OldestEffect struct {
	Queue  string
	Groups int // of effects with one partition and priority, whose first ones were compared
	DueAt  time.Time
}

// PartitionKey returns Effect.Partition for an effect in a queue with limits.
func PartitionKey(partition string) string { return "/" + partition }

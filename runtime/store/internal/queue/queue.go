// Package queue decides which due effects of a queue may start. It is the same for all databases.
//
// A driver locks the queue, reads the clock and what this package needs, calls [Claim.Start], and writes what it returns, all in one transaction.
//
// An effect without UseQueue is in a queue of its own name, without limits. For a queue with limits, the driver reads the first due effects of
// up to 64 partitions. It counts the effects in progress from their rows, so no counter can be wrong after a crash. For a rate, the table
// queue_limits stores from when a full burst can start again, and each start moves that time by the share of one effect.
package queue

import (
	"cmp"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Priorities are those that effects can have, the first to start first.
var Priorities = []int{-1, 0, 1}

// maxPartitions is how many partitions a claim reads at most.
const maxPartitions = 64

// Limit is what the database remembers for a queue, or for one of its partitions. A missing row is a zero one. Times are microseconds since the epoch.
type Limit struct {
	Partition    string // "" for the queue itself
	FullAt       int64  // from when a full burst can start
	StoppedUntil int64  // by an operator, or because an executor returned actors.RetryAfter
}

// Waiting is a pending effect. Unless it is due, it is delayed or in progress.
type Waiting struct {
	ID        string
	Partition string
	Priority  int
	Due       int64
	Weight    int
}

// Claim is one claim, with what the driver has read for it.
type Claim struct {
	*store.QueueClaim
	Now        int64
	Partitions []string       // with pending effects, from QueueClaim.After on, at most MaxPartitions()
	Waiting    []Waiting      // the first PerPartitionRead effects of each partition and priority by Due, in any order
	InProgress map[string]int // effects that are claimed, by partition
	Limits     []*Limit       // of the queue and the partitions

	next int64 // when the next effect may start, or 0
}

// New returns a claim for which nothing was read yet.
func New(q *store.QueueClaim, now int64) *Claim {
	return &Claim{QueueClaim: q, Now: now, InProgress: map[string]int{}}
}

// MaxPartitions returns how many partitions to read. Usually each of them starts an effect. If not, the next claim goes on behind them.
func (c *Claim) MaxPartitions() int { return min(c.Slots, maxPartitions) }

// PerPartitionRead returns how many effects to read of each partition. If one can start more of them, QueueClaim.More is set.
func (c *Claim) PerPartitionRead() int { return c.Slots/max(len(c.Partitions), 1) + 1 }

// PartitionOf returns the partition of one of the effects.
func (c *Claim) PartitionOf(id string) string {
	n := slices.IndexFunc(c.Waiting, func(w Waiting) bool { return w.ID == id })
	return c.Waiting[n].Partition
}

// CountsInProgress reports whether InProgress is needed.
func (c *Claim) CountsInProgress() bool { return c.Total.Concurrency+c.PerPartition.Concurrency > 0 }

// Start returns the effects that start now, and the rows that change with that. The partitions take turns: each starts one effect in each round.
func (c *Claim) Start() (ids []string, changed []*Limit) {
	c.next, c.More, c.Full, c.Throttled = 0, false, false, false
	waiting, read := map[string][]Waiting{}, map[string]int{}
	slices.SortFunc(c.Waiting, func(a, b Waiting) int {
		return cmp.Or(cmp.Compare(a.Priority, b.Priority), cmp.Compare(a.Due, b.Due), cmp.Compare(a.ID, b.ID))
	})
	for _, w := range c.Waiting {
		if w.Due > c.Now {
			c.wait(w.Due)
			continue
		}
		waiting[w.Partition] = append(waiting[w.Partition], w)
		read[w.Partition]++
	}
	total := c.limited(c.Total, "")
	for _, n := range c.InProgress {
		total.inProgress += n
	}
	partitions := map[string]*limited{}
	for _, p := range c.Partitions {
		partitions[p] = c.limited(c.PerPartition, p)
		partitions[p].inProgress = c.InProgress[p]
	}
	last := c.After
	for started := true; started; {
		started = false
		for _, p := range c.Partitions {
			if len(waiting[p]) == 0 {
				continue
			}
			if len(ids) == c.Slots {
				c.After = last
				return ids, c.changed(total, partitions)
			}
			w := waiting[p][0]
			if !c.allows(partitions[p], w.Weight) {
				waiting[p] = nil // the effects behind it wait for it
				continue
			}
			if !c.allows(total, w.Weight) {
				c.After, c.Full = last, true // it is the first one next time, so that lighter effects do not overtake it forever
				return ids, c.changed(total, partitions)
			}
			partitions[p].start(w.Weight, c.Now)
			total.start(w.Weight, c.Now)
			ids, waiting[p], last, started = append(ids, w.ID), waiting[p][1:], p, true
			if len(waiting[p]) == 0 && read[p] >= c.PerPartitionRead() {
				c.More = true
			}
		}
	}
	c.After = ""
	if len(c.Partitions) == c.MaxPartitions() {
		c.After = c.Partitions[len(c.Partitions)-1]
	}
	return ids, c.changed(total, partitions)
}

// changed returns the rows to write, and sets QueueClaim.Next.
func (c *Claim) changed(total *limited, partitions map[string]*limited) (rows []*Limit) {
	c.Next = 0
	if c.next != 0 {
		c.Next = time.Duration(c.next-c.Now) * time.Microsecond
	}
	for _, l := range append([]*limited{total}, sorted(c.Partitions, partitions)...) {
		if l.changed {
			rows = append(rows, l.Limit)
		}
	}
	return rows
}

func sorted(names []string, partitions map[string]*limited) (list []*limited) {
	for _, p := range slices.Sorted(slices.Values(names)) {
		list = append(list, partitions[p])
	}
	return list
}

// limited is a queue or a partition during a claim.
type limited struct {
	*Limit
	limit      untyped.Limit
	inProgress int
	changed    bool
}

func (c *Claim) limited(limit untyped.Limit, partition string) *limited {
	l := &limited{Limit: &Limit{Partition: partition}, limit: limit}
	if n := slices.IndexFunc(c.Limits, func(r *Limit) bool { return r.Partition == partition }); n >= 0 {
		l.Limit = c.Limits[n]
	}
	if limit.Rate > 0 {
		if latest := c.Now + l.cost(limit.Burst); l.FullAt > latest { // the clock was set back
			l.FullAt, l.changed = latest, true
		}
	}
	return l
}

// allows reports whether an effect may start. If only time is missing, it notes when that has passed.
func (c *Claim) allows(l *limited, weight int) bool {
	if l.limit.Concurrency > 0 && l.inProgress >= l.limit.Concurrency {
		c.Throttled = true
		return false
	}
	from := l.StoppedUntil
	if l.limit.Rate > 0 {
		from = max(from, l.FullAt+l.cost(weight)-l.cost(l.limit.Burst))
	}
	if from <= c.Now {
		return true
	}
	c.Throttled = true
	c.wait(from)
	return false
}

// wait notes a time at which another effect may start.
func (c *Claim) wait(until int64) {
	if c.next == 0 || until < c.next {
		c.next = until
	}
}

// cost returns the time in which a limit allows this weight, in microseconds.
func (l *limited) cost(weight int) int64 {
	rate := int64(l.limit.Rate)
	return (int64(weight)*l.limit.Per.Microseconds() + rate - 1) / rate
}

func (l *limited) start(weight int, now int64) {
	l.inProgress++
	if l.limit.Rate > 0 {
		l.FullAt, l.changed = max(l.FullAt, now)+l.cost(weight), true
	}
}

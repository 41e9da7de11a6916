package mysql

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/queue"
)

var (
	queueWaiting      = declare("QueueWaiting")
	queueLock         = declare("QueueLock")
	queueExists       = declare("QueueExists")
	queueCreate       = declare("QueueCreate")
	queuePartitions   = declare("QueuePartitions")
	queueDue          = declare("QueueDue")
	queueInProgress   = declare("QueueInProgress")
	queueLimits       = declare("QueueLimits")
	effectsRows       = declare("EffectsRows")
	queueLimitSet     = declare("QueueLimitSet")
	queueStop         = declare("QueueStop")
	queueLimitsForget = declare("QueueLimitsForget")
)

// ClaimQueue takes due effects of a queue with limits.
func (s *engine) ClaimQueue(ctx context.Context, q *store.QueueClaim) error {
	q.Clear()
	if found, err := s.waiting(ctx, queueWaiting, q.Queue); err != nil || !found {
		q.After = ""
		return err
	}
	before := *q
	return s.write(ctx, "claim from queue "+q.Queue, func(w *work) error {
		*q = before
		locked, err := w.lockQueue(q.Queue)
		if err != nil {
			return err
		}
		if !locked {
			q.Busy = true
			return nil
		}
		if err := w.readClock(nil); err != nil {
			return err
		}
		c := queue.New(q, w.Now)
		if err := w.readQueue(c); err != nil {
			return err
		}
		ids, limits := c.Start()
		return w.startEffects(c, ids, limits)
	})
}

// lockQueue returns false if another process has locked the queue.
func (w *work) lockQueue(name string) (bool, error) {
	_, locked, err := w.first(queueLock, name)
	if err != nil || locked {
		return locked, err
	}
	_, exists, err := w.first(queueExists, name)
	if err != nil || exists {
		return false, err
	}
	if _, err := w.exec(queueCreate, name); err != nil {
		return false, err
	}
	_, locked, err = w.first(queueLock, name)
	return locked, err
}

// readQueue reads what the claim decides by.
func (w *work) readQueue(c *queue.Claim) error {
	firstDue, err := w.readPartitions(c)
	if err != nil {
		return err
	}
	var due []any
	limits := []any{c.Queue, ""}
	for _, p := range c.Partitions {
		limits = append(limits, c.Queue, p)
		if len(firstDue[p]) >= c.PerPartitionRead() && len(c.Skip) == 0 {
			c.Waiting = append(c.Waiting, firstDue[p]...)
			continue
		}
		for _, priority := range queue.Priorities {
			due = append(due, c.Queue, p, priority, strings.Join(c.Skip, ","), c.PerPartitionRead())
		}
	}
	err = w.each(queueDue, 5, due, func(r row) error {
		c.Waiting = append(c.Waiting, readWaiting(r))
		return nil
	})
	if err != nil {
		return err
	}
	if c.CountsInProgress() {
		err := w.all(queueInProgress, func(r row) error {
			c.InProgress[r.text(0)] = int(r.int(1))
			return nil
		}, c.Queue, c.Now)
		if err != nil {
			return err
		}
	}
	return w.each(queueLimits, 2, limits, func(r row) error {
		c.Limits = append(c.Limits, &queue.Limit{Partition: r.text(0), FullAt: r.int(1), StoppedUntil: r.int(2)})
		return nil
	})
}

// maxSuccessors limits the partitions of a queue that are remembered between claims.
const maxSuccessors = 10_000

// readPartitions finds the partitions of a claim. It returns those of their first two effects that are due, which is all that a claim over many
// partitions needs.
func (w *work) readPartitions(c *queue.Claim) (firstDue map[string][]queue.Waiting, err error) {
	if c.Successors == nil || len(c.Successors) > maxSuccessors {
		c.Successors = map[string]string{}
	}
	firstDue = map[string][]queue.Waiting{}
	following := map[string][]queue.Waiting{}
	for partition := c.After; len(c.Partitions) < c.MaxPartitions(); {
		if err := w.readFollowing(c, partition, following); err != nil {
			return nil, err
		}
		first := following[partition]
		if len(first) == 0 {
			delete(c.Successors, partition)
			break
		}
		next := min(first[0].Partition, first[len(first)-1].Partition) // the rows of a union have no order
		firstDue[next] = slices.DeleteFunc(first, func(e queue.Waiting) bool { return e.Partition != next || e.Due > c.Now })
		c.Partitions = append(c.Partitions, next)
		c.Successors[partition] = next
		partition = next
	}
	return firstDue, nil
}

// readFollowing reads the first two effects after a partition, unless the map has them. The same statement reads those after the partitions
// that followed it in earlier claims. So a claim needs one round trip for all partitions, and another one for each that is new.
func (w *work) readFollowing(c *queue.Claim, partition string, following map[string][]queue.Waiting) error {
	var partitions []string
	var args []any
	for known := true; known && len(c.Partitions)+len(partitions) < c.MaxPartitions(); {
		if _, read := following[partition]; read {
			break
		}
		following[partition] = nil
		args = append(args, len(partitions), c.Queue, partition)
		partitions = append(partitions, partition)
		partition, known = c.Successors[partition]
	}
	return w.each(queuePartitions, 3, args, func(r row) error {
		p := partitions[r.int(5)]
		following[p] = append(following[p], readWaiting(r))
		return nil
	})
}

func readWaiting(r row) queue.Waiting {
	return queue.Waiting{ID: r.text(0), Partition: r.text(1), Priority: int(r.int(2)), Due: r.int(3), Weight: int(r.int(4))}
}

// startEffects claims effects and writes the limits that they use.
func (w *work) startEffects(c *queue.Claim, ids []string, limits []*queue.Limit) error {
	var claimed []any
	err := w.each(effectsRows, 1, values(ids), func(r row) error {
		e := readEffect(r)
		e.Queue, e.Partition = c.Queue, c.PartitionOf(e.ID)
		c.Claimed, claimed = append(c.Claimed, e), append(claimed, e.ID)
		return nil
	})
	if err != nil {
		return err
	}
	if err := w.change(effectsClaim, []any{c.Owner, w.Now + c.Lease.Microseconds()}, claimed); err != nil {
		return err
	}
	set := &rows{statement: queueLimitSet}
	for _, l := range limits {
		set.add(c.Queue, l.Partition, l.FullAt)
	}
	return w.writeAll(set)
}

// StopPartition lets no effect of a partition start for a while.
func (s *engine) StopPartition(ctx context.Context, name, partition string, d time.Duration) error {
	return s.write(ctx, "stop a partition of queue "+name, func(w *work) error {
		_, err := w.exec(queueStop, name, partition, s.offset.Load()+d.Microseconds())
		return err
	})
}

// ForgetLimits deletes what limits nothing any more.
func (s *engine) ForgetLimits(ctx context.Context, limit int) (n int, err error) {
	err = s.write(ctx, "forget limits of queues", func(w *work) error {
		deleted, err := w.exec(queueLimitsForget, s.offset.Load(), limit)
		n = int(deleted)
		return err
	})
	return n, err
}

package sqlite

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/queue"
)

var (
	queueWaiting      = declare("QueueWaiting")
	queuePartitions   = declare("QueuePartitions")
	queueDue          = declare("QueueDue")
	queueInProgress   = declare("QueueInProgress")
	queueLimits       = declare("QueueLimits")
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
		c := queue.New(q, w.Now)
		if err := w.readQueue(c); err != nil {
			return err
		}
		ids, limits := c.Start()
		for _, l := range limits {
			if _, err := w.exec(queueLimitSet, q.Queue, l.Partition, l.FullAt); err != nil {
				return err
			}
		}
		var err error
		q.Claimed, err = w.claimEffects(ids, q.Owner, q.Lease)
		return err
	})
}

// readQueue reads the effects and limits that the claim needs.
func (w *work) readQueue(c *queue.Claim) error {
	err := w.all(queuePartitions, func(r row) error {
		c.Partitions = append(c.Partitions, r.text(0))
		return nil
	}, c.Queue, c.After, c.MaxPartitions())
	if err != nil {
		return err
	}
	for _, p := range c.Partitions {
		err := w.all(queueDue, func(r row) error {
			c.Waiting = append(c.Waiting, queue.Waiting{ID: r.text(0), Partition: p, Priority: int(r.int(1)), Due: r.int(2), Weight: int(r.int(3))})
			return nil
		}, c.Queue, p, list(append([]string{}, c.Skip...)), c.PerPartitionRead())
		if err != nil {
			return err
		}
	}
	if c.CountsInProgress() {
		err := w.all(queueInProgress, func(r row) error {
			c.InProgress[r.text(0)] = int(r.int(1))
			return nil
		}, c.Queue, w.Now)
		if err != nil {
			return err
		}
	}
	return w.all(queueLimits, func(r row) error {
		c.Limits = append(c.Limits, &queue.Limit{Partition: r.text(0), FullAt: r.int(1), StoppedUntil: r.int(2)})
		return nil
	}, c.Queue, list(append([]string{""}, c.Partitions...)))
}

// StopPartition lets no effect of a partition start for a while.
func (s *engine) StopPartition(ctx context.Context, name, partition string, d time.Duration) error {
	return s.write(ctx, "stop a partition of queue "+name, func(w *work) error {
		_, err := w.exec(queueStop, name, partition, w.Now+d.Microseconds())
		return err
	})
}

// ForgetLimits deletes queue limit rows that no longer have an effect.
func (s *engine) ForgetLimits(ctx context.Context, limit int) (n int, err error) {
	err = s.write(ctx, "forget limits of queues", func(w *work) error {
		deleted, err := w.exec(queueLimitsForget, w.Now, limit)
		n = int(deleted)
		return err
	})
	return n, err
}

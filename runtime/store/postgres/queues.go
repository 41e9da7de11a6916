package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/queue"
)

var (
	queueLock         = declare("QueueLock")
	queuePartitions   = declare("QueuePartitions")
	queueDue          = declare("QueueDue")
	queueInProgress   = declare("QueueInProgress")
	queueLimits       = declare("QueueLimits")
	queueClaim        = declare("QueueClaim")
	queueLimitSet     = declare("QueueLimitSet")
	queueStop         = declare("QueueStop")
	queueLimitsForget = declare("QueueLimitsForget")
)

// ClaimQueue takes due effects of a queue with limits.
func (s *engine) ClaimQueue(ctx context.Context, q *store.QueueClaim) error {
	before := *q
	return s.transact(ctx, "claim from queue "+q.Queue, lockTimeout, func(w *work) error {
		*q = before
		q.Clear()
		c := queue.New(q, 0)
		locked, err := w.lockQueue(c)
		if err != nil {
			return err
		}
		if !locked {
			q.Busy = true
			return nil
		}
		c.Now = w.Now
		if len(c.Partitions) == 0 {
			q.After = ""
			return nil
		}
		if err := w.readQueue(c); err != nil {
			return err
		}
		ids, limits := c.Start()
		if len(ids) > 0 {
			w.wrote = true
			w.query(queueClaim, func(rows pgx.Rows) error {
				e, err := readEffect(rows)
				e.Queue, e.Partition = q.Queue, c.PartitionOf(e.ID)
				q.Claimed = append(q.Claimed, e)
				return err
			}, ids, w.Now, q.Owner, q.Lease.Microseconds())
		}
		if len(limits) > 0 {
			w.exec(queueLimitSet, q.Queue,
				column(limits, func(l *queue.Limit) string { return l.Partition }), column(limits, func(l *queue.Limit) int64 { return l.FullAt }))
		}
		return nil
	})
}

// lockQueue locks the queue, and reads the clock and the partitions. It returns false if another process has locked the queue.
func (w *work) lockQueue(c *queue.Claim) (locked bool, err error) {
	w.query(queueLock, func(rows pgx.Rows) error { return rows.Scan(&locked) }, w.store.lockNumber(store.Key{Type: "queue/", ID: c.Queue}))
	w.clock(&w.Now)
	w.query(queuePartitions, func(rows pgx.Rows) error {
		var p string
		err := rows.Scan(&p)
		c.Partitions = append(c.Partitions, p)
		return err
	}, c.Queue, c.After, c.MaxPartitions())
	return locked, w.sync()
}

// readQueue reads the effects and limits that the claim needs.
func (w *work) readQueue(c *queue.Claim) error {
	w.query(queueDue, func(rows pgx.Rows) error {
		var e queue.Waiting
		err := rows.Scan(&e.ID, &e.Partition, &e.Priority, &e.Due, &e.Weight)
		c.Waiting = append(c.Waiting, e)
		return err
	}, c.Queue, c.Partitions, queue.Priorities, append([]string{}, c.Skip...), c.PerPartitionRead())
	if c.CountsInProgress() {
		w.query(queueInProgress, func(rows pgx.Rows) error {
			var p string
			var n int
			err := rows.Scan(&p, &n)
			c.InProgress[p] = n
			return err
		}, c.Queue, c.Now)
	}
	w.query(queueLimits, func(rows pgx.Rows) error {
		l := &queue.Limit{}
		c.Limits = append(c.Limits, l)
		return rows.Scan(&l.Partition, &l.FullAt, &l.StoppedUntil)
	}, c.Queue, append([]string{""}, c.Partitions...))
	return w.sync()
}

// StopPartition lets no effect of a partition start for a while.
func (s *engine) StopPartition(ctx context.Context, name, partition string, d time.Duration) error {
	return s.single(ctx, "stop a partition of queue "+name, func(p *pipe) {
		p.exec(queueStop, name, partition, s.offset.Load(), d.Microseconds())
	}, func() bool { return true })
}

// ForgetLimits deletes queue limit rows that no longer have an effect.
func (s *engine) ForgetLimits(ctx context.Context, limit int) (n int, err error) {
	err = s.single(ctx, "forget limits of queues", func(p *pipe) {
		p.counted(queueLimitsForget, &n, s.offset.Load(), limit)
	}, func() bool { return n > 0 })
	return n, err
}

package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	queueBacklog       = declare("QueueBacklog")
	partitionBacklogs  = declare("PartitionBacklogs")
	failedEffectsCount = declare("FailedEffectsCount")
	queueStopSet       = declare("QueueStopSet")
	queuesStopped      = declare("QueuesStopped")
)

// QueueBacklogs counts the effects of each queue.
func (s *Store) QueueBacklogs(ctx context.Context, queues []string, now time.Time, limit int) (backlogs []store.Backlog, err error) {
	err = s.read(ctx, "count the effects of queues", func(q *pipe) {
		backlogs = nil
		for _, name := range queues {
			q.query(queueBacklog, func(rows pgx.Rows) error {
				var b store.Backlog
				var first int64
				err := rows.Scan(&b.Pending, &b.Due, &first, &b.InProgress)
				b.FirstDue = mailbox.Time(first)
				backlogs = append(backlogs, b)
				return err
			}, now.UnixMicro(), name, limit)
		}
	})
	return backlogs, err
}

// PartitionBacklogs counts the effects of the partitions of a queue.
func (s *Store) PartitionBacklogs(ctx context.Context, p store.PartitionPage) (backlogs []store.Backlog, err error) {
	err = s.read(ctx, "count the effects of partitions", func(q *pipe) {
		backlogs = nil
		inProgress := map[string]int{}
		q.query(queueInProgress, func(rows pgx.Rows) error {
			var name string
			var n int
			err := rows.Scan(&name, &n)
			inProgress[name] = n
			return err
		}, p.Queue, p.Now.UnixMicro())
		q.query(partitionBacklogs, func(rows pgx.Rows) error {
			var b store.Backlog
			var first, stopped int64
			err := rows.Scan(&b.Partition, &b.Pending, &b.Due, &first, &stopped)
			b.InProgress, b.FirstDue, b.StoppedUntil = inProgress[b.Partition], mailbox.Time(first), mailbox.Time(stopped)
			backlogs = append(backlogs, b)
			return err
		}, p.Queue, p.Now.UnixMicro(), p.From, p.Effects, p.Partitions)
	})
	return backlogs, err
}

// CountFailedEffects counts the effects that were given up, by name.
func (s *Store) CountFailedEffects(ctx context.Context, limit int) (counts map[string]int, err error) {
	err = s.read(ctx, "count failed effects", func(q *pipe) {
		counts = map[string]int{}
		q.query(failedEffectsCount, func(rows pgx.Rows) error {
			var name string
			var n int
			err := rows.Scan(&name, &n)
			counts[name] = n
			return err
		}, limit)
	})
	return counts, err
}

// StopQueue stores until when a queue is stopped.
func (s *Store) StopQueue(ctx context.Context, name string, until time.Time) error {
	return s.single(ctx, "stop or start queue "+name, func(q *pipe) {
		q.exec(queueStopSet, name, mailbox.Micros(until))
	}, func() bool { return true })
}

// StoppedQueues returns those of the queues that are stopped.
func (s *Store) StoppedQueues(ctx context.Context, queues []string) (stopped map[string]time.Time, err error) {
	err = s.read(ctx, "look for stopped queues", func(q *pipe) {
		stopped = map[string]time.Time{}
		q.query(queuesStopped, func(rows pgx.Rows) error {
			var name string
			var until int64
			err := rows.Scan(&name, &until)
			stopped[name] = mailbox.Time(until)
			return err
		}, list(queues), s.offset.Load())
	})
	return stopped, err
}

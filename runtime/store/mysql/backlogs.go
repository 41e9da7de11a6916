package mysql

import (
	"context"
	"time"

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
func (s *Store) QueueBacklogs(ctx context.Context, queues []string, now time.Time, limit int) ([]store.Backlog, error) {
	return read(ctx, s, "count the effects of queues", func(q *session) (backlogs []store.Backlog, err error) {
		for _, name := range queues {
			err := q.all(queueBacklog, func(r row) error {
				backlogs = append(backlogs, store.Backlog{Pending: int(r.int(0)), Due: int(r.int(1)), FirstDue: mailbox.Time(r.int(2)), InProgress: int(r.int(3))})
				return nil
			}, now.UnixMicro(), name, now.UnixMicro(), name, limit)
			if err != nil {
				return nil, err
			}
		}
		return backlogs, nil
	})
}

// PartitionBacklogs counts the effects of the partitions of a queue.
func (s *Store) PartitionBacklogs(ctx context.Context, p store.PartitionPage) ([]store.Backlog, error) {
	return read(ctx, s, "count the effects of partitions", func(q *session) (backlogs []store.Backlog, err error) {
		inProgress := map[string]int{}
		err = q.all(queueInProgress, func(r row) error {
			inProgress[r.text(0)] = int(r.int(1))
			return nil
		}, p.Queue, p.Now.UnixMicro())
		if err != nil {
			return nil, err
		}
		err = q.all(partitionBacklogs, func(r row) error {
			backlogs = append(backlogs, store.Backlog{
				Partition: r.text(0), Pending: int(r.int(1)), Due: int(r.int(2)), InProgress: inProgress[r.text(0)],
				FirstDue: r.time(3), StoppedUntil: mailbox.Time(r.int(4)),
			})
			return nil
		}, p.Queue, p.Now.UnixMicro(), p.Queue, p.From, p.Effects, p.Partitions)
		return backlogs, err
	})
}

// CountFailedEffects counts the effects that failed permanently, by name.
func (s *Store) CountFailedEffects(ctx context.Context, limit int) (map[string]int, error) {
	return read(ctx, s, "count failed effects", func(q *session) (counts map[string]int, err error) {
		counts = map[string]int{}
		err = q.all(failedEffectsCount, func(r row) error {
			counts[r.text(0)] = int(r.int(1))
			return nil
		}, limit)
		return counts, err
	})
}

// StopQueue stores until when a queue is stopped.
func (s *Store) StopQueue(ctx context.Context, name string, until time.Time) error {
	return s.write(ctx, "stop or start queue "+name, func(w *work) error {
		_, err := w.exec(queueStopSet, name, mailbox.Micros(until))
		return err
	})
}

// StoppedQueues returns those of the queues that are stopped.
func (s *Store) StoppedQueues(ctx context.Context, queues []string) (map[string]time.Time, error) {
	return read(ctx, s, "look for stopped queues", func(q *session) (stopped map[string]time.Time, err error) {
		stopped = map[string]time.Time{}
		names := list(queues)
		err = q.allText(s.texts.text(queuesStopped, len(names)), func(r row) error {
			stopped[r.text(0)] = r.time(1)
			return nil
		}, append(names, s.offset.Load()))
		return stopped, err
	})
}

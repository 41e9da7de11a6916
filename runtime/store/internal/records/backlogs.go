package records

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	queueBacklog       = declare("QueueBacklog")
	queueInProgress    = declare("QueueInProgress")
	partitionBacklogs  = declare("PartitionBacklogs")
	failedEffectsCount = declare("FailedEffectsCount")
	queueStopSet       = declare("QueueStopSet")
	queuesStopped      = declare("QueuesStopped")
)

// QueueBacklogs counts the effects of each queue.
func (s *Store) QueueBacklogs(ctx context.Context, queues []string, now time.Time, limit int) ([]store.Backlog, error) {
	var queries []Query
	for _, name := range queues {
		queries = append(queries, queueBacklog.with(Args{"queue": name, "now": now, "limit": limit}))
	}
	scan := func(r Row) store.Backlog {
		return store.Backlog{Pending: r.int(0), Due: r.int(1), FirstDue: r.time(2), InProgress: r.int(3)}
	}
	return readAll(ctx, s.db, "count the effects of queues", scan, queries...)
}

// PartitionBacklogs counts the effects of the partitions of a queue.
func (s *Store) PartitionBacklogs(ctx context.Context, p store.PartitionPage) (backlogs []store.Backlog, err error) {
	args := Args{"queue": p.Queue, "now": p.Now, "first": p.From, "effects": p.Effects, "partitions": p.Partitions}
	results, err := s.db.Read(ctx, "count the effects of partitions", queueInProgress.with(args), partitionBacklogs.with(args))
	if err != nil {
		return nil, err
	}
	inProgress := byName(results[0], scanCount)
	for _, r := range results[1] {
		backlogs = append(backlogs, store.Backlog{
			Partition: r.text(0), Pending: r.int(1), Due: r.int(2), FirstDue: r.time(3), StoppedUntil: r.time(4), InProgress: inProgress[r.text(0)],
		})
	}
	return backlogs, nil
}

// CountFailedEffects counts the effects that failed permanently, by name.
func (s *Store) CountFailedEffects(ctx context.Context, limit int) (map[string]int, error) {
	return readMap(ctx, s.db, "count failed effects", scanCount, failedEffectsCount.with(Args{"limit": limit}))
}

// scanCount reads the count that follows a name.
func scanCount(r Row) int { return r.int(1) }

// StopQueue stores until when a queue is stopped.
func (s *Store) StopQueue(ctx context.Context, name string, until time.Time) error {
	_, err := s.db.Write(ctx, "stop or start queue "+name, queueStopSet.with(Args{"queue": name, "until": until}))
	return err
}

// StoppedQueues returns those of the queues that are stopped, and until when.
func (s *Store) StoppedQueues(ctx context.Context, queues []string) (map[string]time.Time, error) {
	scan := func(r Row) time.Time { return r.time(1) }
	return readMap(ctx, s.db, "look for stopped queues", scan, queuesStopped.with(Args{"queues": queues}))
}

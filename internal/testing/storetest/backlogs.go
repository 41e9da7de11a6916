package storetest

import (
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

var backlogTests = []test{
	{"O2/effects_are_counted_by_queue_and_partition", func(w *world) {
		w.stageMany("a", 5)
		w.stageMany("b", 2)
		w.must(w.StopPartition(w.ctx(), "api", "/b", time.Hour))
		q := api(untyped.Limit{Concurrency: 2}, untyped.Limit{})
		q.Lease = time.Hour
		want(w, "claimed", w.claimQueue(q), "a a")
		e := q.Claimed[0]
		w.flush(&store.Flush{Effects: []*store.EffectOutcome{{ID: e.ID, Instance: e.Instance, Owner: "p", Attempt: 1, ErrorKind: "x"}}})
		counts := func(b store.Backlog) [3]int { return [3]int{b.Pending, b.Due, b.InProgress} }

		queues, err := w.QueueBacklogs(w.ctx(), []string{"api", "empty"}, w.now(), 100)
		w.must(err)
		want(w, "queue", counts(queues[0]), [3]int{6, 5, 1})
		want(w, "empty queue", queues[1], store.Backlog{})
		partitions, err := w.PartitionBacklogs(w.ctx(), store.PartitionPage{Queue: "api", Now: w.now(), Effects: 5, Partitions: 9})
		w.must(err)
		want(w, "a", counts(partitions[0]), [3]int{4, 3, 1})
		want(w, "b, up to the limit", counts(partitions[1]), [3]int{1, 1, 0})
		want(w, "first", partitions[0].FirstDue, queues[0].FirstDue)
		partitions, err = w.PartitionBacklogs(w.ctx(), store.PartitionPage{Queue: "api", From: "/b", Now: w.now(), Effects: 5, Partitions: 1})
		w.must(err)
		want(w, "b is stopped", partitions[0].StoppedUntil.After(w.now()), true)
		failed, err := w.CountFailedEffects(w.ctx(), 100)
		w.must(err)
		want(w, "given up", failed["fetch"], 1)
	}},
	{"O17/a_queue_is_stopped_until_its_time_or_its_start", func(w *world) {
		stopped := func() time.Time {
			all, err := w.StoppedQueues(w.ctx(), []string{"api", "other"})
			w.must(err)
			return all["api"]
		}
		w.stageMany("a", 1)
		q, until := api(untyped.Limit{Concurrency: 2}, untyped.Limit{}), w.now().Add(time.Hour)
		w.must(w.StopQueue(w.ctx(), "api", until))
		want(w, "until", stopped(), until)
		want(w, "claimed while stopped", w.claimQueue(q), "")
		w.must(w.StopQueue(w.ctx(), "api", time.Time{}))
		want(w, "claimed after the start", w.claimQueue(q), "a")
		w.must(w.StopQueue(w.ctx(), "api", until))
		w.advance(time.Hour)
		want(w, "after its time", stopped(), time.Time{})
	}},
}

package runtime

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/outbox"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// MaxQueueStop is the longest time for which a queue can be stopped at once.
const MaxQueueStop = 30 * 24 * time.Hour

// Backlog counts the effects of a queue or of a partition.
type Backlog struct {
	Waiting      int       `json:"waiting"` // due and not started
	Delayed      int       `json:"delayed"` // until their next attempt
	InProgress   int       `json:"in_progress"`
	More         bool      `json:"more,omitzero"`          // counting stopped after MaxCount effects, so more may be waiting or delayed
	WaitingSince time.Time `json:"waiting_since,omitzero"` // of the effect that has been due for the longest time
	StoppedUntil time.Time `json:"stopped_until,omitzero"` // a queue by StopQueue, a partition by actors.RetryAfter
}

func backlogOf(b store.Backlog, now time.Time) Backlog {
	backlog := Backlog{Waiting: b.Due, Delayed: max(b.Pending-b.Due-b.InProgress, 0), InProgress: b.InProgress, More: b.Pending == MaxCount}
	if b.Due > 0 {
		backlog.WaitingSince = b.FirstDue
	}
	if b.StoppedUntil.After(now) {
		backlog.StoppedUntil = b.StoppedUntil
	}
	return backlog
}

// Queue is a queue of effects. An effect that is in no queue has one of its own name, without limits.
type Queue struct {
	Name    string   `json:"name"`
	Effects []string `json:"effects"`
	Backlog
	Failed       int            `json:"failed"`                   // among the newest MaxCount effects that were given up
	FailedByName map[string]int `json:"failed_by_name,omitempty"` // the same for each effect that has some
	Total        QueueLimit     `json:"total,omitzero"`
	PerPartition QueueLimit     `json:"per_partition,omitzero"`
}

// QueueLimit describes an actors.Limit. A zero field limits nothing.
type QueueLimit struct {
	PerSecond   float64 `json:"per_second,omitzero"`
	Concurrency int     `json:"concurrency,omitzero"`
}

func queueLimitOf(l untyped.Limit) QueueLimit {
	return QueueLimit{float64(l.Rate) / cmp.Or(l.Per, time.Second).Seconds(), l.Concurrency}
}

// HasQueue reports whether this program has a queue of that name. It reads nothing and does not ask the policy.
func (a Admin) HasQueue(name string) bool { return slices.Contains(a.rt.program.QueueNames, name) }

// Queues lists the queues of this program by name.
func (a Admin) Queues(ctx context.Context) ([]Queue, error) {
	stopped, err := a.StoppedQueues(ctx)
	if err != nil {
		return nil, err
	}
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return nil, err
	}
	backlogs, err := a.rt.store.QueueBacklogs(ctx, a.rt.program.QueueNames, now, MaxCount)
	if err != nil {
		return nil, err
	}
	failed, err := a.rt.store.CountFailedEffects(ctx, MaxCount)
	if err != nil {
		return nil, err
	}
	list := []Queue{}
	for i, name := range a.rt.program.QueueNames {
		q := Queue{Name: name, Effects: slices.Clone(a.rt.program.QueueEffects[name]), Backlog: backlogOf(backlogs[i], now)}
		q.StoppedUntil, q.FailedByName = stopped[name], map[string]int{}
		for _, effect := range q.Effects {
			if n := failed[effect]; n > 0 {
				q.Failed += n
				q.FailedByName[effect] = n
			}
		}
		if def := a.rt.program.Queues[name]; def != nil {
			q.Total, q.PerPartition = queueLimitOf(def.Total), queueLimitOf(def.PerPartition)
		}
		list = append(list, q)
	}
	return list, a.findOldest(ctx, list, now)
}

// findOldest corrects WaitingSince if a queue is so long that some of its partitions were not counted.
func (a Admin) findOldest(ctx context.Context, list []Queue, now time.Time) error {
	if !slices.ContainsFunc(list, func(q Queue) bool { return q.More && a.rt.program.Queues[q.Name] != nil }) {
		return nil
	}
	oldest, err := a.queues(ctx, now)
	for _, o := range oldest {
		if i := slices.IndexFunc(list, func(q Queue) bool { return q.Name == o.Name }); i >= 0 {
			list[i].WaitingSince = o.WaitingSince
		}
	}
	return err
}

// StoppedQueues returns until when each stopped queue is stopped, by its name.
func (a Admin) StoppedQueues(ctx context.Context) (map[string]time.Time, error) {
	if err := a.may(ctx, "list", "queue", ""); err != nil {
		return nil, err
	}
	return a.rt.store.StoppedQueues(ctx, a.rt.program.QueueNames)
}

// Partition is a partition of a queue that has pending effects.
type Partition struct {
	Key string `json:"key"`
	Backlog
}

// Partitions is one page of the partitions of a queue.
type Partitions struct {
	Partitions []Partition `json:"partitions"`
	Next       string      `json:"next,omitempty"` // where the next page begins, or "" if this is the last one
}

// Partitions lists the partitions of a queue with limits in the order of their keys, from a key on. A page ends after limit partitions (100 if
// zero, at most MaxAdminList), or after MaxCount effects.
func (a Admin) Partitions(ctx context.Context, queue, from string, limit int) (Partitions, error) {
	limit, badLimit := bounded("limit", limit, 100, MaxAdminList)
	if err := cmp.Or(a.may(ctx, "list", "queue", ""), a.checkQueue(queue), badLimit); err != nil {
		return Partitions{}, err
	}
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return Partitions{}, err
	}
	backlogs, err := a.rt.store.PartitionBacklogs(ctx, store.PartitionPage{
		Queue: queue, From: store.PartitionKey(storableText(from)), Now: now, Effects: MaxCount, Partitions: limit + 1,
	})
	page, counted := Partitions{Partitions: []Partition{}}, 0
	for i, b := range backlogs {
		p := Partition{strings.TrimPrefix(b.Partition, store.PartitionKey("")), backlogOf(b, now)}
		if i == limit {
			page.Next = p.Key
			break
		}
		if counted += b.Pending; counted == MaxCount {
			p.More, page.Next = true, p.Key+" "
		}
		page.Partitions = append(page.Partitions, p)
	}
	return page, err
}

// StopQueue stops a queue until a time, which replaces that of an earlier stop. When it returns, no process starts another effect of the
// queue. For that it waits 1.5 s, also if ctx ends. Effects in progress go on. Turns still emit effects, which wait and lose no attempts.
// A stop lasts at most 30 days. A process reads the stopped queues once a second while it has effects to start.
func (a Admin) StopQueue(ctx context.Context, queue string, until time.Time) error {
	when := until.UTC().Format(time.DateTime + " MST")
	x := action[time.Time]{name: "stop", resource: "queue", id: queue, detail: "until " + when, invalid: a.checkQueue(queue)}
	stored, err := act(ctx, a, x, func() (none time.Time, err error) {
		now, err := a.rt.store.Now(ctx)
		if err != nil {
			return none, err
		}
		if !until.After(now) || until.Sub(now) > MaxQueueStop {
			return none, &OutOfRange{"until", when, "within the next 30 days"}
		}
		if err = a.rt.store.StopQueue(ctx, queue, until); err == nil {
			time.Sleep(outbox.StopDelay)
		}
		return until, err
	})
	if err == nil && stored.Sub(until).Abs() > time.Minute { // callers compute until from the clock, so it differs a little in a repetition
		return &RepeatedAction{AuditDone}
	}
	return err
}

// StartQueue ends the stop of a queue. Its effects start again within about a second.
func (a Admin) StartQueue(ctx context.Context, queue string) error {
	x := action[struct{}]{name: "start", resource: "queue", id: queue, invalid: a.checkQueue(queue)}
	_, err := act(ctx, a, x, func() (none struct{}, err error) {
		if err = a.rt.store.StopQueue(ctx, queue, time.Time{}); err == nil {
			a.rt.notify.WorkForAll(tasks.Effects, a.rt.program.QueueEffects[queue][0], 0)
		}
		return none, err
	})
	return err
}

func (a Admin) checkQueue(name string) error {
	if a.rt.program.QueueEffects[name] == nil {
		return &OutOfRange{"queue", fmt.Sprintf("%.60q", name), fmt.Sprintf("one of %q", a.rt.program.QueueNames)}
	}
	return nil
}

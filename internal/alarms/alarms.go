// Package alarms keeps the times of many items with one timer.
//
// A timer for each of thousands of pages is expensive although it rarely fires: Go walks all timers of a processor whenever a short one of
// them was stopped or moved, as each read and each update does. Items that are due at the same time also wake the program only once.
package alarms

import (
	"container/heap"
	"sync"
	"time"
)

// maxWait keeps the sums of durations from overflowing.
const maxWait = 100 * 365 * 24 * time.Hour

// Alarm is the place of an item in one Queue, which guards it. Its zero value is not set.
type Alarm[T any] struct {
	item  T
	group *group[T] // nil if it is not set
	place int       // in the group
}

// group has the alarms of one time, at least one. Most times are rounded, so the heap has few groups and rarely changes.
type group[T any] struct {
	at     time.Duration // after the start of the queue
	place  int           // in the heap
	alarms []*Alarm[T]
}

// Queue has the alarms that are set. It is safe for concurrent use.
type Queue[T any] struct {
	ring  func(due []T)
	start time.Time

	mu     sync.Mutex
	groups map[time.Duration]*group[T]
	sorted byTime[T]   // the same groups
	timer  *time.Timer // nil before the first alarm
}

// New returns a queue that calls ring with the items whose time has come. Each call has a goroutine of its own, and may use the queue.
func New[T any](ring func(due []T)) *Queue[T] {
	return &Queue[T]{ring: ring, start: time.Now(), groups: map[time.Duration]*group[T]{}}
}

// Round returns the last time up to at that is a multiple of step after the start of the queue.
func (q *Queue[T]) Round(at time.Time, step time.Duration) time.Time {
	return q.start.Add(at.Sub(q.start).Truncate(step))
}

// Set makes an alarm ring for an item at a time, unless it is set to an earlier one.
func (q *Queue[T]) Set(a *Alarm[T], item T, at time.Time) {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := time.Now() // at may be a time of the wall clock alone, which can have jumped since the start
	after := now.Sub(q.start) + min(max(at.Sub(now), -maxWait), maxWait)
	if a.group != nil && a.group.at <= after {
		return
	}
	q.remove(a)
	g := q.groups[after]
	if g == nil {
		g = &group[T]{at: after}
		q.groups[after] = g
		if heap.Push(&q.sorted, g); g.place == 0 {
			q.arm()
		}
	}
	a.item, a.group, a.place = item, g, len(g.alarms)
	g.alarms = append(g.alarms, a)
}

// Cancel unsets an alarm. A call of ring that has begun may still have its item.
func (q *Queue[T]) Cancel(a *Alarm[T]) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.remove(a)
}

// remove takes an alarm out of its group, if it has one. q.mu is held.
func (q *Queue[T]) remove(a *Alarm[T]) {
	g := a.group
	if g == nil {
		return
	}
	last := len(g.alarms) - 1
	g.alarms[a.place], g.alarms[last].place = g.alarms[last], a.place
	g.alarms[last], g.alarms, a.group = nil, g.alarms[:last], nil
	if last > 0 {
		return
	}
	wasFirst := g.place == 0
	delete(q.groups, g.at)
	if heap.Remove(&q.sorted, g.place); wasFirst {
		q.arm()
	}
}

// arm sets the timer to the first group. q.mu is held.
func (q *Queue[T]) arm() {
	switch {
	case len(q.sorted) == 0:
		q.timer.Stop()
	case q.timer == nil:
		q.timer = time.AfterFunc(q.sorted[0].at-time.Since(q.start), q.fire)
	default:
		q.timer.Reset(q.sorted[0].at - time.Since(q.start))
	}
}

func (q *Queue[T]) fire() {
	var due []T
	q.mu.Lock()
	for now := time.Since(q.start); len(q.sorted) > 0 && q.sorted[0].at <= now; {
		g := heap.Pop(&q.sorted).(*group[T])
		delete(q.groups, g.at)
		for _, a := range g.alarms {
			due, a.group = append(due, a.item), nil
		}
	}
	q.arm()
	q.mu.Unlock()
	if len(due) > 0 {
		q.ring(due)
	}
}

// byTime implements heap.Interface.
type byTime[T any] []*group[T]

func (h byTime[T]) Len() int           { return len(h) }
func (h byTime[T]) Less(i, j int) bool { return h[i].at < h[j].at }

func (h byTime[T]) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].place, h[j].place = i, j
}

func (h *byTime[T]) Push(item any) {
	g := item.(*group[T])
	g.place, *h = len(*h), append(*h, g)
}

func (h *byTime[T]) Pop() any {
	last := len(*h) - 1
	g := (*h)[last]
	(*h)[last], *h = nil, (*h)[:last]
	return g
}

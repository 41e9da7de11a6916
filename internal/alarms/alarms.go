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

// Alarm is the place of an item in one Queue, which guards it. Its zero value is not set.
type Alarm[T any] struct {
	item  T
	at    time.Time
	place int // in the heap, from 1; 0 if it is not set
}

// Queue has the alarms that are set. It is safe for concurrent use.
type Queue[T any] struct {
	ring  func(due []T)
	start time.Time

	mu     sync.Mutex
	alarms byTime[T]
	timer  *time.Timer // nil before the first alarm
}

// New returns a queue that calls ring with the items whose time has come. Each call has a goroutine of its own, and may use the queue.
func New[T any](ring func(due []T)) *Queue[T] {
	return &Queue[T]{ring: ring, start: time.Now()}
}

// Round returns the last time up to at that is a multiple of step after the start of the queue.
func (q *Queue[T]) Round(at time.Time, step time.Duration) time.Time {
	return q.start.Add(at.Sub(q.start).Truncate(step))
}

// Set makes an alarm ring for an item at a time, unless it is set to an earlier one.
func (q *Queue[T]) Set(a *Alarm[T], item T, at time.Time) {
	q.mu.Lock()
	defer q.mu.Unlock()
	switch {
	case a.place == 0:
		a.item, a.at = item, at
		heap.Push(&q.alarms, a)
	case at.Before(a.at):
		a.at = at
		heap.Fix(&q.alarms, a.place-1)
	default:
		return
	}
	if a.place == 1 {
		q.arm()
	}
}

// Cancel unsets an alarm. A call of ring that has begun may still have its item.
func (q *Queue[T]) Cancel(a *Alarm[T]) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if place := a.place; place > 0 {
		heap.Remove(&q.alarms, place-1)
		if place == 1 {
			q.arm()
		}
	}
}

// arm sets the timer to the first alarm. q.mu is held.
func (q *Queue[T]) arm() {
	switch {
	case q.timer == nil:
		q.timer = time.AfterFunc(time.Until(q.alarms[0].at), q.fire)
	case len(q.alarms) == 0:
		q.timer.Stop()
	default:
		q.timer.Reset(time.Until(q.alarms[0].at))
	}
}

func (q *Queue[T]) fire() {
	var due []T
	q.mu.Lock()
	for now := time.Now(); len(q.alarms) > 0 && !q.alarms[0].at.After(now); {
		due = append(due, heap.Pop(&q.alarms).(*Alarm[T]).item)
	}
	q.arm()
	q.mu.Unlock()
	if len(due) > 0 {
		q.ring(due)
	}
}

// byTime implements heap.Interface.
type byTime[T any] []*Alarm[T]

func (h byTime[T]) Len() int           { return len(h) }
func (h byTime[T]) Less(i, j int) bool { return h[i].at.Before(h[j].at) }

func (h byTime[T]) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].place, h[j].place = i+1, j+1
}

func (h *byTime[T]) Push(item any) {
	a := item.(*Alarm[T])
	*h = append(*h, a)
	a.place = len(*h)
}

func (h *byTime[T]) Pop() any {
	last := len(*h) - 1
	a := (*h)[last]
	(*h)[last], *h, a.place = nil, (*h)[:last], 0
	return a
}

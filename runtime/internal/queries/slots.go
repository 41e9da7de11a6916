package queries

import (
	"slices"
	"sort"
	"sync"
	"time"
)

// slotQueue limits reads for followers. One change makes many of them due at once. A free slot goes to the read that
// would have ended first if none had to wait. So few pages wait for a slow read, and a slow read is overtaken only by those that arrive
// within its own duration.
type slotQueue struct {
	mu      sync.Mutex
	free    int       // 0 while a ticket waits
	waiting []*ticket // in the order of their ends
}

// ticket is the place of one read in a slotQueue.
type ticket struct {
	end      time.Time
	admitted chan struct{} // closed when the read has a slot
}

// enter adds a read that is expected to take this long. The caller calls leave, whether the read was admitted or not.
func (q *slotQueue) enter(expected time.Duration) *ticket {
	q.mu.Lock()
	defer q.mu.Unlock()
	t := &ticket{end: time.Now().Add(expected), admitted: make(chan struct{})}
	place := sort.Search(len(q.waiting), func(i int) bool { return q.waiting[i].end.After(t.end) })
	q.waiting = slices.Insert(q.waiting, place, t)
	q.admit()
	return t
}

// leave gives up the slot of a ticket, or its place.
func (q *slotQueue) leave(t *ticket) {
	q.mu.Lock()
	defer q.mu.Unlock()
	select {
	case <-t.admitted:
		q.free++
		q.admit()
	default:
		place := slices.Index(q.waiting, t)
		q.waiting = slices.Delete(q.waiting, place, place+1)
	}
}

// admit gives a free slot to the first ticket. q.mu is held.
func (q *slotQueue) admit() {
	if q.free > 0 && len(q.waiting) > 0 {
		close(q.waiting[0].admitted)
		q.free, q.waiting = q.free-1, q.waiting[1:]
	}
}

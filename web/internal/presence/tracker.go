// Package presence records in the database who has a page open in this process, and at which place.
//
// A Tracker counts the pages of each person in memory. It writes only what others can see: that a person arrived or left, and that an
// activity began or ended. A second tab, a reload and continued typing write nothing. All rows belong to one lease, so that the people of a
// process that died disappear without a write. While no person is present, the tracker has no timer and executes no statement.
//
// The transaction that writes rows also counts a change of their places in topic:presence. A tracker that finds its own lease expired begins
// another one, and writes all of its rows again.
package presence

import (
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	linger        = 3500 * time.Millisecond // a person stays after the last page closed: 3 s to return, and time for another process to write (P2)
	activityLasts = 6 * time.Second         // after it was last reported (P5)
	activityPause = time.Second             // between the beginnings of two activities of one person at one place
)

// Tracker keeps the people of one process. Its methods can be called concurrently, and only Run waits for the database.
type Tracker struct {
	store store.Presence
	log   *slog.Logger
	wake  chan struct{} // receives when changed gets a key
	ran   atomic.Bool

	mu      sync.Mutex
	people  map[key]*Stay
	changed map[key]bool // rows to write, or to remove if they are not in people
	stopped bool
}

type key struct{ place, person string }

// New returns a tracker, which writes nothing until Run is called.
func New(s store.Presence, log *slog.Logger) *Tracker {
	return &Tracker{store: s, log: log, wake: make(chan struct{}, 1), people: map[key]*Stay{}, changed: map[key]bool{}}
}

// Stay is one person at one place. All pages of that person share it.
type Stay struct {
	tracker *Tracker // whose mutex guards the other fields
	key     key
	row     store.Present
	pages   int
	timer   *time.Timer // calls expire; nil until it is first needed

	leavesAt   time.Time // if no page is open
	doingSince time.Time
	doingUntil time.Time
}

// Enter counts a page of a person at a place. The caller calls Leave once for each Enter. If pages differ in name or picture, the newest
// one counts. who.Doing is ignored.
func (t *Tracker) Enter(who store.Present) *Stay {
	t.mu.Lock()
	defer t.mu.Unlock()
	k := key{who.Place, who.Person}
	s := t.people[k]
	if s == nil {
		s = &Stay{tracker: t, key: k}
		t.people[k] = s
	}
	s.pages++
	if who.Doing = s.row.Doing; who != s.row {
		s.row = who
		t.markChanged(k)
	}
	return s
}

// Leave counts a page less. pause is how long the page waits before it returns, if it is known to do so.
func (s *Stay) Leave(pause time.Duration) {
	s.tracker.mu.Lock()
	defer s.tracker.mu.Unlock()
	s.pages--
	if at := time.Now().Add(pause + linger); at.After(s.leavesAt) {
		s.leavesAt = at
	}
	s.setTimer()
}

// Do begins or continues an activity, or ends it if activity is "". An activity that begins within a second of the one before is ignored,
// which limits the writes that one person can cause with any number of connections.
func (s *Stay) Do(activity string) {
	s.tracker.mu.Lock()
	defer s.tracker.mu.Unlock()
	now := time.Now()
	if activity != "" && activity != s.row.Doing {
		if now.Sub(s.doingSince) < activityPause {
			return
		}
		s.doingSince = now
	}
	s.doingUntil = now.Add(activityLasts)
	s.setDoing(activity)
	s.setTimer()
}

// expire ends the stay or its activity if the time has come.
func (s *Stay) expire() {
	t := s.tracker
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stopped || t.people[s.key] != s {
		return
	}
	now := time.Now()
	if s.pages == 0 && !now.Before(s.leavesAt) {
		delete(t.people, s.key)
		t.markChanged(s.key)
		return
	}
	if !now.Before(s.doingUntil) {
		s.setDoing("")
	}
	s.setTimer()
}

// setTimer plans the next call of expire. The mutex is held.
func (s *Stay) setTimer() {
	var next time.Time
	if s.pages == 0 {
		next = s.leavesAt
	}
	if s.row.Doing != "" && (next.IsZero() || s.doingUntil.Before(next)) {
		next = s.doingUntil
	}
	switch {
	case next.IsZero() || s.tracker.stopped:
	case s.timer == nil:
		s.timer = time.AfterFunc(time.Until(next), s.expire)
	default:
		s.timer.Reset(time.Until(next))
	}
}

// setDoing changes the activity. The mutex is held.
func (s *Stay) setDoing(activity string) {
	if s.row.Doing != activity {
		s.row.Doing = activity
		s.tracker.markChanged(s.key)
	}
}

// markChanged makes Run write a row. The mutex is held.
func (t *Tracker) markChanged(k key) {
	t.changed[k] = true
	select {
	case t.wake <- struct{}{}:
	default:
	}
}

// takeChanges returns up to limit rows that have to be written.
func (t *Tracker) takeChanges(limit int) (set, remove []store.Present) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for k := range t.changed {
		if len(set)+len(remove) == limit {
			break
		}
		delete(t.changed, k)
		if s := t.people[k]; s != nil {
			set = append(set, s.row)
		} else {
			remove = append(remove, store.Present{Place: k.place, Person: k.person})
		}
	}
	return set, remove
}

// returnChanges takes back rows that could not be written.
func (t *Tracker) returnChanges(rows []store.Present) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, row := range rows {
		t.changed[key{row.Place, row.Person}] = true
	}
}

// changeAll prepares for a new lease, which needs all rows and has none to remove.
func (t *Tracker) changeAll() {
	t.mu.Lock()
	defer t.mu.Unlock()
	clear(t.changed)
	for k := range t.people {
		t.changed[k] = true
	}
}

// counts returns how many people are present, and how many rows have to be written.
func (t *Tracker) counts() (people, changed int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.people), len(t.changed)
}

// stop ends all activities, and keeps all people from now on.
func (t *Tracker) stop() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stopped = true
	for _, s := range t.people {
		s.setDoing("")
		if s.timer != nil {
			s.timer.Stop()
		}
	}
}

package topic

import (
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/pace"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// updateRate limits the updates of one actor. An update counts once for each of its commits, and at most maxCounted times. So up to 40
// commits a second are shown immediately, and a faster stream ten times a second (R12).
var updateRate = pace.Limit{Every: 25 * time.Millisecond, Burst: 12}

const maxCounted = 4

// inbox holds what a topic was told and has not looked at. It has its own lock, so that notifying a topic never waits.
type inbox struct {
	mu      sync.Mutex
	rows    []untyped.Broadcast
	gap     bool // something is missing, so all targets must be compared
	running bool // a goroutine updates the topic
	closed  bool
	meter   pace.Meter
	timer   *time.Timer
	retry   time.Time // when targets that failed are due; zero if there are none
	pause   time.Time // the database could not be read: no update before

	// For operators.
	notified  time.Time // when the oldest notification that waits arrived
	updating  time.Time // the same for the update that runs
	readError string    // kind of the error of the last read, if it failed
}

// maxRows is the number of broadcast rows that wait. More of them are treated as a gap.
const maxRows = 256

func (i *inbox) close() {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.closed, i.rows = true, nil
	if i.timer != nil {
		i.timer.Stop()
	}
}

// notify tells the topic about a broadcast.
func (t *Topic) notify(b untyped.Broadcast) {
	i := &t.inbox
	i.mu.Lock()
	if len(i.rows) >= maxRows {
		i.rows, i.gap = nil, true
	}
	b.Values = nil // the snapshot has them
	i.rows = append(i.rows, b)
	i.noteNotified()
	i.mu.Unlock()
	t.wake()
}

// compareAll makes the next update look at all targets.
func (t *Topic) compareAll() {
	t.inbox.mu.Lock()
	t.inbox.gap = true
	t.inbox.noteNotified()
	t.inbox.mu.Unlock()
	t.wake()
}

// reaches reports whether a broadcast with this stamp, or a newer one, waits.
func (i *inbox) reaches(at actors.Stamp) bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.gap || slices.ContainsFunc(i.rows, func(b untyped.Broadcast) bool {
		return b.Instance == at.Instance && b.Revision >= at.Revision
	})
}

// wake starts the topic's goroutine if it does not run.
func (t *Topic) wake() {
	i := &t.inbox
	i.mu.Lock()
	defer i.mu.Unlock()
	if !i.running && !i.closed {
		i.running = t.topics.cfg.Go(t.run)
	}
}

// work is what one update has to do.
type work struct {
	rows []untyped.Broadcast
	gap  bool
}

// run updates the topic until there is nothing to do now.
func (t *Topic) run() {
	for {
		w, ok := t.nextWork()
		if !ok {
			return
		}
		select {
		case t.topics.slots <- struct{}{}:
		case <-t.topics.ctx.Done():
			return
		}
		t.update(w)
		t.noteUpdated()
		<-t.topics.slots
	}
}

// nextWork takes what is due. If nothing is, it returns false and the goroutine ends; a notification or a timer starts the next one.
func (t *Topic) nextWork() (work, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	i := &t.inbox
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.closed || t.current == nil { // the first read wakes the topic
		i.running = false
		return work{}, false
	}
	now := time.Now()
	news := i.gap || len(i.rows) > 0
	wait := max(i.meter.Wait(now, updateRate), i.pause.Sub(now))
	if news && wait <= 0 {
		for range min(max(len(i.rows), 1), maxCounted) {
			i.meter.Take(now, updateRate)
		}
		w := work{i.rows, i.gap}
		i.rows, i.gap = nil, false
		i.updating, i.notified = i.notified, time.Time{}
		return w, true
	}
	if !i.retry.IsZero() && !i.retry.After(now) {
		i.retry = time.Time{}
		return work{}, true
	}
	if t.late {
		return work{}, true
	}
	i.running = false
	if !i.retry.IsZero() && (!news || i.retry.Sub(now) < wait) {
		news, wait = true, i.retry.Sub(now)
	}
	if news {
		if i.timer == nil {
			i.timer = time.AfterFunc(wait, t.wake)
		} else {
			i.timer.Reset(wait)
		}
	}
	return work{}, false
}

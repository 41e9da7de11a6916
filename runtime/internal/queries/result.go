package queries

import (
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/alarms"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

const (
	// After a read, a result pauses for minPause or for pauseFactor times the duration of its function, whichever is longer. For a counted change it
	// pauses for minPause less, because the pace of the polls limits those reads too.
	minPause    = 100 * time.Millisecond
	pauseFactor = 4

	// A failed read is retried after firstRetry, doubling up to lastRetry.
	firstRetry = time.Second
	lastRetry  = time.Minute

	// The reads by Every are spread over one second for each resultsPerSecond open results, up to a quarter of Every. So a program with
	// fewer results, such as a test, keeps the exact interval.
	resultsPerSecond = 40

	// Up to maxUnused results without followers are kept for keepUnused. A page that has just loaded, reconnects or polls then subscribes
	// without a read.
	keepUnused = 12 * time.Second
	maxUnused  = 1000
)

// result is what a query returns for one value of its parameters.
type result struct {
	engine     *Engine
	query      *Query
	address    actors.Address
	parameters any           // nil unless they are immutable
	keys       []string      // for the tables of the query
	wake       chan struct{} // ends the wait for a slot
	alarm      alarms.Alarm[*result]

	// Guarded by engine.mu.
	awake         bool // its goroutine runs, or the result has ended
	followers     []*follower
	lastUsed      time.Time       // by a caller or a follower
	next          *sharedRead     // has not begun; nil until it has a caller
	reading       bool            // a read is running
	snapshot      actors.Snapshot // zero until a read has succeeded
	rights        rights          // of the snapshot
	watches       []*watch        // replaced, and never changed
	writes        int64           // of the engine when the last successful read began
	failures      int             // since then
	lastError     error           // of those
	failingSince  time.Time       // the first of those
	shortPauseEnd time.Time       // a subscribe causes no read before this time
	began         time.Time       // of the last read
	took          time.Duration   // by the last successful read
	err           error           // of the last read
	pauseEnd      time.Time       // a counted change causes no read before this time
	due           time.Time       // of the next read for followers; zero before the first read
	deadline      time.Time       // for the end of that read; zero unless the result is uncounted and its last read has succeeded
	overdue       bool            // a read has missed its deadline, and none has met one since
}

type follower struct {
	receive func(actors.Snapshot)
	failing func(bool)
}

// sharedRead is one read and the callers that wait for it.
type sharedRead struct {
	callers  int   // guarded by Engine.mu
	urgent   bool  // a caller does not wait for the pause; guarded by Engine.mu
	writes   int64 // of the engine when the read began
	setbacks int64 // of the engine then
	done     chan struct{}
	snapshot actors.Snapshot
	err      error
}

// nextRead returns the read that begins next. engine.mu is held.
func (r *result) nextRead() *sharedRead {
	if r.next == nil {
		r.next = &sharedRead{done: make(chan struct{})}
	}
	return r.next
}

// hasCallers reports whether someone waits for that read. engine.mu is held.
func (r *result) hasCallers() bool { return r.next != nil && r.next.callers > 0 }

// step is what the goroutine of a result does next.
type step int

const (
	sleep step = iota
	readForCallers
	readForFollowers
	readUncounted // for followers, although no change was counted
	end
)

// wakeUp makes the result plan again. engine.mu is held.
func (r *result) wakeUp() {
	switch e := r.engine; {
	case r.awake:
		signal(r.wake)
	case e.ctx.Err() == nil:
		r.awake = true
		e.alarms.Cancel(&r.alarm)
		e.running.Go(r.run)
	}
}

// run reads the result as long as that is due. A result that waits has no goroutine, whose stack would be larger than most rows.
func (r *result) run() {
	for {
		next, deadline := r.nextStep()
		if next == sleep || next == end {
			return
		}
		stop := r.watchDeadline(deadline)
		switch next {
		case readForFollowers:
			r.readInTurn(&r.query.backgroundSlots, r.query.watchWait(r.engine.cfg.Logger))
		case readUncounted:
			r.readInTurn(&r.engine.uncountedSlot, func() {}) // more connections would not shorten this wait
		default:
			r.read()
		}
		stop()
	}
}

// readInTurn reads the result once a queue admits it, unless the result must plan again before. It calls waited when the wait has ended.
func (r *result) readInTurn(queue *slotQueue, waited func()) {
	t := queue.enter(r.took) // only this goroutine writes took
	defer queue.leave(t)
	admitted := false
	select {
	case <-t.admitted:
		admitted = true
	case <-r.wake: // a caller does not wait behind the other results
	case <-r.engine.ctx.Done():
	}
	waited()
	if admitted {
		r.read()
	}
}

// nextStep returns what the goroutine does next, and the deadline of a read. Before it sleeps, it sets the alarm.
func (r *result) nextStep() (next step, deadline time.Time) {
	e := r.engine
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.ctx.Err() != nil {
		return end, time.Time{}
	}
	select {
	case <-r.wake: // this plan serves it
	default:
	}
	next, until := r.plan()
	if next == sleep {
		r.awake = false
		e.alarms.Set(&r.alarm, r, until)
	}
	return next, r.deadline
}

// plan returns the next step, and until when to sleep. If the step is end, the result was removed from the engine. engine.mu is held.
func (r *result) plan() (next step, until time.Time) {
	e, now := r.engine, time.Now()
	switch followed := len(r.followers) > 0; {
	case r.hasCallers() && !r.next.urgent && now.Before(r.callersDue()):
		return sleep, r.callersDue()
	case r.hasCallers():
		return readForCallers, now
	case followed && r.due.IsZero():
		return sleep, now.Add(r.query.every())
	case followed && r.due.After(now):
		return sleep, r.due
	case followed && r.isUncounted() && !r.isBehind():
		return readUncounted, now
	case followed:
		return readForFollowers, now
	case now.Sub(r.lastUsed) < keepUnused && len(e.results)-e.followed <= maxUnused:
		return sleep, r.lastUsed.Add(keepUnused)
	}
	delete(e.results, r.address)
	delete(e.fresh, r)
	delete(e.uncounted, r)
	r.unwatchTables()
	return end, now
}

// callersDue returns when callers that can wait get their read: after the short pause, or earlier with the followers. engine.mu is held.
func (r *result) callersDue() time.Time {
	if len(r.followers) > 0 && r.due.Before(r.shortPauseEnd) {
		return r.due
	}
	return r.shortPauseEnd
}

// read waits for a free slot, reads the result, and passes it to its followers and callers.
func (r *result) read() {
	e := r.engine
	release := r.query.takeSlot(e.cfg.Logger)
	defer release()
	shared := r.begin()
	if shared == nil {
		return
	}
	defer close(shared.done)
	stuck := time.AfterFunc(readTimeout+time.Second, r.reportStuck)
	got := e.readRows(r)
	stuck.Stop()
	if e.ctx.Err() != nil {
		shared.err = actors.ErrClosed
		return
	}
	if unreported := r.finish(shared, got); unreported && !errors.Is(got.err, actors.ErrClosed) {
		r.logFailure(got.err)
	}
}

// begin starts the next read. It returns nil if all its callers and followers have left.
func (r *result) begin() *sharedRead {
	r.engine.mu.Lock()
	defer r.engine.mu.Unlock()
	if !r.hasCallers() && len(r.followers) == 0 || r.engine.ctx.Err() != nil {
		return nil
	}
	shared := r.nextRead()
	shared.writes, shared.setbacks = r.engine.writes, r.engine.setbacks
	r.next, r.reading, r.began = nil, true, time.Now()
	return shared
}

// finish records what a read has returned and plans the next one. It reports whether there is an error that must be logged.
func (r *result) finish(shared *sharedRead, got reading) (unreported bool) {
	r.engine.mu.Lock()
	defer r.engine.mu.Unlock()
	now := time.Now()
	r.reading, r.lastUsed = false, now
	r.query.record(got)
	r.record(now, got)
	if got.err != nil {
		if r.failures == 0 || !now.Before(r.due) { // a caller's read between two retries does not postpone the second
			r.due = now.Add(min(firstRetry<<min(r.failures, 10), lastRetry))
			r.failures++
		}
		r.deadline, r.overdue = time.Time{}, false
		r.reportFailing()
		shared.err, r.lastError, r.shortPauseEnd = got.err, got.err, now.Add(firstRetry)
		return shared.callers == 0 && r.query.mayLogFailure(now)
	}
	pause := max(minPause, pauseFactor*got.ran)
	r.failures, r.pauseEnd = 0, now.Add(pause-minPause)
	r.shortPauseEnd = now.Add(min(pause, time.Second))
	r.writes, r.took = shared.writes, got.took
	r.planNextRead(now, pause, got)
	for _, w := range got.watches {
		w.has = got.sums[w.counter.name]
	}
	if len(r.watches) > 0 {
		r.engine.fresh[r] = struct{}{}
	}
	if r.writes != r.engine.writes && len(r.followers) > 0 && len(r.watches) > 0 {
		signal(r.engine.pollNow) // polls plan no read of a result while it is read
	}
	r.publish(got.rows, got.at, r.rightsAfterRead(got))
	if shared.setbacks != r.engine.setbacks {
		r.forgetSums()
	}
	r.reportFailing()
	shared.snapshot = r.snapshot
	return false
}

// interval returns the time until the next read without a change. It is shorter than Every by a random part, which grows with the number
// of results. After a deploy or a change of a shared table, they are all read together, and would otherwise stay together. engine.mu is held.
func (r *result) interval() time.Duration {
	every := r.query.every()
	return every - rand.N(min(every/4, time.Duration(len(r.engine.results)/resultsPerSecond)*time.Second)+1)
}

// publish gives the followers a new snapshot if the rows or the rights have changed. engine.mu is held.
func (r *result) publish(rows *untyped.Rows, at time.Time, now rights) {
	if snap := r.snapshotOf(rows, at, now); snap.Digest != r.snapshot.Digest || now.changed {
		r.snapshot, r.rights = snap, now
		for _, f := range r.followers {
			f.receive(snap)
		}
	}
}

// reportFailing tells the followers whether the last read has failed, or a poll is overdue. engine.mu is held.
func (r *result) reportFailing() {
	for _, f := range r.followers {
		f.failing(r.failures > 0 || r.overdue)
	}
}

// reportStuck tells the followers that a read has not returned at its time limit. A function or a driver may ignore its context.
func (r *result) reportStuck() {
	r.engine.mu.Lock()
	defer r.engine.mu.Unlock()
	if r.reading && time.Since(r.began) > readTimeout {
		for _, f := range r.followers {
			f.failing(true)
		}
	}
}

// snapshotOf returns the snapshot that follows the last one. A missing row is another instance, like a destroyed actor, so that all pages
// subscribe again when the row disappears and when it returns.
func (r *result) snapshotOf(rows *untyped.Rows, at time.Time, now rights) actors.Snapshot {
	id := sha256.Sum256([]byte(r.address.Type + "\x00" + r.address.ID))
	snap := actors.Snapshot{Rows: rows, RightsChanged: r.snapshot.RightsChanged}
	snap.Instance = base64.RawURLEncoding.EncodeToString(id[:12])
	snap.Revision = max(at.UnixMicro(), r.snapshot.Revision+1)
	snap.Broadcast = snap.Revision
	if r.mayHaveOtherRights(now) {
		snap.RightsChanged = snap.Revision
	}
	switch {
	case rows == nil:
		snap.Instance, snap.Digest = snap.Instance+"-gone", "gone"
	case r.query.hasRuleTables(): // a page that was away during a change of rights is not current, because it may show its viewer's role
		snap.Digest = rows.Digest + "/" + strconv.FormatInt(now.sum, 10)
	default:
		snap.Digest = rows.Digest
	}
	return snap
}

func (r *result) logFailure(err error) {
	attrs := []any{"query", r.query.Name, "error", err}
	if p, ok := errors.AsType[*actors.Panicked](err); ok {
		attrs = append(attrs, "stack", p.Stack)
	}
	r.engine.cfg.Logger.Error("a live query failed and will be retried: its pages keep what they show", attrs...)
}

// readBy makes the next read due at this time at the latest, and reports whether that is earlier than before. engine.mu is held.
func (r *result) readBy(at time.Time) bool {
	if !at.Before(r.due) {
		return false
	}
	r.due = at
	r.wakeUp()
	return true
}

// addFollower adds a follower and gives it the last snapshot. engine.mu is held.
func (r *result) addFollower(f *follower) {
	if r.followers = append(r.followers, f); len(r.followers) == 1 {
		r.engine.followed++
		r.engine.watching += min(len(r.watches), 1)
		r.query.status.Open++
		r.extendDeadline()
		r.wakeUp()
	}
	if r.snapshot.Digest != "" {
		f.receive(r.snapshot)
	}
	f.failing(r.failures > 0 || r.overdue)
}

// removeFollower is the reverse of addFollower. engine.mu is held.
func (r *result) removeFollower(f *follower) {
	if r.followers = slices.DeleteFunc(r.followers, func(other *follower) bool { return other == f }); len(r.followers) == 0 {
		r.engine.followed--
		r.engine.watching -= min(len(r.watches), 1)
		r.query.status.Open--
		r.lastUsed = time.Now()
		r.wakeUp()
	}
}

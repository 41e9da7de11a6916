package topic

import (
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/pace"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// update is one run that brings all pages to the newest snapshot.
type update struct {
	topic *Topic
	subs  []*Subscription // that have places with a job
	jobs  []*job

	mu    sync.Mutex // held while HTML is delivered, so that two parts of an update, or two updates, never overlap
	ready int        // jobs that are done and not delivered yet
}

// job is the render of one target for all viewers.
type job struct {
	target *Target
	view   *View
	bases  map[*View]*content // what pages show that were answered without a render, by their view

	// Guarded by Topic.mu.
	done bool
	html *HTML // nil if the render has failed
}

// gatherFor is how long HTML waits for other components of the same update.
const gatherFor = 10 * time.Millisecond

// update carries out one run.
func (t *Topic) update(w work) {
	u := t.plan(w)
	if u == nil || len(u.jobs) == 0 {
		return
	}
	// Everything that a commit changed is sent together, so that each page costs one write. Only if a component takes long does the
	// rest not wait for it.
	timer := time.AfterFunc(gatherFor, u.deliver)
	defer timer.Stop()
	for _, j := range u.jobs {
		u.run(j)
		u.mu.Lock()
		if u.ready++; u.ready == 1 {
			timer.Reset(gatherFor)
		}
		u.mu.Unlock()
	}
	u.deliver()
}

// plan reads the newest snapshot, and marks the places that it may change as due. It asks pages to render what is for their viewers,
// and returns the rest. It returns nil if there is nothing to do.
func (t *Topic) plan(w work) *update {
	t.mu.Lock()
	from, epoch := t.current, t.epoch
	p := follow(t.followed, w.rows)
	t.forked = t.forked || p.forked
	all := w.gap || p.gap || p.forked || t.forked && p.advanced
	t.mu.Unlock()
	if p.gap || p.forked {
		t.topics.cfg.Metrics.Count("gaps", "news", 1)
	}
	to := from
	if all && t.isQuery {
		to = t.Latest()
	} else if all || p.advanced || p.recreated {
		if !all && p.inherited {
			mixed, err := t.topics.mixed(t.topics.ctx)
			all = mixed || err != nil
		}
		if err := t.topics.Read(t.topics.ctx, t); err != nil {
			t.unreadable(err)
			return nil
		}
		to = t.Latest()
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if all && !t.isQuery {
		t.setUnread(false)
	}
	if t.epoch != epoch {
		return nil // every page is answered again
	}
	if t.isQuery && to.Snapshot.Rows == nil {
		t.late = false
		return nil // the row does not exist, and pages keep their HTML
	}
	switch {
	case !all && !p.advanced:
		to = from // a newer snapshot waits for its broadcast, which names what changed
	case to.Snapshot.Broadcast != p.to.Revision || !sameBroadcast(lastBroadcast(to.Snapshot), p.to):
		all = true // it contains commits that the rows do not name, or the database lost a broadcast
	}
	switch {
	case all:
		t.followed, t.covered = lastBroadcast(to.Snapshot), to.Snapshot.Revision
	case p.advanced:
		t.followed, t.covered = p.to, max(t.covered, p.to.Revision)
	}
	t.current, t.late = to, false
	t.updates++
	planner := planner{update: &update{topic: t}, from: from, to: to, all: all, names: p.names, now: time.Now()}
	for s := range t.subs {
		if s.view != nil {
			planner.advance(s)
		}
	}
	for _, j := range planner.jobs {
		j.target.planned.jobs = nil
	}
	return planner.update
}

// planner finds the jobs of an update. Topic.mu is held while it is used.
type planner struct {
	*update
	from, to *View
	all      bool     // anything may differ between the two views
	names    []string // otherwise, the observables that differ
	now      time.Time
}

// advance moves a subscription to the new view, and plans the render of its places that are due.
func (u *planner) advance(s *Subscription) {
	before, hasJob := s.view, false
	s.view = s.nextView(u.to)
	var own []*Place // that the page renders, in one request so that they are one write
	for _, p := range s.places {
		if !p.answered {
			continue
		}
		changes := s.view != before && u.mayChange(p, before) && s.mayShow(p)
		p.due = p.due || changes
		switch {
		case !p.due:
		case !p.Target.isShared():
			if changes { // otherwise the page is rendering it, or will try again
				own = append(own, p)
			}
		case !changes && p.failed && p.Target.retry.At.After(u.now):
			u.topic.retryAt(p.Target.retry.At)
		default:
			p.job, hasJob = u.job(p.Target, s.view), true
			if p.shown == nil {
				p.shown = p.job.base(before)
			}
		}
	}
	if len(own) > 0 {
		s.page.Render(s, own...)
	}
	if hasJob {
		u.subs = append(u.subs, s)
	}
}

// mayChange reports whether a place can have other HTML in the new view than in an older one.
func (u *planner) mayChange(p *Place, older *View) bool {
	if u.all || older != u.from && older.olderThan(u.from) {
		return true
	}
	planned := &p.Target.planned
	if planned.update != u.topic.updates {
		planned.update, planned.changes = u.topic.updates, p.Target.dependsOn(u.names)
	}
	return planned.changes || p.shown.inner().dependsOn(u.names)
}

// job returns the job that renders a target from a view.
func (u *planner) job(at *Target, v *View) *job {
	for _, j := range at.planned.jobs {
		if j.view == v {
			return j
		}
	}
	j := &job{target: at, view: v}
	at.planned.jobs, u.jobs = append(at.planned.jobs, j), append(u.jobs, j)
	return j
}

// base returns the record for pages that show the job's target in a view. It is unknown until the job has run.
func (j *job) base(v *View) *content {
	if j.bases[v] == nil {
		if j.bases == nil {
			j.bases = map[*View]*content{}
		}
		j.bases[v] = unknown(nil)
	}
	return j.bases[v]
}

// run renders a job.
func (u *update) run(j *job) {
	t := u.topic
	h, err := j.view.Shared(t.topics.ctx, t, j.target, "")
	if err != nil {
		t.Failed(j.target, err)
		j.bases = nil // they stay unknown
	}
	for v, base := range j.bases {
		if before := v.contentOf(t, j.target); before != nil {
			t.mu.Lock()
			*base = content{sum: before.sum, list: before.list, nesting: before.nesting}
			t.mu.Unlock()
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if j.done = true; err == nil {
		j.html, j.target.retry = h, pace.Backoff{}
	}
}

// groupSize is the number of pages that get their updates, and are then written to, together. While one goroutine writes to them,
// the next ones get theirs.
const groupSize = 512

// deliver sends and writes the HTML of the jobs that are done.
func (u *update) deliver() {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.ready == 0 {
		return
	}
	u.ready = 0
	var writing sync.WaitGroup
	defer writing.Wait()
	for subs := u.subs; len(subs) > 0; {
		group := subs[:min(groupSize, len(subs))]
		subs = subs[len(group):]
		u.send(group)
		if len(subs) == 0 {
			flush(group)
		} else {
			writing.Go(func() { flush(group) })
		}
	}
}

func (u *update) send(subs []*Subscription) {
	u.topic.mu.Lock()
	defer u.topic.mu.Unlock()
	for _, s := range subs {
		for _, p := range s.places {
			j := p.job
			if j == nil || !j.done {
				continue
			}
			if p.job = nil; j.html == nil {
				s.setFailed(p, p.due)
			} else {
				s.send(p, j.html)
			}
		}
	}
}

func flush(subs []*Subscription) {
	j := socket.NewJoiner()
	defer j.Release()
	for _, s := range subs {
		s.page.Outbox().Flush(j)
	}
}

// Failed plans the next attempt to render a target for all viewers. If the state is newer than this build, the subscriptions end.
func (t *Topic) Failed(at *Target, err error) {
	if t.topics.ctx.Err() != nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if IsTooNew(err) {
		for s := range t.subs {
			s.end()
			s.page.Refuse(s, wire.Newer)
		}
		return
	}
	at.retry.Failed(time.Now())
	at.errorKind = pagereport.ErrorKind(err)
	t.retryAt(at.retry.At)
	t.wake() // sets the timer
}

// retryAt plans an update for targets that failed.
func (t *Topic) retryAt(at time.Time) {
	i := &t.inbox
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.retry.IsZero() || at.Before(i.retry) {
		i.retry = at
	}
}

// unreadable makes the topic try again in a second, because the database could not be read.
func (t *Topic) unreadable(err error) {
	if t.topics.ctx.Err() != nil {
		return
	}
	t.topics.cfg.Logger.Warn("could not read the state of an actor", "type", t.Actor.Type, "error", err)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.setUnread(true)
	t.inbox.mu.Lock()
	defer t.inbox.mu.Unlock()
	t.inbox.gap = true
	t.inbox.notified, t.inbox.updating, t.inbox.readError = t.inbox.updating, time.Time{}, pagereport.ErrorKind(err)
	t.inbox.pause = time.Now().Add(pace.FirstRetry)
}

// setUnread notifies the pages if they fall behind or catch up; t.mu is held.
func (t *Topic) setUnread(unread bool) {
	if t.unread == unread {
		return
	}
	t.unread = unread
	for s := range t.subs {
		s.page.ReportBehind()
	}
}

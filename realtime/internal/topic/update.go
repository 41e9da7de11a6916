package topic

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/realtime/wire"
)

// update is one run that brings all pages to the newest snapshot.
type update struct {
	topic   *Topic
	from    *View // that most pages show
	to      *View
	subs    []*Subscription
	bases   []*View          // that other pages show
	changed map[*Target]bool // targets that may differ between from and to
	resend  map[*Target]bool // targets that go to all pages
	render  []*Target        // all that must be rendered for all viewers
	failing map[*Target]bool // those of render that could not be rendered the last time

	mu       sync.Mutex // held while HTML is delivered, so that two parts of an update, or two updates, never overlap
	rendered []*HTML    // that was not delivered yet
}

// update carries out one run.
func (t *Topic) update(w work) {
	u := t.plan(w)
	if u == nil {
		return
	}
	// Everything that a commit changed is sent together, so that each page costs one write. Only if a component takes long does the
	// rest not wait for it.
	timer := time.AfterFunc(gatherFor, func() { u.deliver(false) })
	defer timer.Stop()
	for _, at := range u.render {
		h, err := u.to.Shared(t.topics.ctx, t, at, "")
		if err != nil {
			t.Failed(at, err)
			continue
		}
		if u.failing[at] {
			t.recovered(at)
		}
		u.renderBefore(at)
		u.mu.Lock()
		if len(u.rendered) == 0 {
			timer.Reset(gatherFor)
		}
		u.rendered = append(u.rendered, h)
		u.mu.Unlock()
	}
	u.deliver(true)
}

// renderBefore renders what a target showed before, for comparison. deliver then finds the HTML ready, and never waits for a component.
func (u *update) renderBefore(at *Target) {
	for _, shown := range append(u.bases, u.from) {
		if u.compares(shown, at) {
			shown.Shared(u.topic.topics.ctx, u.topic, at, "") // deliver handles the error
		}
	}
}

// compares reports whether a target may have other HTML in u.to than in the view that pages show.
func (u *update) compares(shown *View, at *Target) bool {
	return !u.resend[at] && shown.olderThan(u.to) && (shown != u.from || u.changed[at])
}

// gatherFor is how long HTML waits for other components of the same update.
const gatherFor = 10 * time.Millisecond

// plan reads the newest snapshot, selects what must be rendered, and asks pages to render what is for their viewers. It returns nil
// if there is nothing to do.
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
	case to.Snapshot.Broadcast != p.to.Revision:
		all = true // it contains commits that the rows do not name, or the database lost a broadcast
	}
	switch {
	case all:
		t.followed, t.covered = lastBroadcast(to.Snapshot), to.Snapshot.Revision
	case p.advanced:
		t.followed, t.covered = p.to, max(t.covered, p.to.Revision)
	}
	u := &update{topic: t, from: from, to: to, subs: slices.Collect(maps.Keys(t.subs)), changed: map[*Target]bool{}, resend: t.takeResend()}
	t.current, t.late = to, false
	if all || p.advanced {
		for _, at := range t.targets {
			if all || at.dependsOn(p.names) {
				u.changed[at] = true
			}
		}
	}
	u.selectTargets()
	return u
}

// takeResend takes the targets whose time has come out of t.resend; t.mu is held.
func (t *Topic) takeResend() map[*Target]bool {
	now := time.Now()
	due := map[*Target]bool{}
	t.inbox.mu.Lock()
	defer t.inbox.mu.Unlock()
	for at := range t.resend {
		if at.retry.At.After(now) {
			t.inbox.retryAt(at.retry.At)
			continue
		}
		due[at] = true
		delete(t.resend, at)
	}
	return due
}

// selectTargets finds what must be rendered: for pages that show u.from the targets in u.changed, and for others all that they show.
// The topic's lock is held.
func (u *update) selectTargets() {
	render := map[*Target]bool{}
	own := map[*Subscription][]*Target{}
	candidates := maps.Clone(u.changed)
	maps.Copy(candidates, u.resend)
	for at := range candidates {
		if at.Audience == wire.AllViewers {
			render[at] = true
			continue
		}
		for s := range at.subs {
			if s.view == u.from || s.view != nil && u.resend[at] {
				own[s] = append(own[s], at)
			}
		}
	}
	for _, s := range u.subs {
		if s.view == nil {
			continue
		}
		if s.update = u; s.view == u.from {
			continue
		}
		if !slices.Contains(u.bases, s.view) {
			u.bases = append(u.bases, s.view)
		}
		if !s.view.olderThan(u.to) {
			continue
		}
		for at := range s.shows {
			if at.Audience == wire.AllViewers {
				render[at] = true
			} else if !slices.Contains(own[s], at) {
				own[s] = append(own[s], at)
			}
		}
	}
	for s, targets := range own {
		s.page.Render(s, targets)
	}
	for at := range render {
		u.render = append(u.render, at)
		if at.retry.Fails > 0 {
			if u.failing == nil {
				u.failing = map[*Target]bool{}
			}
			u.failing[at], u.resend[at] = true, true // a page may lack the HTML although it has not changed
			delete(u.topic.resend, at)
		}
	}
}

func (v *View) olderThan(other *View) bool { return v.Snapshot.Revision < other.Snapshot.Revision }

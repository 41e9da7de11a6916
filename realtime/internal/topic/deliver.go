package topic

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/realtime/internal/lists"
	"github.com/lockstep-go/lockstep/realtime/internal/outbox"
	"github.com/lockstep-go/lockstep/realtime/internal/pace"
	"github.com/lockstep-go/lockstep/realtime/internal/socket"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// difference is what pages that show one view need to show the new one.
type difference struct {
	batch   *outbox.Batch // of all but lists
	targets []*Target     // of batch, in its order
	html    []*HTML       // the same, and the lists
	lists   []listChange
}

type listChange struct {
	*HTML
	from *lists.Version // nil: the page shows an unknown version
}

// groupSize is the number of pages that get their updates, and are then written to, together. While one goroutine writes to them,
// the next ones get theirs.
const groupSize = 512

// deliver queues and writes the HTML that was rendered since the last call. The last call ends the update: its pages then show u.to.
func (u *update) deliver(last bool) {
	u.mu.Lock()
	defer u.mu.Unlock()
	ready := u.rendered
	u.rendered = nil
	if len(ready) == 0 && !last {
		return
	}
	differences := map[*View]*difference{u.from: u.difference(u.from, ready)}
	for _, v := range u.bases {
		differences[v] = u.difference(v, ready)
	}
	var writing sync.WaitGroup
	defer writing.Wait()
	for subs := u.subs; len(subs) > 0; {
		group := subs[:min(groupSize, len(subs))]
		subs = subs[len(group):]
		if !u.give(group, differences, last) {
			return
		}
		if len(subs) == 0 {
			flush(group)
		} else {
			writing.Go(func() { flush(group) })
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

// difference selects the HTML that is not the same in the view that pages show.
func (u *update) difference(shown *View, ready []*HTML) *difference {
	t, d := u.topic, &difference{}
	var updates []*outbox.Update
	// Parents first: a page may get a target with the HTML of its parent.
	slices.SortStableFunc(ready, func(a, b *HTML) int { return len(b.nested) - len(a.nested) })
	for _, h := range ready {
		at := h.target
		var from *lists.Version
		if u.compares(shown, at) {
			before, err := shown.Shared(t.topics.ctx, t, at, "")
			switch {
			case err != nil:
			case before.sum == h.sum:
				continue
			case slices.Equal(before.Operations(), h.Operations()): // a change from other content could name hidden items
				from = before.list
			}
		} else if !u.resend[at] {
			continue
		}
		d.html = append(d.html, h)
		if h.list != nil {
			d.lists = append(d.lists, listChange{h, from})
		} else {
			d.targets = append(d.targets, at)
			updates = append(updates, h.whole())
		}
	}
	d.batch = outbox.NewBatch(updates)
	return d
}

// give queues a part of the update for pages. It returns false if a new epoch has begun.
func (u *update) give(subs []*Subscription, differences map[*View]*difference, last bool) bool {
	t := u.topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.epoch != u.to.epoch {
		return false
	}
	for _, s := range subs {
		d := differences[s.view]
		if s.update != u || d == nil { // it has left, or was answered during the update: the next one is for it
			continue
		}
		s.queueDifference(d, last)
		if last && s.view.olderThan(u.to) {
			s.view = u.to
		}
	}
	return true
}

// queueDifference queues the HTML of a difference that the page shows. For HTML that contains something new for the viewer it calls
// Page.Render instead, which asks the Query policy first. Topic.mu is held.
func (s *Subscription) queueDifference(d *difference, last bool) {
	for _, h := range d.html {
		switch {
		case !s.getsDirectly(h.target):
		case !s.isKnownAllowed(h):
			mark(&s.indirect, h.target, true)
		default:
			s.noteSent(h)
		}
	}
	s.page.Outbox().Update(d.batch.Select(func(i int) bool { return s.getsDirectly(d.targets[i]) }))
	for _, l := range d.lists {
		if s.getsDirectly(l.target) {
			s.updateList(l.HTML, l.from)
		}
	}
	if len(s.indirect) > 0 {
		s.page.Render(s, slices.Collect(maps.Keys(s.indirect)))
	}
	if last && len(s.emptied) > 0 { // any commit can remove the refused content, also from a component inside the target
		s.page.Render(s, slices.Collect(maps.Keys(s.emptied)))
	}
}

// getsDirectly reports whether updates queue the HTML of a target for the page themselves; Topic.mu is held.
func (s *Subscription) getsDirectly(at *Target) bool {
	return s.shows[at] > 0 && !s.indirect[at] && !s.emptied[at]
}

// updateList queues an update of a list for a page that will show a version of it once all that waits has arrived; Topic.mu is held.
func (s *Subscription) updateList(h *HTML, from *lists.Version) {
	s.page.Outbox().UpdateList(h.target.Name, func(waiting *outbox.Update) *outbox.Update {
		switch {
		case s.wholeLists:
			from = nil
		case waiting != nil && waiting.List == from:
			from = waiting.Base // the new update replaces the one that waits
		case waiting != nil:
			from = nil
		}
		return h.since(from)
	})
}

// noteSent records that HTML is queued for the page as an update; Topic.mu is held.
func (s *Subscription) noteSent(h *HTML) {
	s.sent = h.revision
	// If several scopes show the target, s.nested may come from the token of only one of them.
	if s.showNested(h) || len(h.nested) > 0 && s.shows[h.target] > 1 {
		s.regrouped = true
	}
}

// showNested notes which targets stand inside HTML that the page shows from now on, and reports whether they are others than before.
// It leaves out those that the viewer may not see. Topic.mu is held.
func (s *Subscription) showNested(h *HTML) (others bool) {
	mark(&s.emptied, h.target, h.emptied)
	if len(h.nested)+len(s.nested[h.target]) == 0 {
		return false
	}
	inside := make([]*Target, 0, len(h.nested))
	for _, p := range h.nested {
		if !p.Refused {
			at := s.Topic.target(p.Target, p.Component)
			mark(&s.emptied, at, slices.Contains(h.fragment.Emptied, at.Name))
			inside = append(inside, at)
		}
	}
	others = !slices.Equal(inside, s.nested[h.target])
	s.setNested(h.target, inside)
	return others
}

// Answer queues the answer to a subscribe, after which the page gets updates. reply contains html, which was rendered from v. It
// returns false, and queues nothing, if Page.Answer or Page.Refuse was called since the caller got the generation.
//
// If v is no longer current, newer HTML may have been queued for other scopes of the page. The next update then sends all targets
// without comparing them with v: a value that changed after v and then returned would look unchanged.
func (s *Subscription) Answer(generation int, v *View, html []*HTML, reply *socket.Frame) bool {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.subs[s] || s.generation != generation || v.epoch != t.epoch {
		return false
	}
	otherScopes := s.view != nil
	s.view, s.update = v, nil
	s.sent = v.Snapshot.Revision
	behind := v.olderThan(t.current)
	for _, h := range html {
		s.showNested(h)
		switch {
		case h.target.Audience == wire.AllViewers:
		case otherScopes && s.shows[h.target] > 1 && s.own[h.target].sum != h.sum:
			s.remember(h.target, content{})
		default:
			s.remember(h.target, h.content)
		}
	}
	if otherScopes && behind {
		s.own, s.ownItems = nil, 0
		for at := range s.shows {
			mark(&s.indirect, at, at.Audience == wire.AllViewers)
		}
	}
	s.page.Outbox().Reply(reply)
	if behind {
		t.late = true
		t.wake()
	}
	return true
}

// View returns the view that the page shows of the actor, or nil if it waits for an answer.
func (s *Subscription) View() *View {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return s.view
}

// Shown returns the view whose HTML the page shows completely. It returns nil if an update or an answer is still to come, or if an
// update brought other targets than the page's tokens name.
func (s *Subscription) Shown() *View {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if s.view == nil || s.view.olderThan(t.current) || len(t.resend) > 0 || s.regrouped {
		return nil
	}
	return s.view
}

// Deliver queues HTML that Page.Render rendered from v. The caller flushes the outbox.
func (s *Subscription) Deliver(v *View, html []*HTML) {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if s.view == nil || v.epoch != t.epoch {
		return
	}
	var updates []*outbox.Update
	for _, h := range html {
		if s.update != nil && s.update.to == v { // the page then shows what the next update compares with
			delete(s.indirect, h.target)
		}
		var before content
		if h.target.Audience != wire.AllViewers {
			before = s.own[h.target]
		}
		if s.shows[h.target] == 0 || before.sum == h.sum && before != (content{}) {
			continue
		}
		s.noteSent(h)
		if h.target.Audience != wire.AllViewers {
			s.remember(h.target, h.content)
		}
		if h.list != nil {
			s.updateList(h, before.list)
		} else {
			updates = append(updates, h.whole())
		}
		if inside := s.nested[h.target]; len(inside) > 0 && v.olderThan(t.current) { // the page shows them as they were in v
			for _, at := range inside {
				mark(&s.indirect, at, at.Audience == wire.AllViewers)
			}
			s.page.Render(s, inside)
		}
	}
	s.page.Outbox().Update(outbox.NewBatch(updates))
}

// sendAgain makes the next update send a target to all pages that show it; t.mu is held.
func (t *Topic) sendAgain(at *Target) {
	if t.resend == nil {
		t.resend = map[*Target]bool{}
	}
	t.resend[at] = true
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
			s.generation++
			s.view = nil
			s.page.Refuse(s, wire.Newer)
		}
		return
	}
	at.retry.Failed(time.Now())
	at.errorKind = pagereport.ErrorKind(err)
	t.sendAgain(at)
	t.inbox.mu.Lock()
	t.inbox.retryAt(at.retry.At)
	t.inbox.mu.Unlock()
	t.wake() // sets the timer
}

// recovered notes that a target could be rendered again.
func (t *Topic) recovered(at *Target) {
	t.mu.Lock()
	defer t.mu.Unlock()
	at.retry = pace.Backoff{}
}

// unreadable makes the topic try again in a second, because the database could not be read.
func (t *Topic) unreadable(err error) {
	if t.topics.ctx.Err() != nil {
		return
	}
	t.topics.cfg.Logger.Warn("could not read the state of an actor", "type", t.Actor.Type, "error", err)
	t.inbox.mu.Lock()
	defer t.inbox.mu.Unlock()
	t.inbox.gap = true
	t.inbox.notified, t.inbox.updating, t.inbox.readError = t.inbox.updating, time.Time{}, pagereport.ErrorKind(err)
	t.inbox.pause = time.Now().Add(pace.FirstRetry)
}

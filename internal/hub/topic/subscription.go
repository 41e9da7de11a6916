package topic

import (
	"slices"

	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Subscription is one page that follows an actor. All scopes of the page that show the actor share it. It has the two records from
// which send decides what the page gets: the answers of the Query policy, and what was sent for each target.
type Subscription struct {
	Topic *Topic
	page  Page

	// Guarded by Topic.mu.
	view   *View // that the page shows, except in places that are due; nil before the first answer and after the end
	sent   int64 // revision of the newest HTML or answer that was queued, for operators
	places []*Place
	rights []right
	client Client

	askedAfter int64 // revision of a snapshot after whose read the policies have allowed the subscription
	allowed    *View // that snapshot, until the next update

	ended bool // the page was asked to subscribe again, or to give up

	suspended   bool // it sends no updates, because its connection is about to end
	awaitsState bool // a scope was answered that the actor has no stored state
}

// Client says which frames a page can apply beside whole HTML.
type Client struct{ ListChanges, Differences, ItemDifferences bool }

// Place is a target that a page shows, in one or several of its scopes. Topic.mu guards its unexported fields.
type Place struct {
	Target *Target

	shown    *content // what the page shows once it has all frames; nil: what the subscription's view renders
	base     *content // what it shows without the frame in slot
	revision int64    // of shown; older HTML is not sent
	slot     outbox.Slot
	job      *job // of the running update

	scopes     int32
	right      int32 // index of the answer about the target in the subscription's rights, or -1
	answered   bool  // for one of the scopes
	due        bool  // the subscription's view may render something else than shown
	failed     bool  // it is due because a render has failed
	framed     bool  // shown came in a frame, so the client has kept its text
	baseFramed bool
}

// right is an answer of the Query policy.
type right struct {
	operation string
	allowed   bool
}

// Part is a target of a token.
type Part struct {
	wire.Target
	wire.Component
	Language string
}

// Accepts reports whether the subscription can show targets in a language. It shows one at a time, because frames do not name it.
func (s *Subscription) Accepts(language string) bool {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return len(s.places) == 0 || s.places[0].Target.Language == language
}

// Show adds the targets of a scope, whose rights are recorded, and returns their places. They get nothing before the scope is answered.
func (s *Subscription) Show(parts []Part) []*Place {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	places := make([]*Place, len(parts))
	s.places = slices.Grow(s.places, len(parts))
	for i, part := range parts {
		at := t.target(part)
		n := slices.IndexFunc(s.places, func(p *Place) bool { return p.Target == at })
		if n < 0 {
			n, s.places = len(s.places), append(s.places, &Place{Target: at, right: int32(s.indexOf(at.Operation))})
			at.places++
		}
		places[i] = s.places[n]
		places[i].scopes++
	}
	return places
}

// Hide removes the places that Show returned, unless other scopes have them too.
func (s *Subscription) Hide(places []*Place) {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	for _, p := range places {
		if p.scopes--; p.scopes == 0 {
			s.release(p)
		}
	}
	s.places = slices.DeleteFunc(s.places, func(p *Place) bool { return p.scopes == 0 })
}

// release ends a place, and drops the frame that waits for it; Topic.mu is held.
func (s *Subscription) release(p *Place) {
	p.answered = false
	s.page.Outbox().Drop(&p.slot)
	if p.Target.places--; p.Target.places == 0 {
		delete(s.Topic.targets, p.Target.Name+p.Target.Language)
	}
}

// end makes the subscription send nothing more, and forget the viewer's rights; Topic.mu is held.
func (s *Subscription) end() {
	s.ended, s.view, s.allowed, s.rights = true, nil, nil, nil
	for _, p := range s.places {
		s.page.Outbox().Drop(&p.slot)
	}
}

// restart ends the subscription, and makes the page subscribe again; Topic.mu is held.
func (s *Subscription) restart() {
	s.end()
	s.page.Answer(s)
}

// right returns the recorded answer about an operation; Topic.mu is held.
func (s *Subscription) right(operation string) (allowed, known bool) {
	i := s.indexOf(operation)
	return i >= 0 && s.rights[i].allowed, i >= 0
}

func (s *Subscription) indexOf(operation string) int {
	return slices.IndexFunc(s.rights, func(r right) bool { return r.operation == operation })
}

// mayShow reports whether the viewer may see the target of a place; Topic.mu is held.
func (s *Subscription) mayShow(p *Place) bool {
	return !s.ended && p.right >= 0 && s.rights[p.right].allowed
}

// Right returns the recorded answer of the Query policy about an operation.
func (s *Subscription) Right(operation string) (allowed, known bool) {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return s.right(operation)
}

// Operations returns the operations about which an answer is recorded.
func (s *Subscription) Operations() []string {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	names := make([]string, len(s.rights))
	for i, r := range s.rights {
		names[i] = r.operation
	}
	return names
}

// SetRight records an answer of the Query policy, and reports whether it replaces the opposite one. In that case HTML that the viewer
// may not see any more is emptied at once, and the page is asked to render all places that the answer concerns.
func (s *Subscription) SetRight(operation string, allowed bool) (changed bool) {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	i := s.indexOf(operation)
	switch {
	case s.ended: // the policy may have answered before a revocation
		return false
	case i < 0:
		s.rights = append(s.rights, right{operation, allowed})
		return false
	case s.rights[i].allowed == allowed:
		return false
	}
	s.rights[i].allowed = allowed
	for _, p := range s.places {
		if p.answered && (p.Target.Operation == operation || p.shown.inner().contains(operation)) {
			s.send(p, nil)
			p.due = true
			s.page.Render(s, p)
		}
	}
	return true
}

// View returns the view that the page shows of the actor, or nil if it waits for an answer.
func (s *Subscription) View() *View {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return s.view
}

// Count returns the number of targets that the page shows of the actor.
func (s *Subscription) Count() int {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return len(s.places)
}

// IsBehind reports whether a scope with these places misses a commit because a read or a render has failed.
func (s *Subscription) IsBehind(places []*Place) bool {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return s.isBehind(places)
}

func (s *Subscription) isBehind(places []*Place) bool {
	return s.Topic.unread || slices.ContainsFunc(places, func(p *Place) bool { return p.failed })
}

// Version returns the version that a scope with these places shows once it has all frames, or "" if something is still to come.
func (s *Subscription) Version(places []*Place) string {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	if s.view == nil || s.view.olderThan(t.current) || slices.ContainsFunc(places, func(p *Place) bool { return p.due }) {
		return ""
	}
	return s.withDigest(s.version(s.view, places, func(i int) *nesting { return places[i].shown.inner() }), places)
}

// PlainVersion returns the version of a scope with these places in a view, if nothing stands inside its components. The hub needs no
// render to follow a scope that shows this version.
func (s *Subscription) PlainVersion(v *View, places []*Place) string {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return s.version(v, places, func(int) *nesting { return nil })
}

// version returns the version of a scope, as package views computes it. inner returns what stands inside a place; Topic.mu is held.
func (s *Subscription) version(v *View, places []*Place, inner func(i int) *nesting) string {
	var names []string
	noteRefusal := func(operation string) (refused bool) {
		if allowed, _ := s.right(operation); !allowed {
			names, refused = append(names, operation), true
		}
		return refused
	}
	for i, p := range places {
		if n := inner(i); !noteRefusal(p.Target.Operation) && n != nil {
			names = append(names, wire.Nesting)
			for _, operation := range n.operations {
				noteRefusal(operation)
			}
		}
	}
	slices.Sort(names)
	return wire.Version(v.Snapshot.Stamp, s.Topic.topics.cfg.Build, slices.Compact(names)...)
}

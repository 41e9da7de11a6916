package topic

import (
	"slices"
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime/internal/lists"
	"github.com/lockstep-go/lockstep/realtime/internal/pace"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// Topic follows one actor for all pages that show it.
type Topic struct {
	Actor  actors.Address
	topics *Topics
	inbox  inbox

	isQuery  bool
	unfollow func() // stops the snapshots of a live query

	mu       sync.Mutex
	subs     map[*Subscription]bool
	targets  map[string]*Target // that pages show, by name
	latest   *View              // the newest snapshot
	current  *View              // the snapshot that pages show, apart from those that were answered since
	followed actors.Stamp       // the last broadcast that was followed; its message may be unknown
	covered  int64              // every commit up to this revision was looked at
	compared comparedAt         // the last comparison that found nothing new
	epoch    int
	resend   map[*Target]bool // to be sent to all pages: it could not be rendered, or some page may show an older one
	late     bool             // a page shows an older view, or resend has something that needs no delay
	forked   bool             // the database lost commits of this instance, so broadcast rows may be of a lost history

	instances map[string]bool // that were seen
}

// Target is a component or value that pages show.
type Target struct {
	wire.Target
	Name string // in pages
	wire.Component

	subs      map[*Subscription]bool
	retry     pace.Backoff
	errorKind string // of the last failure
}

// dependsOn reports whether a commit that changed these observables can change the target. A commit without names changed something
// that no observable shows, which components for some viewers may still depend on.
func (t *Target) dependsOn(names []string) bool {
	if len(t.Observes) == 0 || len(names) == 0 && t.Audience != wire.AllViewers {
		return true
	}
	for _, o := range t.Observes {
		if slices.Contains(names, o) {
			return true
		}
	}
	return false
}

// Subscription is one page that follows an actor. All scopes of the page that show the actor share it.
type Subscription struct {
	Topic *Topic
	page  Page

	// Guarded by Topic.mu.
	view       *View                 // that the page shows; nil: it waits for an answer
	update     *update               // the last one that was planned for the page; nil after an answer
	sent       int64                 // revision of the last HTML or answer, for operators
	generation int                   // grows when an answer that is under way must not be sent
	wholeLists bool                  // the client cannot apply changes of lists
	shows      map[*Target]int       // how many scopes and targets contain the target; the viewer may see all of them
	indirect   map[*Target]bool      // targets for all viewers whose next HTML comes from Page.Render, which asks the Query policy
	emptied    map[*Target]bool      // targets that the page shows empty, because they contain something that the viewer may not see
	nested     map[*Target][]*Target // by parent
	regrouped  bool                  // since the answer, nested has changed, so the page's tokens do not name all that it shows
	own        map[*Target]content   // what the page shows of targets that not all viewers share
	ownItems   int                   // of lists in own
}

// content describes HTML that a page shows.
type content struct {
	sum  uint64
	list *lists.Version
}

// maxOwnItems limits the items of lists that are remembered for one subscription alone. Longer lists are sent as a whole.
const maxOwnItems = 8192

// Generation returns a number for Answer. Call it before the policies are asked.
func (s *Subscription) Generation() int {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return s.generation
}

// restart stops updates until the page was answered again; Topic.mu is held.
func (s *Subscription) restart() {
	s.generation++
	s.view, s.update = nil, nil
	s.own, s.ownItems = nil, 0
	s.page.Outbox().Forget(s.Topic)
	s.page.Answer(s)
}

// Part is a target of a scope.
type Part struct {
	wire.Target
	wire.Component
	Refused bool // the viewer may not see it
}

// Show adds the targets of a scope that the viewer may see, and returns those that do not stand inside others.
func (s *Subscription) Show(parts []Part) (outer []*Target) {
	t := s.Topic
	t.mu.Lock()
	defer t.mu.Unlock()
	all := make([]*Target, len(parts))
	var inside map[*Target][]*Target
	for i, p := range parts {
		switch {
		case p.Refused || p.Parent > 0 && all[p.Parent-1] == nil: // also what stands inside a refused one
		case p.Parent == 0:
			all[i] = t.target(p.Target, p.Component)
			outer = append(outer, all[i])
			s.add(all[i])
		default:
			all[i] = t.target(p.Target, p.Component)
			if inside == nil {
				inside = map[*Target][]*Target{}
			}
			inside[all[p.Parent-1]] = append(inside[all[p.Parent-1]], all[i])
		}
	}
	for parent, inner := range inside {
		s.setNested(parent, inner)
	}
	return outer
}

// Hide removes the targets that Show returned.
func (s *Subscription) Hide(outer []*Target) {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	for _, at := range outer {
		s.remove(at)
	}
}

// target returns the record of a target; t.mu is held.
func (t *Topic) target(w wire.Target, c wire.Component) *Target {
	name := w.Name(t.Actor)
	at := t.targets[name]
	if at == nil {
		w.Parent = 0 // it can differ from scope to scope
		at = &Target{Target: w, Name: name, Component: c, subs: map[*Subscription]bool{}}
		t.targets[name] = at
	}
	return at
}

// add notes one more place that contains the target; Topic.mu is held.
func (s *Subscription) add(at *Target) {
	s.shows[at]++
	at.subs[s] = true
}

// remove notes one place less. With the last one go the targets inside; Topic.mu is held.
func (s *Subscription) remove(at *Target) {
	if s.shows[at]--; s.shows[at] > 0 {
		return
	}
	s.forget(at)
	for _, inner := range s.nested[at] {
		s.remove(inner)
	}
	delete(s.nested, at)
}

func (s *Subscription) forget(at *Target) {
	delete(s.shows, at)
	delete(s.indirect, at)
	delete(s.emptied, at)
	s.remember(at, content{})
	delete(at.subs, s)
	if len(at.subs) == 0 {
		delete(s.Topic.targets, at.Name)
		delete(s.Topic.resend, at)
	}
}

func (s *Subscription) hideAll() {
	for at := range s.shows {
		s.forget(at)
	}
	s.nested = nil
}

// setNested replaces the targets inside the HTML that the page shows of a target; Topic.mu is held.
func (s *Subscription) setNested(parent *Target, inside []*Target) {
	before := s.nested[parent]
	if len(before)+len(inside) == 0 {
		return
	}
	for _, at := range inside {
		s.add(at)
	}
	if s.nested == nil {
		s.nested = map[*Target][]*Target{}
	}
	s.nested[parent] = inside
	for _, at := range before {
		s.remove(at)
	}
}

// remember notes what the page shows of a target of its own. An empty content forgets it; Topic.mu is held.
func (s *Subscription) remember(at *Target, c content) {
	if old, ok := s.own[at]; ok {
		delete(s.own, at)
		if old.list != nil {
			s.ownItems -= old.list.Len()
		}
	}
	if c == (content{}) {
		return
	}
	if c.list != nil {
		if s.ownItems+c.list.Len() > maxOwnItems {
			return
		}
		s.ownItems += c.list.Len()
	}
	if s.own == nil {
		s.own = map[*Target]content{}
	}
	s.own[at] = c
}

// ForgetHTML makes Deliver send the next HTML of a target even if it has not changed.
func (s *Subscription) ForgetHTML(at *Target) {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	s.remember(at, content{})
}

// SetWholeLists tells whether the client needs whole lists, because it cannot apply changes.
func (s *Subscription) SetWholeLists(whole bool) {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	s.wholeLists = whole
}

// Operations returns the names that the Query policy must allow for all targets that the page shows, sorted.
func (s *Subscription) Operations() []string {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	var names []string
	for at := range s.shows {
		if !slices.Contains(names, at.Operation) {
			names = append(names, at.Operation)
		}
	}
	slices.Sort(names)
	return names
}

// IsEmptied reports whether the page shows a target empty, because it contains something that the viewer may not see.
func (s *Subscription) IsEmptied(at *Target) bool {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return s.emptied[at]
}

// Contradicts reports whether an answer with this HTML and these refused operations differs from what the page shows in the targets outer
// and inside them: it refuses one of them, or it empties or restores one.
func (s *Subscription) Contradicts(outer []*Target, html []*HTML, refused []string) bool {
	emptied := map[string]bool{} // of the answer's targets, by name
	for _, h := range html {
		emptied[h.target.Name] = h.emptied
		for _, p := range h.nested {
			name := p.Name(s.Topic.Actor)
			emptied[name] = slices.Contains(h.fragment.Emptied, name)
		}
	}
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	seen := map[*Target]bool{}
	for queue := slices.Clone(outer); len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		if empty, inAnswer := emptied[at.Name]; inAnswer && empty != s.emptied[at] || slices.Contains(refused, at.Operation) {
			return true
		}
		if !seen[at] {
			seen[at], queue = true, append(queue, s.nested[at]...)
		}
	}
	return false
}

// mark puts a target into a set or removes it. An empty set needs no map.
func mark(set *map[*Target]bool, at *Target, member bool) {
	switch {
	case !member:
		delete(*set, at)
	case *set == nil:
		*set = map[*Target]bool{at: true}
	default:
		(*set)[at] = true
	}
}

// isKnownAllowed reports whether the Query policy has already allowed everything inside HTML that viewers share. It has if the page
// shows a target of each operation. Topic.mu is held.
func (s *Subscription) isKnownAllowed(h *HTML) bool {
	for _, operation := range h.Operations() {
		if !s.showsOperation(operation, h.target) {
			return false
		}
	}
	return true
}

// showsOperation reports whether the page shows a target of an operation. It looks inside parent first, where the target usually is.
// Topic.mu is held.
func (s *Subscription) showsOperation(operation string, parent *Target) bool {
	for _, at := range s.nested[parent] {
		if at.Operation == operation {
			return true
		}
	}
	for at := range s.shows {
		if at.Operation == operation {
			return true
		}
	}
	return false
}

// Count returns the number of targets that the page shows of the actor.
func (s *Subscription) Count() int {
	s.Topic.mu.Lock()
	defer s.Topic.mu.Unlock()
	return len(s.shows)
}

// Latest returns the newest snapshot that was read, or nil.
func (t *Topic) Latest() *View {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.latest
}

// Current returns the view that pages show.
func (t *Topic) Current() *View {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.current
}

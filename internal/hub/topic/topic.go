package topic

import (
	"slices"
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/alarms"
	"github.com/lockstep-go/lockstep/internal/hub/pace"
	"github.com/lockstep-go/lockstep/internal/wire"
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
	targets  map[string]*Target // that pages show, by name and language
	latest   *View              // the newest snapshot
	current  *View              // the snapshot of the last update
	followed actors.Stamp       // the last broadcast that was followed; its message may be unknown
	covered  int64              // every commit up to this revision was looked at
	compared comparedAt         // the last comparison that found nothing new
	epoch    int
	updates  int  // that were planned
	late     bool // an answer has left something for the next update, which needs no delay
	forked   bool // the database lost commits of this instance, so broadcast rows may be of a lost history
	unread   bool // there is a commit that could not be read

	isUntidy  bool // tidyAlarm is set
	tidyAlarm alarms.Alarm[*Topic]

	replaced map[string]bool // the instances of earlier epochs; nil if there are none
}

// Target is a component or value that stands directly in an Object, in one language. So pages in different languages share no HTML.
type Target struct {
	wire.Target
	Name     string // in pages; it is the same in all languages
	Language string
	wire.Component

	places    int
	planned   plannedTarget
	retry     pace.Backoff // of the render for all viewers
	errorKind string       // of the last failure
}

// plannedTarget is what the planner of an update has found about a target, so that it does not look again for each page.
type plannedTarget struct {
	update  int    // its number
	changes bool   // the commits of the update can change the target itself
	jobs    []*job // one for each view, and nearly always one
}

// isShared reports whether updates render the target themselves, once for all viewers.
func (t *Target) isShared() bool { return t.Audience == wire.AllViewers }

// dependsOn reports whether a commit that changed these observables can change the target itself. A commit without names changed
// something that no observable shows, which components for some viewers may still depend on.
func (t *Target) dependsOn(names []string) bool {
	return len(t.Observes) == 0 || len(names) == 0 && !t.isShared() || overlap(t.Observes, names)
}

func overlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(name string) bool { return slices.Contains(b, name) })
}

// target returns the record of a target; t.mu is held. All names have the same length, so name and language need no separator.
func (t *Topic) target(p Part) *Target {
	name := p.Name(t.Actor)
	at := t.targets[name+p.Language]
	if at == nil {
		at = &Target{Target: p.Target, Name: name, Language: p.Language, Component: p.Component}
		t.targets[name+p.Language] = at
	}
	return at
}

// Latest returns the newest snapshot that was read, or nil.
func (t *Topic) Latest() *View {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.latest
}

package hub

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/hub/pace"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// page is the hub's side of one open page. It implements topic.Page.
//
// Commands are carried out one after another, for the goroutine that reads the connection or serves the poll. What topics ask for is
// noted in tasks and done by run, on a goroutine that exists only meanwhile. Re-checks of the policies have one too. All take turns, so
// application code is called for one page by one goroutine at a time.
type page struct {
	hub       *Hub
	transport outbox.Transport
	out       *outbox.Outbox
	ctx       context.Context // the viewer's, for policies and components; ends with the connection
	who       realtime.Identity
	keys      []string // that it is counted by
	viewer    string   // wire.Sealer.Viewer of who
	isMounted bool     // it has connected at an address of WithMount
	isPrivate atomic.Bool

	turn        turn // guards what follows
	scopes      scopes
	actors      viewings                   // that the scopes show
	failing     map[ownPlace]*pace.Backoff // components for this viewer that could not be rendered
	offenses    pace.Meter
	subscribes  pace.Meter
	activities  pace.Meter
	syncs       *syncs // nil before the first sync
	client      topic.Client
	answerBytes int  // of HTML in the answers to the last subscribe, or to all subscribes of a poll
	isSuspended bool // its poll is being answered, or its socket hands over

	pings     pace.Meter   // used only by commands, so that a pong does not wait for the turn
	issued    atomic.Int64 // the last result of issueTime in Unix nanoseconds, or 0
	tasks     tasks
	clocks    clocks
	checks    checks
	notes     notes
	reads     sync.WaitGroup // of live queries for scopes that are not answered yet, and of syncs
	afterRead turn           // lets one of those scopes, or one lazy scope, at a time wait for the hub; nil before the first
	lazyReads chan struct{}  // limits the reads for lazy scopes; nil before the first
}

// turn is a lock that may be held for long, while application code runs.
type turn chan struct{}

func (t turn) Lock()   { t <- struct{}{} }
func (t turn) Unlock() { <-t }

// viewing is an actor that a page shows.
type viewing struct {
	*topic.Subscription
	ctx    context.Context // the page's, with the values that middleware of subscribes added
	scopes []*scope
}

// shows reports whether one of the scopes has a place.
func (v *viewing) shows(place *topic.Place) bool {
	return slices.ContainsFunc(v.scopes, func(s *scope) bool { return slices.Contains(s.places, place) })
}

// updates reports whether one of the scopes has a place and gets HTML for it.
func (v *viewing) updates(place *topic.Place) bool {
	return slices.ContainsFunc(v.scopes, func(s *scope) bool { return !s.missing && slices.Contains(s.places, place) })
}

// scopes is sorted by name. Here and in viewings, a map would cost each idle page some hundred bytes more.
type scopes []*scope

func (all scopes) find(name string) (place int, there bool) {
	return slices.BinarySearchFunc(all, name, func(s *scope, name string) int { return strings.Compare(s.name, name) })
}

// get returns the scope of a name, or nil.
func (all scopes) get(name string) *scope {
	if i, there := all.find(name); there {
		return all[i]
	}
	return nil
}

// viewings is sorted by address.
type viewings []*viewing

func (vs viewings) find(a actors.Address) (place int, there bool) {
	return slices.BinarySearchFunc(vs, a, func(v *viewing, a actors.Address) int {
		return cmp.Or(strings.Compare(v.Topic.Actor.Type, a.Type), strings.Compare(v.Topic.Actor.ID, a.ID))
	})
}

// scope is a part of the page that shows one actor.
type scope struct {
	name   string
	number int64 // of its subscribe
	actor  *viewing
	places []*topic.Place
	stay   Stay // nil unless the scope shows a place at which the viewer is listed

	answered   bool   // its answer was queued
	missing    bool   // its answer said that the row or the actor does not exist
	behind     bool   // the client was told that it misses a commit
	isLazy     bool   // its token says so
	isNamed    bool   // by the running sync
	cancelRead func() // ends the wait for its read; may be nil

	uncompared string // the version with which a poll has subscribed it, if its digest is of the same period
}

type ownPlace struct {
	actor *viewing
	place *topic.Place
}

// tasks is what topics and timers ask a page to do. Equal requests are done once.
type tasks struct {
	mu      sync.Mutex
	running bool
	since   time.Time // when the running tasks began
	todo
}

type todo struct {
	render map[*topic.Subscription]map[*topic.Place]bool
	again  map[*topic.Subscription]bool // to be subscribed again
	check  map[*topic.Subscription]bool // whose rights may have changed
	refuse map[*topic.Subscription]wire.Reason
	report bool // which scopes are behind
}

func (t *todo) empty() bool {
	return len(t.render)+len(t.again)+len(t.check)+len(t.refuse) == 0 && !t.report
}

// ask notes a task and starts the page's goroutine if necessary.
func (p *page) ask(note func(*tasks)) {
	t := &p.tasks
	t.mu.Lock()
	defer t.mu.Unlock()
	note(t)
	if !t.running {
		t.running, t.since = p.hub.workers.Go(p.run), time.Now()
	}
}

// Outbox implements topic.Page.
func (p *page) Outbox() *outbox.Outbox { return p.out }

// Render implements topic.Page.
func (p *page) Render(s *topic.Subscription, places ...*topic.Place) {
	p.ask(func(t *tasks) {
		if t.render == nil {
			t.render = map[*topic.Subscription]map[*topic.Place]bool{}
		}
		if t.render[s] == nil {
			t.render[s] = map[*topic.Place]bool{}
		}
		for _, place := range places {
			t.render[s][place] = true
		}
	})
}

// ReportBehind implements topic.Page.
func (p *page) ReportBehind() { p.ask(func(t *tasks) { t.report = true }) }

// Answer implements topic.Page.
func (p *page) Answer(s *topic.Subscription) {
	p.ask(func(t *tasks) {
		if t.again == nil {
			t.again = map[*topic.Subscription]bool{}
		}
		t.again[s] = true
	})
}

// CheckRights implements topic.Page.
func (p *page) CheckRights(s *topic.Subscription) {
	p.ask(func(t *tasks) {
		if t.check == nil {
			t.check = map[*topic.Subscription]bool{}
		}
		t.check[s] = true
	})
}

// Refuse implements topic.Page.
func (p *page) Refuse(s *topic.Subscription, reason wire.Reason) {
	p.ask(func(t *tasks) {
		if t.refuse == nil {
			t.refuse = map[*topic.Subscription]wire.Reason{}
		}
		t.refuse[s] = reason
	})
}

// run does the tasks until none is left.
func (p *page) run() {
	for p.doTasks() {
	}
}

// doTasks does what was noted so far. It returns false if there is nothing to do. It takes the tasks during its turn, so whoever has the
// turn finds all that is not done.
func (p *page) doTasks() bool {
	p.turn.Lock()
	defer p.turn.Unlock()
	t := &p.tasks
	t.mu.Lock()
	t.running = !t.empty() && p.ctx.Err() == nil
	if !t.running {
		t.mu.Unlock()
		return false
	}
	now := t.todo
	t.todo, t.since = todo{}, time.Now()
	t.mu.Unlock()
	for _, v := range slices.Clone(p.actors) {
		if reason, refused := now.refuse[v.Subscription]; refused {
			p.endViewing(v, reason)
		} else if now.again[v.Subscription] {
			p.subscribeAgain(v)
		} else if now.check[v.Subscription] {
			p.followRights(v)
		}
	}
	if len(now.render) > 0 {
		p.renderPlaces(now.render)
	}
	if now.report {
		p.reportBehind()
	}
	p.flush()
	return true
}

func (p *page) flush() {
	j := socket.NewJoiner()
	defer j.Release()
	p.out.Flush(j)
}

// close ends all subscriptions. The connection has ended.
func (p *page) close() {
	p.out.End(outbox.Ending{})
	p.stopClocks()
	p.stopChecks()
	p.turn.Lock()
	defer p.turn.Unlock()
	if !p.isHandedOver() {
		p.noteDeparture()
	}
	for _, s := range slices.Clone(p.scopes) {
		p.leave(s)
	}
}

// endViewing refuses all scopes that show an actor.
func (p *page) endViewing(v *viewing, reason wire.Reason) {
	for _, s := range slices.Clone(v.scopes) {
		p.leave(s)
		p.notes.refused(s.name, v.Topic.Actor, reason)
		p.refuse(s.number, s.name, reason, 0)
	}
}

// subscribeAgain makes the client subscribe the scopes of an actor again: the actor was recreated, the database lost commits, or a
// right was revoked. The new subscription asks the policies about everything.
func (p *page) subscribeAgain(v *viewing) {
	for _, s := range slices.Clone(v.scopes) {
		p.leave(s)
		p.refuse(s.number, s.name, wire.Later, time.Millisecond)
	}
}

// leave ends the subscription of a scope.
func (p *page) leave(s *scope) {
	p.leavePlace(s)
	if i, there := p.scopes.find(s.name); there {
		p.scopes = slices.Delete(p.scopes, i, i+1)
	}
	if s.cancelRead != nil {
		s.cancelRead()
	}
	v := s.actor
	v.scopes = slices.DeleteFunc(v.scopes, func(other *scope) bool { return other == s })
	p.hub.cfg.Metrics.Gauge(realtime.GaugeSubscriptions, -1)
	if len(v.scopes) > 0 {
		v.Hide(s.places)
	} else {
		v.Leave(p.absence())
		p.actors = slices.DeleteFunc(p.actors, func(other *viewing) bool { return other == v })
	}
	maps.DeleteFunc(p.failing, func(o ownPlace, _ *pace.Backoff) bool { return o.actor == v && !v.shows(o.place) })
	p.forgetFailures()
}

// Delays after which clients ask again.
const (
	laterAfter     = time.Second
	undecidedAfter = 600 * time.Millisecond // with the spreads of hub and client, less than 2 s (Q1)
	newerAfter     = 5 * time.Second
)

// refuse answers a subscribe with a reason, or ends a running subscription. If after is zero, it depends on the reason.
func (p *page) refuse(number int64, name string, reason wire.Reason, after time.Duration) {
	switch {
	case after > 0:
	case reason == wire.Later:
		after = pace.Spread(laterAfter)
	case reason == wire.Undecided:
		after = pace.Spread(undecidedAfter)
	case reason == wire.Newer:
		after = pace.Spread(newerAfter)
	}
	if reason == wire.Denied && len(p.actors) > 0 {
		p.checkSoon() // the others may have needed the same right, and follow no table that tells of its loss
	}
	p.replaceTokens() // a nested scope that has ended subscribes again only with another token
	p.hub.cfg.Metrics.Count(realtime.CountRefused, string(reason), 1)
	f := wire.Frame{Type: "no", Number: number, Scope: name, Reason: reason, Retry: reason.Retry(), After: after.Milliseconds()}
	p.out.Reply(socket.NewFrame(wire.Encode(f)))
	p.hasNews()
}

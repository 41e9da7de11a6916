package realtime

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime/internal/guard"
	"github.com/lockstep-go/lockstep/realtime/internal/outbox"
	"github.com/lockstep-go/lockstep/realtime/internal/pace"
	"github.com/lockstep-go/lockstep/realtime/internal/socket"
	"github.com/lockstep-go/lockstep/realtime/internal/topic"
	"github.com/lockstep-go/lockstep/realtime/wire"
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
	who       Identity
	keys      []string // that it is counted by
	viewer    string   // wire.Sealer.Viewer of who

	turn       turn // guards what follows
	scopes     scopes
	actors     viewings                    // that the scopes show
	failing    map[ownTarget]*pace.Backoff // components for this viewer that could not be rendered
	offenses   pace.Meter
	subscribes pace.Meter
	activities pace.Meter
	wholeLists bool // the client cannot apply changes of lists

	tasks     tasks
	clocks    clocks
	notes     notes
	reads     sync.WaitGroup // of live queries, for scopes that are not answered yet
	afterRead turn           // lets one of those scopes at a time wait for the hub; nil before the first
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

// isComplete reports whether the answers to all scopes contained all their HTML.
func (v *viewing) isComplete() bool {
	return !slices.ContainsFunc(v.scopes, func(s *scope) bool { return s.answered && !s.complete })
}

// addRefused adds operations that the Query policy refused to those of each scope, so that re-checks notice when it allows them.
func (v *viewing) addRefused(operations []string) {
	if len(operations) == 0 {
		return
	}
	for _, s := range v.scopes {
		s.refused = slices.Compact(slices.Sorted(slices.Values(slices.Concat(s.refused, operations))))
	}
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
	name    string
	number  int64 // of its subscribe
	actor   *viewing
	outer   []*topic.Target // that do not stand inside others
	refused []string        // operations that the Query policy refused, sorted
	stay    Stay            // nil unless the scope shows a place at which the viewer is listed

	answered   bool   // its answer was queued
	complete   bool   // the answer contained all HTML, and the page has a token that names all targets
	cancelRead func() // ends the wait for a live query; may be nil
}

type ownTarget struct {
	actor  *viewing
	target *topic.Target
}

// tasks is what topics and timers ask a page to do. Equal requests are done once.
type tasks struct {
	mu      sync.Mutex
	running bool
	since   time.Time // when the running tasks began
	todo
}

type todo struct {
	render map[*topic.Subscription]map[*topic.Target]bool
	again  map[*topic.Subscription]bool // to be subscribed again
	refuse map[*topic.Subscription]wire.Reason
}

func (t *todo) empty() bool { return len(t.render)+len(t.again)+len(t.refuse) == 0 }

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
func (p *page) Render(s *topic.Subscription, targets []*topic.Target) {
	p.ask(func(t *tasks) {
		if t.render == nil {
			t.render = map[*topic.Subscription]map[*topic.Target]bool{}
		}
		if t.render[s] == nil {
			t.render[s] = make(map[*topic.Target]bool, len(targets))
		}
		for _, at := range targets {
			t.render[s][at] = true
		}
	})
}

// Answer implements topic.Page.
func (p *page) Answer(s *topic.Subscription) {
	p.ask(func(t *tasks) {
		if t.again == nil {
			t.again = map[*topic.Subscription]bool{}
		}
		t.again[s] = true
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
		}
	}
	if len(now.render) > 0 {
		p.renderTargets(now.render)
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
	p.clocks.stop()
	p.turn.Lock()
	defer p.turn.Unlock()
	p.noteDeparture()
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

// subscribeAgain makes the client subscribe the scopes of an actor again: the actor was recreated, the database lost commits, or the
// viewer's rights have changed. Subscribing decides anew what the page may show, and sends all of it.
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
	p.hub.cfg.Metrics.Gauge(GaugeSubscriptions, -1)
	if len(v.scopes) > 0 {
		v.Hide(s.outer)
		return
	}
	v.Leave()
	p.actors = slices.DeleteFunc(p.actors, func(other *viewing) bool { return other == v })
	maps.DeleteFunc(p.failing, func(o ownTarget, _ *pace.Backoff) bool { return o.actor == v })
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
	p.hub.cfg.Metrics.Count(CountRefused, string(reason), 1)
	f := wire.Frame{Type: "no", Number: number, Scope: name, Reason: reason, Retry: reason.Retry(), After: after.Milliseconds()}
	p.out.Reply(socket.NewFrame(wire.Encode(f)))
	p.hasNews()
}

// recheck asks the policies about everything that the page shows. It takes a turn for each actor, so that updates of the page do not
// wait for all of them.
func (p *page) recheck() {
	defer p.clocks.checkAfter(p.hub.cfg.Recheck)
	select {
	case p.hub.checks <- struct{}{}:
		defer func() { <-p.hub.checks }()
	case <-p.ctx.Done():
		return
	}
	p.turn.Lock()
	all := slices.Clone(p.actors)
	p.turn.Unlock()
	for _, v := range all {
		p.recheckActor(v)
	}
	p.flush()
}

// recheckActor ends what is denied, and lets the client subscribe again if a component became visible or invisible.
func (p *page) recheckActor(v *viewing) {
	p.turn.Lock()
	defer p.turn.Unlock()
	if !slices.Contains(p.actors, v) || p.ctx.Err() != nil {
		return
	}
	ctx, err := p.hub.access.follow(p.ctx, v.Topic.Actor)
	if p.ctx.Err() != nil {
		return
	}
	if err != nil {
		p.hub.cfg.Metrics.Count(CountDenied, "recheck", 1)
		p.endViewing(v, refusalFor(err))
		return
	}
	v.ctx = ctx
	if p.rightsChanged(v) {
		p.hub.cfg.Metrics.Count(CountDenied, "recheck", 1)
		p.subscribeAgain(v)
	}
}

// rightsChanged reports whether the Query policy now refuses something that the page shows, or allows something that it refused.
func (p *page) rightsChanged(v *viewing) bool {
	now := rights{page: p, actor: v.Topic.Actor, ctx: v.ctx}
	changed := !now.allow(v.Operations()...)
	for _, s := range v.scopes {
		changed = changed || slices.ContainsFunc(s.refused, func(operation string) bool { return now.allow(operation) })
	}
	return changed && p.ctx.Err() == nil
}

// renderTargets renders and queues the targets that topics left to this page, after asking the Query policy.
func (p *page) renderTargets(requested map[*topic.Subscription]map[*topic.Target]bool) {
	select {
	case p.hub.renders <- struct{}{}:
		defer func() { <-p.hub.renders }()
	case <-p.ctx.Done():
		return
	}
	for _, v := range slices.Clone(p.actors) {
		if targets := requested[v.Subscription]; len(targets) > 0 {
			p.renderActor(v, targets)
		}
	}
}

func (p *page) renderActor(v *viewing, targets map[*topic.Target]bool) {
	actor := v.Topic.Actor
	rights := rights{page: p, actor: actor, ctx: v.ctx}
	if err := p.hub.access.query(v.ctx, actor, actors.SnapshotOp); err != nil {
		if p.ctx.Err() == nil {
			p.hub.cfg.Metrics.Count(CountDenied, "render", 1)
			p.endViewing(v, refusalFor(err))
		}
		return
	}
	view := v.Topic.Current()
	var all []*topic.HTML
	for at := range targets {
		if !rights.allow(at.Operation) {
			p.subscribeAfterDenial(v)
			return
		}
		html, err := p.render(v, view, at)
		switch {
		case err == nil:
			delete(p.failing, ownTarget{v, at})
			p.forgetFailures()
			emptied := !rights.allowContent(html)
			// Only an answer empties or restores a target, together with those around it. An incomplete one may have left it out.
			if emptied != v.IsEmptied(at) || emptied && !v.isComplete() {
				p.subscribeAfterDenial(v)
				return
			}
			if !emptied {
				all = append(all, html)
			}
		case p.ctx.Err() != nil:
			return
		case topic.IsTooNew(err):
			p.endViewing(v, wire.Newer)
			return
		default:
			p.failed(v, at, err)
		}
	}
	v.addRefused(rights.refused())
	v.Deliver(view, all)
}

// subscribeAfterDenial makes the client subscribe again, because a render found that the viewer may see other targets than before.
func (p *page) subscribeAfterDenial(v *viewing) {
	if p.ctx.Err() == nil {
		p.hub.cfg.Metrics.Count(CountDenied, "render", 1)
		p.subscribeAgain(v)
	}
}

// render renders a target as this viewer sees it.
func (p *page) render(v *viewing, view *topic.View, at *topic.Target) (*topic.HTML, error) {
	switch at.Audience {
	case wire.AllViewers:
		return view.Shared(p.ctx, v.Topic, at, "")
	case wire.ByGroup:
		var group string
		err := guard.Call(v.ctx, callTimeout, func(ctx context.Context) error {
			group = at.Group(ctx)
			return nil
		})
		if err != nil {
			guard.Log(p.hub.cfg.Logger, "the group function of a component failed", err, "type", v.Topic.Actor.Type, "component", at.Target.Component)
			return nil, err
		}
		return view.Shared(p.ctx, v.Topic, at, group)
	}
	return view.Own(v.ctx, v.Topic, at, p.viewer)
}

// failed plans the next attempt to render a component for this viewer.
func (p *page) failed(v *viewing, at *topic.Target, err error) {
	if at.Audience == wire.AllViewers {
		v.Topic.Failed(at, err)
		return
	}
	if p.failing == nil {
		p.failing = map[ownTarget]*pace.Backoff{}
	}
	key := ownTarget{v, at}
	if p.failing[key] == nil {
		p.failing[key] = &pace.Backoff{}
	}
	b := p.failing[key]
	b.Failed(time.Now())
	p.notes.failed(key, err, b.At)
	p.clocks.retryAt(b.At)
}

// retry renders the components again whose time has come.
func (p *page) retry() {
	p.turn.Lock()
	defer p.turn.Unlock()
	now := time.Now()
	for o, b := range p.failing {
		if b.At.After(now) {
			p.clocks.retryAt(b.At)
		} else {
			p.Render(o.actor.Subscription, []*topic.Target{o.target})
		}
	}
}

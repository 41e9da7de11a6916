package hub

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// notes are what a page records for operators. They have a lock of their own, because a page is most interesting while application code holds
// its turn. No other lock is taken while it is held.
type notes struct {
	opened time.Time
	serial uint32 // random, and not 0

	mu       sync.Mutex
	id       wire.PageID
	route    string
	setbacks []setback

	pinged    time.Time // when the oldest unanswered ping was sent
	pingAfter uint32    // 1 + the writes of updates before that ping
	confirmed uint32    // pingAfter of the last ping that was answered
}

// setback is a scope that was refused, or a component that could not be rendered for this viewer.
type setback struct {
	scope  string
	target ownPlace

	actor        actors.Address
	reason       string
	since, retry time.Time
}

// maxSetbacks is how many setbacks a page keeps.
const maxSetbacks = 8

// noteToken records which page a scope belongs to. That changes when the client visits another address without reconnecting.
func (p *page) noteToken(t wire.Token) {
	if t.Page == 0 {
		return // the object was rendered as part of an update
	}
	updates := p.hub.rates.Counter(rates.Key{Kind: rates.Updates, Name: t.Route})
	p.out.CountIn(updates)
	p.notes.mu.Lock()
	defer p.notes.mu.Unlock()
	p.notes.id, p.notes.route = t.Page, updates.Key.Name // pages share this copy of the text
}

// refused records that a scope was refused or ended. The actor is zero if the token could not be read.
func (n *notes) refused(scope string, actor actors.Address, reason wire.Reason) {
	n.add(setback{scope: scope, actor: actor, reason: string(reason)})
}

// failed records that a component could not be rendered for this viewer.
func (n *notes) failed(target ownPlace, err error, retry time.Time) {
	n.add(setback{target: target, actor: target.actor.Topic.Actor, reason: pagereport.ErrorKind(err), retry: retry})
}

func (n *notes) add(s setback) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if i := slices.IndexFunc(n.setbacks, func(old setback) bool { return old.scope == s.scope && old.target == s.target }); i >= 0 {
		s.since = n.setbacks[i].since
		n.setbacks[i] = s
	} else if len(n.setbacks) < maxSetbacks {
		s.since = time.Now()
		n.setbacks = append(n.setbacks, s)
	}
}

// awaitsRetry reports whether a scope was refused, and will subscribe again.
func (n *notes) awaitsRetry() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.ContainsFunc(n.setbacks, func(s setback) bool { return s.scope != "" && wire.Reason(s.reason).Retry() })
}

// forgetRefusal removes the setback of a scope that was answered or has left the page.
func (n *notes) forgetRefusal(scope string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.setbacks = slices.DeleteFunc(n.setbacks, func(s setback) bool { return s.scope == scope && s.target.actor == nil })
}

// forgetFailures removes the setbacks of components that are not in p.failing any more. The caller has the page's turn.
func (p *page) forgetFailures() {
	n := &p.notes
	n.mu.Lock()
	defer n.mu.Unlock()
	n.setbacks = slices.DeleteFunc(n.setbacks, func(s setback) bool { return s.target.actor != nil && p.failing[s.target] == nil })
}

func (s *setback) finding(now time.Time) pagereport.Finding {
	if place := s.target.place; place != nil {
		return place.Target.Finding(now, s.since, s.retry, s.reason)
	}
	return pagereport.Finding{Cause: pagereport.Refused, For: now.Sub(s.since), Reason: s.reason}
}

// ping sends a ping. Its answer confirms that the browser has received all updates before it.
func (p *page) ping() {
	n, writes := &p.notes, p.out.Status().Writes
	n.mu.Lock()
	if n.pinged.IsZero() {
		n.pinged, n.pingAfter = time.Now(), writes+1
	}
	n.mu.Unlock()
	p.out.Reply(ping)
	p.flush()
}

func (n *notes) ponged() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.pinged, n.confirmed = time.Time{}, n.pingAfter
}

// askForConfirmation pings a socket that has not confirmed its last update, unless a ping is unanswered. It reports whether it did.
func (p *page) askForConfirmation() bool {
	n, writes := &p.notes, p.out.Status().Writes
	n.mu.Lock()
	due := !p.polls() && n.pinged.IsZero() && n.confirmed != writes+1
	n.mu.Unlock()
	if due {
		p.ping()
	}
	return due
}

func (p *page) polls() bool {
	_, polls := p.transport.(*poll)
	return polls
}

func (p *page) id() wire.PageID {
	p.notes.mu.Lock()
	defer p.notes.mu.Unlock()
	return p.notes.id
}

// describe returns what the page knows about itself. Its topics know the rest.
func (p *page) describe(now time.Time) pagereport.Detail {
	n, out := &p.notes, p.out.Status()
	d := pagereport.Detail{Serial: n.serial}
	d.Connection = pagereport.Connection{User: usererror.CleanText(p.who.Principal, maxUser), Transport: "socket", Age: now.Sub(n.opened), Unsent: out.Unsent}
	if p.polls() {
		d.Transport = "poll"
	}
	if since := p.busySince(); !since.IsZero() {
		d.Consider(pagereport.Finding{Cause: pagereport.Rendering, For: now.Sub(since)}, actors.Address{})
	}
	if !out.Blocked.IsZero() {
		f := pagereport.Finding{Cause: pagereport.NotReading, For: now.Sub(out.Blocked), Next: pagereport.Never}
		if stall := p.hub.cfg.WriteStall; stall > 0 {
			f.Next = max(stall-f.For, 0)
		}
		d.Consider(f, actors.Address{})
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	d.ID, d.Route = n.id.String(), n.route
	for _, s := range n.setbacks {
		d.Consider(s.finding(now), s.actor)
	}
	unanswered := pagereport.Finding{Cause: pagereport.Unanswered, For: now.Sub(cmp.Or(n.pinged, now))}
	if !p.polls() && (unanswered.Behind() || n.confirmed != out.Writes+1) {
		d.Consider(unanswered, actors.Address{})
	}
	return d
}

// maxUser is how many bytes of a principal are reported.
const maxUser = 200

// busySince returns when the page began the tasks or the command that it is working on, or zero.
func (p *page) busySince() (since time.Time) {
	p.clocks.mu.Lock()
	if p.clocks.working {
		since = p.clocks.heard
	}
	p.clocks.mu.Unlock()
	p.tasks.mu.Lock()
	defer p.tasks.mu.Unlock()
	if p.tasks.running && (since.IsZero() || p.tasks.since.Before(since)) {
		return p.tasks.since
	}
	return since
}

// A hub remembers the last maxDeparted connections that have ended, for departedFor.
const (
	maxDeparted = 1000
	departedFor = 5 * time.Minute
)

// departures are the connections that ended last.
type departures struct {
	mu   sync.Mutex
	ring []departure
	next int // the oldest one, once the ring is full
}

type departure struct {
	pagereport.Detail
	who realtime.Identity
	at  time.Time
}

// noteDeparture records that the connection has ended. The caller has the page's turn.
func (p *page) noteDeparture() {
	now := time.Now()
	d := departure{p.describe(now), p.who, now}
	d.Serial = 0
	if d.Cause != pagereport.Refused || len(p.scopes) > 0 { // otherwise the client has left because all its scopes were refused
		d.Finding, d.Actor = pagereport.Finding{Cause: pagereport.Disconnected, Reason: p.out.Status().Cause}, actors.Address{}
	}
	ds := &p.hub.departed
	ds.mu.Lock()
	defer ds.mu.Unlock()
	if len(ds.ring) < maxDeparted {
		ds.ring = append(ds.ring, d)
		return
	}
	ds.ring[ds.next], ds.next = d, (ds.next+1)%maxDeparted
}

// recent returns the last departure of each page, by its id.
func (ds *departures) recent(now time.Time) map[string]departure {
	ds.mu.Lock()
	defer ds.mu.Unlock()
	last := map[string]departure{}
	for i := range ds.ring {
		if d := ds.ring[(ds.next+i)%len(ds.ring)]; now.Sub(d.at) < departedFor {
			d.For, d.Age = d.For+now.Sub(d.at), d.Age+now.Sub(d.at)
			last[d.ID] = d
		}
	}
	return last
}

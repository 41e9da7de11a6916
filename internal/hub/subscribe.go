package hub

import (
	"errors"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/hub/pace"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// Limits for one connection. A client that sends more is not one of ours.
var (
	offenseRate   = pace.Limit{Every: 100 * time.Millisecond, Burst: 200}  // invalid frames, then the connection is closed
	subscribeRate = pace.Limit{Every: 10 * time.Millisecond, Burst: 10000} // scopes, then they are told to try later
	pingRate      = pace.Limit{Every: 100 * time.Millisecond, Burst: 50}   // pings, then they count as invalid
)

// maxWaiting is the number of pages that may wait for each one that is answered. Others are told to try later.
const maxWaiting = 512

// command carries out a frame of the client. The caller's goroutine only parses and waits, and run does the rest. So the thousands of
// sockets that wait in a storm of reconnects need no large stacks.
func (p *page) command(text []byte, isText bool, run func(task func())) {
	cmd, err := wire.ParseCommand(text)
	switch {
	case err != nil || !isText:
		run(p.refuseFrame)
	case cmd.Type != "sub":
		run(func() { p.carryOut(cmd) })
	default:
		p.out.WaitForRoom()
		admitted := p.hub.waitToAnswer(p)
		run(func() { p.subscribe(cmd, admitted) })
	}
}

// refuseFrame answers a frame that is not a command.
func (p *page) refuseFrame() {
	p.turn.Lock()
	defer p.turn.Unlock()
	p.offense()
	p.refuse(0, "", wire.BadRequest, 0)
	p.flush()
}

// carryOut carries out any command but a subscribe.
func (p *page) carryOut(cmd wire.Command) {
	switch cmd.Type {
	case "pong":
		p.notes.ponged()
	case "ping":
		p.answerPing()
	case "sync":
		p.requestSync(cmd)
	case "do":
		p.reportActivity(cmd)
	case "renew":
		if !p.polls() {
			p.handOver()
		}
	case "unsub":
		p.turn.Lock()
		defer p.turn.Unlock()
		p.notes.forgetRefusal(cmd.Scope)
		if s := p.scopes.get(cmd.Scope); s != nil {
			p.leave(s)
		}
	default: // a later version may have more commands
		p.turn.Lock()
		defer p.turn.Unlock()
		p.offense()
	}
}

var pong = socket.NewFrame(wire.Encode(wire.Frame{Type: "pong"}))

// answerPing sends a pong, unless the client sends too many pings.
func (p *page) answerPing() {
	if p.pings.Allow(pingRate) {
		p.out.Reply(pong)
		p.flush()
		return
	}
	p.turn.Lock()
	defer p.turn.Unlock()
	p.offense()
}

// offense counts what a correct client does not do, and closes the connection of a client that continues.
func (p *page) offense() {
	if p.out.Over() {
		return
	}
	if !p.offenses.Allow(offenseRate) {
		p.hub.cfg.Logger.Info("closed a connection that sends invalid frames")
		p.out.End(outbox.Ending{Code: wire.CloseProtocol, Reason: "too many invalid frames", Cause: realtime.ClosedFlood})
	}
}

// request is one scope of a subscribe while it is worked on.
type request struct {
	wire.Subscribe
	token      wire.Token
	scope      *scope
	rights     inquiry
	digest     string // of the HTML for its viewer or group that the scope shows, or "" if that need not be compared
	uncompared string // see scope

	// Of a lazy scope.
	view     *topic.View // from which its components were rendered; may be nil
	revision int64       // that an earlier poll has shown, or 0
}

// subscribe answers each scope of a subscribe exactly once. admitted is the result of waitToAnswer.
func (p *page) subscribe(cmd wire.Command, admitted bool) {
	defer p.flush()
	if !admitted {
		for _, s := range cmd.Scopes {
			p.refuse(cmd.Number, s.Scope, wire.Later, 0)
		}
		return
	}
	defer func() { <-p.hub.answers }()
	p.turn.Lock()
	defer p.turn.Unlock()
	differences := cmd.Diffs && (cmd.Items || !p.polls()) && !p.hub.cfg.DisableDifferences
	p.client = topic.Client{ListChanges: cmd.Lists, Differences: differences, ItemDifferences: cmd.Items}
	if !p.polls() {
		p.out.SetCompression(cmd.Deflate && !p.hub.cfg.DisableCompression)
		p.answerBytes = 0
	}
	var requests []*request
	for _, s := range cmd.Scopes {
		if p.out.Over() {
			return
		}
		if old := p.scopes.get(s.Scope); old != nil {
			p.leave(old)
		}
		r := &request{Subscribe: s}
		switch reason := p.admit(r, cmd.Number); {
		case reason != "":
			p.notes.refused(s.Scope, r.token.Actor, reason)
			p.refuse(cmd.Number, s.Scope, reason, 0)
		case r.scope.isLazy && (!p.polls() || p.lacksResult(r)):
			p.answerLazily(r)
		case !r.scope.isLazy && p.needsQueryRead(r):
			p.answerAfterRead(r)
		default:
			requests = append(requests, r)
		}
	}
	// Only now are the actors followed, so the snapshots contain everything that will not be notified.
	var unread []*topic.Topic
	for _, r := range requests {
		if v := r.scope.actor; v.View() == nil && !v.Topic.IsQuery() {
			unread = append(unread, r.scope.actor.Topic)
		}
	}
	err := error(nil)
	if len(unread) > 0 {
		err = p.hub.topics.Read(p.ctx, unread...)
	}
	if err != nil && p.ctx.Err() == nil {
		p.hub.cfg.Logger.Warn("could not read the state of actors", "error", err)
	}
	for _, r := range requests {
		p.answerOrRefuse(r, err)
	}
}

// answerOrRefuse answers a scope after the read of its snapshot, which may have failed.
func (p *page) answerOrRefuse(r *request, readErr error) {
	p.notes.forgetRefusal(r.Scope)
	if r.scope.isLazy && p.polls() {
		p.hub.pollReads.forget(r.readKey())
	}
	reason := wire.Failed
	if p.answerBytes >= p.hub.cfg.MaxPending { // the answers wait in memory until the last one is ready
		reason = wire.Later
	} else if readErr == nil {
		reason = p.answer(r)
	}
	if reason != "" {
		p.leave(r.scope)
		p.notes.refused(r.Scope, r.token.Actor, reason)
		p.refuse(r.scope.number, r.Scope, reason, 0)
	}
}

// waitToAnswer waits until the hub has time for the page. The caller gives a slot of h.answers back. It returns false if too many pages
// wait, or the connection has ended.
func (h *Hub) waitToAnswer(p *page) bool {
	select {
	case h.answers <- struct{}{}:
		return true
	default:
	}
	defer h.waiting.Add(-1)
	if h.waiting.Add(1) > int64(maxWaiting*cap(h.answers)) {
		return false
	}
	h.cfg.Metrics.Gauge(realtime.GaugeWaiting, 1)
	defer h.cfg.Metrics.Gauge(realtime.GaugeWaiting, -1)
	select {
	case h.answers <- struct{}{}:
		return true
	case <-p.ctx.Done():
		return false
	}
}

// admit checks the token and the policies, and follows the actor. It returns why the scope is refused, or "".
func (p *page) admit(r *request, number int64) wire.Reason {
	cfg := &p.hub.cfg
	if !p.subscribes.Allow(subscribeRate) {
		p.offense()
		return wire.Later
	}
	if len(p.scopes) >= cfg.MaxScopes {
		p.tooLarge("objects", cfg.MaxScopes)
		return wire.Limit
	}
	var err error
	switch r.token, err = cfg.Sealer.Open(r.Token); {
	case errors.Is(err, wire.ErrStaleToken):
		return wire.Stale
	case err == nil && r.token.Viewer != p.viewer:
		p.hub.strange(p.who)
		return wire.Stale
	case err != nil:
		p.offense()
		return wire.BadToken
	}
	p.noteToken(r.token)
	if r.token.Lazy {
		r.splitVersion()
	}
	var parts []topic.Part
	for _, target := range r.token.Targets {
		component, ok := cfg.Renderer.Describe(r.token.Actor.Type, target)
		if !ok {
			p.closeOutdated(r.token, target.Component)
			return wire.Unknown
		}
		if component.Audience != wire.AllViewers {
			p.notePrivate()
		}
		parts = append(parts, topic.Part{Target: target, Component: component, Language: r.token.Language})
	}
	p.splitDigest(r)
	// If another build wrote the parameters with other types, a renamed or added field would be zero, which often means "no filter".
	if current := cfg.Renderer.Fingerprint(r.token.Actor.Type, r.token.Targets); current != r.token.Fingerprint {
		p.closeOutdated(r.token, current)
		return wire.Stale
	}
	// A right that is withdrawn from here on ends the subscription, and the answer is not sent.
	place, there := p.actors.find(r.token.Actor)
	if !there {
		v := &viewing{Subscription: p.hub.topics.Subscribe(r.token.Actor, p), ctx: p.ctx}
		p.actors = slices.Insert(p.actors, place, v)
	} else if !p.actors[place].Accepts(r.token.Language) { // another script has mixed two renderings
		return wire.Stale
	}
	v := p.actors[place]
	r.scope = &scope{name: r.Scope, number: number, actor: v, isLazy: r.token.Lazy, uncompared: r.uncompared}
	v.scopes = append(v.scopes, r.scope)
	place, _ = p.scopes.find(r.Scope)
	p.scopes = slices.Insert(p.scopes, place, r.scope)
	cfg.Metrics.Gauge(realtime.GaugeSubscriptions, 1)
	refused, reason := p.authorize(r, parts)
	if reason != "" {
		p.leave(r.scope)
		return reason
	}
	r.scope.places = v.Show(parts)
	if p.targets() > cfg.MaxTargets {
		p.leave(r.scope)
		p.tooLarge("components", cfg.MaxTargets)
		return wire.Limit
	}
	if !refused {
		p.enterPlace(r.scope)
	}
	return ""
}

// tooLarge logs that a page is beyond a limit.
func (p *page) tooLarge(what string, limit int) {
	p.hub.cfg.Logger.Error("a page shows too much: some of it is not live", "what", what, "limit", limit)
	p.offense()
}

// targets returns the number of targets that the page shows.
func (p *page) targets() (n int) {
	for _, v := range p.actors {
		n += v.Count()
	}
	return n
}

// authorize asks the policies about following the actor, and about each component once. It reports whether they refuse a component, or why
// they refuse the scope.
func (p *page) authorize(r *request, parts []topic.Part) (refused bool, reason wire.Reason) {
	v := r.scope.actor
	latest := v.Topic.Latest()
	ctx, check, err := p.hub.access.beginCheck(p.ctx, r.token.Actor)
	p.noteCheck(check)
	if err != nil {
		return true, refusalFor(err)
	}
	v.ctx = ctx
	r.rights = p.inquire(v)
	r.rights.check = check
	for _, part := range parts {
		refused = !r.rights.allows(part.Operation) || refused
	}
	r.rights.check = nil // later questions may be about a later view
	if r.rights.undecided {
		return true, wire.Undecided
	}
	if len(v.scopes) == 1 { // otherwise the rights of the other scopes are older
		v.Allow(latest)
	}
	return refused, ""
}

// answer sends the current state of a scope. It returns why that is impossible, or "".
func (p *page) answer(r *request) wire.Reason {
	s, v, view := r.scope, r.scope.actor, r.viewFor()
	if !v.MayGet(view) { // it was read after the scope was admitted
		var err error
		if r.rights, err = p.renewRights(v, nil); err != nil {
			return refusalFor(err)
		}
		if r.rights.undecided {
			return wire.Undecided
		}
	}
	a := topic.Answer{Client: p.client, Version: r.Version, View: view, Places: s.places, HTML: make([]*topic.HTML, len(s.places))}
	a.Earlier = p.earlier(s)
	a.Frame = wire.Frame{
		Number: s.number, Scope: s.name, Instance: &view.Snapshot.Instance, Revision: wire.Rev(view.Snapshot.Revision), Token: p.renewToken(r.token),
		// The page keeps the HTML that its viewer may still see. When the row or the state returns, the topic makes the page subscribe again.
		Missing: view.Snapshot.Rows == nil && (v.Topic.IsQuery() || r.token.MustExist && view.Snapshot.State == nil),
	}
	if s.missing = a.Frame.Missing; !s.missing {
		if reason := p.renderScope(r, &a); reason != "" {
			return reason
		}
	}
	outcome := v.Answer(a)
	if outcome.TooLarge {
		p.tooLarge("bytes of HTML", p.hub.cfg.MaxPending)
		return wire.Limit
	}
	s.answered, s.behind = true, outcome.Behind
	p.answerBytes += outcome.Bytes
	if outcome.News {
		p.hasNews()
	}
	return ""
}

// renderScope adds the HTML of a scope to its answer. If the page is current, it renders only what the scope's digest covers, and lists of
// the viewer's own, so that their next update can be a change. A reason means that the scope cannot be answered.
func (p *page) renderScope(r *request, a *topic.Answer) wire.Reason {
	current := a.Version == r.scope.actor.PlainVersion(a.View, a.Places)
	for i, place := range a.Places {
		isNeeded := !current || place.Target.Audience != wire.AllViewers && (place.Target.List || r.digest != "")
		if !isNeeded || a.HTML[i] != nil || slices.Contains(a.Failed, place) {
			continue
		}
		h, err := p.render(&r.rights, a.View, place)
		switch {
		case topic.IsTooNew(err):
			return wire.Newer
		case p.ctx.Err() != nil:
			return wire.Failed
		case r.rights.undecided:
			return wire.Undecided
		case err != nil:
			a.Failed = append(a.Failed, place)
		case h != nil && !current && a.Earlier == nil:
			h.Encode() // here, and not under the topic's lock
		}
		a.HTML[i] = h
	}
	if r.digest != "" && a.Version != "" {
		if a.IsVerified = r.digest == r.scope.actor.Digest(a); !a.IsVerified {
			a.Version = ""
			return p.renderScope(r, a)
		}
	}
	return ""
}

// renewToken returns a new token if the old one ages, and otherwise "".
func (p *page) renewToken(token wire.Token) string {
	if !p.hub.cfg.Sealer.Ages(token) {
		return ""
	}
	token.Issued = time.Time{}
	renewed, _ := p.hub.cfg.Sealer.Seal(token) // it was sealed before, so it is not too large
	return renewed
}

package realtime

import (
	"errors"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/realtime/internal/outbox"
	"github.com/lockstep-go/lockstep/realtime/internal/pace"
	"github.com/lockstep-go/lockstep/realtime/internal/socket"
	"github.com/lockstep-go/lockstep/realtime/internal/topic"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// Limits for one connection. A client that sends more is not one of ours.
var (
	offenseRate   = pace.Limit{Every: 100 * time.Millisecond, Burst: 200}  // invalid frames, then the connection is closed
	subscribeRate = pace.Limit{Every: 10 * time.Millisecond, Burst: 10000} // scopes, then they are told to try later
)

// maxWaiting is the number of pages that may wait for each one that is answered. Others are told to try later.
const maxWaiting = 512

// command carries out a frame of the client.
func (p *page) command(text []byte, isText bool) {
	cmd, err := wire.ParseCommand(text)
	if err != nil || !isText {
		p.turn.Lock()
		defer p.turn.Unlock()
		p.offense()
		p.refuse(0, "", wire.BadRequest, 0)
		p.flush()
		return
	}
	switch cmd.Type {
	case "pong":
		p.notes.ponged()
	case "ping":
		p.out.Reply(pong)
		p.flush()
	case "sub":
		p.subscribe(cmd)
	case "do":
		p.reportActivity(cmd)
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

// offense counts what a correct client does not do, and closes the connection of a client that continues.
func (p *page) offense() {
	if !p.offenses.Allow(offenseRate) {
		p.hub.cfg.Logger.Info("closed a connection that sends invalid frames")
		p.out.End(outbox.Ending{Code: wire.CloseProtocol, Reason: "too many invalid frames", Cause: ClosedFlood})
	}
}

// request is one scope of a subscribe while it is worked on.
type request struct {
	wire.Subscribe
	token      wire.Token
	parts      []topic.Part
	scope      *scope
	generation int
	rights     rights
	hidden     []string // names of targets that the viewer may not see
	withdrawn  []string // names of shared targets whose HTML on the page contains something that the viewer may no longer see
}

// subscribe answers each scope of a subscribe exactly once.
func (p *page) subscribe(cmd wire.Command) {
	p.out.WaitForRoom()
	defer p.flush()
	if !p.hub.waitToAnswer(p) {
		for _, s := range cmd.Scopes {
			p.refuse(cmd.Number, s.Scope, wire.Later, 0)
		}
		return
	}
	defer func() { <-p.hub.answers }()
	p.turn.Lock()
	defer p.turn.Unlock()
	p.wholeLists = !cmd.Lists
	var requests []*request
	for _, s := range cmd.Scopes {
		if old := p.scopes.get(s.Scope); old != nil {
			p.leave(old)
		}
		r := &request{Subscribe: s}
		if reason := p.admit(r, cmd.Number); reason != "" {
			p.notes.refused(s.Scope, r.token.Actor, reason)
			p.refuse(cmd.Number, s.Scope, reason, 0)
		} else if p.needsQueryRead(r) {
			p.answerAfterRead(r)
		} else {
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
	reason := wire.Failed
	if readErr == nil {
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
	h.cfg.Metrics.Gauge(GaugeWaiting, 1)
	defer h.cfg.Metrics.Gauge(GaugeWaiting, -1)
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
	for _, target := range r.token.Targets {
		component, ok := cfg.Renderer.Describe(r.token.Actor.Type, target)
		if !ok {
			return wire.Unknown
		}
		r.parts = append(r.parts, topic.Part{Target: target, Component: component})
	}
	// A right that is withdrawn from here on changes the generation, and the answer is not sent.
	place, there := p.actors.find(r.token.Actor)
	if !there {
		v := &viewing{Subscription: p.hub.topics.Subscribe(r.token.Actor, p), ctx: p.ctx}
		p.actors = slices.Insert(p.actors, place, v)
	}
	v := p.actors[place]
	r.generation = v.Generation()
	r.scope = &scope{name: r.Scope, number: number, actor: v}
	v.scopes = append(v.scopes, r.scope)
	place, _ = p.scopes.find(r.Scope)
	p.scopes = slices.Insert(p.scopes, place, r.scope)
	cfg.Metrics.Gauge(GaugeSubscriptions, 1)
	if reason := p.authorize(r); reason != "" {
		p.leave(r.scope)
		return reason
	}
	r.scope.outer = v.Show(r.parts)
	if p.targets() > cfg.MaxTargets {
		p.leave(r.scope)
		p.tooLarge("components", cfg.MaxTargets)
		return wire.Limit
	}
	p.enterPlace(r.scope)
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

// authorize asks the policies about following the actor, and about each component once.
func (p *page) authorize(r *request) wire.Reason {
	v, actor := r.scope.actor, r.token.Actor
	ctx, err := p.hub.access.follow(p.ctx, actor)
	if err != nil {
		return refusalFor(err)
	}
	v.ctx = ctx
	r.rights = rights{page: p, actor: actor, ctx: ctx}
	for i := range r.parts {
		part := &r.parts[i]
		part.Refused = !r.rights.allow(part.Operation)
		if part.Refused && part.Parent == 0 {
			r.hidden = append(r.hidden, part.Target.Name(actor))
		} else if part.Refused {
			r.noteWithdrawn(part)
		}
	}
	if r.rights.undecided {
		return wire.Undecided
	}
	r.scope.refused = r.rights.refused()
	return ""
}

// noteWithdrawn adds the outermost target around a refused part to r.withdrawn, if viewers share its HTML.
func (r *request) noteWithdrawn(part *topic.Part) {
	for part.Parent > 0 {
		part = &r.parts[part.Parent-1]
	}
	name := part.Target.Name(r.token.Actor)
	if part.Audience != wire.PerViewer && !part.Refused && !slices.Contains(r.withdrawn, name) {
		r.withdrawn = append(r.withdrawn, name)
	}
}

// answer sends the current state of a scope. It returns why that is impossible, or "".
func (p *page) answer(r *request) wire.Reason {
	v, cfg := r.scope.actor, &p.hub.cfg
	view := v.View() // of another scope that shows the actor
	if view == nil {
		view = v.Topic.Latest()
	}
	snapshot := view.Snapshot
	version := wire.Version(snapshot.Stamp, cfg.Build, r.scope.refused...)
	if v.Topic.IsQuery() && snapshot.Rows == nil {
		p.answerGone(r, view, version)
		return ""
	}
	// If the policy has refused something, only a render shows which targets are empty for the viewer.
	current := r.Version == version && !v.hasRefusals()
	html, complete, reason := p.renderScope(r, view, current)
	if reason != "" {
		return reason
	}
	if refused := r.rights.refused(); len(refused) > len(r.scope.refused) { // the HTML contains something new
		r.scope.refused = refused
		version = wire.Version(snapshot.Stamp, cfg.Build, refused...)
	}
	current = current || r.Version == version
	var pieces []byte
	if !current {
		for _, h := range html {
			pieces = h.AppendPiece(pieces)
		}
		for _, name := range r.hidden { // the right may have been withdrawn since the page was rendered
			pieces = wire.AppendPiece(pieces, name, wire.Rev(snapshot.Revision), wire.String(wire.Empty(name)))
		}
	}
	if len(pieces) > cfg.MaxPending {
		p.tooLarge("bytes of HTML", cfg.MaxPending)
		return wire.Limit
	}
	renewed := ""
	if complete {
		renewed, complete = p.renewToken(r.token, html, current)
	}
	if r.scope.complete = complete; !complete {
		version = "" // so the page gets all HTML when it subscribes again
	}
	reply := socket.NewFrame(wire.AppendAnswer(make([]byte, 0, len(pieces)+len(renewed)+256), r.scope.number, r.Scope,
		snapshot.Instance, wire.Rev(snapshot.Revision), version, renewed, pieces))
	v.SetWholeLists(p.wholeLists)
	if v.contradictsOtherScopes(r.scope, html) {
		p.Answer(v.Subscription)
	}
	r.scope.answered = true
	// If it returns false, the topic has called page.Answer or page.Refuse, and that answers the scope.
	if v.Subscription.Answer(r.generation, view, html, reply) && len(pieces) > 0 {
		p.hasNews()
	}
	return ""
}

// renderScope renders the outer targets of a scope. If the page is current, it renders only lists of the viewer's own, so that their next
// update can be a change. complete is false if a target could not be rendered. A reason means that the scope cannot be answered.
func (p *page) renderScope(r *request, view *topic.View, current bool) (html []*topic.HTML, complete bool, reason wire.Reason) {
	v := r.scope.actor
	complete = true
	for _, at := range r.scope.outer {
		if current && (!at.List || at.Audience == wire.AllViewers) {
			continue
		}
		h, err := p.render(v, view, at)
		switch {
		case err == nil && r.rights.allowContent(h):
			html = append(html, h)
		case err == nil:
			html = append(html, h.Emptied())
		case topic.IsTooNew(err):
			return nil, false, wire.Newer
		case p.ctx.Err() != nil:
			return nil, false, wire.Failed
		default:
			p.failed(v, at, err)
			complete = false // the scope goes on showing older HTML
			v.ForgetHTML(at) // so that the retry is sent, even if another scope has its HTML
			if slices.Contains(r.withdrawn, at.Name) {
				r.hidden = append(r.hidden, at.Name)
			}
		}
	}
	return html, complete, ""
}

// hasRefusals reports whether the Query policy has refused something in one of the scopes.
func (v *viewing) hasRefusals() bool {
	return slices.ContainsFunc(v.scopes, func(s *scope) bool { return len(s.refused) > 0 })
}

// contradictsOtherScopes reports whether the answer to a scope hides something that another scope shows, or the other way round. The
// subscription has one record of what is hidden, so all its scopes must then be answered again.
func (v *viewing) contradictsOtherScopes(s *scope, html []*topic.HTML) bool {
	if !v.hasRefusals() {
		return false
	}
	var outer []*topic.Target
	for _, other := range v.scopes {
		if other.answered {
			outer = append(outer, other.outer...)
		}
	}
	return v.Contradicts(outer, html, s.refused)
}

// renewToken returns a new token for a scope if the old one ages, or if the scope now contains other targets than it names. Otherwise
// it returns "". It returns false if the targets do not fit into a token.
func (p *page) renewToken(token wire.Token, html []*topic.HTML, current bool) (renewed string, ok bool) {
	targets, changed := token.Targets, false
	if !current {
		targets, changed = withNested(token, html)
	}
	if !changed && !p.hub.cfg.Sealer.Ages(token) {
		return "", true
	}
	token.Targets, token.Issued = targets, time.Time{}
	renewed, err := p.hub.cfg.Sealer.Seal(token)
	return renewed, err == nil
}

// withNested returns the targets of a token with those that stand inside the HTML of others now, and whether they are different.
func withNested(token wire.Token, html []*topic.HTML) (targets []wire.Target, changed bool) {
	inside := 0
	for _, h := range html {
		inside += len(h.Nested())
	}
	outer := slices.DeleteFunc(slices.Clone(token.Targets), func(t wire.Target) bool { return t.Parent > 0 })
	if inside == 0 {
		return outer, len(outer) < len(token.Targets)
	}
	index := make(map[string]int, len(outer)+inside) // in targets, by name
	for i, t := range outer {
		index[t.Name(token.Actor)] = i
	}
	targets = outer
	for _, h := range html {
		parent := 1 + index[h.Name()]
		for _, t := range h.Nested() {
			name := t.Name(token.Actor)
			if i, twice := index[name]; twice {
				if targets[i].Parent != parent {
					targets[i].Parent = 0
				}
				continue
			}
			t.Parent = parent
			index[name] = len(targets)
			targets = append(targets, t.Target)
		}
	}
	if len(targets) != len(token.Targets) {
		return targets, true
	}
	for _, t := range token.Targets {
		if _, there := index[t.Name(token.Actor)]; !there {
			return targets, true
		}
	}
	return targets, false
}

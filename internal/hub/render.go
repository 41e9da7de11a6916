package hub

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/guard"
	"github.com/lockstep-go/lockstep/internal/hub/pace"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// renderPlaces renders and sends the places that topics left to this page.
func (p *page) renderPlaces(requested map[*topic.Subscription]map[*topic.Place]bool) {
	select {
	case p.hub.renders <- struct{}{}:
		defer func() { <-p.hub.renders }()
	case <-p.ctx.Done():
		return
	}
	for _, v := range slices.Clone(p.actors) {
		if places := requested[v.Subscription]; len(places) > 0 {
			p.renderActor(v, places)
		}
	}
}

// renderActor asks the policies again, and then renders and sends places of one actor.
func (p *page) renderActor(v *viewing, places map[*topic.Place]bool) {
	if err := p.hub.access.query(v.ctx, nil, v.Topic.Actor, actors.SnapshotOp); err != nil {
		if p.ctx.Err() == nil {
			p.hub.cfg.Metrics.Count(realtime.CountDenied, "render", 1)
			p.endViewing(v, refusalFor(err))
		}
		return
	}
	view, q := v.View(), p.inquire(v)
	if view == nil {
		return // the subscription has ended
	}
	for place := range places {
		if !v.updates(place) {
			continue
		}
		h, err := p.render(&q, view, place)
		switch {
		case topic.IsTooNew(err):
			p.endViewing(v, wire.Newer)
			return
		case q.undecided:
		case err != nil:
			v.Fail(place)
		default:
			v.Deliver(place, h)
		}
	}
	q.conclude("render")
}

// render returns the HTML of a place for this viewer, after which the rights to all that is in it are recorded. It returns nil if the
// viewer may not see the place. After an error, the next attempt is planned.
func (p *page) render(q *inquiry, view *topic.View, place *topic.Place) (h *topic.HTML, err error) {
	v, at := q.actor, place.Target
	if q.allows(at.Operation) {
		h, err = p.renderTarget(v, view, at)
	}
	switch {
	case err == nil:
		delete(p.failing, ownPlace{v, place})
		p.forgetFailures()
	case p.ctx.Err() == nil && !topic.IsTooNew(err):
		p.planRetry(v, place, err)
	}
	if h != nil {
		q.askAbout(h, at.Audience == wire.PerViewer)
	}
	return h, err
}

func (p *page) renderTarget(v *viewing, view *topic.View, at *topic.Target) (*topic.HTML, error) {
	switch at.Audience {
	case wire.AllViewers:
		return view.Shared(p.ctx, v.Topic, at, "")
	case wire.ByGroup:
		var group string
		err := guard.Call(v.ctx, callTimeout, func(ctx context.Context) error {
			group = at.Group(p.hub.withLanguage(ctx, at.Language))
			return nil
		})
		if err != nil {
			guard.Log(p.hub.cfg.Logger, "the group function of a component failed", err, "type", v.Topic.Actor.Type, "component", at.Target.Component)
			return nil, err
		}
		return view.Shared(p.ctx, v.Topic, at, group)
	}
	return view.Own(v.ctx, v.Topic, at, p.viewer, p.issueTime())
}

// withLanguage returns the context for the group function of a component.
func (h *Hub) withLanguage(ctx context.Context, language string) context.Context {
	if language != "" {
		return h.cfg.Renderer.WithLanguage(ctx, language)
	}
	return ctx
}

// planRetry plans the next attempt to render a place. The topic retries what all viewers share.
func (p *page) planRetry(v *viewing, place *topic.Place, err error) {
	if place.Target.Audience == wire.AllViewers {
		v.Topic.Failed(place.Target, err)
		return
	}
	if p.failing == nil {
		p.failing = map[ownPlace]*pace.Backoff{}
	}
	key := ownPlace{v, place}
	if p.failing[key] == nil {
		p.failing[key] = &pace.Backoff{}
	}
	b := p.failing[key]
	b.Failed(time.Now())
	p.notes.failed(key, err, b.At)
	p.retryAt(b.At)
}

// retry renders the components again whose time has come.
func (p *page) retry() {
	p.turn.Lock()
	defer p.turn.Unlock()
	now := time.Now()
	for o, b := range p.failing {
		if b.At.After(now) {
			p.retryAt(b.At)
		} else {
			p.Render(o.actor.Subscription, o.place)
		}
	}
}

// reportBehind tells the client about each scope that has fallen behind or has caught up.
func (p *page) reportBehind() {
	for _, s := range p.scopes {
		if behind := s.actor.IsBehind(s.places); s.answered && behind != s.behind {
			s.behind = behind
			p.out.Reply(socket.NewFrame(wire.Encode(wire.Frame{Type: "behind", Number: s.number, Scope: s.name, Behind: behind})))
		}
	}
}

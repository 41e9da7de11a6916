package realtime

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/realtime/internal/guard"
	"github.com/lockstep-go/lockstep/realtime/internal/socket"
	"github.com/lockstep-go/lockstep/realtime/internal/topic"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// Queries reads live queries for the hub. *runtime.Runtime implements it.
type Queries interface{ topic.Queries }

// needsQueryRead reports whether a scope shows a live query that must be read before the scope is answered. That is so unless the scope
// shows the last result: another process may have rendered the page from newer rows.
func (p *page) needsQueryRead(r *request) bool {
	v := r.scope.actor
	if !v.Topic.IsQuery() || v.View() != nil {
		return false
	}
	last := v.Topic.Latest()
	return last == nil || r.Version != wire.Version(last.Snapshot.Stamp, p.hub.cfg.Build, r.scope.refused...)
}

// answerAfterRead reads a scope's live query and answers the scope, on another goroutine. So a slow query delays neither the other scopes
// of the page nor other pages. The caller has the page's turn.
func (p *page) answerAfterRead(r *request) {
	ctx, cancel := context.WithCancel(p.ctx)
	r.scope.cancelRead = cancel
	if p.afterRead == nil {
		p.afterRead = make(turn, 1)
	}
	p.reads.Go(func() {
		defer cancel()
		_, err := p.hub.cfg.Queries.ReadQuery(ctx, r.token.Actor)
		p.afterRead.Lock()
		defer p.afterRead.Unlock()
		select {
		case p.hub.answers <- struct{}{}:
			defer func() { <-p.hub.answers }()
		case <-ctx.Done():
			return
		}
		defer p.flush()
		p.turn.Lock()
		defer p.turn.Unlock()
		if ctx.Err() != nil {
			return // the scope has left
		}
		if err != nil {
			guard.Log(p.hub.cfg.Logger, "a page could not subscribe to a live query and will try again", err, "query", r.token.Actor.Type)
		}
		p.answerOrRefuse(r, err)
	})
}

// answerGone answers a scope whose live query has found no row. The page keeps the HTML that its viewer may still see. When the row
// returns, the topic makes the page subscribe again.
func (p *page) answerGone(r *request, view *topic.View, version string) {
	s, stamp := r.scope, view.Snapshot.Stamp
	s.answered, s.complete = true, true
	f := wire.Frame{Type: "ok", Number: s.number, Scope: s.name, Instance: &stamp.Instance, Revision: wire.Rev(stamp.Revision), Version: version, Missing: true}
	for _, name := range slices.Concat(r.hidden, r.withdrawn) {
		f.Fragments = append(f.Fragments, wire.Piece{Target: name, Revision: f.Revision, HTML: wire.Empty(name)})
	}
	if s.actor.Subscription.Answer(r.generation, view, nil, socket.NewFrame(wire.Encode(f))) && r.Version != version {
		p.hasNews()
	}
}

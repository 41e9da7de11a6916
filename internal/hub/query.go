package hub

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/hub/guard"
)

// needsQueryRead reports whether a scope shows a live query that must be read before the scope is answered. That is so unless the scope
// shows the last result: another process may have rendered the page from newer rows.
func (p *page) needsQueryRead(r *request) bool {
	v := r.scope.actor
	if !v.Topic.IsQuery() || v.View() != nil {
		return false
	}
	if last := v.Topic.Latest(); last != nil && r.revision > 0 && last.Snapshot.Revision >= r.revision {
		return false // a lazy scope continues from an earlier poll
	}
	if p.hub.cfg.Source.QueryMayLackWrite(v.Topic.Actor) {
		return true // this process has written since the last result (S2)
	}
	last := v.Topic.Latest()
	return last == nil || r.Version != v.PlainVersion(last, r.scope.places)
}

// answerAfterRead reads a scope's live query and answers the scope, on another goroutine. So a slow query delays neither the other scopes
// of the page nor other pages. The caller has the page's turn.
func (p *page) answerAfterRead(r *request) {
	p.reads.Go(p.answerAfter(r, func(ctx context.Context) error { return p.readQuery(ctx, r) }))
}

func (p *page) readQuery(ctx context.Context, r *request) error {
	_, err := p.hub.cfg.Source.ReadQuery(ctx, r.token.Actor)
	return err
}

// answerAfter returns the function for a goroutine that calls read and then answers a scope. The context of read ends when the scope
// leaves. The caller has the page's turn.
func (p *page) answerAfter(r *request, read func(context.Context) error) func() {
	ctx, cancel := context.WithCancel(p.ctx)
	r.scope.cancelRead = cancel
	if p.afterRead == nil {
		p.afterRead = make(turn, 1)
	}
	return func() {
		defer cancel()
		err := read(ctx)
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
		if ctx.Err() != nil || p.isSuspended {
			return // the scope has left, or the next poll asks for it
		}
		if err != nil && r.scope.actor.Topic.IsQuery() {
			guard.Log(p.hub.cfg.Logger, "a page could not subscribe to a live query and will try again", err, "query", r.token.Actor.Type)
		} else if err != nil {
			p.hub.cfg.Logger.Warn("could not read the state of actors", "error", err)
		}
		p.answerOrRefuse(r, err)
	}
}

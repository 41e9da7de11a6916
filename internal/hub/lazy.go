package hub

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// The scope of a lazy Object may be slow, so nothing else on its page waits for it. It is read and rendered without the page's turn, a poll
// can end before it is answered, and a sync includes it only if the client asks for that.

// maxLazyReads is the number of lazy scopes that are read for one page at the same time. Reads of a live query wait in one queue, which a
// page with hundreds of lazy scopes would otherwise fill ahead of all other pages.
const maxLazyReads = 8

// answerLazily answers a lazy scope on another goroutine. The caller has the page's turn.
func (p *page) answerLazily(r *request) {
	if p.lazyReads == nil {
		p.lazyReads = make(chan struct{}, maxLazyReads)
	}
	read := p.readerFor(r)
	hasSlot := false
	select {
	case p.lazyReads <- struct{}{}: // in the order of the scopes, so that each poll waits for the same reads
		hasSlot = true
	default:
	}
	go p.answerAfter(r, func(ctx context.Context) error {
		if !hasSlot {
			select {
			case p.lazyReads <- struct{}{}:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		defer func() { <-p.lazyReads }()
		if err := read(ctx); err != nil {
			return err
		}
		p.renderShared(ctx, r)
		return nil
	})()
}

// readerFor returns the function that reads what a lazy scope needs. The caller has the page's turn.
func (p *page) readerFor(r *request) func(context.Context) error {
	v := r.scope.actor
	switch {
	case p.polls():
		return func(ctx context.Context) error { return p.awaitPollRead(ctx, r) }
	case p.needsQueryRead(r):
		return func(ctx context.Context) error { return p.readQuery(ctx, r) }
	case v.View() == nil && !v.Topic.IsQuery():
		return func(ctx context.Context) error { return p.hub.topics.Read(ctx, v.Topic) }
	}
	return func(context.Context) error { return nil }
}

// renderShared renders the components that viewers share, so that the answer finds their HTML or their error in the view.
func (p *page) renderShared(ctx context.Context, r *request) {
	v := r.scope.actor
	r.view = v.Topic.Latest()
	if r.view == nil || v.Topic.IsQuery() && r.view.Snapshot.Rows == nil || r.Version == v.PlainVersion(r.view, r.scope.places) {
		return
	}
	select {
	case p.hub.lazyRenders <- struct{}{}:
		defer func() { <-p.hub.lazyRenders }()
	case <-ctx.Done():
		return
	}
	for _, place := range r.scope.places {
		if allowed, _ := v.Right(place.Target.Operation); allowed && place.Target.Audience == wire.AllViewers && ctx.Err() == nil {
			_, _ = r.view.Shared(ctx, v.Topic, place.Target, "")
		}
	}
}

// A slow read can outlast many polls. If each of them asked for a read of its own, a page with frequent updates would never get the result.
// So the later polls of a lazy scope take the last result, unless the scope shows a newer one from another process. To that end, the
// version that a poll returns for such a scope ends with revisionMark and the revision.
const revisionMark = "@"

// versionForPoll returns the version with which the next poll subscribes a scope.
func (s *scope) versionForPoll(version string) string {
	if view := s.actor.View(); s.isLazy && view != nil && s.actor.Topic.IsQuery() {
		return version + revisionMark + strconv.FormatInt(view.Snapshot.Revision, 10)
	}
	return version
}

// splitVersion is the reverse of versionForPoll. A version without a revision can be of any age.
func (r *request) splitVersion() {
	version, revision, _ := strings.Cut(r.Version, revisionMark)
	r.Version = version
	r.revision, _ = strconv.ParseInt(revision, 10, 64) // anything else counts as no revision
}

// lacksResult reports whether a poll cannot answer the scope of a lazy live query with the last result.
func (p *page) lacksResult(r *request) bool {
	if !p.needsQueryRead(r) {
		return false
	}
	return r.scope.actor.Topic.Latest() == nil || !p.hub.pollReads.hasSucceeded(r.readKey())
}

// awaitedBy returns the actors for which a sync waits. It names the lazy scopes that take part in a submit. The caller has the page's turn.
func (p *page) awaitedBy(named []wire.Subscribe) (awaited viewings) {
	for _, s := range p.scopes {
		s.isNamed = false
	}
	for _, n := range named {
		if s := p.scopes.get(n.Scope); s != nil {
			s.isNamed = true
		}
	}
	for _, v := range p.actors {
		if slices.ContainsFunc(v.scopes, (*scope).isAwaited) {
			awaited = append(awaited, v)
		}
	}
	return awaited
}

// isAwaited reports whether the running sync waits for a scope.
func (s *scope) isAwaited() bool { return !s.isLazy || s.isNamed }

// viewFor returns the view from which a scope is answered.
func (r *request) viewFor() *topic.View {
	v := r.scope.actor
	if view := v.View(); view != nil { // of another scope that shows the actor
		return view
	}
	if r.view != nil {
		return r.view
	}
	return v.Topic.Latest()
}

package topic

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/guard"
	"github.com/lockstep-go/lockstep/internal/hub/pace"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// View is a committed snapshot, with the HTML that was rendered from it for several viewers.
type View struct {
	Snapshot actors.Snapshot
	epoch    int

	mu       sync.Mutex
	rendered map[renderKey]*rendering
	dropped  []droppedHTML // see dropRendered
}

func (v *View) olderThan(other *View) bool { return v.Snapshot.Revision < other.Snapshot.Revision }

type renderKey struct {
	target *Target // not its name: the HTML belongs to one record, and a target that no page shows for a while gets a new one
	group  string
}

// rendering is a render that several viewers wait for.
type rendering struct {
	done     chan struct{}
	html     *HTML
	err      error
	failedAt time.Time
}

// maxCached limits the HTML that a view keeps: there can be as many groups as viewers.
const maxCached = 4096

// Shared returns the HTML of a target for all viewers, or for the viewers of a group. The first caller renders it. A failure is
// remembered for half a second, so that a thousand viewers of a broken component do not render it a thousand times.
func (v *View) Shared(ctx context.Context, t *Topic, at *Target, group string) (*HTML, error) {
	key := renderKey{at, group}
	v.mu.Lock()
	r := v.rendered[key]
	if r != nil && r.err != nil && time.Since(r.failedAt) > pace.FirstRetry/2 {
		r = nil
	}
	if r != nil {
		v.mu.Unlock()
		select {
		case <-r.done:
			return r.html, r.err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	r = &rendering{done: make(chan struct{})}
	if v.rendered == nil {
		v.rendered = map[renderKey]*rendering{}
	}
	if len(v.rendered) < maxCached {
		v.rendered[key] = r
	}
	v.mu.Unlock()
	// The context has no values, and does not end with the viewer who happened to ask first.
	h, err := v.render(t.topics.ctx, t, at, wire.RenderRequest{Group: group})
	v.mu.Lock()
	r.html, r.err, r.failedAt = h, err, time.Now()
	v.mu.Unlock()
	close(r.done)
	return h, err
}

// Own returns the HTML of a target for one viewer, whose context is ctx. issued is the time of the tokens in it.
func (v *View) Own(ctx context.Context, t *Topic, at *Target, viewer string, issued time.Time) (*HTML, error) {
	return v.render(ctx, t, at, wire.RenderRequest{Viewer: viewer, Issued: issued})
}

// render renders a target for the viewer or group of r.
func (v *View) render(ctx context.Context, t *Topic, at *Target, r wire.RenderRequest) (*HTML, error) {
	start, cfg := time.Now(), &t.topics.cfg
	r.Actor, r.Target, r.Language, r.Snapshot = t.Actor, at.Target, at.Language, v.Snapshot
	var f wire.Fragment
	err := guard.Call(ctx, cfg.Timeout, func(ctx context.Context) (err error) {
		f, err = cfg.Renderer.Render(ctx, r)
		return err
	})
	if ctx.Err() != nil && err != nil {
		return nil, err // the viewer left, or the hub ended
	}
	t.countRender(at, &f, start, err != nil && !IsTooNew(err))
	if err != nil {
		if !IsTooNew(err) {
			guard.Log(cfg.Logger, "rendering a component failed", err, "type", t.Actor.Type, "component", at.Target.Component)
		}
		return nil, err
	}
	return v.newHTML(at, f, nestingOf(&f, t.Actor.Type, cfg.Renderer)), nil
}

// IsTooNew reports whether a state is newer than this build.
func IsTooNew(err error) bool {
	_, ok := errors.AsType[*actors.StateTooNew](err)
	return ok
}

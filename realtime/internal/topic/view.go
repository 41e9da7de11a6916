package topic

import (
	"context"
	"errors"
	"hash/maphash"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime/internal/guard"
	"github.com/lockstep-go/lockstep/realtime/internal/lists"
	"github.com/lockstep-go/lockstep/realtime/internal/outbox"
	"github.com/lockstep-go/lockstep/realtime/internal/pace"
	"github.com/lockstep-go/lockstep/realtime/internal/socket"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// View is a committed snapshot, with the HTML that was rendered from it for several viewers.
type View struct {
	Snapshot actors.Snapshot
	epoch    int

	mu       sync.Mutex
	rendered map[renderKey]*HTML
}

type renderKey struct {
	target *Target // not its name: the HTML belongs to one record, and a target that no page shows for a while gets a new one
	group  string
}

// maxCached limits the HTML that a view keeps: there can be as many groups as viewers.
const maxCached = 4096

// HTML is what a target shows in one view. Pages share it.
type HTML struct {
	target   *Target
	topic    *Topic
	instance string
	revision int64
	fragment wire.Fragment
	nested   []Part // the targets inside it
	emptied  bool   // it stands for HTML that contains something which the viewer may not see
	content

	done     chan struct{} // closed when it was rendered
	err      error
	failedAt time.Time

	mu      sync.Mutex
	text    []byte // as JSON, made when it is needed
	update  *outbox.Update
	changes map[*lists.Version]*outbox.Update // of a list, by what the page shows before
}

// seed makes sums of this process comparable.
var seed = maphash.MakeSeed()

// Shared returns the HTML of a target for all viewers, or for the viewers of a group. The first caller renders it. A failure is
// remembered for half a second, so that a thousand viewers of a broken component do not render it a thousand times.
func (v *View) Shared(ctx context.Context, t *Topic, at *Target, group string) (*HTML, error) {
	key := renderKey{at, group}
	v.mu.Lock()
	h := v.rendered[key]
	if h != nil && h.err != nil && time.Since(h.failedAt) > pace.FirstRetry/2 {
		h = nil
	}
	if h != nil {
		v.mu.Unlock()
		select {
		case <-h.done:
			return h, h.err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	h = &HTML{done: make(chan struct{})}
	if v.rendered == nil {
		v.rendered = map[renderKey]*HTML{}
	}
	if len(v.rendered) < maxCached {
		v.rendered[key] = h
	}
	v.mu.Unlock()
	// The context has no values, and does not end with the viewer who happened to ask first.
	err := h.render(t.topics.ctx, t, at, wire.RenderRequest{Actor: t.Actor, Target: at.Target, Snapshot: v.Snapshot, Group: group})
	v.mu.Lock()
	h.err, h.failedAt = err, time.Now()
	v.mu.Unlock()
	close(h.done)
	return h, err
}

// Own returns the HTML of a target for one viewer, whose context is ctx.
func (v *View) Own(ctx context.Context, t *Topic, at *Target, viewer string) (*HTML, error) {
	h := &HTML{}
	return h, h.render(ctx, t, at, wire.RenderRequest{Actor: t.Actor, Target: at.Target, Snapshot: v.Snapshot, Viewer: viewer})
}

func (h *HTML) render(ctx context.Context, t *Topic, at *Target, r wire.RenderRequest) error {
	start, cfg := time.Now(), &t.topics.cfg
	err := guard.Call(ctx, cfg.Timeout, func(ctx context.Context) (err error) {
		h.fragment, err = cfg.Renderer.Render(ctx, r)
		return err
	})
	if ctx.Err() != nil && err != nil {
		return err // the viewer left, or the hub ended
	}
	t.countRender(at, &h.fragment, start, err != nil && !IsTooNew(err))
	if err != nil {
		if !IsTooNew(err) {
			guard.Log(cfg.Logger, "rendering a component failed", err, "type", t.Actor.Type, "component", at.Target.Component)
		}
		return err
	}
	h.target, h.topic, h.instance, h.revision = at, t, r.Snapshot.Instance, r.Snapshot.Revision
	for _, inner := range h.fragment.Nested {
		if c, ok := cfg.Renderer.Describe(t.Actor.Type, inner); ok {
			h.nested = append(h.nested, Part{Target: inner, Component: c, Refused: slices.Contains(h.fragment.Refused, c.Operation)})
		}
	}
	if l := h.fragment.List; l != nil {
		h.list = lists.NewVersion(l)
		h.sum = maphash.String(seed, l.Version)
	} else {
		h.sum = maphash.String(seed, h.fragment.HTML)
	}
	return nil
}

// Operations returns what a viewer must be allowed to see, beside the component itself, to get HTML that viewers share.
func (h *HTML) Operations() []string { return h.fragment.Operations }

// Refused returns the operations that the Query policy refused while HTML for one viewer was rendered.
func (h *HTML) Refused() []string { return h.fragment.Refused }

// Emptied returns the HTML for a viewer who may not see everything inside h: the same target without content.
func (h *HTML) Emptied() *HTML {
	empty := &HTML{target: h.target, topic: h.topic, instance: h.instance, revision: h.revision, emptied: true}
	empty.fragment.HTML = wire.Empty(h.target.Name)
	empty.sum = maphash.String(seed, empty.fragment.HTML)
	return empty
}

// Name returns the target's name in pages.
func (h *HTML) Name() string { return h.target.Name }

// Nested returns the targets inside the HTML, at any depth.
func (h *HTML) Nested() []Part { return h.nested }

// json returns the HTML as JSON; h.mu is held.
func (h *HTML) json() []byte {
	if h.text == nil {
		text := h.fragment.HTML
		if h.fragment.List != nil {
			text = h.fragment.List.HTML()
		}
		h.text = wire.String(text)
	}
	return h.text
}

// AppendPiece appends the HTML to the pieces of an answer.
func (h *HTML) AppendPiece(to []byte) []byte {
	h.mu.Lock()
	defer h.mu.Unlock()
	return wire.AppendPiece(to, h.target.Name, wire.Rev(h.revision), h.json())
}

// whole returns the update that contains the whole HTML.
func (h *HTML) whole() *outbox.Update {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.update == nil {
		h.update = h.newUpdate(wire.AppendFragment(nil, h.instance, wire.Rev(h.revision), h.target.Name, h.json()))
	}
	return h.update
}

func (h *HTML) newUpdate(payload []byte) *outbox.Update {
	return &outbox.Update{Frame: socket.NewFrame(payload), Topic: h.topic, Target: h.target.Name, Revision: h.revision, List: h.list}
}

// maxChanges limits the changes of one list that are kept: slow pages show many different versions.
const maxChanges = 64

// since returns the update for a page that shows an earlier version of a list. It is the whole list if that is shorter, or if the
// version is unknown (nil).
func (h *HTML) since(from *lists.Version) *outbox.Update {
	if from == nil || !from.SameFrame(h.list) {
		return h.whole()
	}
	h.mu.Lock()
	u, known := h.changes[from]
	if !known && len(h.changes) < maxChanges {
		f := wire.Frame{Instance: &h.instance, Revision: wire.Rev(h.revision), Base: from.Name, Version: h.list.Name, Target: h.target.Name}
		f.Gone, f.Changes = lists.Diff(from, h.list, h.fragment.List)
		if payload := wire.AppendListChange(nil, f); len(payload) < h.fragment.List.Size() {
			u = h.newUpdate(payload)
			u.Base = from
		}
		if h.changes == nil {
			h.changes = map[*lists.Version]*outbox.Update{}
		}
		h.changes[from] = u
	}
	h.mu.Unlock()
	if u == nil {
		return h.whole()
	}
	return u
}

// IsTooNew reports whether a state is newer than this build.
func IsTooNew(err error) bool {
	_, ok := errors.AsType[*actors.StateTooNew](err)
	return ok
}

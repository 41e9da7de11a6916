package views

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// renderer renders single targets for pushes. It implements wire.Renderer and is safe for concurrent use.
type renderer struct {
	page   viewserver.Page
	states stateCache
	lists  listCache
}

// NewRenderer returns a renderer.
func (e engine) NewRenderer(page viewserver.Page) (wire.Renderer, error) {
	if err := e.Check(); err != nil {
		return nil, err
	}
	if page.Sealer == nil || page.Reader == nil {
		return nil, errors.New("a renderer needs a reader and a sealer")
	}
	page.Viewer, page.Outcome, page.Sealed = "", nil, nil
	return &renderer{page: page}, nil
}

// Describe implements wire.Renderer. The operation is the name of the component or of the observable.
func (r *renderer) Describe(typ string, t wire.Target) (wire.Component, bool) {
	def := r.page.Reader.Definition(typ)
	if def == nil {
		return wire.Component{}, false
	}
	if p := observableOf(def, t); p != nil {
		return wire.Component{Operation: p.Name, Observes: []string{p.Name}}, true
	}
	c := componentOf(def, t)
	if c == nil {
		return wire.Component{}, false
	}
	d := wire.Component{Operation: c.name, Audience: c.audience, Group: c.group, List: c.list != nil}
	for _, p := range c.observes {
		d.Observes = append(d.Observes, p.Name)
	}
	return d, true
}

// WithLanguage returns a context in which Language and Translate work as on a page. The hub passes it to the functions of By.
func (r *renderer) WithLanguage(ctx context.Context, language string) context.Context {
	page := &rendering{Page: r.page, pushed: true}
	page.Language = language
	return frame{page: page}.in(ctx)
}

// observableOf returns the observable of which a target shows the value, or nil.
func observableOf(def *actors.Definition, t wire.Target) *untyped.Projection {
	name, ok := strings.CutPrefix(t.Component, valuePrefix)
	if !ok || t.Key != "" || t.Params != nil {
		return nil
	}
	for _, p := range def.Observables() {
		if p.Name == name && p.Shared {
			return p
		}
	}
	return nil
}

// componentOf returns the component that a target shows, or nil.
func componentOf(def *actors.Definition, t wire.Target) *Component {
	if c := registered.find(def, t.Component); c != nil && (c.parameters != nil) == (t.Params != nil) {
		return c
	}
	return nil
}

// Render implements wire.Renderer. Its HTML equals that of the same target on a page, except for tokens and the keys and outcomes
// of forms. The caller has asked the Query policy about the component. Inside a PerViewer component, Render asks about the rest.
func (r *renderer) Render(ctx context.Context, q wire.RenderRequest) (wire.Fragment, error) {
	def := r.page.Reader.Definition(q.Actor.Type)
	if def == nil {
		return wire.Fragment{}, &actors.UnknownType{Type: q.Actor.Type}
	}
	state := r.states.take(def, q.Actor, q.Snapshot)
	if state == nil {
		var err error
		if state, err = decodeState(def, q.Snapshot); err != nil {
			return wire.Fragment{}, err
		}
	}
	out, err := r.render(ctx, q, state)
	if err == nil {
		r.states.put(q.Actor, state)
	}
	return out, err
}

func (r *renderer) render(ctx context.Context, q wire.RenderRequest, state *decodedState) (wire.Fragment, error) {
	s := &scope{actor: q.Actor, def: state.def, state: state}
	name := q.Target.Name(q.Actor)
	if p := observableOf(state.def, q.Target); p != nil {
		text, err := s.value(p, name)
		return wire.Fragment{HTML: text}, err
	}
	c := componentOf(state.def, q.Target)
	if c == nil {
		return wire.Fragment{}, fmt.Errorf("%s has no component %q", q.Actor.Type, q.Target.Component)
	}
	f := frame{page: &rendering{Page: r.page, pushed: true}, scope: s, group: q.Group, target: name}
	f.page.Language = q.Language
	var inside operations
	if c.audience == wire.PerViewer {
		f.page.Viewer, f.page.issued = q.Viewer, q.Issued
	} else {
		f.shared = &inside
	}
	key := listKey{name, q.Language, q.Group}
	kept := &keptItems{}
	if c.list != nil && f.shared != nil {
		kept = r.lists.take(key)
	}
	out := templ.GetBuffer()
	defer templ.ReleaseBuffer(out)
	el, err := c.element(ctx, f, q.Target, name, kept, out)
	if err != nil {
		return wire.Fragment{}, err
	}
	fragment := wire.Fragment{Nested: s.nested, Operations: inside, Refused: s.refused()}
	if el.list != nil {
		if f.shared != nil {
			kept.bytes += len(q.Snapshot.State) // the items' values refer to it
			if q.Snapshot.Rows != nil {
				kept.bytes += el.list.Size() // an estimate of the rows
			}
			r.lists.put(key, kept)
		}
		fragment.List = el.list
		return fragment, nil
	}
	if el.html, err = s.finish(el.html); err != nil {
		return wire.Fragment{}, fmt.Errorf("%s: %w", c, err)
	}
	var html strings.Builder
	if err := el.write(&html, name); err != nil {
		return wire.Fragment{}, err
	}
	fragment.HTML = html.String()
	return fragment, nil
}

const (
	listCacheBytes = 64 << 20    // limits the estimated memory of a listCache
	keptListBytes  = 500         // about how much a list needs there, beside its items and the texts of its key
	keepListFor    = time.Minute // after its last push, at least
)

// listCache keeps the items of lists, so that a push renders only those that changed. Its user takes the items out and puts them
// back, so that two goroutines never share them. The cache does not learn when the last page of a list leaves, so it forgets lists by age.
type listCache struct {
	mu    sync.Mutex
	lists map[listKey]*keptItems
	bytes int
	swept time.Time
}

type listKey struct{ target, language, group string }

// take returns the items of a list, or none.
func (c *listCache) take(key listKey) *keptItems {
	c.mu.Lock()
	defer c.mu.Unlock()
	if items := c.remove(key); items != nil {
		return items
	}
	return &keptItems{}
}

// put keeps the items of a list. If that is too much, it removes others at random.
func (c *listCache) put(key listKey, items *keptItems) {
	items.bytes += keptListBytes + len(key.language) + len(key.group)
	items.pushed = time.Now()
	if items.bytes > listCacheBytes/2 {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.remove(key) // another goroutine may have rendered the same list
	c.sweep(items.pushed)
	for other := range c.lists {
		if c.bytes+items.bytes <= listCacheBytes {
			break
		}
		c.remove(other)
	}
	if c.lists == nil {
		c.lists = map[listKey]*keptItems{}
	}
	c.lists[key] = items
	c.bytes += items.bytes
}

// sweep removes the lists that were not pushed for keepListFor. It looks at them once in that time.
func (c *listCache) sweep(now time.Time) {
	if now.Sub(c.swept) < keepListFor {
		return
	}
	c.swept = now
	for key, items := range c.lists {
		if now.Sub(items.pushed) > keepListFor {
			c.remove(key)
		}
	}
}

func (c *listCache) remove(key listKey) *keptItems {
	items := c.lists[key]
	if items != nil {
		c.bytes -= items.bytes
		delete(c.lists, key)
	}
	return items
}

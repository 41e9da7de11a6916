package topic

import (
	"hash/maphash"
	"slices"
	"sync/atomic"

	"github.com/lockstep-go/lockstep/internal/hub/lists"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// HTML is what a target shows in one view. Pages share it, and the frames that are made of it.
type HTML struct {
	*content
	target   *Target
	instance string
	revision int64
	fragment wire.Fragment
	isEmpty  bool // it stands for HTML that the viewer may not see

	encoding atomic.Pointer[encoding] // nil until it is needed, and after Topic.tidy
}

// content is what the hub remembers of HTML that a page shows. Topic.mu guards it.
type content struct {
	sum     uint64         // 0 if the HTML is unknown
	list    *lists.Version // nil unless the HTML is a list whose items are known
	items   *lists.Texts   // nil unless the list came in a change, which the next one can refer to
	text    *text          // nil unless a page can get a difference from it
	nesting *nesting
}

// unknown returns the content of a place that may show anything.
func unknown(inner *nesting) *content { return &content{nesting: inner} }

// equals reports whether two contents are known to be the same HTML. Both may be nil.
func (c *content) equals(other *content) bool {
	return c != nil && other != nil && c.sum != 0 && c.sum == other.sum
}

// with returns the content for a page that has kept the HTML of some items.
func (c *content) with(items *lists.Texts) *content {
	if items == nil || c.list == nil {
		return c
	}
	return &content{sum: c.sum, list: c.list, items: items, nesting: c.nesting}
}

func (c *content) inner() *nesting {
	if c == nil {
		return nil
	}
	return c.nesting
}

func (h *HTML) innerOrNil() *nesting {
	if h == nil {
		return nil
	}
	return h.nesting
}

// nesting describes the components and values inside the HTML of a target. It is nil if there are none.
type nesting struct {
	operations []string // of all of them
	needed     []string // those without which a viewer does not get the HTML; for one viewer, the renderer has left them out
	observes   []string
	anything   bool // one of them depends on every commit
}

func (n *nesting) contains(operation string) bool {
	return n != nil && slices.Contains(n.operations, operation)
}

func (n *nesting) required() []string {
	if n == nil {
		return nil
	}
	return n.needed
}

func (n *nesting) dependsOn(names []string) bool {
	return n != nil && (n.anything || overlap(n.observes, names))
}

// nestingOf returns what stands inside a fragment of an actor type.
func nestingOf(f *wire.Fragment, typ string, renderer wire.Renderer) *nesting {
	if len(f.Nested)+len(f.Operations) == 0 {
		return nil
	}
	n := &nesting{operations: slices.Clone(f.Operations), needed: f.Operations}
	var seen []string
	for _, t := range f.Nested {
		if slices.Contains(seen, t.Component) {
			continue
		}
		seen = append(seen, t.Component)
		if c, ok := renderer.Describe(typ, t); ok {
			n.operations, n.observes = append(n.operations, c.Operation), append(n.observes, c.Observes...)
			n.anything = n.anything || len(c.Observes) == 0
		}
	}
	slices.Sort(n.operations)
	n.operations = slices.Compact(n.operations)
	return n
}

// seed makes sums of this process comparable.
var seed = maphash.MakeSeed()

// newHTML returns the HTML of a target that was rendered from a view.
func (v *View) newHTML(at *Target, f wire.Fragment, inner *nesting) *HTML {
	h := &HTML{content: &content{nesting: inner}, target: at, instance: v.Snapshot.Instance, revision: v.Snapshot.Revision, fragment: f}
	text := f.HTML
	if l := f.List; l != nil {
		h.list, text = lists.NewVersion(l), l.Version
	}
	h.sum = maphash.String(seed, text) | 1
	return h
}

// empty returns a target without content, for a viewer who may not see it or something inside it.
func (v *View) empty(at *Target, inner *nesting) *HTML {
	h := v.newHTML(at, wire.Fragment{HTML: wire.Empty(at.Name)}, inner)
	h.isEmpty = true
	return h
}

// Operations returns the names of the components and values inside the HTML.
func (h *HTML) Operations() []string {
	if h.nesting == nil {
		return nil
	}
	return h.nesting.operations
}

// Refused returns the operations that the Query policy refused while HTML for one viewer was rendered.
func (h *HTML) Refused() []string { return h.fragment.Refused }

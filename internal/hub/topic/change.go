package topic

import (
	"slices"

	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/internal/hub/lists"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// delivery is a frame that brings HTML to a page, and what the page shows afterwards.
type delivery struct {
	frame *socket.Frame // nil if the whole HTML is better
	shown *content
}

// change has the frames for the pages that show one earlier content.
type change struct {
	sum    uint64      // of that content
	list   *wire.Frame // the "l" frame if the HTML is a list
	frames map[variant]delivery
}

// variant is what makes the frames of a change differ between pages.
type variant struct {
	keepsItems bool   // the client keeps the HTML of items
	items      uint64 // lists.Texts.Sum of those that it has
}

// maxChanges limits the changes that are kept for one HTML: slow pages show many different versions.
const maxChanges = 64

// deliveryTo returns the best frame for a client that shows base, which may be nil. isFramed reports whether base came in a frame, whose
// text the client has kept. Topic.mu is held.
func (h *HTML) deliveryTo(base *content, client Client, isFramed bool, budget *textBudget) delivery {
	var d delivery
	switch {
	case base == nil:
	case h.list == nil && client.Differences && isFramed && base.text != nil:
		d = h.differenceFrom(base)
	case h.list != nil && client.ListChanges && base.list != nil && base.list.SameFrame(h.list):
		d = h.listChangeFrom(base, client, isFramed, budget)
	}
	if d.frame != nil {
		return d
	}
	e := h.encoded()
	if e.whole == nil {
		payload := wire.AppendFragment(nil, h.instance, wire.Rev(h.revision), h.target.Name, e.json)
		e.whole = socket.NewFrame(payload, e.appendSpan(nil, payload)...)
	}
	return delivery{e.whole, h.content}
}

// shared returns the delivery for all pages that show base and have one variant. The first of them creates it.
func (h *HTML) shared(base *content, v variant, create func(*change) delivery) delivery {
	e := h.frames()
	i := slices.IndexFunc(e.changes, func(c *change) bool { return c.sum == base.sum })
	if i < 0 {
		if len(e.changes) == maxChanges {
			return delivery{}
		}
		i, e.changes = len(e.changes), append(e.changes, &change{sum: base.sum, frames: map[variant]delivery{}})
	}
	c := e.changes[i]
	d, exists := c.frames[v]
	if !exists {
		d = create(c)
		c.frames[v] = d
	}
	return d
}

// differenceFrom returns the difference from the text of base.
func (h *HTML) differenceFrom(base *content) delivery {
	return h.shared(base, variant{}, func(*change) delivery {
		payload := delta.Frame(h.target.Name, string(wire.Rev(h.revision)), base.text.String(), h.fragment.HTML)
		if payload == nil {
			return delivery{}
		}
		return delivery{socket.NewFrame(payload), h.content}
	})
}

// listChangeFrom returns the change from the list of base.
func (h *HTML) listChangeFrom(base *content, client Client, isFramed bool, budget *textBudget) delivery {
	v := variant{keepsItems: client.Differences && client.ItemDifferences}
	var before, after *lists.Texts
	if v.keepsItems && isFramed {
		before, v.items = base.items, base.items.Sum()
	}
	return h.shared(base, v, func(c *change) delivery {
		if c.list == nil {
			c.list = &wire.Frame{Instance: &h.instance, Revision: wire.Rev(h.revision), Base: base.list.Name, Version: h.list.Name, Target: h.target.Name}
			c.list.Gone, c.list.Changes = lists.Diff(base.list, h.list, h.fragment.List)
		}
		if v.keepsItems {
			after = before.After(c.list, func(t *lists.Text) bool { return admit(budget, t, len(t.HTML)) })
		}
		payload := before.Encode(c.list)
		// A change of a few items is worth more bytes than the whole list has if the next change can refer to these items.
		isBase := after.Size() > 0 && len(c.list.Gone)+len(c.list.Changes) <= lists.MaxTexts
		if len(payload) >= h.fragment.List.Size() && !isBase {
			return delivery{}
		}
		var spans []socket.Span
		if part := h.newPart(payload); part != nil {
			spans = []socket.Span{{Part: part, End: len(payload)}}
		}
		return delivery{socket.NewFrame(payload, spans...), h.with(after)}
	})
}

package lists

import (
	"cmp"
	"hash/maphash"
	"slices"

	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Limits of Texts.
const (
	MaxTexts     = 64
	maxTextBytes = 1 << 20 // of all of them
	minTextBytes = 96      // the difference of a shorter item saves little
)

// Texts has the HTML of the items that have changed last on a page. The client keeps them too, so their next change can be a difference.
// A Texts never changes, and pages share it. It is nil for a page that has not got its list in a change.
type Texts struct {
	items []*Text // the newest first
	size  int
	sum   uint64
}

// Text is the HTML of one item.
type Text struct {
	HTML string
	name string
	sum  uint64
}

var seed = maphash.MakeSeed()

// Size returns the bytes of the HTML.
func (t *Texts) Size() int {
	if t == nil {
		return 0
	}
	return t.size
}

// Sum returns a hash that is equal for equal Texts, and 0 only for nil.
func (t *Texts) Sum() uint64 {
	if t == nil {
		return 0
	}
	return t.sum | 1
}

// After returns the Texts of a page that has applied the "l" frame f. It leaves out the new ones that admit refuses. If the frame has too
// many, it prefers the longest.
func (t *Texts) After(f *wire.Frame, admit func(*Text) bool) *Texts {
	var earlier []*Text
	if t != nil {
		earlier = slices.Clone(t.items)
	}
	forget := func(name string) {
		earlier = slices.DeleteFunc(earlier, func(it *Text) bool { return it.name == name })
	}
	for _, name := range f.Gone {
		forget(name)
	}
	var sent []wire.Change
	for _, c := range f.Changes {
		if c.HTML != nil {
			forget(c.Item)
			sent = append(sent, c)
		}
	}
	slices.SortStableFunc(sent, func(a, b wire.Change) int { return cmp.Compare(len(*b.HTML), len(*a.HTML)) })

	next := &Texts{}
	for _, c := range sent {
		if !next.hasRoomFor(*c.HTML) {
			continue
		}
		if it := (&Text{*c.HTML, c.Item, maphash.String(seed, *c.HTML)}); admit(it) {
			next.add(it)
		}
	}
	for _, it := range earlier {
		if next.hasRoomFor(it.HTML) {
			next.add(it)
		}
	}
	return next
}

func (t *Texts) hasRoomFor(html string) bool {
	return len(html) >= minTextBytes && len(t.items) < MaxTexts && t.size+len(html) <= maxTextBytes
}

func (t *Texts) add(it *Text) {
	t.items, t.size = append(t.items, it), t.size+len(it.HTML)
	t.sum = maphash.Comparable(seed, [2]uint64{t.sum, it.sum})
}

// Encode encodes the "l" frame f for a page that has these Texts. Unless they are nil, the result is the frame's short form, in which
// items can be differences.
func (t *Texts) Encode(f *wire.Frame) []byte {
	if t == nil {
		return wire.AppendListChange(nil, *f)
	}
	text := []byte{'['}
	for _, field := range []string{f.Target, string(f.Revision), f.Version} {
		text = append(append(text, wire.String(field)...), ',')
	}
	for _, name := range f.Gone {
		text = append(append(text, wire.String(name)...), ',')
	}
	for _, c := range f.Changes {
		text = append(t.appendChange(text, c), ',')
	}
	return append(text[:len(text)-1], ']')
}

func (t *Texts) appendChange(text []byte, c wire.Change) []byte {
	text = append(append(text, `{"k":`...), wire.String(c.Item)...)
	if c.After != nil {
		text = append(append(text, `,"a":`...), wire.String(*c.After)...)
	}
	if pieces := t.piecesOf(c); pieces != nil {
		text = append(append(text, `,"p":`...), pieces...)
	} else if c.HTML != nil {
		text = append(append(text, `,"h":`...), wire.String(*c.HTML)...)
	}
	return append(text, '}')
}

// piecesOf returns the new HTML of an item as a difference, or nil.
func (t *Texts) piecesOf(c wire.Change) []byte {
	i := slices.IndexFunc(t.items, func(it *Text) bool { return it.name == c.Item })
	if i < 0 || c.HTML == nil || len(*c.HTML) > maxTextBytes {
		return nil
	}
	return delta.Pieces(t.items[i].HTML, *c.HTML)
}

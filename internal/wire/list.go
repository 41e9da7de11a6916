package wire

import (
	"crypto/sha256"
	"encoding/base64"
	"io"
	"strings"
)

// List is the HTML of a list in pieces, so that the hub can send only the items that changed.
type List struct {
	Frame   string // the list's element without its items: a start tag and an end tag
	Items   []Item
	Version string // hash of the content, which the element has in data-ls-list
}

// NewList returns a list with its version.
func NewList(frame string, items []Item) *List {
	h := sha256.New()
	io.WriteString(h, frame)
	for i := range items {
		h.Write(items[i].Sum[:])
	}
	return &List{frame, items, base64.RawURLEncoding.EncodeToString(h.Sum(nil)[:12])}
}

// Size returns the length of HTML.
func (l *List) Size() int {
	size := len(l.Frame) + len(` data-ls-list=""`) + len(l.Version)
	for i := range l.Items {
		size += len(l.Items[i].HTML)
	}
	return size
}

// HTML returns the whole list. Call it only for viewers who need all items: it copies them.
func (l *List) HTML() string {
	end := strings.LastIndex(l.Frame, "</")
	var b strings.Builder
	b.Grow(l.Size())
	b.WriteString(strings.TrimSuffix(l.Frame[:end], ">"))
	b.WriteString(` data-ls-list="` + l.Version + `">`)
	for i := range l.Items {
		b.WriteString(l.Items[i].HTML)
	}
	b.WriteString(l.Frame[end:])
	return b.String()
}

// Item is one element of a list.
type Item struct {
	Name string // unique in the list, and equal for equal keys
	HTML string
	Sum  [16]byte // hash of HTML
}

// Change describes what happens to one item: it gets new HTML, a new place, or both.
type Change struct {
	Item  string  `json:"k"`
	After *string `json:"a,omitempty"` // the item before it, "" if it is the first; nil: it stays where it is
	HTML  *string `json:"h,omitempty"` // nil: its HTML stays as it is
}

// AppendListChange appends an "l" frame.
func AppendListChange(to []byte, f Frame) []byte {
	instance := ""
	if f.Instance != nil {
		instance = *f.Instance
	}
	to = appendString(append(to, `{"t":"l","i":`...), instance)
	to = append(append(to, `,"r":"`...), f.Revision...)
	to = appendString(append(to, `","b":`...), f.Base)
	to = appendString(append(to, `,"v":`...), f.Version)
	to = appendString(append(to, `,"k":`...), f.Target)
	to = append(to, `,"x":[`...)
	for i, name := range f.Gone {
		if i > 0 {
			to = append(to, ',')
		}
		to = appendString(to, name)
	}
	to = append(to, `],"d":[`...)
	for i, c := range f.Changes {
		if i > 0 {
			to = append(to, ',')
		}
		to = appendString(append(to, `{"k":`...), c.Item)
		if c.After != nil {
			to = appendString(append(to, `,"a":`...), *c.After)
		}
		if c.HTML != nil {
			to = appendString(append(to, `,"h":`...), *c.HTML)
		}
		to = append(to, '}')
	}
	return append(to, `]}`...)
}

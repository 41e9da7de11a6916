package topic

import (
	"bytes"
	"compress/flate"
	"io"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
)

// maxTextBytes limits the HTML that a hub keeps in order to send differences. Pages whose text it has not kept get whole HTML.
const maxTextBytes = 64 << 20

// textBudget counts the bytes of those texts. The garbage collector knows when the last page has stopped showing one.
type textBudget struct{ used atomic.Int64 }

// admit reports whether the budget has room for a text, and then counts it for as long as its owner exists.
func admit[T any](b *textBudget, owner *T, size int) bool {
	if b.used.Add(int64(size)) > maxTextBytes {
		b.used.Add(-int64(size))
		return false
	}
	runtime.AddCleanup(owner, func(size int) { b.used.Add(-int64(size)) }, size)
	return true
}

// keep makes the content of h remember its text, if the budget allows it; Topic.mu is held.
func (b *textBudget) keep(h *HTML) {
	if size := len(h.fragment.HTML); h.text == nil && size > 0 && size <= delta.MaxText {
		if kept := (&text{plain: h.fragment.HTML, size: size}); admit(b, kept, size) {
			h.text = kept
		}
	}
}

// text is HTML that a page shows, from which its next update is a difference. It never changes.
type text struct {
	plain  string
	packed []byte // in place of plain, from socket.Compress
	size   int    // of the HTML
}

// pack returns the text in a form that needs less memory, or t.
func (t *text) pack(b *textBudget) *text {
	if len(t.plain) < socket.MinPart {
		return t
	}
	packed := &text{packed: socket.Compress([]byte(t.plain)), size: t.size}
	if !admit(b, packed, len(packed.packed)) {
		return t
	}
	return packed
}

// bytes returns the memory that the text needs. t may be nil.
func (t *text) bytes() int {
	if t == nil {
		return 0
	}
	return len(t.plain) + len(t.packed)
}

var inflaters = sync.Pool{New: func() any { return flate.NewReader(strings.NewReader("")) }}

// String returns the HTML.
func (t *text) String() string {
	if t.packed == nil {
		return t.plain
	}
	r := inflaters.Get().(io.Reader)
	defer inflaters.Put(r)
	html := make([]byte, t.size)
	err := r.(flate.Resetter).Reset(bytes.NewReader(t.packed), nil)
	if err == nil {
		_, err = io.ReadFull(r, html)
	}
	if err != nil {
		panic("topic: inflate a text: " + err.Error()) // this process has compressed it
	}
	return string(html)
}

package topic

import (
	"sync"

	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// encoding is what is made of an HTML in order to send it. Pages share it.
type encoding struct {
	once sync.Once
	json []byte       // the HTML as a JSON string
	part *socket.Part // json in its compressed form; nil if it is sent as it is

	// Guarded by Topic.mu.
	whole   *socket.Frame
	changes []*change
}

// frames returns the encoding of the HTML, whose json may be missing.
func (h *HTML) frames() *encoding {
	for {
		if e := h.encoding.Load(); e != nil {
			return e
		}
		h.encoding.CompareAndSwap(nil, new(encoding))
	}
}

// Encode does the work that sending the whole HTML needs, unless it is done.
func (h *HTML) Encode() { h.encoded() }

// encoded returns the encoding of the HTML with its json.
func (h *HTML) encoded() *encoding {
	e := h.frames()
	e.once.Do(func() {
		text := h.fragment.HTML
		if h.list != nil {
			text = h.fragment.List.HTML()
		}
		e.json = wire.String(text)
		e.part = h.newPart(e.json)
	})
	return e
}

// newPart returns a Part for a text with HTML of the target, or nil if the text must stay uncompressed. That applies to HTML for one
// viewer: it is the usual place of tokens and values of the session, which a compressed length could reveal, and no other page shares the work.
func (h *HTML) newPart(text []byte) *socket.Part {
	if len(text) < socket.MinPart || h.target.Audience == wire.PerViewer {
		return nil
	}
	return new(socket.Part)
}

// appendSpan appends the span of the HTML, if that is compressed. text ends with the object that wire.AppendPiece or
// wire.AppendFragment has made of json.
func (e *encoding) appendSpan(spans []socket.Span, text []byte) []socket.Span {
	if e.part == nil {
		return spans
	}
	end := len(text) - len("}")
	return append(spans, socket.Span{Part: e.part, Start: end - len(e.json), End: end})
}

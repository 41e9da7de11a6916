package socket

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"math"
	"sync"
)

// MinPart is the length in bytes of the shortest text that is worth compressing. Shorter HTML has few repetitions, and each
// compressed frame costs the browser a stream.
const MinPart = 400

// Part holds the compressed form of a text that several frames contain. The first frame that needs it compresses the text, without
// references to anything around it. The zero value is ready to use.
type Part struct {
	once   sync.Once
	blocks []byte // of DEFLATE; none is final, and the last one ends with a whole byte, so other blocks can follow
}

// Span is the position of a Part's text in the payload of a frame. All spans of a Part must have the same text.
type Span struct {
	Part       *Part
	Start, End int
}

// compressible has the spans of a frame, and the result of Frame.Compressed.
type compressible struct {
	spans []Span
	once  sync.Once
	frame *Frame // nil if it is not shorter
}

// IsCompressible reports whether the frame has spans.
func (f *Frame) IsCompressible() bool { return f.compressible != nil }

// Compressed returns a binary frame with the payload of f as a DEFLATE stream (RFC 1951), in which only the spans are compressed. It
// returns f if that has no spans or is not longer. Only the first call does the work, and concurrent calls wait for it.
func (f *Frame) Compressed() *Frame {
	c := f.compressible
	if c == nil {
		return f
	}
	c.once.Do(func() {
		if stream := deflate(f.Payload(), c.spans); len(stream) < len(f.Payload()) {
			c.frame = encode(opBinary, stream)
		}
	})
	if c.frame == nil {
		return f
	}
	return c.frame
}

// deflate returns a stream with the blocks of the spans, and with stored blocks for the text around them.
func deflate(text []byte, spans []Span) []byte {
	size := len(text) + storedHeader
	for _, s := range spans {
		s.Part.once.Do(func() { s.Part.blocks = Compress(text[s.Start:s.End]) })
		size += storedHeader + len(s.Part.blocks) - (s.End - s.Start)
	}
	stream, done := make([]byte, 0, size), 0
	for _, s := range spans {
		stream = append(appendStored(stream, text[done:s.Start], false), s.Part.blocks...)
		done = s.End
	}
	return appendStored(stream, text[done:], true)
}

// storedHeader is the number of bytes before the text of a stored block.
const storedHeader = 5

// appendStored appends blocks that have the text as it is. If ends is set, the last block is the final one of the stream.
func appendStored(stream, text []byte, ends bool) []byte {
	for len(text) > 0 || ends {
		n, final := min(len(text), math.MaxUint16), byte(0)
		if ends && n == len(text) {
			final, ends = 1, false
		}
		stream = binary.LittleEndian.AppendUint16(append(stream, final), uint16(n))
		stream = binary.LittleEndian.AppendUint16(stream, ^uint16(n))
		stream, text = append(stream, text[:n]...), text[n:]
	}
	return stream
}

// compressor writes into its own buffer.
type compressor struct {
	*flate.Writer
	blocks bytes.Buffer
}

// compressors are shared, because each has more than a megabyte. At other levels than BestSpeed, each Reset would clear half of that.
var compressors = sync.Pool{New: func() any {
	w, _ := flate.NewWriter(nil, flate.BestSpeed) // the level is valid
	return &compressor{Writer: w}
}}

// Compress returns blocks of DEFLATE with a text, as a Part has them.
func Compress(text []byte) []byte {
	c := compressors.Get().(*compressor)
	defer compressors.Put(c)
	c.blocks.Reset()
	c.Reset(&c.blocks)
	_, _ = c.Write(text) // a bytes.Buffer accepts everything
	_ = c.Flush()
	return bytes.Clone(c.blocks.Bytes())
}

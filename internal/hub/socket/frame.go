package socket

import (
	"encoding/binary"
	"slices"
	"sync"
)

// Frame is an encoded frame. It never changes, and can be written to any number of sockets.
type Frame struct {
	data    []byte // header and payload
	payload int    // where the payload starts

	compressible *compressible // nil if the frame has no spans
}

// The first bytes of frames that are whole messages.
const (
	opText   = 0x81
	opBinary = 0x82
)

// NewFrame encodes a text frame. The spans are what [Frame.Compressed] compresses. They are in order, and do not overlap.
func NewFrame(payload []byte, spans ...Span) *Frame {
	f := encode(opText, payload)
	if len(spans) > 0 {
		f.compressible = &compressible{spans: spans}
	}
	return f
}

func encode(op byte, payload []byte) *Frame {
	data := make([]byte, 0, 10+len(payload))
	data = append(data, op)
	switch size := len(payload); {
	case size < 126:
		data = append(data, byte(size))
	case size < 1<<16:
		data = binary.BigEndian.AppendUint16(append(data, 126), uint16(size))
	default:
		data = binary.BigEndian.AppendUint64(append(data, 127), uint64(size))
	}
	return &Frame{data: append(data, payload...), payload: len(data)}
}

// Payload returns the text of the frame. It must not be changed.
func (f *Frame) Payload() []byte { return f.data[f.payload:] }

// Len returns the number of bytes that the frame has on the wire.
func (f *Frame) Len() int { return len(f.data) }

// Size returns the number of bytes that several frames have.
func Size(frames []*Frame) (bytes int) {
	for _, f := range frames {
		bytes += len(f.data)
	}
	return bytes
}

// Joiner joins frames into one piece for one write. It remembers the last result, because after a commit thousands of sockets
// get the same frames.
type Joiner struct {
	frames []*Frame
	data   []byte
}

var joiners = sync.Pool{New: func() any { return new(Joiner) }}

// NewJoiner returns a Joiner from a pool. Release gives it back.
func NewJoiner() *Joiner { return joiners.Get().(*Joiner) }

// Release gives the Joiner back.
func (j *Joiner) Release() {
	j.frames = nil
	joiners.Put(j)
}

func (j *Joiner) join(frames []*Frame) []byte {
	if len(frames) == 1 {
		return frames[0].data
	}
	if !slices.Equal(j.frames, frames) {
		j.frames, j.data = frames, j.data[:0]
		for _, f := range frames {
			j.data = append(j.data, f.data...)
		}
	}
	return j.data
}

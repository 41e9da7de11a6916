package socket

import (
	"bytes"
	"compress/flate"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

// randomText returns bytes with few or many repetitions. Some lengths are at the limit of a stored block.
func randomText(random *rand.Rand) []byte {
	sizes := []int{0, 1, random.IntN(200), random.IntN(5000), 65534 + random.IntN(4), random.IntN(200_000)}
	text, alphabet := make([]byte, sizes[random.IntN(len(sizes))]), 1<<random.IntN(9)
	for i := range text {
		text[i] = byte(random.IntN(alphabet))
	}
	return text
}

// inflated returns the text that a client reads from a frame.
func inflated(t *testing.T, f *Frame) []byte {
	if f.data[0] == opText {
		return f.Payload()
	}
	stream := bytes.NewReader(f.Payload())
	text, err := io.ReadAll(flate.NewReader(stream))
	if err != nil || stream.Len() > 0 { // browsers refuse bytes after the final block
		t.Errorf("inflating ended with %v, and %d bytes are left", err, stream.Len())
	}
	return text
}

func TestRandomFramesThatSharePartsAreRestored(t *testing.T) {
	random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
	compressed := 0
	for range 30 {
		texts, parts := [][]byte{randomText(random), randomText(random), randomText(random)}, make([]Part, 3)
		var frames []*Frame
		for range 4 {
			payload, spans := randomText(random), []Span(nil)
			for range random.IntN(4) {
				i := random.IntN(len(parts))
				spans = append(spans, Span{&parts[i], len(payload), len(payload) + len(texts[i])})
				payload = slices.Concat(payload, texts[i], randomText(random))
			}
			frames = append(frames, NewFrame(payload, spans...))
		}
		var pages sync.WaitGroup
		for _, f := range slices.Concat(frames, frames) {
			pages.Go(func() {
				if sent := f.Compressed(); !bytes.Equal(inflated(t, sent), f.Payload()) || sent.Len() > f.Len() {
					t.Errorf("a frame of %d bytes is sent as %d bytes, which are more or have another text", f.Len(), sent.Len())
				}
			})
		}
		pages.Wait()
		for _, f := range frames {
			if f.Compressed() != f {
				compressed++
			}
		}
	}
	if compressed == 0 {
		t.Error("no frame was compressed")
	}
}

func TestPartIsCompressedOnce(t *testing.T) {
	spans := []Span{{Part: new(Part), End: 1000}}
	first := NewFrame(bytes.Repeat([]byte("a"), 1000), spans...)
	if once, again := first.Compressed(), first.Compressed(); once != again {
		t.Error("two pages got two frames")
	}
	second := NewFrame(bytes.Repeat([]byte("b"), 1000), spans...) // another text shows whether it is read
	if !bytes.Equal(inflated(t, second.Compressed()), first.Payload()) {
		t.Error("the second frame has compressed the part again")
	}
}

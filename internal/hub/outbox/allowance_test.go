package outbox

import (
	"bytes"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/socket"
)

// roomyNetwork takes all frames at once, and records which were compressed.
type roomyNetwork struct {
	Transport
	compressed []bool
}

func (n *roomyNetwork) TryWrite(frames []*socket.Frame, _ *socket.Joiner) []*socket.Frame {
	for _, f := range frames {
		n.compressed = append(n.compressed, f.Payload()[0] != '"')
	}
	return nil
}

func TestC9_FloodOfLargeUpdatesFillsTheNetworkAsWithoutCompression(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := &roomyNetwork{}
		o := New(&Config{MaxPending: 16 << 20, Metrics: discard{}}, network, func() {})
		o.SetCompression(true)
		send := func() {
			html := bytes.Repeat([]byte(`"`), 400<<10)
			o.Reply(socket.NewFrame(html, socket.Span{Part: new(socket.Part), End: len(html)}))
			o.Flush(nil)
		}
		for range 5 {
			send()
			time.Sleep(time.Second)
		}
		time.Sleep(5 * time.Second)
		send()
		if want := []bool{true, true, true, false, false, true}; !slices.Equal(network.compressed, want) {
			t.Errorf("these updates were compressed: %v, want %v", network.compressed, want)
		}
	})
}

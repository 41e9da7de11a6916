package hub_test

import (
	"bufio"
	"context"
	"encoding/binary"
	"flag"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// seed repeats one round of a random test.
var seed = flag.Uint64("seed", 0, "seed of the round to repeat; 0 runs the usual rounds")

// full runs all tests at their full size.
var full = os.Getenv("LOCKSTEP_TEST_FULL") == "1"

// figures collects the metrics of a hub, by "name" or "name label".
type figures struct {
	mu  sync.Mutex
	now map[string]int
}

func (f *figures) add(name, label string, n int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.now == nil {
		f.now = map[string]int{}
	}
	f.now[strings.TrimSpace(name+" "+label)] += n
}

func (f *figures) Gauge(name string, delta int)    { f.add(name, "", delta) }
func (f *figures) Count(name, label string, n int) { f.add(name, label, n) }
func (f *figures) Render(typ, component string, _ time.Duration, failed bool) {
	f.add("render", typ+"."+component, 1)
	if failed {
		f.add("failed", typ+"."+component, 1)
	}
}

func (f *figures) of(name string) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.now[name]
}

func (f *figures) want(t *testing.T, want map[string]int) {
	t.Helper()
	f.mu.Lock()
	defer f.mu.Unlock()
	for name, n := range want {
		if f.now[name] != n {
			t.Errorf("%s is %d, want %d; all: %v", name, f.now[name], n, maps.Clone(f.now))
		}
	}
}

// loopback serves on a real socket.
func loopback(t testing.TB, handler http.Handler) func(context.Context, string, string) (net.Conn, error) {
	srv := httptest.NewServer(handler)
	t.Cleanup(srv.Close)
	addr := srv.Listener.Addr().String()
	return func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", addr)
	}
}

// eventually waits until something holds, outside of synctest bubbles.
func eventually(t testing.TB, ok func() bool) {
	t.Helper()
	for end := time.Now().Add(time.Minute); !ok(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("it did not become true within a minute")
		}
	}
}

// subscribeRaw opens a socket without a library, as "somebody", subscribes one scope, and reads the answer.
func subscribeRaw(c net.Conn, token, version string) (*bufio.Reader, error) {
	fmt.Fprintf(c, "GET /socket HTTP/1.1\r\nHost: shop.example\r\nOrigin: http://shop.example\r\nUpgrade: websocket\r\n"+
		"Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"+
		"Sec-WebSocket-Protocol: %s\r\nX-User: somebody\r\n\r\n", wire.Subprotocol)
	in := bufio.NewReader(c)
	answer, err := http.ReadResponse(in, nil)
	if err != nil || answer.StatusCode != http.StatusSwitchingProtocols {
		return nil, fmt.Errorf("upgrade: %v %w", answer, err)
	}
	if _, err := c.Write(clientFrame(0x81, fmt.Appendf(nil, `{"t":"sub","n":1,"scopes":[{"s":"s","token":%q,"v":%q}]}`, token, version))); err != nil {
		return nil, err
	}
	for {
		text, err := readRaw(in)
		switch {
		case err != nil:
			return nil, err
		case strings.HasPrefix(string(text), `{"t":"ok"`):
			return in, nil
		case strings.HasPrefix(string(text), `{"t":"no"`):
			return nil, fmt.Errorf("refused: %s", text)
		}
	}
}

// clientFrame is a frame as a client writes it, with a mask that changes nothing.
func clientFrame(first byte, payload []byte) []byte {
	f := []byte{first}
	switch n := len(payload); {
	case n < 126:
		f = append(f, 0x80|byte(n))
	case n < 1<<16:
		f = binary.BigEndian.AppendUint16(append(f, 0x80|126), uint16(n))
	default:
		f = binary.BigEndian.AppendUint64(append(f, 0x80|127), uint64(n))
	}
	return append(append(f, 0, 0, 0, 0), payload...)
}

// readRaw reads a frame of the server.
func readRaw(in *bufio.Reader) ([]byte, error) {
	size, err := sizeRaw(in)
	if err != nil {
		return nil, err
	}
	text := make([]byte, size)
	_, err = io.ReadFull(in, text)
	return text, err
}

// sizeRaw reads the header of a frame and returns the size of its payload.
func sizeRaw(in *bufio.Reader) (int, error) {
	var head [10]byte
	if _, err := io.ReadFull(in, head[:2]); err != nil {
		return 0, err
	}
	switch head[1] {
	case 126:
		_, err := io.ReadFull(in, head[:2])
		return int(binary.BigEndian.Uint16(head[:])), err
	case 127:
		_, err := io.ReadFull(in, head[:8])
		return int(binary.BigEndian.Uint64(head[:])), err
	}
	return int(head[1]), nil
}

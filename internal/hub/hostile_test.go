package hub_test

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"net"
	"net/http"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// rawClient is a socket without a WebSocket library: it sends whatever bytes it likes.
type rawClient struct {
	net.Conn
	answer *http.Response
	done   chan struct{}
	mu     sync.Mutex
	data   []byte // all that came after the upgrade
}

const upgradeRequest = "GET /socket HTTP/1.1\r\nHost: shop.example\r\nOrigin: http://shop.example\r\nX-User: raw\r\nConnection: Upgrade\r\n" +
	"Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n" +
	"Sec-WebSocket-Protocol: " + wire.Subprotocol + "\r\n\r\n"

// connectRaw opens a socket. send writes the request.
func (h *testHub) connectRaw(send func(net.Conn, []byte)) *rawClient {
	h.t.Helper()
	conn := must(h.dial(h.t.Context(), "", ""))
	c := &rawClient{Conn: conn, done: make(chan struct{})}
	answered := make(chan struct{})
	go func() {
		defer close(c.done)
		r := bufio.NewReader(conn)
		var err error
		c.answer, err = http.ReadResponse(r, nil)
		close(answered)
		if err != nil {
			return
		}
		buf := make([]byte, 4<<10)
		for {
			n, err := r.Read(buf)
			c.mu.Lock()
			c.data = append(c.data, buf[:n]...)
			c.mu.Unlock()
			if err != nil {
				return
			}
		}
	}()
	send(conn, []byte(upgradeRequest))
	<-answered
	if c.answer == nil || c.answer.StatusCode != http.StatusSwitchingProtocols {
		h.t.Fatalf("the upgrade was answered %+v", c.answer)
	}
	return c
}

func atOnce(c net.Conn, data []byte) { c.Write(data) }

func byteByByte(c net.Conn, data []byte) {
	for i := range data {
		if _, err := c.Write(data[i : i+1]); err != nil {
			return
		}
		time.Sleep(2 * time.Millisecond)
	}
}

// received returns the texts of the frames that came, and the code of the close frame or 0.
func (c *rawClient) received() (frames []string, code int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	in := bufio.NewReader(bytes.NewReader(c.data))
	for {
		first, err := in.Peek(1)
		if err != nil {
			return frames, 0
		}
		text, err := readRaw(in)
		if first[0] == 0x88 && len(text) >= 2 {
			return frames, int(binary.BigEndian.Uint16(text))
		}
		if err != nil {
			return frames, 0
		}
		frames = append(frames, string(text))
	}
}

func textFrame(s string) []byte { return clientFrame(0x81, []byte(s)) }

func sends(frames ...[]byte) func(*rawClient, string) {
	return func(c *rawClient, _ string) { c.Write(bytes.Join(frames, nil)) }
}

// repeat sends a frame n times, or until the hub closes the connection.
func (c *rawClient) repeat(n int, frame []byte) {
	for range n {
		if _, err := c.Write(frame); err != nil {
			return
		}
	}
}

const noCloseFrame = -1

// hostileClients are what a client sends, the code with which the hub closes the connection (0: it stays open), and a part of the answers.
var hostileClients = map[string]struct {
	send   func(c *rawClient, token string)
	code   int
	answer string
}{
	"no mask":            {send: sends([]byte{0x81, 2, '{', '}'}), code: noCloseFrame},
	"unknown opcode":     {send: sends(clientFrame(0x83, []byte("x"))), code: 1002},
	"unknown control":    {send: sends(clientFrame(0x8b, nil)), code: 1002},
	"reserved bits":      {send: sends(clientFrame(0xb1, []byte("x"))), code: 1002},
	"compressed data":    {send: sends(clientFrame(0xc1, bytes.Repeat([]byte{0xec, 0xc1, 0x01, 0x01}, 1000))), code: 1002},
	"a split ping":       {send: sends(clientFrame(0x09, []byte("x"))), code: 1002},
	"a long ping":        {send: sends(clientFrame(0x89, make([]byte, 126))), code: 1002},
	"an endless frame":   {send: sends([]byte{0x81, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0, 0, 0, 0}), code: noCloseFrame},
	"a continuation":     {send: sends(clientFrame(0x80, []byte("x"))), code: 1002},
	"a message in two":   {send: sends(clientFrame(0x01, []byte("{")), textFrame("{}")), code: 1002},
	"a binary frame":     {send: sends(clientFrame(0x82, []byte(`{"t":"ping"}`))), answer: "bad_request"},
	"invalid UTF-8":      {send: sends(textFrame("\xff\xfe")), answer: "bad_request"},
	"deep JSON":          {send: sends(textFrame(strings.Repeat("[", 100_000))), answer: "bad_request"},
	"a close of no code": {send: sends(clientFrame(0x88, []byte{0})), code: 1002},
	"endless parts": {send: func(c *rawClient, _ string) {
		part := make([]byte, 64<<10)
		c.Write(clientFrame(0x01, part))
		c.repeat(1000, clientFrame(0x00, part))
	}, code: 1009},
	"empty parts": {send: func(c *rawClient, token string) {
		c.Write(clientFrame(0x01, nil))
		c.repeat(10_000, clientFrame(0x00, nil))
		c.Write(clientFrame(0x80, subscribeFrame(1, "s", token)))
	}, answer: `"t":"ok"`},
	"many pings":       {send: func(c *rawClient, _ string) { c.repeat(10_000, clientFrame(0x89, []byte("are you there?"))) }, answer: "are you there?"},
	"a byte at a time": {send: func(c *rawClient, token string) { byteByByte(c, clientFrame(0x81, subscribeFrame(1, "s", token))) }, answer: `"t":"ok"`},
	"half a frame": {send: func(c *rawClient, _ string) {
		c.Write(textFrame(`{"t":"what"}`)[:5])
		time.Sleep(time.Minute)
	}, code: wire.CloseStalled},
	"a very slow frame": {send: func(c *rawClient, _ string) {
		for _, b := range textFrame(`{"t":"pong"}`) {
			c.repeat(1, []byte{b})
			time.Sleep(20 * time.Second)
		}
	}, code: wire.CloseStalled},
	"nothing":              {send: func(*rawClient, string) { time.Sleep(time.Minute) }, code: wire.CloseStalled},
	"gone within a frame":  {send: func(c *rawClient, _ string) { c.Write(textFrame(`{"t":"pong"}`)[:3]); c.Close() }},
	"gone after the close": {send: func(c *rawClient, _ string) { c.Write(clientFrame(0x88, []byte{3, 232})); c.Close() }},
}

// Whatever a client sends, it is answered or the connection ends with the code of docs/internals/protocol.md, and other pages are not affected.
func TestR47_HostileClientsAffectNoOtherPage(t *testing.T) {
	for name, c := range hostileClients {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				h := open(t, w)
				other := h.browse("other")
				other.get("s", cart("b"), tN)
				other.subscribe("s")
				client := h.connectRaw(atOnce)
				sent := make(chan struct{})
				go func() { defer close(sent); c.send(client, h.token("raw", "", cart("a"), tN)) }()
				time.Sleep(100 * time.Millisecond)
				w.set(cart("b"), "n", 7)
				settle()
				other.wantFresh("s", tN)
				<-sent
				time.Sleep(10 * time.Second)
				synctest.Wait()
				frames, code := client.received()
				select {
				case <-client.done:
					if code == 0 && c.code == noCloseFrame {
						code = noCloseFrame
					}
				default:
				}
				if code != c.code && !strings.HasPrefix(name, "gone") || !strings.Contains(strings.Join(frames, "\n"), c.answer) {
					t.Errorf("closed with %d, want %d; the answers %.300q should contain %q", code, c.code, frames, c.answer)
				}
				client.Close()
				<-client.done
				if other.closeCode() != 0 {
					t.Error("the other page was closed too")
				}
			})
		})
	}
}

func TestR47_UpgradeThatArrivesByteByByte(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		c := h.connectRaw(byteByByte)
		synctest.Wait()
		if frames, _ := c.received(); len(frames) == 0 || !strings.Contains(frames[0], "hello") {
			t.Errorf("got %q", frames)
		}
		c.Close()
		<-c.done
	})
}

// idleWorkers finds goroutines of the hub that wait for the next task.
var idleWorkers = regexp.MustCompile(`(?m)^goroutine \d+ \[[^\]]*\]:\n\S+/workers\.\(\*Pool\)\.work`)

func TestR29_HostileClientsLeaveNothingBehind(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		token := h.token("raw", "", cart("a"), tN)
		round := func() {
			for name, c := range hostileClients {
				if name == "endless parts" || name == "many pings" || name == "empty parts" {
					continue // they take long
				}
				client := h.connectRaw(atOnce)
				go func() { c.send(client, token); time.Sleep(time.Second); client.Close() }()
			}
			time.Sleep(10 * time.Minute)
			synctest.Wait()
		}
		measure := func() (goroutines int, heap uint64) {
			var m runtime.MemStats
			runtime.GC()
			runtime.GC()
			runtime.ReadMemStats(&m)
			stacks := make([]byte, 4<<20)
			stacks = stacks[:runtime.Stack(stacks, true)]
			return runtime.NumGoroutine() - len(idleWorkers.FindAll(stacks, -1)), m.HeapAlloc
		}
		round()
		goroutines, heap := measure()
		for range 10 {
			round()
		}
		if g, m := measure(); g > goroutines || m > heap+1<<20 {
			t.Errorf("%d goroutines and %d KiB after ten rounds, %d and %d after one", g, m>>10, goroutines, heap>>10)
		}
	})
}

// FuzzSocket sends any bytes to an open socket. The hub answers, or closes with a code of docs/internals/protocol.md, and serves other pages.
func FuzzSocket(f *testing.F) {
	for _, seed := range [][]byte{
		nil, textFrame("{}"), textFrame(`{"t":"sub","n":1,"scopes":[{"s":"s","token":"x"}]}`), textFrame(`{"t":"pong"}`), clientFrame(0x89, []byte("x")),
		clientFrame(0x88, binary.BigEndian.AppendUint16(nil, 1000)), clientFrame(0x01, []byte("{")), {0x81}, {0x81, 0xfe, 0xff}, clientFrame(0xc1, []byte{1, 2}),
	} {
		f.Add(seed)
	}
	codes := map[int]bool{0: true, 1000: true, 1002: true, 1007: true, 1009: true, 4400: true, 4408: true}
	f.Fuzz(func(t *testing.T, data []byte) {
		bubble(t, func(t *testing.T, w *testApp) {
			h := open(t, w)
			other := h.browse("other")
			other.get("s", cart("b"), tN)
			other.subscribe("s")
			c := h.connectRaw(atOnce)
			go c.Write(data)
			time.Sleep(time.Second)
			w.set(cart("b"), "n", 7)
			settle()
			other.wantFresh("s", tN)
			_, code := c.received()
			echoed := bytes.Contains(data, []byte{0x88}) && code >= 1000 && code < 5000 // the client's own code
			if !codes[code] && !echoed {
				t.Errorf("%x was closed with %d", data, code)
			}
			c.Close()
			<-c.done
		})
	})
}

package socket

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// accept serves one socket with a function, and returns a connection that sent the upgrade request together with more data.
func accept(t *testing.T, more []byte, f func(*Socket)) net.Conn {
	t.Helper()
	done := make(chan struct{})
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer close(done)
		w.Header().Set("X-Test", "yes")
		s, err := Accept(w, r, 1<<20, "proto")
		if err != nil {
			t.Errorf("accept: %v", err)
			return
		}
		defer s.Close()
		f(s)
	}))
	c, err := net.Dial("tcp", srv.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close(); <-done; srv.Close() })
	c.SetDeadline(time.Now().Add(time.Minute))
	request := "GET / HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n" +
		"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: proto\r\n\r\n"
	if _, err := c.Write(append([]byte(request), more...)); err != nil {
		t.Fatal(err)
	}
	return c
}

// response reads the answer to the upgrade.
func response(t *testing.T, c net.Conn) *bufio.Reader {
	t.Helper()
	in := bufio.NewReader(c)
	answer, err := http.ReadResponse(in, nil)
	if err != nil || answer.StatusCode != http.StatusSwitchingProtocols || answer.Header.Get("X-Test") != "yes" || answer.Header.Get("Sec-WebSocket-Protocol") != "proto" {
		t.Fatalf("the upgrade was answered %+v, %v", answer, err)
	}
	return in
}

// readFrame reads a frame of the server.
func readFrame(in io.Reader) (first byte, payload []byte, err error) {
	var head [8]byte
	if _, err := io.ReadFull(in, head[:2]); err != nil {
		return 0, nil, err
	}
	first = head[0]
	size := uint64(head[1])
	switch size {
	case 126:
		_, err = io.ReadFull(in, head[:2])
		size = uint64(binary.BigEndian.Uint16(head[:]))
	case 127:
		_, err = io.ReadFull(in, head[:8])
		size = binary.BigEndian.Uint64(head[:])
	}
	if err != nil {
		return first, nil, err
	}
	payload = make([]byte, size)
	_, err = io.ReadFull(in, payload)
	return first, payload, err
}

// clientFrame returns a masked frame of a client.
func clientFrame(first byte, payload []byte, mask uint32) []byte {
	f := []byte{first}
	switch n := len(payload); {
	case n < 126:
		f = append(f, 0x80|byte(n))
	case n < 1<<16:
		f = binary.BigEndian.AppendUint16(append(f, 0x80|126), uint16(n))
	default:
		f = binary.BigEndian.AppendUint64(append(f, 0x80|127), uint64(n))
	}
	f = binary.BigEndian.AppendUint32(f, mask)
	key := f[len(f)-4:]
	for i, b := range payload {
		f = append(f, b^key[i%4])
	}
	return f
}

func noDeadline() error { return nil }

// Accept leaves the answer to the upgrade to the first write, to save a system call. Whatever writes first, the client gets the answer
// once, before anything else.
func TestResponseToTheUpgradeIsNeverLost(t *testing.T) {
	hello := NewFrame([]byte("hello"))
	for name, c := range map[string]struct {
		more  []byte
		write func(*Socket)
		first byte
	}{
		"TryWrite": {nil, func(s *Socket) {
			j := NewJoiner()
			defer j.Release()
			if left := s.TryWrite([]*Frame{hello}, j); left != nil {
				s.Send(left, noDeadline)
			}
		}, 0x81},
		"Send":                 {nil, func(s *Socket) { s.Send([]*Frame{hello}, noDeadline) }, 0x81},
		"CloseWith":            {nil, func(s *Socket) { s.CloseWith(1012, "later", time.Now().Add(time.Second)) }, 0x88},
		"the library's pong":   {clientFrame(0x89, []byte("x"), 7), func(s *Socket) { s.Read() }, 0x8a},
		"the library's close":  {clientFrame(0x83, []byte("x"), 7), func(s *Socket) { s.Read() }, 0x88},
		"an answer to a close": {clientFrame(0x88, []byte{3, 232}, 7), func(s *Socket) { s.Read() }, 0x88},
	} {
		t.Run(name, func(t *testing.T) {
			conn := accept(t, c.more, c.write)
			in := response(t, conn)
			if first, payload, err := readFrame(in); err != nil || first != c.first {
				t.Errorf("the first frame is %x %q, %v, want %x", first, payload, err, c.first)
			}
		})
	}
}

// Messages arrive whole and in order, however the client cuts them into frames, the network cuts these into packets, and pings stand
// between them.
func TestMessagesArriveHoweverTheyAreCut(t *testing.T) {
	for seed := range uint64(20) {
		rnd := rand.New(rand.NewPCG(seed, 1))
		var want []string
		var data []byte
		for n := range 30 {
			text := fmt.Sprint(n, strings.Repeat("x", []int{0, 1, 20, 120, 3_600, 4_090, 4_100, 65_000, 66_000}[rnd.IntN(9)]))
			want = append(want, text)
			if rnd.IntN(3) == 0 {
				at := rnd.IntN(len(text))
				data = append(data, clientFrame(0x01, []byte(text[:at]), rnd.Uint32())...)
				data = append(data, clientFrame(0x89, []byte("ping"), rnd.Uint32())...)
				data = append(data, clientFrame(0x80, []byte(text[at:]), rnd.Uint32())...)
			} else {
				data = append(data, clientFrame(0x81, []byte(text), rnd.Uint32())...)
			}
		}
		got := make(chan string, len(want))
		with := rnd.IntN(3000) // comes with the request
		conn := accept(t, data[:with], func(s *Socket) {
			defer close(got)
			for range want {
				text, isText, err := s.Read()
				if err != nil || !isText {
					t.Errorf("seed %d: read: %v, text: %v", seed, err, isText)
					return
				}
				got <- string(text)
			}
		})
		for rest := data[with:]; len(rest) > 0; {
			n := min(1+rnd.IntN(1<<rnd.IntN(17)), len(rest))
			if _, err := conn.Write(rest[:n]); err != nil {
				t.Fatal(err)
			}
			rest = rest[n:]
		}
		for i, text := range want {
			if next := <-got; next != text {
				t.Fatalf("seed %d: message %d has %d bytes, want %d", seed, i, len(next), len(text))
			}
		}
	}
}

// If the network takes only a part of a frame, Send writes the rest before anything else. The reader sees whole frames in order.
func TestFrameThatFitsInPartIsFinished(t *testing.T) {
	var frames []*Frame
	for i := range 60 {
		frames = append(frames, NewFrame(bytes.Repeat([]byte{byte('a' + i%26)}, 1+i*i*40)))
	}
	begun := make(chan bool, 1)
	conn := accept(t, nil, func(s *Socket) {
		s.Conn.(*net.TCPConn).SetWriteBuffer(8 << 10)
		j := NewJoiner()
		defer j.Release()
		for i := 0; i < len(frames); i += 3 {
			left := s.TryWrite(frames[i:i+3], j)
			if left != nil && len(begun) == 0 {
				begun <- true // the reader may begin
			}
			if clean, err := s.Send(left, noDeadline); err != nil || !clean {
				t.Errorf("send: %v", err)
			}
		}
	})
	<-begun
	in := response(t, conn)
	for i, f := range frames {
		first, payload, err := readFrame(in)
		if err != nil || first != 0x81 || !bytes.Equal(payload, f.Payload()) {
			t.Fatalf("frame %d: %x with %d bytes, %v, want %d bytes", i, first, len(payload), err, len(f.Payload()))
		}
	}
}

// No close frame is written into the middle of another frame: the connection is cut instead.
func TestCloseWithinAFrameCutsTheConnection(t *testing.T) {
	closed := make(chan struct{})
	conn := accept(t, nil, func(s *Socket) {
		defer close(closed)
		wait := time.Minute // for the first write, which begins the frame
		deadline := func() error {
			until := time.Now().Add(wait)
			wait = 100 * time.Millisecond
			return s.SetWriteDeadline(until)
		}
		clean, err := s.Send([]*Frame{NewFrame(make([]byte, 64<<20))}, deadline) // more than the buffers take
		if err == nil || clean {
			t.Errorf("a frame that nobody reads was written: %v", err)
		}
		s.CloseWith(1012, "", time.Now().Add(time.Second))
	})
	<-closed
	in := response(t, conn)
	if _, payload, err := readFrame(in); err == nil || bytes.ContainsFunc(payload, func(r rune) bool { return r != 0 }) {
		t.Errorf("got %d bytes, %v, want a frame that is cut off", len(payload), err)
	}
}

func TestFrameHeaders(t *testing.T) {
	for _, size := range []int{0, 1, 125, 126, 65535, 65536, 1 << 20} {
		f := NewFrame(make([]byte, size))
		first, payload, err := readFrame(bytes.NewReader(f.data))
		if err != nil || first != 0x81 || len(payload) != size || len(f.Payload()) != size {
			t.Errorf("%d bytes: read %x with %d bytes, %v", size, first, len(payload), err)
		}
	}
}

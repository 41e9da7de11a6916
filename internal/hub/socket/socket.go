// Package socket holds the WebSocket connection of one page.
//
// The library github.com/coder/websocket performs the handshake and reads every frame. Writing is different, because a hub sends the
// same frame to thousands of pages: a [Frame] is encoded once, header included, and written to the network connection directly. Most
// writes do not wait ([Socket.TryWrite]): they put into the socket's buffer what fits, without a goroutine or a timer.
//
// Direct writes rely on four things:
//   - The library gets its connection from our http.Hijacker, so whatever it writes passes through conn.Write.
//   - It writes pongs and close frames only, each in one call. conn.Write never lets one land inside another frame, and nothing
//     follows a close frame.
//   - The extension permessage-deflate is refused, so a frame has the same bytes for every page. See [Frame.Compressed] instead.
//   - The frames of a server are not masked.
package socket

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"runtime"
	"time"

	"github.com/coder/websocket"
)

// Socket is an open WebSocket. One goroutine reads. The methods that write may be called concurrently with it.
type Socket struct {
	*conn
	ws *websocket.Conn
}

// Accept upgrades a request. The caller has checked the Origin. If it fails, the request has been answered. The error wraps
// ErrNoHijack if middleware hides the network connection.
//
// If nothing wraps the ResponseWriter, or middleware compresses responses, the answer to the upgrade is written together with the first frame.
func Accept(w http.ResponseWriter, r *http.Request, maxMessage int64, subprotocols ...string) (*Socket, error) {
	h := &hijacker{ResponseWriter: w}
	ws, err := websocket.Accept(h, r, &websocket.AcceptOptions{
		Subprotocols:       subprotocols,
		InsecureSkipVerify: true, // skips the library's own check of the Origin
		CompressionMode:    websocket.CompressionDisabled,
		OnPingReceived:     new(pings).answer,
	})
	if err != nil {
		if h.err != nil {
			return nil, h.err
		}
		return nil, err
	}
	runtime.SetFinalizer(ws, nil) // it would close a forgotten socket. Ours are always closed, and finalizers slow the collector down
	ws.SetReadLimit(maxMessage)
	return &Socket{h.conn, ws}, nil
}

// maxPongs is how many control frames of the type ping are answered in a second. Scripts in a page cannot send any.
const maxPongs = 10

// pings counts the pings of the current second.
type pings struct {
	second int64
	count  int
}

// answer counts a ping and reports whether it gets a pong.
func (p *pings) answer(context.Context, []byte) bool {
	if now := time.Now().Unix(); now != p.second {
		*p = pings{second: now}
	}
	p.count++
	return p.count <= maxPongs
}

// Subprotocol returns the subprotocol that was selected, or "".
func (s *Socket) Subprotocol() string { return s.ws.Subprotocol() }

// Read returns the next message and whether it is text. It returns an error when the connection has ended, and when the client sent
// something that the protocol forbids. The library has then answered with a close frame, and IsClosed is false.
func (s *Socket) Read() (message []byte, text bool, err error) {
	if !s.waitForData() {
		return nil, false, errEnded
	}
	kind, r, err := s.ws.Reader(context.Background()) // closing the connection ends it, so it needs no timer
	if err != nil {
		return nil, false, err
	}
	buf := readBuffers.Get().(*[readSize]byte) // most messages are pongs, for which io.ReadAll would allocate 512 bytes
	defer readBuffers.Put(buf)
	all := bytes.NewBuffer(buf[:0])
	_, err = all.ReadFrom(r)
	return bytes.Clone(all.Bytes()), kind == websocket.MessageText, err
}

var errEnded = errors.New("the connection has ended")

// IsClosed reports whether an error of Read means that the client sends nothing more.
func IsClosed(err error) bool { return err == errEnded || websocket.CloseStatus(err) != -1 }

// Discard reads and drops what the client goes on sending, until it stops or the time is over. Closing the connection while data
// arrives would reset it, and the client would never see the close frame.
func (s *Socket) Discard(d time.Duration) {
	buf := readBuffers.Get().(*[readSize]byte)
	defer readBuffers.Put(buf)
	if s.SetReadDeadline(time.Now().Add(d)) != nil {
		return
	}
	for {
		if _, err := s.conn.Read(buf[:]); err != nil {
			return
		}
	}
}

package main

import (
	"bytes"
	"compress/flate"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/centrifugal/fdelta"
	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// reader is an open page that applies every frame and counts its bytes. The crowd of the other measures only counts frames.
type reader struct {
	ws      *websocket.Conn
	frames  chan message // without heartbeats; closed when the socket has ended
	err     error        // why frames was closed
	apply   func(frame []byte) error
	current bool              // the subscribe was answered
	shows   map[string]string // the last HTML of each target, and of each item that a list has changed
}

// message is the text of a frame, and its bytes on the wire.
type message struct {
	text []byte
	size int
}

// startReader sends a subscribe, and then calls read for each frame. The reader answers each ping with a pong until it is closed.
func startReader(ctx context.Context, ws *websocket.Conn, read func() (message, error), subscribe []byte, ping, pong string) *reader {
	ws.SetReadLimit(1 << 20)
	r := &reader{ws: ws, frames: make(chan message, 16), shows: map[string]string{}}
	go func() {
		defer close(r.frames)
		for r.err = ws.Write(ctx, websocket.MessageText, subscribe); r.err == nil; {
			var frame message
			switch frame, r.err = read(); {
			case r.err != nil:
			case string(frame.text) == ping:
				r.err = ws.Write(ctx, websocket.MessageText, []byte(pong))
			default:
				r.frames <- frame
			}
		}
	}()
	return r
}

func (r *reader) close() {
	_ = r.ws.CloseNow() // the socket may have ended already
	for range r.frames {
	}
}

// await applies frames until the page is as wanted and no frame has arrived for the quiet time. It returns their bytes, with the
// headers of the WebSocket protocol.
func (r *reader) await(wanted func(shows map[string]string) bool, quiet time.Duration) (size int, err error) {
	for {
		done, wait := r.current && wanted(r.shows), patience
		if done {
			if wait = quiet; quiet == 0 {
				return size, nil
			}
		}
		select {
		case frame, open := <-r.frames:
			if !open {
				return 0, r.err
			}
			size += frame.size
			if err := r.apply(frame.text); err != nil {
				return 0, fmt.Errorf("apply %.200s: %w", frame.text, err)
			}
		case <-time.After(wait):
			if !done {
				return 0, fmt.Errorf("after %v the page still shows %.300q", wait, r.shows)
			}
			return size, nil
		}
	}
}

// scopeOf loads a page and returns the token of its first scope.
func scopeOf(client *http.Client, url string) (string, error) {
	answer, err := client.Get(url)
	if err != nil {
		return "", err
	}
	defer func() { _ = answer.Body.Close() }()
	text, err := io.ReadAll(answer.Body)
	if err != nil {
		return "", err
	}
	token := scopeToken.FindSubmatch(text)
	if token == nil {
		return "", fmt.Errorf("%s has status %d and shows no scope", url, answer.StatusCode)
	}
	return string(token[1]), nil
}

// subscribeLockstep returns the subscribe of a browser that asks for all HTML of a scope. Without differences, it asks for no
// compression either.
func subscribeLockstep(token string, differences bool) ([]byte, error) {
	return json.Marshal(wire.Command{Type: "sub", Number: 1, Lists: true, Diffs: differences, Items: differences, Deflate: differences,
		Scopes: []wire.Subscribe{{Scope: "s1", Token: token}}})
}

// readLockstep follows a scope of the site at addr, with the cookies of a client.
func readLockstep(ctx context.Context, client *http.Client, addr, token string, differences bool) (*reader, error) {
	subscribe, err := subscribeLockstep(token, differences)
	if err != nil {
		return nil, err
	}
	options := &websocket.DialOptions{HTTPClient: client, Subprotocols: []string{wire.Subprotocol}, HTTPHeader: http.Header{"Origin": {"http://" + addr}}}
	ws, _, err := websocket.Dial(ctx, "ws://"+addr+"/lockstep/socket", options)
	if err != nil {
		return nil, err
	}
	read := func() (message, error) {
		kind, data, err := ws.Read(ctx)
		m := message{data, len(unmasked(data))}
		if err == nil && kind == websocket.MessageBinary {
			m.text, err = io.ReadAll(flate.NewReader(bytes.NewReader(data)))
		}
		return m, err
	}
	r := startReader(ctx, ws, read, subscribe, `{"t":"ping"}`, `{"t":"pong"}`)
	texts, lists := delta.Receiver{}, delta.Lists{}
	r.apply = func(frame []byte) error {
		frame, err := lists.Expand(frame) // which verifies the checksums
		if err != nil {
			return err
		}
		if delta.IsFrame(frame) {
			u, err := texts.Apply(frame) // which verifies the checksum
			r.shows[u.Target] = u.HTML
			return err
		}
		var f wire.Frame
		if err := json.Unmarshal(frame, &f); err != nil {
			return err
		}
		switch f.Type {
		case "ok":
			r.current = true
			for _, p := range f.Fragments {
				r.shows[p.Target] = p.HTML
			}
		case "f":
			r.shows[f.Target], texts[f.Target] = f.HTML, delta.Update{Target: f.Target, HTML: f.HTML}
		case "l":
			delete(texts, f.Target)
			for _, c := range f.Changes {
				if c.HTML != nil {
					r.shows[f.Target+" "+c.Item] = *c.HTML
				}
			}
		case "no":
			if !f.Retry {
				return fmt.Errorf("refused: %s", f.Reason)
			}
			time.Sleep(time.Duration(f.After) * time.Millisecond)
			return r.ws.Write(ctx, websocket.MessageText, subscribe)
		}
		return nil
	}
	return r, nil
}

// countedConn counts the bytes that are read from a connection.
type countedConn struct {
	net.Conn
	bytes atomic.Int64
}

func (c *countedConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.bytes.Add(int64(n))
	return n, err
}

// readCentrifuge follows a channel, whose publications are the HTML of one target. With differences, it also offers permessage-deflate.
// The WebSocket library hides the compressed size of a frame, so the reader counts the bytes of the connection. That is exact while only
// one frame is on its way.
func readCentrifuge(ctx context.Context, addr, channel string, differences bool) (*reader, error) {
	conn := &countedConn{}
	dial := func(ctx context.Context, network, addr string) (_ net.Conn, err error) {
		conn.Conn, err = new(net.Dialer).DialContext(ctx, network, addr)
		return conn, err
	}
	options := &websocket.DialOptions{HTTPClient: &http.Client{Transport: &http.Transport{DialContext: dial}}}
	if differences {
		options.CompressionMode = websocket.CompressionContextTakeover // as browsers offer it
	}
	ws, _, err := websocket.Dial(ctx, "ws://"+addr+"/connection/websocket", options)
	if err != nil {
		return nil, err
	}
	conn.bytes.Store(0) // the answer to the upgrade
	read := func() (message, error) {
		_, text, err := ws.Read(ctx)
		return message{text, int(conn.bytes.Swap(0))}, err
	}
	r := startReader(ctx, ws, read, subscribeCentrifuge(channel, differences), "{}", "{}")
	var data []byte // of the last publication
	r.apply = func(frame []byte) error {
		for line := range bytes.Lines(frame) {
			var reply struct {
				Error, Subscribe json.RawMessage
				Push             *struct {
					Pub struct {
						Data  string
						Delta bool
					}
				}
			}
			if err := json.Unmarshal(line, &reply); err != nil {
				return err
			}
			if reply.Error != nil {
				return fmt.Errorf("refused: %s", reply.Error)
			}
			if r.current = r.current || reply.Subscribe != nil; reply.Push == nil {
				continue
			}
			next := []byte(reply.Push.Pub.Data)
			if reply.Push.Pub.Delta {
				var err error
				if next, err = fdelta.Apply(data, next); err != nil { // which verifies the checksum
					return err
				}
			}
			data = next
			html := string(data)
			if differences { // with deltas, the JSON of a publication is inside a string
				if err := json.Unmarshal(data, &html); err != nil {
					return err
				}
			}
			r.shows[channel] = html
		}
		return nil
	}
	return r, nil
}

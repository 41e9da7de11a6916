package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/centrifugal/fdelta"
	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// reader is an open page that applies every frame and counts its bytes. The crowd of the other measures only counts frames.
type reader struct {
	ws      *websocket.Conn
	frames  chan []byte // without heartbeats; closed when the socket has ended
	err     error       // why frames was closed
	apply   func(frame []byte) error
	current bool              // the subscribe was answered
	shows   map[string]string // the last HTML of each target, and of each item that a list has changed
}

// dialReader opens a socket and sends a subscribe. The reader answers each ping with a pong until it is closed.
func dialReader(ctx context.Context, url string, options *websocket.DialOptions, subscribe []byte, ping, pong string) (*reader, error) {
	ws, _, err := websocket.Dial(ctx, url, options)
	if err != nil {
		return nil, err
	}
	ws.SetReadLimit(1 << 20)
	r := &reader{ws: ws, frames: make(chan []byte, 16), shows: map[string]string{}}
	go func() {
		defer close(r.frames)
		for r.err = ws.Write(ctx, websocket.MessageText, subscribe); r.err == nil; {
			var frame []byte
			switch _, frame, r.err = ws.Read(ctx); {
			case r.err != nil:
			case string(frame) == ping:
				r.err = ws.Write(ctx, websocket.MessageText, []byte(pong))
			default:
				r.frames <- frame
			}
		}
	}()
	return r, nil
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
			size += len(unmasked(frame))
			if err := r.apply(frame); err != nil {
				return 0, fmt.Errorf("apply %.200s: %w", frame, err)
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

// subscribeLockstep returns the subscribe of a browser that asks for all HTML of a scope.
func subscribeLockstep(token string, differences bool) ([]byte, error) {
	return json.Marshal(wire.Command{Type: "sub", Number: 1, Lists: true, Diffs: differences, Items: differences,
		Scopes: []wire.Subscribe{{Scope: "s1", Token: token}}})
}

// readLockstep follows a scope of the site at addr, with the cookies of a client.
func readLockstep(ctx context.Context, client *http.Client, addr, token string, differences bool) (*reader, error) {
	subscribe, err := subscribeLockstep(token, differences)
	if err != nil {
		return nil, err
	}
	options := &websocket.DialOptions{HTTPClient: client, Subprotocols: []string{wire.Subprotocol}, HTTPHeader: http.Header{"Origin": {"http://" + addr}}}
	r, err := dialReader(ctx, "ws://"+addr+"/lockstep/socket", options, subscribe, `{"t":"ping"}`, `{"t":"pong"}`)
	if err != nil {
		return nil, err
	}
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

// readCentrifuge follows a channel, whose publications are the HTML of one target.
func readCentrifuge(ctx context.Context, addr, channel string, differences bool) (*reader, error) {
	r, err := dialReader(ctx, "ws://"+addr+"/connection/websocket", nil, subscribeCentrifuge(channel, differences), "{}", "{}")
	if err != nil {
		return nil, err
	}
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

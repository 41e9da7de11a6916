package webtest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/internal/wire"
)

var protocols = []string{wire.Subprotocol, wire.AnyVersion}

// dial opens a connection for the client.
func (p *Page) dial(c *client) (transport, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !has(p.root(), statusAttr) {
		p.showStatus("connecting")
	}
	origin := http.Header{"Origin": {p.address.Scheme + "://" + p.address.Host}}
	if p.polls {
		return newPoll(c, p.base.JoinPath("poll").String(), origin), nil
	}
	address := p.base.JoinPath("socket").String()
	p.mu.Unlock()
	defer p.mu.Lock()
	ws, response, err := websocket.Dial(c.ctx, address, &websocket.DialOptions{HTTPClient: p.visitor.direct, HTTPHeader: origin, Subprotocols: protocols})
	if response != nil && mustSignIn(response.StatusCode) {
		return nil, errDenied
	}
	if err != nil {
		return nil, err
	}
	ws.SetReadLimit(-1)
	return socket{ws}, nil
}

// mustSignIn reports whether a status means that the application wants the visitor to sign in.
func mustSignIn(status int) bool {
	return status == http.StatusUnauthorized || status == http.StatusForbidden || status >= 300 && status < 400
}

// socket is a WebSocket.
type socket struct{ ws *websocket.Conn }

func (s socket) read() ([]byte, error) {
	_, text, err := s.ws.Read(context.Background())
	return text, err
}

func (s socket) write(frame []byte) error {
	return s.ws.Write(context.Background(), websocket.MessageText, frame)
}

func (s socket) cut() { s.ws.CloseNow() }

// poll carries frames by long polling. Each request repeats the subscribes of the page.
type poll struct {
	client  *client
	address string
	header  http.Header
	ctx     context.Context
	end     context.CancelFunc
	answer  pollAnswer       // its frames that were not read yet
	numbers map[string]int64 // of the subscribes that it answers, by scope

	mu      sync.Mutex
	newest  int64              // number of the newest subscribe that was sent
	changed context.CancelFunc // ends the pause or request that runs, because there is a newer command
	doing   []wire.Command     // "do" and "sync" frames, until a request with them was answered
}

// pollWait is how long the server waits for news. Over HTTP/1.1 browsers use this short time, because the tabs of a site share a few
// connections.
const pollWait = 3 * time.Second

func newPoll(c *client, address string, header http.Header) *poll {
	t := &poll{client: c, address: address, header: header.Clone(), changed: func() {}}
	t.header.Set("Content-Type", "application/json")
	t.ctx, t.end = context.WithCancel(c.ctx)
	return t
}

func (t *poll) cut() { t.end() }

// write implements transport. The next request has the command's effect.
func (t *poll) write(text []byte) error {
	command, err := wire.ParseCommand(text)
	if err != nil {
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	isSentOnce := command.Type == "do" || command.Type == "sync"
	if isSentOnce {
		t.doing = append(t.doing, command)
	}
	if isSentOnce || command.Number > t.newest {
		t.changed()
	}
	return nil
}

func (t *poll) read() ([]byte, error) {
	for len(t.answer.Frames) == 0 {
		if end := t.answer.Close; end != nil {
			return nil, websocket.CloseError{Code: websocket.StatusCode(end.Code), Reason: end.Reason}
		}
		t.client.noteVersions(t.answer.Versions, t.numbers)
		if err := t.request(); err != nil {
			return nil, err
		}
	}
	text := t.answer.Frames[0]
	t.answer.Frames = t.answer.Frames[1:]
	return text, nil
}

// request sends a poll after the pause that the server wants. If the page subscribes something meanwhile, there is no answer.
func (t *poll) request() error {
	pause := time.Duration(t.answer.Pause) * time.Millisecond
	t.answer = pollAnswer{}
	ctx, cancel := context.WithCancel(t.ctx)
	defer cancel()
	t.mu.Lock()
	t.changed = cancel
	t.mu.Unlock()
	select {
	case <-time.After(pause):
	case <-ctx.Done():
		return t.ctx.Err()
	}
	commands, numbers, wait := t.client.subscribes()
	t.numbers = numbers
	t.mu.Lock()
	for _, number := range t.numbers {
		t.newest = max(t.newest, number)
	}
	reported := len(t.doing)
	if reported > 0 {
		commands, wait = append(commands, t.doing...), 0
	}
	t.mu.Unlock()
	answer, err := t.post(ctx, map[string]any{"protocol": protocols, "wait": wait.Milliseconds(), "commands": commands})
	if ctx.Err() != nil {
		return t.ctx.Err()
	}
	t.answer = answer
	t.mu.Lock()
	defer t.mu.Unlock()
	t.doing = t.doing[reported:]
	return err
}

type pollClose struct {
	Code   int    `json:"code"`
	Reason string `json:"reason"`
}

type pollAnswer struct {
	Frames   []json.RawMessage `json:"frames"`
	Versions map[string]string `json:"versions"`
	Pause    int64             `json:"pause"`
	Close    *pollClose        `json:"close"`
}

func (t *poll) post(ctx context.Context, body any) (answer pollAnswer, err error) {
	text, err := json.Marshal(body)
	if err != nil {
		return answer, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, t.address, bytes.NewReader(text))
	if err != nil {
		return answer, err
	}
	r.Header = t.header.Clone()
	response, err := t.client.page.visitor.direct.Do(r)
	if err != nil {
		return answer, err
	}
	defer response.Body.Close()
	if text, err = io.ReadAll(response.Body); err != nil {
		return answer, err
	}
	switch {
	case mustSignIn(response.StatusCode):
		return answer, errDenied
	case response.StatusCode != http.StatusOK:
		return answer, fmt.Errorf("a poll was answered with %s", response.Status)
	case t.client.losesAnswer():
		return answer, errors.New("the answer was lost")
	}
	return answer, json.Unmarshal(text, &answer)
}

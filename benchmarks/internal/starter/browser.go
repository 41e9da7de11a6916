package starter

import (
	"bytes"
	"compress/flate"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"

	"github.com/lockstep-go/lockstep/internal/wire"
)

var scopeAttributes = regexp.MustCompile(`data-ls-scope="([^"]+)"(?:[^>]* data-ls-version="([^"]*)")?[^>]*`)

// Browser sends the requests of one visitor. It runs no scripts, and applies no updates.
type Browser struct {
	Site   string       // a URL
	Client *http.Client // has the cookies
}

// Register creates an account with the application's forms, and returns a browser that is signed in.
func (a *Application) Register(ctx context.Context, email string) (Browser, error) {
	jar, err := cookiejar.New(nil)
	if err != nil {
		return Browser{}, err
	}
	b := Browser{Site: a.Site, Client: &http.Client{Jar: jar}}
	if err := b.Post(ctx, "/register", fmt.Sprintf(`{"email": %q}`, email)); err != nil {
		return Browser{}, err
	}
	select {
	case link := <-a.Links:
		if _, err := b.Get(ctx, link); err != nil {
			return Browser{}, err
		}
	case <-time.After(Patience):
		return Browser{}, errors.New("the application has printed no e-mail")
	}
	return b, b.Post(ctx, "/password", fmt.Sprintf(`{"email": %q, "name": "Ada", "password": "correct horse battery"}`, email))
}

// Get returns the body of a successful response to a request without cookies.
func Get(ctx context.Context, address string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, Patience)
	defer cancel()
	return Browser{Site: address, Client: http.DefaultClient}.Get(ctx, "")
}

// Get returns the body of a successful response.
func (b Browser) Get(ctx context.Context, path string) ([]byte, error) {
	return b.fetch(ctx, http.MethodGet, path, "")
}

// Post submits a form as JSON.
func (b Browser) Post(ctx context.Context, path, json string) error {
	_, err := b.fetch(ctx, http.MethodPost, path, json)
	return err
}

func (b Browser) fetch(ctx context.Context, method, path, json string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, method, b.Site+path, strings.NewReader(json))
	if err != nil {
		return nil, err
	}
	if json != "" {
		request.Header.Set("Content-Type", "application/json")
	}
	response, err := b.Client.Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }() // ReadAll reports the errors
	if response.StatusCode >= http.StatusBadRequest {
		return nil, fmt.Errorf("%s %s: %s", method, request.URL.Path, response.Status)
	}
	return io.ReadAll(response.Body)
}

// Load loads a page, and returns its scopes with their versions. It leaves out those that wait until they are visible, as in a closed menu.
func (b Browser) Load(ctx context.Context, path string) ([]wire.Subscribe, error) {
	html, err := b.Get(ctx, path)
	if err != nil {
		return nil, err
	}
	var scopes []wire.Subscribe
	for i, found := range scopeAttributes.FindAllSubmatch(html, -1) {
		if !bytes.Contains(found[0], []byte(`data-ls-lazy="visible"`)) {
			scopes = append(scopes, wire.Subscribe{Scope: fmt.Sprint("s", i), Token: string(found[1]), Version: string(found[2])})
		}
	}
	if len(scopes) == 0 {
		return nil, fmt.Errorf("%s is not live", path)
	}
	return scopes, nil
}

// Socket is the connection of an open page.
type Socket struct {
	conn *websocket.Conn
}

// Connect opens a socket and sends its first command. ctx limits only that. The caller closes the socket.
func (b Browser) Connect(ctx context.Context, subscribe wire.Command) (*Socket, error) {
	options := &websocket.DialOptions{HTTPClient: b.Client, Subprotocols: []string{wire.Subprotocol}, HTTPHeader: http.Header{"Origin": {b.Site}}}
	conn, _, err := websocket.Dial(ctx, b.Site+"/lockstep/socket", options)
	if err != nil {
		return nil, err
	}
	conn.SetReadLimit(-1)
	s := &Socket{conn}
	if err := wsjson.Write(ctx, conn, subscribe); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// Next answers pings, and returns the next other frame.
func (s *Socket) Next(ctx context.Context) (Frame, error) {
	for {
		kind, data, err := s.conn.Read(ctx)
		if err != nil || string(data) != `{"t":"ping"}` {
			return Frame{Data: data, IsCompressed: kind == websocket.MessageBinary}, err
		}
		if err := s.conn.Write(ctx, websocket.MessageText, []byte(`{"t":"pong"}`)); err != nil {
			return Frame{}, err
		}
	}
}

// Close closes the connection without a handshake. It may be called during Next, and more than once.
func (s *Socket) Close() {
	_ = s.conn.CloseNow() // it may have failed already
}

// Frame is a message of the server. It is compressed only if the subscribe has asked for that.
type Frame struct {
	Data         []byte
	IsCompressed bool
}

var inflaters = sync.Pool{New: func() any { return flate.NewReader(nil) }}

// Text returns the JSON of the frame.
func (f Frame) Text() ([]byte, error) {
	if !f.IsCompressed {
		return f.Data, nil
	}
	inflater := inflaters.Get().(io.Reader)
	defer inflaters.Put(inflater)
	if err := inflater.(flate.Resetter).Reset(bytes.NewReader(f.Data), nil); err != nil {
		return nil, err
	}
	return io.ReadAll(inflater)
}

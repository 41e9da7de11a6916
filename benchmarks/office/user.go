package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"

	"github.com/lockstep-go/lockstep/realtime/wire"
)

// patience limits each wait for the application.
const patience = time.Minute

var scopeToken = regexp.MustCompile(`data-ls-scope="([^"]+)"`)

// user is a browser that is signed in.
type user struct {
	site   string
	client *http.Client
	fail   context.CancelCauseFunc // is called if a page loses its connection
}

// register creates an account with the application's forms.
func register(ctx context.Context, a *application, fail context.CancelCauseFunc) (*user, error) {
	jar, err := cookiejar.New(nil)
	if err != nil {
		return nil, err
	}
	u := &user{site: a.site, client: &http.Client{Jar: jar}, fail: fail}
	if err := u.post(ctx, "/register", `{"email": "ada@example.com"}`); err != nil {
		return nil, err
	}
	select {
	case link := <-a.links:
		if _, err := u.get(ctx, link); err != nil {
			return nil, err
		}
	case <-time.After(patience):
		return nil, errors.New("the application has printed no e-mail")
	}
	return u, u.post(ctx, "/password", `{"email": "ada@example.com", "name": "Ada", "password": "correct horse battery"}`)
}

func (u *user) get(ctx context.Context, path string) ([]byte, error) {
	return fetch(ctx, u.client, http.MethodGet, u.site+path, "")
}

func (u *user) post(ctx context.Context, path, json string) error {
	_, err := fetch(ctx, u.client, http.MethodPost, u.site+path, json)
	return err
}

// fetch returns the body of a successful response.
func fetch(ctx context.Context, client *http.Client, method, address, json string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, method, address, strings.NewReader(json))
	if err != nil {
		return nil, err
	}
	if json != "" {
		request.Header.Set("Content-Type", "application/json")
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }() // ReadAll reports the errors
	if response.StatusCode >= http.StatusBadRequest {
		return nil, fmt.Errorf("%s %s: %s", method, request.URL.Path, response.Status)
	}
	return io.ReadAll(response.Body)
}

// page is an open page. It receives updates, and does not apply them.
type page struct {
	awaited atomic.Pointer[string] // a text of a future frame, or nil
	arrived chan struct{}
}

// open loads a list and follows it until ctx ends. It returns when the socket has delivered the list.
func (u *user) open(ctx context.Context, path string) (*page, error) {
	html, err := u.get(ctx, path)
	if err != nil {
		return nil, err
	}
	subscribe := wire.Command{Type: "sub", Number: 1, Lists: true}
	for i, found := range scopeToken.FindAllSubmatch(html, -1) {
		subscribe.Scopes = append(subscribe.Scopes, wire.Subscribe{Scope: fmt.Sprint("s", i), Token: string(found[1])})
	}
	if len(subscribe.Scopes) == 0 {
		return nil, fmt.Errorf("%s is not live", path)
	}
	p := &page{arrived: make(chan struct{}, 1)}
	p.awaited.Store(new("tbody"))
	go func() { u.fail(fmt.Errorf("follow %s: %w", path, p.follow(ctx, u, subscribe))) }()
	return p, p.wait(ctx)
}

// follow reads frames until the connection ends.
func (p *page) follow(ctx context.Context, u *user, subscribe wire.Command) error {
	options := &websocket.DialOptions{HTTPClient: u.client, Subprotocols: []string{wire.Subprotocol}, HTTPHeader: http.Header{"Origin": {u.site}}}
	socket, _, err := websocket.Dial(ctx, u.site+"/lockstep/socket", options)
	if err != nil {
		return err
	}
	defer func() { _ = socket.CloseNow() }() // it has failed already
	socket.SetReadLimit(-1)
	for err = wsjson.Write(ctx, socket, subscribe); err == nil; {
		var frame []byte
		if _, frame, err = socket.Read(ctx); string(frame) == `{"t":"ping"}` {
			err = wsjson.Write(ctx, socket, wire.Command{Type: "pong"})
		}
		if text := p.awaited.Load(); text != nil && bytes.Contains(frame, []byte(*text)) {
			p.awaited.Store(nil)
			p.arrived <- struct{}{}
		}
	}
	return err
}

// wait returns when the awaited text has arrived.
func (p *page) wait(ctx context.Context) error {
	select {
	case <-p.arrived:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(patience):
		return errors.New("a page has not received its rows")
	}
}

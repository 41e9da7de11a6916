package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// user is a browser that is signed in.
type user struct {
	starter.Browser
	fail context.CancelCauseFunc // is called if a page loses its connection
}

// register creates an account with the application's forms.
func register(ctx context.Context, a *starter.Application, fail context.CancelCauseFunc) (*user, error) {
	jar, err := cookiejar.New(nil)
	if err != nil {
		return nil, err
	}
	u := &user{Browser: starter.Browser{Site: a.Site, Client: &http.Client{Jar: jar}}, fail: fail}
	if err := u.Post(ctx, "/register", `{"email": "ada@example.com"}`); err != nil {
		return nil, err
	}
	select {
	case link := <-a.Links:
		if _, err := u.Get(ctx, link); err != nil {
			return nil, err
		}
	case <-time.After(starter.Patience):
		return nil, errors.New("the application has printed no e-mail")
	}
	return u, u.Post(ctx, "/password", `{"email": "ada@example.com", "name": "Ada", "password": "correct horse battery"}`)
}

// page is an open page. It receives updates, and does not apply them.
type page struct {
	awaited atomic.Pointer[string] // a text of a future frame, or nil
	arrived chan struct{}
}

// open loads a list and follows it until ctx ends. It returns when the socket has delivered the list.
func (u *user) open(ctx context.Context, path string) (*page, error) {
	scopes, err := u.Load(ctx, path)
	if err != nil {
		return nil, err
	}
	for i := range scopes {
		scopes[i].Version = "" // so the answer has the HTML
	}
	subscribe := wire.Command{Type: "sub", Number: 1, Lists: true, Scopes: scopes}
	p := &page{arrived: make(chan struct{}, 1)}
	p.awaited.Store(new("tbody"))
	go func() { u.fail(fmt.Errorf("follow %s: %w", path, p.follow(ctx, u, subscribe))) }()
	return p, p.wait(ctx)
}

// follow reads frames until the connection ends.
func (p *page) follow(ctx context.Context, u *user, subscribe wire.Command) error {
	socket, err := u.Connect(ctx, subscribe)
	if err != nil {
		return err
	}
	defer socket.Close()
	for {
		frame, err := socket.Next(ctx)
		if err != nil {
			return err
		}
		if text := p.awaited.Load(); text != nil && bytes.Contains(frame.Data, []byte(*text)) {
			p.awaited.Store(nil)
			p.arrived <- struct{}{}
		}
	}
}

// wait returns when the awaited text has arrived.
func (p *page) wait(ctx context.Context) error {
	select {
	case <-p.arrived:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	case <-time.After(starter.Patience):
		return errors.New("a page has not received its rows")
	}
}

package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// loaders is the number of pages that open at once.
const loaders = 4

var (
	acceptance = []byte(`{"t":"ok"`)
	refusal    = []byte(`{"t":"no"`)
	renewal    = []byte(`{"t":"renew"}`)
)

// pages are the open pages of all teams. A page renews its socket when the server asks for that. If it loses its connection or a scope in
// another way, it stays closed.
type pages struct {
	sites     []string // of the processes
	cookie    string   // the name of the session's cookie
	transport *http.Transport

	opened, lost atomic.Int64
}

// openAll opens the pages of the teams, and follows them until ctx ends.
func (p *pages) openAll(ctx context.Context, teams []*team) error {
	p.transport = &http.Transport{MaxIdleConnsPerHost: loaders, DisableCompression: true}
	defer p.transport.CloseIdleConnections()
	var next atomic.Int64
	results := make(chan error, loaders)
	for range loaders {
		go func() {
			var err error
			for i := int(next.Add(1)) - 1; i < len(teams) && err == nil; i = int(next.Add(1)) - 1 {
				err = p.openTeam(ctx, teams[i], i)
			}
			results <- err
		}()
	}
	limit := time.After(starter.Patience + time.Duration(len(teams))*200*time.Millisecond)
	for range loaders {
		select {
		case err := <-results:
			if err != nil {
				return fmt.Errorf("after %d pages: %w", p.opened.Load(), err)
			}
		case <-limit:
			return fmt.Errorf("only %d of %d pages have opened in time", p.opened.Load(), len(teams)*pagesPerTeam)
		}
	}
	return nil
}

// openTeam opens three lists, and in every second team a dialog. The first list shows the newest rows, and is timed.
func (p *pages) openTeam(ctx context.Context, t *team, number int) error {
	queries := [pagesPerTeam]string{"", "?status=todo", "?sort=title"}
	if number%2 == 0 {
		queries[1] += "&edit=" + t.rowID(rowsPerTeam/2)
	}
	for i, query := range queries {
		path := "/teams/" + t.id + "/tasks" + query
		opened, err := p.open(ctx, p.sites[(number/2+i)%len(p.sites)], path, t.sessions[i])
		if err != nil {
			return fmt.Errorf("open %s: %w", path, err)
		}
		timed := &t.watch
		if i > 0 {
			timed = &watch{}
		}
		p.opened.Add(1)
		go func() {
			err := opened.follow(ctx, timed)
			if ctx.Err() == nil && p.lost.Add(1) == 1 {
				fmt.Fprintln(os.Stderr, "the first page is lost:", err)
			}
		}()
	}
	return nil
}

// open loads a page and subscribes as a browser does. It returns when the application has accepted all scopes.
func (p *pages) open(ctx context.Context, site, path, session string) (*page, error) {
	ctx, cancel := context.WithTimeout(ctx, starter.Patience)
	defer cancel()
	browser := starter.Browser{Site: site, Client: &http.Client{Transport: withCookie{p.transport, p.cookie + "=" + session}}}
	scopes, err := browser.Load(ctx, path)
	if err != nil {
		return nil, err
	}
	opened := &page{browser: browser, scopes: scopes}
	if err := opened.connect(ctx); err != nil {
		return nil, err
	}
	if err := awaitAnswers(ctx, opened.socket, len(scopes)); err != nil {
		opened.socket.Close()
		return nil, err
	}
	return opened, nil
}

// page is one open page.
type page struct {
	browser starter.Browser
	scopes  []wire.Subscribe
	socket  *starter.Socket
}

func (p *page) connect(ctx context.Context) (err error) {
	p.socket, err = p.browser.Connect(ctx, wire.Command{Type: "sub", Number: 1, Lists: true, Diffs: true, Items: true, Deflate: true, Scopes: p.scopes})
	return err
}

func awaitAnswers(ctx context.Context, socket *starter.Socket, count int) error {
	for count > 0 {
		frame, err := socket.Next(ctx)
		if err != nil {
			return err
		}
		text, err := frame.Text()
		switch {
		case err != nil:
			return err
		case bytes.HasPrefix(text, refusal):
			return fmt.Errorf("a scope is refused: %s", text)
		case bytes.HasPrefix(text, acceptance):
			count--
		}
	}
	return nil
}

// follow reads frames, on one socket after the other, until a scope ends or a socket ends without a renewal.
func (p *page) follow(ctx context.Context, w *watch) error {
	for {
		isRenewal, err := p.read(ctx, w)
		if !isRenewal || websocket.CloseStatus(err) != websocket.StatusServiceRestart {
			return err
		}
		if err := p.connect(ctx); err != nil {
			return fmt.Errorf("renew the socket: %w", err)
		}
	}
}

// read reads frames until the socket or a scope ends, and reports whether the server has announced a renewal. It inflates a frame only
// while the page awaits a write.
func (p *page) read(ctx context.Context, w *watch) (isRenewal bool, err error) {
	defer p.socket.Close()
	for {
		frame, err := p.socket.Next(ctx)
		switch {
		case err != nil:
			return isRenewal, err
		case frame.IsCompressed:
		case bytes.HasPrefix(frame.Data, refusal):
			return false, fmt.Errorf("a scope has ended: %s", frame.Data)
		case bytes.Equal(frame.Data, renewal):
			isRenewal = true
		case isRenewal && bytes.HasPrefix(frame.Data, acceptance):
			err = p.noteVersion(frame.Data)
		}
		if err := cmp.Or(err, w.receive(frame)); err != nil {
			return false, err
		}
	}
}

// noteVersion keeps the version of an "ok" frame for the next subscribe.
func (p *page) noteVersion(text []byte) error {
	var f wire.Frame
	if err := json.Unmarshal(text, &f); err != nil {
		return err
	}
	for i, s := range p.scopes {
		if s.Scope == f.Scope {
			p.scopes[i].Version = f.Version
		}
	}
	return nil
}

// withCookie sends the requests of one member over the connections that all members share.
type withCookie struct {
	transport http.RoundTripper
	cookie    string
}

func (c withCookie) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Cookie", c.cookie)
	return c.transport.RoundTrip(r)
}

// watch times the writes that one page must show. Each of them is either in pending or in delays.
type watch struct {
	mu      sync.Mutex
	pending []timedWrite // the oldest first
	delays  []time.Duration
}

type timedWrite struct {
	row   int
	mark  []byte
	began time.Time
}

// await begins to time a write of a random title. It looks for the middle of the title, because a difference leaves out the first and last
// letters if the page happens to have them.
func (w *watch) await(row int, title string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.pending = append(w.pending, timedWrite{row: row, mark: []byte(title[8:18]), began: time.Now()})
}

// receive ends the writes that a frame shows, and the earlier writes of their rows, which the page may have skipped.
func (w *watch) receive(frame starter.Frame) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.pending) == 0 {
		return nil
	}
	now := time.Now()
	text, err := frame.Text()
	if err != nil {
		return err
	}
	var shownRows []int
	for i := len(w.pending) - 1; i >= 0; i-- {
		if write := w.pending[i]; slices.Contains(shownRows, write.row) || bytes.Contains(text, write.mark) {
			shownRows = append(shownRows, write.row)
			w.delays = append(w.delays, now.Sub(write.began))
			w.pending = slices.Delete(w.pending, i, i+1)
		}
	}
	return nil
}

// arrivals returns the sorted delays of the timed writes that have arrived, and the number of the others.
func arrivals(teams []*team) (delays []time.Duration, missing int) {
	for _, t := range teams {
		t.watch.mu.Lock()
		delays = append(delays, t.watch.delays...)
		missing += len(t.watch.pending)
		t.watch.mu.Unlock()
	}
	slices.Sort(delays)
	return delays, missing
}

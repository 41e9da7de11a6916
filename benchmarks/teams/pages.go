package main

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// loaders is the number of pages that open at once.
const loaders = 4

var (
	acceptance = []byte(`{"t":"ok"`)
	refusal    = []byte(`{"t":"no"`)
)

// pages are the open pages of all teams. A page that loses its connection or a scope stays closed.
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
		socket, err := p.open(ctx, p.sites[(number/2+i)%len(p.sites)], path, t.sessions[i])
		if err != nil {
			return fmt.Errorf("open %s: %w", path, err)
		}
		timed := &t.watch
		if i > 0 {
			timed = &watch{}
		}
		p.opened.Add(1)
		go func() {
			defer socket.Close()
			err := follow(ctx, socket, timed)
			if ctx.Err() == nil && p.lost.Add(1) == 1 {
				fmt.Fprintln(os.Stderr, "the first page is lost:", err)
			}
		}()
	}
	return nil
}

// open loads a page and subscribes as a browser does. It returns when the application has accepted all scopes.
func (p *pages) open(ctx context.Context, site, path, session string) (*starter.Socket, error) {
	ctx, cancel := context.WithTimeout(ctx, starter.Patience)
	defer cancel()
	browser := starter.Browser{Site: site, Client: &http.Client{Transport: withCookie{p.transport, p.cookie + "=" + session}}}
	scopes, err := browser.Load(ctx, path)
	if err != nil {
		return nil, err
	}
	socket, err := browser.Connect(ctx, wire.Command{Type: "sub", Number: 1, Lists: true, Diffs: true, Items: true, Deflate: true, Scopes: scopes})
	if err != nil {
		return nil, err
	}
	if err := awaitAnswers(ctx, socket, len(scopes)); err != nil {
		socket.Close()
		return nil, err
	}
	return socket, nil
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

// follow reads frames until the connection or a scope ends. It inflates a frame only while the page awaits a write.
func follow(ctx context.Context, socket *starter.Socket, w *watch) error {
	for {
		frame, err := socket.Next(ctx)
		if err != nil {
			return err
		}
		if !frame.IsCompressed && bytes.HasPrefix(frame.Data, refusal) {
			return fmt.Errorf("a scope has ended: %s", frame.Data)
		}
		if err := w.receive(frame); err != nil {
			return err
		}
	}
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

package hub_test

import (
	"bytes"
	"compress/flate"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

var testKey = []byte("0123456789abcdef0123456789abcdef")

func sealer() *wire.Sealer { return must(wire.NewSealer([][]byte{testKey}, 0)) }

// testHub is a hub that serves over pipes, so that it works in a synctest bubble.
type testHub struct {
	t      testing.TB
	w      *testApp
	hub    *hub.Hub
	sealer *wire.Sealer
	dial   func(ctx context.Context, network, addr string) (net.Conn, error)
	stop   func() error // ends Run and returns its error
	log    *logged
}

// logged collects what the hub logs.
type logged struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *logged) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *logged) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

func (l *logged) count(text string) int { return strings.Count(l.String(), text) }

func config(w *testApp, log *logged) hub.Config {
	return hub.Config{
		Renew:  30 * time.Minute, // the pages of these tests do not reconnect
		Source: w, Renderer: w, Sealer: sealer(), Build: "build-1",
		Identify: func(r *http.Request) realtime.Identity {
			return realtime.Identity{Principal: r.Header.Get("X-User"), Session: r.Header.Get("X-Session")}
		},
		Logger: slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug})),
	}
}

// signedIn puts the viewer into the context, as an application's middleware does.
func signedIn(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), viewerKey{}, r.Header.Get("X-User"))))
	})
}

// open runs a hub over pipes until the test ends.
func open(t testing.TB, w *testApp, set ...func(*hub.Config)) *testHub {
	t.Helper()
	h := &testHub{t: t, w: w, log: &logged{}}
	c := config(w, h.log)
	for _, f := range set {
		f(&c)
	}
	h.sealer = c.Sealer
	h.hub = must(hub.New(c))
	ctx, cancel := context.WithCancel(context.Background())
	ran := make(chan error, 1)
	go func() { ran <- h.hub.Run(ctx) }()
	h.stop = sync.OnceValue(func() error { cancel(); return <-ran })
	routes := http.NewServeMux()
	routes.Handle("/", h.hub)
	routes.Handle("/poll", h.hub.PollHandler())
	h.dial = serve(t, signedIn(routes))
	h.waitUntilServing()
	t.Cleanup(func() {
		if err := h.stop(); err != nil {
			t.Errorf("Run returned %v", err)
		}
	})
	return h
}

// waitUntilServing asks with HEAD, because a socket would count against the hub's limits until the hub notices that it was closed.
func (h *testHub) waitUntilServing() {
	for {
		answer := httptest.NewRecorder()
		h.hub.PollHandler().ServeHTTP(answer, httptest.NewRequest(http.MethodHead, "/poll", nil))
		if answer.Code == http.StatusNoContent {
			return
		}
		runtime.Gosched()
	}
}

// serve serves a handler over pipes until the test ends.
func serve(t testing.TB, handler http.Handler) func(context.Context, string, string) (net.Conn, error) {
	l := newPipes()
	srv := &http.Server{Handler: handler, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)}
	go srv.Serve(l)
	t.Cleanup(func() { srv.Close() })
	return l.dial
}

type pipes struct {
	conns chan net.Conn
	done  chan struct{}
	once  sync.Once
}

func newPipes() *pipes { return &pipes{conns: make(chan net.Conn), done: make(chan struct{})} }

func (l *pipes) Accept() (net.Conn, error) {
	select {
	case c := <-l.conns:
		return c, nil
	case <-l.done:
		return nil, net.ErrClosed
	}
}
func (l *pipes) Close() error   { l.once.Do(func() { close(l.done) }); return nil }
func (l *pipes) Addr() net.Addr { return &net.UnixAddr{Name: "pipe"} }
func (l *pipes) dial(ctx context.Context, _, _ string) (net.Conn, error) {
	here, there := net.Pipe()
	select {
	case l.conns <- there:
		return here, nil
	case <-l.done:
		return nil, net.ErrClosed
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// connect opens a socket as user.
func (h *testHub) connect(user, session string) *websocket.Conn {
	h.t.Helper()
	ws, _, err := dialSocket(h.dial, "http://shop.example", http.Header{"X-User": {user}, "X-Session": {session}})
	if err != nil {
		h.t.Fatalf("dial: %v", err)
	}
	return ws
}

// subscribeFrame returns a subscribe of one scope.
func subscribeFrame(n int, scope, token string) []byte {
	return must(json.Marshal(wire.Command{Type: "sub", Number: int64(n), Lists: true, Scopes: []wire.Subscribe{{Scope: scope, Token: token}}}))
}

// token seals a token for a viewer.
func (h *testHub) token(user, session string, a actors.Address, targets ...wire.Target) string {
	return must(h.sealer.Seal(wire.Token{Actor: a, Targets: targets, Viewer: h.sealer.Viewer(user, session)}))
}

// follow subscribes the socket of a visitor without a name.
func (h *testHub) follow(ws *websocket.Conn, a actors.Address, targets ...wire.Target) {
	h.t.Helper()
	if err := ws.Write(context.Background(), websocket.MessageText, subscribeFrame(1, "s", h.token("", "", a, targets...))); err != nil {
		h.t.Fatal(err)
	}
}

func dialSocket(dial func(context.Context, string, string) (net.Conn, error), origin string, header http.Header) (*websocket.Conn, *http.Response, error) {
	transport := &http.Transport{DialContext: dial, DisableKeepAlives: true}
	if origin != "" {
		header = header.Clone()
		if header == nil {
			header = http.Header{}
		}
		header.Set("Origin", origin)
	}
	ws, answer, err := websocket.Dial(context.Background(), "ws://shop.example/socket", &websocket.DialOptions{
		HTTPClient: &http.Client{Transport: transport}, HTTPHeader: header, Subprotocols: []string{wire.Subprotocol},
	})
	if err == nil {
		ws.SetReadLimit(-1)
	}
	return ws, answer, err
}

// page is a page in a browser. It follows docs/internals/protocol.md, over a socket or with long polls.
type page struct {
	h       *testHub
	user    string
	session string
	ws      *websocket.Conn
	scopes  map[string]*scope
	n       int64

	mu      sync.Mutex
	frames  []wire.Frame // all that came, in order
	closed  *websocket.CloseError
	err     error // that ended reading
	done    chan struct{}
	asking  sync.WaitGroup // subscribes that frames caused
	mute    bool           // answers no ping
	whole   bool           // cannot apply changes of lists or differences
	older   bool           // has a client that keeps no items, cannot inflate, and does not name its polls
	passive bool           // does not ask again after a retryable refusal
	missed  int            // changes that were for another version of a list
	texts   delta.Receiver
	lists   delta.Lists
	bytes   int      // of all messages of its socket and all answers to its polls
	diffs   [][]byte // the frames that were differences; in frames they are whole
	applied int      // changes of the DOM

	paused  chan struct{} // the page reads nothing until this is closed; nil: it reads
	sending chan struct{} // see lockSending

	// Of a page that polls.
	extra []json.RawMessage
	stop  context.CancelFunc // of the page
	again context.CancelFunc // of the poll that waits
}

type scope struct {
	actor    actors.Address
	token    string
	version  string // that it shows, or ""
	wanted   bool   // of a page that polls: the next poll subscribes it
	n        int64
	answered bool
	instance string
	html     map[string]string
	behind   bool
	mark     map[string]int64
	reason   wire.Reason
}

func (h *testHub) revoke(r realtime.Revocation) { must(0, h.hub.Revoke(context.Background(), r)) }

// browse loads a page and connects it.
func (h *testHub) browse(user string) *page {
	return h.attach(&page{h: h, user: user, scopes: map[string]*scope{}}, "session-"+user)
}

// attach connects a page that may have been connected before.
func (h *testHub) attach(p *page, session string) *page {
	p.asking.Wait()
	p.h, p.session, p.done = h, session, make(chan struct{})
	p.mu.Lock()
	p.frames, p.closed, p.err, p.texts, p.lists, p.diffs = nil, nil, nil, nil, nil, nil
	for _, s := range p.scopes {
		s.answered, s.n = false, 0
	}
	p.mu.Unlock()
	if h.w.polls {
		var ctx context.Context
		ctx, p.stop = context.WithCancel(context.Background())
		go p.poll(ctx)
	} else {
		p.ws = h.connect(p.user, session)
		go p.read(p.ws, p.done)
	}
	h.t.Cleanup(func() { p.drop() })
	return p
}

// drop loses the connection abruptly.
func (p *page) drop() {
	switch {
	case p.stop != nil:
		p.stop()
	case p.ws != nil:
		p.ws.CloseNow()
	}
	<-p.done
}

// forget drops what a page remembers, because the test keeps it until its end.
func (p *page) forget() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.frames, p.scopes, p.ws, p.texts, p.lists, p.diffs = nil, nil, nil, nil, nil, nil
}

// get renders a scope into the page, as a GET does.
func (p *page) get(name string, a actors.Address, targets ...wire.Target) *scope {
	p.h.t.Helper()
	snap := p.h.w.snapshot(a)
	session := p.session
	if session == "" {
		session = "session-" + p.user
	}
	s := &scope{actor: a, version: wire.Version(snap.Stamp, "build-1"), html: map[string]string{}, mark: map[string]int64{}}
	for _, t := range targets {
		f := p.h.w.fragment(p.user, a, t)
		p.apply(s, t.Name(a), htmlOf(f), snap.Revision, true)
		if len(f.Nested) > 0 {
			s.version = wire.Version(snap.Stamp, "build-1", wire.Nesting)
		}
	}
	s.token = p.h.token(p.user, session, a, targets...)
	p.mu.Lock()
	p.scopes[name] = s
	p.mu.Unlock()
	return s
}

// subscribe subscribes scopes together.
func (p *page) subscribe(names ...string) {
	p.h.t.Helper()
	defer p.lockSending()()
	p.mu.Lock()
	if p.stop == nil {
		cmd := p.command(names...)
		p.mu.Unlock()
		p.send(cmd)
		return
	}
	for _, name := range names {
		s := p.scopes[name]
		s.wanted, s.reason, s.n = true, "", 0
	}
	if p.again != nil {
		p.again()
	}
	p.mu.Unlock()
}

// lockSending keeps subscribes in the order of their numbers, as the one thread of a browser does. The lock is a channel, because a
// synctest bubble does not advance its time while a goroutine waits for a mutex.
func (p *page) lockSending() (unlock func()) {
	p.mu.Lock()
	if p.sending == nil {
		p.sending = make(chan struct{}, 1)
	}
	p.mu.Unlock()
	p.sending <- struct{}{}
	return func() { <-p.sending }
}

// command returns the subscribe of scopes; p.mu is held.
func (p *page) command(names ...string) wire.Command {
	p.n++
	cmd := wire.Command{Type: "sub", Number: p.n, Lists: !p.whole, Diffs: !p.whole, Items: !p.whole && !p.older, Deflate: !p.older}
	for _, name := range names {
		s := p.scopes[name]
		s.n, s.answered, s.reason = p.n, false, ""
		cmd.Scopes = append(cmd.Scopes, wire.Subscribe{Scope: name, Token: s.token, Version: s.version})
	}
	return cmd
}

func (p *page) unsubscribe(name string) {
	p.mu.Lock()
	delete(p.scopes, name)
	p.mu.Unlock()
	if p.stop == nil {
		p.send(wire.Command{Type: "unsub", Scope: name})
	}
}

func (p *page) send(v any) { p.sendText(string(must(json.Marshal(v)))) }

func (p *page) sendText(text string) {
	if p.stop != nil {
		p.mu.Lock()
		p.extra = append(p.extra, json.RawMessage(text))
		again := p.again
		p.mu.Unlock()
		if again != nil {
			again()
		}
		return
	}
	p.ws.Write(context.Background(), websocket.MessageText, []byte(text)) // read reports the end of the connection
}

// stopReading makes the page read nothing after the next frame, until readAgain.
func (p *page) stopReading() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.paused == nil {
		p.paused = make(chan struct{})
	}
}

func (p *page) readAgain() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.paused != nil {
		close(p.paused)
		p.paused = nil
	}
}

func (p *page) read(ws *websocket.Conn, done chan struct{}) {
	defer close(done)
	for {
		p.mu.Lock()
		paused := p.paused
		p.mu.Unlock()
		if paused != nil {
			<-paused
		}
		kind, text, err := ws.Read(context.Background())
		if err != nil {
			p.mu.Lock()
			p.err = err
			if ce, ok := errors.AsType[websocket.CloseError](err); ok {
				p.closed = &ce
			}
			p.mu.Unlock()
			ws.CloseNow()
			return
		}
		p.count(len(text))
		if kind == websocket.MessageBinary {
			text = must(io.ReadAll(flate.NewReader(bytes.NewReader(text))))
		}
		p.take(text, func() { ws.Write(context.Background(), websocket.MessageText, []byte(`{"t":"pong"}`)) })
	}
}

// pollAnswer is the answer to a poll.
type pollAnswer struct {
	Frames   []json.RawMessage
	Versions map[string]string
	Pause    int
	size     int
	Close    *struct {
		Code   websocket.StatusCode
		Reason string
	}
}

// request sends one poll.
func (h *testHub) request(ctx context.Context, user, session string, body any) (pollAnswer, int, error) {
	r := must(http.NewRequestWithContext(ctx, "POST", "http://shop.example/poll", bytes.NewReader(must(json.Marshal(body)))))
	r.Header = http.Header{"X-User": {user}, "X-Session": {session}, "Origin": {"http://shop.example"}, "Content-Type": {"application/json"}}
	answer, err := (&http.Client{Transport: &http.Transport{DialContext: h.dial, DisableKeepAlives: true}}).Do(r)
	if err != nil {
		return pollAnswer{}, 0, err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	a := pollAnswer{size: len(text)}
	if answer.StatusCode == http.StatusOK && err == nil {
		err = json.Unmarshal(text, &a)
	}
	return a, answer.StatusCode, err
}

// poll polls until the page is dropped or the server ends the connection.
func (p *page) poll(ctx context.Context) {
	defer close(p.done)
	for after := ""; ; {
		p.mu.Lock()
		var current context.Context
		current, p.again = context.WithCancel(ctx)
		commands := append(p.extra, p.pollCommands()...) //nolint:gocritic // extra is not used again
		p.extra = nil
		p.mu.Unlock()
		body := map[string]any{"protocol": []string{wire.Subprotocol}, "wait": 50, "commands": commands}
		name := rand.Text()
		if !p.older {
			body["name"], body["after"] = name, after
		}
		answer, status, err := p.h.request(current, p.user, p.session, body)
		switch {
		case ctx.Err() != nil:
			return
		case current.Err() != nil:
			continue
		case err != nil || status != http.StatusOK:
			p.mu.Lock()
			p.err = fmt.Errorf("status %d: %w", status, err)
			p.mu.Unlock()
			return
		}
		p.again()
		p.count(answer.size)
		after = name
		for _, text := range answer.Frames {
			p.take(text, func() {})
		}
		p.mu.Lock()
		for name, version := range answer.Versions {
			if s := p.scopes[name]; s != nil {
				s.version = version
			}
		}
		if c := answer.Close; c != nil {
			p.closed = &websocket.CloseError{Code: c.Code, Reason: c.Reason}
			p.err = p.closed
			p.mu.Unlock()
			return
		}
		p.mu.Unlock()
		select {
		case <-time.After(time.Duration(answer.Pause) * time.Millisecond):
		case <-ctx.Done():
			return
		}
	}
}

// pollCommands returns the subscribes of a poll. A scope keeps its number until it subscribes again; p.mu is held.
func (p *page) pollCommands() (commands []json.RawMessage) {
	p.n++
	byNumber := map[int64][]wire.Subscribe{}
	for _, name := range slices.Sorted(maps.Keys(p.scopes)) {
		s := p.scopes[name]
		if !s.wanted {
			continue
		}
		if s.n == 0 {
			s.n, s.answered = p.n, false
		}
		byNumber[s.n] = append(byNumber[s.n], wire.Subscribe{Scope: name, Token: s.token, Version: s.version})
	}
	for _, n := range slices.Sorted(maps.Keys(byNumber)) {
		cmd := wire.Command{Type: "sub", Number: n, Lists: !p.whole, Diffs: !p.whole, Items: !p.whole && !p.older, Scopes: byNumber[n]}
		cmd.Deflate = !p.older // the hub must ignore it
		commands = append(commands, must(json.Marshal(cmd)))
	}
	return commands
}

func (p *page) count(bytes int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.bytes += bytes
}

func (p *page) take(text []byte, pong func()) {
	p.mu.Lock()
	f := p.decode(text)
	p.frames = append(p.frames, f)
	mute := p.mute
	switch f.Type {
	case "ok":
		if s := p.scopes[f.Scope]; s != nil && s.n == f.Number {
			s.answered, s.instance, s.version = true, *f.Instance, f.Version
			if f.Token != "" {
				s.token = f.Token
			}
			for _, part := range f.Fragments {
				p.apply(s, part.Target, part.HTML, revision(part.Revision), true)
			}
			s.behind = f.Behind
		}
	case "behind":
		if s := p.scopes[f.Scope]; s != nil && s.n == f.Number {
			s.behind = f.Behind
		}
	case "f":
		for _, s := range p.scopes {
			mark, shows := s.mark[f.Target]
			if s.answered && shows && s.instance == *f.Instance && revision(f.Revision) >= mark {
				p.apply(s, f.Target, f.HTML, revision(f.Revision), false)
			}
		}
	case "l":
		for name, s := range p.scopes {
			mark, shows := s.mark[f.Target]
			if !s.answered || !shows || s.instance != *f.Instance || revision(f.Revision) <= mark {
				continue
			}
			if html, fits := patched(s.html[f.Target], f); fits {
				p.apply(s, f.Target, html, revision(f.Revision), false)
			} else {
				p.missed++
				s.version = ""
				p.asking.Go(func() { p.subscribe(name) })
			}
		}
	case "no":
		if s := p.scopes[f.Scope]; s != nil && s.n == f.Number {
			s.answered, s.reason, s.wanted = false, f.Reason, false
			if f.Retry && !p.passive {
				p.asking.Go(func() { p.askAgain(f.Scope, s, f.Number, time.Duration(f.After)*time.Millisecond) })
			}
		}
	}
	p.mu.Unlock()
	if f.Type == "ping" && !mute {
		go pong()
	}
}

// decode returns a frame. A difference becomes the "f" frame that it stands for; p.mu is held.
func (p *page) decode(text []byte) (f wire.Frame) {
	if p.lists == nil {
		p.lists = delta.Lists{}
	}
	if !p.older {
		text = must(p.lists.Expand(text))
	}
	if delta.IsFrame(text) {
		u := must(p.texts.Apply(text))
		p.diffs = append(p.diffs, text)
		return wire.Frame{Type: "f", Instance: &u.Instance, Revision: wire.Revision(u.Revision), Target: u.Target, HTML: u.HTML}
	}
	if err := json.Unmarshal(text, &f); err != nil {
		panic(fmt.Sprintf("frame %s: %v", text, err))
	}
	if f.Type == "f" {
		if p.texts == nil {
			p.texts = delta.Receiver{}
		}
		p.texts[f.Target] = delta.Update{Target: f.Target, Instance: *f.Instance, HTML: f.HTML}
	}
	return f
}

// askAgain subscribes a scope after a retryable refusal, unless something else was faster.
func (p *page) askAgain(name string, s *scope, n int64, after time.Duration) {
	if after == 0 {
		after = time.Second // instead of the client's backoff
	}
	select {
	case <-time.After(after):
	case <-p.done:
		return
	}
	p.mu.Lock()
	current := p.scopes[name] == s && s.n == n && !s.answered
	p.mu.Unlock()
	if current {
		p.subscribe(name)
	}
}

// apply shows HTML in a target.
func (p *page) apply(s *scope, name, html string, rev int64, answer bool) {
	if s.html[name] != html {
		s.html[name] = html
		p.applied++
	}
	if s.mark[name] = rev; !answer {
		s.version = ""
	}
}

func revision(r wire.Revision) int64 { return must(strconv.ParseInt(string(r), 10, 64)) }

// shows returns the HTML that a scope shows of a target.
func (p *page) shows(name string, t wire.Target) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := p.scopes[name]
	return s.html[t.Name(s.actor)]
}

// wantFresh compares a scope with a fresh GET.
func (p *page) wantFresh(name string, targets ...wire.Target) {
	p.h.t.Helper()
	p.mu.Lock()
	actor := p.scopes[name].actor
	p.mu.Unlock()
	for _, t := range targets {
		if got, want := p.shows(name, t), p.h.w.fresh(p.user, actor, t); got != want {
			p.h.t.Errorf("scope %s of %s shows %q of %s %s, a fresh GET shows %q (connection: %v)", name, p.user, got, t.Component, t.Key, want, p.ended())
		}
	}
}

// received returns the frames of some types, in order.
func (p *page) received(types ...string) []wire.Frame {
	p.mu.Lock()
	defer p.mu.Unlock()
	var list []wire.Frame
	for _, f := range p.frames {
		if slices.Contains(types, f.Type) {
			list = append(list, f)
		}
	}
	return list
}

func (p *page) reason(name string) wire.Reason {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.scopes[name].reason
}

// isAnswered reports whether a scope is subscribed.
func (p *page) isAnswered(name string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.scopes[name].answered
}

func (p *page) ended() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.err
}

func (p *page) closeCode() websocket.StatusCode {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed == nil {
		return 0
	}
	return p.closed.Code
}

// onBothTransports runs a test with pages that use sockets, and again with pages that poll.
func onBothTransports(t *testing.T, f func(t *testing.T, w *testApp)) {
	t.Run("socket", func(t *testing.T) { bubble(t, f) })
	t.Run("poll", func(t *testing.T) {
		bubble(t, func(t *testing.T, w *testApp) {
			w.polls = true
			f(t, w)
		})
	})
}

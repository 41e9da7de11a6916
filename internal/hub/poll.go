package hub

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/delta"
	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// Limits of a poll.
const (
	maxPollBytes = 4 << 20
	maxProtocols = 16               // further ones are ignored
	pollBodyTime = 10 * time.Second // for the body to arrive, and for the answer to be read
	maxPollWait  = 25 * time.Second
	gatherPoll   = 20 * time.Millisecond // for more news, after the first
	minPause     = 100                   // ms between two polls of a client
	maxPause     = 10_000
	retryPause   = 1000 // at least, after an answer without a component that failed: the next one contains all HTML
)

// pollRequest is the body of a poll.
type pollRequest struct {
	Protocol limitedList[string]          `json:"protocol"`
	Wait     int64                        `json:"wait"` // ms
	Commands limitedList[json.RawMessage] `json:"commands"`
	Name     string                       `json:"name"`  // by which the page's next poll refers to this one
	After    string                       `json:"after"` // name of the last poll whose answer the page has applied
}

// limitedList is a JSON array of which at most limit items are decoded. A body of millions of small items would need far more memory than
// it has bytes.
type limitedList[T any] struct {
	limit    int
	items    []T
	exceeded bool
}

// UnmarshalJSON implements json.Unmarshaler.
func (l *limitedList[T]) UnmarshalJSON(text []byte) error {
	dec := json.NewDecoder(bytes.NewReader(text))
	if first, err := dec.Token(); err != nil || first != nil && first != json.Delim('[') {
		return errors.New("not an array")
	}
	for dec.More() {
		if l.exceeded = len(l.items) == l.limit; l.exceeded {
			break
		}
		var item T
		if err := dec.Decode(&item); err != nil {
			return err
		}
		l.items = append(l.items, item)
	}
	return nil
}

// PollHandler serves long polls, for pages whose WebSocket does not get through. Mount it behind the application's middleware. HEAD
// reports whether the hub serves, and names the user. A poll is a request that lasts up to 25 seconds; when its http.Server shuts down, the hub ends it.
func (h *Hub) PollHandler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h.checkRunning()
		w.Header().Set("Cache-Control", "private, no-store")
		switch {
		case r.Method == http.MethodHead && h.clients.isServing():
			h.fallback.logRefusal(h.cfg.Logger, r)
			if tag := h.cfg.UserTag; tag != nil {
				w.Header().Set("Lockstep-User", cmp.Or(tag(h.cfg.Identify(r).Principal), "-")) // a proxy may drop an empty header
			}
			w.WriteHeader(http.StatusNoContent)
		case r.Method == http.MethodHead:
			w.Header().Set("Retry-After", "1")
			w.WriteHeader(http.StatusServiceUnavailable)
		case r.Method != http.MethodPost:
			w.Header().Set("Allow", "HEAD, POST")
			http.Error(w, "a poll is a POST", http.StatusMethodNotAllowed)
		case h.allowOrigin(w, r):
			if body, ok := h.readPoll(w, r); ok {
				h.fallback.logPoll(h.cfg.Logger)
				h.poll(w, r, body)
			}
		}
	})
}

func (h *Hub) readPoll(w http.ResponseWriter, r *http.Request) (body pollRequest, ok bool) {
	if kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type")); err != nil || kind != "application/json" {
		http.Error(w, "the body of a poll is application/json", http.StatusUnsupportedMediaType)
		return body, false
	}
	http.NewResponseController(w).SetReadDeadline(time.Now().Add(pollBodyTime))
	text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxPollBytes))
	http.NewResponseController(w).SetReadDeadline(time.Time{})
	if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
		http.Error(w, "the body of a poll has at most "+strconv.Itoa(maxPollBytes)+" bytes", http.StatusRequestEntityTooLarge)
		return body, false
	}
	// A page sends at most a subscribe and an activity for each scope. It may have more scopes than the hub admits.
	body.Protocol.limit, body.Commands.limit = maxProtocols, 4*max(h.cfg.MaxScopes, wire.MaxScopes)
	if err != nil || json.Unmarshal(text, &body) != nil {
		http.Error(w, "the body is not a poll", http.StatusBadRequest)
		return body, false
	}
	if body.Commands.exceeded {
		http.Error(w, "a poll has at most "+strconv.Itoa(body.Commands.limit)+" commands", http.StatusRequestEntityTooLarge)
		return body, false
	}
	if length := max(len(body.Name), len(body.After)); length > maxPollName {
		http.Error(w, "the name of a poll has at most "+strconv.Itoa(maxPollName)+" bytes, not "+strconv.Itoa(length), http.StatusBadRequest)
		return body, false
	}
	return body, true
}

// poll answers a poll when there is news, or when its time is over.
func (h *Hub) poll(w http.ResponseWriter, r *http.Request, body pollRequest) {
	// Over HTTP/2, the WriteTimeout of the application's server would end the poll while it waits.
	http.NewResponseController(w).SetWriteDeadline(time.Now().Add(maxPollWait + pollBodyTime))
	t := &poll{news: make(chan struct{}, 1), over: make(chan struct{})}
	revocations := h.revoked.count.Load()
	p := h.newPage(r)
	earlier, issued := h.polls.records.find(pollKey{p.viewer, body.After})
	t.earlier = earlier
	p.issued.Store(issued)
	p.connect(r, t)
	defer p.close()
	switch refused := (*outbox.Ending)(nil); {
	case !slices.Contains(body.Protocol.items, wire.Subprotocol):
		h.cfg.Metrics.Count(realtime.CountClosed, realtime.ClosedVersion, 1)
		t.CloseWith(wire.CloseVersion, wire.Subprotocol, time.Time{})
	case !h.polls.add(r, t):
		t.CloseWith(closeRestart, strconv.Itoa(returnWithin(0)), time.Time{})
	default:
		defer h.polls.remove(t)
		if refused = h.clients.add(p); refused != nil {
			t.CloseWith(refused.Code, refused.Reason, time.Time{})
			break
		}
		defer h.clients.remove(p)
		p.followIdentity()
		defer context.AfterFunc(r.Context(), func() { p.out.End(outbox.Ending{}) })()
		if t.earlier == nil || len(body.Commands.items) == 0 { // otherwise the page has it, and gets other frames
			p.out.Reply(h.hello)
		}
		for _, text := range body.Commands.items {
			if p.out.Over() {
				break
			}
			p.command(text, len(text) <= wire.MaxFrameBytes, func(task func()) { task() })
		}
		p.reads.Wait()
		if h.revoked.count.Load() != revocations {
			p.reconnect(realtime.ClosedRevoked, 1)
		}
		if !p.out.Over() {
			t.wait(min(max(time.Duration(body.Wait)*time.Millisecond, 0), maxPollWait))
		}
		p.out.WaitForRelease()
	}
	http.NewResponseController(w).SetWriteDeadline(time.Now().Add(pollBodyTime))
	w.Header().Set("Content-Type", "application/json")
	pause := h.polls.pause()
	if p.isIncomplete() {
		pause = max(pause, retryPause)
	}
	t.pause.Store(int64(pause))
	p.suspend()
	versions := p.versions()
	j := socket.NewJoiner()
	p.out.Drain(j) // the HTML of these versions may still be in the outbox
	j.Release()
	if p.out.Over() { // which may have dropped that HTML, so the answer needs the close code
		t.waitForClose()
	}
	p.remember(body, versions)
	w.Write(t.response(versions, pause))
}

// versions returns the version that each scope of the page shows, once the outbox was written. A scope for which something is still to
// come has "", because the page may no longer show the version with which it has subscribed. A scope without an answer is left out.
func (p *page) versions() map[string]string {
	p.turn.Lock()
	defer p.turn.Unlock()
	versions := map[string]string{}
	for _, s := range p.scopes {
		if s.answered {
			versions[s.name] = s.versionForPoll(p.withPeriod(s, s.actor.Version(s.places)))
		}
	}
	return versions
}

// isIncomplete reports whether the page lacks HTML that could not be rendered.
func (p *page) isIncomplete() bool {
	p.turn.Lock()
	defer p.turn.Unlock()
	return slices.ContainsFunc(p.scopes, func(s *scope) bool {
		if !s.answered {
			return !s.isLazy // a lazy one is still being read
		}
		return s.actor.IsBehind(s.places)
	})
}

// hasNews ends the wait of a page that polls.
func (p *page) hasNews() {
	if t, ok := p.transport.(*poll); ok {
		t.hasNews()
	}
}

// poll is the connection of a page that polls. It collects frames for the response.
type poll struct {
	server *http.Server
	news   chan struct{}
	over   chan struct{} // closed with the connection
	pause  atomic.Int64  // ms until the client's next poll, once it is answered

	earlier map[scopeKey]*topic.Record // what the page has shown after its last poll; nil if the hub does not know

	mu     sync.Mutex
	frames []*socket.Frame
	close  *outbox.Ending
	ended  bool
	live   bool // all commands were answered, so every further frame is news
}

// wait returns when there is news and a little more time has passed, when the connection is over, or after d.
func (t *poll) wait(d time.Duration) {
	t.mu.Lock()
	t.live = true
	t.mu.Unlock()
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-t.over:
		return
	case <-timer.C:
		return
	case <-t.news:
	}
	select {
	case <-t.over:
	case <-time.After(gatherPoll):
	}
}

// waitForClose returns when another goroutine has added the close code of an outbox that is over.
func (t *poll) waitForClose() {
	select {
	case <-t.over:
	case <-time.After(outbox.CloseWrite):
		_ = t.Close() // it cannot fail
	}
}

// hasNews ends the wait.
func (t *poll) hasNews() {
	select {
	case t.news <- struct{}{}:
	default:
	}
}

// response ends the connection and returns the answer to the poll.
func (t *poll) response(versions map[string]string, pause int) []byte {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.ended = true
	text := []byte(`{"frames":[`)
	for i, f := range t.frames {
		if i > 0 {
			text = append(text, ',')
		}
		text = append(text, f.Payload()...)
	}
	rest, err := json.Marshal(versions)
	if err != nil {
		panic("hub: encode strings: " + err.Error()) // strings can always be encoded
	}
	text = append(append(text, `],"versions":`...), rest...)
	text = strconv.AppendInt(append(text, `,"pause":`...), int64(pause), 10)
	if t.close != nil {
		text = strconv.AppendInt(append(text, `,"close":{"code":`...), int64(t.close.Code), 10)
		text = append(append(text, `,"reason":`...), wire.String(t.close.Reason)...)
		text = append(text, '}')
	}
	return append(text, '}')
}

// TryWrite implements outbox.Transport. It never leaves a frame.
func (t *poll) TryWrite(frames []*socket.Frame, _ *socket.Joiner) []*socket.Frame {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.ended {
		t.frames = append(t.frames, frames...)
		if t.live || slices.ContainsFunc(frames, isUpdate) {
			t.hasNews()
		}
	}
	return nil
}

// isUpdate reports whether a frame has new HTML for a scope that was answered.
func isUpdate(f *socket.Frame) bool {
	text := f.Payload()
	return delta.IsFrame(text) || bytes.HasPrefix(text, []byte(`{"t":"f"`)) || bytes.HasPrefix(text, []byte(`{"t":"l"`))
}

// Send implements outbox.Transport.
func (t *poll) Send(frames []*socket.Frame, _ func() error) (clean bool, err error) {
	t.TryWrite(frames, nil)
	return true, nil
}

// CloseWith implements outbox.Transport. What was collected is dropped.
func (t *poll) CloseWith(code int, reason string, _ time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.ended {
		t.ended, t.frames, t.close = true, nil, &outbox.Ending{Code: code, Reason: reason}
		close(t.over)
	}
}

// Close implements outbox.Transport. The client may still get the answer, so that makes it start again.
func (t *poll) Close() error {
	t.CloseWith(closeRestart, strconv.Itoa(returnWithin(0)), time.Time{})
	return nil
}

// SetWriteDeadline implements outbox.Transport. Writing to memory needs no deadline.
func (t *poll) SetWriteDeadline(time.Time) error { return nil }

// SetReadDeadline implements outbox.Transport.
func (t *poll) SetReadDeadline(time.Time) error { return nil }

// polls are the open polls of a hub.
type polls struct {
	records pollRecords // of those that have ended

	mu      sync.Mutex
	servers map[*http.Server]map[*poll]bool // nil for a server that shuts down
}

// add notes a poll. It returns false if its server shuts down.
func (ps *polls) add(r *http.Request, t *poll) bool {
	server, _ := r.Context().Value(http.ServerContextKey).(*http.Server)
	ps.mu.Lock()
	defer ps.mu.Unlock()
	open, known := ps.servers[server]
	if !known {
		if ps.servers == nil {
			ps.servers = map[*http.Server]map[*poll]bool{}
		}
		open = map[*poll]bool{}
		ps.servers[server] = open
		if server != nil {
			server.RegisterOnShutdown(func() { ps.end(server) })
		}
	}
	if open == nil {
		return false
	}
	t.server = server
	open[t] = true
	return true
}

func (ps *polls) remove(t *poll) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	delete(ps.servers[t.server], t)
}

// end ends the polls of a server that shuts down.
func (ps *polls) end(server *http.Server) {
	ps.mu.Lock()
	open := ps.servers[server]
	ps.servers[server] = nil
	ps.mu.Unlock()
	within := strconv.Itoa(returnWithin(len(open)))
	for t := range open {
		t.CloseWith(closeRestart, within, time.Time{})
	}
}

// pause returns how many ms a client waits before its next poll, so that many of them do not cost more than a few.
func (ps *polls) pause() int {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	n := 0
	for _, open := range ps.servers {
		n += len(open)
	}
	return min(max(n, minPause), maxPause)
}

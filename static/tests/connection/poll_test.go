package connection_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// polled is a stub that refuses sockets and serves long polling. Each scope shows the same revision in its target "k".
type polled struct {
	*fixture.Stub
	revision int
	changed  chan struct{} // closed by the next commit
	requests []pollRequest
	waiting  int    // requests that wait for news now
	renew    bool   // answers have a new token
	refuse   int    // the status of answers, or 0
	close    string // JSON of the close that ends the next answer
}

type pollRequest struct {
	Protocol []string
	Wait     int
	Commands []fixture.Frame
}

func newPolled(t *testing.T, body string) *polled {
	st := &polled{Stub: fixture.NewStub(t, body), revision: 1, changed: make(chan struct{})}
	st.Shut, st.Reachable = true, http.StatusNoContent
	st.Mux.HandleFunc("POST /lockstep/poll", st.poll)
	return st
}

func (st *polled) poll(w http.ResponseWriter, r *http.Request) {
	var request pollRequest
	if err := json.NewDecoder(r.Body).Decode(&request); err != nil || r.Header.Get("Content-Type") != "application/json" {
		st.T.Errorf("a request of type %s: %v", r.Header.Get("Content-Type"), err)
	}
	st.Mu.Lock()
	st.requests = append(st.requests, request)
	refuse, changed := st.refuse, st.changed
	st.Mu.Unlock()
	if refuse != 0 {
		w.WriteHeader(refuse)
		return
	}
	frames, versions, news := st.answers(request)
	if !news && request.Wait > 0 {
		st.Set(func(*fixture.Stub) { st.waiting++ })
		defer st.Set(func(*fixture.Stub) { st.waiting-- })
		select {
		case <-changed:
		case <-time.After(time.Duration(request.Wait) * time.Millisecond):
		case <-r.Context().Done():
			return
		}
		frames, versions, _ = st.answers(request)
	}
	answer := map[string]any{"frames": frames, "versions": versions, "pause": 10}
	st.Mu.Lock()
	if st.close != "" {
		answer["close"] = json.RawMessage(st.close)
		st.close = ""
	}
	st.Mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(answer) // the client may be gone
}

// answers answers each scope, with HTML if it shows another revision.
func (st *polled) answers(request pollRequest) (frames []fixture.Frame, versions map[string]string, news bool) {
	st.Mu.Lock()
	defer st.Mu.Unlock()
	frames, versions = []fixture.Frame{{T: "hello", Heartbeat: st.Heartbeat, Build: st.Build}}, map[string]string{}
	r := fmt.Sprint(st.revision)
	for _, command := range request.Commands {
		for _, s := range command.Scopes {
			i, _, _ := strings.Cut(s.Token, "@")
			answer := fixture.Frame{T: "ok", N: command.N, S: s.S, I: i, R: r, V: i + "@" + r, F: []fixture.Fragment{}}
			if s.V != answer.V {
				answer.F, news = []fixture.Fragment{{K: "k", R: r, H: `<b data-ls="k">` + r + `</b>`}}, true
				if st.renew {
					answer.Token = i + "@renewed" + r
				}
			}
			frames, versions[s.S] = append(frames, answer), answer.V
		}
	}
	return frames, versions, news
}

// commit stores the next revision and notifies the waiting requests.
func (st *polled) commit() {
	st.Mu.Lock()
	defer st.Mu.Unlock()
	st.revision++
	close(st.changed)
	st.changed = make(chan struct{})
}

func (st *polled) polls() []pollRequest {
	st.Mu.Lock()
	defer st.Mu.Unlock()
	return slices.Clone(st.requests)
}

// versions returns the versions that the newest request names.
func (st *polled) versions() string {
	var all []string
	polls := st.polls()
	for _, c := range polls[len(polls)-1].Commands {
		for _, s := range c.Scopes {
			all = append(all, s.V)
		}
	}
	return strings.Join(all, " ")
}

func TestPageUsesLongPollingIfWebSocketsDoNotGetThrough(t *testing.T) {
	st := newPolled(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	if tried, first := st.Tries(), st.polls()[0]; tried != 2 || fmt.Sprint(first.Protocol) != "[lockstep.v1 lockstep]" {
		t.Errorf("after %d sockets the first request is %+v", tried, first)
	}
	for _, want := range []string{"2", "3"} {
		st.commit()
		p.WaitText("[data-ls=k]", want)
	}
	st.Await("a request that knows what the page shows", func() bool { return st.versions() == "A@3" })
	p.Eval(`document.body.append(document.querySelector("[data-ls-scope]").cloneNode(true))`, nil)
	fixture.Connected(p)
	p.Eval(`document.querySelector("[data-ls-scope]").remove()`, nil)
	st.Await("a request without the removed scope", func() bool { return st.versions() == "A@3" })
	st.commit()
	p.WaitText("[data-ls=k]", "4")
	fixture.Connected(p)
	p.Quiet()
}

// The server needs the new token to know the targets that an update brought.
func TestLongPollingUsesTheNewestToken(t *testing.T) {
	st := newPolled(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.renew = true
	p := st.Visit()
	st.commit()
	p.WaitText("[data-ls=k]", "2")
	st.Await("a request with the new token", func() bool {
		polls := st.polls()
		return polls[len(polls)-1].Commands[0].Scopes[0].Token == "A@renewed2"
	})
	p.Quiet()
}

// WebKit throws if a policy forbids the connection.
func TestPageUsesLongPollingIfWebSocketThrows(t *testing.T) {
	st := newPolled(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`window.WebSocket = class { constructor() { throw new DOMException("The operation is insecure.", "SecurityError") } }`)
	p.Goto(st.URL)
	fixture.Connected(p)
	st.commit()
	p.WaitText("[data-ls=k]", "2")
	p.Quiet()
}

// A server that does not run refuses sockets too, which says nothing about WebSockets.
func TestOutageIsNotAReasonForLongPolling(t *testing.T) {
	st := newPolled(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.Reachable = http.StatusServiceUnavailable
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(fixture.Impatient)
	p.Goto(st.URL)
	st.Await("several attempts", func() bool { return st.Tries() >= 4 })
	st.Set(func(st *fixture.Stub) { st.Shut, st.Reachable = false, http.StatusNoContent })
	fixture.Connected(p)
	if polls, sockets := len(st.polls()), st.Sockets(); polls != 0 || sockets != 1 {
		t.Errorf("%d requests and %d sockets, want 0 and 1", polls, sockets)
	}
	p.Quiet()
}

func TestSocketIsTriedAgainAfterTenMinutes(t *testing.T) {
	st := newPolled(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	tried := st.Tries()
	p.Goto(st.URL + "/?next") // the next page of the tab
	fixture.Connected(p)
	if n := st.Tries(); n != tried {
		t.Errorf("the next page tried %d sockets, want none", n-tried)
	}
	st.Set(func(st *fixture.Stub) { st.Shut = false })
	p.Eval(`(now => Date.now = () => now() + 601000)(Date.now)`, nil)
	st.commit()
	st.Await("a socket", func() bool { return st.Sockets() == 1 })
	fixture.Connected(p)
	p.Quiet()
}

// If long polling does not work either, the client tries both in turn.
func TestFailedLongPollingIsReplacedBySockets(t *testing.T) {
	st := newPolled(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.refuse = http.StatusBadGateway
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(fixture.Impatient)
	p.Goto(st.URL)
	st.Await("two requests and two more sockets", func() bool { return len(st.polls()) >= 2 && st.Tries() >= 4 })
	st.Set(func(st *fixture.Stub) { st.Shut = false })
	fixture.Connected(p)
	p.Quiet()
}

// Over HTTP/1.1 all tabs of a site share six connections. A hidden tab uses none, and is current when it becomes visible.
func TestHiddenTabDoesNotPollOverHTTP1(t *testing.T) {
	st := newPolled(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`Object.defineProperty(document, "hidden", {get: () => !!window.hide})`)
	p.Goto(st.URL)
	fixture.Connected(p)
	statuses(p)
	st.Await("a request that waits", func() bool { st.Mu.Lock(); defer st.Mu.Unlock(); return st.waiting == 1 })
	p.Eval(`window.hide = true`, nil)
	st.commit()
	p.WaitText("[data-ls=k]", "2")
	n := len(st.polls())
	st.commit()
	p.Eval(`new Promise(r => setTimeout(r, 1500))`, nil)
	if got := len(st.polls()); got != n || p.Text("[data-ls=k]") != "2" {
		t.Errorf("the hidden tab sent %d requests", got-n)
	}
	stopLongTimers(p)
	p.Eval(`window.hide = false; document.dispatchEvent(new Event("visibilitychange"))`, nil)
	p.WaitText("[data-ls=k]", "3")
	if got := p.String("statuses"); got != "" {
		t.Errorf("the page showed %s", got)
	}
	for _, request := range st.polls() {
		if request.Wait > 3000 {
			t.Errorf("a request holds one of the connections for %d ms", request.Wait)
		}
	}
	p.Quiet()
}

func TestLongPollingFollowsTheServersClose(t *testing.T) {
	st := newPolled(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	statuses(p)
	restoreTimers := stopLongTimers(p)
	st.Set(func(*fixture.Stub) { st.close = `{"code":1012,"reason":"20"}` })
	st.commit()
	p.WaitText("[data-ls=k]", "2")
	st.commit()
	p.WaitText("[data-ls=k]", "3")
	if got := p.String("statuses"); got != "" {
		t.Errorf("the page showed %s", got)
	}
	restoreTimers()
	st.Set(func(st *fixture.Stub) { st.Reachable = http.StatusUnauthorized })
	st.Set(func(*fixture.Stub) { st.refuse = http.StatusUnauthorized })
	st.commit()
	p.WaitFor(`document.documentElement.dataset.lsStatus === "denied"`)
	p.Quiet()
}

package hub_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// poll sends one poll that subscribes a scope, and returns the answer and how long it took.
func (h *testHub) poll(wait time.Duration, token, version string) (pollAnswer, time.Duration) {
	h.t.Helper()
	start := time.Now()
	sub := wire.Command{Type: "sub", Number: 1, Lists: true, Scopes: []wire.Subscribe{{Scope: "s", Token: token, Version: version}}}
	answer, status, err := h.request(context.Background(), "alice", "session", map[string]any{
		"protocol": []string{wire.Subprotocol}, "wait": wait.Milliseconds(), "commands": []any{sub},
	})
	if err != nil || status != http.StatusOK {
		h.t.Fatalf("a poll was answered %d, %v", status, err)
	}
	return answer, time.Since(start)
}

// frames returns the frames of an answer after "hello".
func (a pollAnswer) frames() string {
	var all strings.Builder
	for _, f := range a.Frames {
		if !strings.HasPrefix(string(f), `{"t":"hello"`) {
			all.Write(f)
		}
	}
	return all.String()
}

// A page that shows the current version waits for news, and gets no HTML if there is none. With another version it gets all HTML at once.
func TestPollOfAnUnchangedPageCostsNoHTML(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		token := h.token("alice", "session", cart("a"), tN, tGreeting, tTasks, tParent)
		first, took := h.poll(15*time.Second, token, "")
		if !contains(first.frames(), "alice has 1") || took > time.Second {
			t.Errorf("the first poll got %s after %v, want all HTML at once", first.frames(), took)
		}
		version := first.Versions["s"]
		withoutPeriod, _, _ := strings.Cut(version, ".")
		for range 3 {
			next, took := h.poll(15*time.Second, token, version)
			if contains(next.frames(), "data-ls") || !strings.HasPrefix(next.Versions["s"], withoutPeriod) || took != 15*time.Second {
				t.Errorf("a poll without news got %s and version %q after %v, want no HTML after 15 s", next.frames(), next.Versions["s"], took)
			}
		}
	})
}

// A component that fails does not make pages poll all of their HTML ten times a second.
func TestPollWaitsLongerWhileAComponentFails(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		f := &flaky{}
		w.parts["flaky"] = f.part(wire.PerViewer)
		f.fails.Store(true)
		token := h.token("alice", "session", cart("a"), tN, wire.Target{Component: "flaky"})
		answer, _ := h.poll(time.Second, token, "")
		if answer.Pause < 1000 || answer.Versions["s"] != "" {
			t.Errorf("the pause is %d ms after version %q, want a second and no version", answer.Pause, answer.Versions["s"])
		}
		f.fails.Store(false)
		answer, _ = h.poll(time.Second, token, "")
		if answer.Pause > 100 || answer.Versions["s"] == "" || !contains(answer.frames(), "alice 1") {
			t.Errorf("the pause is %d ms after version %q and %s, want 100 ms, a version and all HTML", answer.Pause, answer.Versions["s"], answer.frames())
		}
	})
}

// An update reaches a page that polls within 300 ms, also if it is committed while the page pauses between two polls.
func TestPollDeliversWithin300Milliseconds(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.polls = true
		h := open(t, w)
		var pages []*page
		for i := range 20 {
			p := h.browse(fmt.Sprint("user", i))
			p.get("s", cart("a"), tN, tGreeting)
			p.subscribe("s")
			pages = append(pages, p)
		}
		settle()
		for n := range 30 {
			w.set(cart("a"), "n", 2+n)
			time.Sleep(300 * time.Millisecond)
			synctest.Wait()
			for _, p := range pages {
				p.wantFresh("s", tN, tGreeting)
			}
			time.Sleep(time.Duration(n) * 7 * time.Millisecond)
		}
	})
}

// A poll whose time ends in the middle of an update contains the HTML of the version that it names. Otherwise the page would never get it.
func TestC3_PollThatEndsDuringAnUpdate(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.Metrics = &slowFigures{} })
		token := h.token("alice", "session", cart("a"), tN)
		first, _ := h.poll(0, token, "")
		var polls sync.WaitGroup
		for range 4 {
			polls.Go(func() {
				answer, _ := h.poll(time.Second, token, first.Versions["s"])
				if answer.Versions["s"] != first.Versions["s"] && !contains(answer.frames(), " 2</p>") {
					t.Errorf("a poll names a new version, but contains only %s", answer.frames())
				}
			})
		}
		time.Sleep(time.Second - time.Millisecond)
		w.set(cart("a"), "n", 2)
		polls.Wait()
	})
}

// slowFigures takes a while after each page that was written to, so that an update reaches one page after the other.
type slowFigures struct{ figures }

func (f *slowFigures) Count(name, label string, n int) {
	if f.figures.Count(name, label, n); name == realtime.CountFrames {
		time.Sleep(2 * time.Millisecond) // all pages together take less than it takes to send HTML in parts
	}
}

// When its http.Server shuts down, waiting polls are answered with a time within which to return, so that Shutdown does not wait for
// them.
func TestPollEndsWhenItsServerShutsDown(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		l := newPipes()
		srv := &http.Server{Handler: signedIn(h.hub.PollHandler()), ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)}
		go srv.Serve(l)
		h.dial = l.dial
		version := wire.Version(w.snapshot(cart("a")).Stamp, "build-1")
		answered := make(chan pollAnswer)
		go func() {
			a, _ := h.poll(25*time.Second, h.token("alice", "session", cart("a"), tN), version)
			answered <- a
		}()
		time.Sleep(time.Second)
		start := time.Now()
		down := make(chan error)
		go func() { down <- srv.Shutdown(context.Background()) }()
		a := <-answered
		if a.Close == nil || a.Close.Code != websocket.StatusServiceRestart || time.Since(start) > time.Second {
			t.Errorf("the poll was answered %+v after %v, want close code %d at once", a, time.Since(start), websocket.StatusServiceRestart)
		}
		if err := <-down; err != nil {
			t.Error(err)
		}
	})
}

// A browser opens at most six connections to a site. If six visible tabs poll, another request waits at most the three seconds for which
// each poll asks.
func TestSixTabsThatPollLeaveRoomForOtherRequests(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		routes := http.NewServeMux()
		routes.Handle("/poll", signedIn(h.hub.PollHandler()))
		routes.HandleFunc("/page", func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "page") })
		browser := &http.Client{Transport: &http.Transport{DialContext: serve(t, routes), MaxConnsPerHost: 6}}
		defer browser.CloseIdleConnections()
		ctx, closeTabs := context.WithCancel(t.Context())
		body := fmt.Sprintf(`{"protocol":[%q],"wait":3000,"commands":[%s]}`, wire.Subprotocol, subscribeFrame(1, "s", h.token("", "", cart("a"), tN)))
		var tabs sync.WaitGroup
		defer tabs.Wait()
		defer closeTabs()
		for range 6 {
			tabs.Go(func() {
				for ctx.Err() == nil {
					r := must(http.NewRequestWithContext(ctx, "POST", "http://shop.example/poll", strings.NewReader(body)))
					r.Header = http.Header{"Origin": {"http://shop.example"}, "Content-Type": {"application/json"}}
					if answer, err := browser.Do(r); err == nil {
						io.Copy(io.Discard, answer.Body)
						answer.Body.Close()
					}
					time.Sleep(100 * time.Millisecond)
				}
			})
		}
		for range 10 {
			time.Sleep(777 * time.Millisecond)
			start := time.Now()
			answer, err := browser.Get("http://shop.example/page")
			if err != nil {
				t.Fatal(err)
			}
			answer.Body.Close()
			if took := time.Since(start); took > 3100*time.Millisecond {
				t.Errorf("a page took %v to load", took)
			}
		}
	})
}

func TestR34_R38_PollRequestsThatAreRefused(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		client := &http.Client{Transport: &http.Transport{DialContext: h.dial, DisableKeepAlives: true}}
		good := fmt.Sprintf(`{"protocol":[%q]}`, wire.Subprotocol)
		for name, c := range map[string]struct {
			method, kind, origin, body string
			want                       int
		}{
			"HEAD while the hub serves": {"HEAD", "", "", "", 204},
			"a GET":                     {"GET", "", "", "", 405},
			"a form":                    {"POST", "application/x-www-form-urlencoded", "http://shop.example", "a=b", 415},
			"no Origin":                 {"POST", "application/json", "", good, 403},
			"a foreign Origin":          {"POST", "application/json", "http://evil.example", good, 403},
			"no JSON":                   {"POST", "application/json", "http://shop.example", "{", 400},
			"more than 4 MiB":           {"POST", "application/json", "http://shop.example", strings.Repeat(" ", 4<<20+1), 413},
			"a poll":                    {"POST", "application/json; charset=utf-8", "http://shop.example", good, 200},
		} {
			r := must(http.NewRequest(c.method, "http://shop.example/poll", strings.NewReader(c.body)))
			r.Header.Set("Content-Type", c.kind)
			if c.origin != "" {
				r.Header.Set("Origin", c.origin)
			}
			answer, err := client.Do(r)
			if err != nil {
				t.Errorf("%s: %v", name, err)
				continue
			}
			answer.Body.Close()
			if answer.StatusCode != c.want || answer.Header.Get("Cache-Control") != "private, no-store" {
				t.Errorf("%s: status %d, Cache-Control %q, want %d and private, no-store", name, answer.StatusCode, answer.Header.Get("Cache-Control"), c.want)
			}
		}
		time.Sleep(time.Second) // the server closes the connection of the large body after a while
	})
}

// A client of another version is told which one the server speaks.
func TestPollOfAnotherVersionIsClosed(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		a, _, err := h.request(t.Context(), "alice", "session", map[string]any{"protocol": []string{"lockstep.v9", wire.AnyVersion}})
		if err != nil || a.Close == nil || a.Close.Code != wire.CloseVersion || a.Close.Reason != wire.Subprotocol {
			t.Errorf("answered %+v, %v, want close code %d and %s", a, err, wire.CloseVersion, wire.Subprotocol)
		}
	})
}

// An application cancels its BaseContext at a shutdown, while the client still waits for the answer.
func TestPollWhoseContextEndsTellsTheClientToStartAgain(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		sub := wire.Command{Type: "sub", Number: 1, Scopes: []wire.Subscribe{{Scope: "s", Token: h.token("", "", cart("a"), tN)}}}
		poll := func(ctx context.Context) (answer pollAnswer) {
			body := must(json.Marshal(map[string]any{"protocol": []string{wire.Subprotocol}, "wait": 5000, "commands": []any{sub}}))
			r := httptest.NewRequestWithContext(ctx, http.MethodPost, "http://shop.example/poll", bytes.NewReader(body))
			r.Header = http.Header{"Origin": {"http://shop.example"}, "Content-Type": {"application/json"}}
			recorded := httptest.NewRecorder()
			h.hub.PollHandler().ServeHTTP(recorded, r)
			if err := json.Unmarshal(recorded.Body.Bytes(), &answer); err != nil {
				t.Fatal(err)
			}
			return answer
		}
		sub.Scopes[0].Version = poll(t.Context()).Versions["s"]
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if answer := poll(ctx); answer.Close == nil || answer.Close.Code != 1012 {
			t.Errorf("the answer has the close %v and the versions %v, want the code 1012", answer.Close, answer.Versions)
		}
	})
}

package hub_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// Without heartbeats, pages are told to expect none for longer than any page stays open. Browsers' timers cannot wait for 2³¹ ms.
func TestR16_WithoutHeartbeatsQuietConnectionsStay(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.Heartbeat, c.Renew = -1, -1 })
		p := h.browse("alice")
		time.Sleep(time.Hour)
		hello := p.received("hello")
		if len(hello) != 1 || hello[0].Heartbeat < (7*24*time.Hour).Milliseconds() || hello[0].Heartbeat > 1<<31*3/4 {
			t.Errorf("greeted with %+v", hello)
		}
		if len(p.received("ping")) != 0 || p.closeCode() != 0 {
			t.Errorf("%d pings, closed with %d", len(p.received("ping")), p.closeCode())
		}
	})
}

// A page that answers no heartbeat is removed within two of them, and nothing is rendered or compared for it afterwards.
func TestR16_R17_HeartbeatsEndSilentConnectionsOnly(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		var pages []*page
		for i := range 100 {
			p := h.browse(fmt.Sprint("user", i))
			p.get("s", cart("a"), tN)
			p.subscribe("s")
			pages = append(pages, p)
		}
		time.Sleep(2 * time.Minute)
		for _, p := range pages {
			if p.closeCode() != 0 || len(p.received("ping")) < 7 {
				t.Fatalf("a live connection got %d pings and was closed with %d", len(p.received("ping")), p.closeCode())
			}
			p.mu.Lock()
			p.mute = true
			p.mu.Unlock()
		}
		time.Sleep(31 * time.Second)
		synctest.Wait()
		for _, p := range pages {
			if p.closeCode() != wire.CloseStalled {
				t.Fatalf("a silent connection was closed with %d, want %d", p.closeCode(), wire.CloseStalled)
			}
		}
		renders, compares := w.rendered("n"), w.count(&w.compares)
		w.set(cart("a"), "n", 2)
		time.Sleep(10 * time.Second)
		if w.rendered("n") != renders || w.count(&w.compares) != compares {
			t.Error("the hub still renders or compares, although no page is open")
		}
	})
}

// The hub closes a connection when the viewer's identity expires, and within Config.Renew. The page then reconnects through the
// application's middleware, which decides again.
func TestConnectionIsRenewed(t *testing.T) {
	for name, c := range map[string]struct {
		expires       time.Duration
		renew         time.Duration
		after, before time.Duration
	}{
		"when the identity expires":           {5 * time.Minute, time.Hour, 5 * time.Minute, 5*time.Minute + time.Second},
		"within 30 seconds":                   {0, 0, 25 * time.Second, 30 * time.Second},
		"before an identity that lasts a day": {24 * time.Hour, time.Hour, 53 * time.Minute, time.Hour},
		"when it expires, without Renew":      {2 * time.Hour, -1, 2 * time.Hour, 2*time.Hour + time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				start := time.Now()
				h := open(t, w, func(cfg *hub.Config) {
					cfg.Renew = c.renew
					cfg.Identify = func(r *http.Request) realtime.Identity {
						who := realtime.Identity{Principal: r.Header.Get("X-User")}
						if c.expires > 0 {
							who.Expires = start.Add(c.expires)
						}
						return who
					}
				})
				p, q := h.browse("alice"), h.browse("bob")
				time.Sleep(c.after - time.Since(start) - time.Second)
				synctest.Wait()
				if p.closeCode() != 0 {
					t.Fatalf("closed with %d before its time", p.closeCode())
				}
				<-p.done
				<-q.done
				if p.closeCode() != websocket.StatusServiceRestart || time.Since(start) > c.before {
					t.Errorf("closed with %d after %v, want %d before %v", p.closeCode(), time.Since(start), websocket.StatusServiceRestart, c.before)
				}
			})
		})
	}
}

// Run closes all connections with a time within which to return, also those that read nothing.
func TestR21_ShutdownClosesAllConnections(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		var pages []*page
		for i := range 50 {
			p := h.browse(fmt.Sprint("user", i))
			p.get("s", cart("a"), tN, tGreeting)
			p.subscribe("s")
			pages = append(pages, p)
		}
		stuck := h.connect("stuck", "s")
		defer stuck.CloseNow()
		h.follow(stuck, cart("a"), tN)
		synctest.Wait()
		w.set(cart("a"), "n", 2)
		start := time.Now()
		if err := h.stop(); err != nil {
			t.Error(err)
		}
		if took := time.Since(start); took > 5*time.Second {
			t.Errorf("shutdown took %v", took)
		}
		time.Sleep(time.Second) // for pages that paused between two polls
		synctest.Wait()
		for _, p := range pages {
			code, reason := p.closeCode(), ""
			if code != 0 {
				reason = p.closed.Reason
			}
			if code != websocket.StatusServiceRestart && (!w.polls || code != websocket.StatusTryAgainLater) {
				t.Fatalf("closed with %d, want %d", code, websocket.StatusServiceRestart)
			}
			if ms, err := strconv.Atoi(reason); err != nil || ms < 500 || ms > 30000 {
				t.Fatalf("the reason is %q, want milliseconds", reason)
			}
		}
		if len(w.follow) != 0 || len(w.revoking) != 0 {
			t.Error("the hub still follows the runtime")
		}
		if code, _ := h.refusal("late", "s"); code != websocket.StatusTryAgainLater {
			t.Errorf("after shutdown a socket was closed with %d, want %d", code, websocket.StatusTryAgainLater)
		}
	})
}

func TestSocketsBeforeRunAreToldToTryLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		idle := must(hub.New(config(newTestApp(), &logged{})))
		ws, _, err := dialSocket(serve(t, idle), "http://shop.example", nil)
		if err != nil {
			t.Fatal(err)
		}
		_, _, err = ws.Read(context.Background())
		if code := websocket.CloseStatus(err); code != websocket.StatusTryAgainLater {
			t.Errorf("closed with %d, want %d", code, websocket.StatusTryAgainLater)
		}
		ctx, cancel := context.WithCancel(context.Background())
		cancel()
		if err := idle.Run(ctx); err != nil {
			t.Error(err)
		}
		if err := idle.Run(ctx); err == nil {
			t.Error("a second Run was accepted")
		}
	})
}

// Run does not wait for a component that ignores its context. Its error says so.
func TestRunReturnsAlthoughAComponentDoesNot(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		release := make(chan struct{})
		h := open(t, w)
		p := h.browse("x")
		p.get("s", cart("a"), tGreeting)
		p.subscribe("s")
		settle()
		w.with(func() { w.beforeGet = func() { <-release } })
		w.set(cart("a"), "n", 2)
		synctest.Wait()
		start := time.Now()
		if err := h.stop(); err == nil || time.Since(start) > 10*time.Second {
			t.Errorf("Run returned %v after %v, want an error soon", err, time.Since(start))
		}
		h.stop = func() error { return nil }
		close(release)
	})
}

// A browser calls an answer without a subprotocol that it offered no WebSocket at all, so the hub accepts "lockstep" and then closes.
func TestR24_ClientsOfAnotherVersionAreToldSo(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		for _, protocols := range [][]string{nil, {"lockstep.v0"}, {"other"}, {"lockstep.v2", wire.AnyVersion}, {wire.AnyVersion, "other"}} {
			ws, _, err := websocket.Dial(context.Background(), "ws://shop.example/socket", &websocket.DialOptions{
				HTTPClient: &http.Client{Transport: &http.Transport{DialContext: h.dial}}, Subprotocols: protocols,
				HTTPHeader: http.Header{"Origin": {"http://shop.example"}},
			})
			if err != nil {
				t.Fatal(err)
			}
			want := ""
			if slices.Contains(protocols, wire.AnyVersion) {
				want = wire.AnyVersion
			}
			if got := ws.Subprotocol(); got != want {
				t.Errorf("%q: subprotocol %q, want %q", protocols, got, want)
			}
			_, data, err := ws.Read(context.Background())
			if code := websocket.CloseStatus(err); code != wire.CloseVersion {
				t.Errorf("%q: closed with %d after %q, want %d", protocols, code, data, wire.CloseVersion)
			}
		}
	})
}

func TestR23_RequestsThatAreNoUpgradeAreRefused(t *testing.T) {
	log := &logged{}
	idle := must(hub.New(config(newTestApp(), log)))
	for _, c := range []struct {
		method string
		major  int
		key    string
		want   int
	}{
		{"CONNECT", 2, "", http.StatusHTTPVersionNotSupported},
		{"GET", 2, "", http.StatusHTTPVersionNotSupported},
		{"POST", 1, "", http.StatusMethodNotAllowed},
		{"GET", 1, "", http.StatusUpgradeRequired},
		{"GET", 1, "dGhlIHNhbXBsZSBub25jZQ==", http.StatusUpgradeRequired}, // a proxy removed Upgrade
		{"GET", 1, "dGhlIHNhbXBsZSBub25jZQ==", http.StatusUpgradeRequired},
	} {
		r := httptest.NewRequest(c.method, "http://shop.example/socket", nil)
		r.ProtoMajor, r.ProtoMinor = c.major, 1
		r.Header.Set("Origin", "http://shop.example")
		if c.key != "" {
			r.Header.Set("Sec-WebSocket-Key", c.key)
		}
		answer := httptest.NewRecorder()
		idle.ServeHTTP(answer, r)
		if answer.Code != c.want {
			t.Errorf("%s over HTTP/%d: %d, want %d", c.method, c.major, answer.Code, c.want)
		}
	}
	if n := log.count("proxy_set_header Upgrade"); n != 1 {
		t.Errorf("the log names the fix for nginx %d times, want once:\n%s", n, log)
	}
}

// Commits, heartbeats, checks, revocations and reconnects happen at random on real connections. All pages end current, and the race
// detector finds nothing.
func TestR27_ManyWritersAtOnce(t *testing.T) {
	w := newTestApp()
	w.set(cart("a"), "n", 1)
	h := open(t, w, func(c *hub.Config) {
		c.Heartbeat, c.Recheck, c.Compare = 50*time.Millisecond, 10*time.Millisecond, 5*time.Millisecond
	})
	h.dial = loopback(t, signedIn(h.hub))
	stop := make(chan struct{})
	var commits, pages sync.WaitGroup
	for i := range 4 {
		commits.Go(func() {
			for n := 0; ; n++ {
				select {
				case <-stop:
					return
				case <-time.After(time.Millisecond):
					w.set(cart("a"), []string{"n", "m"}[i%2], n%20)
				}
			}
		})
	}
	for i := range 30 {
		pages.Go(func() {
			rnd := rand.New(rand.NewPCG(uint64(i), 27))
			p := h.browse(fmt.Sprint("user", i))
			p.get("s", cart("a"), tN, tM, tGreeting, tStaff, tParent)
			reconnect := func() {
				p.drop()
				h.attach(p, "session-"+p.user)
				p.subscribe("s")
			}
			for range 6 {
				switch rnd.IntN(4) {
				case 0:
					reconnect()
				case 1:
					h.revoke(realtime.Revocation{Actor: cart("a")})
				}
				p.subscribe("s")
				time.Sleep(time.Duration(rnd.IntN(20)) * time.Millisecond)
			}
			<-stop
			eventually(t, func() bool {
				if p.ended() != nil { // on a busy machine, a heartbeat may have had no answer in time
					reconnect()
				}
				return !slices.ContainsFunc([]wire.Target{tN, tM, tGreeting, tStaff}, func(target wire.Target) bool {
					return p.shows("s", target) != w.fresh(p.user, cart("a"), target)
				})
			})
		})
	}
	time.AfterFunc(time.Second, func() { close(stop) })
	commits.Wait()
	pages.Wait()
}

// Goroutines and heap return to where they were, however connections end.
func TestR29_ConnectionsLeaveNothingBehind(t *testing.T) {
	w := newTestApp()
	w.set(cart("a"), "n", 1)
	h := open(t, w)
	h.dial = loopback(t, signedIn(h.hub))
	cycle := func(i int) {
		p := h.browse(fmt.Sprint("user", i%7))
		p.get("s", cart("a"), tN, tGreeting)
		p.get("u", cart(fmt.Sprint(i)), tN)
		p.subscribe("s", "u")
		switch i % 3 {
		case 0: // the connection ends before the answer
		case 1:
			p.sendText("not a command")
			eventually(t, func() bool { return len(p.received("ok")) == 2 })
		case 2:
			w.set(cart("a"), "n", i)
			p.ws.Close(websocket.StatusNormalClosure, "")
		}
		p.drop()
		p.forget()
	}
	for i := range 30 {
		cycle(i)
	}
	var before, after runtime.MemStats
	var goroutines int
	eventually(t, func() bool { // until the number is stable
		runtime.GC()
		last := goroutines
		goroutines = runtime.NumGoroutine()
		return goroutines == last
	})
	runtime.ReadMemStats(&before)
	cycles := 300
	if full {
		cycles = 2000
	}
	for i := range cycles {
		cycle(i)
	}
	eventually(t, func() bool { runtime.GC(); return runtime.NumGoroutine() <= goroutines+5 })
	runtime.ReadMemStats(&after)
	if grown := int64(after.HeapAlloc) - int64(before.HeapAlloc); grown > int64(cycles)*3<<10 {
		t.Errorf("the heap grew by %d KiB in %d connections", grown>>10, cycles)
	}
}

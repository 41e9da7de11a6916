package hub_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// comeBack connects pages as clients do: each at a random moment within the time that the server named. It returns when all were
// answered.
func comeBack(t *testing.T, h *testHub, pages []*page, within time.Duration) {
	random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
	var back sync.WaitGroup
	for _, p := range pages {
		wait := time.Duration(random.Int64N(int64(within)))
		back.Go(func() {
			time.Sleep(wait)
			h.attach(p, "session-"+p.user)
			p.subscribe("s")
			for !p.isAnswered("s") {
				time.Sleep(20 * time.Millisecond)
			}
		})
	}
	back.Wait()
}

// A server restarts while a commit is delivered to all of its pages. They return at different times, the hub answers only
// Config.Resyncs of them at once, and each page ends current.
func TestR13_R21_AllPagesReturnAfterARestart(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		clients := 200
		if full {
			clients = 1000
		}
		const resyncs = 4
		var busy, most atomic.Int64
		slowPolicies := func(c *hub.Config) {
			c.Resyncs, c.Recheck = resyncs, -1
			c.Subscribe = []realtime.Middleware{func(next realtime.SubscribeFunc) realtime.SubscribeFunc {
				return func(ctx context.Context, r actors.Request) error {
					n := busy.Add(1)
					defer busy.Add(-1)
					for old := most.Load(); n > old && !most.CompareAndSwap(old, n); old = most.Load() {
					}
					time.Sleep(20 * time.Millisecond)
					return next(ctx, r)
				}
			}}
		}
		before := open(t, w, slowPolicies)
		var pages []*page
		for i := range clients {
			p := &page{h: before, user: fmt.Sprint("user", i), scopes: map[string]*scope{}}
			p.get("s", cart("a"), tN, tGreeting)
			pages = append(pages, p)
		}
		comeBack(t, before, pages, 100*time.Millisecond)
		start := time.Now()
		w.set(cart("a"), "n", 2)
		if err := before.stop(); err != nil {
			t.Error(err)
		}
		if took := time.Since(start); took > 5*time.Second {
			t.Errorf("shutdown took %v", took)
		}
		synctest.Wait()
		w.set(cart("a"), "n", 3) // while no server runs
		after := open(t, w, slowPolicies)
		most.Store(0)
		want := fmt.Sprint(500 + 2*clients)
		for _, p := range pages {
			<-p.done
			if p.closed == nil || p.closed.Code != websocket.StatusServiceRestart || p.closed.Reason != want {
				t.Fatalf("%s was closed with %v, want %d and %s ms for %d pages", p.user, p.closed, websocket.StatusServiceRestart, want, clients)
			}
		}
		comeBack(t, after, pages, time.Duration(must(strconv.Atoi(want)))*time.Millisecond)
		settle()
		for _, p := range pages {
			p.wantFresh("s", tN, tGreeting)
		}
		if most.Load() != resyncs {
			t.Errorf("%d pages were answered at once, want %d", most.Load(), resyncs)
		}
	})
}

// More pages than may wait are told to try later, at different times, and all of them are current in the end.
func TestR13_SurplusPagesAreToldToTryLater(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.Resyncs, c.Recheck = 1, -1 })
		w.with(func() {
			w.allow = func(context.Context, actors.Request) error { time.Sleep(5 * time.Millisecond); return nil }
		})
		const clients = 900
		var pages []*page
		for i := range clients {
			p := h.browse(fmt.Sprint("user", i))
			p.get("s", cart("a"), tN)
			pages = append(pages, p)
		}
		w.set(cart("a"), "n", 2)
		for _, p := range pages {
			p.subscribe("s")
		}
		time.Sleep(time.Minute)
		synctest.Wait()
		later, delays := 0, map[int64]bool{}
		for _, p := range pages {
			p.wantFresh("s", tN)
			if no := p.received("no"); len(no) > 0 {
				later++
				delays[no[0].After] = true
				if no[0].Reason != wire.Later || !no[0].Retry || no[0].After < 1000 || no[0].After >= 2000 {
					t.Fatalf("%s was told %+v, want to try again in one to two seconds", p.user, no[0])
				}
			}
		}
		if later < clients-513-10 || len(delays) < 50 {
			t.Errorf("%d pages were told to try later, with %d different delays; want all that are too many, spread", later, len(delays))
		}
	})
}

// silentRelay is a proxy between pages and the server. When it freezes, it drops what both sides send and closes nothing.
type silentRelay struct {
	net.Conn
	frozen *atomic.Bool
}

func (r silentRelay) Read(p []byte) (int, error) {
	for {
		n, err := r.Conn.Read(p)
		if err != nil || !r.frozen.Load() {
			return n, err
		}
	}
}

func (r silentRelay) Write(p []byte) (int, error) {
	if r.frozen.Load() {
		return len(p), nil
	}
	return r.Conn.Write(p)
}

// All writes to pages behind a frozen relay succeed. Within two heartbeats the hub has removed these pages, and other pages are
// not affected.
func TestR16_PagesBehindAFrozenRelayAreRemoved(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		var f figures
		h := open(t, w, func(c *hub.Config) { c.Metrics = &f })
		other := h.browse("other")
		other.get("s", cart("a"), tN)
		other.subscribe("s")
		var frozen atomic.Bool
		direct := h.dial
		h.dial = func(ctx context.Context, network, addr string) (net.Conn, error) {
			c, err := direct(ctx, network, addr)
			return silentRelay{c, &frozen}, err
		}
		for i := range 200 {
			p := h.browse(fmt.Sprint("user", i))
			p.get("s", cart("a"), tN, tGreeting)
			p.get("own", cart(p.user), tN)
			p.subscribe("s", "own")
		}
		settle()
		f.want(t, map[string]int{"connections": 201, "subscriptions": 401, "topics": 201})
		frozen.Store(true)
		for i := range 31 {
			w.set(cart("a"), "n", 10+i)
			time.Sleep(time.Second)
		}
		time.Sleep(3 * time.Second) // for close frames that have no answer
		synctest.Wait()
		f.want(t, map[string]int{"connections": 1, "subscriptions": 1, "topics": 1, "closed silent": 200})
		other.wantFresh("s", tN)
	})
}

// Several floods at full speed are closed with a code after which a client backs off. Meanwhile other pages get their updates.
func TestR47_FloodsDoNotDelayOtherPages(t *testing.T) {
	w := newTestApp()
	w.set(cart("b"), "n", 1)
	h := open(t, w, func(c *hub.Config) { c.Logger = nil })
	h.dial = loopback(t, signedIn(h.hub))
	other := h.browse("other")
	other.get("s", cart("b"), tN)
	other.subscribe("s")
	eventually(t, func() bool { return len(other.received("ok")) == 1 })
	floods := map[string]func(i int) string{
		"forged tokens":    func(i int) string { return string(subscribeFrame(i, fmt.Sprint("s", i), "forged")) },
		"unknown commands": func(int) string { return `{"t":"what"}` },
		"garbage":          func(int) string { return "1" },
	}
	pages := map[string]*page{}
	var flooding sync.WaitGroup
	for name, frame := range floods {
		p := h.browse(name)
		pages[name] = p
		flooding.Go(func() {
			for i := 0; p.ws.Write(t.Context(), websocket.MessageText, []byte(frame(i))) == nil; i++ {
			}
		})
	}
	for value := range 5 {
		w.set(cart("b"), "n", 2+value)
		eventually(t, func() bool { return other.shows("s", tN) == w.fresh("other", cart("b"), tN) })
	}
	flooding.Wait()
	for name, p := range pages {
		<-p.done
		if code := p.closeCode(); code != wire.CloseProtocol {
			t.Errorf("%s: closed with %d (%v), want %d", name, code, p.ended(), wire.CloseProtocol)
		}
	}
	if n := w.count(&w.reads); n > 10 {
		t.Errorf("floods caused %d reads", n)
	}
}

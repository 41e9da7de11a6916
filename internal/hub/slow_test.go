package hub_test

import (
	"context"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"runtime"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// patient lets pages read nothing for as long as they like.
func patient(c *hub.Config) {
	c.WriteStall, c.Heartbeat, c.Recheck, c.Renew = time.Hour, -1, -1, -1
}

// noise returns a text that compression only halves, so that it does not fit into the buffer of a page that reads nothing.
func noise(size int) string {
	data := make([]byte, size/2)
	must(rand.NewChaCha8([32]byte{}).Read(data))
	return hex.EncodeToString(data)
}

// What waits for a page that reads nothing is the newest HTML of each target, however many commits there were.
func TestC7_SlowReaderCostsWhatItsPageShows(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		big := noise(100 << 10)
		w.parts["big"] = part{observes: []string{"n"}, render: func(_ context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
			return fmt.Sprint(s["n"], big), nil, nil
		}}
		target := wire.Target{Component: "big"}
		h := open(t, w, patient)
		slow, quick := h.browse("slow"), h.browse("quick")
		for _, p := range []*page{slow, quick} {
			p.get("s", cart("a"), target, tM)
			p.subscribe("s")
		}
		settle()
		slow.stopReading()
		var before, after runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&before)
		for i := range 300 { // 30 MB
			w.set(cart("a"), "n", 2+i)
			w.set(cart("a"), "m", 2+i)
			time.Sleep(time.Second)
		}
		quick.wantFresh("s", target, tM)
		quick.mu.Lock()
		quick.frames = nil
		quick.mu.Unlock()
		runtime.GC()
		runtime.ReadMemStats(&after)
		if grown := int64(after.HeapAlloc) - int64(before.HeapAlloc); grown > 4<<20 {
			t.Errorf("the heap grew by %d KiB for a page that reads nothing", grown>>10)
		}
		slow.readAgain()
		settle()
		slow.wantFresh("s", target, tM)
		if n := len(slow.received("f")); n > 5 {
			t.Errorf("%d frames after 600 missed commits, want the newest of two targets", n)
		}
	})
}

func TestC7_PageThatReadsNothingIsDisconnected(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		slow := h.connect("slow", "s") // does not even read the answer to its subscribe
		defer slow.CloseNow()
		h.follow(slow, cart("a"), tN)
		q := h.browse("quick")
		q.get("s", cart("a"), tN)
		q.subscribe("s")
		time.Sleep(9 * time.Second)
		if contains(h.log.String(), "reads too slowly") {
			t.Fatal("the page was disconnected too early")
		}
		time.Sleep(1500 * time.Millisecond)
		if !contains(h.log.String(), "reads too slowly") {
			t.Fatal("the page was not disconnected after ten seconds")
		}
		w.set(cart("a"), "n", 2)
		settle()
		q.wantFresh("s", tN)
	})
}

// A scope with more HTML than may wait for a page is refused. A page for which more gathers is disconnected, and current when it returns.
func TestC7_WaitingHTMLIsLimited(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		big := noise(10 << 10)
		w.parts["big"] = part{observes: []string{"n"}, render: func(_ context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
			return fmt.Sprint(r.Target.Key, " ", s["n"], big), nil, nil
		}}
		bigs := func(n int) (all []wire.Target) {
			for i := range n {
				all = append(all, wire.Target{Component: "big", Key: fmt.Sprint(i)})
			}
			return all
		}
		h := open(t, w, patient, func(c *hub.Config) { c.MaxPending = 100 << 10 })
		p := h.browse("x")
		p.get("large", cart("a"), bigs(11)...).version = ""
		p.subscribe("large")
		settle()
		if p.reason("large") != wire.Limit || !contains(h.log.String(), "bytes of HTML") {
			t.Errorf("a scope with more HTML than may wait was answered %q, want limit and a log entry", p.reason("large"))
		}
		slow, quick := h.browse("slow"), h.browse("quick")
		for _, id := range []string{"a", "b"} { // each fits, both together do not
			w.set(cart(id), "n", 1)
			slow.get(id, cart(id), bigs(8)...)
		}
		quick.get("a", cart("a"), bigs(8)...)
		slow.subscribe("a", "b")
		quick.subscribe("a")
		settle()
		slow.stopReading()
		for i := range 3 {
			w.set(cart("a"), "n", 2+i)
			w.set(cart("b"), "n", 2+i)
			settle()
		}
		if !contains(h.log.String(), "too much data waits") {
			t.Error("the page for which too much waits was not disconnected")
		}
		quick.wantFresh("a", bigs(8)...)
		slow.readAgain()
		slow.drop()
		h.attach(slow, "session-slow")
		slow.subscribe("a")
		slow.subscribe("b")
		settle()
		slow.wantFresh("a", bigs(8)...)
		slow.wantFresh("b", bigs(8)...)
	})
}

// A client that sends commands faster than the hub carries them out has to wait. The hub reads nothing while it works on a command, and
// does not take the client for a silent one.
func TestR47_ClientWaitsWhileItsCommandIsCarriedOut(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.Recheck = -1 })
		w.with(func() {
			w.allow = func(context.Context, actors.Request) error { time.Sleep(9 * time.Second); return nil }
		})
		p := h.browse("x")
		var names []string
		for i := range 10 {
			names = append(names, fmt.Sprint(i))
			p.get(names[i], cart("a"), tN)
		}
		p.subscribe(names...)
		synctest.Wait()
		var sent atomic.Int64
		go func() {
			for range 5000 {
				p.send(wire.Command{Type: "unsub", Scope: "unknown"})
				sent.Add(1)
			}
		}()
		time.Sleep(2 * time.Minute)
		if n := sent.Load(); n > 500 {
			t.Errorf("the hub took %d commands while it worked on one", n)
		}
		time.Sleep(5 * time.Minute)
		synctest.Wait()
		if n := sent.Load(); n != 5000 || p.closeCode() != 0 || !p.isAnswered("9") {
			t.Errorf("%d of 5000 commands were taken in the end, closed with %d", n, p.closeCode())
		}
	})
}

package hub_test

import (
	"context"
	"fmt"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// The first commit after a pause is shown at once, and 200 commits a second are shown about ten times a second.
func TestR12_ManyCommitsAreShownTenTimesASecond(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN)
		p.subscribe("s")
		settle()
		reads, renders := w.count(&w.reads), w.rendered("n")
		for i := range 2000 {
			w.set(cart("a"), "n", 2+i)
			time.Sleep(5 * time.Millisecond)
			if i == 0 {
				synctest.Wait()
				if n := len(p.received("f")); n != 1 {
					t.Errorf("%d frames right after the first commit, want 1", n)
				}
			}
			if n := len(p.received("f")); i%100 == 99 && n < i/100+1 {
				t.Fatalf("%d updates in %d half seconds", n, i/100+1)
			}
		}
		frames := len(p.received("f"))
		time.Sleep(time.Second)
		synctest.Wait()
		p.wantFresh("s", tN)
		for what, n := range map[string]int{"frames": frames, "reads": w.count(&w.reads) - reads, "renders": w.rendered("n") - renders} {
			if n > 120 {
				t.Errorf("%d %s in 10 s with 200 commits a second, want about 10 a second", n, what)
			}
		}
	})
}

func TestR12_EachOfThirtyCommitsASecondIsShownAtOnce(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		p := open(t, w).browse("alice")
		p.get("s", cart("a"), tN)
		p.subscribe("s")
		settle()
		for i := range 90 {
			w.set(cart("a"), "n", 2+i)
			synctest.Wait()
			if n := len(p.received("f")); n != i+1 {
				t.Fatalf("%d frames right after commit %d", n, i+1)
			}
			time.Sleep(time.Second / 30)
		}
	})
}

// countedReads counts the reads of a connection. Behind a pipe, each write of the server is one.
type countedReads struct {
	net.Conn
	n *atomic.Int64
}

func (c countedReads) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.n.Add(1)
	return n, err
}

// All that one commit changes on a page comes in two writes: one for what viewers share, and one for the viewer's own.
func TestR12_OneCommitCostsTwoWrites(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		// The viewer's components take a moment. Otherwise the end of the shared write can fall between them, and send the first one alone.
		for _, name := range []string{tGreeting.Component, tStaff.Component} {
			slow := w.parts[name]
			render := slow.render
			slow.render = func(ctx context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
				time.Sleep(time.Millisecond)
				return render(ctx, r, s)
			}
			w.parts[name] = slow
		}
		h := open(t, w)
		var reads atomic.Int64
		dial := h.dial
		h.dial = func(ctx context.Context, network, addr string) (net.Conn, error) {
			c, err := dial(ctx, network, addr)
			return countedReads{c, &reads}, err
		}
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM, tGreeting, tStaff)
		p.subscribe("s")
		settle()
		before := reads.Load()
		w.commit(cart("a"), change{set: state{"n": 2, "m": 3}, names: []string{"n", "m"}})
		settle()
		p.wantFresh("s", tN, tM, tGreeting, tStaff)
		if n, frames := reads.Load()-before, len(p.received("f")); n > 2 || frames != 4 {
			t.Errorf("%d frames in %d writes, want 4 in at most 2", frames, n)
		}
	})
}

// If one of 1,000 components that show the same observable has other HTML after a commit, only that one is sent.
func TestOneOfAThousandComponentsIsOneFrame(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.parts["row"] = part{observes: []string{"n"}, render: func(_ context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
			if r.Target.Key == "500" {
				return fmt.Sprint("changed ", s["n"]), nil, nil
			}
			return "row " + r.Target.Key, nil, nil
		}}
		var rows []wire.Target
		for i := range 1000 {
			rows = append(rows, wire.Target{Component: "row", Key: fmt.Sprint(i)})
		}
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), rows...)
		p.subscribe("s")
		settle()
		w.set(cart("a"), "n", 2)
		settle()
		p.wantFresh("s", rows[499:502]...)
		if n := len(p.received("f")); n != 1 {
			t.Errorf("%d components were sent, want the one that changed", n)
		}
	})
}

package hub_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// While another build uses the database, commits without a broadcast or with incomplete names are found, and everything is rendered once.
func TestC1_AnotherBuildsCommitsAreFound(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.mixed = true
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM, tGreeting)
		p.subscribe("s")
		settle()
		w.commit(cart("a"), change{set: state{"m": 2}, quiet: true}) // m is nothing that the other build knows
		time.Sleep(2 * time.Second)
		synctest.Wait()
		p.wantFresh("s", tN, tM, tGreeting)
		frames, reads := len(p.received("f")), w.count(&w.reads)
		time.Sleep(10 * time.Second)
		synctest.Wait()
		if f, r := len(p.received("f"))-frames, w.count(&w.reads)-reads; f != 0 || r != 0 {
			t.Errorf("%d frames and %d reads more of the same snapshot", f, r)
		}

		// This build commits on top of a commit of the other build that had no broadcast, before any comparison.
		w.deliver = func(tell func(untyped.Broadcast), b untyped.Broadcast) { b.Inherited = true; tell(b) }
		w.commit(cart("a"), change{set: state{"m": 3}, quiet: true})
		w.set(cart("a"), "n", 4)
		settle()
		p.wantFresh("s", tN, tM, tGreeting)
	})
}

// If all processes run one build, a commit without a broadcast causes no read and no render, and one question for other builds.
func TestC1_SilentCommitsOfOneBuildCostNothing(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM)
		p.subscribe("s")
		settle()
		reads, asked := w.count(&w.reads), w.count(&w.askedMixed)
		for i := range 5 {
			w.set(cart("a"), "n", 10+i)
			time.Sleep(2 * time.Second)
		}
		if n := w.count(&w.askedMixed) - asked; n != 0 {
			t.Errorf("asked for other builds %d times", n)
		}
		reads = w.count(&w.reads)
		w.commit(cart("a"), change{set: state{"hidden": 1}, quiet: true})
		time.Sleep(10 * time.Second)
		synctest.Wait()
		if n := w.count(&w.askedMixed) - asked; n != 1 {
			t.Errorf("asked for other builds %d times for one commit", n)
		}
		if n := w.count(&w.reads) - reads; n != 0 {
			t.Errorf("%d snapshots read", n)
		}
		w.deliver = func(tell func(untyped.Broadcast), b untyped.Broadcast) { b.Inherited = true; tell(b) }
		rendered := w.rendered("m")
		w.set(cart("a"), "n", 99)
		settle()
		p.wantFresh("s", tN, tM)
		if n := w.rendered("m") - rendered; n > 1 { // one of them is wantFresh's
			t.Errorf("m was rendered %d times for a change of n", n)
		}
	})
}

// If the database cannot be read, the hub asks again whether other builds use it.
func TestC1_OtherBuildsAreLookedForAgainAfterAFailure(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.mixed = true
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM)
		p.subscribe("s")
		settle()
		w.with(func() { w.readErr = errors.New("down") })
		w.commit(cart("a"), change{set: state{"m": 2}, quiet: true})
		time.Sleep(5 * time.Second)
		w.with(func() { w.readErr = nil })
		time.Sleep(2 * time.Second)
		synctest.Wait()
		p.wantFresh("s", tN, tM)
	})
}

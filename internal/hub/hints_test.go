package hub_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// hint returns the notification about another process's broadcast. It has no names and covers no revisions.
func hint(a actors.Address, instance string, revision int64) untyped.Broadcast {
	return untyped.Broadcast{Actor: a, Instance: instance, Revision: revision, Previous: revision}
}

// A hint about another process's commit makes pages current at once. Repeated, old and wrong hints change nothing on the page.
func TestC1_C2_HintsOfOtherProcesses(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		var told []untyped.Broadcast
		silent := true
		w.deliver = func(tell func(untyped.Broadcast), b untyped.Broadcast) {
			told = append(told, b)
			if !silent {
				tell(hint(b.Actor, b.Instance, b.Revision))
			}
		}
		h := open(t, w, noCompare)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM)
		p.subscribe("s")
		settle()

		w.set(cart("a"), "n", 2) // its hint is lost
		w.set(cart("a"), "m", 2)
		silent = false
		w.set(cart("a"), "n", 3)
		settle()
		p.wantFresh("s", tN, tM)

		reads := w.count(&w.reads)
		tellAll := func(all ...untyped.Broadcast) {
			for _, b := range all {
				w.mu.Lock()
				for _, tell := range w.follow {
					defer tell(b)
				}
				w.mu.Unlock()
			}
		}
		last := told[len(told)-1]
		for range 50 { // fewer than the inbox keeps one by one
			for _, b := range told {
				tellAll(hint(b.Actor, b.Instance, b.Revision))
			}
		}
		settle()
		if n := w.count(&w.reads) - reads; n != 0 {
			t.Errorf("%d reads for hints of what is shown", n)
		}
		frames := len(p.received("f"))
		tellAll(hint(cart("a"), "another", 1<<40), hint(cart("a"), last.Instance, -1))
		settle()
		if n := len(p.received("f")) - frames; n != 0 {
			t.Errorf("%d frames for hints of what never was", n)
		}
		tellAll(hint(cart("a"), last.Instance, 1<<60)) // invented: it costs a render, and hides nothing
		settle()
		w.set(cart("a"), "n", 4)
		settle()
		p.wantFresh("s", tN, tM)
	})
}

// If all hints are lost, pages are current within one comparison and a second.
func TestC1_LostHintsAreFoundByComparing(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		w.deliver = func(func(untyped.Broadcast), untyped.Broadcast) {}
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM)
		p.subscribe("s")
		settle()
		w.set(cart("a"), "n", 2)
		time.Sleep(2 * time.Second)
		synctest.Wait()
		p.wantFresh("s", tN, tM)
	})
}

func TestC3_SnapshotThatIsAheadOfItsBroadcastIsShownCompletely(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		p := open(t, w).browse("alice")
		p.get("s", cart("a"), tN, tM)
		p.subscribe("s")
		settle()
		var notifications []func()
		w.deliver = func(notify func(untyped.Broadcast), b untyped.Broadcast) {
			notifications = append(notifications, func() { notify(b) })
		}
		w.set(cart("a"), "n", 41)
		w.set(cart("a"), "m", 42)
		for _, notify := range notifications {
			notify()
			synctest.Wait()
		}
		settle()
		p.wantFresh("s", tN, tM)
	})
}

// A comparison that finds a commit whose broadcast is still on its way does not render what the commit did not change.
func TestC1_ComparisonWaitsForBroadcastsOnTheirWay(t *testing.T) {
	for name, spoil := range map[string]func(w *testApp){
		"still to come": func(w *testApp) {
			w.deliver = func(tell func(untyped.Broadcast), b untyped.Broadcast) {
				time.AfterFunc(30*time.Millisecond, func() { tell(b) })
			}
			w.set(cart("a"), "n", 2)
		},
		"waiting for its turn": func(w *testApp) {
			for n := range 10 {
				w.set(cart("a"), "n", 2+n)
				synctest.Wait()
			}
		},
		"behind a slow render": func(w *testApp) {
			defer w.holdRenders(tN.Component)()
			w.set(cart("a"), "n", 2)
			synctest.Wait()
			w.set(cart("a"), "n", 3)
			time.Sleep(2 * time.Second) // for two comparisons
		},
	} {
		t.Run(name, func(t *testing.T) {
			onBothTransports(t, func(t *testing.T, w *testApp) {
				h := open(t, w)
				p := h.browse("alice")
				p.get("s", cart("a"), tN, tM)
				p.subscribe("s")
				time.Sleep(2*time.Second - 5*time.Millisecond)
				before := w.rendered(tM.Component)
				spoil(w)
				settle()
				if n := w.rendered(tM.Component) - before; n != 0 && !w.polls { // a new poll may render its targets
					t.Errorf("commits of n rendered m %d times", n)
				}
				p.wantFresh("s", tN, tM)
				for _, f := range p.received("f") {
					if f.Target == tM.Name(cart("a")) && !w.polls { // and sends those once that no poll has rendered before
						t.Errorf("a commit of n pushed m, at revision %s", f.Revision)
					}
				}
			})
		})
	}
}

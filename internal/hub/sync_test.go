package hub_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

func withoutComparisons(c *hub.Config) { c.Compare = -1 }

// sync sends a sync, and returns in the millisecond in which its answer arrives.
func (p *page) sync(n int64) {
	p.h.t.Helper()
	p.send(wire.Command{Type: "sync", Number: n})
	p.awaitSynced(n)
}

func (p *page) awaitSynced(n int64) {
	p.h.t.Helper()
	for range 20_000 {
		synctest.Wait()
		if all := p.received("synced"); len(all) > 0 && all[len(all)-1].Number == n {
			return
		}
		time.Sleep(time.Millisecond)
	}
	p.h.t.Fatalf("sync %d got no answer", n)
}

// wantSyncedLast fails if an update has followed the answer to the last sync.
func (p *page) wantSyncedLast() {
	p.h.t.Helper()
	time.Sleep(settled)
	if all := p.received("synced", "f", "l"); all[len(all)-1].Type != "synced" {
		p.h.t.Errorf("an update came after the answer: %+v", all)
	}
}

// commitWithSlow returns a function that makes a component take a second, and commits.
func commitWithSlow(component string) func(*testApp) {
	return func(w *testApp) {
		w.with(func() {
			slow := w.parts[component]
			render := slow.render
			slow.render = func(ctx context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
				time.Sleep(time.Second)
				return render(ctx, r, s)
			}
			w.parts[component] = slow
		})
		w.set(cart("1"), "n", 2)
	}
}

func TestS19_SyncIsAnsweredAfterAllUpdatesOfEarlierCommits(t *testing.T) {
	for name, commit := range map[string]func(w *testApp){
		"a commit of this process": func(w *testApp) { w.set(cart("1"), "n", 2) },
		"a commit whose broadcast does not arrive": func(w *testApp) {
			w.commit(cart("1"), change{set: state{"n": 2}, names: []string{"n"}, lost: true})
		},
		"more commits than the pace of updates allows": func(w *testApp) {
			for i := range 8 {
				w.set(cart("1"), "n", 2+i)
				synctest.Wait()
			}
		},
		"a slow render for the viewer":  commitWithSlow("greeting"),
		"a slow render for all viewers": commitWithSlow("n"),
		"a commit that changes no HTML": func(w *testApp) { w.commit(cart("1"), change{set: state{"x": 2}, quiet: true}) },
		"no commit":                     func(*testApp) {},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				w.commit(cart("1"), change{set: state{"n": 1, "m": 3}})
				p := open(t, w, withoutComparisons).browse("ann")
				p.get("a", cart("1"), tN, tList)
				p.get("b", cart("1"), tGreeting)
				p.subscribe("a", "b")
				time.Sleep(settled)
				if hello := p.received("hello"); !hello[0].Sync {
					t.Errorf("greeted with %+v", hello)
				}
				commit(w)
				start := time.Now()
				p.sync(1)
				if took := time.Since(start); took > 3*time.Second {
					t.Errorf("the answer took %v", took)
				}
				p.wantFresh("a", tN, tList)
				p.wantFresh("b", tGreeting)
				p.wantSyncedLast()
			})
		})
	}
}

func TestS19_SyncOfASlowReaderDoesNotOvertakeItsUpdates(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.set(cart("1"), "n", 1)
		p := open(t, w).browse("ann")
		p.get("a", cart("1"), tN)
		p.subscribe("a")
		time.Sleep(settled)
		p.stopReading()
		for n := range 3 {
			w.set(cart("1"), "n", 2+n)
			time.Sleep(settled)
		}
		p.send(wire.Command{Type: "sync", Number: 1})
		time.Sleep(settled)
		p.readAgain()
		p.awaitSynced(1)
		p.wantSyncedLast()
	})
}

func TestS19_SyncFollowsTheRefusalOfAnActorThatWasCreated(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		p := open(t, w, withoutComparisons).browse("ann")
		p.passive = true
		p.get("a", cart("1"), tN)
		p.subscribe("a")
		time.Sleep(settled)
		w.commit(cart("1"), change{set: state{"n": 1}, lost: true})
		p.sync(1)
		if all := p.received("no", "synced"); len(all) != 2 || all[0].Reason != wire.Later {
			t.Errorf("got %+v, want a refusal and then the answer", all)
		}
	})
}

func TestS19_SyncsOfALargePageReadOnlyRevisionsAndAreLimited(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		p := open(t, w, withoutComparisons).browse("ann")
		var names []string
		for i := range wire.MaxScopes {
			names = append(names, fmt.Sprint(i))
			w.set(cart(names[i]), "n", 1)
			p.get(names[i], cart(names[i]), tN)
		}
		p.subscribe(names[:500]...)
		p.subscribe(names[500:]...)
		time.Sleep(settled)
		reads, policies, renders := w.count(&w.reads), w.count(&w.policies), w.rendered("n")
		p.sync(1)
		if got := [...]int{w.count(&w.compares), w.count(&w.reads) - reads, w.count(&w.policies) - policies, w.rendered("n") - renders}; got != [...]int{2, 0, 0, 0} {
			t.Errorf("one sync needs %v reads of revisions, reads of states, policies and renders", got)
		}
		for n := range int64(1000) {
			p.send(wire.Command{Type: "sync", Number: 2 + n})
			time.Sleep(time.Millisecond)
		}
		p.awaitSynced(1001)
		if n := w.count(&w.compares); n > 2*22 || p.ended() != nil {
			t.Errorf("1,000 syncs in a second need %d reads of revisions; the connection: %v", n, p.ended())
		}
	})
}

func TestS19_SyncWaitsForADatabaseThatFails(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.set(cart("1"), "n", 1)
		p := open(t, w, withoutComparisons).browse("ann")
		p.get("a", cart("1"), tN)
		p.subscribe("a")
		time.Sleep(settled)
		w.with(func() { w.readErr = errors.New("down") })
		w.set(cart("1"), "n", 2)
		time.AfterFunc(2500*time.Millisecond, func() { w.with(func() { w.readErr = nil }) })
		p.sync(1)
		p.wantFresh("a", tN)

		w.with(func() { w.readErr = errors.New("down") })
		p.sync(2) // it is answered in the end, so that a pending change does not stay
	})
}

func TestS19_PollAnswersASyncAtOnce(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.set(cart("1"), "n", 1)
		h := open(t, w)
		sub := wire.Command{Type: "sub", Number: 1, Scopes: []wire.Subscribe{{
			Scope: "a", Token: h.token("ann", "s", cart("1"), tN), Version: wire.Version(w.snapshot(cart("1")).Stamp, "build-1"),
		}}}
		start := time.Now()
		answer, _, err := h.request(t.Context(), "ann", "s", map[string]any{
			"protocol": []string{wire.Subprotocol}, "wait": 15000, "commands": []any{sub, json.RawMessage(`{"t":"sync","n":7}`)},
		})
		if err != nil || !strings.HasSuffix(answer.frames(), `{"t":"synced","n":7}`) || time.Since(start) > time.Second {
			t.Errorf("after %v: %s, %v", time.Since(start), answer.frames(), err)
		}
	})
}

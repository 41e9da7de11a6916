package hub_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// audiences are all kinds of audiences, by name.
var audiences = map[string]wire.Audience{"shared": wire.AllViewers, "by group": wire.ByGroup, "per viewer": wire.PerViewer}

// bigListFor adds the list of bigList for one audience. If it is for single viewers, each item has the viewer's name.
func bigListFor(w *testApp, n int, audience wire.Audience) {
	bigList(w, n)
	shared := w.parts["list"].items
	w.parts["list"] = part{audience: audience, observes: []string{"m"}, group: roleOf, items: func(ctx context.Context, s state) []wire.Item {
		items := shared(ctx, s)
		for i := range items {
			items[i].HTML = strings.Replace(items[i].HTML, "</li>", viewerOf(ctx)+"</li>", 1)
		}
		return items
	}}
}

// wantPatches checks that a page got n changes of one item each, and no whole list.
func wantPatches(t *testing.T, p *page, n int) {
	t.Helper()
	patches := p.received("l")
	if len(patches) != n || len(p.received("f")) != 0 || p.missed != 0 {
		t.Fatalf("%s got %d patches and %d whole lists, missed %d; want %d patches", p.user, len(patches), len(p.received("f")), p.missed, n)
	}
	for _, f := range patches {
		if size := len(wire.Encode(f)); len(f.Changes) != 1 || size > 400 {
			t.Errorf("a patch has %d items in %d bytes, want the one that changed", len(f.Changes), size)
		}
	}
}

// If one item of 200 changes, only that item is sent, for every audience, and also after a page was answered or reconnected.
func TestC1_ListSendsWhatChanged(t *testing.T) {
	for name, audience := range audiences {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				bigListFor(w, 200, audience)
				a := cart("a")
				w.set(a, "m", 1)
				h := open(t, w)
				current, late := h.browse("viewer1"), h.browse("viewer2")
				late.get("s", a, tList)
				w.set(a, "m", 2)
				late.subscribe("s")
				current.get("s", a, tList)
				current.subscribe("s")
				time.Sleep(settled)
				if n := len(current.received("ok")[0].Fragments); n != 0 {
					t.Errorf("the current page was sent %d fragments", n)
				}
				before := w.rendered("list")
				for m := 3; m < 6; m++ {
					w.set(a, "m", m)
					time.Sleep(settled)
				}
				want := 3
				if audience == wire.PerViewer {
					want *= 2
				}
				if n := w.rendered("list") - before; n != want {
					t.Errorf("%d renders for three commits, want %d", n, want)
				}
				for _, p := range []*page{current, late} {
					p.wantFresh("s", tList)
					wantPatches(t, p, 3)
					p.drop()
				}
				w.set(a, "m", 6)
				for _, p := range []*page{current, late} {
					h.attach(p, "session-"+p.user)
					p.subscribe("s")
				}
				time.Sleep(settled)
				w.set(a, "m", 7)
				time.Sleep(settled)
				for _, p := range []*page{current, late} {
					p.wantFresh("s", tList)
					wantPatches(t, p, 1)
				}
			})
		})
	}
}

// A page that shows a list in two scopes gets each change once, for both.
func TestC1_ListInTwoScopes(t *testing.T) {
	for name, audience := range audiences {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				bigListFor(w, 200, audience)
				a := cart("a")
				w.set(a, "m", 1)
				h := open(t, w)
				p, q := h.browse("viewer1"), h.browse("viewer2")
				q.get("old", a, tList)
				w.set(a, "m", 2)
				for _, name := range []string{"one", "two"} {
					p.get(name, a, tList)
				}
				q.get("new", a, tList)
				p.subscribe("one", "two")
				q.subscribe("old", "new")
				time.Sleep(settled)
				for m := 3; m < 6; m++ {
					w.set(a, "m", m)
					time.Sleep(settled)
				}
				for p, names := range map[*page][]string{p: {"one", "two"}, q: {"old", "new"}} {
					wantPatches(t, p, 3)
					for _, name := range names {
						p.wantFresh(name, tList)
					}
				}
				p.unsubscribe("one")
				w.set(a, "m", 6)
				time.Sleep(settled)
				p.wantFresh("two", tList)
				wantPatches(t, p, 4)
			})
		})
	}
}

// The hub remembers a limited number of items of a viewer's own lists. Lists above the limit are sent as a whole, until they are shorter
// again.
func TestC7_RememberedListsAreLimited(t *testing.T) {
	for _, audience := range []wire.Audience{wire.ByGroup, wire.PerViewer} {
		t.Run(fmt.Sprint(audience), func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				tShort := wire.Target{Component: "short"}
				bigListFor(w, 200, audience)
				w.parts["short"] = w.parts["list"]
				w.parts["list"] = part{audience: audience, observes: []string{"n"}, group: roleOf, items: func(_ context.Context, s state) []wire.Item {
					var items []wire.Item
					for i := range 2000 * s["n"] {
						items = append(items, item(fmt.Sprint("i", i), "one"))
					}
					return items
				}}
				a := cart("a")
				w.set(a, "m", 1)
				w.set(a, "n", 2)
				h := open(t, w)
				p := h.browse("viewer1")
				p.get("s", a, tShort, tList)
				for range 5 { // the same scope again, which leaves nothing of the one before
					p.subscribe("s")
					time.Sleep(settled)
				}
				for i, test := range []struct {
					name          string
					value         int
					patches, full int
				}{
					{"m", 2, 1, 0},
					{"n", 3, 2, 0},
					{"n", 4, 3, 0}, // which makes 8200 items, more than are known from then on
					{"n", 5, 3, 1},
					{"m", 3, 4, 1},
					{"n", 3, 4, 2},
					{"n", 2, 5, 2},
				} {
					w.set(a, test.name, test.value)
					time.Sleep(settled)
					p.wantFresh("s", tShort, tList)
					if patches, full := len(p.received("l")), len(p.received("f")); patches != test.patches || full != test.full || p.missed != 0 {
						t.Errorf("step %d: %d patches, %d whole, %d missed; want %d and %d", i+1, patches, full, p.missed, test.patches, test.full)
					}
				}
			})
		})
	}
}

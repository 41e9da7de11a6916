package hub_test

import (
	"cmp"
	"context"
	"crypto/md5"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// itemsOf returns the items of a list, for one viewer.
func itemsOf(viewer string, s state) []wire.Item {
	rnd := rand.New(rand.NewPCG(uint64(s["m"]), 1))
	var items []wire.Item
	for _, i := range rnd.Perm(12)[:rnd.IntN(13)] {
		text := fmt.Sprintf("<b>%d</b> %s", i, viewer)
		if i%3 == 0 {
			text += fmt.Sprint(" of ", s["n"])
		}
		items = append(items, item(fmt.Sprint("i", i), text))
	}
	return items
}

func item(name, text string) wire.Item {
	html := fmt.Sprintf(`<li data-ls-item="%s">%s</li>`, name, text)
	return wire.Item{Name: name, HTML: html, Sum: md5.Sum([]byte(html))}
}

func listFragment(r wire.RenderRequest, items []wire.Item) wire.Fragment {
	return wire.Fragment{List: wire.NewList(fmt.Sprintf(`<ul data-ls="%s"></ul>`, r.Target.Name(r.Actor)), items)}
}

// patched applies a change to the HTML of a list, as a client does. It returns false if the change is for another version.
func patched(html string, f wire.Frame) (string, bool) {
	open, rest, _ := strings.Cut(strings.TrimSuffix(html, "</ul>"), ">")
	if !strings.Contains(open, `data-ls-list="`+f.Base+`"`) {
		return "", false
	}
	open = strings.Replace(open, f.Base, f.Version, 1)
	var order []string
	items := map[string]string{}
	for _, text := range strings.SplitAfter(rest, "</li>") {
		if name := strings.Split(text, `"`); len(name) > 1 {
			order = append(order, name[1])
			items[name[1]] = text
		}
	}
	for _, name := range f.Gone {
		i := slices.Index(order, name)
		if i < 0 {
			return "", false
		}
		order = slices.Delete(order, i, i+1)
		delete(items, name)
	}
	for _, c := range f.Changes {
		if c.HTML != nil {
			items[c.Item] = *c.HTML
		}
		if c.After == nil {
			continue
		}
		order = slices.DeleteFunc(order, func(name string) bool { return name == c.Item })
		at := 0
		if *c.After != "" {
			at = slices.Index(order, *c.After) + 1
		}
		order = slices.Insert(order, at, c.Item)
	}
	var now strings.Builder
	now.WriteString(open + ">")
	for _, name := range order {
		now.WriteString(items[name])
	}
	return now.String() + "</ul>", len(order) == len(items)
}

// bigList adds a list of n items, one of which shows m.
func bigList(w *testApp, n int) {
	w.parts["list"] = part{observes: []string{"m"}, items: func(_ context.Context, s state) []wire.Item {
		var items []wire.Item
		for i := range n {
			text := strings.Repeat("text ", 40)
			if i == n/2 {
				text = fmt.Sprint("changed ", s["m"])
			}
			items = append(items, item(fmt.Sprint("item-", i), text))
		}
		return items
	}}
}

// A slow reader gets one change from the version that it shows to the newest one. A client that cannot apply changes gets the whole list.
func TestC7_ListConflatesForASlowReader(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		bigList(w, 200)
		a := cart("a")
		w.set(a, "m", 1)
		h := open(t, w, func(c *hub.Config) { c.WriteStall = -1 })
		old := h.attach(&page{h: h, user: "old", scopes: map[string]*scope{}, whole: true}, "session-old")
		p := &page{h: h, user: "slow", scopes: map[string]*scope{}, ws: h.connect("slow", "session-slow"), done: make(chan struct{})}
		for _, p := range []*page{p, old} {
			p.get("s", a, tList)
			p.subscribe("s")
		}
		for range 2 { // hello and the answer, and then nothing for a while
			_, text, err := p.ws.Read(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			p.take(text, func() {})
		}
		for m := 2; m < 30; m++ {
			w.set(a, "m", m)
			time.Sleep(settled)
		}
		go p.read(p.ws, p.done)
		t.Cleanup(p.drop)
		time.Sleep(settled)
		synctest.Wait()
		p.wantFresh("s", tList)
		old.wantFresh("s", tList)
		if n := len(p.received("l")); n > 4 || p.missed > 0 || len(p.received("f")) > 0 {
			t.Errorf("%d patches, %d missed, %d whole lists, want few patches", n, p.missed, len(p.received("f")))
		}
		if len(old.received("l")) > 0 || len(old.received("f")) < 20 {
			t.Errorf("a client that knows no patches got %d of them, and %d fragments", len(old.received("l")), len(old.received("f")))
		}
	})
}

// Lists change at random while pages subscribe again and reconnect. Each page ends equal to a fresh GET, and every change fits the version
// that the page shows.
func TestC3_ListsOfRandomOrder(t *testing.T) {
	rounds := 30
	if testing.Short() {
		rounds = 3
	}
	patches := 0 // of all rounds: one whose lists are short can have few, because a short list is sent whole
	first := seedtest.Seed(t)
	for i := range rounds {
		s := cmp.Or(*seed, first+uint64(i))
		rnd := rand.New(rand.NewPCG(s, 7))
		bubble(t, func(t *testing.T, w *testApp) {
			h := open(t, w)
			a := cart("a")
			w.set(a, "m", 1)
			var pages []*page
			for i := range 3 {
				p := h.browse(fmt.Sprint("viewer", i))
				p.get("s", a, tList, tTasks, tCrew)
				p.subscribe("s")
				pages = append(pages, p)
			}
			for range 80 {
				p := pages[rnd.IntN(len(pages))]
				switch rnd.IntN(10) {
				case 0:
					p.subscribe("s")
				case 1:
					patches += len(p.received("l"))
					p.drop()
					h.attach(p, "session-"+p.user)
					p.subscribe("s")
				case 2, 3, 4:
					w.set(a, "n", rnd.IntN(5))
				default:
					w.set(a, "m", rnd.IntN(500))
				}
				time.Sleep(time.Duration(rnd.IntN(120)) * time.Millisecond)
			}
			time.Sleep(2 * time.Second)
			synctest.Wait()
			for _, p := range pages {
				p.wantFresh("s", tList, tTasks, tCrew)
				patches += len(p.received("l"))
				if p.missed > 0 {
					t.Errorf("%s missed %d patches", p.user, p.missed)
				}
			}
			if t.Failed() {
				t.Logf("the schedule's seed is %d: go test -run ListsOfRandomOrder -seed %d", s, s)
			}
		})
	}
	if patches < 40*rounds && *seed == 0 {
		t.Errorf("%d patches in %d rounds: lists are sent whole", patches, rounds)
	}
}

// The Query policy decides about each component. Who may not see one gets an empty element in its place, and the component itself once
// the policy allows it.
func TestC4_RefusedComponentIsEmptyUntilItIsAllowed(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		a := cart("a")
		points := wire.Target{Component: "points"}
		w.parts["points"] = part{observes: []string{"n"}, render: w.parts["n"].render}
		var both atomic.Bool
		w.allow = func(ctx context.Context, r actors.Request) error {
			if r.Operation == "points" && viewerOf(ctx) == "out" && !both.Load() {
				return errRefused
			}
			return nil
		}
		h := open(t, w)
		in, out := h.browse("in"), h.browse("out")
		for _, p := range []*page{in, out} {
			p.get("s", a, tN, points) // before the right was lost
			p.subscribe("s")
		}
		settle()
		for n := 2; n < 4; n++ {
			w.set(a, "n", n)
			settle()
		}
		in.wantFresh("s", tN, points)
		out.wantFresh("s", tN)
		if got := out.shows("s", points); got != wire.Empty(points.Name(a)) {
			t.Errorf("who may not see it got %q", got)
		}
		both.Store(true)
		time.Sleep(time.Minute) // for the next check
		out.wantFresh("s", tN, points)
	})
}

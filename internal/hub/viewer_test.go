package hub_test

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

type tenantKey struct{}

// withTenant is middleware of subscribes that adds a value.
func withTenant(name string) realtime.Middleware {
	return func(next realtime.SubscribeFunc) realtime.SubscribeFunc {
		return func(ctx context.Context, r actors.Request) error {
			return next(context.WithValue(ctx, tenantKey{}, name), r)
		}
	}
}

// Values that middleware of Config.Subscribe adds are seen by the policies, the group function and the component at every render.
func TestC4_ValuesOfSubscribeMiddlewareReachEveryRender(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		tenantOf := func(ctx context.Context) string { return fmt.Sprint(ctx.Value(tenantKey{})) }
		w.parts["mine"] = part{audience: wire.PerViewer, observes: []string{"n"}, render: func(ctx context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
			return fmt.Sprint(tenantOf(ctx), " ", s["n"]), nil, nil
		}}
		w.parts["ours"] = part{audience: wire.ByGroup, observes: []string{"n"}, group: tenantOf, render: func(_ context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
			return fmt.Sprint(r.Group, " ", s["n"]), nil, nil
		}}
		h := open(t, w, func(c *hub.Config) { c.Subscribe = []realtime.Middleware{withTenant("acme")} })
		w.with(func() {
			w.allow = func(ctx context.Context, _ actors.Request) error {
				if tenantOf(ctx) != "acme" {
					return errRefused
				}
				return nil
			}
		})
		p := h.browse("alice")
		mine, ours := wire.Target{Component: "mine"}, wire.Target{Component: "ours"}
		p.get("s", cart("a"), tN, mine, ours)
		p.subscribe("s")
		settle()
		for n := 2; n < 5; n++ {
			w.set(cart("a"), "n", n)
			settle()
			want := fmt.Sprintf(">acme %d<", n)
			if p.reason("s") != "" || !contains(p.shows("s", mine), want) || !contains(p.shows("s", ours), want) {
				t.Errorf("n=%d: reason %q, the page shows %q and %q, want %s", n, p.reason("s"), p.shows("s", mine), p.shows("s", ours), want)
			}
		}
	})
}

// Re-checks of the policies are spread over time and have their own budget. Slow policies do not delay updates.
func TestC1_RechecksDelayNoUpdate(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, noCompare, func(c *hub.Config) { c.Resyncs = 1 }) // so the checks of all pages take longer than Config.Recheck
		var slow atomic.Bool
		var asked atomic.Int64
		w.allow = func(context.Context, actors.Request) error {
			if slow.Load() {
				asked.Add(1)
				time.Sleep(5 * time.Millisecond)
			}
			return nil
		}
		var names []string
		var pages []*page // that are updated
		for i := range 20 {
			names = append(names, fmt.Sprint("s", i))
		}
		for i := range 200 {
			p := h.browse(fmt.Sprint("user", i))
			for _, name := range names {
				p.get(name, cart(name), tN)
			}
			if i%50 == 0 {
				p.get("s", cart("a"), tN, tGreeting)
				p.subscribe("s")
				pages = append(pages, p)
			}
			p.subscribe(names...)
		}
		settle()
		slow.Store(true)
		most := int64(0)
		for n := range 60 { // a minute, in which each page is checked at least once
			before := asked.Load()
			w.set(cart("a"), "n", 2+n)
			time.Sleep(100 * time.Millisecond)
			synctest.Wait()
			for _, p := range pages {
				p.wantFresh("s", tN, tGreeting)
			}
			time.Sleep(900 * time.Millisecond)
			most = max(most, asked.Load()-before)
		}
		const each = 20 * 3 // calls of policies to check one page
		if all := asked.Load(); all < 150*each || most > all/8 {
			t.Errorf("%d calls of policies in a minute, %d of them in one second, want them spread", all, most)
		}
	})
}

// A viewer who leaves while a component is rendered for him is no failure of the component.
func TestViewerWhoLeftIsNoRenderFailure(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		var f figures
		w.parts["slow"] = part{audience: wire.PerViewer, observes: []string{"n"}, render: func(ctx context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
			if s["n"] > 1 {
				<-ctx.Done()
			}
			return "", nil, ctx.Err()
		}}
		h := open(t, w, func(c *hub.Config) { c.Metrics = &f })
		p := h.browse("alice")
		p.get("s", cart("a"), wire.Target{Component: "slow"})
		p.subscribe("s")
		settle()
		w.set(cart("a"), "n", 2)
		settle()
		p.drop()
		settle()
		f.want(t, map[string]int{"failed cart.slow": 0, "connections": 0})
		if contains(h.log.String(), "component=slow") {
			t.Errorf("the log has %s", h.log)
		}
	})
}

// A component for groups is rendered once for each group, however many viewers it has. Each viewer is asked about first, and one whom
// the policy refuses gets none of the group's HTML.
func TestC5_GroupsCostOneRenderEach(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		n := 500
		if full {
			n = 10000
		}
		var refusing atomic.Bool
		w.allow = func(ctx context.Context, _ actors.Request) error {
			if i, _ := strconv.Atoi(strings.TrimLeft(viewerOf(ctx), "redgrnblu")); refusing.Load() && i%100 == 7 {
				return errRefused
			}
			return nil
		}
		h := open(t, w, func(c *hub.Config) { c.Heartbeat, c.Recheck = -1, -1 })
		var pages []*page
		for i := range n {
			p := h.browse(fmt.Sprint([]string{"red", "green", "blue"}[i%3], i))
			p.get("s", cart("a"), tStaff)
			p.subscribe("s")
			pages = append(pages, p)
		}
		settle()
		for value := 2; value < 5; value++ {
			refusing.Store(value == 4)
			renders, policies := w.rendered("staff"), w.count(&w.policies)
			w.set(cart("a"), "n", value)
			settle()
			if r, asked := w.rendered("staff")-renders, w.count(&w.policies)-policies; r != 3 || asked < n {
				t.Errorf("an update for %d viewers in 3 groups cost %d renders and %d calls of the policy", n, r, asked)
			}
		}
		for i, p := range pages {
			if i%100 != 7 {
				p.wantFresh("s", tStaff)
			} else if p.reason("s") != wire.Denied || contains(p.shows("s", tStaff), "4") {
				t.Errorf("%s, who is refused, was answered %q and shows %s", p.user, p.reason("s"), p.shows("s", tStaff))
			}
		}
	})
}

// A hub outside of the middleware that knows the visitor would reload every page again and again. The log says why.
func TestConnectionsWithoutTheMiddlewareOfPagesAreLoggedOnce(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) {
			c.Identify = func(*http.Request) realtime.Identity { return realtime.Identity{} }
		})
		for range 3 {
			p := h.browse("alice")
			p.get("s", cart("a"), tN) // with a token for alice
			p.subscribe("s")
			settle()
			if p.reason("s") != wire.Stale {
				t.Errorf("answered %q, want stale", p.reason("s"))
			}
		}
		if n := h.log.count("it belongs behind the same middleware as the page"); n != 1 {
			t.Errorf("logged %d times, want once:\n%s", n, h.log)
		}
	})
}

package hub_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

func TestMetricsOfAHub(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		var f figures
		h := open(t, w, func(c *hub.Config) { c.Metrics, c.MaxConnsEach = &f, 1 })
		w.set(cart("b"), "n", 1)
		p, q := h.browse("alice"), h.browse("bob")
		for _, page := range []*page{p, q} {
			page.get("s", cart("a"), tN, tGreeting)
			page.get("u", cart("b"), tN)
			page.subscribe("s", "u")
		}
		p.sendText(string(subscribeFrame(9, "t", "x")))
		settle()
		f.want(t, map[string]int{"connections": 2, "subscriptions": 4, "topics": 2, "waiting": 0, "refused bad_token": 1})
		frames := f.of("frames")
		w.set(cart("a"), "n", 2)
		settle()
		// n is rendered as it was and as it is, and greeting for each viewer.
		f.want(t, map[string]int{"render cart.n": 2, "render cart.greeting": 2, "frames": frames + 4})
		w.commit(cart("a"), change{set: state{"n": 3}, names: []string{"n"}, lost: true})
		time.Sleep(2 * time.Second)
		f.want(t, map[string]int{"gaps comparison": 1, "gaps news": 0})
		w.commit(cart("a"), change{set: state{"n": 4}, names: []string{"n"}, lost: true})
		w.set(cart("a"), "n", 5)
		settle()
		f.want(t, map[string]int{"gaps comparison": 1, "gaps news": 1})

		w.with(func() { w.allow = only("bob") })
		w.set(cart("a"), "n", 6)
		settle()
		f.want(t, map[string]int{"denied render": 1, "denied recheck": 1, "refused denied": 2, "subscriptions": 2})
		w.with(func() {
			w.allow = func(_ context.Context, r actors.Request) error { return actors.AllowIf(r.ID != "b") }
		})
		h.revoke(realtime.Revocation{Actor: cart("b")})
		settle()
		f.want(t, map[string]int{"revocations actor": 1, "topics": 1})
		h.revoke(realtime.Revocation{Principal: "bob"})
		settle()
		f.want(t, map[string]int{"closed revoked": 1, "revocations viewer": 1, "connections": 1, "subscriptions": 0, "topics": 0})
		h.refusal("alice", "another")
		for range 300 {
			p.sendText("x")
		}
		settle()
		f.want(t, map[string]int{"closed each": 1, "closed flood": 1, "connections": 0})
		if err := h.stop(); err != nil {
			t.Error(err)
		}
		h.refusal("late", "s")
		f.want(t, map[string]int{"closed early": 1, "connections": 0, "subscriptions": 0, "topics": 0})
		for name := range f.now {
			if contains(name, "alice") || contains(name, "bob") || contains(name, "session") {
				t.Errorf("%q names a viewer", name)
			}
		}
	})
}

func TestMetricsOfSlowAndSilentPages(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		var f figures
		h := open(t, w, func(c *hub.Config) { c.Metrics = &f })
		slow := h.connect("slow", "s")
		defer slow.CloseNow()
		h.attach(&page{user: "mute", mute: true, scopes: map[string]*scope{}}, "session-mute")
		time.Sleep(time.Minute)
		f.want(t, map[string]int{"closed slow": 1, "closed silent": 1})
		p := h.browse("p")
		p.get("s", cart("a"), tN)
		p.subscribe("s")
		settle()
		p.stopReading()
		for i := range 5 {
			w.set(cart("a"), "n", 9+i)
			time.Sleep(time.Second)
		}
		p.readAgain()
		settle()
		p.wantFresh("s", tN)
		if n := f.of("conflated"); n < 2 {
			t.Errorf("%d updates were conflated, want those that the page missed", n)
		}
	})
}

func TestMetricsOfAFailingComponent(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		var f figures
		h := open(t, w, func(c *hub.Config) { c.Metrics = &f })
		p := h.browse("carol")
		p.get("s", cart("a"), tN).version = ""
		w.with(func() {
			w.parts["n"] = part{observes: []string{"n"}, render: func(context.Context, wire.RenderRequest, state) (string, []wire.Target, error) {
				return "", nil, errors.New("broken")
			}}
		})
		p.subscribe("s")
		synctest.Wait()
		f.want(t, map[string]int{"failed cart.n": 1})
	})
}

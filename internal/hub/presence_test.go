package hub_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// countedPresence has one place. It is also the stay of every page there.
type countedPresence struct{ stays, activities, pause atomic.Int64 }

func (c *countedPresence) IsPlace(a actors.Address) bool { return a == cart("place") }
func (c *countedPresence) Do(string)                     { c.activities.Add(1) }

func (c *countedPresence) Enter(context.Context, actors.Address) (hub.Stay, error) {
	c.stays.Add(1)
	return c, nil
}

func (c *countedPresence) Leave(pause time.Duration) {
	c.stays.Add(-1)
	c.pause.Store(int64(pause))
}

func withPresence(t *testing.T, test func(t *testing.T, h *testHub, c *countedPresence)) {
	synctest.Test(t, func(t *testing.T) {
		c := &countedPresence{}
		test(t, open(t, newTestApp(), func(cfg *hub.Config) { cfg.Presence = c }), c)
	})
}

func TestScopeThatIsSubscribedTwiceHasOneStay(t *testing.T) {
	withPresence(t, func(t *testing.T, h *testHub, c *countedPresence) {
		p := h.browse("ada")
		p.get("s", cart("place"))
		p.subscribe("s")
		p.subscribe("s", "s")
		synctest.Wait()
		if n := c.stays.Load(); n != 1 {
			t.Errorf("%d stays, want 1", n)
		}
		p.drop()
		synctest.Wait()
		if n := c.stays.Load(); n != 0 {
			t.Errorf("%d stays after the connection ended", n)
		}
	})
}

func TestP5_HostileActivitiesAreIgnoredAndAFloodClosesTheConnection(t *testing.T) {
	withPresence(t, func(t *testing.T, h *testHub, c *countedPresence) {
		p := h.browse("mallory")
		p.get("s", cart("place"))
		p.get("cart", cart("1"))
		p.subscribe("s", "cart")
		for _, doing := range []string{"<b>", "two words", "a\n", "\x00", strings.Repeat("a", 33)} {
			p.send(wire.Command{Type: "do", Scope: "s", Doing: doing})
		}
		for _, scope := range []string{"", "cart", "missing", "s"} {
			p.send(wire.Command{Type: "do", Scope: scope, Doing: "typing"})
		}
		synctest.Wait()
		if n := c.activities.Load(); n != 1 {
			t.Errorf("%d activities, want only the last one", n)
		}
		for i := 0; i < 3000 && p.ended() == nil; i++ {
			p.send(wire.Command{Type: "do", Scope: "s", Doing: "typing"})
			synctest.Wait()
		}
		if n, code := c.activities.Load(), p.closeCode(); n > 2000 || code != wire.CloseProtocol {
			t.Errorf("%d activities and close code %d", n, code)
		}
	})
}

func TestPollLeavesItsPlaceWithThePauseThatItWasGiven(t *testing.T) {
	withPresence(t, func(t *testing.T, h *testHub, c *countedPresence) {
		sub := wire.Command{Type: "sub", Number: 1, Scopes: []wire.Subscribe{{Scope: "s", Token: h.token("ada", "", cart("place"))}}}
		answer, _, err := h.request(t.Context(), "ada", "", map[string]any{"protocol": []string{wire.Subprotocol}, "commands": []wire.Command{sub}})
		synctest.Wait()
		if got := time.Duration(c.pause.Load()); err != nil || got == 0 || got != time.Duration(answer.Pause)*time.Millisecond {
			t.Errorf("left with a pause of %v, and the client waits %d ms; %v", got, answer.Pause, err)
		}
	})
}

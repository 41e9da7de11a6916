package hub_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// The old state renders "closed" too by the time of the commit, so the hub must remember what it rendered first.
func TestC1_UpdateAfterARestReachesAComponentThatReadsTheClock(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		deadline := time.Now().Add(time.Minute)
		w.parts["status"] = part{observes: []string{"n"}, render: func(_ context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
			if s["n"] > 2 || time.Now().After(deadline) {
				return "closed", nil, nil
			}
			return fmt.Sprint("open ", s["n"]), nil, nil
		}}
		status := wire.Target{Component: "status"}
		h := open(t, w)
		show := func(user string) *page {
			p := h.browse(user)
			p.get("s", cart("a"), status)
			p.subscribe("s")
			settle()
			return p
		}
		alice := show("alice")
		w.set(cart("a"), "n", 2)
		settle()
		bob := show("bob")
		time.Sleep(2 * time.Minute)
		w.set(cart("a"), "n", 3)
		settle()
		alice.wantFresh("s", status)
		bob.wantFresh("s", status)
	})
}

package hub_test

import (
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// closeFor subscribes with a token on a new connection, and returns how the hub closes it.
func closeFor(t *testing.T, h *testHub, token string) websocket.CloseError {
	t.Helper()
	p := h.browse("alice")
	p.get("s", cart("a"), tN).token = token
	p.subscribe("s")
	settle()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed == nil {
		t.Fatalf("the connection is open after %+v", p.frames)
	}
	return *p.closed
}

// A client reloads once for each reason of the close code, so equal reasons rule out a loop.
func TestU6_PageThatShowsSomethingUnknownIsToldToReload(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		for name, token := range map[string]string{
			"component": h.token("alice", "session-alice", cart("a"), tN, wire.Target{Component: "renamed"}),
			"type":      h.token("alice", "session-alice", actors.Address{Type: "gone", ID: "a"}, tN),
		} {
			first, second := closeFor(t, h, token), closeFor(t, h, token)
			if first.Code != wire.CloseVersion || second != first {
				t.Errorf("unknown %s: closed with %v and %v, want code %d and one reason", name, first, second, wire.CloseVersion)
			}
		}
	})
}

func TestU6_NewPageLooksForItsOwnBuildDuringARollingDeploy(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		render := func() string { return h.token("alice", "session-alice", cart("a"), wire.Target{Component: "added"}) }
		beforeDeploy := closeFor(t, h, render())

		time.Sleep(time.Hour)
		token := render() // by another build, while this one runs
		if got := closeFor(t, h, token); got.Code != websocket.StatusServiceRestart {
			t.Errorf("a new page was closed with %v, want that it reconnects", got)
		}
		time.Sleep(time.Minute)
		first := closeFor(t, h, token)
		if first.Code != wire.CloseVersion || first.Reason == beforeDeploy.Reason {
			t.Errorf("a page that has not found its build was closed with %v, want a reload with another reason than %v", first, beforeDeploy)
		}
		token = render() // the reload has reached the other build again
		time.Sleep(time.Minute)
		if second := closeFor(t, h, token); second != first {
			t.Errorf("closed with %v and then with %v, so the page would reload again and again", first, second)
		}
	})
}

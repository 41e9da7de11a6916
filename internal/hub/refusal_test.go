package hub_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Each kind of bad token is refused with its own reason, without a read of the database, and the other scopes of the page work.
func TestC8_R14_TokensAreRefusedWithAReason(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		foreign := must(wire.NewSealer([][]byte{[]byte("another key, another key, another")}, 0))
		seal := func(s *wire.Sealer, age time.Duration, a actors.Address, targets ...wire.Target) string {
			return must(s.Seal(wire.Token{Actor: a, Targets: targets, Viewer: s.Viewer("alice", "session-alice"), Issued: time.Now().Add(-age)}))
		}
		good := seal(h.sealer, 0, cart("a"), tN)
		flipped := []byte(good)
		flipped[len(flipped)/2] ^= 1
		want := map[string]wire.Reason{}
		p := h.browse("alice")
		for name, c := range map[string]struct {
			token string
			want  wire.Reason
		}{
			"empty":           {"", wire.BadToken},
			"tampered":        {string(flipped), wire.BadToken},
			"truncated":       {good[:len(good)-5], wire.BadToken},
			"foreign key":     {seal(foreign, 0, cart("a"), tN), wire.Stale},
			"too old":         {seal(h.sealer, 8*24*time.Hour, cart("a"), tN), wire.Stale},
			"another viewer":  {h.token("bob", "session-bob", cart("a"), tN), wire.Stale},
			"another session": {h.token("alice", "session-9", cart("a"), tN), wire.Stale},
		} {
			want[name] = c.want
			p.get(name, cart("a"), tN).token = c.token
			p.subscribe(name)
		}
		settle()
		for name, reason := range want {
			if got := p.reason(name); got != reason {
				t.Errorf("%s: answered %q, want %q", name, got, reason)
			}
		}
		if n := w.count(&w.reads); n != 0 {
			t.Errorf("%d reads for refused tokens", n)
		}
		p.get("good", cart("a"), tN)
		p.subscribe("good")
		w.set(cart("a"), "n", 3)
		settle()
		p.wantFresh("good", tN)
	})
}

func TestR14_GarbageIsAnsweredAndTheConnectionStays(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN)
		for _, text := range []string{"", "x", "null", "[]", "7", `{"t":"unsub","s":"` + strings.Repeat("x", 33) + `"}`, `{"t":"sub","n":"1","s":"s"}`} {
			before := len(p.received("no"))
			p.sendText(text)
			synctest.Wait()
			if no := p.received("no")[before:]; len(no) != 1 || no[0].Reason != wire.BadRequest {
				t.Errorf("%q was answered with %+v, want one bad_request", text, no)
			}
		}
		before := len(p.received("no"))
		for _, text := range []string{`{"t":"later","n":{"x":1}}`, `{"t":"pong","extra":true}`, `{"t":"unsub","s":"nothing"}`} {
			p.sendText(text)
		}
		p.ws.Write(context.Background(), websocket.MessageBinary, []byte("{}"))
		p.subscribe("s")
		settle()
		if no := p.received("no")[before:]; len(no) != 1 {
			t.Errorf("answers %+v, want one, to the binary frame", no)
		}
		w.set(cart("a"), "n", 4)
		settle()
		p.wantFresh("s", tN)
	})
}

// The age of a token counts only when a page subscribes. A page gets a new one in time.
func TestR41_TokensAreRenewedWhileAPageIsOpen(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.Sealer = must(wire.NewSealer([][]byte{testKey}, 10*time.Second)) })
		p, late := h.browse("alice"), h.browse("bob")
		p.get("s", cart("a"), tN)
		late.get("s", cart("a"), tN)
		for range 5 {
			p.subscribe("s")
			time.Sleep(6 * time.Second)
		}
		w.set(cart("a"), "n", 2)
		settle()
		p.wantFresh("s", tN)
		late.subscribe("s")
		settle()
		if late.reason("s") != wire.Stale {
			t.Errorf("an old token was answered %q, want stale", late.reason("s"))
		}
	})
}

// The log explains failures of components and policies, and contains no token and no HTML.
func TestR44_LogExplainsFailures(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		w.with(func() {
			w.parts["broken"] = part{observes: []string{"n"}, render: func(context.Context, wire.RenderRequest, state) (string, []wire.Target, error) {
				return "", nil, errors.New("no price")
			}}
			w.parts["panics"] = part{observes: []string{"n"}, render: func(context.Context, wire.RenderRequest, state) (string, []wire.Target, error) {
				panic("out of range")
			}}
		})
		s := p.get("s", cart("a"), tN)
		s.token, s.version = h.token("alice", "session-alice", cart("a"), tN, wire.Target{Component: "broken"}, wire.Target{Component: "panics"}), ""
		p.subscribe("s")
		p.sendText(string(subscribeFrame(9, "t", s.token+"x")))
		settle()
		w.with(func() { w.allow = func(context.Context, actors.Request) error { return errors.New("no connection") } })
		w.set(cart("a"), "n", 2)
		time.Sleep(40 * time.Second)
		log := h.log.String()
		for _, text := range []string{"component=broken", "no price", "component=panics", "out of range", "refusal_test.go", "a policy failed", "no connection"} {
			if !strings.Contains(log, text) {
				t.Errorf("the log does not contain %q:\n%s", text, log)
			}
		}
		for _, secret := range []string{s.token[:20], s.token[len(s.token)-20:], "data-ls"} {
			if strings.Contains(log, secret) {
				t.Errorf("the log contains %q:\n%s", secret, log)
			}
		}
	})
}

package hub_test

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// refusal returns the close code and the reason of a connection that the hub refuses.
func (h *testHub) refusal(user, session string) (code websocket.StatusCode, reason string) {
	h.t.Helper()
	ws := h.connect(user, session)
	defer ws.CloseNow()
	_, text, err := ws.Read(context.Background())
	closed, ok := errors.AsType[websocket.CloseError](err)
	if !ok {
		h.t.Errorf("%s got %s, %v, want a close frame", user, text, err)
	}
	return closed.Code, closed.Reason
}

func (p *page) wantOpen() {
	p.h.t.Helper()
	synctest.Wait()
	if len(p.received("hello")) != 1 || p.closeCode() != 0 {
		p.h.t.Errorf("%s got %d greetings and was closed with %d", p.user, len(p.received("hello")), p.closeCode())
	}
}

// Connections above Config.MaxConns are told when to try again, at no cost for the database. A place that becomes free is given away.
func TestR47_ConnectionsAreLimited(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.MaxConns = 20 })
		var pages []*page
		for i := range 20 {
			p := h.browse(fmt.Sprint("user", i))
			p.get("s", cart("a"), tN)
			p.subscribe("s")
			pages = append(pages, p)
		}
		settle()
		reads, policies := w.count(&w.reads), w.count(&w.policies)
		for i := range 50 {
			code, reason := h.refusal(fmt.Sprint("late", i), "s")
			if ms, err := strconv.Atoi(reason); code != websocket.StatusTryAgainLater || err != nil || ms < 500 {
				t.Fatalf("closed with %d %q, want %d and milliseconds", code, reason, websocket.StatusTryAgainLater)
			}
		}
		if w.count(&w.reads) != reads || w.count(&w.policies) != policies {
			t.Error("refused connections caused reads or calls of policies")
		}
		w.set(cart("a"), "n", 2)
		settle()
		for _, p := range pages {
			p.wantFresh("s", tN)
		}
		pages[0].drop()
		settle()
		h.browse("late").wantOpen()
	})
}

// One user and one session can have Config.MaxConnsEach connections. So can all strangers of one address, who could drop their cookies.
func TestR47_ConnectionsOfOneVisitorAreLimited(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) {
			c.MaxConnsEach = 3
			c.Address = func(r *http.Request) string { return strings.TrimRight(r.Header.Get("X-Session"), "0123456789") }
		})
		connect := func(user, session string) *page {
			return h.attach(&page{user: user, scopes: map[string]*scope{}}, session)
		}
		var pages []*page
		for i := range 3 {
			pages = append(pages, connect("alice", fmt.Sprint("device", i)))
			connect("", fmt.Sprint("stranger", i)) // each with a new cookie
			connect(fmt.Sprint("carol", i), "same session")
		}
		synctest.Wait()
		for _, who := range [][2]string{{"alice", "device9"}, {"", "stranger9"}, {"dave", "same session"}} {
			if code, _ := h.refusal(who[0], who[1]); code != wire.CloseTooMany {
				t.Errorf("%q: closed with %d, want %d", who, code, wire.CloseTooMany)
			}
		}
		connect("bob", "stranger9").wantOpen() // has signed in, so the address does not count
		connect("", "other address").wantOpen()
		pages[1].drop()
		settle()
		connect("alice", "device9").wantOpen()
	})
}

// The hub opens a limited number of connections only to refuse them. Then it answers with HTTP.
func TestR47_RefusedConnectionsAreLimited(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.MaxConns = 1 })
		inside := h.browse("inside")
		refused := 0
		for i := range 400 { // none of them reads or answers anything
			ws, answer, err := dialSocket(h.dial, "http://shop.example", http.Header{"X-User": {fmt.Sprint(i)}})
			switch {
			case err == nil:
				defer ws.CloseNow()
			case answer != nil && answer.StatusCode == http.StatusServiceUnavailable && answer.Header.Get("Retry-After") != "":
				refused++
			default:
				t.Fatal(err)
			}
			synctest.Wait()
		}
		if refused < 100 {
			t.Errorf("%d of 400 were answered 503, want those above 256", refused)
		}
		time.Sleep(5 * time.Second)
		if code, _ := h.refusal("later", "s"); code != websocket.StatusTryAgainLater {
			t.Errorf("closed with %d after the flood, want %d", code, websocket.StatusTryAgainLater)
		}
		inside.wantOpen()
	})
}

// A page can show hundreds of objects. Above Config.MaxScopes, further ones are refused with "limit", and the log names it.
func TestR47_ObjectsOfAPageAreLimited(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.MaxScopes = 150 })
		p := h.browse("x")
		var names []string
		for i := range 160 {
			name := fmt.Sprintf("s%03d", i)
			p.get(name, cart(name), tN)
			names = append(names, name)
		}
		p.subscribe(names...)
		settle()
		for i, name := range names {
			want := wire.Reason("")
			if i >= 150 {
				want = wire.Limit
			}
			if got := p.reason(name); got != want {
				t.Fatalf("object %d was answered %q, want %q", i+1, got, want)
			}
		}
		if log := h.log.String(); !contains(log, "what=objects") || !contains(log, "limit=150") {
			t.Errorf("the log does not name the limit:\n%s", log)
		}
		w.set(cart("s140"), "n", 7)
		settle()
		p.wantFresh("s140", tN)
		p.unsubscribe("s007")
		p.subscribe("s155")
		settle()
		if p.reason("s155") != "" {
			t.Errorf("after an object was removed, another one was answered %q", p.reason("s155"))
		}
	})
}

func TestR47_ComponentsOfAPageAreLimited(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.MaxTargets = 25 })
		p := h.browse("x")
		for name, n := range map[string]int{"a": 10, "b": 10, "c": 6, "d": 5} {
			var lines []wire.Target
			for i := range n {
				lines = append(lines, wire.Target{Component: "line", Key: fmt.Sprint(i)})
			}
			p.get(name, cart(name), lines...)
		}
		p.subscribe("a", "b")
		settle()
		reads := w.count(&w.reads)
		p.subscribe("c")
		settle()
		if p.reason("c") != wire.Limit || w.count(&w.reads) != reads {
			t.Errorf("one component too many was answered %q after %d reads, want limit and none", p.reason("c"), w.count(&w.reads)-reads)
		}
		p.subscribe("d")
		settle()
		if p.reason("d") != "" {
			t.Errorf("exactly as many components as allowed were answered %q", p.reason("d"))
		}
		p.unsubscribe("a")
		p.subscribe("c")
		settle()
		if p.reason("c") != "" {
			t.Errorf("after an unsubscribe the scope was answered %q", p.reason("c"))
		}
	})
}

// The largest scope that a token can describe works.
func TestR34_AThousandComponentsInOneObject(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("x")
		var lines []wire.Target
		for i := range wire.MaxTargets {
			lines = append(lines, wire.Target{Component: "line", Key: fmt.Sprintf("%064x", i*7919)})
		}
		p.get("s", cart("a"), lines...).version = ""
		p.subscribe("s")
		settle()
		if oks := p.received("ok"); len(oks) != 1 || len(oks[0].Fragments) != wire.MaxTargets {
			t.Fatalf("the largest scope was not answered: %+v", p.received("no"))
		}
		w.set(cart("a"), "n", 5)
		settle()
		p.wantFresh("s", lines...)
	})
}

func TestR34_FramesAreLimited(t *testing.T) {
	for size, want := range map[int]websocket.StatusCode{
		wire.MaxFrameBytes: 0, wire.MaxFrameBytes + 1: websocket.StatusMessageTooBig, 100 << 20: websocket.StatusMessageTooBig,
	} {
		bubble(t, func(t *testing.T, w *testApp) {
			h := open(t, w)
			p := h.browse("x")
			p.ws.Write(context.Background(), websocket.MessageText, []byte(strings.Repeat(" ", size-len(`{"t":"pong"}`))+`{"t":"pong"}`))
			time.Sleep(3 * time.Second)
			if code := p.closeCode(); code != want {
				t.Errorf("%d bytes: closed with %d, want %d", size, code, want)
			}
		})
	}
}

// The hub goes on reading after it has refused a message. Closing a TCP connection while data arrives would reset it, and the client
// would lose the close frame.
func TestR34_ClientThatContinuesToSendGetsTheCloseFrame(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		c := must(h.dial(t.Context(), "", ""))
		defer c.Close()
		in := must(subscribeRaw(c, h.token("somebody", "", cart("a"), tN), ""))
		answer := make(chan []byte, 1)
		go func() { // a pipe has no buffer in which the close frame could wait
			rest, _ := io.ReadAll(in)
			answer <- rest
		}()
		if _, err := c.Write(clientFrame(0x81, make([]byte, 8<<20))); err != nil {
			t.Errorf("cut off while sending: %v", err)
		}
		const closeFrame = 0x88
		got := <-answer // the hub ends the connection although the client never answers
		if len(got) < 4 || got[0] != closeFrame || binary.BigEndian.Uint16(got[2:]) != uint16(websocket.StatusMessageTooBig) {
			t.Errorf("got %q, want a close frame with the code %d", got, websocket.StatusMessageTooBig)
		}
	})
}

func TestR34_MegabyteOfHTML(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		big := strings.Repeat("<b>\u2028 & \"quotes\" </b>", 50_000)
		w.parts["big"] = part{observes: []string{"n"}, render: func(_ context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
			return fmt.Sprint(s["n"], big), nil, nil
		}}
		h := open(t, w)
		p := h.browse("x")
		p.get("s", cart("a"), wire.Target{Component: "big"}, tN)
		p.subscribe("s")
		for i := range 3 {
			w.set(cart("a"), "n", 2+i)
			settle()
			p.wantFresh("s", wire.Target{Component: "big"}, tN)
		}
	})
}

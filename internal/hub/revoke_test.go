package hub_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// A revocation of another process closes the viewer's connections here: at once if the other process sent a hint, and within two seconds
// if not.
func TestC4_R39_RevocationsOfOtherProcessesCloseConnections(t *testing.T) {
	for name, c := range map[string]struct {
		hint   bool
		within time.Duration
		config func(*hub.Config)
	}{
		"with a hint":                {true, 100 * time.Millisecond, func(*hub.Config) {}},
		"without a hint":             {false, 2 * time.Second, func(*hub.Config) {}},
		"without hint or comparison": {false, 2 * time.Second, noCompare},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				h := open(t, w, c.config)
				pages := map[string]*page{}
				for _, user := range []string{"alice", "bob", "carol"} {
					p := h.browse(user)
					p.get("s", cart("a"), tN, tGreeting)
					p.subscribe("s")
					pages[user] = p
				}
				time.Sleep(3 * time.Second)
				synctest.Wait()
				w.revokeElsewhere(actors.Revocation{Principal: "alice"}, c.hint)
				w.revokeElsewhere(actors.Revocation{Session: "session-bob"}, c.hint)
				time.Sleep(c.within)
				synctest.Wait()
				frames := len(pages["alice"].received("f", "ok"))
				w.set(cart("a"), "n", 9)
				settle()
				for _, user := range []string{"alice", "bob"} {
					if code := pages[user].closeCode(); code != websocket.StatusServiceRestart {
						t.Errorf("%s was closed with %d, want %d", user, code, websocket.StatusServiceRestart)
					}
				}
				if n := len(pages["alice"].received("f", "ok")) - frames; n != 0 {
					t.Errorf("alice got %d frames after the revocation", n)
				}
				if code := pages["carol"].closeCode(); code != 0 {
					t.Errorf("carol was closed with %d", code)
				}
				pages["carol"].wantFresh("s", tN, tGreeting)
			})
		})
	}
}

// A revocation discards what waits for the page. Without that, megabytes of it would still be delivered.
func TestC4_R39_RevokedPagesGetNoQueuedData(t *testing.T) {
	w := newTestApp()
	w.set(cart("a"), "n", 0)
	text := strings.Repeat("x", 15_000_000) // more than the buffers of both sockets take
	w.parts["line"] = part{observes: []string{"n"}, render: func(_ context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
		return fmt.Sprint(s["n"], text), nil, nil
	}}
	h := open(t, w)
	h.dial = loopback(t, signedIn(h.hub))
	c := must(h.dial(t.Context(), "", ""))
	defer c.Close()
	c.(*net.TCPConn).SetReadBuffer(64 << 10)
	version := wire.Version(w.snapshot(cart("a")).Stamp, "build-1")
	in, err := subscribeRaw(c, h.token("somebody", "", cart("a"), wire.Target{Component: "line"}), version)
	if err != nil {
		t.Fatal(err)
	}
	w.set(cart("a"), "n", 1)              // 14.4 MB, more than the buffers of both sockets take
	if _, err := in.Peek(1); err != nil { // it is being written
		t.Fatal(err)
	}
	h.revoke(realtime.Revocation{Principal: "somebody"})
	c.SetReadDeadline(time.Now().Add(time.Minute))
	n, _ := io.Copy(io.Discard, in)
	if n > 10<<20 {
		t.Errorf("%d bytes arrived after the revocation, want only what the network had taken before", n)
	}
}

// A refused connection that never answers its close frame does not delay the revocation of others.
func TestC4_R39_RefusedConnectionsDelayNoRevocation(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.MaxConnsEach = 1 })
		p := h.browse("alice")
		time.Sleep(3 * time.Second)
		synctest.Wait()
		refused, _, err := dialSocket(h.dial, "http://shop.example", http.Header{"X-User": {"alice"}, "X-Session": {"session-alice"}})
		if err != nil {
			t.Fatal(err)
		}
		defer refused.CloseNow()
		time.Sleep(100 * time.Millisecond)
		w.revokeElsewhere(actors.Revocation{Principal: "alice"}, false)
		time.Sleep(2 * time.Second)
		synctest.Wait()
		if code := p.closeCode(); code != websocket.StatusServiceRestart {
			t.Errorf("closed with %d, want %d within two seconds", code, websocket.StatusServiceRestart)
		}
	})
}

func TestC4_R39_ActorRevokedByAnotherProcessIsCheckedHere(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p, q := h.browse("alice"), h.browse("bob")
		for _, page := range []*page{p, q} {
			page.get("s", cart("a"), tN)
			page.subscribe("s")
		}
		settle()
		w.with(func() { w.allow = only("bob") })
		w.revokeElsewhere(actors.Revocation{Actor: cart("a")}, false)
		w.revokeElsewhere(actors.Revocation{Actor: cart("another")}, false)
		time.Sleep(2 * time.Second)
		w.set(cart("a"), "n", 2)
		settle()
		if n := len(p.received("f")); n != 0 || p.reason("s") != wire.Denied {
			t.Errorf("%d frames and reason %q, want none and denied", n, p.reason("s"))
		}
		q.wantFresh("s", tN)
	})
}

// A connection that began before the hub has read a revocation is closed once and returns. After that it stays.
func TestC4_R39_ConnectionsAfterTheRevocationStay(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		old := h.browse("alice")
		time.Sleep(3 * time.Second)
		synctest.Wait()
		if code := old.closeCode(); code != 0 {
			t.Fatalf("closed with %d without a revocation", code)
		}
		w.revokeElsewhere(actors.Revocation{Principal: "alice"}, false)
		young := h.browse("alice") // has signed in again
		time.Sleep(2 * time.Second)
		synctest.Wait()
		for _, p := range []*page{old, young} {
			if code := p.closeCode(); code != websocket.StatusServiceRestart {
				t.Errorf("closed with %d, want %d", code, websocket.StatusServiceRestart)
			}
		}
		back := h.browse("alice")
		time.Sleep(3 * time.Second)
		back.wantOpen()
	})
}

// If a hub may have missed revocations, because they were deleted or the database was restored, all pages reconnect.
func TestC4_R39_PagesReconnectIfRevocationsWereMissed(t *testing.T) {
	for name, miss := range map[string]func(w *testApp){
		"deleted":  func(w *testApp) { w.withdrawn = []untyped.Revoked{{Position: 9, ID: "nine", Session: "x"}} },
		"restored": func(w *testApp) { w.withdrawn = w.withdrawn[:1] },
		"restored, and the same position reached again": func(w *testApp) {
			w.withdrawn[2] = untyped.Revoked{Position: 3, ID: "after the restore", Session: "x"}
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				for range 3 {
					w.revokeElsewhere(actors.Revocation{Session: "long ago"}, false)
				}
				h := open(t, w)
				p := h.browse("alice")
				time.Sleep(3 * time.Second)
				w.with(func() { miss(w) })
				time.Sleep(2 * time.Second)
				synctest.Wait()
				if code := p.closeCode(); code != websocket.StatusServiceRestart {
					t.Errorf("closed with %d, want %d", code, websocket.StatusServiceRestart)
				}
				back := h.browse("alice")
				time.Sleep(5 * time.Second)
				back.wantOpen()
			})
		})
	}
}

// Revocations that were made while the database could not be read are found afterwards.
func TestC4_R39_RevocationsAreReadAfterAnOutage(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		time.Sleep(3 * time.Second)
		w.with(func() { w.readErr = errors.New("the database is away") })
		w.revokeElsewhere(actors.Revocation{Principal: "alice"}, true)
		time.Sleep(3 * time.Second)
		p.wantOpen()
		w.with(func() { w.readErr = nil })
		time.Sleep(2 * time.Second)
		synctest.Wait()
		if code := p.closeCode(); code != websocket.StatusServiceRestart {
			t.Errorf("closed with %d, want %d", code, websocket.StatusServiceRestart)
		}
	})
}

// If a session is revoked while middleware still works on a request of it, the new connection is closed too.
func TestC4_R39_RevokedWhileTheConnectionOpens(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		revoked := make(chan struct{})
		h := open(t, w, func(c *hub.Config) {
			c.Detach = func(ctx context.Context) context.Context {
				if viewerOf(ctx) == "alice" {
					<-revoked
				}
				return ctx
			}
		})
		opened := make(chan *page)
		go func() { opened <- h.browse("alice") }()
		synctest.Wait()
		h.revoke(realtime.Revocation{Principal: "alice"})
		close(revoked)
		p := <-opened
		settle()
		if code := p.closeCode(); code != websocket.StatusServiceRestart {
			t.Errorf("closed with %d, want %d", code, websocket.StatusServiceRestart)
		}
	})
}

// Revocations are read once a second while a page is connected, and not at all otherwise.
func TestRevocationsAreReadOnlyForOpenPages(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		time.Sleep(5 * time.Second)
		synctest.Wait()
		before := w.count(&w.revokedReads)
		time.Sleep(time.Minute)
		if n := w.count(&w.revokedReads) - before; n != 0 {
			t.Errorf("%d reads without a page", n)
		}
		h.browse("alice")
		before = w.count(&w.revokedReads)
		time.Sleep(10 * time.Second)
		if n := w.count(&w.revokedReads) - before; n < 8 || n > 11 {
			t.Errorf("%d reads in ten seconds", n)
		}
	})
}

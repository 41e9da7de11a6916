package hub_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

func renewsByDefault(c *hub.Config) { c.Renew = 0 }

// untilAskedToRenew returns within a tenth of a second after the page has got "renew".
func untilAskedToRenew(t *testing.T, p *page) {
	t.Helper()
	for end := time.Now().Add(time.Minute); len(p.received("renew")) == 0; time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("the hub has not asked the page to renew its socket")
		}
	}
}

// A client that does not answer "renew", like that of release 0.7, gets the same.
func TestRenewalSendsNoHTMLAgainAndKeepsTheTopic(t *testing.T) {
	for name, answers := range map[string]bool{"the client answers": true, "the client ignores the request": false} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				var metrics figures
				h := open(t, w, renewsByDefault, func(c *hub.Config) { c.Metrics = &metrics })
				p := h.browse("alice")
				p.get("s", cart("a"), tN, tGreeting)
				p.subscribe("s")
				untilAskedToRenew(t, p)
				w.set(cart("a"), "n", 7)
				time.Sleep(settled)
				p.wantFresh("s", tN, tGreeting)
				if answers {
					p.send(wire.Command{Type: "renew"})
					synctest.Wait()
				} else {
					<-p.done
				}
				if p.closeCode() != websocket.StatusServiceRestart {
					t.Fatalf("closed with %d, want %d", p.closeCode(), websocket.StatusServiceRestart)
				}

				time.Sleep(time.Second)
				metrics.want(t, map[string]int{realtime.GaugeConnections: 0, realtime.GaugeTopics: 1})
				h.attach(p, p.session).subscribe("s")
				time.Sleep(settled)
				if got := p.received("ok"); len(got) != 1 || len(got[0].Fragments) > 0 {
					t.Errorf("the next socket got %+v, want one answer without HTML", got)
				}
				if logged := h.log.String(); logged != "" {
					t.Errorf("the renewal has logged %q", logged)
				}
				w.set(cart("a"), "n", 8)
				time.Sleep(settled)
				p.wantFresh("s", tN, tGreeting)
			})
		})
	}
}

func TestCommitBetweenTwoSocketsArrives(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, renewsByDefault)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tGreeting)
		p.subscribe("s")
		<-p.done
		w.set(cart("a"), "n", 7)
		h.attach(p, p.session).subscribe("s")
		time.Sleep(settled)
		p.wantFresh("s", tN, tGreeting)
	})
}

func TestLimitsAdmitTheSuccessorOfASocket(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, renewsByDefault, func(c *hub.Config) { c.MaxConns, c.MaxConnsEach = 1, 1 })
		untilAskedToRenew(t, h.browse("alice"))
		successor := h.browse("alice")
		synctest.Wait()
		third := h.browse("alice")
		time.Sleep(10 * time.Second)
		if successor.closeCode() != 0 || third.closeCode() == 0 {
			t.Errorf("the successor was closed with %d and a further socket with %d, want only the second", successor.closeCode(), third.closeCode())
		}
	})
}

func TestPageThatReadsNothingIsRenewedInTimeAndLeavesNothingBehind(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		var metrics figures
		h := open(t, w, renewsByDefault, func(c *hub.Config) { c.Heartbeat, c.WriteStall, c.Metrics = -1, -1, &metrics })
		p := h.browse("alice")
		p.get("s", cart("a"), tN)
		p.subscribe("s")
		p.stopReading()
		for n := range 3 {
			w.set(cart("a"), "n", n+1)
			time.Sleep(10 * time.Second)
		}
		synctest.Wait()
		metrics.want(t, map[string]int{realtime.CountClosed + " " + realtime.ClosedRenewed: 1})
		time.Sleep(10 * time.Second)
		metrics.want(t, map[string]int{realtime.GaugeConnections: 0, realtime.GaugeSubscriptions: 0, realtime.GaugeTopics: 0})
		p.readAgain()
	})
}

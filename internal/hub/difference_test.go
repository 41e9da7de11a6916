package hub_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

var tEssay = wire.Target{Component: "essay"}

// showEssay opens a page with a component of 3 KB that has the number n in its middle.
func showEssay(t *testing.T, w *testApp, audience wire.Audience, set ...func(*hub.Config)) *page {
	w.parts["essay"] = part{audience: audience, observes: []string{"n"}, group: roleOf,
		render: func(_ context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
			var b strings.Builder
			for i := range 100 {
				fmt.Fprintf(&b, "<i>Zeile %d über Größen 🙂</i>", i)
				if i == 50 {
					fmt.Fprintf(&b, "<b>%d</b>", s["n"])
				}
			}
			return b.String(), nil, nil
		}}
	w.set(cart("a"), "n", 0)
	p := open(t, w, set...).browse("alice")
	p.get("s", cart("a"), tEssay)
	return p
}

// setEssay commits a number, checks that the page shows it, and returns the size of the difference that has brought it, or 0.
func setEssay(p *page, n int) (size int) {
	p.h.t.Helper()
	settle()
	p.mu.Lock()
	p.diffs = nil
	p.mu.Unlock()
	p.h.w.set(cart("a"), "n", n)
	settle()
	p.wantFresh("s", tEssay)
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, frame := range p.diffs {
		size += len(frame)
	}
	return size
}

func TestC9_SecondUpdateIsADifference(t *testing.T) {
	for _, audience := range []wire.Audience{wire.AllViewers, wire.ByGroup, wire.PerViewer} {
		bubble(t, func(t *testing.T, w *testApp) {
			p := showEssay(t, w, audience)
			for connection := range 2 {
				p.subscribe("s")
				if size := setEssay(p, 10+connection); size != 0 {
					t.Errorf("the first update of connection %d is a difference", connection)
				}
				for n := range 3 {
					if size := setEssay(p, 12345+n); size == 0 || size > 80 {
						t.Errorf("audience %d: the difference has %d bytes, want 1 to 80", audience, size)
					}
				}
				p.drop()
				p.h.attach(p, "session-alice")
			}
		})
	}
}

func TestC9_OnlyClientsThatAskGetDifferences(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		p := showEssay(t, w, wire.AllViewers)
		p.drop()
		p.whole, p.older = !w.polls, true
		p.h.attach(p, "session-alice")
		p.subscribe("s")
		if size := setEssay(p, 1) + setEssay(p, 2); size != 0 {
			t.Errorf("the page got a difference of %d bytes", size)
		}
	})
}

// The page panics if a difference does not fit the HTML that it has.
func TestC9_DifferenceBeginsAtWhatWasWrittenAndNotAtWhatWasReplaced(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		p := showEssay(t, w, wire.AllViewers)
		p.subscribe("s")
		setEssay(p, 1)
		p.stopReading()
		for _, n := range []int{22, 333, 4444, 55555, 666666, 7777777} {
			w.set(cart("a"), "n", n)
			settle()
		}
		p.readAgain()
		settle()
		p.wantFresh("s", tEssay)
		if frames := len(p.received("f")); frames > 5 || len(p.diffs) != frames-1 {
			t.Errorf("%d updates for 7 commits, of which %d are differences", frames, len(p.diffs))
		}
	})
}

// A client that cannot apply a difference subscribes again. That must help even if another scope keeps the subscription.
func TestC9_UpdateAfterASubscribeIsWhole(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		p := showEssay(t, w, wire.AllViewers)
		p.get("other", cart("a"), tEssay)
		p.subscribe("s", "other")
		setEssay(p, 1)
		p.subscribe("s")
		if size := setEssay(p, 2); size != 0 {
			t.Errorf("the page got a difference of %d bytes", size)
		}
		p.wantFresh("other", tEssay)
	})
}

func TestC1_ScopeIsBehindWhileItsActorCannotBeRead(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		p := showEssay(t, w, wire.AllViewers)
		p.subscribe("s")
		settle()
		for i, err := range []error{errors.New("the database is down"), nil} {
			w.with(func() { w.readErr = err })
			w.set(cart("a"), "n", 1+i)
			time.Sleep(3 * time.Second)
			if frames := p.received("behind"); len(frames) != 1+i || frames[i].Behind != (err != nil) {
				t.Fatalf("with the read error %v, the page has received %+v", err, frames)
			}
		}
		p.wantFresh("s", tEssay)
	})
}

func TestC9_UpdateAfterARestIsADifference(t *testing.T) {
	for _, audience := range []wire.Audience{wire.AllViewers, wire.ByGroup, wire.PerViewer} {
		bubble(t, func(t *testing.T, w *testApp) {
			p := showEssay(t, w, audience)
			p.subscribe("s")
			setEssay(p, 10)
			for n := range 3 {
				time.Sleep(time.Minute)
				if size := setEssay(p, 12345+n); size == 0 || size > 80 {
					t.Errorf("audience %d: the difference has %d bytes, want 1 to 80", audience, size)
				}
			}
		})
	}
}

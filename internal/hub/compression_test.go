package hub_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// bytesOf returns how many bytes a page receives because of an action.
func bytesOf(p *page, action func()) int {
	received := func() int {
		settle()
		p.mu.Lock()
		defer p.mu.Unlock()
		return p.bytes
	}
	before := received()
	action()
	return received() - before
}

func TestC9_SharedHTMLIsCompressedForClientsThatAsk(t *testing.T) {
	for name, c := range map[string]struct {
		audience              wire.Audience
		older, off, isShorter bool
	}{
		"for all viewers":     {audience: wire.AllViewers, isShorter: true},
		"for a group":         {audience: wire.ByGroup, isShorter: true},
		"for one viewer":      {audience: wire.PerViewer},
		"for an older client": {older: true},
		"DisableCompression":  {off: true},
	} {
		bubble(t, func(t *testing.T, w *testApp) {
			p := showEssay(t, w, c.audience, func(cfg *hub.Config) { cfg.DisableCompression = c.off })
			p.older = c.older
			p.subscribe("s")
			update := bytesOf(p, func() { setEssay(p, 1) })
			p.drop()
			w.set(cart("a"), "n", 2)
			p.h.attach(p, "session-alice")
			answer := bytesOf(p, func() { p.subscribe("s") })
			p.wantFresh("s", tEssay)
			if (update < 1000) != c.isShorter || (answer < 1000) != c.isShorter {
				t.Errorf("%s: 3 KB of HTML need %d bytes in the first update, and %d after a reconnect", name, update, answer)
			}
		})
	}
}

func TestC9_PollGetsNoCompressedFrames(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.polls = true
		p := showEssay(t, w, wire.AllViewers)
		p.subscribe("s")
		setEssay(p, 1)
	})
}

func TestC9_ChangeOfAListIsCompressed(t *testing.T) {
	for audience, isShorter := range map[wire.Audience]bool{wire.AllViewers: true, wire.PerViewer: false} {
		bubble(t, func(t *testing.T, w *testApp) {
			w.parts["rows"] = part{audience: audience, observes: []string{"n"}, items: func(_ context.Context, s state) (items []wire.Item) {
				for i, n := range []int{0, s["n"], 0} {
					items = append(items, item(fmt.Sprint("i", i), strings.Repeat(fmt.Sprintf("<i>cell %d</i>", n), 200)))
				}
				return items
			}}
			w.set(cart("a"), "n", 0)
			p, rows := open(t, w).browse("alice"), wire.Target{Component: "rows"}
			p.get("s", cart("a"), rows)
			p.subscribe("s")
			size := bytesOf(p, func() { w.set(cart("a"), "n", 1) })
			p.wantFresh("s", rows)
			if changes := len(p.received("l")); changes != 1 || (size < 1000) != isShorter {
				t.Errorf("audience %d: %d changes of the list have %d bytes", audience, changes, size)
			}
		})
	}
}

// The compressed HTML of an update is used again in answers, where other text stands before and after it.
func TestC9_AnswersAndUpdatesShareCompressedHTML(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.parts["broken"] = part{observes: []string{"n"}, render: func(_ context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
			if s["n"] > 0 {
				return "", nil, errors.New("broken")
			}
			return "", nil, nil
		}}
		first := showEssay(t, w, wire.AllViewers)
		first.subscribe("s")
		small, second := wire.Target{Component: "n"}, wire.Target{Component: "essay", Key: "second"}
		pages := map[string]*page{"a": first.h.browse("bob"), "a[longer]name": first.h.browse("carol")}
		pages["a"].get("a", cart("a"), small, tEssay, second)
		pages["a[longer]name"].get("a[longer]name", cart("a"), second, tEssay, small, wire.Target{Component: "broken"})
		setEssay(first, 1)
		for name, p := range pages {
			if size := bytesOf(p, func() { p.subscribe(name) }); size > 2000 {
				t.Errorf("the answer for %s has %d bytes", name, size)
			}
			p.wantFresh(name, small, tEssay, second)
		}
	})
}

// lengthsWithGuess returns the bytes of an answer, a first update and a later one, while a page shows a secret and a guess of it.
func lengthsWithGuess(t *testing.T, guess string, audience wire.Audience, apart bool, set func(*hub.Config)) (lengths [3]int) {
	bubble(t, func(t *testing.T, w *testApp) {
		text := func(shows func(n int) string) part {
			return part{audience: audience, observes: []string{"n"}, render: func(_ context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
				return strings.Repeat("<p>A paragraph</p>", 50) + shows(s["n"]), nil, nil
			}}
		}
		// The first update has the guess in capitals, so that it is new to the page in the later one.
		w.parts["other"] = text(func(int) string { return guess })
		w.parts["secret"] = text(func(n int) string {
			if apart {
				return fmt.Sprint(n, "the code is 3f9a71c0e5b2d846")
			}
			return fmt.Sprint("the code is 3f9a71c0e5b2d846", n, map[int]string{1: guess, 2: strings.ToUpper(guess), 3: guess}[n])
		})
		w.set(cart("a"), "n", 0)
		p := open(t, w, set).browse("alice")
		p.get("s", cart("a"), wire.Target{Component: "secret"}, wire.Target{Component: "other"})
		w.set(cart("a"), "n", 1)
		lengths[0] = bytesOf(p, func() { p.subscribe("s") })
		lengths[1] = bytesOf(p, func() { w.set(cart("a"), "n", 2) })
		lengths[2] = bytesOf(p, func() { w.set(cart("a"), "n", 3) })
	})
	return lengths
}

// The cases are those of "What the length of an update reveals" in docs/reference/security.md.
func TestC9_LengthsRevealOnlyWhatIsDocumented(t *testing.T) {
	for name, c := range map[string]struct {
		audience             wire.Audience
		apart                bool
		noDeflate, noDiffs   bool
		inAnswer, inLaterOne bool
	}{
		"a shared component":                      {inAnswer: true, inLaterOne: true},
		"two components":                          {apart: true},
		"a component for one viewer":              {audience: wire.PerViewer, inLaterOne: true},
		"one for one viewer, without differences": {audience: wire.PerViewer, noDiffs: true},
		"a shared component, without compression": {noDeflate: true, inLaterOne: true},
		"a shared component, without both":        {noDeflate: true, noDiffs: true},
	} {
		set := func(cfg *hub.Config) { cfg.DisableCompression, cfg.DisableDifferences = c.noDeflate, c.noDiffs }
		right := lengthsWithGuess(t, "the code is 3f9a71c0e5b2d846", c.audience, c.apart, set)
		wrong := lengthsWithGuess(t, "the code is 648d2b5e0c17a9f3", c.audience, c.apart, set)
		if (right[0] != wrong[0]) != c.inAnswer || (right[2] != wrong[2]) != c.inLaterOne || !c.inAnswer && right[1] != wrong[1] {
			t.Errorf("%s: the lengths are %v with the right guess, and %v with a wrong one", name, right, wrong)
		}
	}
}

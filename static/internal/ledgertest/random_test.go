package ledgertest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
	"github.com/lockstep-go/lockstep/static/internal/webkittest"
)

const stepsInRound = 20

func TestMain(m *testing.M) {
	os.Exit(firefoxtest.Main(func() int { return chromiumtest.Main(m) }))
}

// window is the common interface of Chromium, Firefox and WebKit pages.
type window interface {
	BeforeEveryPage(js string)
	Goto(url string)
	Eval(js string, into any)
	WaitFor(js string)
	Click(selector string)
	Keys(keys string)
	Viewport(width, height int)
	Quiet()
}

type browser struct {
	name string
	open func(*testing.T) window
}

var browsers = []browser{
	{"Chromium", func(t *testing.T) window { return chromiumtest.Open(t).Visitor(t) }},
	{"Firefox", func(t *testing.T) window { return firefoxtest.Open(t).Visitor(t) }},
	{"WebKit", func(t *testing.T) window { return webkittest.Visitor(t) }},
}

// variant is a kind of rounds. A seed makes another round in each variant, so new steps get a new variant, and hardSeeds keep their rounds.
type variant struct {
	test       string // a part of its test's name
	openSite   func(t *testing.T, layout office.Layout, newWord func() string) site
	drawLayout func(*rand.Rand) office.Layout
	repeats    bool // the user makes the steps of presses_test.go
	width      int  // of the window, or 0 for the browser's own

	rounds [3]uint64 // for each of browsers; the parts "full-ledger" of the Makefile set larger numbers
}

var plainRounds = variant{
	test: "OwnRecord", openSite: openOffice, drawLayout: drawLayout,
	rounds: [3]uint64{4, 1, 1},
}

func TestS46_S47_S48_EntryReachesItsOwnRecordOrNoneAndNeverVanishesSilently(t *testing.T) {
	playRounds(t, plainRounds)
}

func TestS46_S47_S48_EntriesInAndBehindADialog(t *testing.T) {
	v := plainRounds
	v.test = "Dialog"
	v.drawLayout = func(random *rand.Rand) office.Layout {
		layout := drawLayout(random)
		layout.HasModal = true
		return layout
	}
	playRounds(t, v)
}

var pressRounds = variant{
	test: "RepeatedPresses", openSite: openOffice, repeats: true,
	drawLayout: func(random *rand.Rand) office.Layout {
		layout := drawLayout(random)
		layout.HasModal, layout.OrderLeaves = random.IntN(2) == 0, random.IntN(3) != 0
		return layout
	},
	rounds: [3]uint64{5, 1, 1},
}

func TestS48_RepeatedPressesStoreOnlyWhatWasEntered(t *testing.T) {
	playRounds(t, pressRounds)
}

// The office has fields and dialogs of its own, so only these rounds find a fault in those of the starter.
func TestS46_S47_S48_EntriesInAGeneratedApplication(t *testing.T) {
	seedtest.Slow(t)
	v := variant{
		test: "Generated", openSite: generateApplication(t).openSite, repeats: true, width: 1280,
		drawLayout: func(*rand.Rand) office.Layout { return generatedLayout },
		rounds:     [3]uint64{2, 0, 0},
	}
	for _, j := range journeys {
		t.Run(j.name, func(t *testing.T) {
			if r := browsers[0].replay(t, v, generatedLayout, j.steps); r.hasFailed() {
				t.Errorf("the check %q is broken: %s\n%s", r.ledger.fault.check, r.ledger.fault.text, r.report())
			} else if len(r.done) < len(j.steps) {
				t.Errorf("a step was not possible:\n%s", r.report())
			}
		})
	}
	playRounds(t, v)
}

func playRounds(t *testing.T, v variant) {
	first, isAlone := seedtest.Seed(t), seedtest.Rounds(t, 0, 0) == 1
	for i, b := range browsers {
		t.Run(b.name, func(t *testing.T) {
			for seed, end := first, first+seedtest.Rounds(t, v.rounds[i], v.rounds[i]); seed < end; seed++ {
				t.Run(fmt.Sprint(seed), func(t *testing.T) { b.play(t, v, seed, isAlone) })
			}
		})
	}
}

// hardSeeds make rounds that meet a rule which few others do: late answers around a visit, or entries during a refusal or a rendering.
var hardSeeds = []uint64{31, 1009, 2070, 5007, 7228, 7369, 7457, 8180, 8330, 8345, 8477, 8533, 20024, 30015, 40004, 40389, 40456, 40499, 40507, 50050, 50104, 60007, 70207, 70378, 70407, 70444, 71923, 72187, 72213, 72749, 74847, 77672, 80130}

// hardPressSeeds make rounds in which a second submit waits for rows, or for a copy of the page.
var hardPressSeeds = []uint64{910036, 910040, 910050, 910163, 920029, 920078, 940033}

// keptPageSeeds make rounds in which Back leads to a page that WebKit has kept from before a sign-in.
var keptPageSeeds = []uint64{940006, 940014}

func TestS46_S47_S48_HardRounds(t *testing.T) {
	seedtest.Slow(t)
	for _, seed := range hardPressSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { browsers[0].play(t, pressRounds, seed, false) })
	}
	for _, seed := range keptPageSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { browsers[2].play(t, pressRounds, seed, false) })
	}
	for _, seed := range hardSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { browsers[0].play(t, plainRounds, seed, false) })
	}
}

// play runs the round of a seed.
func (b browser) play(t *testing.T, v variant, seed uint64, shortens bool) {
	random := rand.New(rand.NewPCG(seed, 0))
	r := startRound(t, b.open, v, v.drawLayout(random))
	defer func() { // also if the browser's driver ends the test
		if t.Failed() {
			t.Logf("seed %d:\n%s\nrun it again: LOCKSTEP_TEST_SEED=%[1]d LOCKSTEP_TEST_ROUNDS=1 go test ./static/internal/ledgertest -run %[3]s/%[4]s",
				seed, r.report(), v.test, b.name)
		}
	}()
	deck := newDeck(random, r.site, v.repeats)
	r.take(step{verb: follows, label: pick(random, deck.links)})
	for range stepsInRound {
		r.take(deck.draw(r.view(), r.site.user()))
	}
	r.finish()
	r.window.Quiet()
	if r.hasFailed() {
		if shortens {
			r = b.shorten(t, v, r)
		}
		t.Errorf("the check %q is broken: %s", r.ledger.fault.check, r.ledger.fault.text)
	}
}

// replay runs a round with given steps.
func (b browser) replay(t *testing.T, v variant, layout office.Layout, steps []step) *round {
	r := startRound(t, b.open, v, layout)
	for _, s := range steps {
		r.take(s)
	}
	r.finish()
	return r
}

// shorten returns a round that breaks the same check, without the steps and troubles that are not needed for that.
func (b browser) shorten(t *testing.T, v variant, failed *round) *round {
	try := func(steps []step) {
		t.Run("shorter", func(t *testing.T) {
			r := b.replay(t, v, failed.ledger.layout, steps)
			if r.hasFailed() && r.ledger.fault.format == failed.ledger.fault.format {
				failed = r
			}
		})
	}
	for i := len(failed.done) - 1; i > 0; i = min(i, len(failed.done)) - 1 {
		try(slices.Delete(slices.Clone(failed.done), i, i+1))
	}
	for i := 0; i < len(failed.done); i++ {
		if steps := slices.Clone(failed.done); steps[i].fate != (fate{}) {
			steps[i].fate = fate{}
			try(steps)
		}
	}
	return failed
}

// report describes the application, the steps and the last view of a round.
func (r *round) report() string {
	v := r.view()
	lines := slices.Concat([]string{fmt.Sprintf("layout: %+v", r.ledger.layout)}, r.story, []string{"the page says:" + v.Text})
	for _, f := range v.Forms {
		if words := strings.Fields(textOf(f.Fields)); len(words) > 0 {
			lines = append(lines, fmt.Sprintf("%s has %q", f.place, words))
		}
	}
	return strings.Join(append(lines, fmt.Sprintf("sessionStorage has %q", wordPattern.FindAllString(v.Storage, -1))), "\n")
}

// probeScript returns the files of testdata/probe as one script, with the one that reads the pages of a site.
func probeScript(t *testing.T, site string) string {
	var script strings.Builder
	script.WriteString(`if (location.protocol === "http:") {`)
	for _, name := range []string{"clock", "network", "window", "hand", site, "view", "probe"} {
		text, err := os.ReadFile("testdata/probe/" + name + ".js")
		if err != nil {
			t.Fatal(err)
		}
		script.WriteString("\n" + string(text))
	}
	return script.String() + "}"
}

// Rounds with repeated presses have found these journeys, but only among hundreds of seeds.
func TestS47_S48_HardJourneys(t *testing.T) {
	chat, order, details := place{office.Chat, "1"}, place{office.Order, "1"}, place{office.Details, "1"}
	lateAnswer, lateRequest, quick := fate{Trouble: "late answer"}, fate{Trouble: "late request"}, rhythm{gap: clickTime}
	toRecord, toDialog := step{verb: follows, label: "/record?id=1"}, step{verb: follows, label: "/record?id=1&edit=1"}
	correct := step{verb: corrects, at: order, label: "text", fate: lateAnswer, rhythm: quick}
	slowLink, submit := step{verb: follows, label: "/record?id=2", fate: lateRequest}, step{verb: clicks, at: order, label: submitButton}
	for name, steps := range map[string][]step{
		"a second Enter after Remove":     {toRecord, {verb: entersTwice, at: details, label: removeButton, nth: 1, rhythm: quick}},
		"a link after a dialog's answer":  {toDialog, correct, {verb: getsOldest, fate: lateRequest}, slowLink, submit},
		"a link before a dialog's answer": {toDialog, correct, slowLink, {verb: getsOldest, fate: lateRequest}, submit},
		"a link to the same dialog":       {toDialog, correct, {verb: follows, label: "/edit?id=1"}, {verb: getsOldest}},
		"a correction that waits for rows": {
			toRecord, {verb: clicks, at: details, label: addButton, fate: lateAnswer},
			{verb: corrects, at: details, label: "text", rhythm: quick}, {verb: follows, label: "/about"}, {verb: waits},
		},
		"a dialog's second submit that waits for rows": {
			toDialog, {verb: types, at: order, label: "text"}, {verb: clicks, at: order, label: submitButton, fate: lateAnswer},
			{verb: clicks, at: order, label: addButton}, submit, {verb: getsOldest}, {verb: waits},
		},
		"a draft that returns at another address": {
			toRecord, toDialog, {verb: losesSession}, {verb: escapes, fate: lateAnswer},
			{verb: types, at: chat, label: "text"}, {verb: rests}, {verb: clicks, at: chat, label: submitButton},
		},
	} {
		t.Run(name, func(t *testing.T) {
			layout := office.Layout{Namings: map[office.Kind]office.Naming{}, IsLive: true, Merges: true, OrderLeaves: true, HasModal: true}
			for _, kind := range office.Kinds {
				layout.Namings[kind] = office.ByAction
			}
			if r := browsers[0].replay(t, plainRounds, layout, steps); r.hasFailed() {
				t.Errorf("%q is broken: %s\n%s", r.ledger.fault.check, r.ledger.fault.text, r.report())
			}
		})
	}
}

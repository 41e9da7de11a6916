package ledgertest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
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
	Quiet()
}

// browser has the numbers of rounds of an ordinary run, and of one with LOCKSTEP_TEST_FULL=1.
type browser struct {
	name               string
	rounds, fullRounds int
	open               func(*testing.T) window
}

var browsers = []browser{
	{"Chromium", 5, 2000, func(t *testing.T) window { return chromiumtest.Open(t).Visitor(t) }},
	{"Firefox", 3, 100, func(t *testing.T) window { return firefoxtest.Open(t).Visitor(t) }},
	{"WebKit", 3, 100, func(t *testing.T) window { return webkittest.Visitor(t) }},
}

func TestS46_S47_S48_EntryReachesItsOwnRecordOrNoneAndNeverVanishesSilently(t *testing.T) {
	playRounds(t, false)
}

// These rounds have a test of their own, so that each of hardSeeds keeps its round.
func TestS46_S47_S48_EntriesInAndBehindADialog(t *testing.T) {
	playRounds(t, true)
}

func playRounds(t *testing.T, hasModal bool) {
	first := seedtest.Seed(t)
	for _, b := range browsers {
		t.Run(b.name, func(t *testing.T) {
			rounds := b.countRounds(t)
			for seed := first; seed < first+rounds; seed++ {
				t.Run(fmt.Sprint(seed), func(t *testing.T) { b.play(t, seed, hasModal, rounds == 1) })
			}
		})
	}
}

// hardSeeds make rounds that meet a rule which few others do: late answers around a visit, or entries during a refusal or a rendering.
var hardSeeds = []uint64{31, 1009, 2070, 5007, 7228, 7369, 7457, 8180, 8330, 8345, 8477, 8533, 20024, 30015, 40004, 40389, 40456, 40499, 40507, 50050, 50104, 60007, 70207, 70378, 70407, 70444, 71923, 72187, 72213, 72749, 74847, 77672, 80130}

func TestS46_S47_S48_HardRounds(t *testing.T) {
	for _, seed := range hardSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { browsers[0].play(t, seed, false, false) })
	}
}

func (b browser) countRounds(t *testing.T) uint64 {
	if text := os.Getenv("LOCKSTEP_TEST_ROUNDS"); text != "" {
		rounds, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			t.Fatalf("LOCKSTEP_TEST_ROUNDS: %v", err)
		}
		return rounds
	}
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		return uint64(b.fullRounds)
	}
	return uint64(b.rounds)
}

// play runs the round of a seed.
func (b browser) play(t *testing.T, seed uint64, hasModal, shortens bool) {
	random := rand.New(rand.NewPCG(seed, 0))
	layout := drawLayout(random)
	layout.HasModal = hasModal
	r := startRound(t, b.open, layout)
	defer func() { // also if the browser's driver ends the test
		if t.Failed() {
			t.Logf("seed %d:\n%s\nrun it again: LOCKSTEP_TEST_SEED=%[1]d LOCKSTEP_TEST_ROUNDS=1 go test ./static/internal/ledgertest -run %[3]s/%[4]s",
				seed, r.report(), map[bool]string{false: "OwnRecord", true: "Dialog"}[hasModal], b.name)
		}
	}()
	deck := newDeck(random, layout.Links())
	r.take(step{verb: follows, label: pick(random, layout.Links())})
	for range stepsInRound {
		r.take(deck.draw(r.view(), r.site.user()))
	}
	r.finish()
	r.window.Quiet()
	if r.hasFailed() {
		if shortens {
			r = b.shorten(t, r)
		}
		t.Errorf("the check %q is broken: %s", r.ledger.fault.check, r.ledger.fault.text)
	}
}

// shorten returns a round that breaks the same check, without the steps and troubles that are not needed for that.
func (b browser) shorten(t *testing.T, failed *round) *round {
	try := func(steps []step) {
		t.Run("shorter", func(t *testing.T) {
			r := startRound(t, b.open, failed.ledger.layout)
			for _, s := range steps {
				r.take(s)
			}
			r.finish()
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

// probeScript returns the files of testdata/probe as one script.
func probeScript(t *testing.T) string {
	var script strings.Builder
	script.WriteString(`if (location.protocol === "http:") {`)
	for _, name := range []string{"clock", "network", "window", "view", "probe"} {
		text, err := os.ReadFile("testdata/probe/" + name + ".js")
		if err != nil {
			t.Fatal(err)
		}
		script.WriteString("\n" + string(text))
	}
	return script.String() + "}"
}

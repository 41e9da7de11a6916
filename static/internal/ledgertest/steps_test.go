package ledgertest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
)

// verb is a kind of step.
type verb string

const (
	types        verb = "type"
	overwrites   verb = "overwrite with"
	sends        verb = "type and press Enter:"
	chooses      verb = "search and choose"
	picks        verb = "pick"
	clicks       verb = "click"
	doubleClicks verb = "double-click"
	holdsEnter   verb = "hold Enter on"
	entersTwice  verb = "press Enter twice on"
	corrects     verb = "type a start, press Enter, type the rest and press Enter:"
	follows      verb = "follow the link"
	escapes      verb = "press Escape"
	goesBack     verb = "go Back"
	goesForward  verb = "go Forward"
	pauses       verb = "pause for 0.7 s"
	waits        verb = "wait for 4 s"
	getsOldest   verb = "the oldest late request, answer or push arrives"
	getsNewest   verb = "the newest late request, answer or push arrives"
	rests        verb = "wait until all is at rest"
	isChanged    verb = "the colleague"
	isChangedFar verb = "with late pushes, the colleague"
	losesSession verb = "the session ends"
	signsInAside verb = "sign in again in another tab"
)

// Labels of controls.
const (
	submitButton = "Submit"
	addButton    = "Add"
	removeButton = "Remove"
	pickButton   = "Pick a color"
	resendButton = "Send again"
	reloadButton = "Reload"
	closeButton  = "Close"
	savedButton  = "Use the saved value"
	mineButton   = "Keep mine"
	signInButton = "Sign in as "
)

// step is one thing that happens in a round. It names its control as the user would, so it can be repeated after other steps.
type step struct {
	verb   verb
	at     place
	label  string // of a control, or the colleague's change
	nth    int    // among the controls with that place and label
	word   string
	rest   string // the second word of a correction
	fate   fate
	rhythm rhythm
}

// fate is what happens to the requests that begin during a step. testdata/probe/network.js carries it out.
type fate struct {
	IsRefused bool   `json:"isRefused"`
	Trouble   string `json:"trouble"`
}

func (f fate) isLost() bool { return strings.HasPrefix(f.Trouble, "lost") }

func (s step) isRepeated() bool {
	return s.verb == doubleClicks || s.verb == holdsEnter || s.verb == entersTwice
}

func (s step) needsWord() bool {
	return slices.Contains([]verb{types, overwrites, sends, corrects, chooses, picks}, s.verb) ||
		slices.Contains([]string{changesText, changesChoice, changesColor, changesLine, addsLine}, s.label)
}

func (s step) String() string {
	parts := []string{string(s.verb)}
	if s.word != "" {
		parts = append(parts, s.word+s.rest+":")
	}
	if s.label != "" {
		parts = append(parts, fmt.Sprintf("%q", s.label))
	}
	if s.nth > 0 {
		parts = append(parts, fmt.Sprintf("no. %d", s.nth+1))
	}
	if s.at != (place{}) {
		parts = append(parts, "in "+s.at.String())
	}
	if s.fate.IsRefused {
		parts = append(parts, "(refused)")
	}
	if s.fate.Trouble != "" {
		parts = append(parts, "("+s.fate.Trouble+")")
	}
	if s.rhythm.gap > 0 {
		parts = append(parts, fmt.Sprintf("(%v apart)", s.rhythm.gap))
	}
	if s.rhythm.arrivals > 0 {
		parts = append(parts, fmt.Sprintf("(%d of the late ones arrive in between)", s.rhythm.arrivals))
	}
	return strings.Join(parts, " ")
}

func pick[T any](random *rand.Rand, among []T) T { return among[random.IntN(len(among))] }

// deck draws the steps of a round.
type deck struct {
	random       *rand.Rand
	links        []string
	changes      []string
	endsSessions bool
	repeats      bool     // it has the steps of presses_test.go
	troubles     []string // of this round's network; "" is none
	last         place    // the form that the user has used last
	options      []option // for the next step
}

// option is a group of steps, of which one is drawn with a weight.
type option struct {
	weight int
	steps  []step
}

func newDeck(random *rand.Rand, s site, repeats bool) *deck {
	_, endsSessions := s.(sessions)
	return &deck{random: random, links: s.links(), changes: s.changes(), endsSessions: endsSessions, repeats: repeats, troubles: pick(random, [][]string{
		{""},
		{"", "", "late request", "late answer"},
		{"", "late request", "late answer"},
		{"", "", "", "", "late request", "late answer", "lost request", "lost answer"},
	})}
}

// draw returns a step that is possible in a view. user is who is signed in, or "".
func (d *deck) draw(v view, user string) step {
	d.options = nil
	d.offerNavigation(v)
	if d.endsSessions {
		d.offerSession(v, user)
	}
	if d.repeats {
		d.offerPressesOnLinks(v)
	}
	// The back/forward cache can show one user the page of another.
	if len(v.Forms) > 0 && (user == "" || user == v.User) {
		at := d.drawForm(v)
		d.offerEntries(v, at)
		d.offerButtons(v, at)
		d.offerChanges(at)
		if d.repeats {
			d.offerPresses(v, at)
		}
	}
	if v.Held > 0 {
		d.offer(8, step{verb: getsOldest}, step{verb: getsOldest}, step{verb: getsNewest})
	}
	d.offer(4, step{verb: pauses}, step{verb: waits})
	d.offer(3, step{verb: rests})

	s := d.drawOption()
	if s.verb != rests && s.verb != chooses {
		s.fate = fate{IsRefused: d.random.IntN(8) == 0, Trouble: pick(d.random, d.troubles)}
	}
	if d.repeats && gaps[s.verb] != nil {
		d.drawRhythm(&s)
	} else if s.verb == doubleClicks {
		s.rhythm.gap = clickTime
	}
	return s
}

func (d *deck) offer(weight int, steps ...step) {
	if len(steps) > 0 {
		d.options = append(d.options, option{weight, steps})
	}
}

func (d *deck) drawOption() step {
	var lots []option
	for _, o := range d.options {
		lots = append(lots, slices.Repeat([]option{o}, o.weight)...)
	}
	return pick(d.random, pick(d.random, lots).steps)
}

// drawForm returns the form of the next step. The user mostly stays in one.
func (d *deck) drawForm(v view) place {
	var places []place
	for _, c := range v.Controls {
		if c.Label == "text" {
			places = append(places, c.place)
		}
		if c.Label == "text" && d.repeats && c.Kind.Creates() { // a repeat does most harm in these
			places = append(places, c.place, c.place)
		}
	}
	switch {
	case len(places) == 0:
		d.last = pick(d.random, v.Forms).place
	case !slices.Contains(places, d.last) || d.random.IntN(4) == 0:
		d.last = pick(d.random, places)
	}
	return d.last
}

// stepsOn returns a step for each control with one of the labels at a place.
func stepsOn(v view, verb verb, at place, labels ...string) []step {
	var steps []step
	for _, label := range labels {
		for nth := range v.controls(at, label) {
			steps = append(steps, step{verb: verb, at: at, label: label, nth: nth})
		}
	}
	return steps
}

func (d *deck) offerEntries(v view, at place) {
	d.offer(24, stepsOn(v, types, at, "text", "text", "lines")...)
	d.offer(3, stepsOn(v, overwrites, at, "text", "lines")...)
	d.offer(3, stepsOn(v, picks, at, pickButton)...)
	if v.isQuiet() { // a search waits for the form's submits
		d.offer(4, stepsOn(v, chooses, at, "choice")...)
	}
	if at.Kind == office.Chat {
		d.offer(24, stepsOn(v, sends, at, "text")...)
	}
}

func (d *deck) offerButtons(v view, at place) {
	d.offer(10, stepsOn(v, clicks, at, submitButton)...)
	d.offer(7, stepsOn(v, clicks, at, addButton)...)
	d.offer(5, stepsOn(v, clicks, at, removeButton)...)
	d.offer(3, stepsOn(v, doubleClicks, at, submitButton, submitButton, addButton, removeButton)...)
	d.offer(16, stepsOn(v, clicks, at, mineButton, savedButton, resendButton)...)
	d.offer(3, stepsOn(v, clicks, place{office.Publish, at.Record}, submitButton)...)
	d.offer(60, stepsOn(v, clicks, place{}, "Open "+at.Record)...)
	d.offer(8, stepsOn(v, clicks, place{}, closeButton, resendButton)...)
}

func (d *deck) offerChanges(at place) {
	var steps []step
	for _, change := range d.changes {
		if at.Kind == office.Comment && d.random.IntN(2) == 0 {
			change = deletesRecord
		}
		steps = append(steps, step{verb: pick(d.random, []verb{isChanged, isChanged, isChangedFar}), at: at, label: change})
	}
	d.offer(10, steps...)
}

func (d *deck) offerNavigation(v view) {
	path, _, _ := strings.Cut(v.Address, "?")
	others := slices.DeleteFunc(slices.Clone(d.links), func(link string) bool { return link == v.Address })
	nearby := slices.DeleteFunc(slices.Clone(others), func(link string) bool { return !strings.HasPrefix(link, path) })
	weight := 6
	if len(v.Forms) == 0 {
		weight = 20
	}
	d.offer(weight, stepsOn(v, follows, place{}, others...)...)
	d.offer(5, stepsOn(v, follows, place{}, nearby...)...)
	if v.Behind != "" {
		d.offer(10, step{verb: escapes})
	}
	if !v.IsAtStart {
		d.offer(weight, step{verb: goesBack})
	}
	if v.Forwards > 0 {
		d.offer(weight, step{verb: goesForward})
	}
}

func (d *deck) offerSession(v view, user string) {
	if user != "" {
		d.offer(2, step{verb: losesSession})
	} else {
		d.offer(10, step{verb: signsInAside})
	}
	d.offer(30, stepsOn(v, clicks, place{}, reloadButton)...)
	d.offer(200, stepsOn(v, clicks, place{}, signInButton+"Ann", signInButton+"Ann", signInButton+"Bob")...)
}

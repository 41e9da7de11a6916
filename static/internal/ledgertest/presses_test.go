package ledgertest

import (
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
)

// heldEnters is the number of presses that a held Enter makes, with the first one.
const heldEnters = 3

// rhythm says what happens between two presses of a step.
type rhythm struct {
	gap      time.Duration // on the page's clock
	arrivals int           // late requests or answers that arrive in it
}

// gaps has the times between two presses. A key begins to repeat after half a second at most.
var gaps = map[verb][]time.Duration{
	doubleClicks: {30 * time.Millisecond, clickTime, 400 * time.Millisecond},
	holdsEnter:   {30 * time.Millisecond, 500 * time.Millisecond},
	entersTwice:  {clickTime, 400 * time.Millisecond, 900 * time.Millisecond},
	corrects:     {clickTime, 400 * time.Millisecond, 1500 * time.Millisecond},
}

// offerPresses offers the steps with several presses. Most of them submit entries, so they are likelier in a form that has some.
func (d *deck) offerPresses(v view, at place) {
	weight := 2
	if wordPattern.MatchString(textOf(v.form(at).Fields)) {
		weight = 20
	}
	d.offer(weight, stepsOn(v, doubleClicks, at, submitButton)...)
	d.offer(3, stepsOn(v, doubleClicks, place{office.Delete, at.Record}, submitButton)...)
	for _, verb := range []verb{holdsEnter, entersTwice} {
		d.offer(weight, stepsOn(v, verb, at, "text", "text", submitButton)...)
		d.offer(2, stepsOn(v, verb, at, addButton, removeButton)...)
	}
	d.offer(14, stepsOn(v, corrects, at, "text")...)
}

// offerPressesOnLinks draws an address first, so that one with several links is not likelier than others.
func (d *deck) offerPressesOnLinks(v view) {
	links := slices.DeleteFunc(slices.Clone(d.links), func(link string) bool {
		return link == v.Address || len(v.controls(place{}, link)) == 0
	})
	if len(links) == 0 {
		return
	}
	weight := 6
	if len(v.Forms) == 0 {
		weight = 30
	}
	link := pick(d.random, links)
	d.offer(weight, stepsOn(v, doubleClicks, place{}, link)...)
	d.offer(weight/3, stepsOn(v, pick(d.random, []verb{holdsEnter, entersTwice}), place{}, link)...)
}

// drawRhythm completes a step with several presses. Without a late request or answer, all of them arrive between the presses.
func (d *deck) drawRhythm(s *step) {
	s.rhythm.gap = pick(d.random, gaps[s.verb])
	if s.verb == corrects || d.random.IntN(3) == 0 {
		s.fate.Trouble = pick(d.random, []string{"late request", "late answer"})
	}
	if strings.HasPrefix(s.fate.Trouble, "late") {
		s.rhythm.arrivals = pick(d.random, []int{0, 0, 1, 2})
	}
}

// repeatPress presses a control, and then presses again without looking. The repeats reach what is under the pointer or has the focus.
func (r *round) repeatPress(s step, c control) {
	before := r.view()
	r.notePress(s, c)
	presses, followsOther := 2, false
	if s.verb == doubleClicks {
		r.window.Click(c.Selector)
	} else {
		r.call("focus", c.Selector)
		if s.verb == holdsEnter {
			presses = heldEnters
			r.call("holdKey")
		}
		r.window.Keys("\r")
	}
	for range presses - 1 {
		if r.awaitNextPress(s.rhythm); r.hasFailed() || r.view().Document != before.Document {
			break // the probe does not outlast a load
		}
		if link, ok := r.view().focusedLink(); ok && s.verb == entersTwice && link != c.Label {
			// A second Enter is ignored only if it submits, because a quick user opens a menu and chooses its first item.
			r.ledger.noteLink(link)
			followsOther = true
		}
		if s.verb == doubleClicks {
			r.call("prepareSecondClick")
			r.window.Click("probe-pointer")
		} else {
			r.window.Keys("\r")
		}
	}
	if s.verb == holdsEnter {
		r.settle(0)
		r.call("releaseKey")
	}
	r.settle(stepTime)
	if r.site.user() == before.User && !s.fate.isLost() && !followsOther {
		r.ledger.checkOpensNothingElse(before, c)
	}
}

// correct types the start of a text, presses Enter, types the rest, and presses Enter again.
func (r *round) correct(s step, c control) {
	before := r.view()
	r.send(c, s.word, "")
	r.awaitNextPress(s.rhythm)
	v := r.view()
	fields := v.controls(c.place, c.Label)
	if r.hasFailed() || v.Address != before.Address || v.Document != before.Document || len(fields) == 0 {
		return
	}
	start := ""
	if v.form(c.place).IsBusy {
		start = s.word // the user does not look whether the field still has it
	}
	r.send(fields[0], s.rest, start)
}

func (r *round) awaitNextPress(between rhythm) {
	r.settle(between.gap)
	for range min(between.arrivals, 2*r.view().Held) {
		r.call("release", false)
		r.settle(0)
	}
}

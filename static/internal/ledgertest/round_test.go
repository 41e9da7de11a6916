package ledgertest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
)

// Durations on the page's clock.
const (
	stepTime  = 250 * time.Millisecond // after each step; less than the pause that starts an autosave
	clickTime = 100 * time.Millisecond // between the clicks of a double click
	pauseTime = 700 * time.Millisecond
	waitTime  = 4 * time.Second // more than a visit waits for submits, and than a submit is repeated
)

// round carries out steps in a window, and shows the ledger the view after each one. It stops at the first fault.
type round struct {
	t       *testing.T
	window  window
	site    site
	ledger  *ledger
	settles int      // calls of probe.settle
	done    []step   // without those that were not possible
	story   []string // the steps and what they have led to, in words
}

// startRound shows the first page of the history, which has no forms.
func startRound(t *testing.T, open func(*testing.T) window, v variant, layout office.Layout) *round {
	r := &round{t: t, ledger: newLedger(layout)}
	r.site = v.openSite(t, layout, r.ledger.newWord)
	r.window = open(t)
	if v.width > 0 {
		r.window.Viewport(v.width, 800)
	}
	r.window.BeforeEveryPage(probeScript(t, r.site.name()))
	r.window.Goto(r.site.start())
	r.settle(stepTime)
	return r
}

func (r *round) view() view { return r.ledger.view }

func (r *round) hasFailed() bool { return r.ledger.fault != nil }

// take carries out a step, unless it is not possible.
func (r *round) take(s step) {
	if r.hasFailed() {
		return
	}
	if s.word == "" && s.needsWord() {
		s.word = r.ledger.newWord()
	}
	if s.rest == "" && s.verb == corrects {
		s.rest = r.ledger.newWord()
	}
	lines := len(r.story)
	r.story = append(r.story, s.String())
	if r.perform(s) {
		r.done = append(r.done, s)
	} else {
		r.story = r.story[:lines]
	}
}

// finish lets the round come to rest, and walks through the whole history, because a draft counts only if it returns.
func (r *round) finish() {
	r.story = append(r.story, "the end: at rest, go Forward and then Back through the whole history")
	r.rest()
	for r.view().Forwards > 0 && !r.hasFailed() {
		r.perform(step{verb: goesForward})
		r.rest()
	}
	for !r.view().IsAtStart && !r.hasFailed() {
		r.perform(step{verb: goesBack})
		r.rest()
	}
	r.ledger.checkNotLostAtTheEnd()
}

// perform reports whether the step was possible.
func (r *round) perform(s step) bool {
	v := r.view()
	duration := stepTime
	switch s.verb {
	case rests:
		r.rest()
		return true
	case pauses, waits:
		r.setFate(s.fate)
		duration = map[verb]time.Duration{pauses: pauseTime, waits: waitTime}[s.verb]
	case getsOldest, getsNewest:
		r.setFate(s.fate)
		r.call("release", s.verb == getsNewest)
	case goesBack, goesForward:
		if s.verb == goesBack && v.IsAtStart || s.verb == goesForward && v.Forwards == 0 {
			return false
		}
		r.setFate(s.fate)
		r.ledger.noteLink("")
		r.call("traverse", map[verb]int{goesBack: -1, goesForward: 1}[s.verb])
	case escapes:
		if v.Behind == "" {
			return false
		}
		r.setFate(s.fate)
		r.ledger.noteLink(v.Behind)
		r.window.Keys("\x1b")
	case isChanged, isChangedFar:
		if !r.site.change(s.label, s.at, s.word) {
			return false
		}
		if s.label == deletesRecord || s.label == movesRecord {
			r.ledger.hasReordered = true
			r.ledger.keepSubmitted(s.at.Record, s.label == deletesRecord)
		}
		r.setFate(s.fate)
		if s.verb == isChangedFar {
			r.call("holdPushes")
		}
	case losesSession:
		if r.site.user() == "" {
			return false
		}
		r.setFate(s.fate)
		r.ledger.keepInherited()
		r.site.(sessions).endSession()
		r.window.WaitFor("probe.isDisconnected()")
		duration = waitTime // for the notice
	case signsInAside:
		r.site.(sessions).beginSession(r.ledger.user)
	default:
		controls := v.controls(s.at, s.label)
		if s.nth >= len(controls) || !r.aim(controls[s.nth]) {
			return false
		}
		r.setFate(s.fate)
		if s.isRepeated() {
			r.repeatPress(s, controls[s.nth])
			return true
		}
		r.use(s, controls[s.nth])
	}
	r.settle(duration)
	return true
}

// use carries out a step with a control.
func (r *round) use(s step, c control) {
	switch s.verb {
	case types, overwrites:
		if s.verb == overwrites {
			r.ledger.erase(c.Value)
		}
		r.ledger.noteEntry(s.word, c.place, c.Field)
		r.call("type", c.Selector, s.word, s.verb == overwrites)
	case sends:
		r.send(c, s.word, "")
	case corrects:
		r.correct(s, c)
	case chooses:
		r.ledger.strikeOffField(c.place, c.Field)
		r.call("type", c.Selector, s.word, true)
		r.settle(stepTime)
		results := r.view().controls(c.place, "the result") // those of the search before, if this one has failed
		if len(results) > 0 && strings.Contains(results[0].Value, s.word) && r.aim(results[0]) {
			r.ledger.noteEntry(s.word, c.place, c.Field)
			r.window.Click(results[0].Selector)
		}
	case picks:
		r.ledger.strikeOffField(c.place, "color")
		r.ledger.noteEntry(s.word, c.place, "color")
		r.window.Eval(fmt.Sprintf("void (window.prompt = () => %q)", s.word), nil)
		r.window.Click(c.Selector)
	case follows, clicks:
		r.notePress(s, c)
		r.window.Click(c.Selector)
		if strings.HasPrefix(c.Label, signInButton) {
			r.window.WaitFor(fmt.Sprintf("performance.timeOrigin !== %v", r.view().Document))
		}
	}
}

// send types a word and presses Enter. start is a word that the user believes to be in the field, or "".
func (r *round) send(c control, word, start string) {
	r.ledger.noteEntry(word, c.place, c.Field)
	r.call("type", c.Selector, word, false)
	r.ledger.noteSubmit(c.place, start+word)
	r.window.Keys("\r")
}

// notePress tells the ledger what the user means by a click or Enter on a control.
func (r *round) notePress(s step, c control) {
	switch {
	case c.submits(s.verb):
		r.ledger.noteSubmit(c.place, "")
	case c.isLink():
		r.ledger.noteLink(c.Label)
	case c.Label == addButton:
		r.ledger.noteReshaping(c.place)
	case c.Label == removeButton:
		r.ledger.noteRemoval(c.place, c.Value)
	case c.Label == savedButton:
		r.ledger.strikeOffField(c.place, c.Field)
	case c.Label == reloadButton:
		r.ledger.noteLink("")
	case strings.HasPrefix(c.Label, signInButton):
		r.ledger.noteSignIn()
	}
}

// rest does what a patient user does until nothing is open, and then makes the checks that hold at rest.
func (r *round) rest() {
	hasWaited := false
	for range 40 {
		if r.hasFailed() {
			return
		}
		s, isNeeded := r.stepTowardsRest()
		if !isNeeded && hasWaited {
			r.ledger.checkAtRest()
			return
		}
		hasWaited = !isNeeded
		r.perform(s)
	}
	r.ledger.fail(neverAtRest, "the page is still busy")
}

// stepTowardsRest returns a step that is needed for rest, or else a wait.
func (r *round) stepTowardsRest() (s step, isNeeded bool) {
	v := r.view()
	resend, canResend := v.find(resendButton)
	_, canClose := v.find(closeButton)
	switch {
	case v.Held > 0:
		return step{verb: getsOldest}, true
	case r.site.user() == "" && v.isSignIn():
		return step{verb: clicks, label: signInButton + r.ledger.user}, true
	case r.site.user() == "":
		return step{verb: signsInAside}, true
	case canResend && v.User == r.site.user():
		return step{verb: clicks, at: resend.place, label: resendButton}, true
	case v.Behind != "" && v.says(resendButton):
		return step{verb: escapes}, true
	case canClose && v.says(resendButton):
		return step{verb: clicks, label: closeButton}, true
	}
	return step{verb: waits}, !v.isQuiet()
}

// settle lets the page run for a time, and shows the ledger the result.
func (r *round) settle(d time.Duration) {
	r.settles++
	r.window.WaitFor(fmt.Sprintf("probe.settle(%d, %d, %d)", r.settles, d.Milliseconds(), len(r.site.log())))
	var v view
	r.window.Eval("probe.view()", &v)
	log := r.site.log()
	r.tell(v, log[r.ledger.commits:])
	r.ledger.observe(v, log, r.site.user())
}

// tell adds the news of a view to the story.
func (r *round) tell(v view, commits []office.Commit) {
	add := func(format string, values ...any) {
		r.story = append(r.story, "    → "+fmt.Sprintf(format, values...))
	}
	for _, c := range commits {
		if c.User != colleague {
			add("%s commits %q", place{c.Kind, c.Record}, strings.Fields(textOf(fieldsOf(c.After))))
		}
	}
	before := r.view()
	if v.Questions > before.Questions {
		add("the user agrees to a question")
	}
	if v.Document != before.Document {
		add("a load shows %s", v.Address)
	} else if v.Address != before.Address {
		add("a visit shows %s", v.Address)
	}
}

func (r *round) setFate(f fate) {
	if f.IsRefused || f.isLost() {
		r.ledger.excuseAutosaves()
	}
	r.ledger.hasLosses = r.ledger.hasLosses || f.isLost()
	r.ledger.losesAnswers = f.Trouble == "lost answer"
	r.call("setFate", f)
}

// aim reports whether a click would reach a control.
func (r *round) aim(c control) (isReachable bool) {
	r.window.Eval(fmt.Sprintf("probe.aim(%q)", c.Selector), &isReachable)
	return isReachable
}

// call calls a method of the probe.
func (r *round) call(method string, values ...any) {
	list, err := json.Marshal(append([]any{}, values...))
	if err != nil {
		r.t.Fatal(err)
	}
	r.window.Eval(fmt.Sprintf("probe.%s(...%s)", method, list), nil)
}

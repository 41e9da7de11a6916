package webtest

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"slices"
	"sync"
	"testing"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// Faults disturbs the frames of a connection as the methods of a Page do, for a proxy in front of a browser.
type Faults struct{ faults }

// Pass returns the frames that arrive when the server has sent text.
func (x *Faults) Pass(text []byte) [][]byte {
	var f wire.Frame
	if json.Unmarshal(text, &f) != nil {
		return [][]byte{text}
	}
	return texts(x.pass(frame{f, text}))
}

func (x *Faults) DropNext(n int)   { x.drop = n }
func (x *Faults) RepeatNext(n int) { x.repeat = n }

// ReorderNext returns the frames that arrive now.
func (x *Faults) ReorderNext(n int) [][]byte {
	if x.reorder = n; n == 0 {
		return texts(x.release())
	}
	return nil
}

// LosesNext reports whether the next answer to a poll is lost.
func (x *Faults) LosesNext() bool {
	lost := x.drop > 0
	if lost {
		x.drop--
	}
	return lost
}

func texts(frames []frame) (all [][]byte) {
	for _, f := range frames {
		all = append(all, f.text)
	}
	return all
}

// Dial opens a connection to the site.
func (s *Site) Dial(ctx context.Context) (net.Conn, error) { return s.dial(ctx, "", "") }

// Handler returns what the site serves.
func (s *Site) Handler() http.Handler { return *s.handler.Load() }

// SetHandler replaces what the site serves.
func (s *Site) SetHandler(h http.Handler) { s.handler.Store(&h) }

// Texts are what a page shows in a form by itself.
var Texts = []string{unreachable, notUnderstood, notUpdated, doneBefore, savedByOther, cellSavedByOther, keepMineLabel, useSavedLabel, emptyValue, tickedValue, untickedValue}

// ReportTo makes a page report its failures to another test.
func (p *Page) ReportTo(t testing.TB) { p.t = t }

// Attempt is a submit that is being sent.
type Attempt struct{ attempt *attempt }

// Start is Submit without waiting. It also returns the attempts of the submits that are sent again with it.
func (f *Form) Start() []Attempt { return f.Click(1) }

// Click is Start with several clicks, all before the first answer.
func (f *Form) Click(times int) []Attempt { return f.EnterAndClick(nil, times) }

// EnterAndClick fills fields and clicks as one step. If the acceptance of an earlier submit resets the form in between, it fills them again.
func (f *Form) EnterAndClick(fields map[string]string, times int) (all []Attempt) {
	var clicks []*submit
	for len(clicks) < times {
		for name, value := range fields {
			f.Fill(name, value)
		}
		s, isWhole := f.prepare("", nil), true
		for name, value := range fields {
			isWhole = isWhole && s.values().Get(name) == value
		}
		if isWhole {
			clicks = append(clicks, watched(s))
		}
	}
	f.page.mu.Lock()
	defer f.page.mu.Unlock()
	for _, s := range clicks {
		_, begun := s.start()
		all = append(all, exported(begun)...)
	}
	return all
}

// watched makes a submit note what its form shows at each outcome.
func watched(s *submit) *submit {
	s.onChange = func(form *html.Node) {
		for _, a := range s.page.attempts { // an attempt stays in this list until it has shown its outcome
			if a.submit == s && isClosed(a.released) {
				shown.Store(a, textOf(form, outcomeAttr)+textOf(form, errorAttr))
			}
		}
	}
	return s
}

// shown has a text for each *attempt, until Attempt.Shown takes it.
var shown sync.Map

// SendAgain does what the button "Send again" in the alert of a form does in a browser.
func (f *Form) SendAgain() []Attempt {
	p := f.page
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range slices.Backward(p.unknown) {
		if s.formIn(p.doc) == f.element() {
			s.isPosted = false
			return exported(p.sendAgain(s, s))
		}
	}
	return nil
}

// DoAgain does what the button "Do it again" does in a browser, after an attempt that was done before.
func (a Attempt) DoAgain() []Attempt {
	p := a.attempt.page
	p.mu.Lock()
	defer p.mu.Unlock()
	s := *a.attempt.submit
	s.parts, s.origin, s.counts = slices.Clone(s.parts), "", true
	s.mayBeStored, s.isCorrection = false, false
	_, begun := watched(&s).start()
	return exported(begun)
}

func exported(attempts []*attempt) (all []Attempt) {
	for _, a := range attempts {
		all = append(all, Attempt{a})
	}
	return all
}

// Wait returns the value of a field that was sent, and how the submit has ended. The status is "repeated" if it was done before.
func (a Attempt) Wait(field string) (value, status string, answer Answer) {
	<-a.attempt.done
	if status = string(a.attempt.status); a.attempt.status == accepted && a.attempt.wasDoneBefore {
		status = "repeated"
	}
	return a.attempt.values().Get(field), status, a.attempt.answer
}

// Shown returns the alert and the errors that the form showed at the attempt's outcome. A later submit may have removed them.
func (a Attempt) Shown() string {
	value, _ := shown.LoadAndDelete(a.attempt)
	text, _ := value.(string)
	return text
}

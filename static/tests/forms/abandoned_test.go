package forms_test

import (
	"context"
	"net/http"
	"net/url"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests the entries that the user has agreed to leave (S47).

const agreeToQuestions = `window.questions = 0; void (window.confirm = () => ++questions)`

// warningMemo is a form with the field #text that warns about unsaved entries.
func warningMemo(parts ...any) templ.Component {
	return fixture.Within(memoForm.Form("/memo", views.FormWarnsUnsaved()), memoText, fixture.Parts(parts...), `<button id="save">Save</button>`)
}

// warningUntilSecondTick loses its form by an update.
var warningUntilSecondTick = tickingView("warning_memo", func(ticks int) templ.Component {
	if ticks > 1 {
		return fixture.Parts()
	}
	return warningMemo()
})

// memoDialog is a page whose link #open leads to a dialog with this content and the link #cancel.
func memoDialog(query url.Values, content templ.Component) templ.Component {
	const link = `<a id="open" href="/?open=1">Open</a>`
	if !query.Has("open") {
		return fixture.Parts(link)
	}
	return fixture.Parts(link, `<dialog open data-ls-modal="/"><a id="cancel" href="/">Cancel</a>`, content, `</dialog>`)
}

// holdRequests delays the requests that match until its result is called.
func (s *memoSite) holdRequests(matches func(*http.Request) bool) (release func()) {
	held, release := context.WithCancel(s.T.Context())
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if matches(r) {
			<-held.Done()
		}
		next.ServeHTTP(w, r)
	})
	return release
}

// wantNoQuote lets the page's waiting tasks run first, because a quote can follow its cause.
func (s *memoSite) wantNoQuote() {
	s.T.Helper()
	s.p.WaitFor(`document.readyState === "complete"`)
	s.p.Eval(`new Promise((resolve) => setTimeout(resolve))`, nil)
	fixture.WantJS(s.T, s.p, `document.body.textContent.match(/You had entered.*/)?.[0] ?? ""`, "")
}

func TestS47_AbandonedTextReturnsOnlyToItsFormAndIsNotQuoted(t *testing.T) {
	const forward = `void setTimeout(() => history.forward())`
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		var isGone atomic.Bool
		s := openMemoSite(t, p, func(query url.Values) templ.Component {
			if isGone.Load() {
				return memoDialog(query, fixture.Parts())
			}
			return memoDialog(query, warningMemo(`<a id="visit" href="/away">Visit</a>`))
		})
		p.Eval(agreeToQuestions, nil)
		for _, way := range []struct {
			name         string
			leave        func()
			to, comeBack string
		}{
			{"Escape", func() { p.Keys("\x1b") }, "/", fixture.GoBack},
			{"Cancel", func() { p.Click("#cancel") }, "/", fixture.GoBack},
			{"Back", func() { p.Eval(fixture.GoBack, nil) }, "/", forward},
			{"link", func() { p.Click("#visit") }, "/away", fixture.GoBack},
		} {
			isGone.Store(false)
			s.follow("#open", "/?open=1")
			p.Type("#text", way.name)
			for _, hasForm := range []bool{true, false} {
				way.leave()
				p.WaitText("h1", way.to)
				isGone.Store(!hasForm)
				p.Eval(way.comeBack, nil)
				p.WaitText("h1", "/?open=1")
				if hasForm {
					fixture.WaitJS(p, `text.value`, way.name)
				}
				s.wantNoQuote()
			}
			s.follow("#cancel", "/")
		}
		fixture.WantJS(t, p, `questions`, "8")
	})
}

func TestS47_TextThatIsAbandonedAtTheBrowsersQuestionIsNotQuoted(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		var isGone atomic.Bool
		s := openMemoSite(t, p, func(url.Values) templ.Component {
			if isGone.Load() {
				return fixture.Parts()
			}
			return fixture.Parts(warningMemo(), fixture.Within(memoForm.Form("/memo/next"), `<input id="other" name="text">`))
		})
		if chromium, ok := p.(*chromiumtest.Page); ok {
			chromium.AnswerDialogs(true)
		}
		p.Type("#text", "Given up")
		p.Type("#other", "Not asked about")
		p.Eval(`away.target = "_self"; window.isKept = true`, nil)
		s.follow("#away", "/away")
		isGone.Store(true)
		s.back("/")
		if p.Bool(`!!window.isKept`) { // the browser shows its copy, whose entries count again
			fixture.WantJS(t, p, `[text.value, `+fixture.AsksBeforeLeaving+`]`, "Given up,true")
			return
		}
		fixture.WaitJS(p, shownMessages, "You had entered: Not asked about")
	})
}

func TestS47_TextIsQuotedIfTheUserHasDeclinedTheBrowsersQuestion(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(warningUntilSecondTick))
	p.Type("#text", "Still needed")
	fixture.WantJS(t, p, fixture.AsksBeforeLeaving, "true")
	s.Push(p)
	fixture.WaitJS(p, shownMessages, "You had entered: Still needed")
}

func TestS47_AbandonedTextIsNotQuotedWhenItsFormLeaves(t *testing.T) {
	t.Run("a link or a filter replaces it", func(t *testing.T) {
		p := fixture.InChromium(t)
		s := openMemoSite(t, p, func(query url.Values) templ.Component {
			return fixture.Parts(`<a id="sort" href="/?sort=name">Sort</a>`,
				`<form action="/"><button id="filter" name="sort" value="age">Filter</button></form>`, warningMemo(hiddenInput("task", query.Get("sort"))))
		})
		p.Eval(agreeToQuestions, nil)
		for _, step := range [][2]string{{"#sort", "/?sort=name"}, {"#filter", "/?sort=age"}} {
			p.Type("#text", "Given up")
			s.follow(step[0], step[1])
			s.wantNoQuote()
		}
		fixture.WantJS(t, p, `questions`, "2")
	})
	t.Run("the closed dialog is opened again, and then updated", func(t *testing.T) {
		p := fixture.InChromium(t)
		s := openMemoSite(t, p, func(query url.Values) templ.Component { return memoDialog(query, warningUntilSecondTick) })
		p.Eval(agreeToQuestions, nil)
		s.follow("#open", "/?open=1")
		defer s.holdRequests(func(r *http.Request) bool { return r.RequestURI == "/" })()
		giveUp := func() {
			p.Type("#text", "Given up")
			p.Click("#cancel")
			p.WaitFor(`!document.querySelector("dialog[open]")`)
		}
		giveUp()
		p.Click("#open")
		fixture.WaitJS(p, `document.querySelector(":modal #text")?.value`, "")
		s.wantNoQuote()
		giveUp()
		s.Tick("a")
		p.WaitFor(`!document.querySelector("#text")`)
		s.wantNoQuote()
	})
	t.Run("its submit is refused during the visit", func(t *testing.T) {
		p := fixture.InChromium(t)
		s := openMemoSite(t, p, always(warningMemo()))
		p.Eval(agreeToQuestions, nil)
		release := s.holdRequests(fixture.IsSubmit)
		p.Type("#text", "bad memo\r")
		p.Keys(", given up")
		p.Click("#away")
		release()
		p.WaitText("h1", "/away")
		p.WaitFor(shownMessages + `.includes("Not this memo.")`)
		s.wantNoQuote()
		fixture.WantJS(t, p, `questions`, "1")
	})
}

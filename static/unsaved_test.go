package static_test

import (
	"testing"
)

const leaveQuestion = "Your entries are not saved. Leave this page anyway?"

// wantAsked waits for one question, and forgets it.
func wantAsked(t *testing.T, p window, question string) {
	t.Helper()
	p.WaitFor(`asked.length`)
	wantJS(t, p, `asked.splice(0)`, question)
}

func TestUnsavedEntriesAreLeftOnlyAfterAQuestion(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p window) {
		s.start(p, "/live/warns")
		p.Type("#body", "1")
		wantJS(t, p, asksBeforeLeaving, "true")
		p.Keys("\b")
		wantJS(t, p, asksBeforeLeaving, "false")

		// A visit that keeps the form loses nothing.
		p.Keys("2")
		p.Click("#same")
		p.WaitFor(`location.search === "?page=2"`)
		p.Click("#away")
		wantAsked(t, p, leaveQuestion)
		wantJS(t, p, `[location.pathname, body.value]`, "/live/warns/m1,B2")
		p.Eval(`agrees = true`, nil)
		p.Click("#away")
		p.WaitText("h1", "Other")
		wantAsked(t, p, leaveQuestion)
		wantJS(t, p, asksBeforeLeaving, "false")

		s.start(p, "/still/warns?merge")
		p.Click(".remove")
		p.WaitFor(`document.querySelectorAll(".remove").length === 1`)
		wantJS(t, p, asksBeforeLeaving, "true")
	})
}

func TestDeclinedBackAndForwardKeepPageAndAddress(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p window) {
		for _, prepare := range []string{``, `window.navigation = undefined`} {
			s.load(p, "/other")
			p.Eval(prepare, nil)
			p.Click("#memo")
			p.WaitFor(`window.save`)
			p.Click("#away")
			p.WaitText("h1", "Other")
			p.Eval(`history.back()`, nil)
			p.WaitFor(`window.save`)
			p.Type("#body", "1")
			length := p.String(`history.length`)
			for _, move := range []string{"forward", "back", "back"} {
				p.Eval(`history.`+move+`()`, nil)
				wantAsked(t, p, leaveQuestion)
				p.WaitFor(`location.pathname === "/live/warns/m1"`)
				wantJS(t, p, `body.value`, "B1")
			}
			if p.Bool(`window.navigation`) {
				wantJS(t, p, `[history.length, navigation.canGoForward]`, length+",true")
			}
			p.Eval(`agrees = true; history.back()`, nil)
			p.WaitText("h1", "Other")
			wantJS(t, p, `location.pathname`, "/other")
		}
	})
}

func TestSubmittedEntriesAreUnsavedOnlyIfTheyAreRefused(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p window) {
		for _, prepare := range []string{``, `document.body.removeAttribute("data-ls-visit")`} {
			s.start(p, "/still/warns")
			p.Eval(prepare+`; sessionStorage.clear(); addEventListener("beforeunload", e => { sessionStorage.asks = e.defaultPrevented })`, nil)
			p.Type("#title", "!")
			saveEdit(t, p, "refused")
			wantJS(t, p, asksBeforeLeaving, "true")
			p.Eval(`sessionStorage.clear()`, nil)
			p.Type("#title", "\bwo")
			p.Click("#save")
			p.WaitText("h1", "Other")
			wantJS(t, p, `[sessionStorage.asks === "true", ...asked]`, "false")
		}
	})
}

func TestEntriesThatAnotherLibraryHasSubmittedAreNotUnsaved(t *testing.T) {
	s, p := newBoostedSite(t, htmxVersions[0]), inChromium(t)
	p.Goto(s.url)
	connected(p)
	p.Eval(`document.querySelector("#stays-form").toggleAttribute("data-ls-warns")`, nil)
	p.Type("#stays", "bad\r")
	p.WaitText("#stays-form [data-ls-outcome]", "Not this note.")
	wantJS(t, p, asksBeforeLeaving, "true")
	retype(p, "#stays", "good\r")
	p.WaitText("#notes", "good")
	wantJS(t, p, `[stays.value, `+asksBeforeLeaving+`]`, "good,false")
}

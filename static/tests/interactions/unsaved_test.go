package interactions_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const leaveQuestion = "Your entries are not saved. Leave this page anyway?"

// wantAsked waits for one question, and forgets it.
func wantAsked(t *testing.T, p fixture.Window, question string) {
	t.Helper()
	p.WaitFor(`asked.length`)
	fixture.WantJS(t, p, `asked.splice(0)`, question)
}

func TestUnsavedEntriesAreLeftOnlyAfterAQuestion(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		s.start(p, "/live/warns")
		p.Type("#body", "1")
		fixture.WantJS(t, p, fixture.AsksBeforeLeaving, "true")
		p.Keys("\b")
		fixture.WantJS(t, p, fixture.AsksBeforeLeaving, "false")

		// A visit that keeps the form loses nothing.
		p.Keys("2")
		p.Click("#same")
		p.WaitFor(`location.search === "?page=2"`)
		p.Click("#away")
		wantAsked(t, p, leaveQuestion)
		fixture.WantJS(t, p, `[location.pathname, body.value]`, "/live/warns/m1,B2")
		p.Eval(`agrees = true`, nil)
		p.Click("#away")
		p.WaitText("h1", "Other")
		wantAsked(t, p, leaveQuestion)
		fixture.WantJS(t, p, fixture.AsksBeforeLeaving, "false")

		s.start(p, "/still/warns?merge")
		p.Click(".remove")
		p.WaitFor(`document.querySelectorAll(".remove").length === 1`)
		fixture.WantJS(t, p, fixture.AsksBeforeLeaving, "true")
	})
}

func TestDeclinedBackAndForwardKeepPageAndAddress(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		for _, prepare := range []string{``, `window.navigation = undefined`} {
			s.Load(p, "/other")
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
				fixture.WantJS(t, p, `body.value`, "B1")
			}
			if p.Bool(`window.navigation`) {
				fixture.WantJS(t, p, `[history.length, navigation.canGoForward]`, length+",true")
			}
			p.Eval(`agrees = true; history.back()`, nil)
			p.WaitText("h1", "Other")
			fixture.WantJS(t, p, `location.pathname`, "/other")
		}
	})
}

func TestSubmittedEntriesAreUnsavedOnlyIfTheyAreRefused(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		for _, prepare := range []string{``, `document.body.removeAttribute("data-ls-visit")`} {
			s.start(p, "/still/warns")
			p.Eval(prepare+`; sessionStorage.clear(); addEventListener("beforeunload", e => { sessionStorage.asks = e.defaultPrevented })`, nil)
			p.Type("#title", "!")
			fixture.SaveEdit(t, p, "refused")
			fixture.WantJS(t, p, fixture.AsksBeforeLeaving, "true")
			p.Eval(`sessionStorage.clear()`, nil)
			p.Type("#title", "\bwo")
			p.Click("#save")
			p.WaitText("h1", "Other")
			fixture.WantJS(t, p, `[sessionStorage.asks === "true", ...asked]`, "false")
		}
	})
}

func TestEntriesThatAnotherLibraryHasSubmittedAreNotUnsaved(t *testing.T) {
	s, p := fixture.NewBoostedSite(t, fixture.HtmxVersions[0]), fixture.InChromium(t)
	p.Goto(s.URL)
	fixture.Connected(p)
	p.Eval(`document.querySelector("#stays-form").toggleAttribute("data-ls-warns")`, nil)
	p.Type("#stays", "bad\r")
	p.WaitText("#stays-form [data-ls-outcome]", "Not this note.")
	fixture.WantJS(t, p, fixture.AsksBeforeLeaving, "true")
	fixture.Retype(p, "#stays", "good\r")
	p.WaitText("#notes", "good")
	fixture.WantJS(t, p, `[stays.value, `+fixture.AsksBeforeLeaving+`]`, "good,false")
}

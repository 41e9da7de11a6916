package forms_test

import (
	"context"
	"net/url"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests which entries return as a draft or are quoted (S47).

func TestS47_TextOfARefusedFormReturnsAfterBack(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith()))
	p.Type("#text", "bad memo\r")
	fixture.WantOutcomes(t, p, "refused")
	s.follow("#away", "/away")
	s.back("/")
	fixture.WaitJS(p, `text.value`, "bad memo")
}

func TestS47_StepsReturnAfterBack(t *testing.T) {
	s, p := fixture.NewSite(t, `<div data-ls-visit="/"><a id="away" href="/thanks">Away</a>`,
		fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.StepsView), `</div>`), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	p.Type("#title", "Chairs")
	p.Click("#next")
	p.WaitFor(`city.checkVisibility()`)
	p.Type("#city", "Graz")
	p.Click("#away")
	p.WaitFor(`location.pathname === "/thanks" && !city.value`)
	p.Eval(fixture.GoBack, nil)
	fixture.WaitJS(p, `[title.value, city.value, city.checkVisibility(), `+shownMessages+`]`, "Chairs,Graz,true,")
}

// inlineRowView has a form until the second tick.
var inlineRowView = tickingView("inline_row", func(ticks int) templ.Component {
	if ticks > 1 {
		return fixture.Parts(`<p>Stored</p>`)
	}
	return memoWith(hiddenInput("id", 1), `<button id="cancel" formaction="/memo?cancel">Cancel</button>`)
})

func TestS47_FormThatItsOwnSubmitRemovesIsNotQuoted(t *testing.T) {
	for _, button := range []string{"#save", "#cancel"} {
		p := fixture.InChromium(t)
		s := openMemoSite(t, p, always(inlineRowView))
		p.Type("#text", "Call Ada")
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Click(button)
		arrived()
		s.Push(p)
		release()
		fixture.WantOutcomes(t, p, "accepted")
		fixture.WantJS(t, p, shownMessages, "")
	}
}

// textsInRows lists the visible text fields that have a value, each with the title of its row.
const textsInRows = `[...document.querySelectorAll("[name=text]")].filter(f => f.value && f.checkVisibility()).map(f => f.closest("[title]").title + ":" + f.value).join()`

var twinMemo = views.Component1("twin_memo", fixture.WholeDesk, func(fixture.Desk) templ.Component {
	return fixture.Parts(`<div>`, fixture.Within(memoForm.Form("/memo"), `<input name="text">`), `</div>`)
})

func TestS47_DraftReturnsToThePlaceThatHadIt(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(`<div title="phone" hidden>`, twinMemo, `</div><div title="top">`, twinMemo, `</div><div title="bottom">`, twinMemo, `</div>`))
	p.Type("[title=top] [name=text]", "Call Ada")
	p.Type("[title=bottom] [name=text]", "Call Bob")
	s.follow("#away", "/away")
	s.back("/")
	p.WaitFor(textsInRows + ` === "top:Call Ada,bottom:Call Bob"`)
}

func TestS47_EntryThatASearchHidesIsQuoted(t *testing.T) {
	p := fixture.InChromium(t)
	openMemoSite(t, p, func(query url.Values) templ.Component {
		parts := []any{`<form data-ls-typing action="/"><input id="q" name="q" value="`, query.Get("q"), `"></form>`}
		if strings.HasPrefix("cook", query.Get("q")) {
			parts = append(parts, memoWith())
		}
		return fixture.Parts(parts...)
	})
	p.Type("#text", "With rice")
	p.Type("#q", "c")
	p.WaitText("h1", "/?q=c")
	p.Keys("l")
	p.WaitFor(shownMessages + `.includes("With rice")`)
}

func TestS47_TextThatNoDraftMayKeepIsQuotedIfASortLinkReplacesItsForm(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, func(query url.Values) templ.Component {
		return fixture.Parts(`<a id="sort" href="/?sort=name">Sort</a>`,
			fixture.Within(memoForm.Form("/memo"), hiddenInput("task", query.Get("sort")), `<input name="text" autocomplete="off">`))
	})
	p.Type("[name=text]", "Call Ada")
	s.follow("#sort", "/?sort=name")
	p.WaitFor(shownMessages + `.includes("Call Ada")`)
	fixture.WantJS(t, p, storedDrafts+`.includes("Call Ada")`, "false")
}

func TestS47_UntouchedEditFormTakesNoStorage(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(fixture.Within(views.Form(fixture.EditPaper, "/paper"), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input`, views.Field(ctx, "title", "Notes"), `>`)
	})))
	p.Goto(s.URL + "/away")
	fixture.WantJS(t, p, storedDrafts, "{}")
}

func TestS48_SubmitFollowsTheDraftOfAFormThatSavesItself(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(fixture.Within(memoForm.Form("/memo", views.FormAutosaves()), memoText),
		fixture.Within(memoForm.Form("/memo/next"), hiddenInput("task", "publish"), `<button id="publish">Publish</button>`)))
	p.Eval(`void (window.confirm = () => true)`, nil)
	p.Eval(`void text.setCustomValidity("Not yet.")`, nil) // keeps the form from saving
	p.Type("#text", "Last words")
	s.follow("#away", "/away")
	s.back("/")
	p.WaitFor(`text.value === "Last words"`)
	s.follow("#publish", "/thanks")
	if got := s.storedMemos(); len(got) != 2 || got[0].Text != "Last words" || got[1].Task != "publish" {
		t.Errorf("stored: %+v, want the text and then the publication", got)
	}
}

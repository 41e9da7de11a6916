package forms_test

import (
	"context"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests what becomes of a draft after it has returned (S47).

// backWhileAnImageLoads types a text, leaves by a load, and goes Back. The load of that page ends when the result is called.
func backWhileAnImageLoads(s *memoSite, text string) (endLoad func()) {
	p := s.p
	p.Eval(`void navigator.locks.request("page", () => new Promise(() => {}))`, nil) // keeps the page out of the browser's cache
	p.Type("#text", text)
	p.Goto(s.URL + "/away")
	p.BeforeEveryPage(`addEventListener("DOMContentLoaded", () => document.body.append(Object.assign(new Image(), {src: "/photo.png"})))`)
	arrived, release := s.HoldFirst(func(r *http.Request) bool { return r.URL.Path == "/photo.png" })
	p.Eval(`void setTimeout(() => history.back())`, nil)
	arrived()
	p.WaitFor(`window.text?.value === "` + text + `"`)
	return func() {
		release()
		p.WaitFor(`document.readyState === "complete"`)
		p.Eval(`new Promise((resolve) => setTimeout(resolve, 100))`, nil)
	}
}

func TestS47_DraftThatWasSentDoesNotReturnWhenTheLoadEnds(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith()))
	endLoad := backWhileAnImageLoads(s, "Call Ada")
	p.Click("#save")
	p.WaitFor(`text.value === "" && !document.querySelector("[aria-busy]")`)
	endLoad()
	if got := p.String(`text.value`); got != "" {
		t.Errorf("the form has %q again, after %+v was stored", got, s.storedMemos())
	}
}

func TestS47_ChoiceByKeyboardOutlastsTheEndOfTheLoad(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith(`<select id="task" name="task"><option>cook</option><option>wash</option></select>`)))
	endLoad := backWhileAnImageLoads(s, "Call Ada")
	p.Eval(`task.focus()`, nil)
	p.Keys("w")
	p.WaitFor(`task.value === "wash"`)
	endLoad()
	fixture.WantJS(t, p, `task.value`, "wash")
}

func TestS47_BrowserRestoresNoTextIntoTheRowOfAnotherItem(t *testing.T) {
	var isReversed atomic.Bool
	lines := func(ctx context.Context) templ.Component {
		stored := []fixture.OrderLine{{Item: "Chair"}, {Item: "Table"}}
		if isReversed.Load() {
			slices.Reverse(stored)
		}
		var all []any
		for row, line := range views.Rows(ctx, "lines", stored) {
			all = append(all, `<input class="item" `, views.Field(ctx, row.Name("item"), line.Item), `>`)
		}
		return fixture.Parts(all...)
	}
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith(lines)))
	p.Eval(`document.querySelector(".item").select()`, nil)
	p.Keys("Stool")
	p.Eval(`void navigator.locks.request("page", () => new Promise(() => {}))`, nil) // keeps the page out of the browser's cache
	p.Goto(s.URL + "/away")
	isReversed.Store(true)
	s.back("/")
	fixture.Connected(p)
	fixture.WaitJS(p, `[...document.querySelectorAll(".item")].map(({value}) => value)`, "Table,Stool")
}

func TestS47_SearchDoesNotStoreTheDraftOfAFormThatSavesItself(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(fixture.Within(memoForm.Form("/memo", views.FormAutosaves()), memoText),
		`<form action="/"><input id="q" name="q"></form>`))
	p.Eval(`void (window.confirm = () => true)`, nil)
	p.Eval(`void text.setCustomValidity("Not yet.")`, nil) // keeps the form from saving
	p.Type("#text", "Given up")
	s.follow("#away", "/away")
	s.back("/")
	p.WaitFor(`text.value === "Given up"`)
	p.Type("#q", "rice\r")
	p.WaitText("h1", "/?q=rice")
	if got := s.storedMemos(); len(got) != 0 {
		t.Errorf("a search has stored %+v", got)
	}
}

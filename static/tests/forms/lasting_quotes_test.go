package forms_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// This file tests that a quote stays until the user has had the chance to copy it (S47).

func TestS47_QuoteOfAHiddenRowOutlastsTheNextKeyOfASearch(t *testing.T) {
	p := fixture.InChromium(t)
	openMemoSite(t, p, func(query url.Values) templ.Component {
		parts := []any{`<form data-ls-typing action="/"><input id="q" name="q" value="`, query.Get("q"), `"></form>`}
		for _, id := range []string{"cook", "clean", "climb"} {
			if strings.HasPrefix(id, query.Get("q")) {
				parts = append(parts, fixture.Within(memoForm.Form("/memo"), hiddenInput("id", id), `<input name="text">`))
			}
		}
		return fixture.Parts(parts...)
	})
	p.Type("[name=text]", "With rice")
	p.Type("#q", "c")
	p.WaitText("h1", "/?q=c")
	p.Keys("l")
	p.WaitFor(shownMessages + `.includes("With rice")`)
	if id := p.String(`document.querySelector("[data-ls-outcome]").closest("form")?.elements.id.value ?? ""`); id != "" {
		t.Errorf("the text for cook is quoted in the form of %s", id)
	}
	p.Keys("i")
	p.WaitText("h1", "/?q=cli")
	fixture.WantJS(t, p, shownMessages, "You had entered: With rice")
	p.Eval(fixture.GoBack, nil)
	p.WaitText("h1", "/")
	if !p.Bool(`(document.querySelector("[name=text]").value + ` + shownMessages + `).includes("With rice")`) {
		t.Error("after Back, the text is neither in its form nor quoted")
	}
}

func TestS47_SelectionInAQuoteOutlastsAnUpdateOfItsDialog(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoQueueView))
	p.Eval(`box.showModal()`, nil)
	p.Type("#text", "For the first")
	s.Push(p)
	p.WaitText("dialog [data-ls-outcome]", "You had entered: For the first")
	p.Click("dialog [data-ls-outcome]")
	p.Eval(`getSelection().selectAllChildren(document.querySelector("dialog [data-ls-outcome]"))`, nil)
	s.Push(p)
	fixture.WantJS(t, p, `getSelection().toString().trim()`, "You had entered: For the first")
}

package forms_test

import (
	"context"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests where drafts are kept, and for whom (S47).

// brokenStorages are scripts that run before each page.
var brokenStorages = map[string]string{
	"full": `for (let size = 1 << 22, n = 0; size >= 1; ) {
		try { sessionStorage.setItem("filler" + n++, "x".repeat(size)) } catch { size >>= 1 }
	}`,
	"missing": `Object.defineProperty(window, "sessionStorage", {get() { throw new DOMException("Access is denied.", "SecurityError") }})`,
}

// memoLines has a row with the field .item for each line, and the button #add.
func memoLines(attributes string) func(context.Context) templ.Component {
	return func(ctx context.Context) templ.Component {
		var all []any
		for row := range views.Rows(ctx, "lines", []fixture.OrderLine{}) {
			all = append(all, `<p><input class="item" `, attributes, views.Field(ctx, row.Name("item"), ""), `></p>`)
		}
		return fixture.Parts(append(all, `<button id="add"`, views.AddRow("lines"), `>Add</button>`)...)
	}
}

func TestS47_DraftReturnsWithoutStorage(t *testing.T) {
	for name, script := range brokenStorages {
		t.Run(name, func(t *testing.T) {
			p := fixture.InChromium(t)
			p.BeforeEveryPage(script)
			s := openMemoSite(t, p, always(memoWith(memoLines(""))))
			p.Type("#text", "Call Ada")
			p.Click("#add")
			p.WaitFor(`document.querySelector(".item")`)
			p.Type(".item", "Chair")
			s.follow("#away", "/away")
			s.back("/")
			fixture.WaitJS(p, `[text.value, document.querySelector(".item")?.value]`, "Call Ada,Chair")

			p.Click("#save")
			fixture.WantOutcomes(t, p, "accepted")
			s.follow("#away", "/away")
			s.back("/")
			fixture.WantJS(t, p, `[text.value, document.querySelectorAll(".item").length, `+shownMessages+`]`, ",0,")
			p.Quiet()
		})
	}
}

func TestS47_DraftOutlastsTheStorageFillingUp(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith()))
	p.Type("#text", "Call Ada")
	s.follow("#away", "/away")
	p.Eval(brokenStorages["full"], nil)
	s.back("/")
	p.Type("#text", " about the order of last week")
	typed := p.String(`text.value`)
	s.follow("#away", "/away")
	s.back("/")
	fixture.WantJS(t, p, `[text.value, text.value.includes("Call Ada")]`, typed+",true")
}

func TestS47_BackAfterSigningOutShowsNoDraft(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith()))
	s.Set(func() { s.User = "ada" })
	s.Open(p)
	p.Type("#text", "Private")
	s.follow("#away", "/away")

	s.Set(func() { s.User = "" })
	p.Goto(s.URL + "/thanks")
	s.back("/away")
	s.back("/")
	fixture.Connected(p)
	fixture.WantJS(t, p, `[text.value, `+shownMessages+`]`, ",")

	s.Set(func() { s.User = "bob" })
	s.Open(p)
	fixture.WantJS(t, p, `[text.value, `+storedDrafts+`.includes("Private")]`, ",false")
}

package forms_test

import (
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

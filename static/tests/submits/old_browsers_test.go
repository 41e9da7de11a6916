package submits_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// Safari before 17.4 lacks checkVisibility.
func TestRefusalOfAClosedDialogIsShownWithoutCheckVisibility(t *testing.T) {
	p := fixture.InChromium(t)
	s := fixture.NewSite(t, `<dialog open>`, fixture.NoteForm("note", "a", "/note/a"), `</dialog>`)
	p.BeforeEveryPage(`delete Element.prototype.checkVisibility`)
	s.Open(p)
	p.Type("#note", "bad")
	p.Click("#note-go")
	fixture.WantOutcomes(t, p, "refused")
	fixture.WantJS(t, p, `document.querySelector("[data-ls-flash]").textContent`, "")

	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#note", "!")
	p.Click("#note-go")
	arrived()
	p.Eval(`document.querySelector("dialog").close()`, nil)
	release()
	fixture.WantOutcomes(t, p, "refused")
	fixture.WantJS(t, p, `document.querySelector("[data-ls-flash]").textContent`, "Not this note.")
}

package forms_test

import (
	"context"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// zeroIDView saves itself, and has the id 0 until its record is stored.
var zeroIDView = tickingView("zero_id", func(ticks int) templ.Component {
	id, text := 0, ""
	if ticks > 1 {
		id, text = 7, "First"
	}
	return fixture.Within(memoForm.Form("/memo", views.FormAutosaves()), hiddenInput("id", id), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input id="text"`, views.Field(ctx, "text", text), `>`)
	})
})

func TestS46_AutosaveWithIDZeroCreatesOneRecord(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(zeroIDView))
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#text", "First")
	arrived()
	p.Keys(" words")
	s.Push(p)
	release()
	p.WaitFor(`outcomes.length >= 2`)
	if got := s.storedMemos(); got[1].ID != "7" {
		t.Errorf("the second save creates another record: %+v", got)
	}
	fixture.WantJS(t, p, `[text.value, `+shownMessages+`]`, "First words,")
}

package forms_test

import (
	"slices"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests what a submit sends that has waited behind another one of its form (S48).

func TestS48_WaitingSubmitKeepsTheNumberThatTheUserSaw(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(fixture.Within(memoForm.Form("/memo"),
		`<select id="task" name="task"><option>apples</option><option>pears</option></select>`,
		`<input id="text" name="text" type="number"><button id="save">Add</button>`)))
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#text", "2\r")
	arrived()
	p.Eval(`task.focus()`, nil)
	p.Keys("p")
	p.Click("#save")
	release()
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	if got := s.storedMemos(); got[1].Task != "pears" || got[1].Text != "2" {
		t.Errorf("the form showed 2 pears at the click, and has stored %+v", got[1])
	}
}

func TestS48_RepeatedClickStoresNoEmptyRecord(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith(),
		fixture.Within(memoForm.Form("/memo", views.FormKey("like")), hiddenInput("task", "like"), `<button id="like">Like</button>`)))
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#text", "Hello")
	p.Click("#save")
	arrived()
	p.Click("#like")
	p.Click("#save")
	release()
	p.WaitFor(`outcomes.length >= 2 && !document.querySelector("[aria-busy]")`)
	if got := s.storedMemos(); slices.ContainsFunc(got, func(m memo) bool { return m.Task == "" && m.Text == "" }) {
		t.Errorf("stored an empty memo: %+v", got)
	}
}

// nextClientView names its record in another input than id.
var nextClientView = tickingView("next_client", func(ticks int) templ.Component { return memoWith(hiddenInput("task", ticks)) })

func TestS46_BusyFormSendsNoEntryUnderAnotherHiddenValueUnasked(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(nextClientView))
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#text", "One\r")
	arrived()
	p.Keys("Two")
	s.Push(p)
	before := p.String(shownMessages)
	p.Keys("\r")
	release()
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	if got := s.storedMemos(); got[1].Task != "1" && before+p.String(shownMessages) == "" {
		t.Errorf("both texts were typed for task 1, and no alert has appeared: %+v", got)
	}
}

func TestS48_SubmitThatAnAddedRowMakesInvalidIsReportedAfterALink(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith(memoLines("required"))))
	p.Eval(`{ const set = setTimeout; window.setTimeout = (f, ms) => set(f, ms === 3000 ? 600000 : ms) }`, nil) // the visit waits on
	p.Type("#text", "Call Ada")
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Click("#add")
	arrived()
	p.Click("#save")
	p.Click("#away")
	release()
	p.WaitText("h1", "/away")
	p.WaitFor(shownMessages + `.includes("Not saved: ")`)
	s.back("/")
	fixture.WaitJS(p, `[text.value, document.querySelectorAll(".item").length]`, "Call Ada,1")
	if got := s.storedMemos(); len(got) != 0 {
		t.Errorf("stored %+v", got)
	}
}

package forms_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// stepState has the step that is shown, the field with the focus, and the errors.
const stepState = `[document.querySelector("[data-ls-step]:not([hidden])")?.dataset.lsStep, document.activeElement.name, ` + fixture.ShownErrors + `].join(" ").trim()`

func TestS32_StepsAreCheckedOneByOneAndSubmittedTogether(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.StepsView))
		s.Tick("a")
		s.Open(p)
		p.Type("#title", "t\r")
		fixture.WaitJS(p, stepState, "what title title: Enter <3> letters.")
		p.Keys("aken\r")
		fixture.WaitJS(p, stepState, "lines city")
		s.Push(p)
		p.Click("#add")
		fixture.WaitJS(p, stepState, "lines lines.1.item")
		p.Keys("b")
		p.Type(".row input", "a")
		p.Click("#back") // with an empty field that is required
		fixture.WaitJS(p, stepState, "what title")
		p.Keys("\r")
		fixture.WaitJS(p, stepState, "lines city")

		const taken = "what title title: This title is taken."
		p.Keys("Graz\r")
		fixture.WantOutcomes(t, p, "refused")
		fixture.WaitJS(p, stepState, taken)
		p.Click("#next") // Enter could count as a repeat
		fixture.WaitJS(p, stepState, "lines city")

		// A refusal without a page leads to the step too.
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
			if fixture.IsSubmit(r) {
				s.InterceptWith(nil)
			}
			w.WriteHeader(http.StatusUnprocessableEntity)
			_, _ = fmt.Fprint(w, `{"error":{"code":"taken","message":"No.","fields":[{"field":"title","message":"This title is taken."}]}}`) // the page shows whether it arrived
		})
		p.Keys("\r")
		fixture.WantOutcomes(t, p, "refused")
		fixture.WaitJS(p, stepState, taken)

		fixture.Enter(p, "#title", "tea\r")
		fixture.WaitJS(p, stepState, "lines city")
		p.Keys("\r")
		fixture.WantOutcomes(t, p, "accepted")
		if got := fmt.Sprint(s.Desk("a").Order); got != "{TEA   Graz [{a} {b}]}" {
			t.Errorf("stored %s", got)
		}
		fixture.WantJS(t, p, equalsFreshGET, "true")
	})
}

func TestS32_ValidationDoesNotBringBackTheErrorOfAPassedStep(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.StepsView))
		s.Open(p)
		p.Type("#title", "taken\r")
		fixture.WaitJS(p, stepState, "lines city")
		p.Type(".row input", "a")
		p.Type("#city", "Graz\r")
		fixture.WantOutcomes(t, p, "refused")
		fixture.WaitJS(p, stepState, "what title title: This title is taken.")
		p.Click("#next")
		fixture.WaitJS(p, stepState, "lines city")
		p.Click("#add")
		fixture.WaitJS(p, stepState, "lines lines.1.item")
		p.Click("#city") // the error of the row shows that a check was answered
		fixture.WaitJS(p, stepState, "lines city lines.1.item: Name an item.")
	})
}

func TestS32_StepsWorkWithoutJavaScript(t *testing.T) {
	s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.StepsView))
	p := fixture.InChromium(t)
	p.SetJavaScript(false)
	p.Goto(s.URL)
	p.Type("#title", "t\r")
	fixture.WaitJS(p, stepState, "what title title: Enter <3> letters.")
	fixture.Enter(p, "#title", "taken\r")
	fixture.WaitJS(p, stepState, "lines")
	p.Type(".row input", "a")
	p.Type("#city", "Graz\r") // the first button is Back
	fixture.WaitJS(p, stepState, "what title title: This title is taken.")
	fixture.Enter(p, "#title", "tea\r")
	fixture.WaitJS(p, stepState, "lines")
	p.Click("#save")
	p.WaitText("[data-ls-flash]", "Saved <now>.")
	if got := fmt.Sprint(s.Desk("a").Order); got != "{TEA   Graz [{a}]}" {
		t.Errorf("stored %s", got)
	}
}

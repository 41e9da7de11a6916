package interactions_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// The page shows the newest trip outside of a component, so it learns of a newer one only from an answer.
func TestAnswerDoesNotPassAnAutosaveToAnotherRecord(t *testing.T) {
	const isTold = `/another record|no longer shows/.test(document.body.innerText)`
	for _, cause := range []string{"typing", "combobox", "row", "refusal", "refused click"} {
		t.Run(cause, func(t *testing.T) {
			options := []views.FormOption{views.FormAutosaves()}
			if cause == "typing" {
				options = append(options, views.FormRendersWhileTyping())
			}
			s, p := openTripPages(t, func(_ *http.Request, plan tripPlan) templ.Component {
				return firstTrip("/save", func(ctx context.Context, trip trip) []any {
					return append(stopRows(ctx, trip), views.Combobox("buyer", "Buyer", trip.Buyer, buyers{}), `<button id="save">Save</button>`,
						`<p>Trip <b id="shown">`+trip.ID+`</b></p>`)
				}, options...)(plan)
			})
			plan := s.plan()
			insertTrip(&plan)
			if err := replaceTrips.Ask(t.Context(), s.Runtime, thePlan, plan); err != nil {
				t.Fatal(err)
			}
			p.Eval(`holdTimers(); { const json = Response.prototype.json
				Response.prototype.json = function () { return json.call(this).finally(() => setTimeout(() => window.isRendered = true)) } }`, nil)
			insert(p, "#text", "1")
			switch cause {
			case "combobox":
				pasteOver(p, buyerField, "4711")
				p.WaitFor(`document.querySelector("[role=option]")?.textContent.includes("4711") || ` + isTold)
				p.Eval(`document.querySelector("[role=option]")?.click()`, nil)
			case "row":
				p.Click("#add")
				p.WaitFor(`window.isRendered`)
			case "typing":
				p.WaitFor(`window.isRendered`)
			default:
				insert(p, "#text", "!")
				p.Eval(map[string]string{"refusal": `text.blur()`, "refused click": `save.click()`}[cause], nil)
				fixture.WantOutcomes(t, p, "refused")
				pasteOver(p, "#text", "A1")
			}
			p.Eval(`document.activeElement.blur()`, nil)
			p.WaitFor(`outcomes.length || ` + isTold)
			if got := s.plan().Trips[0]; strings.Contains(got.Text, "A") {
				t.Errorf("the entries for the trip a are stored in the trip n: %+v; the form says %q", got, p.Text(savingStatus))
			}
		})
	}
}

package interactions_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// tripRows shows a row with an id for each trip, and in it a form that saves itself.
func tripRows(plan tripPlan) templ.Component {
	var all []any
	for _, trip := range plan.Trips {
		form := views.Form(saveTrip, "/save", views.FormAutosaves(), views.FormKey(trip.ID))
		all = append(all, `<div id="row-`+trip.ID+`">`, fixture.Within(form, func(ctx context.Context) templ.Component {
			return fixture.Parts(`<input type="hidden" name="id" value="`+trip.ID+`"><input type="text"`, views.Field(ctx, "text", trip.Text), `>`)
		}), `</div>`)
	}
	return fixture.Parts(all...)
}

// firstTrip shows a form for the first trip, which posts to /save or /edit.
func firstTrip(action string, fields func(context.Context, trip) []any, options ...views.FormOption) func(tripPlan) templ.Component {
	return func(plan tripPlan) templ.Component {
		form, id := views.Form(editTrip, action, options...), ""
		if action == "/save" {
			form, id = views.Form(saveTrip, action, options...), `<input type="hidden" name="id" value="`+plan.Trips[0].ID+`">`
		}
		return fixture.Within(form, func(ctx context.Context) templ.Component {
			return fixture.Parts(append([]any{id, `<input id="text"`, views.Field(ctx, "text", plan.Trips[0].Text), `>`}, fields(ctx, plan.Trips[0])...)...)
		})
	}
}

func stopRows(ctx context.Context, trip trip) (all []any) {
	for row, stop := range views.Rows(ctx, "stops", trip.Stops) {
		all = append(all, `<p><input type="hidden" name="`+row.Name("id")+`" value="`, stop.ID, `"><input`, views.Field(ctx, row.Name("item"), stop.Item), `></p>`)
	}
	return append(all, `<button id="add"`, views.AddRow("stops"), `>Add</button>`)
}

func insertTrip(plan *tripPlan) { plan.Trips = slices.Insert(plan.Trips, 0, trip{ID: "n", Text: "N"}) }

func TestAutosaveKeepsAnEntryAndItsStatusInTheirRow(t *testing.T) {
	s, p := openTrips(t, tripRows)
	p.Eval(`holdTimers()`, nil)
	insert(p, "#row-b [type=text]", "1")
	s.change(p, insertTrip)
	p.Eval(`document.activeElement.blur()`, nil)
	fixture.WantOutcomes(t, p, "accepted")
	if got := s.plan().Commits; got[1] != "b=B1" {
		t.Errorf("the commits are %q, want b=B1", got)
	}
	fixture.WantJS(t, p, `[...document.forms].map(form => form.querySelector("`+savingStatus+`")?.textContent ?? "missing")`, ",,Saved,")
}

func TestAutosaveTakesAnEntryInARowThatItHasAdded(t *testing.T) {
	s, p := openTrips(t, firstTrip("/edit", stopRows, views.FormAutosaves()))
	p.Click("#add")
	fixture.WantOutcomes(t, p, "accepted")
	insert(p, `[name="stops.2.item"]`, "z")
	fixture.WantOutcomes(t, p, "accepted")
	if got := fmt.Sprint(s.plan().Trips[0].Stops); got != "[{1 x 1} {2 y 2} {3 z }]" {
		t.Errorf("the stops are %s, and the form says %q", got, p.String(`document.querySelector("`+savingStatus+`").textContent`))
	}
}

func TestAutosaveTakesWhatIsTypedWhileANewRowGetsItsID(t *testing.T) {
	for _, action := range []string{"/edit", "/save"} {
		s, p := openTrips(t, firstTrip(action, stopRows, views.FormAutosaves()))
		arrived, gate := make(chan struct{}, 9), make(chan struct{})
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if r.Method == http.MethodPost && r.PostFormValue("ls:render") == "" {
				arrived <- struct{}{}
				<-gate
			}
			next.ServeHTTP(w, r)
		})
		p.Click("#add")
		<-arrived
		insert(p, `[name="stops.2.item"]`, "z")
		close(gate)
		p.WaitFor(`commits.textContent === "2" || document.querySelector("[data-ls-saving=failed]")`)
		if got := fmt.Sprint(s.plan().Trips[0].Stops); got != "[{1 x 1} {2 y 2} {3 z }]" && got != "[{1 x } {2 y } {3 z }]" {
			t.Errorf("%s: the stops are %s", action, got)
		}
	}
}

func TestAutosaveThatRendersWhileTypingShowsTheRowsOfOthers(t *testing.T) {
	s, p := openTrips(t, firstTrip("/save", stopRows, views.FormAutosaves(), views.FormRendersWhileTyping()))
	insert(p, "#text", "1")
	fixture.WantOutcomes(t, p, "accepted")
	p.WaitFor(`text.form.hasAttribute("data-ls-reshaped")`)
	s.change(p, func(plan *tripPlan) {
		plan.Trips[0].Stops = append(plan.Trips[0].Stops, tripStop{ID: 50, Item: "theirs"})
	})
	insert(p, "#text", "2")
	fixture.WantOutcomes(t, p, "accepted")
	if got := s.plan().Trips[0].Stops; len(got) != 3 {
		t.Errorf("the stops are %v, want also that of the other person", got)
	}
}

func TestButtonWithAnotherAddressKeepsEntriesThatAreNotSaved(t *testing.T) {
	_, p := openTrips(t, firstTrip("/save", func(context.Context, trip) []any {
		return []any{`<button id="star" formaction="/star">Star</button>`}
	}, views.FormAutosaves()))
	insert(p, "#text", " long text!")
	fixture.WantOutcomes(t, p, "refused")
	p.Click("#star")
	fixture.WantOutcomes(t, p, "accepted")
	fixture.WantJS(t, p, `[text.value, `+fixture.AsksBeforeLeaving+`]`, "A long text!,true")
}

func TestAutosaveTakesWhatASlowRenderingChanges(t *testing.T) {
	s, p := openTrips(t, firstTrip("/save", func(ctx context.Context, trip trip) []any {
		country, _ := views.Entered(ctx, "country", trip.Country)
		return []any{`<select id="country"`, views.Field(ctx, "country", trip.Country), views.RerenderOnChange(), `><option>de</option><option>fr</option></select>`,
			`<select id="city"`, views.Field(ctx, "city", trip.City), `><option>`, map[string]string{"de": "Bonn", "fr": "Lyon"}[country], `</option></select>`}
	}, views.FormAutosaves()))
	gate := make(chan struct{})
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.Method == http.MethodPost && r.PostFormValue("ls:render") != "" {
			<-gate
		}
		next.ServeHTTP(w, r)
	})
	p.Eval(`country.focus()`, nil)
	p.Keys("f")
	fixture.WantOutcomes(t, p, "accepted")
	close(gate)
	p.WaitFor(`city.textContent.includes("Lyon")`)
	p.WaitText(savingStatus, "Saved")
	if got := s.plan().Trips[0]; got.City != p.String(`city.value`) {
		t.Errorf("the form shows the city %q and Saved, but %s, %s is stored", p.String(`city.value`), got.Country, got.City)
	}
}

// A visible field belongs to the application, even if a hidden input with its name could belong to middleware.
func TestRefusedAutosaveIsRepeatedIfARenderingChangesAFieldNamedTokens(t *testing.T) {
	s, p := openTrips(t, firstTrip("/save", func(ctx context.Context, trip trip) []any {
		country, _ := views.Entered(ctx, "country", trip.Country)
		return []any{`<select id="country"`, views.Field(ctx, "country", trip.Country), views.RerenderOnChange(), `><option>de</option><option>fr</option></select>`,
			`<select name="tokens"><option>`, map[string]string{"de": "100", "fr": "200"}[country], `</option></select>`}
	}, views.FormAutosaves()))
	_, release := s.HoldFirst(func(r *http.Request) bool { return r.PostFormValue("ls:render") != "" })
	p.Eval(`country.focus()`, nil)
	p.Keys("f")
	fixture.WantOutcomes(t, p, "refused")
	release()
	p.WaitText(savingStatus, "Saved")
	if got := s.plan().Trips[0]; got.Country != "fr" || got.Tokens != "200" {
		t.Errorf("%q with %q tokens is stored, want fr with 200", got.Country, got.Tokens)
	}
}

// formerBuyers has no label for a record, because it is archived or the visitor may not see it.
type formerBuyers struct{ buyers }

func (formerBuyers) Label(context.Context, string) (string, error) { return "", nil }

func TestComboboxKeepsAStoredRecordWithoutALabel(t *testing.T) {
	for _, action := range []string{"/edit", "/save"} {
		s, p := openTrips(t, firstTrip(action, func(_ context.Context, trip trip) []any {
			return []any{views.Combobox("buyer", "Buyer", trip.Buyer, formerBuyers{})}
		}, views.FormAutosaves()))
		insert(p, "#text", "1")
		fixture.WantOutcomes(t, p, "accepted")
		if got := s.plan().Trips[0].Buyer; got != "7" {
			t.Errorf("%s: the buyer that nobody has touched is %q, want 7", action, got)
		}
	}
}

func TestComboboxesInRowsKeepTheirListsWhenARowIsInserted(t *testing.T) {
	s, p := openTrips(t, func(plan tripPlan) templ.Component {
		var all []any
		for _, trip := range plan.Trips {
			all = append(all, `<div id="row-`+trip.ID+`">`, fixture.Within(views.Form(saveTrip, "/save", views.FormKey(trip.ID)),
				views.Combobox("buyer", "Buyer", trip.Buyer, buyers{})), `</div>`)
		}
		return fixture.Parts(all...)
	})
	s.change(p, insertTrip)
	fixture.WantJS(t, p, `[...document.forms].map(form => !!form.querySelector("[role=listbox]"))`, "true,true,true,true")
	p.Quiet()
}

func TestEntryThatIsNotSavedIsQuotedIfTheFormShowsAnotherRecord(t *testing.T) {
	for _, options := range [][]views.FormOption{{views.FormAutosaves()}, {views.FormAutosaves(), views.FormRendersWhileTyping()}} {
		s, p := openTrips(t, firstTrip("/save", func(context.Context, trip) []any { return nil }, options...))
		insert(p, "#text", "!")
		fixture.WantOutcomes(t, p, "refused")
		s.change(p, insertTrip)
		p.WaitText("[data-ls-flash]", "Not saved: text: Too loud.You had entered: A!")
		fixture.WantJS(t, p, `[text.value, document.querySelector("`+savingStatus+`").textContent, `+fixture.AsksBeforeLeaving+`]`, "N,,false")
		insert(p, "#text", "1")
		fixture.WantOutcomes(t, p, "accepted")
		if got := fmt.Sprint(s.plan().Commits); got != "[other n=N1]" && got != "[other n=1N]" {
			t.Errorf("the commits are %s", got)
		}
	}
}

func TestAutosaveTakesAnEmptyComboboxOnlyWhenItIsLeft(t *testing.T) {
	s, p := openTrips(t, firstTrip("/edit", func(_ context.Context, trip trip) []any {
		return []any{views.Combobox("buyer", "Buyer", trip.Buyer, buyers{})}
	}, views.FormAutosaves()))
	fixture.Retype(p, buyerField, "\b")
	p.WaitText(savingStatus, "Not saved: Buyer: Choose an entry, or leave the field to save it empty.")
	p.Keys("\x1b")
	fixture.WantOutcomes(t, p, "accepted")
	fixture.WantJS(t, p, `document.activeElement.value`, "Buyer 7")
	fixture.Retype(p, buyerField, "\b")
	p.WaitFor(`document.querySelector("[data-ls-saving=failed]")`)
	if got := s.plan().Trips[0].Buyer; got != "7" {
		t.Errorf("during the search, the stored buyer is %q, want 7", got)
	}
	p.Click("#text")
	fixture.WantOutcomes(t, p, "accepted")
	if got := s.plan().Trips[0].Buyer; got != "" {
		t.Errorf("the stored buyer is %q, want none", got)
	}
}

func TestAutosaveKeepsTheRecordOfAComboboxDuringASearch(t *testing.T) {
	s, p := openTrips(t, firstTrip("/edit", func(_ context.Context, trip trip) []any {
		return []any{views.Combobox("buyer", "Buyer", trip.Buyer, buyers{})}
	}, views.FormAutosaves(), views.FormAttrs(templ.Attributes{"novalidate": true})))
	pasteOver(p, buyerField, "4711")
	p.WaitFor(`document.querySelector("[data-ls-saving=saved],[data-ls-saving=failed]")`)
	if got := s.plan().Trips[0].Buyer; got != "7" {
		t.Errorf("the stored buyer is %q, and the form says %q", got, p.String(`document.querySelector("`+savingStatus+`").textContent`))
	}
}

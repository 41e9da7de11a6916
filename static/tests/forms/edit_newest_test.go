package forms_test

import (
	"context"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// addressView has a text, a select that offers the stored city, radio buttons and rows.
var addressView = views.Component1("newest_address", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, fixture.Within(views.Form(fixture.SaveOrder, "/order"), func(ctx context.Context) templ.Component {
		o := d.Order
		all := []any{`<input id="title"`, views.Field(ctx, "title", o.Title), `>`, views.FieldError("title"),
			`<select id="city"`, views.Field(ctx, "city", o.City), `><option>Graz</option><option>`, o.City, `</option></select>`,
			`<input id="at" type="radio" value="at"`, views.Field(ctx, "country", o.Country), `>`,
			`<input id="de" type="radio" value="de"`, views.Field(ctx, "country", o.Country), `>`, `<button id="save">Save</button>`}
		for row, line := range views.Rows(ctx, "lines", o.Lines) {
			all = append(all, `<input class="item"`, views.Field(ctx, row.Name("item"), line.Item), `>`)
		}
		return fixture.Parts(append(all, `<button id="add"`, views.AddRow("lines"), `>Add</button>`)...)
	}), `</div>`)
})

var (
	oldAddress = fixture.Order{Title: "old", City: "Linz", Country: "at"}
	newAddress = fixture.Order{Title: "new", City: "Bonn", Country: "de"}
)

// openAddress shows oldAddress. The element #ticks2 is outside of the form's component, and gets each update after it.
func openAddress(t *testing.T, p fixture.Window, attribute string) *fixture.Site {
	s := fixture.NewSite(t, `<div `, attribute, `>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), addressView, fixture.LaterTicksView), `</div>`)
	s.StoreOrder(oldAddress)
	s.Open(p)
	p.Eval(fixture.CountConflicts, nil)
	return s
}

func TestE6_FocusedFieldSendsTheNewestValue(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		s := openAddress(t, p, attribute)
		for _, send := range []func(){
			func() { p.Keys("\r") },
			func() { p.Eval(`save.form.requestSubmit()`, nil) },
			func() { p.Eval(`void Lockstep.submit(save.form)`, nil) },
		} {
			p.Click("#save")
			fixture.WantOutcomes(t, p, "accepted")
			p.Eval(`title.focus(); save.focus()`, nil)
			s.Deliver(p, oldAddress)
			p.Click("#title")
			s.Deliver(p, newAddress)
			fixture.WantJS(t, p, `title.value`, "OLD")
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			send()
			arrived()
			fixture.WantJS(t, p, `title.value`, "NEW")
			release()
			fixture.WantOutcomes(t, p, "accepted")
			s.WantStored("NEW,Bonn,de")
		}
		fixture.WantJS(t, p, `conflicts`, "")
	})
}

func TestE6_TypingIntoAnOutdatedValueIsAConflict(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAddress(t, p, "")
	p.Click("#title")
	s.Deliver(p, newAddress)
	p.Keys("er")
	fixture.WantJS(t, p, `[title.value, conflicts]`, "OLDer,title=NEW")
}

func TestE6_SubmitHasTheValuesOfAnUpdateThatWaits(t *testing.T) {
	p := fixture.InChromium(t)
	for _, attribute := range []string{"", "data-ls-merge"} {
		checkWaitingUpdates(t, p, openAddress(t, p, attribute))
	}
}

func checkWaitingUpdates(t *testing.T, p fixture.Window, s *fixture.Site) {
	t.Run("pressed button", func(*testing.T) {
		p.Press("#save")
		s.Deliver(p, newAddress)
		fixture.WantJS(t, p, `title.value`, "OLD")
		p.Release("#save")
		fixture.WantOutcomes(t, p, "accepted")
		s.WantStored("NEW,Bonn,de")
		fixture.WantJS(t, p, `[...city.options].map((option) => option.value)`, "Graz,Bonn")
	})
	t.Run("pending change", func(*testing.T) {
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Eval(`void Lockstep.submit(save.form, {values: {title: "x"}, meanwhile: () => { ticks.textContent = "saving" }})`, nil)
		arrived()
		s.Deliver(p, oldAddress)
		fixture.Enter(p, "#title", "mine")
		p.Keys("\r")
		release()
		fixture.WantOutcomes(t, p, "refused", "accepted")
		s.WantStored("MINE,Linz,at")
	})
	t.Run("open select", func(*testing.T) {
		p.Click("#city")
		p.WaitFor(`city.matches(":open")`)
		s.Deliver(p, newAddress)
		p.Eval(`save.form.requestSubmit()`, nil)
		fixture.WantOutcomes(t, p, "accepted")
		s.WantStored("NEW,Bonn,de")
	})
}

func TestE6_EchoDoesNotBringBackAnOldValue(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		s := openAddress(t, p, attribute)
		fixture.Enter(p, "#title", "x")
		p.Eval(`city.focus()`, nil)
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Eval(`save.form.requestSubmit()`, nil)
		arrived()
		s.Deliver(p, fixture.Order{Title: "old", City: "Bonn", Country: "de"})
		release()
		fixture.WantOutcomes(t, p, "refused")
		fixture.Enter(p, "#title", "mine")
		p.Click("#save")
		fixture.WantOutcomes(t, p, "accepted")
		s.WantStored("MINE,Bonn,de")
	})
}

func TestE6_FormWithTheUsersRowsTakesNewValues(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		s := openAddress(t, p, attribute)
		p.Click("#add")
		p.WaitFor(`document.querySelector(".item")`)
		p.Type(".item", "nails")
		s.Deliver(p, newAddress)
		fixture.WantJS(t, p, `[title.value, de.checked]`, "NEW,true")
		p.WaitFor(`city.value === "Bonn"`) // its option comes when the form is rendered again
		p.Click("#save")
		fixture.WantOutcomes(t, p, "accepted")
		s.WantStored("NEW,Bonn,de")
		if lines := s.Desk("a").Order.Lines; len(lines) != 1 || lines[0].Item != "nails" {
			t.Errorf("the stored lines are %v", lines)
		}
	})
}

func TestE3_OwnAutosaveIsNoConflict(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAddress(t, p, "")
	autosave := func(sent string, goOn func()) {
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		fixture.Enter(p, "#title", sent)
		p.Eval(`void Lockstep.submit(save.form)`, nil)
		arrived()
		goOn()
		release()
		fixture.WantOutcomes(t, p, "accepted")
	}
	autosave("ONE", func() { p.Keys(" TWO") })
	autosave("one two", func() { p.Keys(" three") })
	fixture.WantJS(t, p, `[title.value, conflicts]`, "one two three,")

	// The user removes what they have sent, so the field has its earlier default when the update comes.
	autosave("ONE TWO!", func() { fixture.Enter(p, "#title", "ONE TWO") })
	p.Keys("\r")
	fixture.WantOutcomes(t, p, "accepted")
	s.WantStored("ONE TWO,Linz,at")

	p.Keys("?")
	s.Deliver(p, newAddress)
	fixture.WantJS(t, p, `conflicts`, "title=NEW")
}

func TestE6_FormInAPortalSendsTheValuesOfAnUpdateThatWaits(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAddress(t, p, "data-ls-merge")
	p.Eval(`document.body.append(save.form)`, nil)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Eval(`void Lockstep.submit(save.form, {values: {title: "x"}, meanwhile: () => { ticks.textContent = "saving" }})`, nil)
	arrived()
	s.Deliver(p, newAddress)
	fixture.Enter(p, "#title", "mine")
	p.Keys("\r")
	release()
	fixture.WantOutcomes(t, p, "refused", "accepted")
	s.WantStored("MINE,Bonn,de")
}

func TestE3_ValueThatTheUserOnceSentIsAConflictIfAnotherRestoresIt(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAddress(t, p, "")
	p.Click("#save")
	fixture.WantOutcomes(t, p, "accepted")
	s.Deliver(p, newAddress)
	fixture.Enter(p, "#title", "mine")
	s.Deliver(p, oldAddress)
	fixture.WantJS(t, p, `conflicts`, "title=OLD")
}

func TestE6_SubmitThatWaitsForAnEarlierOneSendsTheNewestValues(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAddress(t, p, "")
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	fixture.Enter(p, "#title", "x")
	p.Keys("\r")
	arrived()
	p.Keys("yz\r")
	s.Deliver(p, newAddress)
	release()
	fixture.WantOutcomes(t, p, "refused", "accepted")
	s.WantStored("XYZ,Bonn,de")
}

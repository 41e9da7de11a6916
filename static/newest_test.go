package static_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

// addressView has a text, a select that offers the stored city, radio buttons and rows.
var addressView = views.Component1("newest_address", wholeDesk, func(d desk) templ.Component {
	return parts(`<div><i id="ticks">`, d.Ticks, `</i>`, within(views.Form(saveOrder, "/order"), func(ctx context.Context) templ.Component {
		o := d.Order
		all := []any{`<input id="title"`, views.Field(ctx, "title", o.Title), `>`, views.FieldError("title"),
			`<select id="city"`, views.Field(ctx, "city", o.City), `><option>Graz</option><option>`, o.City, `</option></select>`,
			`<input id="at" type="radio" value="at"`, views.Field(ctx, "country", o.Country), `>`,
			`<input id="de" type="radio" value="de"`, views.Field(ctx, "country", o.Country), `>`, `<button id="save">Save</button>`}
		for row, line := range views.Rows(ctx, "lines", o.Lines) {
			all = append(all, `<input class="item"`, views.Field(ctx, row.Name("item"), line.Item), `>`)
		}
		return parts(append(all, `<button id="add"`, views.AddRow("lines"), `>Add</button>`)...)
	}), `</div>`)
})

var (
	oldAddress = order{Title: "old", City: "Linz", Country: "at"}
	newAddress = order{Title: "new", City: "Bonn", Country: "de"}
)

// openAddress shows oldAddress. The element #ticks2 is outside of the form's component, and gets each update after it.
func openAddress(t *testing.T, p window, attribute string) *site {
	s := newSite(t, `<div `, attribute, `>`, within(views.Object(desks.Ref("a")), addressView, laterTicksView), `</div>`)
	s.storeOrder(oldAddress)
	s.open(p)
	p.Eval(countConflicts, nil)
	return s
}

var laterTicksView = views.Component1("newest_ticks", wholeDesk, func(d desk) templ.Component {
	return parts(`<i id="ticks2">`, d.Ticks, `</i>`)
})

// deliver saves an order as another user does, and waits until the page has received it, also if it cannot show it yet.
func (s *site) deliver(p window, o order) {
	s.t.Helper()
	s.storeOrder(o)
	for range 2 { // the components of one commit come in any order
		p.WaitText("#ticks2", fmt.Sprint(s.tick("a")))
	}
}

func TestE6_FocusedFieldSendsTheNewestValue(t *testing.T) {
	inBothModes(t, func(t *testing.T, p window, attribute string) {
		s := openAddress(t, p, attribute)
		for _, send := range []func(){
			func() { p.Keys("\r") },
			func() { p.Eval(`save.form.requestSubmit()`, nil) },
			func() { p.Eval(`void Lockstep.submit(save.form)`, nil) },
		} {
			p.Click("#save")
			wantOutcomes(t, p, "accepted")
			p.Eval(`title.focus(); save.focus()`, nil)
			s.deliver(p, oldAddress)
			p.Click("#title")
			s.deliver(p, newAddress)
			wantJS(t, p, `title.value`, "OLD")
			arrived, release := s.holdFirst(isSubmit)
			send()
			arrived()
			wantJS(t, p, `title.value`, "NEW")
			release()
			wantOutcomes(t, p, "accepted")
			s.wantStored("NEW,Bonn,de")
		}
		wantJS(t, p, `conflicts`, "")
	})
}

func TestE6_TypingIntoAnOutdatedValueIsAConflict(t *testing.T) {
	p := inChromium(t)
	s := openAddress(t, p, "")
	p.Click("#title")
	s.deliver(p, newAddress)
	p.Keys("er")
	wantJS(t, p, `[title.value, conflicts]`, "OLDer,title=NEW")
}

func TestE6_SubmitHasTheValuesOfAnUpdateThatWaits(t *testing.T) {
	p := inChromium(t)
	for _, attribute := range []string{"", "data-ls-merge"} {
		checkWaitingUpdates(t, p, openAddress(t, p, attribute))
	}
}

func checkWaitingUpdates(t *testing.T, p window, s *site) {
	t.Run("pressed button", func(*testing.T) {
		p.Press("#save")
		s.deliver(p, newAddress)
		wantJS(t, p, `title.value`, "OLD")
		p.Release("#save")
		wantOutcomes(t, p, "accepted")
		s.wantStored("NEW,Bonn,de")
		wantJS(t, p, `[...city.options].map((option) => option.value)`, "Graz,Bonn")
	})
	t.Run("pending change", func(*testing.T) {
		arrived, release := s.holdFirst(isSubmit)
		p.Eval(`void Lockstep.submit(save.form, {values: {title: "x"}, meanwhile: () => { ticks.textContent = "saving" }})`, nil)
		arrived()
		s.deliver(p, oldAddress)
		enter(p, "#title", "mine")
		p.Keys("\r")
		release()
		wantOutcomes(t, p, "refused", "accepted")
		s.wantStored("MINE,Linz,at")
	})
	t.Run("open select", func(*testing.T) {
		p.Click("#city")
		p.WaitFor(`city.matches(":open")`)
		s.deliver(p, newAddress)
		p.Eval(`save.form.requestSubmit()`, nil)
		wantOutcomes(t, p, "accepted")
		s.wantStored("NEW,Bonn,de")
	})
}

func TestE6_EchoDoesNotBringBackAnOldValue(t *testing.T) {
	inBothModes(t, func(t *testing.T, p window, attribute string) {
		s := openAddress(t, p, attribute)
		enter(p, "#title", "x")
		p.Eval(`city.focus()`, nil)
		arrived, release := s.holdFirst(isSubmit)
		p.Eval(`save.form.requestSubmit()`, nil)
		arrived()
		s.deliver(p, order{Title: "old", City: "Bonn", Country: "de"})
		release()
		wantOutcomes(t, p, "refused")
		enter(p, "#title", "mine")
		p.Click("#save")
		wantOutcomes(t, p, "accepted")
		s.wantStored("MINE,Bonn,de")
	})
}

func TestE6_FormWithTheUsersRowsTakesNewValues(t *testing.T) {
	inBothModes(t, func(t *testing.T, p window, attribute string) {
		s := openAddress(t, p, attribute)
		p.Click("#add")
		p.WaitFor(`document.querySelector(".item")`)
		p.Type(".item", "nails")
		s.deliver(p, newAddress)
		wantJS(t, p, `[title.value, de.checked]`, "NEW,true")
		p.WaitFor(`city.value === "Bonn"`) // its option comes when the form is rendered again
		p.Click("#save")
		wantOutcomes(t, p, "accepted")
		s.wantStored("NEW,Bonn,de")
		if lines := s.desk("a").Order.Lines; len(lines) != 1 || lines[0].Item != "nails" {
			t.Errorf("the stored lines are %v", lines)
		}
	})
}

func TestE3_OwnAutosaveIsNoConflict(t *testing.T) {
	p := inChromium(t)
	s := openAddress(t, p, "")
	autosave := func(sent string, goOn func()) {
		arrived, release := s.holdFirst(isSubmit)
		enter(p, "#title", sent)
		p.Eval(`void Lockstep.submit(save.form)`, nil)
		arrived()
		goOn()
		release()
		wantOutcomes(t, p, "accepted")
	}
	autosave("ONE", func() { p.Keys(" TWO") })
	autosave("one two", func() { p.Keys(" three") })
	wantJS(t, p, `[title.value, conflicts]`, "one two three,")

	// The user removes what they have sent, so the field has its earlier default when the update comes.
	autosave("ONE TWO!", func() { enter(p, "#title", "ONE TWO") })
	p.Keys("\r")
	wantOutcomes(t, p, "accepted")
	s.wantStored("ONE TWO,Linz,at")

	p.Keys("?")
	s.deliver(p, newAddress)
	wantJS(t, p, `conflicts`, "title=NEW")
}

func TestE6_FormInAPortalSendsTheValuesOfAnUpdateThatWaits(t *testing.T) {
	p := inChromium(t)
	s := openAddress(t, p, "data-ls-merge")
	p.Eval(`document.body.append(save.form)`, nil)
	arrived, release := s.holdFirst(isSubmit)
	p.Eval(`void Lockstep.submit(save.form, {values: {title: "x"}, meanwhile: () => { ticks.textContent = "saving" }})`, nil)
	arrived()
	s.deliver(p, newAddress)
	enter(p, "#title", "mine")
	p.Keys("\r")
	release()
	wantOutcomes(t, p, "refused", "accepted")
	s.wantStored("MINE,Bonn,de")
}

func TestE3_ValueThatTheUserOnceSentIsAConflictIfAnotherRestoresIt(t *testing.T) {
	p := inChromium(t)
	s := openAddress(t, p, "")
	p.Click("#save")
	wantOutcomes(t, p, "accepted")
	s.deliver(p, newAddress)
	enter(p, "#title", "mine")
	s.deliver(p, oldAddress)
	wantJS(t, p, `conflicts`, "title=OLD")
}

func TestE6_SubmitThatWaitsForAnEarlierOneSendsTheNewestValues(t *testing.T) {
	p := inChromium(t)
	s := openAddress(t, p, "")
	arrived, release := s.holdFirst(isSubmit)
	enter(p, "#title", "x")
	p.Keys("\r")
	arrived()
	p.Keys("yz\r")
	s.deliver(p, newAddress)
	release()
	wantOutcomes(t, p, "refused", "accepted")
	s.wantStored("XYZ,Bonn,de")
}

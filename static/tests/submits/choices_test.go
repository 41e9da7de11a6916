package submits_test

import (
	"context"
	"slices"
	"strconv"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// slotsView offers the slots 9, 10 and 11, unless a note of the desk has taken them. A taken 11 is disabled, and the others are removed.
// The key is the kind of its field. Only the select and the radio buttons have a place for errors.
var slotsView = views.Keyed1("slots", fixture.WholeDesk, func(kind string, d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><i id="taken">`, len(d.Notes), `</i>`, fixture.Within(views.Form(fixture.AddNote, "/note/a"), func(context.Context) templ.Component {
		isSelect := kind == "select" || kind == "multiple"
		all := []any{`<fieldset><legend>Slot</legend>`}
		if isSelect {
			all = append(all, `<select name="text" `+kind+`><option value="">Choose</option>`)
		}
		for _, slot := range []string{"9", "10", "11"} {
			attributes := ` id="slot` + slot + `" value="` + slot + `"`
			if slices.Contains(d.Notes, slot) {
				if attributes += " disabled"; slot != "11" {
					continue
				}
			}
			if isSelect {
				all = append(all, `<option`+attributes+`>At `+slot+`</option>`)
			} else {
				all = append(all, `<label><input name="text" type="`+kind+`"`+attributes+`>At `+slot+`</label>`)
			}
		}
		if isSelect {
			all = append(all, `</select>`)
		}
		if kind == "select" || kind == "radio" {
			all = append(all, views.FieldError("text"))
		}
		return fixture.Parts(append(all, `</fieldset><button id="book">Book</button>`)...)
	}), `</div>`)
})

const choiceMessages = `[...document.querySelectorAll("[data-ls-error]:not(:empty),[data-ls-outcome],[data-ls-flash]>*")].map((one) => one.textContent)`

func chooseSlot(p fixture.Window, slot string) {
	p.Eval(`{ const one = slot`+slot+`; one.selected = one.checked = true
		one.closest("select,input").dispatchEvent(new Event("input", {bubbles: true})) }`, nil)
}

func takeSlot(t *testing.T, s *fixture.Site, p fixture.Window, slot string) {
	t.Helper()
	if _, err := fixture.AddNote.Ask(t.Context(), s.Runtime, fixture.Desks.Ref("a"), fixture.Note{Text: slot}); err != nil {
		t.Fatal(err)
	}
	p.WaitText("#taken", strconv.Itoa(len(s.Desk("a").Notes)))
}

func openSlots(t *testing.T, p fixture.Window, attribute, kind string) *fixture.Site {
	s := fixture.NewSite(t, `<div `, attribute, `>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), slotsView.Each(kind, kind)), `</div>`)
	s.Set(func() { s.User = "ada" })
	s.Open(p)
	return s
}

func TestChoiceThatAnUpdateRemovesOrDisablesIsReported(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		for kind, prefix := range map[string]string{"select": "", "radio": "", "multiple": "Slot: ", "checkbox": ""} {
			s := openSlots(t, p, attribute, kind)
			chooseSlot(p, "10")
			takeSlot(t, s, p, "9")
			fixture.WantJS(t, p, choiceMessages, "")
			takeSlot(t, s, p, "10")
			fixture.WantJS(t, p, choiceMessages, prefix+"“At 10” is no longer available.")
			takeSlot(t, s, p, "another")
			fixture.WantJS(t, p, choiceMessages, prefix+"“At 10” is no longer available.")
			chooseSlot(p, "11")
			takeSlot(t, s, p, "11")
			fixture.WantJS(t, p, choiceMessages+"[0]", prefix+"“At 11” is no longer available.")
		}
	})
}

func TestChoiceOfAnOpenSubmitIsReportedOnlyIfThatIsRefused(t *testing.T) {
	p := fixture.InChromium(t)
	s := openSlots(t, p, "", "select")
	book := func(slot, user string) {
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		s.Set(func() { s.User = user })
		chooseSlot(p, slot)
		p.Click("#book")
		arrived()
		takeSlot(t, s, p, slot) // as if the commit came before its answer
		fixture.WantJS(t, p, choiceMessages, "")
		release()
	}
	book("9", "ada")
	fixture.WantOutcomes(t, p, "accepted")
	fixture.WantJS(t, p, choiceMessages, "")

	book("10", "bob") // the form is Ada's
	fixture.WantOutcomes(t, p, "refused")
	p.WaitText("[data-ls-error]", "“At 10” is no longer available.")
}

func TestChoiceThatTheUsersOwnRenderingRemovesIsNotReported(t *testing.T) {
	p, s := fixture.InChromium(t), fixture.OrderSite(t)
	s.StoreOrder(fixture.Order{Title: "old", Country: "de", City: "Berlin"})
	s.Open(p)
	p.Eval(`city.value = "Bonn"; country.value = "at"; country.dispatchEvent(new Event("change", {bubbles: true}))`, nil)
	p.WaitFor(`city.value === "Graz"`)
	fixture.WantJS(t, p, choiceMessages, "")
}

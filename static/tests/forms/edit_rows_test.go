package forms_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestE2_RowWithAnEntryStaysAndConflictsIfAnotherPersonRemovesIt(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		theirs := func(c *fixture.Contact) { c.Name, c.Phones = "Bo", []fixture.ContactPhone{{Number: "2"}} }
		for _, path := range []string{"/live", "/plain"} {
			for _, choice := range []string{"mine", "saved"} {
				s.Start(p, path)
				fixture.Retype(p, ".phone", "19")
				s.PushChange(p, theirs)
				if path == "/live" {
					fixture.WantJS(t, p, `[`+shownRows+`, `+fixture.ShownConflicts+`, document.activeElement.value]`, "19,2,new,phones=2,19")
				}
				fixture.SaveEdit(t, p, "refused")
				fixture.WaitConflicts(p, "phones=2")
				p.WaitFor(shownName + ` === "Bo"`)
				fixture.WantJS(t, p, shownRows, "19,2,new")
				fixture.ChooseInConflict(p, "phones", choice)
				fixture.WaitConflicts(p, "")
				fixture.SaveEdit(t, p, "accepted")
				s.WantStored(func(c *fixture.Contact) {
					theirs(c)
					if choice == "mine" {
						c.Phones = []fixture.ContactPhone{{Number: "19"}, {Number: "2"}}
					}
				})
			}
		}

		// The list is empty now, and has no control left.
		s.Start(p, "/live")
		fixture.Retype(p, ".phone", "19")
		s.PushChange(p, func(c *fixture.Contact) { c.Phones = nil })
		fixture.WantJS(t, p, `[`+shownRows+`, `+fixture.ShownConflicts+`]`, "19,2,new,phones=")
		fixture.ChooseInConflict(p, "phones", "saved")
		p.WaitFor(shownRows + ` === "new"`)
		fixture.WaitConflicts(p, "")
	})
}

package forms_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestE2_ConflictOfAFieldThatAnEntryAddsOrUnlocksCanBeResolved(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		theirs := func(c *fixture.Contact) { c.Editor, c.Desk = "Ed", "De" }
		for _, path := range []string{"/plain", "/live"} {
			for _, choice := range []string{"mine", "saved"} {
				s.Start(p, path)
				p.Click("#f-more")
				p.WaitFor(`edit.desk`)
				fixture.Retype(p, "#f-editor", "Me")
				fixture.Retype(p, "#f-desk", "Mine")
				s.PushChange(p, theirs)
				fixture.SaveEdit(t, p, "refused")
				fixture.WaitConflicts(p, "editor=Ed,desk=De")
				s.PushChange(p, nameIs("Bo"))
				fixture.ChooseInConflict(p, "editor", choice)
				fixture.ChooseInConflict(p, "desk", choice)
				fixture.SaveEdit(t, p, "accepted")
				s.WantStored(func(c *fixture.Contact) {
					theirs(c)
					c.Name, c.More = "Bo", true
					if choice == "mine" {
						c.Editor, c.Desk = "Me", "Mine"
					}
				})
			}
		}
	})
}

func TestE3_ValueThatIsChangedBackOutlastsTheRenderingOfItsSave(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		const showsSave = `document.querySelector("#f-name").defaultValue === "Anna"`
		s.Start(p, "/live")
		p.Eval(`holdPushes()`, nil)
		stored, answer := s.HoldAnswers()
		p.Type("#f-name", "a\r")
		stored()
		p.Keys("\b\t")
		p.Eval(`releasePushes()`, nil)
		p.WaitFor(showsSave)
		answer()
		fixture.WantOutcomes(t, p, "accepted")
		s.InterceptWith(nil)
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(nameIs("Ann"))
		fixture.WantJS(t, p, `conflictsSeen`, "")

		s.Start(p, "/plain")
		s.LoseAnswers(true)
		p.Type("#f-name", "a")
		fixture.SaveEdit(t, p, "unknown")
		s.InterceptWith(nil)
		p.Type("#f-name", "\b")
		fixture.SaveEdit(t, p, "refused") // it says that the first submit may be stored
		p.WaitFor(showsSave)
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(nameIs("Ann"))
		fixture.WantJS(t, p, `conflictsSeen`, "")
	})
}

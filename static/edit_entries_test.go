package static_test

import "testing"

func TestE2_ConflictOfAFieldThatAnEntryAddsOrUnlocksCanBeResolved(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		theirs := func(c *contact) { c.Editor, c.Desk = "Ed", "De" }
		for _, path := range []string{"/plain", "/live"} {
			for _, choice := range []string{"mine", "saved"} {
				s.start(p, path)
				p.Click("#f-more")
				p.WaitFor(`edit.desk`)
				retype(p, "#f-editor", "Me")
				retype(p, "#f-desk", "Mine")
				s.pushChange(p, theirs)
				saveEdit(t, p, "refused")
				waitConflicts(p, "editor=Ed,desk=De")
				s.pushChange(p, nameIs("Bo"))
				chooseInConflict(p, "editor", choice)
				chooseInConflict(p, "desk", choice)
				saveEdit(t, p, "accepted")
				s.wantStored(func(c *contact) {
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
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		const showsSave = `document.querySelector("#f-name").defaultValue === "Anna"`
		s.start(p, "/live")
		p.Eval(`holdPushes()`, nil)
		stored, answer := s.holdAnswers()
		p.Type("#f-name", "a\r")
		stored()
		p.Keys("\b\t")
		p.Eval(`releasePushes()`, nil)
		p.WaitFor(showsSave)
		answer()
		wantOutcomes(t, p, "accepted")
		s.interceptWith(nil)
		saveEdit(t, p, "accepted")
		s.wantStored(nameIs("Ann"))
		wantJS(t, p, `conflictsSeen`, "")

		s.start(p, "/plain")
		s.loseAnswers(true)
		p.Type("#f-name", "a")
		saveEdit(t, p, "unknown")
		s.interceptWith(nil)
		p.Type("#f-name", "\b")
		saveEdit(t, p, "refused") // it says that the first submit may be stored
		p.WaitFor(showsSave)
		saveEdit(t, p, "accepted")
		s.wantStored(nameIs("Ann"))
		wantJS(t, p, `conflictsSeen`, "")
	})
}

package static_test

import "testing"

func TestE2_RowWithAnEntryStaysAndConflictsIfAnotherPersonRemovesIt(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		theirs := func(c *contact) { c.Name, c.Phones = "Bo", []contactPhone{{"2"}} }
		for _, path := range []string{"/live", "/plain"} {
			for _, choice := range []string{"mine", "saved"} {
				s.start(p, path)
				retype(p, ".phone", "19")
				s.pushChange(p, theirs)
				if path == "/live" {
					wantJS(t, p, `[`+shownRows+`, `+shownConflicts+`, document.activeElement.value]`, "19,2,new,phones=2,19")
				}
				saveEdit(t, p, "refused")
				waitConflicts(p, "phones=2")
				p.WaitFor(shownName + ` === "Bo"`)
				wantJS(t, p, shownRows, "19,2,new")
				chooseInConflict(p, "phones", choice)
				waitConflicts(p, "")
				saveEdit(t, p, "accepted")
				s.wantStored(func(c *contact) {
					theirs(c)
					if choice == "mine" {
						c.Phones = []contactPhone{{"19"}, {"2"}}
					}
				})
			}
		}

		// The list is empty now, and has no control left.
		s.start(p, "/live")
		retype(p, ".phone", "19")
		s.pushChange(p, func(c *contact) { c.Phones = nil })
		wantJS(t, p, `[`+shownRows+`, `+shownConflicts+`]`, "19,2,new,phones=")
		chooseInConflict(p, "phones", "saved")
		p.WaitFor(shownRows + ` === "new"`)
		waitConflicts(p, "")
	})
}

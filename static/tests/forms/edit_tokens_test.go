package forms_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestE1_ValueThatAWidgetRewritesWhenItStartsIsNoChange(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		start := func(path string) {
			s.Start(p, path)
			p.Eval(`void Lockstep.watch("#picker", button => {
				const input = button.previousElementSibling
				input.value = input.value.toUpperCase()
				button.onclick = () => input.value += "!"
			})`, nil)
			p.WaitFor(`edit.color.value === "RED"`)
		}
		green := func(c *fixture.Contact) { c.Color = "green" }
		for _, path := range []string{"/live", "/plain"} {
			start(path)
			fixture.Retype(p, "#f-name", "Mine")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(nameIs("Mine"))

			start(path)
			s.PushChange(p, green)
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(green)
		}

		start("/live")
		p.Click("#f-name")
		s.PushChange(p, green)
		p.Click("#picker")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Color = "GREEN!" })

		// A script can set a value later, before the user has used the form.
		start("/live")
		p.Eval(`edit.color.value = "blue"`, nil)
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Color = "blue" })
	})
}

func TestE2_ConflictAboutTheValueOfAScriptCanBeResolved(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		p.Eval(`holdPushes(); edit.color.value = "grey"`, nil)
		p.Eval(`edit.color.value = "blue"`, nil)
		s.Change(func(c *fixture.Contact) { c.Color = "green" })
		fixture.SaveEdit(t, p, "refused")
		fixture.WaitConflicts(p, "color=green")
		fixture.ChooseInConflict(p, "color", "mine")
		p.Eval(`releasePushes()`, nil)
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Color = "blue" })
	})
}

func TestE1_FieldThatAnAnswerLocksOrUnlocksCanBeSent(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		// chooseRole has the form rendered again for a role.
		chooseRole := func(role string, isLocked string) {
			p.Eval(`edit.elements.role.value = "`+role+`"; edit.elements.role.dataset.lsRerender = ""
				edit.elements.role.dispatchEvent(new Event("change", {bubbles: true}))`, nil)
			p.WaitFor(`edit.mailed.disabled === ` + isLocked)
		}
		for _, path := range []string{"/plain", "/live"} {
			s.Start(p, path)
			s.Change(func(c *fixture.Contact) { c.Mailed = true })
			s.Load(p, path)
			chooseRole("o", "true")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(func(c *fixture.Contact) { c.Role, c.Mailed = "o", true })

			s.Load(p, path)
			chooseRole("w", "false")
			p.Click("#f-mailed")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(func(c *fixture.Contact) { c.Role = "w" })
		}

		// The answer has newer values for the fields that were locked.
		s.Change(func(c *fixture.Contact) { c.Role = "o" })
		s.Load(p, "/plain")
		s.Change(func(c *fixture.Contact) { c.Mailed, c.Editor = true, "Bo" })
		chooseRole("w", "false")
		fixture.WantJS(t, p, `edit.mailed.checked`, "true")
		p.Click("#f-mailed")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Role, c.Editor = "w", "Bo" })
		fixture.WantJS(t, p, `conflictsSeen`, "")
	})
}

func TestE2_KeptRadioButtonStaysChosenWithoutAnUpdate(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		p.Eval(`holdPushes()`, nil)
		p.Click("#f-medium")
		s.Change(func(c *fixture.Contact) { c.Plan = "l" })
		fixture.SaveEdit(t, p, "refused")
		fixture.WaitConflicts(p, "plan=A large plan")
		fixture.ChooseInConflict(p, "plan", "mine")
		p.Eval(`releasePushes()`, nil)
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Plan = "m" })
	})
}

func TestE2_ChoiceIsAboutTheValueThatTheConflictShows(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/plain")
		fixture.Retype(p, "#f-code", "cd")
		fixture.SaveEdit(t, p, "refused")
		fixture.WaitConflicts(p, "code=AB")
		s.Change(func(c *fixture.Contact) { c.Code = "xy" })
		arrived, release := s.HoldFirst(func(r *http.Request) bool { return r.Header.Get("Lockstep-Background") != "" })
		fixture.SaveEdit(t, p, "refused")
		arrived()
		p.Eval(`edit.querySelector("[data-ls-choice=mine]")?.click()`, nil)
		fixture.SaveEdit(t, p, "refused")
		release()
		fixture.WaitConflicts(p, "code=XY")
		s.WantStored(func(c *fixture.Contact) { c.Code = "xy" })
	})
}

func TestE5_SubmitAfterAChoiceIsNoRepeat(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, isStored := range []bool{true, false} {
			s.Start(p, "/live")
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if !fixture.IsSubmit(r) {
					next.ServeHTTP(w, r)
					return
				}
				if isStored {
					next.ServeHTTP(httptest.NewRecorder(), r)
				}
				w.WriteHeader(http.StatusBadGateway)
			})
			fixture.Retype(p, "#f-name", "Mine")
			fixture.SaveEdit(t, p, "unknown")
			s.InterceptWith(nil)
			s.AwaitPush(p)
			fixture.Retype(p, "#f-name", "Min")
			s.PushChange(p, nameIs("Bo"))
			p.Keys("e")
			fixture.WaitConflicts(p, "name=Bo")
			fixture.ChooseInConflict(p, "name", "mine")
			if isStored {
				fixture.SaveEdit(t, p, "refused") // it says that the first submit was stored
			}
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(nameIs("Mine"))
		}
	})
}

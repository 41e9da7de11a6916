package static_test

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestE1_ValueThatAWidgetRewritesWhenItStartsIsNoChange(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		start := func(path string) {
			s.start(p, path)
			p.Eval(`void Lockstep.watch("#picker", button => {
				const input = button.previousElementSibling
				input.value = input.value.toUpperCase()
				button.onclick = () => input.value += "!"
			})`, nil)
			p.WaitFor(`edit.color.value === "RED"`)
		}
		green := func(c *contact) { c.Color = "green" }
		for _, path := range []string{"/live", "/plain"} {
			start(path)
			retype(p, "#f-name", "Mine")
			saveEdit(t, p, "accepted")
			s.wantStored(nameIs("Mine"))

			start(path)
			s.pushChange(p, green)
			saveEdit(t, p, "accepted")
			s.wantStored(green)
		}

		start("/live")
		p.Click("#f-name")
		s.pushChange(p, green)
		p.Click("#picker")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Color = "GREEN!" })

		// A script can set a value later, before the user has used the form.
		start("/live")
		p.Eval(`edit.color.value = "blue"`, nil)
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Color = "blue" })
	})
}

func TestE2_ConflictAboutTheValueOfAScriptCanBeResolved(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live")
		p.Eval(`holdPushes(); edit.color.value = "grey"`, nil)
		p.Eval(`edit.color.value = "blue"`, nil)
		s.change(func(c *contact) { c.Color = "green" })
		saveEdit(t, p, "refused")
		waitConflicts(p, "color=green")
		chooseInConflict(p, "color", "mine")
		p.Eval(`releasePushes()`, nil)
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Color = "blue" })
	})
}

func TestE1_FieldThatAnAnswerLocksOrUnlocksCanBeSent(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		// chooseRole has the form rendered again for a role.
		chooseRole := func(role string, isLocked string) {
			p.Eval(`edit.elements.role.value = "`+role+`"; edit.elements.role.dataset.lsRerender = ""
				edit.elements.role.dispatchEvent(new Event("change", {bubbles: true}))`, nil)
			p.WaitFor(`edit.mailed.disabled === ` + isLocked)
		}
		for _, path := range []string{"/plain", "/live"} {
			s.start(p, path)
			s.change(func(c *contact) { c.Mailed = true })
			s.load(p, path)
			chooseRole("o", "true")
			saveEdit(t, p, "accepted")
			s.wantStored(func(c *contact) { c.Role, c.Mailed = "o", true })

			s.load(p, path)
			chooseRole("w", "false")
			p.Click("#f-mailed")
			saveEdit(t, p, "accepted")
			s.wantStored(func(c *contact) { c.Role = "w" })
		}

		// The answer has newer values for the fields that were locked.
		s.change(func(c *contact) { c.Role = "o" })
		s.load(p, "/plain")
		s.change(func(c *contact) { c.Mailed, c.Editor = true, "Bo" })
		chooseRole("w", "false")
		wantJS(t, p, `edit.mailed.checked`, "true")
		p.Click("#f-mailed")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Role, c.Editor = "w", "Bo" })
		wantJS(t, p, `conflictsSeen`, "")
	})
}

func TestE2_KeptRadioButtonStaysChosenWithoutAnUpdate(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live")
		p.Eval(`holdPushes()`, nil)
		p.Click("#f-medium")
		s.change(func(c *contact) { c.Plan = "l" })
		saveEdit(t, p, "refused")
		waitConflicts(p, "plan=A large plan")
		chooseInConflict(p, "plan", "mine")
		p.Eval(`releasePushes()`, nil)
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Plan = "m" })
	})
}

func TestE2_ChoiceIsAboutTheValueThatTheConflictShows(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/plain")
		retype(p, "#f-code", "cd")
		saveEdit(t, p, "refused")
		waitConflicts(p, "code=AB")
		s.change(func(c *contact) { c.Code = "xy" })
		arrived, release := s.holdFirst(func(r *http.Request) bool { return r.Header.Get("Lockstep-Background") != "" })
		saveEdit(t, p, "refused")
		arrived()
		p.Eval(`edit.querySelector("[data-ls-choice=mine]")?.click()`, nil)
		saveEdit(t, p, "refused")
		release()
		waitConflicts(p, "code=XY")
		s.wantStored(func(c *contact) { c.Code = "xy" })
	})
}

func TestE5_SubmitAfterAChoiceIsNoRepeat(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, isStored := range []bool{true, false} {
			s.start(p, "/live")
			s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if !isSubmit(r) {
					next.ServeHTTP(w, r)
					return
				}
				if isStored {
					next.ServeHTTP(httptest.NewRecorder(), r)
				}
				w.WriteHeader(http.StatusBadGateway)
			})
			retype(p, "#f-name", "Mine")
			saveEdit(t, p, "unknown")
			s.interceptWith(nil)
			s.awaitPush(p)
			retype(p, "#f-name", "Min")
			s.pushChange(p, nameIs("Bo"))
			p.Keys("e")
			waitConflicts(p, "name=Bo")
			chooseInConflict(p, "name", "mine")
			if isStored {
				saveEdit(t, p, "refused") // it says that the first submit was stored
			}
			saveEdit(t, p, "accepted")
			s.wantStored(nameIs("Mine"))
		}
	})
}

package static_test

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// withEditSite runs a test with one window for all of its cases. With LOCKSTEP_TEST_FULL=1 it also runs without data-ls-merge.
func withEditSite(t *testing.T, test func(t *testing.T, s editSite, p window)) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		p.BeforeEveryPage("{" + editProbes + "}")
		test(t, newEditSite(t, true), p)
		if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
			test(t, newEditSite(t, false), p)
		}
	})
}

const (
	shownName   = `document.querySelector("#f-name").value`
	wrongFields = `[...edit.querySelectorAll("[data-ls-error]:not(:empty)")].map(e => e.dataset.lsError).join()`
	shownRows   = `[...edit.querySelectorAll(".phone,.tag")].map(e => e.value).join()`
	autosave    = `addEventListener("input", () => edit.requestSubmit())`
)

func nameIs(name string) func(*contact) { return func(c *contact) { c.Name = name } }

func TestE3_ConflictAppearsWhenItArisesAndStaysUntilAChoice(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live")
		retype(p, "#f-name", "Mine")
		s.pushChange(p, nameIs("<b>Bo</b>"))
		wantJS(t, p, shownConflicts, "name=<b>Bo</b>")
		wantJS(t, p, `[document.activeElement.id, `+shownName+`]`, "f-name,Mine")
		wantJS(t, p, `edit.querySelector("[data-ls-conflict] [role=alert]").textContent`, "Name: Someone else has saved: <b>Bo</b>")

		// An update keeps the focus on a button, and announces only a new value.
		p.Keys("\t")
		s.pushChange(p, func(c *contact) { c.Email = "ann@new" })
		s.pushChange(p, nameIs("Cy"))
		wantJS(t, p, `[document.activeElement.textContent, ...conflictsSeen]`, "Keep mine,<b>Bo</b>,Cy")

		for range 2 {
			saveEdit(t, p, "refused")
			wantJS(t, p, `[`+shownConflicts+`, `+wrongFields+`, `+shownName+`]`, "name=Cy,name,Mine")
		}
		p.Keys("\t\r")
		wantJS(t, p, `[`+shownConflicts+`, `+wrongFields+`, document.activeElement.id]`, ",,f-name")

		// The choice was about Cy.
		s.pushChange(p, nameIs("Di"))
		wantJS(t, p, shownConflicts, "name=Di")
		chooseInConflict(p, "name", "mine")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Name, c.Email = "Mine", "ann@new" })
		wantJS(t, p, shownConflicts, "")
	})
}

func TestE2_ConflictEndsWithTheSavedValueAnEqualEntryOrAReset(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, end := range []func(){
			func() { chooseInConflict(p, "name", "saved") },
			func() { retype(p, "#f-name", "Bo") },
			func() { p.Click("#undo") },
		} {
			s.start(p, "/live")
			retype(p, "#f-name", "Mine")
			s.pushChange(p, nameIs("Bo"))
			waitConflicts(p, "name=Bo")
			end()
			waitConflicts(p, "")
			p.Type("#f-name", "b")
			saveEdit(t, p, "accepted")
			s.wantStored(nameIs("Bob"))
		}
	})
}

func TestE2_ConflictPutsEachKindOfValueIntoWords(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live")
		retype(p, "#f-name", "Mine")
		p.Type("#f-role", "W")
		p.Click("#f-medium")
		p.Click("#picker")
		p.Eval(`edit.color.value = "blue"`, nil)
		retype(p, ".phone", "9")
		theirs := func(c *contact) {
			c.Name, c.Role, c.Plan, c.Color, c.Phones = "", "o", "l", "green", []contactPhone{{"1"}, {"2"}, {"3"}}
		}
		s.pushChange(p, theirs)
		wantJS(t, p, shownConflicts, "name=,role=Owner,plan=A large plan,color=green,phones=1; 2; 3")
		wantJS(t, p, `edit.querySelector("[role=alert]").textContent`, "Name: Someone else has saved: (empty)")
		for _, field := range []string{"name", "role", "plan", "color", "phones"} {
			chooseInConflict(p, field, "saved")
		}
		waitConflicts(p, "")
		wantJS(t, p, `[`+shownName+`, edit.elements.role.value, edit.plan.value, edit.color.value, `+shownRows+`]`, ",o,l,green,1,2,3,new")

		p.Click("#f-active")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { theirs(c); c.Active = true })
	})
}

func TestE2_WidgetsHaveConflictsAndShowTheChosenValue(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, path := range []string{"/live", "/plain"} {
			s.start(p, path)
			p.Eval(`Lockstep.watch("#picker", button => {
				const input = button.previousElementSibling
				button.textContent = input.value
				button.onclick = () => button.textContent = input.value = "blue"
			})
			customElements.define("nick-field", class extends HTMLElement {
				static formAssociated = true
				static observedAttributes = ["value"]
				#internals = this.attachInternals()
				#value
				#isDirty = false
				get value() { return this.#value }
				set value(value) { this.#isDirty = true; this.#internals.setFormValue(this.#value = value) }
				attributeChangedCallback(_, old, value) { if (!this.#isDirty) this.#internals.setFormValue(this.#value = value) }
			})`, nil)
			p.Click("#picker")
			p.Eval(`{ const nick = document.querySelector("nick-field"); nick.click(); nick.value = "Annie" }`, nil)
			s.pushChange(p, func(c *contact) { c.Color, c.Nick = "green", "Nan" })
			saveEdit(t, p, "refused")
			waitConflicts(p, "color=green,nick=Nan")
			chooseInConflict(p, "color", "saved")
			chooseInConflict(p, "nick", "saved")
			p.WaitText("#picker", "green")
			wantJS(t, p, `[`+shownConflicts+`, document.querySelector("nick-field").value]`, ",Nan")
			p.Click("#picker")
			saveEdit(t, p, "accepted")
			s.wantStored(func(c *contact) { c.Color, c.Nick = "blue", "Nan" })
		}
	})
}

func TestE2_FocusedFieldHasTheBaseOfTheValueThatItShows(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live")
		p.Type("#f-name", "")
		s.pushChange(p, nameIs("Bo"))
		wantJS(t, p, `[`+shownConflicts+`, `+shownName+`]`, ",Ann")
		p.Keys("a")
		wantJS(t, p, shownConflicts, "name=Bo")
		saveEdit(t, p, "refused")

		// It shows the new value when the user has left it.
		s.start(p, "/live")
		p.Type("#f-name", "")
		s.pushChange(p, nameIs("Bo"))
		p.Type("#f-email", "er")
		p.Type("#f-name", "b")
		s.pushChange(p, func(c *contact) { c.Role = "w" })
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Name, c.Email, c.Role = "Bob", "ann@older", "w" })
	})
}

func TestE2_RefusalShowsTheConflictWithoutAnUpdate(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, path := range []string{"/plain", "/bare", "/live"} {
			s.start(p, path)
			p.Eval(`holdPushes()`, nil)
			retype(p, "#f-name", "Mine")
			retype(p, "#f-email", "my@mail")
			s.change(func(c *contact) { c.Name, c.Email, c.Role = "Bo", "bo@mail", "o" })
			for range 2 {
				saveEdit(t, p, "refused")
				waitConflicts(p, "name=Bo,email=bo@mail")
				wantJS(t, p, `edit.querySelectorAll("[data-ls-conflict] input").length`, "0")
			}
			chooseInConflict(p, "name", "mine")
			chooseInConflict(p, "email", "saved")
			p.Eval(`releasePushes()`, nil)
			saveEdit(t, p, "accepted")
			s.wantStored(func(c *contact) { c.Name, c.Email, c.Role = "Mine", "bo@mail", "o" })
		}
	})
}

func TestE2_FieldWithATransformedValueCanBeSaved(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, path := range []string{"/plain", "/live"} {
			s.start(p, path)
			retype(p, "#f-code", "cd")
			saveEdit(t, p, "refused")
			waitConflicts(p, "code=AB")
			chooseInConflict(p, "code", "mine")
			saveEdit(t, p, "accepted")
			s.wantStored(func(c *contact) { c.Code = "cd" })
		}
	})
}

func TestE2_BaseOutlastsARefusalForAnotherField(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live")
		retype(p, "#f-name", "Mine")
		retype(p, "#f-email", "bad")
		saveEdit(t, p, "refused")
		s.pushChange(p, func(c *contact) { c.Role = "o" })
		s.pushChange(p, nameIs("Bo"))
		wantJS(t, p, shownConflicts, "name=Bo")
		retype(p, "#f-email", "ann@old")
		p.Type("#f-role", "W")
		saveEdit(t, p, "refused")
		wantJS(t, p, wrongFields, "name")
		chooseInConflict(p, "name", "mine")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Name, c.Role = "Mine", "w" })
	})
}

func TestE2_FormWithTheUsersRowsKeepsItsBases(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		theirs := func(c *contact) { c.Name, c.Email, c.Phones = "Bo", "bo@mail", []contactPhone{{"0"}, {"1"}, {"2"}} }
		for _, path := range []string{"/live", "/plain"} {
			for _, choice := range []string{"mine", "saved"} {
				s.start(p, path)
				retype(p, "#f-name", "Mine")
				p.Click("p:nth-of-type(2) > .remove")
				p.WaitFor(shownRows + ` === "1,new"`)
				p.Click("#add-tag")
				p.WaitFor(shownRows + ` === "1,new,"`)
				p.Type(".tag + .tag", "vip")
				s.pushChange(p, theirs)
				if path == "/live" {
					waitConflicts(p, "name=Bo,phones=0; 1; 2")
				}
				saveEdit(t, p, "refused")
				waitConflicts(p, "name=Bo,phones=0; 1; 2")
				chooseInConflict(p, "phones", choice)
				waitConflicts(p, "name=Bo")
				chooseInConflict(p, "name", choice)
				saveEdit(t, p, "accepted")
				s.wantStored(func(c *contact) {
					theirs(c)
					c.Tags = append(c.Tags, contactTag{"vip"})
					if choice == "mine" {
						c.Name, c.Phones = "Mine", []contactPhone{{"1"}}
					}
				})
			}
		}
	})
}

func TestE2_RestoredEntryKeepsItsBase(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		// check leaves the page with two entries, of which another person changes one meanwhile.
		check := func(path string, leave, comeBack func()) {
			t.Helper()
			s.start(p, path)
			retype(p, "#f-name", "Mine")
			retype(p, "#f-email", "my@mail")
			leave()
			p.WaitFor(`document.title === "/other"`)
			s.change(nameIs("Bo"))
			comeBack()
			p.WaitFor(`document.querySelector("#f-name")?.value === "Mine"`)
			waitConflicts(p, "name=Bo")
			p.Eval(`outcomes.length = 0`, nil)
			saveEdit(t, p, "refused")
			chooseInConflict(p, "name", "saved")
			saveEdit(t, p, "accepted")
			s.wantStored(func(c *contact) { c.Name, c.Email = "Bo", "my@mail" })
		}
		back := func() { p.Eval(goBack, nil) }
		check("/plain", func() { p.Click("#away") }, back)

		// Chromium restores the fields itself, and Firefox does not on these pages. The listener keeps the page out of its cache.
		if _, isChromium := p.(*chromiumtest.Page); isChromium {
			// The name of the form's first field keeps Chromium from restoring a changed record. Other browsers need not heed it.
			check("/live?restores", func() {
				p.Eval(`addEventListener("unload", () => {}); void setTimeout(() => location.assign("/other"))`, nil)
			}, back)
		}

		signIn := func() {
			s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if isSubmit(r) {
					http.Redirect(w, r, "/other", http.StatusSeeOther)
					return
				}
				next.ServeHTTP(w, r)
			})
			p.Click("#save")
		}
		check("/plain", signIn, func() { s.interceptWith(nil); s.load(p, "/plain") })
	})
}

func TestE3_AutosaveIsNoConflict(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, order := range []string{"push first", "answer first", "no push"} {
			// The second text ends with the value that the page was rendered with.
			for keys, want := range map[string]string{"a b": "Anna b", "ab\b\b": "Ann"} {
				path := "/live"
				if order == "no push" {
					path = "/plain"
				}
				s.start(p, path)
				p.Eval(autosave, nil)
				if order == "answer first" {
					p.Eval(`holdPushes()`, nil)
				}
				stored, answer := s.holdAnswers()
				// The second and third submits wait in the queue, and the user types the last key after an answer.
				p.Type("#f-name", keys[:len(keys)-1])
				for i := range keys {
					stored()
					if order == "push first" {
						s.awaitPush(p)
					}
					if i == 1 {
						p.Keys(keys[len(keys)-1:])
					}
					answer()
				}
				p.Eval(`releasePushes()`, nil)
				p.WaitFor(`!edit.ariaBusy`)
				s.wantStored(nameIs(want))
				wantJS(t, p, `[...new Set(outcomes), `+shownName+`, ...conflictsSeen]`, "accepted,"+want)

				s.interceptWith(nil)
				p.Eval(`outcomes.length = 0`, nil)
				p.Keys("!")
				wantOutcomes(t, p, "accepted")
				s.wantStored(nameIs(want + "!"))
			}
		}
	})
}

func TestE3_ValueThatIsChangedBackDuringASaveIsAChange(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, path := range []string{"/live", "/plain"} {
			s.start(p, path)
			p.Eval(`holdPushes()`, nil)
			stored, answer := s.holdAnswers()
			p.Type("#f-name", "a\r")
			stored()
			p.Keys("\b")
			answer()
			p.Eval(`releasePushes()`, nil)
			wantOutcomes(t, p, "accepted")
			s.interceptWith(nil)
			p.Keys("\r")
			wantOutcomes(t, p, "accepted")
			s.wantStored(nameIs("Ann"))
			wantJS(t, p, `conflictsSeen`, "")
		}
	})
}

func TestE5_RepeatOfAnEditHasTheSameDataAndIsNoConflict(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, button := range []string{"[data-ls-resend]", "#save"} {
			s.start(p, "/live")
			commits := s.card().Commits
			bodies, isLost := map[string]bool{}, true
			s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if !isSubmit(r) {
					next.ServeHTTP(w, r)
					return
				}
				body, err := io.ReadAll(r.Body)
				if err != nil {
					t.Error(err)
				}
				r.Body = io.NopCloser(bytes.NewReader(body))
				recorded := httptest.NewRecorder()
				next.ServeHTTP(recorded, r)
				s.set(func() {
					bodies[string(body)] = true
					if isLost {
						recorded.Code = http.StatusBadGateway
					}
				})
				replay(w, recorded)
			})
			retype(p, "#f-name", "Mine")
			saveEdit(t, p, "unknown")
			s.awaitPush(p)
			s.set(func() { isLost = false })
			if button != "#save" {
				p.Type("#f-name", "!")
			}
			p.Click(button)
			wantOutcomes(t, p, "accepted")
			s.set(func() {
				if len(bodies) != 1 {
					t.Errorf("%s: the requests had %d different bodies", button, len(bodies))
				}
			})
			if got := s.card().Commits - commits; got != 1 {
				t.Errorf("%s: %d commits", button, got)
			}
			retype(p, "#f-name", "Later")
			saveEdit(t, p, "accepted")
			s.wantStored(nameIs("Later"))
			wantJS(t, p, `conflictsSeen`, "")
		}

		// The commit of the first click arrives before the second.
		s.start(p, "/live")
		stored, answer := s.holdAnswers()
		s.takePosts()
		retype(p, "#f-name", "Mine")
		p.Click("#save")
		stored()
		s.awaitPush(p)
		p.Click("#save")
		answer()
		wantOutcomes(t, p, "accepted")
		wantJS(t, p, `[edit.ariaBusy, ...conflictsSeen]`, "")
		if posts := s.takePosts(); posts != "/live" {
			t.Errorf("a double click has sent %q", posts)
		}
	})
}

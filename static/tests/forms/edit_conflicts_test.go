package forms_test

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// withEditSite runs a test with one window for all of its cases. With LOCKSTEP_TEST_FULL=1 it also runs without data-ls-merge.
func withEditSite(t *testing.T, test func(t *testing.T, s fixture.EditSite, p fixture.Window)) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage("{" + fixture.EditProbes + "}")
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

func nameIs(name string) func(*fixture.Contact) { return func(c *fixture.Contact) { c.Name = name } }

func TestE3_ConflictAppearsWhenItArisesAndStaysUntilAChoice(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		fixture.Retype(p, "#f-name", "Mine")
		s.PushChange(p, nameIs("<b>Bo</b>"))
		fixture.WantJS(t, p, fixture.ShownConflicts, "name=<b>Bo</b>")
		fixture.WantJS(t, p, `[document.activeElement.id, `+shownName+`]`, "f-name,Mine")
		fixture.WantJS(t, p, `edit.querySelector("[data-ls-conflict] [role=alert]").textContent`, "Name: Someone else has saved: <b>Bo</b>")

		// An update keeps the focus on a button, and announces only a new value.
		p.Keys("\t")
		s.PushChange(p, func(c *fixture.Contact) { c.Email = "ann@new" })
		s.PushChange(p, nameIs("Cy"))
		fixture.WantJS(t, p, `[document.activeElement.textContent, ...conflictsSeen]`, "Keep mine,<b>Bo</b>,Cy")

		for range 2 {
			fixture.SaveEdit(t, p, "refused")
			fixture.WantJS(t, p, `[`+fixture.ShownConflicts+`, `+wrongFields+`, `+shownName+`]`, "name=Cy,name,Mine")
		}
		p.Keys("\t\r")
		fixture.WantJS(t, p, `[`+fixture.ShownConflicts+`, `+wrongFields+`, document.activeElement.id]`, ",,f-name")

		// The choice was about Cy.
		s.PushChange(p, nameIs("Di"))
		fixture.WantJS(t, p, fixture.ShownConflicts, "name=Di")
		fixture.ChooseInConflict(p, "name", "mine")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Name, c.Email = "Mine", "ann@new" })
		fixture.WantJS(t, p, fixture.ShownConflicts, "")
	})
}

func TestE2_ConflictEndsWithTheSavedValueAnEqualEntryOrAReset(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, end := range []func(){
			func() { fixture.ChooseInConflict(p, "name", "saved") },
			func() { fixture.Retype(p, "#f-name", "Bo") },
			func() { p.Click("#undo") },
		} {
			s.Start(p, "/live")
			fixture.Retype(p, "#f-name", "Mine")
			s.PushChange(p, nameIs("Bo"))
			fixture.WaitConflicts(p, "name=Bo")
			end()
			fixture.WaitConflicts(p, "")
			p.Type("#f-name", "b")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(nameIs("Bob"))
		}
	})
}

func TestE2_ConflictPutsEachKindOfValueIntoWords(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		fixture.Retype(p, "#f-name", "Mine")
		p.Type("#f-role", "W")
		p.Click("#f-medium")
		p.Click("#picker")
		p.Eval(`edit.color.value = "blue"`, nil)
		fixture.Retype(p, ".phone", "9")
		theirs := func(c *fixture.Contact) {
			c.Name, c.Role, c.Plan, c.Color, c.Phones = "", "o", "l", "green", []fixture.ContactPhone{{Number: "1"}, {Number: "2"}, {Number: "3"}}
		}
		s.PushChange(p, theirs)
		fixture.WantJS(t, p, fixture.ShownConflicts, "name=,role=Owner,plan=A large plan,color=green,phones=1; 2; 3")
		fixture.WantJS(t, p, `edit.querySelector("[role=alert]").textContent`, "Name: Someone else has saved: (empty)")
		for _, field := range []string{"name", "role", "plan", "color", "phones"} {
			fixture.ChooseInConflict(p, field, "saved")
		}
		fixture.WaitConflicts(p, "")
		fixture.WantJS(t, p, `[`+shownName+`, edit.elements.role.value, edit.plan.value, edit.color.value, `+shownRows+`]`, ",o,l,green,1,2,3,new")

		p.Click("#f-active")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { theirs(c); c.Active = true })
	})
}

func TestE2_WidgetsHaveConflictsAndShowTheChosenValue(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, path := range []string{"/live", "/plain"} {
			s.Start(p, path)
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
			s.PushChange(p, func(c *fixture.Contact) { c.Color, c.Nick = "green", "Nan" })
			fixture.SaveEdit(t, p, "refused")
			fixture.WaitConflicts(p, "color=green,nick=Nan")
			fixture.ChooseInConflict(p, "color", "saved")
			fixture.ChooseInConflict(p, "nick", "saved")
			p.WaitText("#picker", "green")
			fixture.WantJS(t, p, `[`+fixture.ShownConflicts+`, document.querySelector("nick-field").value]`, ",Nan")
			p.Click("#picker")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(func(c *fixture.Contact) { c.Color, c.Nick = "blue", "Nan" })
		}
	})
}

func TestE2_FocusedFieldHasTheBaseOfTheValueThatItShows(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		p.Type("#f-name", "")
		s.PushChange(p, nameIs("Bo"))
		fixture.WantJS(t, p, `[`+fixture.ShownConflicts+`, `+shownName+`]`, ",Ann")
		p.Keys("a")
		fixture.WantJS(t, p, fixture.ShownConflicts, "name=Bo")
		fixture.SaveEdit(t, p, "refused")

		// It shows the new value when the user has left it.
		s.Start(p, "/live")
		p.Type("#f-name", "")
		s.PushChange(p, nameIs("Bo"))
		p.Type("#f-email", "er")
		p.Type("#f-name", "b")
		s.PushChange(p, func(c *fixture.Contact) { c.Role = "w" })
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Name, c.Email, c.Role = "Bob", "ann@older", "w" })
	})
}

func TestE2_RefusalShowsTheConflictWithoutAnUpdate(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, path := range []string{"/plain", "/bare", "/live"} {
			s.Start(p, path)
			p.Eval(`holdPushes()`, nil)
			fixture.Retype(p, "#f-name", "Mine")
			fixture.Retype(p, "#f-email", "my@mail")
			s.Change(func(c *fixture.Contact) { c.Name, c.Email, c.Role = "Bo", "bo@mail", "o" })
			for range 2 {
				fixture.SaveEdit(t, p, "refused")
				fixture.WaitConflicts(p, "name=Bo,email=bo@mail")
				fixture.WantJS(t, p, `edit.querySelectorAll("[data-ls-conflict] input").length`, "0")
			}
			fixture.ChooseInConflict(p, "name", "mine")
			fixture.ChooseInConflict(p, "email", "saved")
			p.Eval(`releasePushes()`, nil)
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(func(c *fixture.Contact) { c.Name, c.Email, c.Role = "Mine", "bo@mail", "o" })
		}
	})
}

func TestE2_FieldWithATransformedValueCanBeSaved(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, path := range []string{"/plain", "/live"} {
			s.Start(p, path)
			fixture.Retype(p, "#f-code", "cd")
			fixture.SaveEdit(t, p, "refused")
			fixture.WaitConflicts(p, "code=AB")
			fixture.ChooseInConflict(p, "code", "mine")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(func(c *fixture.Contact) { c.Code = "cd" })
		}
	})
}

func TestE2_BaseOutlastsARefusalForAnotherField(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		fixture.Retype(p, "#f-name", "Mine")
		fixture.Retype(p, "#f-email", "bad")
		fixture.SaveEdit(t, p, "refused")
		s.PushChange(p, func(c *fixture.Contact) { c.Role = "o" })
		s.PushChange(p, nameIs("Bo"))
		fixture.WantJS(t, p, fixture.ShownConflicts, "name=Bo")
		fixture.Retype(p, "#f-email", "ann@old")
		p.Type("#f-role", "W")
		fixture.SaveEdit(t, p, "refused")
		fixture.WantJS(t, p, wrongFields, "name")
		fixture.ChooseInConflict(p, "name", "mine")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Name, c.Role = "Mine", "w" })
	})
}

func TestE2_FormWithTheUsersRowsKeepsItsBases(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		theirs := func(c *fixture.Contact) {
			c.Name, c.Email, c.Phones = "Bo", "bo@mail", []fixture.ContactPhone{{Number: "0"}, {Number: "1"}, {Number: "2"}}
		}
		for _, path := range []string{"/live", "/plain"} {
			for _, choice := range []string{"mine", "saved"} {
				s.Start(p, path)
				fixture.Retype(p, "#f-name", "Mine")
				p.Click("p:nth-of-type(2) > .remove")
				p.WaitFor(shownRows + ` === "1,new"`)
				p.Click("#add-tag")
				p.WaitFor(shownRows + ` === "1,new,"`)
				p.Type(".tag + .tag", "vip")
				s.PushChange(p, theirs)
				if path == "/live" {
					fixture.WaitConflicts(p, "name=Bo,phones=0; 1; 2")
				}
				fixture.SaveEdit(t, p, "refused")
				fixture.WaitConflicts(p, "name=Bo,phones=0; 1; 2")
				fixture.ChooseInConflict(p, "phones", choice)
				fixture.WaitConflicts(p, "name=Bo")
				fixture.ChooseInConflict(p, "name", choice)
				fixture.SaveEdit(t, p, "accepted")
				s.WantStored(func(c *fixture.Contact) {
					theirs(c)
					c.Tags = append(c.Tags, fixture.ContactTag{Text: "vip"})
					if choice == "mine" {
						c.Name, c.Phones = "Mine", []fixture.ContactPhone{{Number: "1"}}
					}
				})
			}
		}
	})
}

func TestE2_RestoredEntryKeepsItsBase(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		// check leaves the page with two entries, of which another person changes one meanwhile.
		check := func(path string, leave, comeBack func()) {
			t.Helper()
			s.Start(p, path)
			fixture.Retype(p, "#f-name", "Mine")
			fixture.Retype(p, "#f-email", "my@mail")
			leave()
			p.WaitFor(`document.title === "/other"`)
			s.Change(nameIs("Bo"))
			comeBack()
			p.WaitFor(`document.querySelector("#f-name")?.value === "Mine"`)
			fixture.WaitConflicts(p, "name=Bo")
			p.Eval(`outcomes.length = 0`, nil)
			fixture.SaveEdit(t, p, "refused")
			fixture.ChooseInConflict(p, "name", "saved")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(func(c *fixture.Contact) { c.Name, c.Email = "Bo", "my@mail" })
		}
		back := func() { p.Eval(fixture.GoBack, nil) }
		check("/plain", func() { p.Click("#away") }, back)

		// Chromium restores the fields itself, and Firefox does not on these pages. The listener keeps the page out of its cache.
		if _, isChromium := p.(*chromiumtest.Page); isChromium {
			// The name of the form's first field keeps Chromium from restoring a changed record. Other browsers need not heed it.
			check("/live?restores", func() {
				p.Eval(`addEventListener("unload", () => {}); void setTimeout(() => location.assign("/other"))`, nil)
			}, back)
		}

		signIn := func() {
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if fixture.IsSubmit(r) {
					http.Redirect(w, r, "/other", http.StatusSeeOther)
					return
				}
				next.ServeHTTP(w, r)
			})
			p.Click("#save")
		}
		check("/plain", signIn, func() { s.InterceptWith(nil); s.Load(p, "/plain") })
	})
}

func TestE3_AutosaveIsNoConflict(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, order := range []string{"push first", "answer first", "no push"} {
			// The second text ends with the value that the page was rendered with.
			for keys, want := range map[string]string{"a b": "Anna b", "ab\b\b": "Ann"} {
				path := "/live"
				if order == "no push" {
					path = "/plain"
				}
				s.Start(p, path)
				p.Eval(autosave, nil)
				if order == "answer first" {
					p.Eval(`holdPushes()`, nil)
				}
				stored, answer := s.HoldAnswers()
				// The second and third submits wait in the queue, and the user types the last key after an answer.
				p.Type("#f-name", keys[:len(keys)-1])
				for i := range keys {
					stored()
					if order == "push first" {
						s.AwaitPush(p)
					}
					if i == 1 {
						p.Keys(keys[len(keys)-1:])
					}
					answer()
				}
				p.Eval(`releasePushes()`, nil)
				p.WaitFor(`!edit.ariaBusy`)
				s.WantStored(nameIs(want))
				fixture.WantJS(t, p, `[...new Set(outcomes), `+shownName+`, ...conflictsSeen]`, "accepted,"+want)

				s.InterceptWith(nil)
				p.Eval(`outcomes.length = 0`, nil)
				p.Keys("!")
				fixture.WantOutcomes(t, p, "accepted")
				s.WantStored(nameIs(want + "!"))
			}
		}
	})
}

func TestE3_ValueThatIsChangedBackDuringASaveIsAChange(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, path := range []string{"/live", "/plain"} {
			s.Start(p, path)
			p.Eval(`holdPushes()`, nil)
			stored, answer := s.HoldAnswers()
			p.Type("#f-name", "a\r")
			stored()
			p.Keys("\b")
			answer()
			p.Eval(`releasePushes()`, nil)
			fixture.WantOutcomes(t, p, "accepted")
			s.InterceptWith(nil)
			p.Keys("\r")
			fixture.WantOutcomes(t, p, "accepted")
			s.WantStored(nameIs("Ann"))
			fixture.WantJS(t, p, `conflictsSeen`, "")
		}
	})
}

func TestE5_RepeatOfAnEditHasTheSameDataAndIsNoConflict(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, button := range []string{"[data-ls-resend]", "#save"} {
			s.Start(p, "/live")
			commits := s.Card().Commits
			bodies, isLost := map[string]bool{}, true
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if !fixture.IsSubmit(r) {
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
				s.Set(func() {
					bodies[string(body)] = true
					if isLost {
						recorded.Code = http.StatusBadGateway
					}
				})
				fixture.Replay(w, recorded)
			})
			fixture.Retype(p, "#f-name", "Mine")
			fixture.SaveEdit(t, p, "unknown")
			s.AwaitPush(p)
			s.Set(func() { isLost = false })
			if button != "#save" {
				p.Type("#f-name", "!")
			}
			p.Click(button)
			fixture.WantOutcomes(t, p, "accepted")
			s.Set(func() {
				if len(bodies) != 1 {
					t.Errorf("%s: the requests had %d different bodies", button, len(bodies))
				}
			})
			if got := s.Card().Commits - commits; got != 1 {
				t.Errorf("%s: %d commits", button, got)
			}
			fixture.Retype(p, "#f-name", "Later")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(nameIs("Later"))
			fixture.WantJS(t, p, `conflictsSeen`, "")
		}

		// The commit of the first click arrives before the second.
		s.Start(p, "/live")
		stored, answer := s.HoldAnswers()
		s.TakePosts()
		fixture.Retype(p, "#f-name", "Mine")
		p.Click("#save")
		stored()
		s.AwaitPush(p)
		p.Click("#save")
		answer()
		fixture.WantOutcomes(t, p, "accepted")
		fixture.WantJS(t, p, `[edit.ariaBusy, ...conflictsSeen]`, "")
		if posts := s.TakePosts(); posts != "/live" {
			t.Errorf("a double click has sent %q", posts)
		}
	})
}

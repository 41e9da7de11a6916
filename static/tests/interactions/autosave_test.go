package interactions_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

var autosavePages = []string{"/live/plain", "/live/edit?merge", "/still/edit", "/still/write?merge"}

func TestAutosaveKeepsCaretAndUndoAndSpeaksOnce(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		for _, page := range autosavePages {
			s.start(p, page)
			for _, id := range []string{"title", "body"} {
				insert(p, "#"+id, " one ") // the handler trims the title
				p.WaitText(savingStatus, "Saved")
				p.Eval(`document.activeElement.setSelectionRange(1, 1)`, nil)
				p.Keys("2")
				p.WaitText(savingStatus, "Saved")
				fixture.WantJS(t, p, `(e => [e.id, e.value.slice(1), e.selectionStart])(document.activeElement)`, id+",2 one ,2")
				for range 2 {
					p.Eval(`document.activeElement.value.length > 1 && document.execCommand("undo")`, nil)
					p.WaitText(savingStatus, "Saved")
				}
				fixture.WantJS(t, p, `document.activeElement.value.length`, "1")
			}
			s.await(func(pad memoPad) bool { return fmt.Sprint(pad.Memo) == fmt.Sprint(firstMemo()) })
			fixture.WantJS(t, p, `[...spoken, ...conflictsSeen, location.pathname === "/other", document.cookie]`, "Saved,false,")
			fixture.WantJS(t, p, fixture.AsksBeforeLeaving, "false")
		}
		p.Quiet()
	})
}

func TestAutosaveKeepsAnIncompleteNumber(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		s.start(p, "/live/edit")
		fixture.Retype(p, "#grams", "1")
		for _, key := range []string{".", "0", "5"} {
			p.Keys(key)
			p.WaitFor(`!document.querySelector("[data-ls-saving=saving]")`)
		}
		s.await(func(pad memoPad) bool { return pad.Memo.Grams == 1.05 })
	})
}

func TestAutosaveKeepsWhatIsEnteredDuringASlowSave(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		for _, page := range autosavePages {
			s.start(p, page)
			stored, answer := s.HoldAnswers()
			p.Eval(`holdPushes(); document.querySelector("#done").checked = true`, nil)
			insert(p, "#body", "1")
			stored()
			// The user returns to the rendered values and leaves the fields, before the update with the first save arrives.
			p.Keys("23\b\b\b")
			p.Click("#done")
			p.Eval(`document.querySelector("#title").focus(); releasePushes()`, nil)
			s.wantBodies("B1")
			s.awaitPush(p)
			fixture.WantJS(t, p, `[body.value, done.checked]`, "B,false")
			p.WaitText(savingStatus, "Saving…")
			answer()
			stored()
			answer()
			p.WaitText(savingStatus, "Saved")
			s.wantBodies("B1", "B")
			fixture.WantJS(t, p, `[body.value, done.checked, ...conflictsSeen]`, "B,false")
		}
	})
}

func TestAutosavedFieldsFollowOtherPeopleAgain(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		for _, page := range []string{"/live/plain?merge", "/live/edit"} {
			s.start(p, page)
			insert(p, "#title", "wo ")
			p.WaitText(savingStatus, "Saved")
			insert(p, "#body", "1")
			p.WaitText(savingStatus, "Saved")
			fixture.WantJS(t, p, `title.value`, "Two")
			s.change(p, func(m *memo) { m.Title = "Theirs" })
			fixture.WantJS(t, p, `[title.value, ...conflictsSeen]`, "Theirs")
			s.wantBodies("B", "B1", "B1")
		}

		s.start(p, "/still/edit")
		s.change(p, func(m *memo) { m.Body = "Theirs" })
		insert(p, "#body", "1")
		fixture.WaitConflicts(p, "body=Theirs")
		fixture.WantJS(t, p, `[document.activeElement.id, body.value, `+fixture.AsksBeforeLeaving+`]`, "body,B1,true")
		fixture.ChooseInConflict(p, "body", "mine")
		p.WaitText(savingStatus, "Saved")
		s.wantBodies("Theirs", "B1")
	})
}

func TestAutosaveTakesRemovedRowsAndHiddenValues(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		for _, page := range []string{"/live/edit?merge", "/still/plain"} {
			s.start(p, page)
			p.Click(".remove")
			p.WaitText(savingStatus, "Saved")
			for _, color := range []string{"red", ""} {
				p.Eval(fmt.Sprintf(`void (color.value = %q)`, color), nil)
				p.WaitText(savingStatus, "Saved")
				if got := s.stored().Memo; got.Color != color || fmt.Sprint(got.Lines) != "[{b}]" {
					t.Errorf("%s has stored %+v, want the color %q and the line b", page, got, color)
				}
			}
			s.wantBodies("B", "B", "B")
		}
	})
}

func TestAutosaveSaysOnceWhyItHasNotSaved(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		const refused = "Not saved: Title: No <exclamations>."
		s.start(p, "/live/plain")
		insert(p, "#title", "!")
		for _, key := range []string{"1", "2"} {
			p.WaitText(savingStatus, refused)
			insert(p, "#body", key)
		}
		p.WaitText(savingStatus, refused)
		fixture.WantJS(t, p, `[document.activeElement.id, title.ariaInvalid, ...spoken]`, "body,true,"+refused)
		p.Click("#away")
		p.WaitFor(`asked.length`)
		fixture.WantJS(t, p, `[body.value, `+fixture.AsksBeforeLeaving+`]`, "B12,true")

		s.TakePosts()
		fixture.Retype(p, "#title", "\b")
		p.WaitFor(`document.querySelector("` + savingStatus + `").textContent === "Not saved: Title: " + title.validationMessage`)
		if posts := s.TakePosts(); posts != "" {
			t.Errorf("an entry that the browser finds invalid was sent to %s", posts)
		}
		p.Keys("x")
		p.WaitText(savingStatus, "Saved")
		s.wantBodies("B12")
		fixture.WantJS(t, p, `[title.ariaInvalid, spoken.at(-1), `+fixture.AsksBeforeLeaving+`]`, ",Saved,false")

		// Neither a sign-in page nor another user's session takes over while the user types.
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if fixture.IsSubmit(r) {
				http.Redirect(w, r, "/other", http.StatusSeeOther)
			} else {
				next.ServeHTTP(w, r)
			}
		})
		p.Keys("y")
		p.WaitText(savingStatus, "Not saved: Please sign in again.")
		s.Set(func() { s.User = "ann" })
		s.start(p, "/still/plain")
		s.Set(func() { s.User = "bo" })
		insert(p, "#body", "1")
		fixture.WantOutcomes(t, p, "refused")
		p.WaitFor(`!document.body.getClientRects().length`)
		s.wantBodies()
	})
}

func TestAutosaveWhoseAnswerIsLostIsStoredOnceAndBeforeTheNext(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		ways := map[string]func(){
			"/live/plain": func() { p.Click("[data-ls-saving] button") },
			"/still/edit": func() { p.Eval(`dispatchEvent(new Event("online"))`, nil) },
			"/live/edit":  func() { p.Click("#save") },
		}
		for _, page := range []string{"/live/plain", "/still/edit", "/live/edit"} { // the flash of the last could reach a later page
			s.start(p, page)
			s.LoseAnswers(true)
			for _, key := range []string{"1", "2", "3"} {
				insert(p, "#body", key)
				fixture.WantOutcomes(t, p, "unknown")
			}
			fixture.WantJS(t, p, `[...spoken, `+fixture.AsksBeforeLeaving+`]`, "The server could not be reached, so this may not have been saved.,true")
			p.WaitFor(`document.querySelector("[data-ls-saving] button")`)
			s.InterceptWith(nil)
			ways[page]()
			p.WaitFor(`location.pathname === "/other" || document.querySelector("[data-ls-saving=saved]")`)
			if got := s.stored().Bodies; len(got) < 2 || got[0] != "B1" || got[1] != "B123" {
				t.Errorf("%s has stored %q, want B1 and then B123", page, got)
			}
		}
	})
}

func TestAutosaveDoesNotWaitIfTheUserLeaves(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		for _, leave := range []func(){
			func() {
				p.Eval(`Object.defineProperty(document, "hidden", {value: true}); document.dispatchEvent(new Event("visibilitychange"))`, nil)
			},
			func() { fixture.WantJS(t, p, fixture.AsksBeforeLeaving, "true") },
			func() {
				p.Eval(`away.click()`, nil)
				p.WaitText("h1", "Other")
				fixture.WantJS(t, p, `[...asked, ...outcomes, document.querySelector("[data-ls-flash]").textContent]`, "accepted,")
			},
			func() {
				p.Click("#save")
				p.WaitText("[data-ls-flash]", "Stored.")
				fixture.WantJS(t, p, `asked`, "")
			},
		} {
			s.start(p, "/still/edit")
			p.Eval(`holdTimers()`, nil)
			insert(p, "#body", "1")
			leave()
			s.await(func(pad memoPad) bool { return pad.Memo.Body == "B1" })
		}

		// Phones do not send beforeunload.
		s.start(p, "/still/plain")
		p.Eval(`holdTimers()`, nil)
		insert(p, "#body", "1")
		s.Load(p, "/other")
		s.wantBodies("B1")
	})
}

func TestAutosavingFormWorksWithoutJavaScript(t *testing.T) {
	s, p := newMemoSite(t), chromiumtest.Open(t).Visitor(t)
	p.SetJavaScript(false)
	s.pad = memoPads.Ref("m")
	p.Goto(s.URL + "/live/edit/m")
	p.Type("#body", "1")
	p.Click("#save")
	p.WaitText("h1", "Other")
	s.wantBodies("B1")
}

func TestAutosaveShowsAnErrorOnlyAtItsField(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		const status = `document.querySelector("` + savingStatus + `").innerText`
		s.start(p, "/live/plain")
		insert(p, "#title", "!")
		p.WaitText("[data-ls-error=title]", "No <exclamations>.")
		fixture.WantJS(t, p, `[`+status+`, ...spoken]`, "Not saved: Title,Not saved: Title: No <exclamations>.")
	})
}

func TestAutosavedTextareaFollowsUpdatesAfterItsHandlerHasUndoneAnEntry(t *testing.T) {
	withMemoSite(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		for _, page := range []string{"/live/plain?merge", "/live/edit?merge"} {
			s.start(p, page)
			insert(p, "#body", "\t") // the handler trims it
			p.WaitText(savingStatus, "Saved")
			p.Eval(`document.activeElement.blur()`, nil)
			p.WaitFor(`document.querySelector("#body").defaultValue === "B\t"`)
			for _, body := range []string{"Ann", "Ben"} {
				s.change(p, func(m *memo) { m.Body = body })
				fixture.WantJS(t, p, `document.querySelector("#body").value`, body)
			}
		}
		p.Quiet()
	})
}

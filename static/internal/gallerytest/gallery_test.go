package gallerytest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/internal/gallerytest/testdata/gallery"
)

var (
	inList        = []gallery.Layout{gallery.List}
	inLoop        = []gallery.Layout{gallery.Loop}
	inListAndLoop = []gallery.Layout{gallery.List, gallery.Loop}
)

const (
	openMenu = "Menu, Copy, Print, Close, The menu of a is open."
	// conflicts evaluates to the names of the fields that got lockstep:conflict.
	conflicts = `[...new Set(probe.events.filter(event => event.startsWith("conflict")).map(event => event.split(" ")[1]))].sort().join(" ")`
)

// pushBeside changes the number beside the widgets of a row, and returns the row as the user should then see it.
func (s scene) pushBeside(shown gallery.Row) gallery.Row {
	s.t.Helper()
	rows := s.stored()
	for i := range rows {
		if rows[i].ID == shown.ID {
			rows[i].Visitors++
			shown.Visitors = rows[i].Visitors
		}
	}
	s.store(rows...)
	s.WaitText("#"+shown.ID+" .visitors", factsOf(shown)["visitors"])
	return shown
}

// refuse submits a row with a title that the server refuses, and returns the row as the user should then see it.
func (s scene) refuse(shown gallery.Row) gallery.Row {
	s.t.Helper()
	shown = s.retitle(shown, "taken")
	s.submit(shown.ID, "refused")
	s.WaitText("#"+shown.ID+" [data-ls-error=title]", "This title is taken.")
	return shown
}

func (s scene) retitle(shown gallery.Row, title string) gallery.Row {
	s.t.Helper()
	s.Click("#" + shown.ID + " [name=title]")
	s.Eval(`document.activeElement.select()`, nil)
	s.Keys(title)
	shown.Title = title
	return shown
}

func TestK1_WidgetsStayOpenAndKeepTheirEntriesThroughPushes(t *testing.T) {
	inEachBrowser(t, inList, func(s scene) {
		s.Eval(`probe.starts.length = 0`, nil)
		a := s.pushBeside(rowA)
		s.expect("the closed menu", `probe.menu("a")`, "")
		s.Click("#a .menu button")
		s.WaitFor(`probe.menu("a") === "` + openMenu + `"`)
		a = s.pushBeside(s.enter(a))
		s.expectRows("after a push", a, rowB)
		s.expect("the open menu", `probe.menu("a")`, openMenu)

		s.search("#a .color", "blu")
		a = s.pushBeside(a)
		s.Click(s.listOf("#a .color") + " .option")
		a.Color = "blue"

		a.Notes = s.write("#a", a.Notes, "xy")
		s.Keys("\b")
		a = s.pushBeside(a)
		s.Keys("y")

		s.openCalendar("#a .due")
		a = s.pushBeside(a)
		s.Click(`.flatpickr-calendar.open [aria-label="May 23, 2030"]`)
		a.Due = "2030-05-23"

		for _, modal := range []string{"#a-remark", "#a-memo"} {
			s.openModal(modal)
			s.Type(modal+" input", "x")
			a = s.pushBeside(a)
			s.Keys("y")
			s.closeModal(modal)
		}
		a.Remark, a.Memo = a.Remark+"xy", a.Memo+"xy"

		s.Click("#a sl-select")
		s.waitUntilStill("#a sl-select[open]")
		a = s.pushBeside(a)
		s.expect("whether Shoelace's select is open", `document.querySelector("#a sl-select").open`, "true")
		s.Keys("\x1b")

		s.expectRows("after pushes while widgets were in use", a, rowB)
		s.expect("widgets that have started again", `probe.starts.join()`, "")
		s.expect("conflicts", conflicts, "")
		s.save(a.Product)
	})
}

func TestK3_UntouchedWidgetsShowAndSendWhatTheServerHasChanged(t *testing.T) {
	inEachBrowser(t, inLoop, func(s scene) {
		s.store(changedA, rowB)
		s.expectRows("after the change", changedA, rowB)
		s.store(rowA, rowB)
		s.expectRows("after the change was undone", rowA, rowB)
		s.store(changedA, rowB)
		s.expectRows("after the second change", changedA, rowB)
		s.expect("conflicts", conflicts, "")
		s.save(changedA.Product)
	})
}

func TestK3_EntriesInWidgetsStayAndConflictIfTheServerChangesTheirValues(t *testing.T) {
	inEachBrowser(t, inList, func(s scene) {
		a := changedA
		a.Product = s.enter(rowA).Product
		s.store(changedA, rowB)
		s.expectRows("after the change", a, rowB)
		// The user and the server have both turned the switch on.
		s.expect("conflicts", conflicts, "color due grade memo nickname notes ordered remark size tags title")
		a = s.pushBeside(a)
		s.expectRows("after a further push", a, rowB)
		s.save(a.Product)
		s.expectRows("after the acceptance", a, rowB)
	})
}

func TestK2_WidgetsMoveWithTheirRowAndLeaveNothingWhenItGoes(t *testing.T) {
	seedtest.Slow(t)
	inEachBrowser(t, inListAndLoop, func(s scene) {
		s.Click("#a .menu button")
		a := s.enter(rowA)
		s.Click("h1") // a row without the focus can be the one that moves
		s.Eval(`probe.starts.length = 0`, nil)
		s.store(rowB, rowA)
		s.expectRows("after a move down", rowB, a)
		s.store(rowA, rowB)
		s.expectRows("after a move up", a, rowB)
		s.expect("widgets that have started again", `probe.starts.join()`, "")
		s.expect("the menu of a", `probe.menu("a")`, openMenu)
		s.expect("the menu of b", `probe.menu("b")`, "")
		a.Notes = s.write("#a", a.Notes, "?")
		s.save(a.Product)

		s.openModal("#a-memo")
		s.store(rowB)
		s.expectRows("after a removal", rowB)
		s.expect("what the open modal has left", `document.querySelectorAll(".modal-backdrop, .modal-open").length + document.body.style.overflow`, "0")
		s.openCalendar("#b .due")
		s.store(rowA)
		s.expectRows("after a row has replaced the only one", rowA)
		s.expect("the menu of the new row", `probe.menu("a")`, "")
		s.store()
		s.expectRows("without rows")
	})
}

func TestK5_EntriesInWidgetsSurviveARefusalAndThePushAfterIt(t *testing.T) {
	inEachBrowser(t, inLoop, func(s scene) {
		s.Click("#a .menu button")
		s.Eval(`probe.starts.length = 0`, nil)
		a := s.refuse(s.enter(rowA))
		s.expectRows("after the refusal", a, rowB)
		a = s.pushBeside(a)
		s.expectRows("after the push", a, rowB)
		s.expect("widgets that have started again", `probe.starts.join()`, "")
		s.expect("the menu", `probe.menu("a")`, openMenu)
		s.expect("conflicts", conflicts, "")
		a = s.retitle(a, "Jug")
		s.save(a.Product)
		s.expectRows("after the acceptance", a, rowB)
		s.expect("conflicts with the user's own save", conflicts, "")

		s.store(changedA, rowB)
		s.expectRows("after a change of the accepted values", changedA, rowB)
	})
}

func TestK3_AcceptanceEmptiesTheWidgetsOfAFormThatAdds(t *testing.T) {
	inEachBrowser(t, []gallery.Layout{gallery.Blank}, func(s scene) {
		blank := gallery.Row{Product: gallery.Product{ID: "new"}, Visitors: 2}
		s.expectRows("at first", blank)
		s.save(s.enter(blank).Product)
		blank.Visitors++
		s.expectRows("after the acceptance", blank)

		entered := s.enter(blank)
		s.holdSubmits(func() {
			s.Click("#new .save")
			blank.Notes = s.write("#new", entered.Notes, "?")
		})
		blank.Visitors++
		s.expectRows("after an acceptance during which the user has written on", blank)
	})
}

func TestK4_VisitEndsAllWidgetsAndBackStartsThem(t *testing.T) {
	inEachBrowser(t, inList, func(s scene) {
		a := s.enter(rowA)
		s.Eval(`window.isSameDocument = true`, nil)
		s.Click(`a[href="/about"]`)
		s.WaitText("h1", "Gallery: about")
		s.expectRows("on the other page")

		s.Eval(`history.back()`, nil)
		// Back does not restore the entries of web components.
		a.Nickname, a.Grade, a.Urgent = rowA.Nickname, rowA.Grade, rowA.Urgent
		s.expectRows("after Back", a, rowB)
		s.expect("whether the page was not loaded", `window.isSameDocument`, "true")
		a = s.pushBeside(a)
		s.expectRows("after a push", a, rowB)
		s.save(a.Product)
	})
}

func TestK4_PageScrollsAfterAnOpenModalHasGone(t *testing.T) {
	const scrolls = `getComputedStyle(document.body).overflowY === "visible" && !document.querySelector(".modal-open, .modal-backdrop, .modal")`
	// The visit begins when the modal has opened, or while it fades in.
	modals := []struct{ id, classes, event string }{{"a-remark", "modal", "shown"}, {"a-memo", "modal fade", "shown"}, {"a-remark", "modal fade", "show"}}
	inEachBrowser(t, []gallery.Layout{gallery.List, gallery.Plain}, func(s scene) {
		for _, modal := range modals {
			s.Eval(fmt.Sprintf(`(modal => {
				window.hasClosed = false
				modal.className = %q
				modal.addEventListener("%s.bs.modal", () => document.querySelector("a[href='/about']").click())
				modal.addEventListener("hidden.bs.modal", () => window.hasClosed = true)
				bootstrap.Modal.getInstance(modal).show()
			})(document.getElementById(%q))`, modal.classes, modal.event, modal.id), nil)
			s.WaitText("h1", "Gallery: about")
			s.WaitFor(`hasClosed && ` + scrolls)
			s.Eval(`history.back()`, nil)
			s.expectRows("after Back", rowA, rowB)
		}
	})
}

func TestK5_WidgetsOutsideOfComponentsSurviveARefusalAndAnAcceptance(t *testing.T) {
	inEachBrowser(t, []gallery.Layout{gallery.Plain}, func(s scene) {
		s.Click("#a .menu button")
		s.Eval(`probe.starts.length = 0`, nil)
		a := s.refuse(s.enter(rowA))
		s.expectRows("after the refusal", a, rowB)
		s.expect("widgets that have started again", `probe.starts.join()`, "")
		a = s.retitle(a, "Jug")
		s.save(a.Product)
		s.expectRows("after the acceptance", a, rowB)
		s.expect("the menu", `probe.menu("a")`, openMenu)

		s.choose("#a .color", "blue")
		a.Color = "blue"
		s.save(a.Product)
		s.expectRows("after the acceptance of only a select", a, rowB)
		a.Notes = s.write("#a", a.Notes, "?")
		s.save(a.Product)
		s.expectRows("after the acceptance of only a hidden input", a, rowB)
		s.typeInModal("#a-memo", "?")
		a.Memo += "?"
		s.save(a.Product)
		s.expectRows("after the acceptance of only a field in the body", a, rowB)
		s.chooseGrade("#a", "C")
		a.Grade = "C"
		s.save(a.Product)
		s.expectRows("after the acceptance of only a web component", a, rowB)
	})
}

func TestK3_UserWritesOnInWidgetsWhileTheirFormIsSaved(t *testing.T) {
	inEachBrowser(t, inList, func(s scene) {
		autosave := func() {
			s.Eval(`probe.events.length = 0; document.querySelector("#a-form").requestSubmit()`, nil)
		}
		const accepted = `probe.events.join() === "accepted" && !document.querySelector("form[aria-busy]")`
		a := rowA
		a.Notes = s.write("#a", a.Notes, "1")
		autosave()
		s.WaitFor(accepted)
		s.expectRows("after an acceptance with the focus in Trix", a, rowB)
		s.Keys("2")
		a.Notes = "<div>Blue glaze12</div>"
		s.expectRows("after the next key", a, rowB)

		for _, use := range []func(){
			func() { a.Notes = s.write("#a", a.Notes, "3") },
			func() { s.typeNickname("#a", "4"); a.Nickname += "4" },
			func() { s.choose("#a .color", "green"); a.Color = "green" },
			func() { a.Due = s.pickDay("#a .due", 25) },
		} {
			a = s.retitle(a, a.Title+"s")
			s.holdSubmits(func() {
				autosave()
				use()
			})
			s.WaitFor(accepted)
			s.expectRows("after an entry during a submit", a, rowB)
		}
		s.save(a.Product)
	})
}

func TestE2_UserChoosesInWidgetsBetweenTheirEntryAndTheSavedValue(t *testing.T) {
	seedtest.Slow(t)
	const (
		all   = "color due grade memo nickname notes ordered remark size tags title"
		shown = `[...document.querySelectorAll("[data-ls-conflict]")].map(one => one.dataset.lsConflict).sort().join(" ")`
	)
	for _, choice := range []string{"mine", "saved"} {
		t.Run(choice, func(t *testing.T) {
			inEachBrowser(t, []gallery.Layout{gallery.Edits}, func(s scene) {
				a := changedA
				a.Product = s.enter(rowA).Product
				s.store(changedA, rowB)
				s.expectRows("after the other user's save", a, rowB)
				s.expect("conflicts", shown, all)
				for name := range strings.FieldsSeq(all) {
					s.resolve(name, choice)
				}
				if choice == "saved" {
					a = changedA
				}
				s.expectRows("after the choices", a, rowB)
				s.expect("conflicts after the choices", shown, "")
				s.save(a.Product)
				s.expectRows("after the acceptance", a, rowB)
			})
		})
	}
}

// resolve clicks on a choice in the conflict of a field of row a.
func (s scene) resolve(name, choice string) {
	s.t.Helper()
	if name == "remark" { // the conflict of the memo is in the form, because its modal is outside
		s.openModal("#a-remark")
		defer s.closeModal("#a-remark")
	}
	s.Click("[data-ls-conflict=" + name + "] [data-ls-choice=" + choice + "]")
}

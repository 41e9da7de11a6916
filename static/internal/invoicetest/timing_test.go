package invoicetest_test

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// In these tests, Ben saves while Ada is away or choosing a file, or Ada goes on while an answer is on its way.

func attachSigned(v *invoice) { v.Scan.Key, v.Scan.Name = "2", "signed.pdf" }

func TestE2_FileKeepsItsBaseWhileItIsBeingChosen(t *testing.T) {
	const openDialog = `edit.scan.onclick = () => false; edit.scan.click()` // the browser shows none
	inForms(t, []string{"/live"}, func(t *testing.T, open func() *browserEditor) {
		ada := open()
		ada.p.Eval(openDialog, nil)
		ada.benSaves(attachSigned)
		ada.attach("ada.pdf")
		ada.wantConflict(t, "scan", "Someone else has saved: signed.pdf")

		ada = open()
		ada.p.Eval(`edit.scan.focus(); `+openDialog, nil)
		ada.benSaves(attachSigned)
		ada.p.Eval(`edit.scan.dispatchEvent(new Event("cancel", {bubbles: true}))`, nil)
		ada.attach("ada.pdf")
		ada.wantSaved(t, "Bolt:2 Nut:5 [ada.pdf]")

		ada = open()
		ada.attach("ada.pdf")
		comeBack := ada.leave()
		ada.benSaves(attachSigned)
		comeBack()
		ada.attach("ada.pdf")
		ada.wantConflict(t, "scan", "Someone else has saved: signed.pdf")
	})
}

func TestE2_DraftOfAListConflictsOnlyWhereItHasEntries(t *testing.T) {
	inForms(t, liveAndPlain, func(t *testing.T, open func() *browserEditor) {
		returnAfter := func(change func(*invoice)) *browserEditor {
			ada := open()
			ada.fill("lines.1.qty", "9")
			comeBack := ada.leave()
			ada.benSaves(change)
			comeBack()
			return ada
		}
		ada := returnAfter(func(v *invoice) { v.Lines[0].Qty = "3" })
		ada.fill("lines.0.qty", "4")
		ada.wantSaved(t, "Bolt:4 Nut:9 [draft.pdf]")

		ada = returnAfter(func(v *invoice) { v.Lines[0].Qty, v.Lines[1].Qty = "3", "7" })
		ada.fill("lines.0.qty", "4")
		ada.wantConflict(t, "lines", "Someone else has saved “Quantity” in row 2 (Nut): 7")
		ada.choose("lines", "saved")
		fixture.WantJS(t, ada.p, `document.activeElement.name`, "lines.1.qty")
		ada.wantSaved(t, "Bolt:4 Nut:7 [draft.pdf]")

		ada = returnAfter(func(v *invoice) { v.Lines = []line{{Item: "Nail"}, v.Lines[0]} })
		ada.wantConflict(t, "lines", "Someone else has removed row 2 (Nut), which you have changed.")
		ada.choose("lines", "mine")
		ada.wantSaved(t, "Nail: Bolt:2 Nut:9 [draft.pdf]")
	})
}

func TestE2_UserCanGoOnWhileTheSavedValueIsOnItsWay(t *testing.T) {
	inForms(t, []string{"/live"}, func(t *testing.T, open func() *browserEditor) {
		for want, goOn := range map[string]func(*browserEditor){
			"Nut:7 : ":         func(ada *browserEditor) { ada.press("remove:lines.0") },
			"Bolt:2 Nut:44 : ": func(ada *browserEditor) { ada.fill("lines.1.qty", "44") },
			"Bolt:2 Nut:7 : ":  func(ada *browserEditor) { ada.choose("lines", "saved"); ada.click("#save") },
		} {
			ada := open()
			ada.press("add:lines")
			ada.fill("lines.1.qty", "9")
			ada.benSaves(func(v *invoice) { v.Lines[1].Qty = "7" })
			ada.p.Eval(`{
				const send = fetch, released = new Promise(resolve => window.release = resolve)
				window.fetch = (...parameters) => send(...parameters).then(response => released.then(() => response))
			}`, nil)
			ada.isWaiting = true
			ada.choose("lines", "saved")
			goOn(ada)
			ada.p.Eval(`release()`, nil)
			ada.isWaiting = false
			ada.p.WaitFor(`!document.querySelector("[data-ls-conflict]")`)
			ada.catchUp()
			fixture.WantJS(t, ada.p, `edit.querySelectorAll("[data-ls-outcome]").length`, "0")
			ada.wantSaved(t, want+"[draft.pdf]")
		}
	})
}

func TestE1_ResetAfterAChoiceLeavesNoEntry(t *testing.T) {
	inForms(t, []string{"/live"}, func(t *testing.T, open func() *browserEditor) {
		ada := open()
		ada.holdUpdates(true)
		ada.fill("lines.1.qty", "9")
		ada.benSaves(func(v *invoice) { v.Lines[1].Qty = "7" })
		ada.click("#save")
		ada.choose("lines", "mine")
		ada.p.Eval(`edit.reset()`, nil)
		ada.fill("note", "x")
		ada.saveSlowly()()
		ada.wantShown(t, "Bolt:2 Nut:7 []")
	})
}

func TestS47_DraftOfAListLacksUntouchedCellsWithoutMemory(t *testing.T) {
	inForms(t, []string{"/live"}, func(t *testing.T, open func() *browserEditor) {
		ada := open()
		ada.p.Eval(`for (const input of edit.querySelectorAll("[name$=item]")) input.autocomplete = "off"`, nil)
		ada.fill("lines.1.qty", "Entry")
		ada.leave()
		ada.p.Goto(ada.site.url + "/be/ada")
		ada.p.WaitFor(`location.pathname === "/be/ada" && window.Lockstep`)
		if stored := ada.p.String(`JSON.stringify({...sessionStorage})`); strings.Contains(stored, "Bolt") || !strings.Contains(stored, "Entry") {
			t.Errorf("sessionStorage has %s", stored)
		}
	})
}

func TestE3_AutosaveTakesTheStoredRowsWhenTheUserHasLeftTheirNewOne(t *testing.T) {
	inForms(t, []string{"/auto"}, func(t *testing.T, open func() *browserEditor) {
		ada := open()
		ada.press("add:lines")
		ada.fill("lines.2.item", "W")
		ada.benSaves(func(v *invoice) { v.Lines = v.Lines[1:] })
		ada.fill("note", "x")
		ada.p.WaitFor(`edit.querySelectorAll(".line").length === 2`)
		ada.benSaves(func(v *invoice) { v.Lines[0].Qty = "77" })
		ada.wantShown(t, "Nut:77 W: []")
	})
}

func TestE1_UpdateThatComesBeforeTheCopyOfAnAcceptedFormIsShown(t *testing.T) {
	inForms(t, []string{"/live"}, func(t *testing.T, open func() *browserEditor) {
		ada := open()
		ada.press("add:lines")
		ada.fill("lines.2.item", "Washer")
		ada.fill("lines.1.qty", "9")
		ada.p.Eval(`{
			const send = fetch
			window.fetch = (address, options) => options.method ? send(address, options)
				: new Promise(resolve => window.release = resolve).then(() => send(address, options))
		}`, nil)
		ada.isWaiting = true
		ada.click("#save")
		ada.p.WaitFor(`window.release`)
		ada.benSaves(func(v *invoice) { v.Lines = v.Lines[1:] })
		ada.p.Eval(`release()`, nil)
		ada.isWaiting = false
		ada.catchUp()
		ada.wantShown(t, "Nut:9 Washer: []")
	})
}

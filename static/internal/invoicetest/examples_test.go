package invoicetest_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// inForms runs a test for Ada's page at each of the paths. The invoice has the lines Bolt:2 and Nut:5, and the file draft.pdf.
func inForms(t *testing.T, paths []string, test func(t *testing.T, open func() *browserEditor)) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		prepare(p)
		s := newSite(t, "").listen()
		for _, path := range paths {
			t.Run(path, func(t *testing.T) {
				test(t, func() *browserEditor {
					s.change(func(v *invoice) {
						*v = invoice{Lines: []line{{Item: "Bolt", Qty: "2"}, {Item: "Nut", Qty: "5"}}, Scan: actors.File{Key: "1", Name: "draft.pdf"}}
					})
					return s.openInBrowser(p, "ada", path)
				})
			})
		}
	})
}

var liveAndPlain = []string{"/live", "/plain"}

// benSaves stores a change, and waits until the page has it if it gets updates.
func (e *browserEditor) benSaves(change func(*invoice)) {
	e.site.change(change)
	e.catchUp()
}

// wantConflict checks the message at a field. A form without updates shows it after a refused save.
func (e *browserEditor) wantConflict(t *testing.T, field, want string) {
	t.Helper()
	if e.path == "/plain" && e.save() {
		t.Fatal("the save was accepted")
	}
	if got := e.view().Conflicts; len(got) != 1 || got[field] != want {
		t.Fatalf("the conflicts are %q, want at %s: %s", got, field, want)
	}
}

func (e *browserEditor) wantShown(t *testing.T, want string) {
	t.Helper()
	if v := e.view(); v.String() != want || len(v.Conflicts) > 0 {
		t.Errorf("the form shows %v with the conflicts %q, want %s", v, v.Conflicts, want)
	}
}

func (e *browserEditor) wantSaved(t *testing.T, want string) {
	t.Helper()
	if isAccepted, got := e.save(), e.site.folder().Invoice.String(); !isAccepted || got != want {
		t.Errorf("accepted: %t, stored %s, want %s; the page has: %s", isAccepted, got, want, e.view().Text)
	}
}

func TestE2_FileConflictsWithOneThatWasSavedMeanwhile(t *testing.T) {
	inForms(t, liveAndPlain, func(t *testing.T, open func() *browserEditor) {
		for choice, want := range map[string]string{"mine": "ada.pdf", "saved": "draft.pdf"} {
			ada := open()
			ada.attach("ada.pdf")
			ada.benSaves(func(v *invoice) { v.Scan.Key = "signed" }) // it has the same name
			ada.wantConflict(t, "scan", "Someone else has saved: draft.pdf")
			ada.choose("scan", choice)
			ada.wantSaved(t, "Bolt:2 Nut:5 ["+want+"]")
			ada.attach("second.pdf")
			ada.wantSaved(t, "Bolt:2 Nut:5 [second.pdf]")
		}
	})
}

func TestE2_ChangesOfOtherRowsAndCellsAreNoConflict(t *testing.T) {
	inForms(t, liveAndPlain, func(t *testing.T, open func() *browserEditor) {
		ada := open()
		ada.press("add:lines")
		ada.fill("lines.2.item", "Washer")
		ada.fill("lines.0.item", "Screw")
		ada.benSaves(func(v *invoice) { v.Lines[0].Qty, v.Lines[1] = "7", line{Item: "Nail", Qty: "1"} })
		ada.wantShown(t, "Screw:2 Nut:5 Washer: []")
		ada.wantSaved(t, "Screw:7 Nail:1 Washer: [draft.pdf]")
		ada.wantShown(t, "Screw:7 Nail:1 Washer: []")

		ada.benSaves(func(v *invoice) { v.Lines = nil })
		ada = ada.site.openInBrowser(ada.p, "ada", ada.path)
		ada.holdUpdates(true)
		ada.benSaves(func(v *invoice) { v.Lines = []line{{Item: "Ben's"}} })
		ada.press("add:lines")
		ada.fill(ada.view().Rows[0].Name+".item", "Ada's")
		ada.wantSaved(t, "Ben's: Ada's: [draft.pdf]")
	})
}

func TestE3_CellThatShowsTheOthersValueCanBeChangedUnasked(t *testing.T) {
	inForms(t, []string{"/live"}, func(t *testing.T, open func() *browserEditor) {
		ada := open()
		ada.fill("lines.1.item", "Washer")
		ada.benSaves(func(v *invoice) { v.Lines = []line{{Item: "Nail", Qty: "1"}, v.Lines[1]}; v.Lines[1].Qty = "7" })
		ada.wantShown(t, "Nail:1 Washer:7 []")
		ada.fill("lines.0.qty", "3")
		ada.fill("lines.1.qty", "8")
		ada.wantSaved(t, "Nail:3 Washer:8 [draft.pdf]")
	})
}

func TestE2_AnswersConcernOnlyTheDisputedCell(t *testing.T) {
	inForms(t, liveAndPlain, func(t *testing.T, open func() *browserEditor) {
		for choice, quantity := range map[string]string{"mine": "9", "saved": "7"} {
			for _, added := range []string{"", ": "} { // with an added row, the form takes no updates, and the server finds the dispute
				ada := open()
				ada.fill("lines.0.item", "Screw")
				ada.fill("lines.1.qty", "9")
				if added != "" {
					ada.press("add:lines")
				}
				ada.benSaves(func(v *invoice) { v.Lines[0].Qty, v.Lines[1].Qty = "3", "7" })
				ada.wantConflict(t, "lines", "Someone else has saved “Quantity” in row 2 (Nut): 7")
				ada.choose("lines", choice)
				if v := ada.view(); v.Rows[0].Item != "Screw" || v.Rows[1].Qty != quantity || len(v.Conflicts) > 0 {
					t.Errorf("after %q, the form shows %v %q", choice, v, v.Conflicts)
				}
				ada.wantSaved(t, "Screw:3 Nut:"+quantity+" "+added+"[draft.pdf]")
			}
		}
	})
}

func TestE2_RowThatOneChangesAndTheOtherRemovesIsAConflict(t *testing.T) {
	inForms(t, liveAndPlain, func(t *testing.T, open func() *browserEditor) {
		for choice, want := range map[string]string{"mine": "Bolt:9 Washer:", "saved": "Washer:"} {
			ada := open()
			ada.fill("lines.0.qty", "9")
			ada.fill("lines.1.item", "Washer")
			ada.benSaves(func(v *invoice) { v.Lines = v.Lines[1:]; v.Lines[0].Qty = "7" })
			ada.wantConflict(t, "lines", "Someone else has removed row 1 (Bolt), which you have changed.")
			ada.choose("lines", choice)
			ada.wantSaved(t, want+"7 [draft.pdf]")
		}
		for choice, want := range map[string]string{"mine": "Washer:5 ", "saved": "Bolt:7 Washer:5 "} {
			ada := open()
			ada.fill("lines.1.item", "Washer")
			ada.press("remove:lines.0")
			ada.benSaves(func(v *invoice) { v.Lines[0].Qty = "7" })
			ada.wantConflict(t, "lines", "Someone else has changed a row that you have removed: Bolt, 7")
			ada.choose("lines", choice)
			ada.wantShown(t, want+"[]")
			ada.wantSaved(t, want+"[draft.pdf]")
		}
	})
}

func TestE3_AutosavesOfTwoPeopleMerge(t *testing.T) {
	inForms(t, []string{"/auto"}, func(t *testing.T, open func() *browserEditor) {
		ada := open()
		wantStored := func(want string) {
			t.Helper()
			ada.p.WaitFor(`outcomes.includes("accepted") || outcomes.includes("refused")`)
			ada.p.Eval(`outcomes.length = 0`, nil)
			if ada.catchUp(); ada.site.folder().Invoice.String() != want+" [draft.pdf]" {
				t.Fatalf("stored %v, want %s; the page has: %s", ada.site.folder().Invoice, want, ada.view().Text)
			}
		}
		ada.holdUpdates(true)
		ada.benSaves(func(v *invoice) { v.Lines[0].Qty = "3" })
		ada.fill("lines.0.item", "S")
		ada.holdUpdates(false)
		wantStored("S:3 Nut:5")
		ada.benSaves(func(v *invoice) { v.Lines = append([]line{{Item: "Nail"}}, v.Lines...) })
		ada.p.Keys("c")
		wantStored("Nail: Sc:3 Nut:5")
		ada.wantShown(t, "Nail: Sc:3 Nut:5 []")
	})
}

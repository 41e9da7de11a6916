package web_test

import (
	"database/sql"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// In these tests, another save changes more than the text of a cell: ids, the controls that a row has, closed fields or files.

func TestE1_RowThatReplacesTheOnlyOneGetsNoEntryOfThat(t *testing.T) {
	t.Run("change", func(t *testing.T) {
		s := newBillSite(t, onlyQty, bolt())
		ada := s.open().set("lines.0.qty", "50")
		s.bill.Lines = []billLine{nut()}
		ada.try()
		s.wantLines("[Nut:1]")
	})
	t.Run("remove", func(t *testing.T) {
		s := newBillSite(t, onlyQty, bolt())
		ada := s.open().press("remove:lines.0")
		s.bill.Lines = []billLine{nut()}
		ada.try()
		s.wantLines("[Nut:1]")
	})
}

// The ids are those that SQLite gives if a handler deletes all lines and inserts them again.
func TestE1_RenumberedRowGetsNoEntryOfAnother(t *testing.T) {
	for _, cell := range []string{"lines.0.qty", "lines.1.qty"} {
		s := newBillSite(t, itemAndQty, bolt(), nut(), screw())
		s.tidy = func(b *bill) {
			for i := range b.Lines {
				b.Lines[i].ID = i + 1
			}
		}
		ada := s.open().set(cell, "50")
		s.open().press("remove:lines.0").submit(303)
		ada.submit(422, "Someone else has saved: <q>Nut, 1; Screw, 1</q>")
	}
}

func TestE2_ListIsOneFieldIfTheHandlerReplacesAllIDs(t *testing.T) {
	open := func(t *testing.T) *billSite {
		s := newBillSite(t, itemAndQty, bolt(), nut())
		s.tidy = func(b *bill) {
			for i := range b.Lines {
				s.lastID++
				b.Lines[i].ID = s.lastID
			}
		}
		return s
	}
	t.Run("removal of a changed row", func(t *testing.T) {
		s := open(t)
		ada := s.open().press("remove:lines.1")
		s.open().set("lines.1.qty", "7").submit(303)
		if status, _ := ada.try(); status != 422 {
			t.Errorf("Ada has removed Nut: status %d, stored %v", status, s.bill.Lines)
		}
	})
	t.Run("same cell", func(t *testing.T) {
		s := open(t)
		ada := s.open().set("lines.1.qty", "5")
		s.open().set("lines.1.qty", "7").submit(303)
		ada.submit(422)
		s.wantSaved(ada.set("_ls_choice:lines", "mine"), "[Bolt:1 Nut:5]")
	})
}

func TestE1_BoxThatAnothersSaveHidesIsNoEntry(t *testing.T) {
	wrapped := bolt()
	wrapped.Wrapped = true
	s := newBillSite(t, func(w *editTemplate, row views.Row, l billLine) {
		itemAndQty(w, row, l)
		if l.State != "shipped" {
			w.field(`<input type="checkbox" @>`, row.Name("wrapped"), l.Wrapped)
		}
	}, wrapped)
	ada := s.open()
	s.bill.Lines[0].State = "shipped"
	s.wantSaved(ada.press("add:lines").set("lines.1.item", "Nut"), "[Bolt:1+wrapped+shipped Nut:0]")
}

func TestE2_UntouchedRowThatIsGoneIsNoConflict(t *testing.T) {
	wrapped := nut()
	wrapped.Wrapped = true
	s := newBillSite(t, func(w *editTemplate, row views.Row, l billLine) {
		itemAndQty(w, row, l)
		if l.ID != 0 { // only for saved lines
			w.field(`<input type="checkbox" @>`, row.Name("wrapped"), l.Wrapped)
		}
	}, bolt(), wrapped)
	ada := s.open()
	s.bill.Lines = s.bill.Lines[:1]
	s.wantSaved(ada.press("add:lines").set("lines.2.item", "Screw"), "[Bolt:1 Screw:0]")
}

func TestE2_RemovalIsNoConflictWithClosedFields(t *testing.T) {
	s := newBillSite(t, itemAndQty, bolt(), nut(), screw())
	s.tidy = func(b *bill) {
		for i := range b.Lines {
			b.Lines[i].Total = i + 1 // as a column for the position
		}
	}
	s.tidy(&s.bill)
	ada := s.open().press("remove:lines.2")
	s.open().press("remove:lines.0").submit(303)
	s.wantSaved(ada, "[Nut:1]")
}

func TestE2_FileHasAConflictAfterTheKeyIsLost(t *testing.T) {
	s := newBillSite(t, itemAndQty)
	store := files.Dir(t.TempDir())
	ada := s.open()
	s.start(web.Config{Files: store})
	s.open().attach("scan", "signed.txt")
	_, message := ada.attach("scan", "draft.txt")
	ada.try()
	if s.bill.Scan.Name != "signed.txt" {
		t.Errorf("stored %q, after only this: %s", s.bill.Scan.Name, message)
	}
}

func TestE1_EntryThatIsOlderThanALockCanBeSaved(t *testing.T) {
	s := newBillSite(t, func(w *editTemplate, row views.Row, l billLine) {
		w.field(`<input type="hidden" @>`, row.Name("id"), l.ID)
		w.field(`<input `+map[string]string{"shipped": "readonly"}[l.State]+` @>`, row.Name("qty"), l.Qty)
	}, bolt())
	ada := s.open().set("lines.0.qty", "5")
	s.bill.Lines[0].State = "shipped"
	s.wantSaved(ada.press("update"), "[Bolt:5+shipped]")
	s.open().set("lines.0.qty", "6").submit(422, "cannot be changed")
}

func TestE2_FileInARowIsNotReplacedUnasked(t *testing.T) {
	s := newBillSite(t, func(w *editTemplate, row views.Row, l billLine) {
		itemAndQty(w, row, l)
		w.field(`<input type="file" @>`, row.Name("receipt"), nil)
	}, bolt())
	ada := s.open()
	s.open().attach("lines.0.receipt", "signed.txt")
	ada.attach("lines.0.receipt", "draft.txt")
	s.wantLines("[Bolt:1+signed.txt]")
}

func TestE2_SeveralFilesAreOneField(t *testing.T) {
	s := newBillSite(t, itemAndQty)
	ada := s.open()
	s.open().attach("scans", "a.txt", "b.txt")
	if _, message := ada.attach("scans", "c.txt"); !strings.Contains(message, "<q>a.txt, b.txt</q>") {
		t.Errorf("the form says: %s", message)
	}
}

func TestE2_RowThatIsGoneKeepsItsEnteredValues(t *testing.T) {
	s := newBillSite(t, func(w *editTemplate, row views.Row, l billLine) {
		itemAndQty(w, row, l)
		entered, _ := views.Entered(w.ctx, row.Name(""), l)
		_, _ = fmt.Fprintf(w, "<output>%v</output>", entered)
	}, bolt(), nut())
	ada := s.open().set("lines.1.qty", "5")
	s.bill.Lines = s.bill.Lines[:1]
	ada.submit(422, "<output>Nut:5</output>")
}

func TestE2_NumberIsNoNameOfARow(t *testing.T) {
	s := newBillSite(t, onlyQty, bolt())
	ada := s.open().set("lines.0.qty", "5")
	s.bill.Lines[0].Qty = 7
	ada.submit(422, "“Qty” in row 1: <q>7</q>")
}

func TestE5_RowOfASubmitThatIsStoredIsNotAddedAgainAfterBack(t *testing.T) {
	s := newEditSite(t, withLoans(loanA), loanRows(true))
	s.live = openMemoDatabase(t, "sqlite", false).process(t).live(t)
	s.post = web.WriteCommand(s.live, editPatron, func(_ *http.Request, _ *sql.Tx, e patronEdit) (err error) {
		s.change(func(p *patron) {
			if err = e.Apply(p); err == nil {
				p.Loans[1].ID = loanD.ID
			}
		})
		return err
	}, s.answer)
	tab := s.open().press("add:loans").set("loans.1.title", "D").submit(303)
	tab.set("loans.1.title", "Corrected").submit(422, "already sent").submit(422, "Row 2 (Corrected) may be saved already")
	s.want(withLoans(loanA, loanD))
}

func TestE2_RowThatGetsTheOldValuesOfAnotherIsNotRenumbered(t *testing.T) {
	open := func(t *testing.T) *billSite {
		return newBillSite(t, itemAndQty, billLine{ID: 1, Item: "Bolt", Qty: 1}, billLine{ID: 2, Item: "Bolt", Qty: 2}, screw())
	}
	t.Run("swap", func(t *testing.T) {
		s := open(t)
		ada := s.open().set("lines.1.item", "Nut")
		s.open().set("lines.0.qty", "2").set("lines.1.qty", "1").submit(303)
		s.wantSaved(ada, "[Bolt:2 Nut:1 Screw:1]")
	})
	t.Run("keep mine", func(t *testing.T) {
		s := open(t)
		ada := s.open().set("lines.1.qty", "9")
		s.open().set("lines.0.qty", "2").set("lines.1.qty", "3").set("lines.2.qty", "7").submit(303)
		ada.submit(422)
		s.wantSaved(ada.set("_ls_choice:lines", "mine"), "[Bolt:2 Bolt:9 Screw:7]")
	})
}

// The form has no quantity for a shipped line. With a wrong id, its row is rendered as a new one.
func TestE4_StoredRowDoesNotGetTheCellsOfANewOne(t *testing.T) {
	shipped := bolt()
	shipped.State = "shipped"
	s := newBillSite(t, func(w *editTemplate, row views.Row, l billLine) {
		w.field(`<input type="hidden" @>`, row.Name("id"), l.ID)
		w.field(`<input @>`, row.Name("item"), l.Item)
		if l.State == "" {
			w.field(`<input @>`, row.Name("qty"), l.Qty)
		}
	}, shipped)
	s.open().set("lines.0.qty", "50").submit(422, "cannot be changed")
	ada := s.open()
	ada.set("lines.0.id", "999").press("update").set("lines.0.id", "1").set("lines.0.qty", "50")
	if status, _ := ada.try(); status == 422 {
		ada.set("_ls_choice:lines", "mine").set("lines.0.id", "1").set("lines.0.qty", "50").try()
	}
	s.wantLines("[Bolt:1+shipped]")
}

// Ada has the token of a save that has added a row, and an update with a line of Ben's that was never open to her.
func TestE4_OwnNewRowDoesNotUnlockAnothersRow(t *testing.T) {
	s := newBillSite(t, func(w *editTemplate, row views.Row, l billLine) {
		w.field(`<input type="hidden" @>`, row.Name("id"), l.ID)
		w.field(`<input `+map[string]string{"shipped": "readonly"}[l.State]+` @>`, row.Name("qty"), l.Qty)
	}, bolt())
	answer := s.open().press("add:lines").set("lines.1.qty", "3").submitByScript(200)
	s.bill.Lines = append(s.bill.Lines, billLine{ID: 7, Item: "Gear", Qty: 3, State: "shipped"})
	s.open().set("lines.2.qty", "50").submit(422, "cannot be changed")
	ada := s.open()
	ada.set("_ls_shows:lines", ada.values.Get("_ls_base:lines")).set("_ls_base:lines", answer.Bases["lines"]).set("lines.2.qty", "50").try()
	s.wantLines("[Bolt:1 :3 Gear:3+shipped]")
}

func TestE2_UncheckedBoxOfAGoneRowStaysAnEntry(t *testing.T) {
	wrapped := nut()
	wrapped.Wrapped = true
	s := newBillSite(t, func(w *editTemplate, row views.Row, l billLine) {
		itemAndQty(w, row, l)
		w.field(`<input type="checkbox" @>`, row.Name("wrapped"), l.Wrapped)
	}, bolt(), wrapped)
	ada := s.open()
	ada.values.Del("lines.1.wrapped")
	s.bill.Lines = s.bill.Lines[:1]
	ada.submit(422, "has removed row 2")
	if status, _ := ada.try(); status != 422 {
		t.Errorf("without a choice: status %d, stored %v", status, s.bill.Lines)
	}
}

func TestE2_BlankRowsOfTwoPeopleAreNoDoubles(t *testing.T) {
	s := newBillSite(t, itemAndQty)
	ada := s.open().press("add:lines")
	s.open().press("add:lines").submit(303)
	s.wantSaved(ada, "[:0 :0]")
}

func TestE2_RefusalOfAMergedListShowsTheSavedRows(t *testing.T) {
	s := newBillSite(t, itemAndQty, bolt())
	s.post = web.Handle(s.live, editBill, func(http.ResponseWriter, *http.Request, actors.Edit[bill]) (actors.None, error) {
		return actors.None{}, actors.RejectField("lines", "too_many", "These are too many.")
	}, web.Answer{Stay: true, Again: s.get})
	ada := s.open().set("lines.0.qty", "5")
	if ada.submit(422); strings.Contains(ada.html, "data-ls-merged") {
		t.Error("the form shows saved rows that the user knows")
	}
	s.bill.Lines = append(s.bill.Lines, nut())
	ada.submit(422, "These are too many.", "together with the saved rows: <q>Bolt, 1; Nut, 1</q>")
}

func TestUnreadableCellBringsAdviceOnlyOnTheChangedCells(t *testing.T) {
	s := newBillSite(t, itemAndQty, billLine{ID: 1, Item: "Banned", Qty: 1}, nut())
	ada := s.open().set("lines.0.qty", "x").set("lines.1.item", "Banned")
	w := ada.send(ada.address, "application/x-www-form-urlencoded", ada.values.Encode())
	if page := w.Body.String(); strings.Contains(page, "Line 0 is banned.") || !strings.Contains(page, "Line 1 is banned.") {
		t.Errorf("the answer is %s", page)
	}
}

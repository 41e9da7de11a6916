package web_test

import (
	"database/sql"
	"fmt"
	"net/http"
	"strings"
	"testing"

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
	s := newBillSite(t, itemAndQty, bolt(), nut(), screw())
	s.tidy = func(b *bill) {
		for i := range b.Lines {
			b.Lines[i].ID = i + 1
		}
	}
	ada := s.open().set("lines.1.qty", "50")
	s.open().press("remove:lines.0").submit(303)
	if status, _ := ada.try(); s.bill.Lines[1].Qty != 1 {
		t.Errorf("Ada has changed Nut: status %d, stored %v", status, s.bill.Lines)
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
		fmt.Fprintf(w, "<output>%v</output>", entered)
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

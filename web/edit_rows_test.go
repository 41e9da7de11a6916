package web_test

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

func withLoans(loans ...patronLoan) patron { return patron{Name: "Ada", Loans: loans} }

var (
	loanA = patronLoan{ID: 7, Title: "A", Fee: 1.234, Shelf: "s1", Cost: 5, note: "a"}
	loanB = patronLoan{ID: 8, Title: "B", Fee: 2.345, Shelf: "s2", Cost: 6, note: "b"}
	loanC = patronLoan{ID: 9, Title: "C", Fee: 3.456, Shelf: "s3", Cost: 7, note: "c"}
)

func retitled(loan patronLoan, title string) patronLoan {
	loan.Title = title
	return loan
}

func loanRows(hasIDs bool) func(*editTemplate, patron) {
	return func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			if hasIDs {
				w.field(`<input type="hidden" @>`, row.Name("id"), loan.ID)
			}
			w.field(`<input @>`, row.Name("title"), loan.Title)
			w.field(`<input @>`, row.Name("fee"), fmt.Sprintf("%.2f", loan.Fee))
			w.with(`<button @>Remove</button>`, row.Remove())
		}
		w.with(`<button @>Add</button>`, views.AddRow("loans"))
	}
}

func withAndWithoutIDs(t *testing.T, test func(t *testing.T, content func(*editTemplate, patron))) {
	t.Run("hidden ids", func(t *testing.T) { test(t, loanRows(true)) })
	t.Run("no ids", func(t *testing.T) { test(t, loanRows(false)) })
}

func TestE1_RowsKeepWhatTheUserHasNotChanged(t *testing.T) {
	withAndWithoutIDs(t, func(t *testing.T, content func(*editTemplate, patron)) {
		s := newEditSite(t, withLoans(loanA, loanB, loanC), content)
		untouched, same := s.open(), s.open()
		s.open().set("loans.1.title", "B2").submit(303)
		same.set("loans.1.title", "B2").submit(303)
		untouched.submit(303)
		s.want(withLoans(loanA, retitled(loanB, "B2"), loanC))

		tab := s.open().press("remove:loans.0").press("add:loans").set("loans.3.title", "D").press("add:loans").press("remove:loans.4")
		tab.set("loans.2.title", "C2").submit(303)
		s.want(withLoans(retitled(loanB, "B2"), retitled(loanC, "C2"), patronLoan{Title: "D"}))

		s.open().press("remove:loans.0").press("remove:loans.1").press("remove:loans.2").submit(303)
		s.want(withLoans([]patronLoan{}...))
		s.open().press("add:loans").set("loans.0.title", "First").submit(303)
		s.want(withLoans(patronLoan{Title: "First"}))
	})
}

func TestE2_ListWithoutIDsIsOneField(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), loanRows(false))
	keeps, yields := s.open().set("loans.1.title", "Mine"), s.open().press("remove:loans.0")
	s.change(func(p *patron) { p.Loans = []patronLoan{loanC, retitled(loanA, "A2"), loanB} })
	keeps.submit(422, `data-ls-conflict="loans"`, "<q>C, 3.46; A2, 1.23; B, 2.35</q>", `value="Mine"`)
	keeps.set("_ls_choice:loans", "mine").submit(303)
	s.want(withLoans(loanA, retitled(loanB, "Mine")))

	yields.submit(422).set("_ls_choice:loans", "saved").set("name", "").submit(422, `value="A"`, `value="Mine"`)
	yields.set("name", "Ada").set("loans.0.title", "A3").submit(303)
	s.want(withLoans(retitled(loanA, "A3"), retitled(loanB, "Mine")))
}

func TestE2_RestartWithoutKeysKeepsTheRows(t *testing.T) {
	withAndWithoutIDs(t, func(t *testing.T, content func(*editTemplate, patron)) {
		s := newEditSite(t, withLoans(loanA, loanB), content)
		tab, late := s.open().press("add:loans").set("loans.2.title", "D").set("loans.1.title", "B2"), s.open()
		s.restart(web.Config{})
		tab.submit(422, "out of date").submit(303)
		s.want(withLoans(loanA, retitled(loanB, "B2"), patronLoan{Title: "D"}))
		late.set("loans.0.title", "A2").submit(422, "<q>A, 1.23; B2, 2.35; D, 0.00</q>").submit(422)
	})
}

func TestE4_RowsKeepTheirItemsAfterARotationOfKeys(t *testing.T) {
	withAndWithoutIDs(t, func(t *testing.T, content func(*editTemplate, patron)) {
		older, newer := bytes.Repeat([]byte{1}, 32), bytes.Repeat([]byte{2}, 32)
		s := newEditSite(t, withLoans(loanA, loanB), content)
		s.restart(web.Config{Keys: [][]byte{older}})
		tab := s.open()
		s.restart(web.Config{Keys: [][]byte{newer, older}})
		tab.press("remove:loans.0").set("loans.1.title", "B2").submit(303)
		s.want(withLoans(retitled(loanB, "B2")))
	})
}

func TestE3_OwnSaveOfAListIsNoConflict(t *testing.T) {
	withAndWithoutIDs(t, func(t *testing.T, content func(*editTemplate, patron)) {
		s := newEditSite(t, withLoans(loanA, loanB, loanC), content)
		tab := s.open().press("remove:loans.0").press("add:loans").set("loans.3.title", "D").set("loans.2.title", "C2")
		tab.submitByScript(200)
		if tab.storedPart("loans") != s.open().storedPart("loans") {
			t.Error("the base of the saved list differs from that of the next rendering")
		}
		tab.set("loans.3.title", "D2").set("loans.1.title", "B2").submitByScript(200)
		s.want(withLoans(retitled(loanB, "B2"), retitled(loanC, "C2"), patronLoan{Title: "D2"}))

		// An update has numbered the rows again, and the client still holds the token of its submit.
		s.open().set("_ls_base:loans", tab.values.Get("_ls_base:loans")).set("loans.1.title", "C3").submitByScript(200)
		s.want(withLoans(retitled(loanB, "B2"), retitled(loanC, "C3"), patronLoan{Title: "D2"}))
	})
}

func TestE4_FieldsThatARowDoesNotOfferCannotBeSet(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), loanRows(true))
	s.open().set("loans.0.shelf", "x").submit(422, "“Shelf” cannot be changed")
	s.open().set("loans.0.cost", "1").submit(422, "is not a field of this form")
	s.open().set("loans.0.id", "99").submit(422, "cannot be changed")
	s.open().press("add:loans").set("loans.2.shelf", "x").submit(422, "“Shelf” cannot be changed")
	s.open().set("loans.5.title", "x").set("loans.5.shelf", "x").submit(422, "“Shelf” cannot be changed")
	s.want(withLoans(loanA, loanB))
	s.open().set("loans.5.title", "Copy").set("loans.5.id", "7").submit(303) // a script has copied a row
	s.want(withLoans(loanA, loanB, patronLoan{Title: "Copy"}))
}

func TestE4_EmptyPasswordInARowChangesNothing(t *testing.T) {
	s := newEditSite(t, withLoans(loanA), func(w *editTemplate, p patron) {
		for row := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<input type="password" @>`, row.Name("title"), nil)
		}
	})
	tab := s.open().set("loans.0.title", "new")
	tab.submitByScript(200)
	tab.set("loans.0.title", "").submitByScript(200)
	s.want(withLoans(retitled(loanA, "new")))
}

func TestE1_ListInARowKeepsWhatTheUserHasNotChanged(t *testing.T) {
	withParts := func(loan patronLoan, parts ...patronLoan) patronLoan {
		loan.Parts = parts
		return loan
	}
	s := newEditSite(t, withLoans(withParts(loanA, loanB, loanC)), func(w *editTemplate, p patron) {
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<input @>`, row.Name("title"), loan.Title)
			for inner, part := range views.Rows(w.ctx, row.Name("parts"), loan.Parts) {
				w.field(`<input @>`, inner.Name("title"), part.Title)
				w.with(`<button @>Remove</button>`, inner.Remove())
			}
			w.with(`<button @>Add</button>`, views.AddRow(row.Name("parts")))
		}
		w.with(`<button @>Add</button>`, views.AddRow("loans"))
	})
	tab := s.open().press("remove:loans.0.parts.0").set("loans.0.parts.1.title", "C2")
	tab.press("add:loans").press("add:loans.1.parts").set("loans.1.parts.0.title", "E").submitByScript(200)
	tab.set("loans.1.parts.0.title", "E2").submitByScript(200)
	s.want(withLoans(withParts(loanA, retitled(loanC, "C2")), withParts(patronLoan{}, patronLoan{Title: "E2"})))
}

func TestE4_DisabledListCannotBeChanged(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<input disabled @>`, row.Name("title"), loan.Title)
		}
	})
	s.open().set("name", "Bea").submit(303)
	s.open().set("_ls_shown").set("loans.1", "").submit(422, "“Loans” cannot be changed")
	s.want(patron{Name: "Bea", Loans: []patronLoan{loanA, loanB}})
}

func TestE1_ItemsThatTheTemplateLeavesOutStay(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB, loanC), func(w *editTemplate, p patron) {
		p.Loans = slices.DeleteFunc(slices.Clone(p.Loans), func(loan patronLoan) bool { return loan.ID == loanA.ID })
		loanRows(false)(w, p)
	})
	s.open().set("loans.0.title", "B2").submit(422).set("_ls_choice:loans", "mine").submit(303)
	s.want(withLoans(retitled(loanB, "B2"), loanC, loanA))
}

func TestE4_ListWithoutRowsFailsInTests(t *testing.T) {
	s := newEditSite(t, withLoans(loanA), func(w *editTemplate, p patron) { w.field(`<input @>`, "loans.0.title", p.Loans[0].Title) })
	w := httptest.NewRecorder()
	if s.ServeHTTP(w, httptest.NewRequest("GET", "/page", nil)); w.Code != http.StatusInternalServerError {
		t.Errorf("status %d", w.Code)
	}
}

func TestS36_CostOfAnEditIsLinearInItsRows(t *testing.T) {
	cost := func(rows int) (allocations float64, size int) {
		var loans []patronLoan
		for i := range rows {
			loans = append(loans, patronLoan{ID: i + 1, Title: fmt.Sprint("Title ", i), Fee: float64(i)})
		}
		s := newEditSite(t, withLoans(loans...), loanRows(true))
		return testing.AllocsPerRun(1, func() {
			tab := s.open()
			size = len(tab.values.Encode())
			tab.set("loans.0.title", s.stored().Loans[0].Title+"!").submitByScript(200)
		}), size
	}
	small, _ := cost(100)
	large, size := cost(1000)
	if large > 12*small || size > 300_000 {
		t.Errorf("100 rows take %v allocations, 1,000 take %v and %d bytes", small, large, size)
	}
}

package web_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

func TestE4_RowsThatTheTemplateSkipsAreNeverRemoved(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), func(w *editTemplate, p patron) {
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			if loan.ID == loanA.ID {
				w.field(`<input @>`, row.Name("title"), loan.Title)
			} else if loan.Title == "Removable" {
				w.with(`<button @>Remove</button>`, row.Remove())
			}
		}
	})
	s.open().set("_ls_shown").set("loans.0.title", "A2").submit(303)
	s.want(withLoans(retitled(loanA, "A2"), loanB))

	tab := s.open().set("loans.0.title", "A3")
	s.change(func(p *patron) { p.Loans = []patronLoan{loanA, loanB, loanC} })
	tab.submit(422).set("_ls_choice:loans", "mine").submit(303)
	s.want(withLoans(retitled(loanA, "A3"), loanB, loanC))

	s.change(func(p *patron) { p.Loans = []patronLoan{loanA, retitled(loanB, "Removable"), loanC} })
	s.open().press("remove:loans.1").submit(303)
	s.want(withLoans(loanA, loanC))
}

func TestE2_KeepMineGivesNoRowToAnotherItem(t *testing.T) {
	withAndWithoutIDs(t, func(t *testing.T, content func(*editTemplate, patron)) {
		s := newEditSite(t, withLoans(loanA), content)
		tab := s.open().set("loans.0.title", "Mine")
		s.change(func(p *patron) { p.Loans = []patronLoan{loanC} })
		tab.submit(422).set("_ls_choice:loans", "mine").submit(303)
		loans := s.stored().Loans
		if got := loans[len(loans)-1]; fmt.Sprint(got) != fmt.Sprint(patronLoan{Title: "Mine", Fee: 1.23}) {
			t.Errorf("the user's row is stored as %v", got)
		}
	})
}

func TestE2_KeepMineWorksIfAReadOnlyFieldOfARowHasChanged(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		s := newEditSite(t, withLoans(loanA), func(w *editTemplate, p patron) {
			for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
				w.field(`<input @>`, row.Name("title"), loan.Title)
				w.field(`<input readonly @>`, row.Name("shelf"), loan.Shelf)
			}
		})
		tab, moved := s.open().set("loans.0.title", "Mine"), loanA
		moved.Shelf = "s9"
		s.change(func(p *patron) { p.Loans = []patronLoan{moved} })
		if restarts {
			s.restart(web.Config{})
		}
		tab.submit(422).submit(422, "<q>A, s9</q>").set("_ls_choice:loans", "mine").submit(303)
		s.want(withLoans(retitled(moved, "Mine")))
	}
}

func TestE1_FirstOptionCanBeChosenIfNoneIsStored(t *testing.T) {
	record := patron{Name: "Ada", Color: "retired"}
	s := newEditSite(t, record, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		w.field(`<select @><option>red</option><option>blue</option></select>`, "color", p.Color)
		w.field(`<select @><option>1</option><option>2</option></select>`, "level", p.Level)
	})
	s.open().set("color", "").set("level", "").set("name", "").submit(422).set("color", "").set("level", "").set("name", "Bea").submit(303)
	s.want(patron{Name: "Bea", Color: "retired"})
	s.open().set("color", "red").set("level", "1").submit(303)
	s.want(patron{Name: "Bea", Color: "red", Level: 1})
	if page := s.open().html; strings.Contains(page, `<option value=""`) {
		t.Errorf("a select with its stored value has an empty option: %s", page)
	}
}

func TestE4_NestedStructCanBeSetToNil(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Home: &patronHome{"Bonn", "Main"}}, nameAndEmail)
	s.answer.Editable = []string{"home"}
	for _, tc := range []struct {
		document string
		want     *patronHome
	}{
		{`{"from":{"home":{"city":"Bonn","street":"Main"}},"to":{"home":{"city":"","street":""}}}`, &patronHome{}},
		{`{"from":{},"to":{"home":{"city":"Ulm"}}}`, &patronHome{City: "Ulm"}},
		{`{"from":{"home":{"city":"Ulm"}},"to":{"home":null}}`, nil},
	} {
		if w := s.send("/", "application/json", tc.document); w.Code != http.StatusOK {
			t.Fatalf("%s: %d %s", tc.document, w.Code, w.Body)
		}
		s.want(patron{Name: "Ada", Home: tc.want})
	}
	s.change(func(p *patron) { p.Home = &patronHome{"Bonn", "Main"} })
	s.fill = append(s.fill, func(_ *http.Request, e *patronEdit) error { return e.Set("home", nil) })
	s.open().submit(303)
	s.want(patron{Name: "Ada"})
}

func TestE4_MisspeltNameInChangedLetsNothingPass(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, nameAndEmail)
	s.fill = append(s.fill, func(_ *http.Request, e *patronEdit) error {
		if e.Changed("Email") {
			return &web.Error{Status: http.StatusForbidden}
		}
		return nil
	})
	s.open().set("email", "new").submit(500)
	s.want(patron{Name: "Ada"})
}

func TestE2_KeepMineWorksIfARowWithAReadOnlyFieldIsGone(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), func(w *editTemplate, p patron) {
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<input type="hidden" @>`, row.Name("id"), loan.ID)
			w.field(`<input @>`, row.Name("title"), loan.Title)
			w.field(`<input readonly @>`, row.Name("shelf"), loan.Shelf)
		}
	})
	tab := s.open().set("loans.1.title", "Mine")
	s.change(func(p *patron) { p.Loans = []patronLoan{loanA} })
	tab.submit(422).set("_ls_choice:loans", "mine").submit(303)
	s.want(withLoans(loanA, patronLoan{Title: "Mine", Shelf: loanB.Shelf}))
}

func TestE1_FirstOptionCanBeChosenInARow(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), func(w *editTemplate, p patron) {
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<select @><option>new</option><option>old</option></select>`, row.Name("shelf"), loan.Shelf)
		}
		w.with(`<button @>Add</button>`, views.AddRow("loans"))
	})
	s.open().set("loans.0.shelf", "new").set("loans.1.shelf", "").submit(303)
	moved := loanA
	moved.Shelf = "new"
	s.want(withLoans(moved, loanB))

	tab := s.open().set("loans.1.shelf", "").press("add:loans")
	if count := strings.Count(tab.html, `<option value=""`); count != 1 {
		t.Errorf("%d selects have an empty option, and the added row needs none: %s", count, tab.html)
	}
}

func TestE4_FillFunctionGetsNoValueForAFieldThatTheFormLacks(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, nameAndEmail)
	s.fill = append(s.fill, func(_ *http.Request, e *patronEdit) error {
		if password := e.Value().Password; password != "" {
			return e.Set("Hash", "hash of "+password)
		}
		return nil
	})
	s.restart(web.Config{})
	s.open().set("name", "Bea").set("password", "x").set("_ls_choice:password", "saved").submit(303)
	s.want(patron{Name: "Bea"})
}

package web_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// These tests send lists whose rows have ids as a browser without JavaScript does.

var loanD = patronLoan{ID: 10, Title: "D"}

// loansWithWrittenIDs writes the id itself, as the starter does, so a row loses it when its item is gone.
func loansWithWrittenIDs(w *editTemplate, p patron) {
	w.field(`<input @>`, "name", p.Name)
	for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
		_, _ = fmt.Fprintf(w, `<input type="hidden" name="%s" value="%d">`, row.Name("id"), loan.ID)
		w.field(`<input @>`, row.Name("title"), loan.Title)
		w.field(`<input @>`, row.Name("fee"), fmt.Sprintf("%.2f", loan.Fee))
		_, _ = fmt.Fprintf(w, `<input readonly name="%s" value="%s">`, row.Name("shelf"), loan.Shelf)
		w.with(`<button @>Remove</button>`, row.Remove())
	}
	w.with(`<button @>Add</button>`, views.AddRow("loans"))
}

func withBothKindsOfID(t *testing.T, test func(t *testing.T, content func(*editTemplate, patron))) {
	t.Run("from Field", func(t *testing.T) { test(t, loanRows(true)) })
	t.Run("from the template", func(t *testing.T) { test(t, loansWithWrittenIDs) })
}

func (s *editSite) setLoans(loans ...patronLoan) { s.change(func(p *patron) { p.Loans = loans }) }

func withFee(loan patronLoan, fee float64) patronLoan {
	loan.Fee = fee
	return loan
}

func TestE2_RowsWithIDsMergeByRowAndByCell(t *testing.T) {
	withBothKindsOfID(t, func(t *testing.T, content func(*editTemplate, patron)) {
		s := newEditSite(t, withLoans(loanA, loanB, loanC), content)
		tab := s.open().set("loans.1.title", "Mine").press("add:loans").set("loans.3.title", "New")
		moved := withFee(loanB, 7.777)
		moved.Shelf = "moved"
		s.setLoans(loanD, moved, loanC)
		tab.press("remove:loans.2").press("update").submit(303)
		s.want(withLoans(loanD, retitled(moved, "Mine"), patronLoan{Title: "New"}))
	})
}

func TestE2_AnswersConcernOnlyTheDisputedParts(t *testing.T) {
	theirA, theirC := withFee(retitled(loanA, "Theirs"), 7.777), retitled(loanC, "C2")
	for choice, want := range map[string][]patronLoan{
		"mine":  {withFee(retitled(theirA, "Mine"), 9), loanD, {Title: "B2", Fee: 2.35}, {Title: "New"}},
		"saved": {theirA, theirC, loanD, {Title: "New"}},
	} {
		for _, rendersFirst := range []bool{false, true} {
			withBothKindsOfID(t, func(t *testing.T, content func(*editTemplate, patron)) {
				s := newEditSite(t, withLoans(loanA, loanB, loanC), content)
				tab := s.open().set("loans.0.title", "Mine").set("loans.0.fee", "9").set("loans.1.title", "B2")
				tab.press("add:loans").set("loans.3.title", "New").press("remove:loans.2")
				s.setLoans(theirA, theirC, loanD)
				tab.submit(422, "“Title” in row 1 (Mine): <q>Theirs</q>", "“Fee” in row 1 (Mine): <q>7.78</q>",
					"has removed row 2 (B2), which you have changed.", "a row that you have removed: <q>C2, 3.46")
				if tab.set("_ls_choice:loans", choice); rendersFirst {
					tab.press("update").press("update")
					if got := tab.titles(); got != map[string]string{"mine": "Mine B2 New", "saved": "Theirs C2 New"}[choice] {
						t.Errorf("after %q, the form shows %s", choice, got)
					}
				}
				tab.submit(303)
				s.want(withLoans(want...))
			})
		}
	}
}

// titles returns those that the rows show.
func (tab *editTab) titles() string {
	var titles []string
	for index := range 10 {
		titles = append(titles, tab.values[fmt.Sprintf("loans.%d.title", index)]...)
	}
	return strings.Join(titles, " ")
}

func TestE2_ChoiceHoldsOnlyForTheValueThatItHasShown(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), loanRows(true))
	tab := s.open().set("loans.0.title", "Mine")
	s.setLoans(retitled(loanA, "First"), loanB)
	tab.submit(422, "<q>First</q>").set("_ls_choice:loans", "mine")
	s.setLoans(retitled(loanA, "Second"), loanB)
	tab.submit(422, "<q>Second</q>").set("_ls_choice:loans", "mine")
	s.setLoans(retitled(loanA, "Second"), retitled(loanB, "B2"))
	tab.set("loans.0.title", "A").submit(303) // the value with which the form has begun is an entry now
	s.want(withLoans(loanA, retitled(loanB, "B2")))
}

func TestE2_ChoiceCoversOnlyWhatItsMessageNames(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), loanRows(true))
	tab := s.open().set("loans.0.title", "Mine").set("loans.1.title", "Mine too")
	s.setLoans(retitled(loanA, "A2"), retitled(loanB, "B2"))
	tab.press("remove:loans.0").set("_ls_choice:loans", "mine").submit(422, "a row that you have removed: <q>A2, 1.23</q>")
}

func TestE2_RowThatIsStoredAlreadyIsNotAddedUnasked(t *testing.T) {
	for choice, want := range map[string][]patronLoan{"mine": {loanA, loanD, {Title: "D"}, {Title: "E"}}, "saved": {loanA, loanD, {Title: "E"}}} {
		for title, shows := range map[string]string{"D": "", "Corrected": "?"} { // the client sends the mark after a lost answer
			s := newEditSite(t, withLoans(loanA), loanRows(true))
			tab := s.open().press("add:loans").set("loans.1.title", title).press("add:loans").set("loans.2.title", "E")
			s.setLoans(loanA, loanD)
			tab.set("_ls_shows:loans", shows).submit(422, "Row 2 ("+title+") may be saved already, as: <q>D, 0.00</q>")
			tab.set("loans.1.title", "D").set("_ls_choice:loans", choice).submit(303)
			s.want(withLoans(want...))
		}
	}
}

func TestE2_RowCanBeAddedToAListThatWasEmpty(t *testing.T) {
	s := newEditSite(t, withLoans(), loanRows(true))
	tab := s.open()
	s.setLoans(loanA)
	tab.press("add:loans").set("loans.1.title", "New").submit(303)
	s.want(withLoans(loanA, patronLoan{Title: "New"}))

	type unnumbered struct {
		Words []struct{ Text string }
	}
	form, record := views.DefineForm[actors.Edit[unnumbered]]("unnumbered"), unnumbered{}
	s.get = func(*http.Request) (templ.Component, error) {
		return formAround(form.Form(s.action), patron{}, func(w *editTemplate, _ patron) {
			for row, word := range views.Rows(w.ctx, "Words", record.Words) {
				w.field(`<input @>`, row.Name("Text"), word.Text)
			}
			w.with(`<button @>Add</button>`, views.AddRow("Words"))
		}), nil
	}
	s.post = web.Handle(s.live, form, func(_ http.ResponseWriter, _ *http.Request, e actors.Edit[unnumbered]) (actors.None, error) {
		return actors.None{}, e.Apply(&record)
	}, web.Answer{Stay: true, Again: s.get})
	tab = s.open()
	record.Words = []struct{ Text string }{{"theirs"}}
	tab.press("add:Words").set("Words.1.Text", "mine").submit(422, "Someone else has saved: <q>theirs</q>")
}

// An update has brought the other's changes into a form that keeps its token.
func TestE2_CellsAndRowsOfAnUpdateAreNoEntries(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), loanRows(true))
	first := s.open()
	s.setLoans(loanC, retitled(loanB, "Theirs"))
	updated := func() *editTab {
		tab := s.open()
		return tab.set("_ls_shows:loans", tab.values.Get("_ls_base:loans")).set("_ls_base:loans", first.values.Get("_ls_base:loans"))
	}
	updated().set("loans.1.title", "Mine").submit(422, "<q>Theirs</q>")
	tab, old := updated().set("loans.1.fee", "9"), updated().set("loans.1.fee", "9").set("_ls_shows:loans")
	s.setLoans(loanA, loanB)
	old.set("loans.0.title", "C2") // this request does not say what it shows
	tab.submit(303)
	s.want(withLoans(loanA, withFee(loanB, 9)))
	old.submit(422, "Someone else has saved: <q>")
}

func TestE3_SecondSaveFindsTheRowThatTheFirstHasAdded(t *testing.T) {
	s := newEditSite(t, withLoans(loanA), loanRows(true))
	tab := s.open().press("add:loans").set("loans.1.title", "D")
	tab.submitByScript(200)
	s.setLoans(retitled(loanA, "Theirs"), loanD, loanC)
	tab.set("loans.1.title", "D2").submitByScript(200)
	s.want(withLoans(retitled(loanA, "Theirs"), retitled(loanD, "D2"), loanC))
}

func TestE2_ProblemOfAMergedListIsAtTheUsersRow(t *testing.T) {
	refuse := func(e patronEdit) error {
		merged := withLoans(loanB, loanC, loanD)
		if err := e.Apply(&merged); err != nil {
			return err
		}
		var problems actors.Problems
		for i, loan := range merged.Loans {
			problems.Check(fmt.Sprintf("loans.%d.title", i), loan.Title != "Wrong" && loan.Title != "D", "wrong", "Wrong.")
		}
		return problems.Err()
	}
	shelves := actors.Define("shelf", func() patron { return patron{} })
	shelve := actors.Message[patronEdit, actors.None](shelves, "shelve")
	shelve.Handle(func(_ *patron, _ *actors.Turn[patron], e patronEdit) (actors.None, error) {
		return actors.None{}, refuse(e)
	})

	s := newEditSite(t, withLoans(loanA, loanB, loanC), loanRows(true))
	s.rt = runtimetest.Open(t, shelves)
	s.restart(web.Config{})
	want := func() {
		t.Helper()
		var fields []string
		for _, field := range s.open().set("loans.2.title", "Wrong").submitByScript(422).Error.Fields {
			fields = append(fields, field.Field)
		}
		if !slices.Equal(fields, []string{"loans.2.title", "loans"}) {
			t.Errorf("the errors are at %q", fields)
		}
	}
	s.post = web.Handle(s.live, editPatron, func(_ http.ResponseWriter, _ *http.Request, e patronEdit) (actors.None, error) {
		return actors.None{}, refuse(e)
	}, s.answer)
	want()

	s.get = func(*http.Request) (templ.Component, error) {
		return withChild(views.Object(shelves.Ref("1")), formAround(views.Form(shelve, s.action), s.stored(), s.content)), nil
	}
	s.post = web.Action(s.live, shelve, func(*http.Request) (actors.Ref[patron], error) { return shelves.Ref("1"), nil }, web.Answer{Stay: true})
	want()
}

func TestE2_CellThatIsGivenUpIsNoEntryIfItsRowIsGone(t *testing.T) {
	s := newEditSite(t, withLoans(loanA, loanB), loanRows(true))
	tab := s.open().set("loans.0.title", "Mine")
	s.setLoans(retitled(loanA, "Theirs"), loanB)
	tab.submit(422).set("_ls_choice:loans", "saved")
	s.setLoans(loanB)
	tab.press("update").submit(303)
	s.want(withLoans(loanB))
}

package web_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const notAvailable = "has a choice that is not available."

func TestE4_DisabledChoiceCannotBeSwitchedOn(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	mustWork(t, err)
	record := patron{Name: "Ada", Labels: []string{"old"}, Color: "red", Level: 1}
	for _, tc := range []struct {
		html, name string
		value      any
		allowed    string
		refused    []string
	}{
		{`<input type="checkbox" value="reader" @><input type="checkbox" value="admin" disabled @>`, "labels", record.Labels, "reader", []string{"admin", " admin "}},
		{`<input type="checkbox" value="reader" @><fieldset disabled><input type="checkbox" value="admin" @></fieldset>`, "labels", record.Labels, "reader", []string{"admin"}},
		{`<select multiple @><option>reader</option><option disabled>admin</option></select>`, "labels", record.Labels, "reader", []string{"admin"}},
		{`<select @><option>red</option><option>blue</option><optgroup disabled><option>gold</option></optgroup></select>`, "color", record.Color, "blue", []string{"gold"}},
		{`<button value="blue" @></button><button value="gold" disabled @></button>`, "color", nil, "blue", []string{"gold"}},
		{`<select @><option disabled value=""></option><option>red</option><option value="">None</option></select>`, "color", record.Color, "", nil},
		{`<input type="radio" value="0" @><input type="radio" value="1" @><input type="radio" value="9" disabled @>`, "level", record.Level, "0", []string{"9", "+09", "9.0"}},
		{`<select @><option disabled value=""></option><option>0</option><option>1</option></select>`, "level", record.Level, "0", nil},
		{`<input type="radio" value="2026-03-04T09:00" @><input type="radio" value="2026-03-04T10:00" disabled @>`, "due", nil, "2026-03-04T09:00",
			[]string{"2026-03-04T10:00", "2026-03-04T09:00Z"}},
	} {
		s := newEditSite(t, record, func(w *editTemplate, _ patron) { w.field(tc.html, tc.name, tc.value) })
		s.restart(web.Config{Location: func(*http.Request) *time.Location { return berlin }})
		for _, value := range tc.refused {
			s.open().set(tc.name, value).submit(422, notAvailable).set(tc.name, value).submit(422, notAvailable)
		}
		s.want(record)
		s.open().set(tc.name, tc.allowed).submit(303)
	}
}

func TestE4_DisabledChoiceThatIsOnStaysOnUntilItIsReplaced(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Labels: []string{"admin"}, Color: "gold"}, func(w *editTemplate, p patron) {
		w.field(`<input type="checkbox" value="reader" @><input type="checkbox" value="admin" disabled @>`, "labels", p.Labels)
		w.field(`<select @><option>red</option><option disabled>gold</option></select>`, "color", p.Color)
	})
	tab := s.open().set("labels", "reader", "admin") // a script sends disabled boxes too
	tab.set("color", "red").submitByScript(200)
	tab.set("color", "gold").submit(422, notAvailable)
	s.want(patron{Name: "Ada", Labels: []string{"reader", "admin"}, Color: "red"})
}

func TestE4_DisabledChoiceCannotBeSwitchedOnInARow(t *testing.T) {
	record := withLoans(patronLoan{ID: 1, Title: "A", Shelf: "low"})
	s := newEditSite(t, record, func(w *editTemplate, p patron) {
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<select @><option>low</option><option>high</option><option disabled>safe</option></select>`, row.Name("shelf"), loan.Shelf)
		}
		w.with(`<button @>Add</button>`, views.AddRow("loans"))
	})
	add := views.AddRow("loans")["value"].(string)
	s.open().set("loans.0.shelf", "safe").submit(422, notAvailable)
	s.open().press(add).set("loans.1.shelf", "safe").submit(422, notAvailable)
	s.open().set("loans.1.shelf", "safe").submit(422, notAvailable) // a script has added the row
	s.want(record)
	s.open().press(add).set("loans.1.shelf", "high").submit(303)
}

func TestE4_ChoicesFollowTheRenderingWithTheEntries(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Labels: []string{"a", "c"}, Loans: []patronLoan{{ID: 1, Shelf: "low"}}}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		before, after := "disabled", ""
		if views.Was(w.ctx, "name") == "Bea" {
			before, after = after, before
		}
		locks := strings.NewReplacer("BEFORE", before, "AFTER", after)
		w.field(locks.Replace(`<input type="checkbox" value="a" BEFORE @><input type="checkbox" value="b" BEFORE @>`+
			`<input type="checkbox" value="c" AFTER @><input type="checkbox" value="d" AFTER @>`), "labels", p.Labels)
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(locks.Replace(`<select @><option>low</option><option BEFORE>safe</option></select>`), row.Name("shelf"), loan.Shelf)
		}
	})
	tab := s.open().set("name", "Bea").press("more").set("labels", "d").submit(422, notAvailable)
	tab.set("labels", "b").set("loans.0.shelf", "safe").submit(303)
	s.want(patron{Name: "Bea", Labels: []string{"b", "c"}, Loans: []patronLoan{{ID: 1, Shelf: "safe"}}})
}

func TestE2_KeepMineLeavesOutABoxThatCameWithTheOtherValue(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Labels: []string{"a"}}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		for _, label := range slices.Compact(append([]string{"b", "a"}, p.Labels...)) {
			w.field(`<input type="checkbox" value="`+label+`" @>`, "labels", p.Labels)
		}
	})
	changed, untouched := s.open(), s.open()
	s.change(func(p *patron) { p.Labels = []string{"c"} })
	untouched.set("name", "").submit(422).set("name", "Bea").submit(303)
	s.want(patron{Name: "Bea", Labels: []string{"c"}})
	changed.set("labels", "b", "a").submit(422, "<q>c</q>").set("_ls_choice:labels", "mine").submit(303)
	s.want(patron{Name: "Bea", Labels: []string{"b", "a"}})
}

// A rule that reads Value must not be passed with a value that the visitor cannot store, because they would get the page of Answer.Again.
func TestE4_ValueHasOnlyWhatTheVisitorMayChangeOrWasShown(t *testing.T) {
	s := newEditSite(t, patron{ID: 1, Name: "Ada", Email: "stored", Loans: []patronLoan{loanA}}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		w.field(`<input readonly @>`, "email", p.Email)
		w.field(`<select @><option value=""></option><option disabled>forged</option></select>`, "color", p.Color)
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<input @>`, row.Name("title"), loan.Title)
		}
	})
	s.answer.Editable = []string{"name"}
	var seen patron
	s.fill = append(s.fill, func(_ *http.Request, e *patronEdit) error {
		seen = e.Value()
		texts := []string{seen.Email, seen.Notes, seen.Color}
		for _, loan := range seen.Loans {
			texts = append(texts, loan.Shelf)
		}
		if slices.Contains(texts, "forged") || seen.Home != nil {
			t.Errorf("Value has %+v", seen)
		}
		return nil
	})
	for _, name := range []string{"email", "notes", "color", "home.city", "loans.0.shelf"} {
		s.open().set(name, "forged").submit(422)
		s.open().set(name, "forged").set("_ls_base:"+name, "a.b~c").submit(422)
	}
	const others = `"id":7,"notes":"forged","home":{"city":"forged"},"loans":[{"shelf":"forged"}]`
	w := s.send("/", "application/json", `{"from":{"name":"Ada",`+others+`},"to":{"name":"Bea",`+others+`}}`)
	if w.Code != 200 || seen.ID != 7 || seen.Name != "Bea" {
		t.Errorf("status %d, and Value has %+v", w.Code, seen)
	}
}

// The page function reads its query from web.PageURL, as the guide says. The visitor may make admins only in record 1.
func TestE4_AnswerUnlocksNoChoiceForAPageThatTheVisitorOnlyNames(t *testing.T) {
	for _, button := range []string{"", `<button formaction="/preview">Preview</button>`} {
		s := newEditSite(t, patron{Name: "Ada"}, nil)
		s.get = func(r *http.Request) (templ.Component, error) {
			lock := "disabled"
			if web.PageURL(r).Query().Get("id") == "1" {
				lock = ""
			}
			return formAround(s.form.Form(""), s.stored(), func(w *editTemplate, p patron) {
				w.field(`<input type="checkbox" value="reader" @><input type="checkbox" value="admin" `+lock+` @>`, "labels", p.Labels)
				w.WriteString(button)
			}), nil
		}
		s.answer.Again = s.get
		s.openAt("/patrons?id=2", "/patrons?id=2").renderAsPage("/patrons?id=2", "/patrons?id=1").set("labels", "admin").submit(422, notAvailable)
		s.want(patron{Name: "Ada"})
	}
}

func TestE4_ValueHasNoForgedReadonlyCellAfterKeepMine(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Loans: []patronLoan{{ID: 1, Title: "A", Shelf: "stored"}}}, func(w *editTemplate, p patron) {
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<input type="hidden" @>`, row.Name("id"), loan.ID)
			w.field(`<input @>`, row.Name("title"), loan.Title)
			w.field(`<input readonly @>`, row.Name("shelf"), loan.Shelf)
		}
	})
	s.fill = append(s.fill, func(_ *http.Request, e *patronEdit) error {
		if loans := e.Value().Loans; len(loans) > 0 && loans[0].Shelf == "forged" {
			t.Errorf("Value has %+v", loans)
		}
		return nil
	})
	tab := s.open().set("_ls_base:loans", "a.b~c").set("loans.0.shelf", "forged").set("loans.0.title", "B").submit(422)
	tab.set("_ls_choice:loans", "mine").set("loans.0.shelf", "forged").submit(303)
}

func TestS36_AddedRowsWithDisabledOptionsCostLinearly(t *testing.T) {
	measure := func(n int) (size int, allocations float64) {
		s := newEditSite(t, patron{Name: "Ada", Loans: []patronLoan{{ID: 1, Shelf: "low"}}}, func(w *editTemplate, p patron) {
			var options strings.Builder
			for i := range n {
				fmt.Fprintf(&options, "<option disabled>s%d</option>", i)
			}
			for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
				w.field(`<select @><option>low</option>`+options.String()+`</select>`, row.Name("shelf"), loan.Shelf)
			}
		})
		s.fill = append(s.fill, func(*http.Request, *patronEdit) error { return actors.ErrUnauthorized })
		tab := s.open()
		for i := range n {
			tab.set(fmt.Sprintf("loans.%d.shelf", i), "low")
		}
		return len(tab.values.Encode()), testing.AllocsPerRun(1, func() { tab.submit(403) })
	}
	smallSize, small := measure(50)
	largeSize, large := measure(500)
	if large > 15*small {
		t.Errorf("a denied request of %d bytes has %.0f allocations, and one of %d has %.0f", smallSize, small, largeSize, large)
	}
}

func TestE1_DisabledTextAmongThoseOfOneNameStays(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Labels: []string{"second", "verified"}}, func(w *editTemplate, p patron) {
		w.field(`<input @><input disabled @>`, "labels", p.Labels)
	})
	s.open().set("labels", "new").submit(303)
	s.want(patron{Name: "Ada", Labels: []string{"new", "verified"}})
}

// The user can choose up to two labels, and swaps one.
func TestE1_UntickedBoxIsRemovedIfTheNextRenderingDisablesIt(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Labels: []string{"a", "b"}}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		chosen := p.Labels
		if views.Was(w.ctx, "name") != "" {
			chosen = views.WasAll(w.ctx, "labels")
		}
		for _, label := range []string{"a", "b", "c"} {
			lock := ""
			if len(chosen) >= 2 && !slices.Contains(chosen, label) {
				lock = "disabled"
			}
			w.field(`<input type="checkbox" value="`+label+`" `+lock+` @>`, "labels", p.Labels)
		}
	})
	s.open().set("labels", "b").press("update").set("labels", "b", "c").press("update").submit(303)
	s.want(patron{Name: "Ada", Labels: []string{"b", "c"}})
}

func TestE1_DisabledOptionAmongSelectsOfOneNameCanBeReplaced(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Labels: []string{"retired", "b"}}, func(w *editTemplate, p patron) {
		for range 2 {
			w.field(`<select @><option>a</option><option>b</option><option disabled>retired</option></select>`, "labels", p.Labels)
		}
	})
	s.open().set("labels", "a", "b").submit(303)
	s.want(patron{Name: "Ada", Labels: []string{"a", "b"}})
}

func TestE5_WebtestShowsADisabledBoxInAConflict(t *testing.T) {
	s, mux := newEditSite(t, patron{Name: "Ada"}, func(w *editTemplate, p patron) {
		w.field(`<input type="checkbox" value="reader" @><input type="checkbox" value="admin" disabled @>`, "labels", p.Labels)
	}), http.NewServeMux()
	s.get = func(r *http.Request) (templ.Component, error) {
		form, err := s.page(r)
		return withClient(form), err
	}
	s.answer.Again = s.get
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", s.live.Handler()))
	mux.Handle("/", s)
	form := webtest.Serve(t, s.live, mux).Visitor().Get("/patrons/1").Form("form").Fill("labels", "reader")
	s.change(func(p *patron) { p.Labels = []string{"admin"} })
	if form.Submit(); form.Conflicts()["labels"] != "admin" {
		t.Errorf("the conflicts are %q", form.Conflicts())
	}
	form.KeepMine("labels").Submit()
	s.want(patron{Name: "Ada", Labels: []string{"reader", "admin"}})
}

package web_test

import (
	"cmp"
	"context"
	"io"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

var (
	patronFields = views.Component1("patron_fields", wholePatron, func(p patron) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, out io.Writer) error {
			w := &editTemplate{ctx: ctx}
			loanRows(true)(w, p)
			_, err := io.WriteString(out, "<fieldset>"+w.String()+"</fieldset>")
			return err
		})
	})
	patronAroundFields = views.Component1("patron_around_fields", wholePatron, func(patron) templ.Component {
		return withChild(views.Form(changePatron, "/patrons/1"), patronFields)
	})
)

func TestE2_KeepMineWorksInAComponentInsideOfTheForm(t *testing.T) {
	s, ref := newEditSite(t, patron{}, nil), patrons.Ref("1")
	s.get = patronPage(patronAroundFields)
	s.post = web.Action(s.live, changePatron, firstPatron, web.Answer{Stay: true, Again: s.get})
	_, err := changePatron.Ask(t.Context(), s.rt, ref, actors.NewEdit(patron{}, patron{Loans: []patronLoan{loanA}}))
	mustWork(t, err)
	tab := s.open().set("name", "Mine").set("loans.0.title", "My title")
	s.open().set("name", "Other").set("loans.0.title", "Other title").submit(303)
	tab.submit(422, "<q>Other</q>", "<q>Other title</q>", `value="Mine"`, `value="My title"`)
	tab.set("_ls_choice:name", "mine").set("_ls_choice:loans", "mine").submit(303)
	if got := runtimetest.Snapshot(t, s.rt, ref); got.Name != "Mine" || got.Loans[0].Title != "My title" {
		t.Errorf("the actor has %v", got)
	}
}

func TestE2_EntryThatTheTemplateShowsItselfIsNotTakenForTheStoredValue(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", cmp.Or(views.Was(w.ctx, "name"), p.Name))
	})
	tab := s.open().set("name", "Mine")
	s.change(func(p *patron) { p.Name = "Other" })
	tab.submit(422, "<q>Other</q>").set("_ls_choice:name", "mine").submit(303)
	s.want(patron{Name: "Mine"})

	tab = s.open().set("name", "Later")
	s.restart(web.Config{})
	tab.submit(422, "out of date").submit(303)
	s.want(patron{Name: "Later"})
}

func TestE2_ConflictAtADependentSelectShowsTheStoredOption(t *testing.T) {
	options := map[string]string{"main": "<option>red</option><option>rose</option>", "dessert": "<option>gold</option>"}
	s := newEditSite(t, patron{Name: "main", Color: "rose"}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		w.field(`<select @>`+options[cmp.Or(views.Was(w.ctx, "name"), p.Name)]+`</select>`, "color", p.Color)
	})
	switches, stays := s.open().set("name", "dessert").set("color", "gold"), s.open().set("color", "red")
	s.change(func(p *patron) { p.Color = "red" })
	switches.submit(422, "<q>red</q>")

	s.change(func(p *patron) { p.Color = "retired" })
	stays.submit(422, "<q>(empty)</q>").set("_ls_choice:color", "mine").submit(303)
	s.want(patron{Name: "main", Color: "red"})
}

func TestE2_ConflictSaysThatAValueWithTheSameLabelIsAnotherOne(t *testing.T) {
	const options = `<option value="none">None</option><option value="ben1">Ben</option><option value="ben2">Ben</option>`
	s := newEditSite(t, patron{Color: "none", Loans: []patronLoan{retitled(loanA, "none")}}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		w.field(`<select @>`+options+`</select>`, "color", p.Color)
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<input type="hidden" @>`, row.Name("id"), loan.ID)
			w.field(`<select @>`+options+`</select>`, row.Name("title"), loan.Title)
		}
	})
	tab := s.open().set("name", "Ada King").set("color", "ben1").set("loans.0.title", "ben1")
	s.change(func(p *patron) { p.Name, p.Color, p.Loans = "Ada  King", "ben2", []patronLoan{retitled(loanA, "ben2")} })
	tab.submit(422, "<q>Ada  King (not the same as yours)</q>", "has saved: <q>Ben (not the same as yours)</q>", "(Ben): <q>Ben (not the same as yours)</q>")
}

package resource_test

import (
	"context"
	"database/sql"
	"io"
	"net/http"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/resource"
	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

// Each crate has an actor that counts its inspections.
var crates = resource.New[shelf](resource.PerOwner, resource.Def{
	Singular: "test_crate",
	Read:     resource.SignedIn, Change: resource.SignedIn, Delete: resource.SignedIn,
	Table: table.Def{Name: "test_crates", Alias: "c", History: true, Enums: table.Enums{"state": {"open", "closed"}}},
})

var cratePages = crates.Feature(resource.Pages[shelf]{
	Cells:  func(c resource.Cells, _ shelf) templ.Component { return c.Title("Name", "") },
	Fields: func(resource.Form, shelf) templ.Component { return templ.NopComponent },
	With:   []resource.Part{resource.RowPage},
})

type inspection struct {
	Count int `json:"count"`
}

var (
	inspections = table.NewActor("test_inspection", crates.One, func() inspection { return inspection{} })
	inspect     = actors.BareCommand(inspections, "inspect", (*inspection).inspect)
	closeCrate  = table.NewUpdate(inspections, "test_close_crate", setClosed)
	inspected   = actors.Shared(inspections, "count", func(state inspection) int { return state.Count })
)

func (state *inspection) inspect(t *actors.Turn[inspection]) error {
	state.Count++
	closeCrate.Stage(t, actors.None{})
	return nil
}

func setClosed(_ context.Context, _ *sql.Tx, w table.Write[shelf, string], none actors.None) (actors.None, error) {
	w.After.State = "closed"
	return none, nil
}

func inspectionSection(path string, _ int) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		if err := templ.Join(templ.Raw(`<p>`), views.Value(inspected), templ.Raw(`</p>`)).Render(ctx, w); err != nil {
			return err
		}
		return views.Form(inspect, path+"/inspect").Render(templ.WithChildren(ctx, templ.Raw(`<button>Inspect</button>`)), w)
	})
}

var inspectionFeature = site.Feature{
	Rules:    []actors.Rule{table.Senders(inspect, crates.MayChange)},
	Sections: []site.Section{site.SectionOf(inspections, views.Keyed1("test_inspection", inspected, inspectionSection))},
	Routes: func(a *site.App, r chi.Router) {
		answer := web.Answer{Stay: true, Again: a.RowPage("test_crates")}
		r.Post("/test-crates/{test_crate_id}/inspect", web.Action(a.Live(), inspect, web.ByPath(inspections, "test_crate_id"), answer))
	},
}

const teaCrate = "/test-crates/tea"

// openInspectedCrate gives ada a crate that she has inspected once, and returns its page.
func openInspectedCrate(t *testing.T) (s sitetest.Site, ada *webtest.Visitor, page *webtest.Page) {
	s = open(t, cratePages, inspectionFeature)
	ada = s.User("ada")
	s.Exec(`INSERT INTO test_crates SELECT 'tea', id, 1, 'Tea', 'open' FROM users`)
	page = ada.Get(teaCrate)
	page.WaitText(".sections p", "0")
	ada.Get(teaCrate).Form(".sections form").Press("Inspect")
	page.WaitText(".sections p", "1")
	return s, ada, page
}

func TestButtonOfASectionChangesTheRowInTheNameOfItsUser(t *testing.T) {
	t.Parallel()
	s, _, page := openInspectedCrate(t)
	page.WaitText("#row-history li b", "ada")
	sitetest.Want(t, "closed crates", s.Count(`test_crates WHERE state = 'closed'`), 1)
	sitetest.Want(t, "another user's message", s.Post(s.User("ben"), teaCrate+"/inspect", `{}`), http.StatusForbidden)
}

func TestSectionLeavesAndReturnsWithItsRow(t *testing.T) {
	t.Parallel()
	_, ada, page := openInspectedCrate(t)
	other := ada.Load(teaCrate + "?edit-row=1")
	other.Form("#delete").Submit()
	page.WaitNone(".sections p")

	other.Form("#undo form").Press("Undo")
	page.WaitText(".sections p", "1")
	page.Form(".sections form").Press("Inspect")
	page.WaitText(".sections p", "2")
}

func TestActorOfARowEndsWithTheAccount(t *testing.T) {
	t.Parallel()
	s, ada, _ := openInspectedCrate(t)
	sitetest.Want(t, "the actor is stored", s.HasActor(inspections, "tea"), true)
	deletion := `{"email": "ada@example.com", "current": "` + sitetest.Password + `"}`
	sitetest.Want(t, "the deletion", s.Post(ada, "/account/delete", deletion), http.StatusOK)
	s.WaitUntilDestroyed(inspections, "tea")
}

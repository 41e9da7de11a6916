package webtest_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type trip struct {
	Costs []cost `json:"costs"`
}

type cost struct {
	ID   int    `json:"id"`
	Name string `json:"name"`
}

var (
	trips     = actors.Define("trip", func() trip { return trip{Costs: []cost{{11, "Train"}, {12, "Hotel"}, {13, "Meal"}}} })
	saveTrip  = actors.Message[trip, int](trips, "save")
	wholeTrip = actors.Shared(trips, "whole", func(t trip) trip { return t })
	tripView  = views.Component1("trip", wholeTrip, func(t trip) templ.Component {
		stored := templ.Raw(fmt.Sprint("<div><output>", t.Costs, "</output>"))
		return templ.Join(stored, withChildren(views.Form(saveTrip, "/"), templ.ComponentFunc(t.fields)), templ.Raw("</div>"))
	})
)

func init() {
	saveTrip.Handle(func(t *trip, _ *actors.Turn[trip], in trip) (int, error) {
		if len(in.Costs) == 0 {
			return 0, actors.RejectField("costs", "empty", "Add a cost.")
		}
		*t = in
		return 0, nil
	})
}

func withChildren(c, children templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return c.Render(templ.WithChildren(ctx, children), w) })
}

func (t trip) fields(ctx context.Context, w io.Writer) error {
	var all []templ.Component
	element := func(start string, attributes templ.Attributes, end string) {
		inner := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return templruntime.RenderAttributes(ctx, w, io.Discard, "input", attributes)
		})
		all = append(all, templ.Raw(start), inner, templ.Raw(end))
	}
	for row, c := range views.Rows(ctx, "costs", t.Costs) {
		element(`<input type="hidden"`, views.Field(ctx, row.Name("id"), c.ID), `>`)
		element(`<input`, views.Field(ctx, row.Name("name"), c.Name), `>`)
		element(`<button`, row.Remove(), `>Remove</button>`)
	}
	element(`<button`, views.AddRow("costs"), `>Add</button><button>Save</button>`)
	return templ.Join(append(all, views.FieldError("costs"))...).Render(ctx, w)
}

func tripSite(t *testing.T) *webtest.Site {
	live, err := web.New(runtimetest.Open(t, trips), web.Config{})
	if err != nil {
		t.Fatal(err)
	}
	page := func(*http.Request) (templ.Component, error) {
		return templ.Join(templ.Raw(`<!doctype html><title>Trip</title>`), views.Script(), templ.Raw(`<body>`), withChildren(views.Object(trips.Ref("a")), tripView)), nil
	}
	r := chi.NewRouter()
	r.Use(live.Middleware)
	live.Mount(r)
	r.Get("/", live.Page(page))
	r.Post("/", web.Action(live, saveTrip, func(*http.Request) (actors.Ref[trip], error) { return trips.Ref("a"), nil }, web.Answer{Stay: true, Again: page}))
	return webtest.Serve(t, live, r)
}

func TestS39_FilledEntryStaysWithItsItemInUpdates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := tripSite(t)
		page, other := site.Visitor().Get("/"), site.Visitor().Get("/").Form("form")
		form := page.Form("form").Fill("costs.0.name", "Bus").Fill("costs.1.name", "Hostel")
		other.Press("remove:costs.0")
		other.Press("Save")
		page.WaitText("output", "[{12 Hotel} {13 Meal}]")
		form.Press("Save")
		page.WaitText("output", "[{12 Hostel} {13 Meal}]")
	})
}

func TestAddedRowEndsTheErrorOfItsList(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		form := tripSite(t).Visitor().Get("/").Form("form")
		for _, button := range []string{"remove:costs.0", "remove:costs.1", "remove:costs.2", "Save"} {
			form.Press(button)
		}
		wantErrors(t, form, "costs")
		form.Press("Add")
		wantErrors(t, form)
	})
}

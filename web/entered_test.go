package web_test

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type estimate struct {
	Rate  float64         `json:"rate" number:"local"`
	Lines []*estimateLine `json:"lines"`
	Clerk string          `json:"clerk" form:"server"`
}

type estimateLine struct {
	Hours int `json:"hours"`
	Price int `json:"price" form:"server"`
}

var (
	newEstimate  = views.DefineForm[estimate]("new_estimate")
	editEstimate = views.DefineForm[actors.Edit[estimate]]("edit_estimate")
	noEstimate   = views.DefineForm[string]("no_estimate")
)

// estimateFields shows what views.Entered returns for the whole input in #whole, for the rate in #rate, and for the rows in #lines.
func estimateFields(stored *estimate) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		var b, lines strings.Builder
		write := func(start string, attributes templ.Attributes, end string) {
			b.WriteString(start)
			_ = templruntime.RenderAttributes(ctx, &b, io.Discard, "input", attributes) // a Builder never fails
			b.WriteString(end)
		}
		write(`<input`, views.Field(ctx, "rate", stored.Rate), `>`)
		for row, line := range views.Rows(ctx, "lines", stored.Lines) {
			if line == nil {
				line = &estimateLine{}
			}
			write(`<input`, views.Field(ctx, row.Name("hours"), line.Hours), `>`)
			write(`<button`, row.Remove(), `>Remove</button>`)
			entered, ok := views.Entered(ctx, row.Name(""), line)
			hours, _ := views.Entered(ctx, row.Name("hours"), line.Hours)
			fmt.Fprint(&lines, *entered, " ", hours, " ", ok, ";")
		}
		write(`<button`, views.AddRow("lines"), `>Add</button>`)
		write(`<button`, views.Rerender("sum"), `>Sum</button><button>Save</button><button formaction="/other">Elsewhere</button>`)
		rate, isRateDecoded := views.Entered(ctx, "rate", stored.Rate)
		whole, ok := views.Entered(ctx, "", *stored)
		fmt.Fprintf(&b, `<p id="lines">%s</p><p id="rate">%v %v</p><p id="whole">%v %s`, &lines, rate, isRateDecoded, whole.Rate, whole.Clerk)
		for _, line := range whole.Lines {
			fmt.Fprint(&b, *line)
		}
		_, err := fmt.Fprintf(w, "%s %v</p>", &b, ok)
		return err
	})
}

// serveEstimates serves German pages with a plain form at /new, and an edit form at /edit. Their handlers refuse every submit.
func serveEstimates(t *testing.T) (*webtest.Visitor, *estimate) {
	stored := &estimate{Rate: 1, Lines: []*estimateLine{{1, 10}, {2, 20}}}
	live, err := web.New(runtimetest.Open(t).Runtime, web.Config{Logger: slog.New(slog.DiscardHandler), Language: func(*http.Request) string { return "de" }})
	if err != nil {
		t.Fatal(err)
	}
	show := func(form templ.Component) web.PageFunc {
		return func(*http.Request) (templ.Component, error) {
			return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
				return form.Render(templ.WithChildren(ctx, estimateFields(stored)), w)
			}), nil
		}
	}
	showNew, showEdit := show(newEstimate.Form("/new")), show(editEstimate.Form("/edit"))
	closed := actors.Reject("closed", "We are closed.")
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/new", live.Page(showNew))
	r.Get("/edit", live.Page(showEdit))
	r.Post("/new", web.HandleCommand(live, newEstimate, func(http.ResponseWriter, *http.Request, estimate) error { return closed },
		web.Answer{Stay: true, Again: showNew}, func(_ *http.Request, in *estimate) error { in.Clerk = "ada"; return nil }))
	r.Post("/edit", web.HandleCommand(live, editEstimate, func(http.ResponseWriter, *http.Request, actors.Edit[estimate]) error { return closed },
		web.Answer{Stay: true, Again: showEdit}, func(_ *http.Request, in *actors.Edit[estimate]) error { return in.Set("clerk", "ada") }))
	r.Post("/other", web.HandleCommand(live, noEstimate, func(http.ResponseWriter, *http.Request, string) error { return closed },
		web.Answer{Stay: true, Again: showNew}))
	return webtest.Serve(t, live, r).Visitor(), stored
}

func wantEntered(t *testing.T, page *webtest.Page, want ...string) {
	t.Helper()
	for i, id := range []string{"#whole", "#rate", "#lines"} {
		if got := page.Text(id); got != want[i] {
			t.Errorf("%s = %q, want %q", id, got, want[i])
		}
	}
}

func TestTemplateGetsTheInputAsTheHandlerWould(t *testing.T) {
	visitor, _ := serveEstimates(t)
	page := visitor.Load("/new")
	wantEntered(t, page, "1 {1 10}{2 20} true", "1 true", "{1 10} 1 true;{2 20} 2 true;")

	form := page.Form("form").Fill("rate", "1.234").Fill("lines.0.hours", "x").Fill("lines.1.hours", "1 000")
	for _, button := range []string{"Sum", "Save"} {
		form.Press(button)
		wantEntered(t, page, "1234 ada{0 0}{1000 0} false", "1234 true", "{0 0} 0 false;{1000 0} 1000 true;")
	}
	form.Press("remove:lines.0")
	wantEntered(t, page, "1234 ada{1000 0} true", "1234 true", "{1000 0} 1000 true;")
	form.Fill("rate", "0").Press("Save")
	wantEntered(t, page, "0 ada{1000 0} true", "0 true", "{1000 0} 1000 true;")
	form.Fill("rate", "").Press("Add")
	wantEntered(t, page, "0 ada{1000 0} false", "0 false", "{1000 0} 1000 true;{0 0} 0 true;")
}

func TestTemplateOfAnEditFormGetsTheRecordWithTheUsersChanges(t *testing.T) {
	visitor, stored := serveEstimates(t)
	page := visitor.Load("/edit")
	form := page.Form("form").Fill("lines.1.hours", "1 000")
	stored.Rate = 3
	form.Press("Sum")
	wantEntered(t, page, "3 ada{1 10}{1000 20} true", "3 true", "{1 10} 1 true;{1000 20} 1000 true;")
	form.Press("remove:lines.0")
	wantEntered(t, page, "3 ada{1000 20} true", "3 true", "{1000 20} 1000 true;")
	form.Press("Add")
	form.Fill("lines.2.hours", "4").Fill("rate", "2,5")
	stored.Rate = 4 // a conflict
	form.Press("Save")
	wantEntered(t, page, "2.5 ada{1000 20}{4 0} true", "2.5 true", "{1000 20} 1000 true;{4 0} 4 true;")
	if got := fmt.Sprint(*stored.Lines[0], *stored.Lines[1]); got != "{1 10} {2 20}" {
		t.Errorf("the stored rows have become %s", got)
	}
}

func TestTemplateGetsNoInputOfAnotherHandler(t *testing.T) {
	visitor, _ := serveEstimates(t)
	page := visitor.Load("/new")
	page.Form("form").Fill("rate", "5").Press("Elsewhere")
	if got := page.Text("#rate"); got != "1 true" {
		t.Errorf("#rate = %q", got)
	}
}

package web_test

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

var (
	wholePatron = actors.Shared(patrons, "whole", func(p patron) patron { return p })
	patronForm  = views.Component1("patron_form", wholePatron, func(p patron) templ.Component {
		return formAround(views.Form(changePatron, "/patrons/1"), p, loanRows(true))
	})
	patronName = views.Component1("patron_name", wholePatron, func(p patron) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, out io.Writer) error {
			w := &editTemplate{ctx: ctx}
			w.field(`<input @>`, "name", p.Name)
			_, err := io.WriteString(out, w.String())
			return err
		})
	})
)

func withChild(parent, child templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return parent.Render(templ.WithChildren(ctx, child), w) })
}

func patronPage(content templ.Component) web.PageFunc {
	return func(*http.Request) (templ.Component, error) {
		return withClient(withChild(views.Object(patrons.Ref("1")), content)), nil
	}
}

func firstPatron(*http.Request) (actors.Ref[patron], error) { return patrons.Ref("1"), nil }

func TestE5_UpdatesHaveTheTokensOfPages(t *testing.T) {
	s, mux := newEditSite(t, patron{}, nil), http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", s.live.Handler()))
	mux.Handle("/", s.live.Page(patronPage(patronForm)))
	page := webtest.Serve(t, s.live, mux).Visitor().Get("/")
	_, err := changePatron.Ask(t.Context(), s.rt, patrons.Ref("1"), actors.NewEdit(patron{}, patron{Loans: []patronLoan{loanA}}))
	mustWork(t, err)
	page.Wait(`[name="loans.0.title"]`)
	page.Equal()
}

func TestE4_FieldThatIsUpdatedWithoutItsEditFormFailsInTests(t *testing.T) {
	s := newEditSite(t, patron{}, nil)
	show, err := patronPage(withChild(views.Form(changePatron, "/"), patronName))(nil)
	mustWork(t, err)
	s.live.Middleware(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		err = show.Render(r.Context(), io.Discard)
	})).ServeHTTP(httptest.NewRecorder(), httptest.NewRequest("GET", "/", nil))
	if err == nil || !strings.Contains(err.Error(), "put the whole form into it") {
		t.Errorf("the error is %v", err)
	}
}

// slowPatrons is a runtime whose turns do not end in time, and whose policy lets no one change the rows.
type slowPatrons struct{ web.Runtime }

func (slowPatrons) AskCall(context.Context, actors.Call) (json.RawMessage, error) {
	return nil, &actors.AskTimeout{For: "running", Cause: context.DeadlineExceeded}
}

func (slowPatrons) MayMessage(_ context.Context, r actors.Request) error {
	if r.Input.(patronEdit).Changed("loans") {
		return actors.ErrUnauthorized
	}
	return nil
}

func TestE5_PolicySeesTheEditAndAnUnfinishedOneGetsItsBases(t *testing.T) {
	s := newEditSite(t, patron{}, nil)
	var err error
	s.live, err = web.New(slowPatrons{s.rt.Runtime}, web.Config{Build: "test", Logger: slog.New(slog.DiscardHandler)})
	mustWork(t, err)
	s.get, s.post = patronPage(patronForm), web.Action(s.live, changePatron, firstPatron, web.Answer{Stay: true})
	s.open().set("loans.0", "").submit(http.StatusForbidden)
	if answer := s.open().set("name", "Bea").submitByScript(http.StatusAccepted); answer.Bases["name"] == "" {
		t.Errorf("the bases are %v", answer.Bases)
	}
}

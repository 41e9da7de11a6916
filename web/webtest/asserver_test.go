package webtest_test

import (
	"context"
	"database/sql"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// overview has a component that a rule may refuse.
var overview = views.Component1("overview", mottos, func(text string) templ.Component {
	return templ.Join(templ.Raw("<div>"), paragraph("motto", "")(text), budgetView, templ.Raw("</div>"))
}).PerViewer()

func isNobody(context.Context, string) error { return actors.ErrUnauthorized }

func TestA1_UpdatesIgnoreTheServersMark(t *testing.T) {
	for name, options := range map[string][]webtest.Option{"socket": nil, "long polling": {webtest.LongPolling()}} {
		t.Run(name, func(t *testing.T) {
			withTenants(t, actors.Rules(teams.Public(), budgetView.Readers(isNobody)), func(t *testing.T, app *tenants) {
				app.mux.Handle("GET /overview", app.live.Page(web.Show(func() templ.Component {
					return templ.Join(views.Script(), enclosing(views.Object(teams.Ref("ada")), overview))
				})))
				bob := app.user("bob")
				page := bob.Get("/overview", options...)
				if err := setMotto.Ask(actors.AsServer(t.Context()), app.rt, teams.Ref("ada"), motto{"second"}); err != nil {
					t.Fatal(err)
				}
				page.WaitText("#motto", "second")
				if strings.Contains(bob.Received(), "secret budget") {
					t.Error("an update has a component that its rule refuses")
				}
			})
		})
	}
}

func TestA1_TemplatesIgnoreTheServersMark(t *testing.T) {
	withTenants(t, actors.Rules(teams.Readers(isMember), budgetView.Readers(isNobody)), func(t *testing.T, app *tenants) {
		object := enclosing(views.Object(teams.Ref("ada")), mottoView, budgetView)
		for path, content := range map[string]templ.Component{"/single": object, "/preloaded": enclosing(views.Preload([]string{"ada"}, teams.Ref), object)} {
			app.mux.Handle(path, app.live.Page(web.Show(func() templ.Component {
				return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return content.Render(actors.AsServer(ctx), w) })
			})))
			app.expect(403, "bob", "GET "+path, "")
			if ada := app.user("ada"); len(ada.Get(path).Find("#motto")) != 1 || strings.Contains(ada.Received(), "secret budget") {
				t.Errorf("%s shows the member %s", path, ada.Received())
			}
		}
	})
}

func TestA1_FunctionsOfHandlersDoNotInheritTheServersMark(t *testing.T) {
	withTenants(t, actors.Rules(invite.Public(), teams.Readers(isMember)), func(t *testing.T, app *tenants) {
		read := func(r *http.Request) error {
			_, err := teams.Ref("ada").Snapshot(r.Context(), app.rt)
			return err
		}
		send := func(r *http.Request, _ *sql.Tx, in motto) error {
			_, err := setMotto.TellTx(r.Context(), app.rt, web.TxOf(r), teams.Ref("ada"), in)
			return err
		}
		handle := func(_ http.ResponseWriter, r *http.Request, _ motto) error { return read(r) }
		accept := func(http.ResponseWriter, *http.Request, motto) error { return nil }
		stay := web.Answer{Stay: true, Editable: []string{"text"}}
		app.mux.Handle("POST /write", web.WriteCommand(app.live, invite, send, stay))
		app.mux.Handle("POST /handle", web.HandleCommand(app.live, invite, handle, stay))
		app.mux.Handle("POST /fill", web.HandleCommand(app.live, invite, accept, stay, func(r *http.Request, _ *motto) error { return read(r) }))
		app.mux.Handle("GET /file", app.otherLive(app.rt, web.Config{Files: files.Dir(t.TempDir())}).File(func(r *http.Request) (actors.File, error) {
			return actors.File{}, read(r)
		}))

		for _, request := range []string{"POST /write", "POST /handle", "POST /fill", "GET /file"} {
			app.expect(403, "bob", request, `{"text":"second"}`)
		}
		app.expect(200, "ada", "POST /handle", `{"text":"second"}`)
		app.expect(404, "ada", "GET /file", "")
	})
}

func TestA1_ActionOnAWrappedRuntimeIgnoresTheServersMark(t *testing.T) {
	withTenants(t, actors.Rules(clearMotto.Senders(isMember)), func(t *testing.T, app *tenants) {
		live := app.otherLive(struct{ web.Runtime }{app.rt}, web.Config{})
		app.mux.Handle("POST /wrapped", web.Action(live, clearMotto, web.To(teams.Ref("ada")), web.Answer{Stay: true}))
		app.expect(403, "bob", "POST /wrapped", `{}`)
		if got := app.mottoOf("ada"); got != "first" {
			t.Errorf("the motto is %q", got)
		}
		app.expect(200, "ada", "POST /wrapped", `{}`)
	})
}

func (app *tenants) otherLive(rt web.Runtime, cfg web.Config) *web.Live {
	app.t.Helper()
	live, err := web.New(rt, cfg)
	if err != nil {
		app.t.Fatal(err)
	}
	return live
}

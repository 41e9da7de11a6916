package updates_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

func TestK1_BodyMergesUnlessItOrTheHTMLElementTurnsThatOff(t *testing.T) {
	const off = `data-ls-merge="false"`
	p := fixture.InChromium(t)
	s := fixture.NewSite(t)
	for _, tc := range []struct{ html, body, want string }{{"", "", "mine"}, {"", off, ""}, {off, "", ""}, {off, "data-ls-merge", "mine"}} {
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
			s.Live.Page(func(*http.Request) (templ.Component, error) {
				return fixture.Parts(`<!doctype html><html lang="en" `, tc.html, `><head><title>Desk</title><link rel="icon" href="/lockstep/none">`, views.Script(),
					`</head><body data-ls-visit="/" `, tc.body, `><h1>`, r.URL.Path, `</h1><a id="next" href="/next">Next</a>`,
					fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.LaterTicksView), `</body></html>`), nil
			})(w, r)
		})
		s.Open(p)
		check := func() {
			p.Eval(`ticks2.className = "mine"`, nil)
			p.WaitText("#ticks2", fmt.Sprint(s.Tick("a")))
			if got := p.String(`ticks2.className`); got != tc.want {
				t.Errorf("<html %s><body %s> at %s: the class of a script is %q, want %q", tc.html, tc.body, p.Text("h1"), got, tc.want)
			}
		}
		check()
		p.Click("#next")
		p.WaitText("h1", "/next")
		check()
	}
}

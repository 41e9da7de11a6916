package webtest_test

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

var refusedForm = views.DefineForm[struct{}]("refused")

func TestAlertHasARejectionWholeAndAnErrorPageCutWithASign(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		long := strings.Repeat("ö", 4000)
		live, err := web.New(runtimetest.Open(t), web.Config{})
		if err != nil {
			t.Fatal(err)
		}
		reject := func(http.ResponseWriter, *http.Request, struct{}) error { return actors.Reject("no", long) }
		r := chi.NewRouter()
		live.Mount(r)
		r.Get("/", live.Page(web.Show(func() templ.Component {
			return templ.Join(views.Script(), refusedForm.Form("/own"), refusedForm.Form("/proxy"))
		})))
		r.Post("/own", web.HandleCommand(live, refusedForm, reject, web.Answer{Stay: true}))
		r.Post("/proxy", func(w http.ResponseWriter, _ *http.Request) { http.Error(w, long, http.StatusForbidden) })
		page := webtest.Serve(t, live, r).Visitor().Get("/")
		for path, want := range map[string]string{"/own": long, "/proxy": strings.Repeat("ö", 500) + "…"} {
			form := page.Form(`[action="` + path + `"]`)
			form.Submit()
			if got := form.Alert(); got != want {
				t.Errorf("%s: the alert has %d bytes, want %d", path, len(got), len(want))
			}
		}
	})
}

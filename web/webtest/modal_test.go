package webtest_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// dialogSite has a form with a checkbox at /?q=a, and a dialog above it at /edit.
func dialogSite(t *testing.T, bodyAttributes string) (*web.Live, http.Handler) {
	live, err := web.New(runtimetest.Open(t, caseLists), web.Config{})
	if err != nil {
		t.Fatal(err)
	}
	cases := caseLists.Ref("a")
	show := func(r *http.Request) (templ.Component, error) {
		all := []templ.Component{
			templ.Raw(`<input type="checkbox" name="text" value="7" form="selection">`),
			around(views.Form(addRemark, "/open", views.FormAttrs(templ.Attributes{"id": "selection"})), templ.NopComponent),
		}
		if r.URL.Path == "/edit" {
			all = append(all, templ.Raw(`<dialog open data-ls-modal="/?q=a"><form method="dialog"></form>`),
				around(views.Form(addRemark, "/next"), templ.Raw(`<input name="text">`)),
				around(views.Form(addRemark, "/stay", views.FormClosesDialog()), templ.NopComponent), templ.Raw(`</dialog>`))
		}
		return templ.Join(views.Script(), templ.Raw("<body "+bodyAttributes+">"), views.Flash(), around(views.Object(cases), templ.Join(all...))), nil
	}
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/*", live.Page(show))
	r.Post("/open", web.Action(live, addRemark, web.To(cases), web.Answer{Next: "/edit", Editable: []string{"text"}}))
	r.Post("/next", web.Action(live, addRemark, web.To(cases), web.Answer{Next: "/?q=a", Flash: "Saved."}))
	r.Post("/stay", web.Action(live, addRemark, web.To(cases), web.Answer{Stay: true, Flash: "Saved."}))
	return live, r
}

func TestDialogKeepsCheckedRowsIfThePageHasVisits(t *testing.T) {
	for attributes, checked := range map[string]string{`data-ls-visit="/"`: "7", `data-ls-visit`: "", "": ""} {
		synctest.Test(t, func(t *testing.T) {
			live, routes := dialogSite(t, attributes)
			page := webtest.Serve(t, live, routes).Visitor().Get("/?q=a")
			rows := page.Form("form").Fill("text", "7")
			for i, way := range []struct {
				closes func()
				flash  string
			}{
				{page.CloseDialog, ""},
				{func() { page.Form("[method=dialog]").Submit() }, ""},
				{func() { page.Form("[action='/next']").Submit() }, "Saved."},
				{func() { page.Form("[action='/stay']").Submit() }, "Saved."},
			} {
				page.Goto("/edit")
				page.Reload()
				page.Form("[action='/next']").Fill("text", "typed")
				way.closes()
				wantText(t, fmt.Sprint("the page after way ", i), page.URL()+rows.Values().Get("text")+page.Flash(), "/?q=a"+checked+way.flash)
			}
			rows.Submit()
			wantText(t, "the form that has opened the dialog", rows.Values().Get("text"), "")
			if got := failureOf(t, page, func() { rows.Submit() }); !strings.Contains(got, "Page.CloseDialog") {
				t.Errorf("a submit behind the dialog fails with %q", got)
			}
		})
	}
}

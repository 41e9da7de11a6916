package webtest_test

import (
	"net/http"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/counter"
)

// box is a component that HTML does not allow in a paragraph, and not directly in a table.
var box = views.Component1("box", counter.Value, func(int) templ.Component { return templ.Raw(`<div class="box"></div>`) })

// Browsers move some elements out of others. The test of a page fails if a component is moved out of its object, where it would never
// be updated, and the failure names the component.
func TestPageReportsComponentsOutsideOfTheirObject(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.Open(t, counter.Counters)
		live, err := web.New(rt, web.Config{Keys: [][]byte{[]byte("32 random bytes of your own, here")}})
		if err != nil {
			t.Fatal(err)
		}
		r := chi.NewRouter()
		r.Use(live.Middleware)
		live.Mount(r)
		object := views.Object(counter.Counters.Ref("visits"))
		for path, content := range map[string]templ.Component{
			"/good":      join(templ.Raw("<table><tbody><tr><td>"), views.Value(counter.Value), templ.Raw("</td></tr></tbody></table>")),
			"/paragraph": join(templ.Raw("<p>"), box, templ.Raw("</p>")),
			"/table":     join(templ.Raw("<table>"), box, templ.Raw("</table>")),
		} {
			r.Get(path, live.Page(func(*http.Request) (templ.Component, error) {
				return join(views.Script(), inside(object, content)), nil
			}))
		}
		p := webtest.Serve(t, live, r).Visitor().Get("/good")
		for path, want := range map[string]string{"/good": "", "/paragraph": "<p> <div>", "/table": "<table> <div>"} {
			failure := failureOf(t, p, func() { p.Goto(path) })
			if want == "" && failure != "" || !strings.Contains(failure, want) || want != "" && !strings.Contains(failure, `class="box"`) {
				t.Errorf("%s: the test fails with %q, want %q in it", path, failure, want)
			}
		}
	})
}

// A page that was open for longer than its token is valid takes its objects from a fresh copy of itself.
func TestPageContinuesWhenItsTokenIsTooOld(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.Open(t, counter.Counters)
		live, err := web.New(rt, web.Config{Keys: [][]byte{[]byte("32 random bytes of your own, here")}, TokenAge: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		r := chi.NewRouter()
		r.Use(live.Middleware)
		live.Mount(r)
		r.Get("/", live.Page(func(*http.Request) (templ.Component, error) { return counter.Page(counter.Counters.Ref("visits")), nil }))
		page := webtest.Serve(t, live, r).Visitor().Load("/")
		time.Sleep(2 * time.Hour)
		page.Connect()
		if _, err := counter.Count.Ask(t.Context(), rt, counter.Counters.Ref("visits"), counter.Step{By: 3}); err != nil {
			t.Fatal(err)
		}
		page.WaitText("output", "3")
	})
}

// If middleware refuses the connection, the page is denied and does not try again.
func TestPageIsDeniedIfItsConnectionNeedsASignIn(t *testing.T) {
	for name, options := range map[string][]webtest.Option{"WebSocket": nil, "long polling": {webtest.LongPolling()}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				live, routes := counterSite(t, runtimetest.Open(t, counter.Counters))
				refused := 0
				site := webtest.Serve(t, live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if strings.HasPrefix(r.URL.Path, "/lockstep/") {
						if r.Method != http.MethodHead { // which asks whether the refusal has passed
							refused++
						}
						http.Redirect(w, r, "/sign-in", http.StatusSeeOther)
						return
					}
					routes.ServeHTTP(w, r)
				}))
				page := site.Visitor().Get("/counter/visits", options...)
				time.Sleep(2 * time.Minute)
				if page.Status() != "denied" || refused != 1 {
					t.Errorf("status %q after %d attempts, want denied after one", page.Status(), refused)
				}
			})
		})
	}
}

// The example in the package documentation is the code of TestCounter.
func TestDocumentationShowsTestedCode(t *testing.T) {
	doc, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	code, err := os.ReadFile("counter_test.go")
	if err != nil {
		t.Fatal(err)
	}
	lines := 0
	for line := range strings.Lines(string(doc)) {
		if line, ok := strings.CutPrefix(line, "//\t"); ok {
			lines++
			if !strings.Contains(string(code), strings.TrimSpace(line)) {
				t.Errorf("counter_test.go does not have the line %s", line)
			}
		}
	}
	if lines == 0 {
		t.Error("doc.go has no example")
	}
}

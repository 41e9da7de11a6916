package webtest_test

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/counter"
)

func TestFormsShowTheSameTextsAsInABrowser(t *testing.T) {
	client := static.Texts()
	for _, text := range webtest.Texts {
		if !slices.Contains(client, text) {
			t.Errorf("the client does not have the text %q", text)
		}
	}
}

func TestFormShowsWhyItWasNotAccepted(t *testing.T) {
	long := strings.Repeat("0123456789", 60)
	for name, c := range map[string]struct {
		status     int
		kind, body string
		want       string
	}{
		"text":               {403, "text/plain", "  You may\n not. ", "You may not."},
		"a long text":        {403, "text/plain", long, long[:500] + "…"},
		"no text":            {403, "text/plain", "", "Forbidden"},
		"a page":             {403, "text/html", "<title>x</title><body><h1>No</h1> <p>way</p>", "No way"},
		"a page with a form": {500, "text/html", "<body><h1>No</h1><p data-ls-outcome>Sold out.</p>", "Sold out."},
		"another page":       {422, "text/html", "<body><p>Other page</p>", "Other page"},
		"JSON without next":  {200, "application/json", "{}", webtest.Texts[1]},
		"an empty 200":       {200, "text/plain", "", webtest.Texts[1]},
		"no server":          {503, "text/plain", "down", webtest.Texts[0]},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				live, routes := counterSite(t, runtimetest.Open(t, counter.Counters))
				site := webtest.Serve(t, live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if r.Method != http.MethodPost {
						routes.ServeHTTP(w, r)
						return
					}
					w.Header().Set("Content-Type", c.kind)
					w.WriteHeader(c.status)
					io.WriteString(w, c.body)
				}))
				p := site.Visitor().Get("/counter/visits")
				p.Submit("form.count", url.Values{"by": {"1"}})
				if got := p.Text("form.count [role=alert]"); got != c.want {
					t.Errorf("the form shows %q, want %q", got, c.want)
				}
			})
		})
	}
}

// A refused form shows the reason and what the visitor had entered, until the next submit.
func TestRefusedFormKeepsEntriesUntilTheNextSubmit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		live, routes := counterSite(t, runtimetest.Open(t, counter.Counters))
		site := webtest.Serve(t, live, routes)
		p, other := site.Visitor().Get("/counter/visits"), site.Visitor().Get("/counter/visits")
		if a := p.Submit("form.count", url.Values{"by": {"0"}}); a.Status != http.StatusUnprocessableEntity {
			t.Errorf("status %d, want 422", a.Status)
		}
		other.Submit("form.count", url.Values{"by": {"5"}})
		p.WaitText("output", "5")
		if got, entered := p.Text("[role=alert]"), p.Find("[name=by]")[0].Attr("value"); got != "Zero changes nothing." || entered != "0" {
			t.Errorf("after an update the form shows %q and has the entry %q", got, entered)
		}
		p.Submit("form.count", url.Values{"by": {"1"}})
		p.WaitText("output", "6")
		p.WaitNone("[role=alert]")
	})
}

// A page can have the same form twice, for example for a product that is in two lists.
func TestTwoEqualFormsOnOnePageWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.Open(t, counter.Counters)
		live, err := web.New(rt, web.Config{Keys: [][]byte{[]byte("32 random bytes of your own, here")}})
		if err != nil {
			t.Fatal(err)
		}
		ref := counter.Counters.Ref("visits")
		page := func(*http.Request) (templ.Component, error) {
			form := inside(views.Form(counter.Count, "/"), templ.Raw(`<input name="by">`))
			return join(views.Script(), inside(views.Object(ref), join(views.Value(counter.Value), form, form))), nil
		}
		r := chi.NewRouter()
		r.Use(live.Middleware)
		live.Mount(r)
		r.Get("/", live.Page(page))
		target := func(*http.Request) (actors.Ref[counter.Counter], error) { return ref, nil }
		r.Post("/", web.Action(live, counter.Count, target, web.Answer{Next: "/", Again: page}))

		p := webtest.Serve(t, live, r).Visitor().Get("/")
		p.Submit("form:first-of-type", url.Values{"by": {"1"}})
		p.Submit("form:last-of-type", url.Values{"by": {"2"}})
		p.WaitText("span", "3")
		p.Submit("form:last-of-type", url.Values{"by": {"0"}})
		p.Wait("form:last-of-type [role=alert]")
		p.WaitNone("form:first-of-type [role=alert]")
	})
}

func TestSubmitTakesNoNameForAFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		live, _ := counterSite(t, runtimetest.Open(t, counter.Counters))
		var sent []string
		site := webtest.Serve(t, live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost {
				if err := r.ParseMultipartForm(1 << 20); err != nil {
					t.Error(err)
				}
				sent = append(sent, r.Form.Encode())
			}
			io.WriteString(w, `<form method="post" enctype="multipart/form-data"><input name="a" value="b"><input type="file" name="photo"></form>`)
		}))
		p := site.Visitor().Get("/")
		p.Submit("form", nil)
		p.Submit("form", url.Values{"photo": nil})
		if want := "a=b&photo= a=b"; strings.Join(sent, " ") != want {
			t.Errorf("sent %q, want %q", sent, want)
		}
		failure := failureOf(t, p, func() { p.Submit("form", url.Values{"photo": {"x.png"}}) })
		if !strings.Contains(failure, `"photo"`) || !strings.Contains(failure, "Form.Attach") {
			t.Errorf("the test of an upload fails with %q", failure)
		}
	})
}

// failureOf returns how f makes the test of a page fail.
func failureOf(t *testing.T, p *webtest.Page, f func()) string {
	r := &recorder{TB: t}
	p.ReportTo(r)
	defer p.ReportTo(t)
	func() {
		defer func() {
			if v := recover(); v != nil && v != any(r) {
				panic(v)
			}
		}()
		f()
	}()
	return r.text
}

// recorder records the failures of a test.
type recorder struct {
	testing.TB
	text string
}

func (r *recorder) Helper() {}

func (r *recorder) Errorf(format string, args ...any) { r.text += fmt.Sprintf(format, args...) + "\n" }

func (r *recorder) Fatalf(format string, args ...any) {
	r.Errorf(format, args...)
	panic(r)
}

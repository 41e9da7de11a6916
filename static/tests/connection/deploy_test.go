package connection_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type counter struct{ N int }

// counterBuild is a running build of a program that shows a counter in a component, beside a field.
type counterBuild struct {
	http.Handler
	increase func()
	stop     func()
}

// startCounterBuild starts the build with a component of this name. The component's element has the name as its id.
func startCounterBuild(t *testing.T, component, key string) counterBuild {
	counters := actors.Define("counter", func() counter { return counter{} })
	increase := actors.Bare(counters, "increase")
	increase.Handle(func(c *counter, _ *actors.Turn[counter]) error { c.N++; return nil })
	view := views.Component1(component, actors.Observable(counters, "n", func(c counter) int { return c.N }), func(n int) templ.Component {
		return fixture.Parts(`<b id="`, component, `">`, n, `</b>`)
	})
	rt := runtimetest.Open(t, counters).Runtime
	live, err := web.New(rt, web.Config{Build: component, Keys: [][]byte{[]byte(strings.Repeat(key, 32))}, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/", live.Page(func(*http.Request) (templ.Component, error) {
		return fixture.Parts(`<!doctype html><html lang="en"><head><title>Counter</title>`, views.Script(), `</head><body>`,
			fixture.Within(views.Object(counters.Ref("a")), view), `<input id="draft"><input type="checkbox" checked></body></html>`), nil
	}))
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = live.Run(ctx) }) // the pages show whether it runs
	b := counterBuild{Handler: r, stop: func() { cancel(); running.Wait() }}
	b.increase = func() {
		if err := increase.Ask(t.Context(), rt, counters.Ref("a")); err != nil {
			t.Fatal(err)
		}
	}
	t.Cleanup(b.stop)
	return b
}

// withReleasedClient serves a build, and gives the page /?client=released the client of the last release.
//
// That client has a digest that no build has. So the next build treats it as another client, even while the two are equal.
func withReleasedClient(t *testing.T, build http.Handler) http.Handler {
	entry := fixture.EntryOfLastRelease(t)
	mux := http.NewServeMux()
	mux.Handle("/", build)
	mux.HandleFunc("/lockstep/static/released/lockstep.js", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, entry) })
	mux.HandleFunc("/{$}", func(w http.ResponseWriter, r *http.Request) {
		page := httptest.NewRecorder()
		build.ServeHTTP(page, r)
		html := page.Body.String()
		if r.FormValue("client") == "released" {
			html = strings.ReplaceAll(html, "/static/"+static.Digest(), "/static/released")
		}
		_, _ = fmt.Fprint(w, html)
	})
	return mux
}

// With another key, the server cannot read the token, so only the client can find out that the names have changed.
func TestU6_PageWithARenamedComponentReloadsWhenItsInputIsSaved(t *testing.T) {
	for name, key := range map[string]string{"same key": "a", "another key": "b"} {
		t.Run(name, func(t *testing.T) {
			old := startCounterBuild(t, "before", "a")
			var serving atomic.Pointer[http.Handler]
			serving.Store(new(withReleasedClient(t, old)))
			srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { (*serving.Load()).ServeHTTP(w, r) }))
			t.Cleanup(srv.Close)
			pages := map[string]*chromiumtest.Page{}
			for _, client := range []string{"released", "current"} {
				p := chromiumtest.Open(t).Visitor(t)
				p.BeforeEveryPage(`Math.random = () => 0.02; sessionStorage.loads = Number(sessionStorage.loads ?? 0) + 1`)
				p.Goto(srv.URL + "/?client=" + client)
				fixture.Connected(p)
				p.Type("#draft", "unsaved")
				pages[client] = p
			}

			renamed := startCounterBuild(t, "after", key)
			serving.Store(&renamed.Handler)
			old.stop()
			for _, p := range pages {
				p.WaitFor(`document.querySelector(".ls-notice button") && performance.getEntriesByType("resource").some(r => r.name.endsWith("/reload.js"))`)
			}
			for client, p := range pages {
				p.Eval(`new Promise(r => setTimeout(r, 300))`, nil) // longer than the random wait before a reload
				if got := p.String(`draft.value + sessionStorage.loads`); got != "unsaved1" {
					t.Errorf("with the client %q, the field and the number of loads are %q", client, got)
				}
				p.Eval(`draft.value = ""`, nil)
			}
			for _, p := range pages {
				p.WaitText("#after", "0")
				fixture.Connected(p)
			}
			renamed.increase()
			for client, p := range pages {
				p.WaitText("#after", "1")
				if loads := p.String(`sessionStorage.loads`); loads != "2" {
					t.Errorf("with the client %q, the page was loaded %s times, want 2", client, loads)
				}
			}
		})
	}
}

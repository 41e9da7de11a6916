package interactions_test

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type guestKey struct{}

// guestSite serves one page to visitors who have only a session, which is in the cookie "guest".
func guestSite(t *testing.T, rt *runtime.Runtime, content templ.Component) string {
	live, err := web.New(rt, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(r *http.Request) web.Identity {
		return web.Identity{Session: r.Header.Get("Cookie")}
	}})
	if err != nil {
		t.Fatal(err)
	}
	r := chi.NewRouter()
	r.Use(func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), guestKey{}, r.Header.Get("Cookie"))))
		})
	})
	live.Mount(r)
	r.Get("/", live.Page(func(r *http.Request) (templ.Component, error) {
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Guest</title><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body data-ls-visit="/"><a id="next" href="?next">Next</a><h1>`, r.URL.RawQuery, `</h1>`, content, `</body></html>`), nil
	}))
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = live.Run(ctx) }) // the pages show whether it runs
	srv := httptest.NewServer(r)
	t.Cleanup(func() { stop(); running.Wait(); srv.CloseClientConnections(); srv.Close() })
	return srv.URL
}

var guestOfShelf = views.Component1("guest", shelved, func(n int) templ.Component {
	return fixture.Parts(`<p id="guest">`, func(ctx context.Context) templ.Component { return fixture.Parts(ctx.Value(guestKey{})) }, ` `, n, `</p>`)
}).PerViewer()

func TestN6_VisitInAnotherSessionShowsNothingOfTheEarlierOne(t *testing.T) {
	for name, object := range map[string]templ.Component{
		"Object": views.Object(lazyShelves.Ref("a")), "LazyObject": views.LazyObject(lazyShelves.Ref("a")),
	} {
		t.Run(name, func(t *testing.T) {
			p := fixture.InChromium(t)
			p.BeforeEveryPage(`document.cookie ||= "guest=ada"`)
			url := guestSite(t, runtimetest.Open(t, lazyShelves).Runtime, fixture.Within(object, guestOfShelf))
			p.Goto(url + "/?first") // sets the cookie
			p.Goto(url)
			p.WaitText("#guest", "guest=ada 0")
			fixture.Connected(p)
			p.Eval(`document.cookie = "guest=bob"`, nil)
			p.Click("#next")
			p.WaitText("h1", "next")
			if got := p.String(`document.querySelector("#guest")?.textContent ?? ""`); got == "guest=ada 0" {
				t.Errorf("the page that was loaded for bob shows %q", got)
			}
			p.WaitText("#guest", "guest=bob 0")
		})
	}
}

func TestPollingPageShowsRowsThatReturnToAnEarlierValue(t *testing.T) {
	var stock atomic.Int64
	stock.Store(1)
	query := livequery.New("stock", func(_ context.Context, n *atomic.Int64, _ int) (int64, error) { return n.Load(), nil }).Every(time.Second)
	count := views.Component1("count", query, func(n int64) templ.Component { return fixture.Parts(`<b>`, n, `</b>`) })
	share := views.Component1("share", query, func(n int64) templ.Component {
		if n == 0 {
			return templ.Raw("", errors.New("division by zero"))
		}
		return fixture.Parts(`<i>`, 100/n, `</i>`)
	})
	rt := runtimetest.Open(t, lazyShelves).Runtime
	if err := rt.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{query}, Source: &stock}); err != nil {
		t.Fatal(err)
	}
	p := fixture.InChromium(t)
	p.BeforeEveryPage(`sessionStorage["lockstep:poll"] = Date.now() + 1e9`)
	p.Goto(guestSite(t, rt, fixture.Within(views.Object(query.With(1)), count, share)))
	fixture.Connected(p)
	stock.Store(0)
	p.WaitText("b", "0")
	p.WaitFor(fixture.ScopeStatuses + ` === "behind"`)
	stock.Store(1)
	p.WaitFor(fixture.ScopeStatuses + ` === "connected"`)
	p.WaitText("b", "1")
}

func TestN6_VisitDoesNotShowARowThatWasDeleted(t *testing.T) {
	var isDeleted atomic.Bool
	query := livequery.New("row", func(_ context.Context, isDeleted *atomic.Bool, _ int) (string, error) {
		if isDeleted.Load() {
			return "", sql.ErrNoRows
		}
		return "Order 1", nil
	}).Every(time.Second)
	card := views.Component1("card", query, func(text string) templ.Component { return fixture.Parts(`<b>`, text, `</b>`) })
	rt := runtimetest.Open(t, lazyShelves).Runtime
	if err := rt.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{query}, Source: &isDeleted}); err != nil {
		t.Fatal(err)
	}
	p := fixture.InChromium(t)
	p.Goto(guestSite(t, rt, fixture.Within(views.LazyObject(query.With(1)), card)))
	p.WaitText("b", "Order 1")
	isDeleted.Store(true)
	p.WaitFor(fixture.ScopeStatuses + ` === "gone"`)
	p.Click("#next")
	p.WaitText("h1", "next")
	p.WaitFor(fixture.ScopeStatuses + ` === "gone"`)
	fixture.WantJS(t, p, `document.querySelector("[data-ls-lazy]").innerText`, "This part was not found.")
}

// The component is the whole content of its Object in one place, and a part of it in another.
func TestN6_ComponentStaysCurrentInObjectsOfDifferentShapes(t *testing.T) {
	count := views.Component1("shape", shelved, func(n int) templ.Component { return fixture.Parts(`<p class="count">`, n, `</p>`) })
	object := views.LazyObject(lazyShelves.Ref("a"))
	part, whole := fixture.Within(object, `<h2>Notes</h2>`, count), fixture.Within(object, count)
	for name, pages := range map[string][2]templ.Component{"part to whole": {part, whole}, "whole to part": {whole, part}} {
		t.Run(name, func(t *testing.T) {
			var page atomic.Int64
			p, rt := fixture.InChromium(t), runtimetest.Open(t, lazyShelves).Runtime
			p.Goto(guestSite(t, rt, fixture.Parts(func(context.Context) templ.Component { return pages[page.Load()] })))
			p.WaitText(".count", "0")
			page.Store(1)
			p.Click("#next")
			p.WaitText("h1", "next")
			if _, err := shelve.Ask(t.Context(), rt, lazyShelves.Ref("a"), lazyNote{"x"}); err != nil {
				t.Fatal(err)
			}
			p.WaitText(".count", "1")
			fixture.Connected(p)
			fixture.WantJS(t, p, fixture.ScopeStatuses, "connected")
			p.Quiet()
		})
	}
}

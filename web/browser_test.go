package web_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// site returns the routes of an application with one page.
func site(live *web.Live, parts ...any) http.Handler {
	r := chi.NewRouter()
	r.Use(identify, live.Middleware)
	live.Mount(r)
	r.Get("/", live.Page(func(*http.Request) (templ.Component, error) {
		all := append([]any{`<!DOCTYPE html><html lang="en"><head><title>Rooms</title><link rel="icon" href="data:,">`, views.Script(), "</head><body>"}, parts...)
		return markup(append(all, "</body></html>")...), nil
	}))
	r.Post("/knock", web.Action(live, Knock, func(*http.Request) (actors.Ref[Room], error) { return Rooms.Ref("1"), nil }, web.Answer{Stay: true}))
	return r
}

// room shows one room. Its parts see the room's state.
func room(id string, parts ...any) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return views.Object(Rooms.Ref(id)).Render(templ.WithChildren(ctx, markup(parts...)), w)
	})
}

func knock(t *testing.T, rt *runtime.Runtime, id string) {
	t.Helper()
	if _, err := Knock.Ask(t.Context(), rt, Rooms.Ref(id), 1); err != nil {
		t.Fatal(err)
	}
}

func TestTableOf300ObjectsIsLive(t *testing.T) {
	b := chromiumtest.Open(t)
	rt := runtimetest.Open(t, Rooms).Runtime
	live := newLive(t, rt)
	parts := []any{"<table><tbody>"}
	for i := range 300 {
		parts = append(parts, room(fmt.Sprint(i), fmt.Sprintf(`<tr id="r%d"><td>room %d</td><td>`, i, i), views.Value(N), "</td></tr>"))
	}
	srv := serve(t, live, site(live, append(parts, "</tbody></table>")...))
	p := b.Visitor(t)
	p.Goto(srv.URL)
	p.WaitFor(allConnected)
	if got := p.String(`document.querySelectorAll("tbody > tr[data-ls-scope]").length`); got != "300" {
		t.Errorf("%s rows are objects", got)
	}
	for _, id := range []string{"0", "7", "299"} {
		knock(t, rt, id)
		p.WaitText("#r"+id+" td:last-child", "1")
	}
	p.Quiet()
}

// The template decides when the page is rendered, and the policy decides from then on.
func TestC4_ComponentStopsWhenThePolicyRefusesIt(t *testing.T) {
	b := chromiumtest.Open(t)
	var refuse atomic.Bool
	rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{Rooms}, Policy: allow(func(_ context.Context, r actors.Request) error {
		if r.Operation == "mine" && refuse.Load() {
			return actors.ErrUnauthorized
		}
		return nil
	})})
	live := newLive(t, rt.Runtime, func(c *web.Config) { c.Recheck = 50 * time.Millisecond })
	srv := serve(t, live, site(live, room("1", "<h1>", views.Value(N), "</h1>", Mine)))
	p := b.Visitor(t)
	p.Goto(srv.URL)
	p.WaitFor(allConnected)
	knock(t, rt.Runtime, "1")
	p.WaitText("p", "1 for  in")
	refuse.Store(true)
	knock(t, rt.Runtime, "1")
	p.WaitText("h1", "2")
	p.WaitFor(`!document.querySelector("p")`)
	refuse.Store(false)
	knock(t, rt.Runtime, "1")
	p.WaitText("p", "3 for  in")
	p.Quiet()
}

func TestPageContinuesAfterARestartWithAnotherKey(t *testing.T) {
	b := chromiumtest.Open(t)
	rt := runtimetest.Open(t, Rooms).Runtime
	var handler atomic.Pointer[http.Handler] // nil while the program restarts
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if h := handler.Load(); h != nil {
			(*h).ServeHTTP(w, r)
		} else {
			w.WriteHeader(http.StatusBadGateway)
		}
	}))
	defer srv.Close()
	start := func() (stop func()) {
		live := newLive(t, rt, func(c *web.Config) { c.Keys = nil })
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan error, 1)
		go func() { ended <- live.Run(ctx) }()
		handler.Store(new(site(live, room("1", "<h1>", views.Value(N), "</h1><input>"), room("2", "<h2>", views.Value(N), "</h2>"))))
		return func() {
			handler.Store(nil)
			cancel()
			if err := <-ended; err != nil {
				t.Error(err)
			}
		}
	}
	stop := start()
	p := b.Visitor(t)
	p.Goto(srv.URL)
	p.WaitFor(allConnected)
	p.Type("input", "draft")
	for n := range 2 {
		stop()
		p.WaitText(".ls-notice", "Connection lost. Reconnecting …")
		stop = start()
		knock(t, rt, "1")
		knock(t, rt, "2")
		p.WaitText("h1", fmt.Sprint(n+1))
		p.WaitText("h2", fmt.Sprint(n+1))
		p.WaitFor(allConnected)
	}
	if got := p.String(`[document.activeElement.value, performance.getEntriesByType("navigation").length]`); got != "draft,1" {
		t.Errorf("after two restarts: %s", got)
	}
	stop()
}

// bufferingProxy returns a proxy that removes the header Upgrade and sends a response when it is complete.
func bufferingProxy(t *testing.T, to string) *httptest.Server {
	target, err := url.Parse(to)
	if err != nil {
		t.Fatal(err)
	}
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(target)
			r.Out.Host = r.In.Host
			r.Out.Header.Del("Upgrade")
			r.Out.Header.Del("Connection")
		},
		ModifyResponse: func(r *http.Response) error {
			body, err := io.ReadAll(r.Body)
			r.Body.Close()
			r.Body = io.NopCloser(bytes.NewReader(body))
			return err
		},
		ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError), // of requests that the browser cancelled
	}
	srv := httptest.NewServer(proxy)
	t.Cleanup(srv.Close)
	return srv
}

// Both tabs share the connections that a browser opens to one site over HTTP/1.1.
func TestTwoTabsBehindABufferingProxyAreLive(t *testing.T) {
	b := chromiumtest.Open(t)
	rt := runtimetest.Open(t, Rooms).Runtime
	var log lockedBuffer
	live := newLive(t, rt, func(c *web.Config) { c.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
	srv := serve(t, live, site(live, room("1", "<h1>", views.Value(N), "</h1>",
		templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			fields := templ.Raw(`<input type="hidden" name="value" value="1"><button>Knock</button>`)
			return views.Form(Knock, "/knock").Render(templ.WithChildren(ctx, fields), w)
		}))))
	proxy := bufferingProxy(t, srv.URL)
	first := b.Visitor(t)
	first.Goto(proxy.URL)
	second := first.Tab()
	second.Goto(proxy.URL)
	for n, p := range []*chromiumtest.Page{first, second, first} {
		p.WaitFor(allConnected)
		p.Click("button")
		first.WaitText("h1", fmt.Sprint(n+1))
		second.WaitText("h1", fmt.Sprint(n+1))
	}
	if n := strings.Count(log.String(), "proxy_set_header Upgrade"); n != 1 {
		t.Errorf("the log explains %d times how to configure the proxy", n)
	}
}

package web_test

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/spantest"
	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestServeDoesNotCancelAHandlerThatReadsAfterTheEndOfTheBody(t *testing.T) {
	for name, read := range map[string]func(io.ReadCloser){
		"after EOF":   func(body io.ReadCloser) { _, _ = io.ReadAll(body) },
		"after Close": func(body io.ReadCloser) { _ = body.Close() },
	} {
		synctest.Test(t, func(t *testing.T) {
			l := servePipes(t, plain, func(mux *http.ServeMux) {
				mux.HandleFunc("/report", func(w http.ResponseWriter, r *http.Request) {
					read(r.Body)
					_, _ = io.Copy(io.Discard, r.Body)
					select {
					case <-time.After(10 * time.Minute):
					case <-r.Context().Done():
						w.WriteHeader(http.StatusInternalServerError)
					}
				})
			})
			c := l.connect(t, "POST /report HTTP/1.1\r\nHost: shop.example\r\nContent-Length: 2\r\n\r\n{}")
			begun := time.Now()
			answer, err := http.ReadResponse(bufio.NewReader(c), nil)
			if err != nil {
				t.Fatal(err)
			}
			if answer.StatusCode != http.StatusOK {
				t.Errorf("a handler that reads %s was cancelled after %v", name, time.Since(begun))
			}
		})
	}
}

// Java's HTTP client and "curl --http2" offer h2c with each request.
func TestPageIsServedToARequestThatOffersAnUpgrade(t *testing.T) {
	live := newLive(t, newFake(fixture.Carts))
	page := live.Middleware(templ.Handler(fixture.CartPage(fixture.Carts.Ref("1"), "mug")))
	for _, protocol := range []string{"h2c", "TLS/1.2", "websocket"} {
		w := get(t, page, "/cart", header{"Connection": "Upgrade", "Upgrade": protocol})
		if w.Code != http.StatusOK || !strings.Contains(body(w), "data-ls-scope") || w.Header().Get("Cache-Control") != "private, no-store" {
			t.Errorf("Upgrade: %s was answered %d, %v, want the live page, not cached", protocol, w.Code, w.Header())
		}
	}
}

func TestApplicationCanUpgradeAConnectionBehindTheMiddleware(t *testing.T) {
	live := newLive(t, newFake(fixture.Carts))
	server := httptest.NewServer(live.Middleware(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		conn, _, err := w.(http.Hijacker).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		_, _ = io.WriteString(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: chat\r\n\r\n")
		_ = conn.Close()
	})))
	defer server.Close()
	r, err := http.NewRequest(http.MethodGet, server.URL+"/chat", nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header = http.Header{"Connection": {"Upgrade"}, "Upgrade": {"chat"}}
	answer, err := server.Client().Do(r)
	if err != nil {
		t.Fatal(err)
	}
	_ = answer.Body.Close()
	if answer.StatusCode != http.StatusSwitchingProtocols {
		t.Errorf("the upgrade was answered %d", answer.StatusCode)
	}
}

func TestServeMuxWorksAloneAndInsideOfChi(t *testing.T) {
	inChi := func(add func(chi.Router, http.Handler)) func(http.Handler) http.Handler {
		return func(mux http.Handler) http.Handler {
			r := chi.NewRouter()
			add(r, mux)
			return r
		}
	}
	for name, c := range map[string]struct {
		prefix string
		wrap   func(mux http.Handler) http.Handler
	}{
		"alone":          {"", func(mux http.Handler) http.Handler { return mux }},
		"Mount":          {"", inChi(func(r chi.Router, mux http.Handler) { r.Mount("/", mux) })},
		"Handle":         {"", inChi(func(r chi.Router, mux http.Handler) { r.Handle("/*", mux) })},
		"below a prefix": {"/app", inChi(func(r chi.Router, mux http.Handler) { r.Mount("/app", http.StripPrefix("/app", mux)) })},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				spans, rt := &spantest.Recorder{}, newFake(fixture.Carts)
				live := newLive(t, rt, func(cfg *web.Config) {
					cfg.BasePath, cfg.Tracer = c.prefix+"/lockstep", spans
				})
				mux := http.NewServeMux()
				mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
				mux.Handle("GET /cart/{cart}", live.Page(cartPage))
				mux.Handle("POST /add", web.Action(live, fixture.Add, func(r *http.Request) (actors.Ref[fixture.Cart], error) { return myCart(r), nil }, web.Answer{Next: "/"}))
				routes := c.wrap(mux)
				site := webtest.Serve(t, live, routes)
				synctest.Wait()

				for _, method := range []string{http.MethodGet, http.MethodHead} {
					if w := do(t, routes, newRequest(method, c.prefix+"/lockstep/static/"+static.Digest()+"/lockstep.js"), nil); w.Code != http.StatusOK {
						t.Fatalf("%s of the script: %d", method, w.Code)
					}
				}
				for _, options := range [][]webtest.Option{nil, {webtest.LongPolling()}} {
					if p := site.Visitor().Get(c.prefix+"/cart/1", options...); p.Status() != "connected" {
						t.Errorf("the page is %s", p.Status())
					}
				}
				post(t, routes, c.prefix+"/add", "", nil)
				var names []string
				for _, span := range spans.Ended() {
					names = append(names, span.Name)
				}
				if got, want := fmt.Sprintf("%q", names), `["GET /cart/{cart}" "GET /cart/{cart}" "POST /add"]`; got != want {
					t.Errorf("the spans are %s, want %s", got, want)
				}
			})
		})
	}
}

func TestHandlerWorksWhereChiMountsIt(t *testing.T) {
	r := chi.NewRouter()
	r.Mount("/lockstep", newLive(t, newFake(fixture.Carts)).Handler())
	if w := get(t, r, "/lockstep/static/"+static.Digest()+"/lockstep.js", nil); w.Code != http.StatusOK {
		t.Errorf("the script: %d", w.Code)
	}
}

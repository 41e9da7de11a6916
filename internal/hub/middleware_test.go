package hub_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// wrapped is a ResponseWriter as much middleware makes it. It notes the status for a log of requests.
type wrapped struct {
	http.ResponseWriter
	status int
}

func (w *wrapped) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func (w *wrapped) WriteHeader(status int) {
	w.status = status
	w.ResponseWriter.WriteHeader(status)
}

func wrap(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { next.ServeHTTP(&wrapped{ResponseWriter: w}, r) })
}

// A socket outlives the time limit of a request, and is not compressed, whatever the order of the application's middleware.
func TestSocketWorksBehindMiddlewareInAnyOrder(t *testing.T) {
	layers := map[string]func(http.Handler) http.Handler{
		"viewer":    signedIn,
		"recoverer": middleware.Recoverer,
		"timeout":   middleware.Timeout(time.Second),
		"compress":  middleware.Compress(5, "text/html", "text/plain", "application/json"),
		"wrapper":   wrap,
	}
	for range 30 { // the order of a map is random
		bubble(t, func(t *testing.T, w *testApp) {
			h := open(t, w)
			var handler http.Handler = h.hub
			var order []string
			for name, layer := range layers {
				handler, order = layer(handler), append(order, name)
			}
			h.dial = serve(t, handler)
			p := h.browse("alice")
			p.get("s", cart("a"), tN, tGreeting)
			p.subscribe("s")
			time.Sleep(5 * time.Second)
			w.set(cart("a"), "n", 2)
			time.Sleep(time.Minute)
			p.wantFresh("s", tN, tGreeting)
			if p.closeCode() != 0 {
				t.Errorf("%v: closed with %d", order, p.closeCode())
			}
			p.drop()
		})
	}
}

// If middleware hides the network connection, the request is answered at once, and the log names the fix.
func TestMiddlewareThatHidesTheConnectionIsReported(t *testing.T) {
	type bare struct{ http.ResponseWriter }
	for name, hide := range map[string]func(http.Handler) http.Handler{
		"http.TimeoutHandler": func(next http.Handler) http.Handler { return http.TimeoutHandler(next, time.Minute, "late") },
		"a wrapper without Unwrap": func(next http.Handler) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { next.ServeHTTP(bare{w}, r) })
		},
		"below one with Unwrap": func(next http.Handler) http.Handler { return http.TimeoutHandler(wrap(next), time.Minute, "late") },
	} {
		bubble(t, func(t *testing.T, w *testApp) {
			h := open(t, w)
			h.dial = serve(t, hide(h.hub))
			start := time.Now()
			_, answer, err := dialSocket(h.dial, "http://shop.example", nil)
			if err == nil || answer == nil || answer.StatusCode != http.StatusNotImplemented || time.Since(start) > time.Second {
				t.Errorf("%s: answered %v %v after %v, want 501 at once", name, answer, err, time.Since(start))
			}
			if !contains(h.log.String(), "Unwrap") {
				t.Errorf("%s: the log has %q", name, h.log)
			}
		})
	}
}

// The answer to an upgrade has the header that middleware set, and a log of requests sees its status.
func TestUpgradeHasTheHeaderOfMiddleware(t *testing.T) {
	for _, wraps := range []bool{false, true} {
		bubble(t, func(t *testing.T, w *testApp) {
			h := open(t, w)
			log := &wrapped{}
			h.dial = serve(t, http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
				rw.Header().Set("X-Request-Id", "abc\r\nX-Evil: 1")
				rw.Header().Set("Content-Length", "5")
				http.SetCookie(rw, &http.Cookie{Name: "one", Value: "1"})
				http.SetCookie(rw, &http.Cookie{Name: "two", Value: "2"})
				if wraps {
					log.ResponseWriter = rw
					rw = log
				}
				signedIn(h.hub).ServeHTTP(rw, r)
			}))
			ws, answer, err := dialSocket(h.dial, "http://shop.example", http.Header{"X-User": {"alice"}})
			if err != nil {
				t.Fatal(err)
			}
			defer ws.CloseNow()
			if len(answer.Cookies()) != 2 || answer.Header.Get("X-Request-Id") != "abc  X-Evil: 1" || answer.Header.Get("X-Evil") != "" ||
				!wraps && answer.Header.Get("Content-Length") != "" {
				t.Errorf("wrapped %v: the header is %v", wraps, answer.Header)
			}
			if want := http.StatusSwitchingProtocols; wraps && log.status != want {
				t.Errorf("a log of requests has status %d, want %d", log.status, want)
			}
			if _, text, err := ws.Read(t.Context()); err != nil || !contains(string(text), `"t":"hello"`) {
				t.Errorf("wrapped %v: read %q, %v, want hello", wraps, text, err)
			}
		})
	}
}

// A server of HTTP/2 serves sockets over HTTP/1.1. It refuses others at once.
func TestR23_SocketsBesideHTTP2(t *testing.T) {
	w := newTestApp()
	w.set(cart("a"), "n", 1)
	h := open(t, w)
	srv := httptest.NewUnstartedServer(signedIn(h.hub))
	srv.EnableHTTP2 = true
	srv.StartTLS()
	defer srv.Close()
	r := must(http.NewRequest("GET", srv.URL+"/socket", nil))
	r.Header.Set("Origin", srv.URL)
	answer, err := srv.Client().Do(r)
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	if answer.ProtoMajor != 2 || answer.StatusCode != http.StatusHTTPVersionNotSupported {
		t.Errorf("a GET over %s was answered %d, want %d", answer.Proto, answer.StatusCode, http.StatusHTTPVersionNotSupported)
	}
	config := srv.Client().Transport.(*http.Transport).TLSClientConfig.Clone()
	config.NextProtos = []string{"http/1.1"} // as browsers do for a socket
	ws, _, err := websocket.Dial(t.Context(), "wss"+strings.TrimPrefix(srv.URL, "https")+"/socket", &websocket.DialOptions{
		HTTPClient: &http.Client{Transport: &http.Transport{TLSClientConfig: config}}, Subprotocols: []string{wire.Subprotocol},
		HTTPHeader: http.Header{"Origin": {srv.URL}},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer ws.CloseNow()
	h.follow(ws, cart("a"), tN)
	for _, want := range []string{"hello", "ok", "f"} { // over TLS there is no plain socket to write to directly
		_, text, err := ws.Read(t.Context())
		if err != nil || !strings.HasPrefix(string(text), `{"t":"`+want+`"`) {
			t.Fatalf("got %s, %v, want %s", text, err, want)
		}
		if want == "ok" {
			w.set(cart("a"), "n", 2)
		}
	}
}

// Routers reuse their contexts. Components that are rendered later see the parameters of the request that opened the connection.
func TestViewerKeepsItsRouteParameters(t *testing.T) {
	w := newTestApp()
	w.set(cart("a"), "n", 1)
	w.parts["where"] = part{audience: wire.PerViewer, observes: []string{"n"},
		render: func(ctx context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
			return fmt.Sprint(chi.URLParamFromCtx(ctx, "shop"), " ", s["n"], " ", ctx.Err()), nil, nil
		}}
	h := open(t, w, func(c *hub.Config) {
		c.Detach = func(ctx context.Context) context.Context {
			route := chi.RouteContext(ctx)
			if route == nil {
				return ctx
			}
			return context.WithValue(ctx, chi.RouteCtxKey, route.Clone())
		}
	})
	r := chi.NewRouter()
	r.Handle("/{shop}/socket", h.hub)
	r.Get("/{shop}/page", func(w http.ResponseWriter, r *http.Request) { io.WriteString(w, chi.URLParam(r, "shop")) })
	srv := httptest.NewServer(r)
	defer srv.Close()
	ws, _, err := websocket.Dial(t.Context(), "ws"+srv.URL[4:]+"/mine/socket", &websocket.DialOptions{
		Subprotocols: []string{wire.Subprotocol}, HTTPHeader: http.Header{"Origin": {srv.URL}},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer ws.CloseNow()
	h.follow(ws, cart("a"), wire.Target{Component: "where"})
	read := func(want string) {
		t.Helper()
		_, text, err := ws.Read(t.Context())
		if err != nil || !contains(string(text), want) {
			t.Fatalf("got %s, %v, want %s", text, err, want)
		}
	}
	read("hello")
	read("mine 1 <nil>")
	for i := range 200 {
		answer, err := http.Get(fmt.Sprintf("%s/other%d/page", srv.URL, i))
		if err != nil {
			t.Fatal(err)
		}
		io.Copy(io.Discard, answer.Body)
		answer.Body.Close()
	}
	w.set(cart("a"), "n", 2)
	read("mine 2 <nil>")
}

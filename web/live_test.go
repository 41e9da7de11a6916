package web_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// serve runs the hub and an HTTP server until the test ends.
func serve(t testing.TB, live *web.Live, h http.Handler) *httptest.Server {
	t.Helper()
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- live.Run(ctx) }()
	srv := httptest.NewServer(h)
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Errorf("hub: %v", err)
		}
		srv.Close()
	})
	return srv
}

// fetch returns the body of a successful GET.
func fetch(t testing.TB, url string, headers header) string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	for k, v := range headers {
		r.Header.Set(k, v)
	}
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != 200 {
		t.Fatalf("GET %s: %d %s %v", url, resp.StatusCode, text, err)
	}
	return string(text)
}

// The page has components of every kind: shared, by group, per viewer, nested, and with text that needs escaping.
func TestR11_C1_OpenPagesBecomeWhatAFreshGetShows(t *testing.T) {
	rt := runtimetest.Open(t, fixture.Carts, fixture.Stocks).Runtime
	live := newLive(t, rt)
	site := webtest.Serve(t, live, shop(live))
	rng := rand.New(rand.NewPCG(seedtest.Seed(t), 1))
	var pages []*webtest.Page
	for _, viewer := range []header{{"X-User": "ada", "X-Role": "clerk", "X-Lang": "de"}, {"X-User": "bob", "X-Role": "guest"}, {"X-User": "eve", "X-Role": "clerk"}} {
		pages = append(pages, visitor(site, viewer).Get("/cart/shared"))
	}
	cart := fixture.Carts.Ref("shared")
	notes := []string{"plain", "<b>bold</b>", "\n\nlines", `"quoted" & more`, "</textarea><script>", ""}
	for range 30 {
		var err error
		if rng.IntN(2) == 0 {
			_, err = fixture.Add.Ask(t.Context(), rt, cart, fixture.AddItem{SKU: []string{"mug", "pen", "<ink>"}[rng.IntN(3)], Qty: 1 + rng.IntN(3)})
		} else {
			_, err = fixture.Note.Ask(t.Context(), rt, cart, notes[rng.IntN(len(notes))])
		}
		if err != nil {
			t.Fatal(err)
		}
		if rng.IntN(3) == 0 {
			pages[rng.IntN(len(pages))].Equal()
		}
	}
	for _, p := range pages {
		p.Equal()
	}
}

// visitor returns a visitor of the site who sends these headers.
func visitor(site *webtest.Site, headers header) *webtest.Visitor {
	v := site.Visitor()
	for name, value := range headers {
		v.Header.Set(name, value)
	}
	return v
}

// Room is shown at an address with a parameter.
type Room struct {
	N int `json:"n"`
}

var (
	Rooms = actors.Define("room", func() Room { return Room{} })
	Knock = actors.Message[int, int](Rooms, "knock")
	N     = actors.Shared(Rooms, "n", func(r Room) int { return r.N })
	Mine  = views.Component1("mine", N, showContext).PerViewer()
)

func init() {
	Knock.Handle(func(r *Room, _ *actors.Turn[Room], by int) (int, error) { r.N += by; return r.N, nil })
}

// showContext shows values of the viewer's context.
func showContext(n int) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		_, err := fmt.Fprintf(w, "<p>%d for %s in %s</p>", n, fixture.ViewerOf(ctx).Name, chi.URLParamFromCtx(ctx, "tenant"))
		return err
	})
}

// Policies and per-viewer components get these values while the page is open, although chi reuses its route contexts for other requests.
func TestOpenPageKeepsTheContextValuesOfItsRequest(t *testing.T) {
	var mu sync.Mutex
	asked := map[string]int{}
	rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{Rooms}, Policy: allow(func(ctx context.Context, r actors.Request) error {
		if r.Operation == actors.SnapshotOp {
			mu.Lock()
			asked[fixture.ViewerOf(ctx).Name+" in "+chi.URLParamFromCtx(ctx, "tenant")]++
			mu.Unlock()
		}
		return nil
	})})
	live := newLive(t, rt.Runtime, func(c *web.Config) { c.BasePath = "/t/home/live" })
	r := chi.NewRouter()
	r.Route("/t/{tenant}", func(r chi.Router) {
		r.Use(identify, live.Middleware)
		r.Mount("/live", live.Handler())
		r.Get("/room", live.Page(func(*http.Request) (templ.Component, error) {
			return markup(views.Script(), templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
				return views.Object(Rooms.Ref("lobby")).Render(templ.WithChildren(ctx, Mine), w)
			})), nil
		}))
	})
	site := webtest.Serve(t, live, r)
	p := visitor(site, ada).Get("/t/home/room")
	for n := range 5 {
		for range 50 {
			get(t, r, "/t/other/room", header{"X-User": "bob"})
		}
		if _, err := Knock.Ask(t.Context(), rt, Rooms.Ref("lobby"), 1); err != nil {
			t.Fatal(err)
		}
		p.WaitText("p", fmt.Sprintf("%d for ada in home", n+1))
	}
	mu.Lock()
	defer mu.Unlock()
	if len(asked) != 2 || asked["ada in home"] < 7 || asked["bob in other"] == 0 {
		t.Errorf("the policy was asked for %v", asked)
	}
}

// allow returns a policy that calls f for every kind of request.
func allow(f func(ctx context.Context, r actors.Request) error) actors.Policy {
	return actors.Policy{Message: f, Query: f, Subscribe: f}
}

func TestR44_TokensAreNeverInAddressesHeadersOrLogs(t *testing.T) {
	var log lockedBuffer
	logger := slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{fixture.Carts, fixture.Stocks}, Policy: actors.InsecureAllowAll(), Logger: logger})
	live := newLive(t, rt.Runtime, func(c *web.Config) { c.Logger = logger })
	inner := shop(live)
	site := webtest.Serve(t, live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintln(&log, r.Method, r.RequestURI, r.Referer())
		inner.ServeHTTP(w, r)
		fmt.Fprintln(&log, w.Header())
	}))
	const scope = "data-ls-scope"
	var tokens []string
	for _, options := range [][]webtest.Option{nil, {webtest.LongPolling()}} {
		p := visitor(site, ada).Get("/cart", options...)
		tokens = append(tokens, p.Find("[" + scope + "]")[0].Attr(scope))
		p.Submit("form[action='/cart/add']", url.Values{"sku": {"mug"}, "qty": {"1"}})
		p.Equal()
	}
	post(t, inner, "/cart/add", "sku=mug&qty=1", with(ada, "Origin", "https://evil.example"))
	seen := log.String()
	for _, part := range []string{"/lockstep/socket", "/lockstep/poll", "foreign origin"} {
		if !strings.Contains(seen, part) {
			t.Errorf("the log lacks %s: %s", part, seen)
		}
	}
	for _, token := range tokens {
		_, secret, _ := strings.Cut(token, ".") // the name of the key is no secret
		for i := 0; i+20 <= len(secret); i += 10 {
			if strings.Contains(seen, secret[i:i+20]) {
				t.Fatalf("part %q of a token is in the log or a header", secret[i:i+20])
			}
		}
	}
}

type lockedBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *lockedBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *lockedBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

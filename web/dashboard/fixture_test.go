package dashboard

import (
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	goruntime "runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestMain(m *testing.M) { os.Exit(chromiumtest.Main(m)) }

// fixture is an application with a dashboard at /ops. It works in a synctest bubble and outside of one.
type fixture struct {
	t      *testing.T
	rt     *runtimetest.Runtime
	live   *web.Live
	router chi.Router // tests can add the application's own pages, or serve it to a browser
	site   *webtest.Site
	mara   *webtest.Visitor

	refuses atomic.Pointer[func(Access) bool]
}

// newFixture starts an application. Unless cfg has an Administer policy, everything is allowed that the test does not refuse.
func newFixture(t *testing.T, cfg runtime.Config, options ...Option) *fixture {
	t.Helper()
	f := &fixture{t: t, router: chi.NewRouter()}
	f.refuse()
	if cfg.Policy.Administer == nil {
		cfg.Policy = actors.InsecureAllowAll()
		cfg.Policy.Administer = f.administer
	}
	cfg.Logger = cmp.Or(cfg.Logger, slog.New(slog.NewTextHandler(newTestLog(t), &slog.HandlerOptions{Level: slog.LevelError})))
	f.rt = runtimetest.OpenConfig(t, cfg)
	var err error
	if f.live, err = web.New(f.rt.Runtime, web.Config{Identify: identifyByHeader, Build: "test", Logger: cfg.Logger}); err != nil {
		t.Fatal(err)
	}
	f.live.Mount(f.router)
	Mount(f.router, "/ops", f.rt.Runtime, f.live, options...)
	f.site = webtest.Serve(t, f.live, f.router)
	waitForHub(f.live)
	f.mara = f.visitor("mara")
	return f
}

// testLog writes to the output of a test until it ends. A read that was in progress can fail later.
type testLog struct {
	mu sync.Mutex
	to io.Writer
}

func newTestLog(t *testing.T) *testLog {
	l := &testLog{to: t.Output()}
	t.Cleanup(func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.to = io.Discard
	})
	return l
}

func (l *testLog) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.to.Write(line)
}

// identifyByHeader takes the name from the header X-User. Browsers, which send none, are mara.
func identifyByHeader(r *http.Request) web.Identity {
	name := cmp.Or(r.Header.Get("X-User"), "mara")
	if name == "anonymous" {
		return web.Identity{}
	}
	return web.Identity{Principal: name, Session: "session of " + name}
}

func (f *fixture) visitor(name string) *webtest.Visitor {
	v := f.site.Visitor()
	v.Header = http.Header{"X-User": {name}}
	return v
}

func (f *fixture) administer(_ context.Context, a Access) error {
	if (*f.refuses.Load())(a) {
		return errors.New("the test refuses")
	}
	return nil
}

// refuse makes the policy refuse these actions, such as "inspect", and no others. "*" stands for all.
func (f *fixture) refuse(actions ...string) {
	f.refuses.Store(new(func(a Access) bool { return slices.Contains(actions, a.Action) || slices.Contains(actions, "*") }))
}

// open opens a page of the dashboard as mara.
func (f *fixture) open(path string) *webtest.Page {
	f.t.Helper()
	return f.mara.Get("/ops" + path)
}

// response is the answer to one request. Redirects are not followed.
type response struct {
	status int
	header http.Header
	body   string
}

// get requests a path of the dashboard as mara.
func (f *fixture) get(path string) response { return f.send(http.MethodGet, "/ops"+path, nil) }

// post sends a form to a path of the dashboard as mara.
func (f *fixture) post(path string, form url.Values) response {
	return f.send(http.MethodPost, "/ops"+path, form)
}

// send requests any address of the site as mara, with pairs of header names and values.
func (f *fixture) send(method, address string, form url.Values, header ...string) response {
	f.t.Helper()
	r, err := http.NewRequest(method, f.site.URL(address), strings.NewReader(form.Encode()))
	if err != nil {
		f.t.Fatal(err)
	}
	if method == http.MethodPost {
		r.Header.Set("Origin", f.site.URL(""))
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	for pair := range slices.Chunk(header, 2) {
		r.Header.Set(pair[0], pair[1])
	}
	client := *f.mara.Client()
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	answer, err := client.Do(r)
	if err != nil {
		f.t.Fatal(err)
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil {
		f.t.Fatal(err)
	}
	return response{answer.StatusCode, answer.Header, string(body)}
}

// waitForHub returns when the hub accepts connections, so that no page has to connect twice. No time passes in a bubble.
func waitForHub(live *web.Live) {
	for handler := live.Handler(); ; goruntime.Gosched() {
		w := httptest.NewRecorder()
		if handler.ServeHTTP(w, httptest.NewRequest(http.MethodHead, "/poll", nil)); w.Code == http.StatusNoContent {
			return
		}
	}
}

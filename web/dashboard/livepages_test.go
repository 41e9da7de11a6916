package dashboard

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	goruntime "runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// sign is an actor whose text makes its components fail or take long.
type sign struct {
	Text string `json:"text"`
	Sets int    `json:"sets"`
}

var (
	signs      = actors.Define("sign", func() sign { return sign{} })
	setSign    = actors.Message[string, int](signs, "set")
	signText   = actors.Observable(signs, "text", func(s sign) string { return s.Text })
	sharedSign = views.Component1("shared", signText, showSign("shared"))
	ownSign    = views.Component1("own", signText, showSign("own")).PerViewer()

	weather = livequery.New("weather", func(_ context.Context, broken *atomic.Bool, _ string) (string, error) {
		if broken.Load() {
			return "", url.EscapeError("secret")
		}
		return "sunny", nil
	}).Every(time.Second)
	forecast = views.Component1("forecast", weather, showSign("forecast"))
)

func init() {
	setSign.Handle(func(s *sign, _ *actors.Turn[sign], text string) (int, error) {
		s.Text, s.Sets = text, s.Sets+1
		return s.Sets, nil
	})
}

func showSign(name string) func(string) templ.Component {
	return func(text string) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			switch text {
			case "break " + name:
				return fmt.Errorf("show: %w", url.EscapeError("secret"))
			case "delay " + name:
				select {
				case <-time.After(9 * time.Second):
				case <-ctx.Done():
				}
			}
			_, err := fmt.Fprintf(w, `<p class="%s">%s</p>`, name, text)
			return err
		})
	}
}

func signAt(id string) actors.Address { return actors.Address{Type: "sign", ID: id} }

func signPage(r *http.Request) (templ.Component, error) {
	div := func(content ...templ.Component) templ.Component {
		return templ.Join(templ.Raw("<div>"), templ.Join(content...), templ.Raw("</div>"))
	}
	return templ.Join(templ.Raw("<!doctype html><html><head>"), views.Script(), templ.Raw("</head><body>"),
		within(views.Object(signs.Ref(chi.URLParam(r, "id"))), div(sharedSign, ownSign)),
		within(views.Object(weather.With("secret")), div(forecast)),
	), nil
}

// signApp is two processes on one database, without a bus and with rare comparisons. Visitors use the first one.
type signApp struct {
	store.Store
	t           *testing.T
	web, worker *signProcess

	denies, unreadable, queryBroken atomic.Bool
	sockets                         sync.Map // by user: *atomic.Int64
}

type signProcess struct {
	*runtime.Runtime
	router chi.Router
	site   *webtest.Site
}

// newSignApp needs a bubble. It returns when both processes have registered, so that each knows the other.
func newSignApp(t *testing.T) *signApp {
	a := startSignApp(t)
	synctest.Wait()
	return a
}

func startSignApp(t *testing.T) *signApp {
	db, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	a := &signApp{Store: db, t: t}
	a.web, a.worker = a.start(), a.start()
	return a
}

func (a *signApp) Snapshots(ctx context.Context, of []store.Key) ([]actors.Snapshot, error) {
	if a.unreadable.Load() {
		return nil, url.EscapeError("secret")
	}
	return a.Store.Snapshots(ctx, of)
}

func (a *signApp) must(err error) {
	a.t.Helper()
	if err != nil {
		a.t.Fatal(err)
	}
}

func (a *signApp) start() *signProcess {
	log, policy := slog.New(slog.DiscardHandler), actors.InsecureAllowAll()
	policy.Subscribe = func(_ context.Context, r actors.Request) error {
		if a.denies.Load() && r.Type == "sign" {
			return actors.ErrUnauthorized
		}
		return nil
	}
	policy.Administer = func(ctx context.Context, r Access) error {
		if r.Action == "inspect" && runtime.OperatorFrom(ctx).Via != "command" {
			return errors.New("only commands may inspect")
		}
		return nil
	}
	rt, err := runtime.Open(a.t.Context(), a, runtime.Config{Types: []actors.AnyType{signs}, Policy: policy, Logger: log, AskTimeout: time.Minute})
	a.must(err)
	a.must(rt.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{weather}, Source: &a.queryBroken}))
	ended := make(chan error)
	go func() { ended <- rt.Run(a.t.Context()) }()
	a.t.Cleanup(func() { a.must(errors.Join(<-ended, rt.Close())) })
	live, err := web.New(rt, web.Config{Identify: a.identify, Build: "test", Logger: log, Heartbeat: time.Hour, Renew: time.Hour, Compare: time.Minute, Recheck: 2 * time.Second})
	a.must(err)
	p := &signProcess{Runtime: rt, router: chi.NewRouter()}
	live.Mount(p.router)
	p.router.Get("/signs/{id}", live.Page(signPage))
	p.router.Get("/posters", live.Page(func(*http.Request) (templ.Component, error) {
		return templ.Join(views.Script(), within(views.Object(newestPoster.With(struct{}{})), poster)), nil
	}))
	Mount(p.router, "/ops", rt, live)
	p.site = webtest.Serve(a.t, live, p.router)
	waitForHub(live)
	return p
}

func (a *signApp) identify(r *http.Request) web.Identity {
	who := identifyByHeader(r)
	if r.URL.Path == "/lockstep/socket" {
		a.socketsOf(who.Principal).Add(1)
	}
	return who
}

// socketsOf counts the sockets that a user has opened.
func (a *signApp) socketsOf(user string) *atomic.Int64 {
	n, _ := a.sockets.LoadOrStore(user, &atomic.Int64{})
	return n.(*atomic.Int64)
}

// set commits a text to the sign "a" in a process.
func (a *signApp) set(in *signProcess, text string) {
	a.t.Helper()
	_, err := setSign.Ask(a.t.Context(), in.Runtime, signs.Ref("a"), text)
	a.must(err)
}

func openSign(site *webtest.Site, user, id string, options ...webtest.Option) *webtest.Page {
	v := site.Visitor()
	v.Header.Set("X-User", user)
	return v.Get("/signs/"+id, options...)
}

func (a *signApp) pages(in *signProcess, s runtime.PageSelection) runtime.Pages {
	a.t.Helper()
	pages, err := in.Admin().Pages(runtime.WaitForReports(a.t.Context()), s)
	a.must(err)
	return pages
}

func (a *signApp) pageOf(user string) runtime.Connection {
	a.t.Helper()
	pages, err := a.web.Admin().Pages(a.t.Context(), runtime.PageSelection{User: user})
	if err != nil || len(pages.Connections) != 1 {
		a.t.Fatalf("%s has the pages %+v, %v", user, pages.Connections, err)
	}
	return pages.Connections[0]
}

// command runs an admin command in the process without pages, and returns its output with single spaces.
func (a *signApp) command(args ...string) string {
	var out strings.Builder
	code := admin.Command(a.t.Context(), a.worker.Runtime, args, &out, &out)
	return fmt.Sprint(strings.Join(strings.Fields(out.String()), " "), " exit ", code)
}

func expectParts(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is missing in %q", part, text)
		}
	}
}

func TestO12_StaleViewNamesTheTrueCause(t *testing.T) {
	type change func(*signApp, *webtest.Page)
	set := func(text string) change { return func(a *signApp, _ *webtest.Page) { a.set(a.web, text) } }
	for _, c := range []struct {
		name       string
		cause, fix change
		listed     runtime.PageState
		step, text string
	}{
		{"update", set("second"), nil, runtime.PageCurrent, "", "The page is current. It has every update."},
		{
			"nothing visible", func(a *signApp, _ *webtest.Page) { a.set(a.web, "second"); synctest.Wait(); a.set(a.web, "second") }, nil,
			runtime.PageCurrent, "", "The page is current. Revision 3 changed nothing that it shows.",
		},
		{"closed", func(_ *signApp, p *webtest.Page) { p.Close() }, nil, runtime.PageDisconnected, "Connected", "The page has been disconnected for"},
		{"policy", func(a *signApp, _ *webtest.Page) { a.denies.Store(true) }, nil, runtime.PageRefused, "Allowed", "The policy has refused ines for"},
		{
			"lost hint", func(a *signApp, _ *webtest.Page) { a.set(a.worker, "second") }, set("third"),
			runtime.PageCurrent, "Process notified", "No hint about the commit has arrived. The comparison finds it within 60 s.",
		},
		{
			"database", func(a *signApp, _ *webtest.Page) { a.unreadable.Store(true); a.set(a.web, "second") },
			func(a *signApp, _ *webtest.Page) { a.unreadable.Store(false) },
			runtime.PageUnreadable, "Rendered", "Reading sign failed (url escape error).",
		},
		{
			"live query", func(a *signApp, _ *webtest.Page) { a.queryBroken.Store(true) }, func(a *signApp, _ *webtest.Page) { a.queryBroken.Store(false) },
			runtime.PageUnreadable, "Rendered", "Reading weather failed (url escape error).",
		},
		{"shared fails", set("break shared"), set("third"), runtime.PageRenderFailed, "Rendered", "Component shared failed (url escape error). The next attempt"},
		{"own fails", set("break own"), set("third"), runtime.PageRenderFailed, "Rendered", "Component own failed (url escape error). The next attempt"},
		{"shared is slow", set("delay shared"), set("third"), runtime.PageRendering, "Rendered", "An update has been in progress for"},
		{"own is slow", set("delay own"), set("third"), runtime.PageRendering, "Rendered", "An update has been in progress for"},
		{
			"frozen", func(a *signApp, p *webtest.Page) { p.Freeze(); a.set(a.web, strings.Repeat("x", 50_000)) }, func(_ *signApp, p *webtest.Page) { p.Thaw() },
			runtime.PageNotReading, "Sent to the browser", "The browser has read nothing for",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a := newSignApp(t)
				a.set(a.web, "first")
				page := openSign(a.web.site, "ines", "a")
				path := "/ops/pages?page=" + a.pageOf("ines").ID
				operators := []*webtest.Visitor{a.web.site.Visitor(), a.worker.site.Visitor()}
				sheets := []*webtest.Page{operators[0].Get(path), operators[1].Get(path)}
				expectAfter := func(d time.Duration, step, text string) {
					t.Helper()
					time.Sleep(d)
					for _, sheet := range sheets {
						expectParts(t, sheet.Text("#stale .verdict"), text)
						if step != "" {
							expectParts(t, sheet.Text("#stale li.is-warn, #stale li.is-now"), step)
						}
					}
				}
				expectAfter(9*time.Second, "", "The page is current.")
				c.cause(a, page)
				expectAfter(8*time.Second, c.step, c.text)
				if got := a.pageOf("ines").State; got != c.listed {
					t.Errorf("the list has the state %q, want %q", got, c.listed)
				}
				if strings.Contains(operators[0].Received()+operators[1].Received(), "secret") {
					t.Error("an operator who may not inspect got an error text or the parameter of a query")
				}
				if c.fix != nil {
					c.fix(a, page)
					expectAfter(15*time.Second, "", "The page is current.")
				}
			})
		})
	}
}

// Only a real network takes data that the browser does not read.
func TestO12_UpdateInTheNetworkIsNotReceived(t *testing.T) {
	a := startSignApp(t)
	a.set(a.web, "first")
	server := httptest.NewServer(a.web.router)
	t.Cleanup(server.Close)
	page := openSign(webtest.At(t, server.URL), "ines", "a")
	id := a.pageOf("ines").ID
	waitFor := func(cause string) {
		t.Helper()
		var e runtime.PageExplanation
		for end := time.Now().Add(time.Minute); !strings.HasPrefix(e.Cause, cause); time.Sleep(20 * time.Millisecond) {
			var err error
			if e, err = a.web.Admin().ExplainPage(t.Context(), id); err != nil || time.Now().After(end) {
				t.Fatalf("the cause is %q, want %q; %v", e.Cause, cause, err)
			}
		}
	}
	page.Freeze()
	a.set(a.web, "second")
	waitFor("The browser has not answered for")
	page.Thaw()
	waitFor("The page is current.")
	page.WaitText(".shared", "second")
}

var (
	newestPoster = livequery.New("newest_poster", func(ctx context.Context, tx *sql.Tx, _ struct{}) (text string, err error) {
		err = tx.QueryRowContext(ctx, "SELECT coalesce(max(text), '') FROM posters").Scan(&text)
		if text == "slow" {
			time.Sleep(4 * time.Second)
		}
		return text, err
	}, "posters")
	poster = views.Component1("poster", newestPoster, showSign("poster"))
)

func TestO12_TableWithoutTriggersIsNamed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newSignApp(t)
		write := func(statements string) {
			a.must(a.Store.(*sqlite.Store).Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
				_, err := tx.ExecContext(ctx, statements)
				return err
			}))
		}
		write("CREATE TABLE posters (text TEXT)")
		a.must(a.web.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{newestPoster}}))
		a.web.site.Visitor().Get("/posters")
		page := a.pageOf("mara").ID
		expectParts(t, a.command("pages", "explain", page), "The page is current.")
		sheet := a.worker.site.Visitor().Get("/ops/pages?page=" + page)
		time.Sleep(5 * time.Second)
		expectParts(t, sheet.Text("#stale"), "The page is current.", "the live query newest_poster")
		expectParts(t, sheet.Text("#queries"), "polled, no triggers: posters")

		write("INSERT INTO posters VALUES ('slow')")
		time.Sleep(7 * time.Second) // into the pause after the poll that was overdue
		expectParts(t, a.command("pages", "explain", page), "Changes of table posters are not counted.")

		write("ALTER TABLE posters RENAME TO drafts; CREATE VIEW posters AS SELECT * FROM drafts WHERE text <> 'slow'")
		time.Sleep(30 * time.Second)
		expectParts(t, sheet.Text("#queries"), "polled, not listed: drafts")
		expectParts(t, a.command("live-queries"), "NOT LISTED", "posters drafts")
	})
}

func TestPagesOfAnotherProcessAreFoundAmongMany(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newSignApp(t)
		a.set(a.web, "first")
		const others = 420
		for i := range others {
			openSign(a.web.site, fmt.Sprint("user", i), "b")
		}
		openSign(a.web.site, "ines", "a")
		a.set(a.web, "break own")
		all := a.pages(a.worker, runtime.PageSelection{Route: "/signs/{id}", Limit: 200})
		if all.Open != others+1 || all.Matches != all.Open || all.Behind != 1 || len(all.Connections) != 200 || all.Connections[0].User != "ines" {
			t.Errorf("%d open, %d match, %d behind, %d listed, first %+v", all.Open, all.Matches, all.Behind, len(all.Connections), all.Connections[0])
		}
		for user, s := range map[string]runtime.PageSelection{"user7": {User: "user7"}, "ines": {Actor: signAt("a")}} {
			if got := a.pages(a.worker, s).Connections; len(got) != 1 || got[0].User != user || got[0].Process != a.web.ProcessID() {
				t.Errorf("%+v selects %+v", s, got)
			}
		}
		counts, err := a.worker.Admin().OpenPages(runtime.WaitForReports(t.Context()), signAt("b"), signAt("c"))
		if err != nil || counts[0] != others || counts[1] != 0 {
			t.Errorf("open pages: %v, %v", counts, err)
		}
	})
}

func TestPageThatPollsKeepsItsID(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newSignApp(t)
		page := openSign(a.web.site, "ines", "a", webtest.LongPolling())
		id := a.pageOf("ines").ID
		a.set(a.web, "first")
		page.WaitText(".shared", "first")
		expectParts(t, a.command("pages", "explain", id), "The page is current.", "Connected poll")
	})
}

func TestOperatorReconnectsAndRevokesPagesOfAnotherProcess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newSignApp(t)
		a.set(a.web, "first")
		page := openSign(a.web.site, "ines", "a")
		id := a.pageOf("ines").ID
		openSign(a.web.site, "ines", "b")
		openSign(a.web.site, "jon", "a")
		expectSockets := func(want int64) {
			t.Helper()
			time.Sleep(10 * time.Second)
			if ines, jon := a.socketsOf("ines").Load(), a.socketsOf("jon").Load(); ines != want || jon != 1 {
				t.Errorf("ines has opened %d sockets and jon %d, want %d and 1", ines, jon, want)
			}
		}
		a.set(a.worker, "second")
		mara := &fixture{t: t, site: a.worker.site, mara: a.worker.site.Visitor()}
		mara.post("/pages/reconnect?page="+id, nil)
		expectSockets(3)
		expectParts(t, page.Text(".shared"), "second")

		expectParts(t, mara.get("/pages/revoke?page="+id).body, "Revoke the session of ines?")
		mara.post("/pages/revoke?page="+id, url.Values{keyField: {"k"}})
		expectSockets(5)
		entries, err := a.web.Admin().Audit(t.Context(), runtime.AuditSelection{ResourceID: id})
		a.must(err)
		text, _ := json.Marshal(entries)
		expectParts(t, string(text), `"mara"`, `"reconnect"`, `"revoke"`, "/signs/{id} of ines")
	})
}

func TestCommandsShowPagesAndRatesOfOtherProcesses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newSignApp(t)
		a.set(a.web, "first")
		openSign(a.web.site, "ines", "a")
		id := a.pageOf("ines").ID
		a.set(a.web, "break own")
		time.Sleep(time.Second) // a rate counts only complete seconds
		expectParts(t, a.command("pages", "--actor", "sign/a"), "1 open, 1 behind", "/signs/{id} 1 1 0.1", "shared sign", id+" /signs/{id} ines render_failed")
		expectParts(t, a.command("rates"), "turns of sign 0.2 2 0 0", "page updates 0.1 1 ")
		expectParts(t, a.command("load"), a.web.ProcessID()+" 0 of ")
		expectParts(t, a.command("pages", "explain", id), "Component own failed", "about sign/a", "warn Rendered", "exit 0")
		a.queryBroken.Store(true)
		time.Sleep(5 * time.Second)
		expectParts(t, a.command("live-queries"), "weather 1 ", "url escape error")
		expectParts(t, a.command("live-queries", "--details"), "secret")
		expectParts(t, a.command("pages", "reconnect", id), "the page reconnects exit 0")
		expectParts(t, a.command("pages", "revoke", id), "exit 0")
		expectParts(t, a.command("pages", "explain", "none"), "No process knows this page.", "exit 1")
		expectParts(t, a.command("pages", "reconnect", "none"), "exit 1")
		expectParts(t, a.command("pages", "--limit", "201"), "must be 1 to 200 exit 2")
	})
}

func TestO1_ClosedDashboardCostsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newSignApp(t)
		costOfAMinute := func() string {
			synctest.Wait()
			before := a.Stats().Statements
			time.Sleep(time.Minute)
			synctest.Wait()
			stacks := make([]byte, 4<<20)
			goroutines := 0
			for stack := range strings.SplitSeq(string(stacks[:goruntime.Stack(stacks, true)]), "\n\n") {
				if strings.Contains(stack, "synctest bubble") && !strings.Contains(stack, "hub/workers.") { // a hub keeps some idle ones
					goroutines++
				}
			}
			return fmt.Sprintf("%d statements and %d goroutines", a.Stats().Statements-before, goroutines)
		}
		time.Sleep(5 * time.Minute) // the first pass of retention is over
		before := costOfAMinute()
		for _, path := range []string{"/ops/pages", "/ops/processes"} {
			page := a.worker.site.Visitor().Get(path)
			time.Sleep(10 * time.Second)
			page.Close()
		}
		time.Sleep(40 * time.Second)
		if after := costOfAMinute(); after != before {
			t.Errorf("a minute costs %s; before the dashboard was opened, %s", after, before)
		}
	})
}

package interactions_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"
	"github.com/chromedp/cdproto/page"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type lazyShelf struct {
	Notes []string `json:"notes"`
}

type lazyNote struct {
	Text string `json:"text"`
}

var (
	lazyShelves = actors.Define("lazy_shelf", func() lazyShelf { return lazyShelf{} })
	shelve      = actors.Message[lazyNote, int](lazyShelves, "shelve")
	shelved     = actors.Shared(lazyShelves, "count", func(s lazyShelf) int { return len(s.Notes) })
	shelfNotes  = actors.Observable(lazyShelves, "notes", func(s lazyShelf) []string { return s.Notes })

	shelfWithForm = views.Component1("with_form", shelved, func(n int) templ.Component {
		return fixture.Parts(`<div><b id="inner-count">`, n, `</b>`, shelfForm("inner"), `</div>`)
	})
	// The component and the list contain the lazy Object of another shelf.
	shelfAround = views.Component1("around", shelved, func(n int) templ.Component {
		return fixture.Parts(`<div><b id="outer-count">`, n, `</b>`, fixture.Within(views.LazyObject(lazyShelves.Ref("inner")), shelfWithForm), `</div>`)
	}).PerViewer()
	shelfRows = views.List("rows", shelfNotes, func(note string) string { return note },
		func() templ.Component { return fixture.Parts(`<ul id="rows">`, templ.GetChildren, `</ul>`) },
		func(note string) templ.Component {
			return fixture.Parts(`<li>`, note, fixture.Within(views.LazyObject(lazyShelves.Ref("inner")), `:`, views.Value(shelved)), `</li>`)
		}).PerViewer()
)

func init() {
	shelve.Handle(func(s *lazyShelf, _ *actors.Turn[lazyShelf], in lazyNote) (int, error) {
		if in.Text == "bad" {
			return 0, actors.Reject("bad", "Not that.")
		}
		s.Notes = append(s.Notes, in.Text)
		return len(s.Notes), nil
	})
}

func shelfForm(id string) templ.Component {
	return fixture.Within(views.Form(shelve, "/shelves/"+id, views.FormAttrs(templ.Attributes{"id": id})), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input aria-label="Note"`, views.Field(ctx, "text", ""), `> <button>Add</button>`)
	})
}

// lazySite has a report that fails or is held back on demand. Its parameter is the number of its rows, and none is a missing row.
type lazySite struct {
	*fixture.Site
	isBroken atomic.Bool
	reads    sync.Map     // has the parameters that were read
	gate     sync.RWMutex // locked while no read of the report may end
	session  atomic.Int64
}

// hold makes the report slow until release is called.
func (s *lazySite) hold() (release func()) {
	s.gate.Lock()
	release = sync.OnceFunc(s.gate.Unlock)
	s.T.Cleanup(release)
	return release
}

func newLazySite(t *testing.T) *lazySite {
	s := &lazySite{Site: &fixture.Site{T: t}}
	report := livequery.New("lazy_report", func(_ context.Context, s *lazySite, rows int) (int, error) {
		s.gate.RLock()
		defer s.gate.RUnlock()
		s.reads.Store(rows, true)
		switch {
		case rows == 0:
			return 0, sql.ErrNoRows
		case s.isBroken.Load():
			return 0, errors.New("division by zero")
		}
		return rows, nil
	})
	body := views.Component1("body", report, func(rows int) templ.Component {
		return fixture.Parts(`<tbody>`, strings.Repeat(`<tr><td>May</td><td>12</td></tr>`, rows), `</tbody>`)
	})
	item := views.Component1("item", report, func(rows int) templ.Component { return fixture.Parts(`<li class="item">`, rows, ` rows</li>`) })
	chapter := func(id string) templ.Component {
		return views.Component1(id, report, func(rows int) templ.Component {
			lines := []any{`<div>`}
			for i := range rows {
				lines = append(lines, `<p id="`, id, `-`, i, `">Text</p>`)
			}
			return fixture.Parts(append(lines, `</div>`)...)
		})
	}
	table := func(id string, rows int, opts ...views.LazyOption) templ.Component {
		return fixture.Within(views.LazyObject(report.With(rows), opts...),
			`<h2>Sales</h2><table id="`, id, `"><thead><tr><th>Month</th><th>Orders</th></tr></thead>`, body, `</table>`)
	}
	s.Runtime = runtimetest.Open(t, lazyShelves).Runtime
	// With a source, a read does not occupy the only connection of the database.
	if err := s.Runtime.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{report}, Source: s}); err != nil {
		t.Fatal(err)
	}
	live, err := web.New(s.Runtime, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) web.Identity {
		return web.Identity{Principal: "ada", Session: strconv.FormatInt(s.session.Load(), 10)}
	}})
	if err != nil {
		t.Fatal(err)
	}
	outer := views.Object(lazyShelves.Ref("outer"))
	pages := map[string]templ.Component{
		"/report": fixture.Parts(table("report", 2), fixture.Within(outer, `<p>Notes: <b id="outer-count">`, views.Value(shelved), `</b></p>`, shelfForm("outer"))),
		"/failed": fixture.Parts(table("report", 2), table("missing", 0)),
		"/long": fixture.Parts(table("report", 2, views.LazyWhenVisible()), `<details id="details"><summary>More</summary>`,
			table("folded", 3, views.LazyWhenVisible()), `</details>`, strings.Repeat("<p>Text</p>", 200), table("far", 4, views.LazyWhenVisible())),
		"/chapters": fixture.Parts(fixture.Within(views.LazyObject(report.With(100)), chapter("near")),
			`<h2 id="between">More</h2>`, strings.Repeat("<p>Text</p>", 100),
			fixture.Within(views.LazyObject(report.With(101), views.LazyWhenVisible()), chapter("far"))),
		"/bare":   fixture.Within(views.LazyObject(report.With(2), views.LazyWhenVisible(), views.LazyPlaceholder(templ.NopComponent)), item),
		"/items":  fixture.Within(views.LazyObject(report.With(2)), `<ul>`, item, item, `</ul>`),
		"/nested": fixture.Within(outer, shelfAround, shelfRows),
		"/form":   fixture.Within(views.LazyObject(lazyShelves.Ref("inner")), shelfWithForm),
		"/static": fixture.Within(views.LazyObject(lazyShelves.Ref("inner")), `<p><b id="inner-count">`, views.Value(shelved), `</b></p>`, shelfForm("inner")),
		"/other":  fixture.Parts(`<h1>Other</h1>`),
	}
	page := func(r *http.Request) (templ.Component, error) {
		address := web.PageURL(r)
		visits := ` data-ls-visit="/"`
		if address.Query().Has("loads") {
			visits = ""
		}
		return fixture.Parts(`<!doctype html><html lang="en"><head><title>Lazy</title><meta name="viewport" content="width=device-width">`,
			`<meta name="color-scheme" content="light dark"><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body`, visits, ` data-ls-merge="`, address.Query().Has("merge"), `"><a id="away" href="/other">Away</a> `,
			`<a id="filter" href="?filter&amp;`, address.RawQuery, `">Filter</a>`, pages[address.Path], `</body></html>`), nil
	}
	r := chi.NewRouter()
	r.Use(s.Middleware)
	live.Mount(r)
	for path := range pages {
		r.Get(path, live.Page(page))
	}
	r.Post("/shelves/{id}", web.Action(live, shelve, web.ByPath(lazyShelves, "id"), web.Answer{Stay: true, Again: page}))
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = live.Run(ctx) }) // the pages show whether it runs
	srv := httptest.NewServer(r)
	t.Cleanup(func() {
		stop()
		running.Wait()
		srv.CloseClientConnections()
		srv.Close()
	})
	s.URL, s.Live = srv.URL, live
	return s
}

func (s *lazySite) shelve(id, text string) {
	s.T.Helper()
	if _, err := shelve.Ask(s.T.Context(), s.Runtime, lazyShelves.Ref(id), lazyNote{text}); err != nil {
		s.T.Fatal(err)
	}
}

// load loads a page on which the client's limit for the wait after a submit never ends.
func (s *lazySite) load(p fixture.Window, path string) {
	p.Eval(`window.isLeft = true`, nil)
	p.Goto(s.URL + path)
	p.WaitFor(`!window.isLeft && window.Lockstep`)
	p.Eval(`const setRealTimeout = setTimeout; window.setTimeout = (f, ms) => ms === 10000 ? 0 : setRealTimeout(f, ms); 0`, nil)
}

func waitForRows(p fixture.Window, table string, rows int) {
	p.WaitFor(fmt.Sprintf(`document.querySelectorAll("#%s tbody td + td").length === %d`, table, rows))
}

func waitForReset(p fixture.Window, form string) {
	p.WaitFor(fmt.Sprintf(`document.querySelector("#%s:not([aria-busy]) [name=text]")?.value === ""`, form))
}

func TestN6_PageAndSubmitsDoNotWaitForALazyPart(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for _, until := range []string{"0", "Date.now() + 1e9"} { // a socket, and long polling
			s := newLazySite(t)
			s.load(p, "/other")
			p.Eval(`sessionStorage["lockstep:poll"] = `+until, nil)
			release := s.hold()
			s.load(p, "/report")
			p.Type("#outer [name=text]", "milk")
			p.Click("#outer button")
			waitForReset(p, "outer")
			fixture.WantJS(t, p, `document.querySelector("#outer-count").textContent + document.querySelector("#report [role=status]").textContent`, "1Loading …")
			release()
			waitForRows(p, "report", 2)
			fixture.Connected(p)
			fixture.WantJS(t, p, `"" + document.querySelectorAll("lockstep-placeholder,noscript,.ls-notice p").length`, "0")
		}
	})
}

func TestN6_PartIsReadWhenItComesIntoView(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := newLazySite(t)
		s.load(p, "/long")
		waitForRows(p, "report", 2)
		fixture.WantJS(t, p, fixture.ScopeStatuses, "connected,paused,paused")
		p.Click("#details summary")
		waitForRows(p, "folded", 3)
		if _, wasRead := s.reads.Load(4); wasRead {
			t.Error("a part that is out of view was read")
		}
		p.Eval(`document.querySelector("#far").scrollIntoView()`, nil)
		waitForRows(p, "far", 4)
	})
}

func TestPrintingReadsThePartsThatAreOutOfView(t *testing.T) {
	s, p := newLazySite(t), fixture.InChromium(t)
	s.load(p, "/long")
	waitForRows(p, "report", 2)
	p.Do(fixture.Step(page.PrintToPDF, page.PrintToPDFParams{}))
	waitForRows(p, "far", 4)
}

func TestN6_PartWithAnEmptyPlaceholderComesIntoView(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		newLazySite(t).load(p, "/bare")
		p.WaitText(".item", "2 rows")
	})
}

func TestN6_FurtherComponentsShowNoBulletsWhileTheyLoad(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		const visible = `[...document.querySelectorAll("li")].filter(item => item.checkVisibility()).map(item => item.innerText).join()`
		s := newLazySite(t)
		release := s.hold()
		s.load(p, "/items")
		fixture.WantJS(t, p, visible, "Loading …")
		release()
		p.WaitFor(visible + ` === "2 rows,2 rows"`)
	})
}

func TestN6_FailureIsShownInPlaceUntilARetrySucceeds(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := newLazySite(t)
		s.isBroken.Store(true)
		s.load(p, "/failed?merge")
		p.WaitText("#report [role=status]", "This part could not be loaded.")
		p.WaitText("#missing [role=status]", "This part was not found.")
		s.isBroken.Store(false)
		waitForRows(p, "report", 2)
		fixture.WantJS(t, p, `"" + document.querySelectorAll("#report [role=status],.ls-notice p").length`, "0")
	})
}

// notePlaceholders sets window.hadPlaceholder if one appears in the first lazy Object.
const notePlaceholders = `window.hadPlaceholder = false; new MutationObserver(() => {
	hadPlaceholder ||= !!document.querySelector("[data-ls-lazy]")?.querySelector("lockstep-placeholder")
}).observe(document.body, {childList: true, subtree: true})`

func TestN6_ContentAndEntriesSurviveParentsVisitsAndANewSession(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for _, query := range []string{"", "?merge"} {
			s := newLazySite(t)
			s.load(p, "/nested"+query)
			p.WaitText("#inner-count", "0")
			p.Type("#inner [name=text]", "bad")
			p.Eval(notePlaceholders, nil)
			const state = `[hadPlaceholder, document.querySelector("#inner [name=text]").value, document.activeElement.name].join()`
			s.shelve("outer", "a")
			p.WaitText("#outer-count", "1")
			s.shelve("inner", "x")
			p.WaitText("#inner-count", "1")
			s.shelve("outer", "b")
			p.WaitText("#rows", "a:1b:1")
			fixture.WantJS(t, p, state, "false,bad,text")

			p.Click("#inner button")
			p.WaitText("#inner [role=alert]", "Not that.")
			fixture.Enter(p, "#inner [name=text]", "good")
			p.Click("#inner button")
			waitForReset(p, "inner")
			fixture.WantJS(t, p, `document.querySelector("#inner-count").textContent`, "2")

			s.load(p, "/form"+query)
			p.WaitText("#inner-count", "2")
			p.Eval(notePlaceholders, nil)
			p.Type("#inner [name=text]", "tea")
			p.Click("#filter")
			p.WaitFor(`location.search.includes("filter")`)
			fixture.Connected(p)
			p.Click("#inner [name=text]")
			p.Eval(`window.token = document.querySelector("[data-ls-lazy]").dataset.lsScope`, nil)
			s.session.Add(1)
			if err := s.Live.Revoke(t.Context(), actors.Revocation{Principal: "ada"}); err != nil {
				t.Fatal(err)
			}
			p.WaitFor(`token !== document.querySelector("[data-ls-lazy]").dataset.lsScope`)
			s.shelve("inner", "y")
			p.WaitText("#inner-count", "3")
			fixture.WantJS(t, p, state, "false,tea,text")
			fixture.Enter(p, "#inner [name=text]", "")
		}
	})
}

func TestN6_PartLoadsAgainAfterBack(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := newLazySite(t)
		s.load(p, "/static")
		p.WaitText("#inner-count", "0")
		p.Type("#inner [name=text]", "tea")
		p.Click("#away")
		p.WaitText("h1", "Other")
		s.shelve("inner", "x")
		p.Eval(`history.back()`, nil)
		p.WaitText("#inner-count", "1")
		fixture.WantJS(t, p, `document.querySelector("#inner [name=text]").value`, "tea")
	})
}

func TestN6_LinkShowsTheContentWithoutJavaScript(t *testing.T) {
	s, p := newLazySite(t), fixture.InChromium(t)
	p.SetJavaScript(false)
	p.Goto(s.URL + "/form")
	fixture.WantJS(t, p, `document.body.innerText.trim()`, "Away FilterShow this part")
	p.Click("noscript a")
	p.WaitText("#inner-count", "0")
	p.Type("#inner [name=text]", "bad")
	p.Click("#inner button")
	p.WaitText("#inner [role=alert]", "Not that.")
}

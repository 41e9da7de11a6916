package connection_test

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	isHidden = `!document.body.checkVisibility() && document.title === "Your access to this page has ended."`
	// returnToTab is what a browser does when the user comes from another tab.
	returnToTab = `dispatchEvent(new Event("focus"))`
)

// payroll is a site whose page shows its user in the title, in a heading, in a dialog and in a popover. Its only Object is public.
type payroll struct {
	url    string
	live   *web.Live
	user   atomic.Value // as if from the session
	status atomic.Int32 // of each answer, if it is not 0
}

func startPayroll(t *testing.T) *payroll {
	s := &payroll{}
	s.user.Store("ann")
	counters := actors.Define("counter", func() counter { return counter{} })
	view := views.Component1("salary", actors.Observable(counters, "n", func(c counter) int { return c.N }), func(n int) templ.Component {
		return fixture.Parts(`<b>`, n, `</b>`)
	})
	var err error
	s.live, err = web.New(runtimetest.Open(t, counters).Runtime, web.Config{
		Logger:   slog.New(slog.DiscardHandler),
		Identify: func(*http.Request) web.Identity { return web.Identity{Principal: s.user.Load().(string)} },
	})
	if err != nil {
		t.Fatal(err)
	}
	r := chi.NewRouter()
	s.live.Mount(r)
	r.Get("/", s.live.Page(func(*http.Request) (templ.Component, error) {
		user := s.user.Load().(string)
		form := `<form data-ls-form="note" data-ls-record="note." method="post" action="/note"><input name="note" id="note"></form>`
		if user == "" {
			form = ""
		}
		return fixture.Parts(`<!doctype html><html lang="en"><head><meta name="viewport" content="width=device-width"><title>Pay of `, user, `</title>`,
			views.Script(), `</head><body><h1>Hello `, user, `</h1>`, fixture.Within(views.Object(counters.Ref("a")), view), form,
			`<dialog id="details">Address of `, user, `</dialog><p popover="manual" id="hint">`, user, `</p></body></html>`), nil
	}))
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = s.live.Run(ctx) }) // the pages show whether it runs
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		w.Header().Set("Content-Security-Policy", fixture.Policy)
		if status := s.status.Load(); status != 0 {
			w.WriteHeader(int(status))
			return
		}
		r.ServeHTTP(w, req)
	}))
	t.Cleanup(func() { cancel(); running.Wait(); srv.Close() })
	s.url = srv.URL
	return s
}

// open returns Ann's page. Its long timers are short.
func (s *payroll) open(t *testing.T) *chromiumtest.Page {
	p := fixture.InChromium(t)
	p.BeforeEveryPage(`{ const set = setTimeout; window.setTimeout = (f, ms) => set(f, ms === 5000 ? 50 : ms) }`)
	p.Goto(s.url)
	fixture.Connected(p)
	return p
}

func (s *payroll) revoke(t *testing.T, user string) {
	if err := s.live.Revoke(t.Context(), actors.Revocation{Principal: user}); err != nil {
		t.Fatal(err)
	}
}

func waitForNotice(p *chromiumtest.Page, text string) {
	fixture.WaitJS(p, `document.querySelector(".ls-notice p")?.checkVisibility() && document.querySelector(".ls-notice p").firstChild.data`, text)
}

func TestSignOutHidesThePageAndKeepsItsEntriesForTheSameUser(t *testing.T) {
	s := startPayroll(t)
	p := s.open(t)
	p.Type("#note", "unsent")
	p.Eval(`hint.showPopover(); details.showModal(); addEventListener("lockstep:status", e => e.preventDefault(), true)`, nil)
	s.user.Store("")
	s.revoke(t, "ann")
	p.WaitFor(isHidden)
	waitForNotice(p, "Your access to this page has ended. You are no longer signed in. This tab keeps your unsent entries until you reload or close it.")
	fixture.WantJS(t, p, `[details, hint].some(e => e.checkVisibility()) + " " + find("ann") + " " + note.value`, "false false unsent")
	p.Click(".ls-notice button")
	p.WaitText("h1", "Hello")
	fixture.WantJS(t, p, `document.body.innerHTML.includes("unsent") + ""`, "false")
	s.user.Store("ann")
	p.Goto(s.url)
	fixture.WaitJS(p, `note.value`, "unsent")
}

func TestNextUserSeesNeitherThePageNorItsEntries(t *testing.T) {
	s := startPayroll(t)
	p := s.open(t)
	p.Type("#note", "unsent")
	s.user.Store("ben")
	p.Eval(returnToTab, nil)
	p.WaitFor(isHidden + ` && document.querySelector(".ls-notice").textContent.includes("Another user has signed in.")`)
	p.Click(".ls-notice button")
	p.WaitText("h1", "Hello ben")
	fixture.Connected(p)
	fixture.WantJS(t, p, `note.value + (document.body.innerHTML + JSON.stringify({ ...sessionStorage })).includes("unsent")`, "false")
}

func TestHiddenPageWithoutEntriesReloadsOnlyOnce(t *testing.T) {
	s := startPayroll(t)
	p := s.open(t)
	s.user.Store("ben")
	s.revoke(t, "ann")
	p.WaitText("h1", "Hello ben")
	fixture.Connected(p)
	s.user.Store("ann")
	s.revoke(t, "ben")
	waitForNotice(p, "Your access to this page has ended. Another user has signed in.") // after the time of a reload
	fixture.WantJS(t, p, `document.querySelector("h1").textContent`, "Hello ben")
}

func TestOutageDoesNotHideThePage(t *testing.T) {
	s := startPayroll(t)
	p := s.open(t)
	s.status.Store(http.StatusBadGateway)
	s.revoke(t, "ann")
	p.Eval(returnToTab, nil)
	waitForNotice(p, "Connection lost. Reconnecting …")
	s.status.Store(0)
	fixture.Connected(p)
	fixture.WantJS(t, p, `document.title + " " + document.querySelector("b").checkVisibility()`, "Pay of ann true")
}

func TestDeniedObjectIsHiddenAndKeepsOnlyEntries(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="a">salary</b>`)+
		fixture.Scope("B", "1", `<p data-ls="b">address <input id="typed"></p>`)+fixture.Scope("C", "1", `<i data-ls="c">public</i>`))
	p := st.Visit()
	p.Type("#typed", "unsent")
	for _, sub := range st.All("sub")[:2] {
		st.Send(fixture.Frame{T: "no", N: sub.N, S: sub.S, Reason: "denied"})
	}
	p.WaitFor(fixture.ScopeStatuses + ` === "denied,denied,connected"`)
	waitForNotice(p, "A part of this page is hidden, because your access to it has ended. Hidden entries cannot be restored.")
	fixture.WantJS(t, p, `[document.body.innerHTML.includes("salary"), find("address"), find("public"), typed.value].join()`, "false,false,true,unsent")
	p.Quiet()
}

package forms_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// memo is the input of memoForm.
type memo struct {
	ID     string              `json:"id"`
	Task   string              `json:"task"`
	Text   string              `json:"text"`
	Secret string              `json:"secret"`
	Picked []string            `json:"picked"`
	Lines  []fixture.OrderLine `json:"lines"`
}

var memoForm = views.DefineForm[memo]("memo")

const (
	// storedDrafts is an expression for all that the tab's storage has.
	storedDrafts = `JSON.stringify({...sessionStorage})`
	// shownMessages is an expression for the alerts of forms and the messages of the flash region.
	shownMessages = `[...document.querySelectorAll("[data-ls-outcome], [data-ls-flash] > p")].map(p => p.textContent).join("|")`
)

// memoSite has visits. Its page "/" has the test's content and the link #away, and its page "/away" has no form.
// POST /memo accepts a memo and stays, and POST /memo/next leads to /thanks. So does POST /sign-out, which ends the user's session.
type memoSite struct {
	*fixture.Site
	p     fixture.Window
	memos []memo
}

// openMemoSite opens "/" in a window. The content is inside the Object of desk a.
func openMemoSite(t *testing.T, p fixture.Window, content func(query url.Values) templ.Component) *memoSite {
	s := &memoSite{Site: &fixture.Site{T: t, Runtime: runtimetest.Open(t, fixture.Desks).Runtime}, p: p}
	identify := func(*http.Request) (identity web.Identity) {
		s.Set(func() { identity = web.Identity{Principal: s.User, Session: "one"} })
		return identity
	}
	live, err := web.New(s.Runtime, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: identify})
	if err != nil {
		t.Fatal(err)
	}
	page := func(r *http.Request) (templ.Component, error) {
		address := web.PageURL(r)
		body := fixture.Parts()
		if address.Path == "/" {
			body = fixture.Within(views.Object(fixture.Desks.Ref("a")), content(address.Query()))
		}
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Memos</title><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body data-ls-visit="/">`, views.Flash(), `<h1>`, templ.EscapeString(address.RequestURI()), `</h1><a id="away" href="/away">Away</a>`,
			body, `</body></html>`), nil
	}
	store := func(_ http.ResponseWriter, _ *http.Request, in memo) (int, error) {
		if strings.HasPrefix(in.Text, "bad") {
			return 0, actors.Reject("bad", "Not this memo.")
		}
		s.Set(func() { s.memos = append(s.memos, in) })
		return 0, nil
	}
	r := chi.NewRouter()
	r.Use(s.Middleware, live.Middleware)
	live.Mount(r)
	for _, path := range []string{"/", "/away", "/thanks"} {
		r.Get(path, live.Page(page))
	}
	r.Post("/memo", web.Handle(live, memoForm, store, web.Answer{Stay: true, Again: page}))
	r.Post("/memo/next", web.Handle(live, memoForm, store, web.Answer{Next: "/thanks", Again: page, Flash: "Thanks."}))
	r.Post("/sign-out", func(w http.ResponseWriter, r *http.Request) {
		live.DeleteDrafts(w, r)
		s.Set(func() { s.User = "" })
		http.Redirect(w, r, "/thanks", http.StatusSeeOther)
	})

	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = live.Run(ctx) }) // the pages show whether it runs
	server := httptest.NewServer(r)
	t.Cleanup(func() {
		stop()
		running.Wait()
		server.CloseClientConnections()
		server.Close()
	})
	s.URL, s.Live = server.URL, live
	s.Tick("a")
	s.Open(p)
	return s
}

// always returns content that does not depend on the query. The parts are as for fixture.Parts.
func always(parts ...any) func(url.Values) templ.Component {
	return func(url.Values) templ.Component { return fixture.Parts(parts...) }
}

// memoWith is a form that posts to /memo, with the field #text, further parts, and the button #save.
func memoWith(parts ...any) templ.Component {
	return fixture.Within(memoForm.Form("/memo"), memoText, fixture.Parts(parts...), `<button id="save">Save</button>`)
}

func memoText(ctx context.Context) templ.Component {
	return fixture.Parts(`<input id="text"`, views.Field(ctx, "text", ""), `>`)
}

// tickingView is a component that is rendered again at each tick of the desk. The first page has one tick.
func tickingView(name string, content func(ticks int) templ.Component) templ.Component {
	return views.Component1(name, fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, content(d.Ticks), `</div>`)
	})
}

func hiddenInput(name string, value any) string {
	return fmt.Sprintf(`<input type="hidden" name="%s" value="%v">`, name, value)
}

// follow clicks a link, and waits for the page with this path and query.
func (s *memoSite) follow(link, address string) {
	s.p.Click(link)
	s.p.WaitText("h1", address)
}

// back goes Back, and waits for the page with this path and query.
func (s *memoSite) back(address string) {
	s.p.Eval(fixture.GoBack, nil)
	s.p.WaitText("h1", address)
}

// storedMemos returns the accepted memos so far.
func (s *memoSite) storedMemos() (memos []memo) {
	s.Set(func() { memos = slices.Clone(s.memos) })
	return memos
}

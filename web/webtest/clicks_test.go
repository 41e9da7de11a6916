package webtest_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/counter"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/ledger"
)

var doneBefore = webtest.Texts[3]

// lossy passes requests to a handler. It answers 502 to the next ones of a method, after the handler has run.
type lossy struct {
	handler http.Handler

	mu     sync.Mutex
	method string
	count  int
}

func newLossy(site *webtest.Site) *lossy {
	l := &lossy{handler: site.Handler()}
	site.SetHandler(l)
	return l
}

func (l *lossy) lose(method string, count int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.method, l.count = method, count
}

func (l *lossy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	l.mu.Lock()
	isLost := r.Method == l.method && l.count > 0
	if isLost {
		l.count--
	}
	l.mu.Unlock()
	if isLost {
		w.WriteHeader(http.StatusBadGateway)
		w = httptest.NewRecorder()
	}
	l.handler.ServeHTTP(w, r)
}

// ledgerPage opens a page with one form for a ledger, whose buttons append 1 and 2. It returns a function that reads the entries.
func ledgerPage(t *testing.T, answer web.Answer, options ...views.FormOption) (*webtest.Page, *lossy, func() string) {
	rt := runtimetest.Open(t, ledger.Ledgers)
	live, err := web.New(rt, web.Config{})
	if err != nil {
		t.Fatal(err)
	}
	ref := ledger.Ledgers.Ref("a")
	buttons := templ.Raw(`<button name="n" value="1">Join</button><button name="n" value="2">Leave</button>`)
	mux := chi.NewRouter()
	mux.Use(live.Middleware)
	live.Mount(mux)
	mux.Get("/{page}", live.Page(func(*http.Request) (templ.Component, error) {
		form := around(views.Form(ledger.Append, "/append", options...), buttons)
		return templ.Join(views.Script(), views.Flash(), around(views.Object(ref), form)), nil
	}))
	mux.Post("/append", web.Action(live, ledger.Append, func(*http.Request) (actors.Ref[ledger.Ledger], error) { return ref, nil }, answer))
	site := webtest.Serve(t, live, mux)
	return site.Visitor().Get("/form"), newLossy(site), func() string {
		state, err := ref.Snapshot(t.Context(), rt)
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprint(state.Entries)
	}
}

func around(parent, children templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return parent.Render(templ.WithChildren(ctx, children), w)
	})
}

func TestS44_RepeatOfAPassedSubmitShowsAnAlertAndNoFlashOrNextPage(t *testing.T) {
	for name, next := range map[string]string{"stay": "/form", "next page": "/done"} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				afterJoin := func(r *http.Request, _ any) string { return map[string]string{"1": next}[r.FormValue("n")] }
				page, net, stored := ledgerPage(t, web.Answer{Stay: true, NextFor: afterJoin, Flash: "Saved."})
				form := page.Form("form")
				net.lose(http.MethodPost, 4)
				form.Press("Join")
				form.Press("Leave")
				wantText(t, "the next page", form.Press("Join").Next, "/form")
				wantText(t, "the page", page.URL(), "/form")
				wantText(t, "the alert", form.Alert(), doneBefore)
				wantText(t, "the flash", page.Flash(), "")
				wantText(t, "the ledger", stored(), "[1 2]")
				page.Reload()
				wantText(t, "the flash after a reload", page.Flash(), "")
			})
		})
	}
}

func TestS44_PassedSubmitThatWasNotStoredIsAccepted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net := newPostNetwork(t)
		page := net.app.site.Visitor().Get("/ledger?tab=0")
		net.disturb(0, "lose-request", 4)
		page.Form("#a1").Fill("n", "1").Submit()
		page.Form("#a2").Fill("n", "2").Submit()
		page.Form("#a1").Submit()
		wantText(t, "the flash", page.Flash(), "Saved #1.")
		wantText(t, "the ledger", page.Text("#entries"), "[2 1]")
	})
}

func TestS44_RepeatCanBeDoneAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net := newPostNetwork(t)
		page := net.app.site.Visitor().Get("/ledger?tab=0")
		form := page.Form("#a1")
		net.disturb(0, "lose-answer", 4)
		form.Fill("n", "1").Submit()
		page.Form("#a2").Fill("n", "2").Submit()
		repeat := form.SendAgain()[0]
		repeat.Wait("n")
		wantText(t, "the alert", form.Alert(), doneBefore)
		repeat.DoAgain()[0].Wait("n")
		wantText(t, "the alert", form.Alert(), "")
		wantText(t, "the flash", page.Flash(), "Saved #1.")
		wantText(t, "the ledger", page.Text("#entries"), "[1 2 1]")
	})
}

func TestS44_EntriesAfterAnAcceptedSubmitAreNoCorrection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := orderSite(t)
		page := site.Visitor().Get("/")
		form := page.Form("#order").Fill("name", "Ada")
		newLossy(site).lose(http.MethodPost, 4)
		form.Press("Order")
		form.Submit()
		form.Fill("name", "Bob").Press("Order")
		wantText(t, "the count", page.Text("output"), "3")
	})
}

func TestS43_S45_SecondClickCountsOnlyWithTheOption(t *testing.T) {
	for want, options := range map[string][]views.FormOption{"[0] [0 1]": nil, "[0 0] [0 0 1 1]": {views.FormCountsEachClick()}} {
		synctest.Test(t, func(t *testing.T) {
			page, net, stored := ledgerPage(t, web.Answer{Stay: true}, options...)
			form := page.Form("form")
			for _, attempt := range form.Click(2) {
				attempt.Wait("n")
			}
			afterDoubleClick := stored()
			net.lose(http.MethodPost, 4)
			form.Press("Join")
			form.Press("Join")
			wantText(t, "the alert", form.Alert(), "")
			wantText(t, "the ledger", afterDoubleClick+" "+stored(), want)
		})
	}
}

func TestS43_EqualSubmitBehindAnotherIsANewOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net := newPostNetwork(t)
		page := net.app.site.Visitor().Get("/ledger?tab=0")
		net.disturb(0, "delay-request", 1)
		first, second := page.Form("#a1").Fill("n", "1"), page.Form("#a2").Fill("n", "2")
		for _, attempt := range slices.Concat(first.Start(), second.Start(), first.Start()) {
			attempt.Wait("n")
		}
		wantText(t, "the ledger", page.Text("#entries"), "[1 2 1]")
	})
}

func TestS43_AcceptedFormShowsNoOldValuesIfItsPageCannotBeLoaded(t *testing.T) {
	for name, c := range map[string]struct {
		lost int
		want string
	}{"once": {1, "NEW"}, "outage": {1000, "new"}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				live, _ := counterSite(t, runtimetest.Open(t, counter.Counters))
				title := "old"
				site := webtest.Serve(t, live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if r.Method == http.MethodPost {
						title = strings.ToUpper(r.FormValue("title"))
						_, _ = io.WriteString(w, `{"next":""}`)
						return
					}
					_, _ = fmt.Fprintf(w, `<script type="module" src="/lockstep/static/0/lockstep.js"></script>`+
						`<form data-ls-form="F" data-ls-record="F." method="post"><input name="title" value="%s"></form>`, title)
				}))
				form := site.Visitor().Get("/").Form("form")
				newLossy(site).lose(http.MethodGet, c.lost)
				form.Fill("title", "new").Submit()
				wantText(t, "the title", form.Values().Get("title"), c.want)
			})
		})
	}
}

// movedSite is an orderSite whose POSTs are redirected to their own address with a final slash.
func movedSite(t *testing.T, status int) *webtest.Site {
	site := orderSite(t)
	routes := site.Handler()
	site.SetHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		path, hasMoved := strings.CutSuffix(r.URL.Path, "/") // the seal of a form is valid with and without the slash
		if r.Method == http.MethodPost && !hasMoved {
			http.Redirect(w, r, path+"/", status)
			return
		}
		if r.Method == http.MethodPost {
			r.URL.Path = path
		}
		routes.ServeHTTP(w, r)
	}))
	return site
}

func TestFormFollowsARedirectThatKeepsThePOST(t *testing.T) {
	for _, status := range []int{http.StatusTemporaryRedirect, http.StatusPermanentRedirect} {
		synctest.Test(t, func(t *testing.T) {
			page := movedSite(t, status).Visitor().Get("/")
			form := page.Form("#order")
			wantErrors(t, form.Fill("name", "Al"), "name")
			form.Fill("name", "Mallory").Press("Add a line")
			form.Fill("lines.1.qty", "7").Press("Order")
			wantText(t, "the alert", form.Alert(), "You cannot order here.")
			form.Fill("name", "Ada").Press("Order")
			wantText(t, "the count", page.Text("output"), "1")
			page.Form("#print").Fill("copies", "2").Attach("file", webtest.File{Name: "plan.txt", Content: []byte("a plan")}).Submit()
			wantText(t, "the flash", page.Flash(), "2 × plan.txt, 6 bytes")
		})
	}
}

func TestRedirectThatKeepsThePOSTCanLeadToAnotherPage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := orderSite(t)
		mux := http.NewServeMux()
		mux.Handle("/", site.Handler())
		mux.Handle("POST /prints", http.RedirectHandler("/gate", http.StatusTemporaryRedirect))
		mux.Handle("/gate", templ.Handler(templ.Raw("<h1>Sign in</h1>")))
		site.SetHandler(mux)
		page := site.Visitor().Get("/")
		page.Form("#print").Submit()
		wantText(t, "the page", page.URL(), "/gate")
	})
}

func TestDownloadIsInTheAnswerAndTheFormKeepsItsEntries(t *testing.T) {
	export := func(disposition, kind string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Disposition", disposition)
			w.Header().Set("Content-Type", kind)
			_, _ = io.WriteString(w, `{"next":"/x"}`)
		}
	}
	for want, handler := range map[string]http.Handler{
		"März.json application/json": export("attachment; filename*=UTF-8''M%C3%A4rz.json", "application/json"),
		"express text/csv":           export("", "text/csv"),
		"a.pdf application/pdf":      http.RedirectHandler("/a.pdf", http.StatusSeeOther),
	} {
		withAndWithoutScript(t, func(t *testing.T, open func(*webtest.Visitor, string, ...webtest.Option) *webtest.Page) {
			site := orderSite(t)
			mux := http.NewServeMux()
			mux.Handle("/", site.Handler())
			mux.Handle("POST /orders/express", handler)
			mux.Handle("GET /a.pdf", export("", "application/pdf"))
			site.SetHandler(mux)
			page := open(site.Visitor(), "/")
			form := page.Form("#order").Fill("name", "Ada")
			file := form.Press("Express").File
			if file == nil {
				t.Fatalf("the answer lacks the file %s", want)
			}
			wantText(t, "the file", file.Name+" "+file.Type, want)
			wantText(t, "its content", string(file.Content), `{"next":"/x"}`)
			wantText(t, "the page", page.URL(), "/")
			wantText(t, "the alert", form.Alert(), "")
			wantText(t, "the name", form.Values().Get("name"), "Ada")
		})
	}
}

package page_test

import (
	"fmt"
	"net/http"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const (
	flashText    = `document.querySelector("[data-ls-flash]").textContent`
	isOnNextPage = `location.pathname === "/thanks" && document.readyState === "complete"`
)

// holdNextPages holds the requests for /thanks until n have arrived. By then the browser has the cookies of all answers.
func holdNextPages(s *fixture.Site, n int) {
	all := make(chan struct{})
	var mu sync.Mutex
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if r.URL.Path != "/thanks" || r.URL.Query().Has("again") {
			next.ServeHTTP(w, r)
			return
		}
		mu.Lock()
		if n--; n == 0 {
			close(all)
		}
		mu.Unlock()
		select {
		case <-all:
		case <-r.Context().Done():
		}
		http.Redirect(w, r, r.RequestURI+"&again", http.StatusSeeOther) // the next request has all cookies
	})
}

func TestS20_TabsThatAreAnsweredTogetherShowTheirOwnFlash(t *testing.T) {
	form := fixture.NoteForm("n", "a", "/echo")
	for name, body := range map[string][]any{"load": {form}, "visit": {`<div data-ls-visit="/thanks">`, form, `</div>`}} {
		t.Run(name, func(t *testing.T) {
			s := fixture.NewSite(t, body...)
			first := fixture.InChromium(t)
			s.Open(first)
			first.Eval(`Lockstep.submit(n.form, {values: {text: "bad"}})`, nil)
			fixture.WantOutcomes(t, first, "refused")
			second := first.Tab()
			second.BeforeEveryPage(`if (!sessionStorage.length) Object.assign(sessionStorage, ` + first.String(`JSON.stringify(sessionStorage)`) + `)`) // a duplicate
			s.Open(second)
			tabs := map[string]*chromiumtest.Page{"<b>tea": first, `"pot"`: second}
			holdNextPages(s, len(tabs))
			for text, tab := range tabs {
				// Chromium would not ask for one address in two tabs at once.
				tab.Eval(fmt.Sprintf(`n.form.action += "?to=/thanks?%d"; void Lockstep.submit(n.form, {values: {text: %q}})`, len(text), text), nil)
			}
			for text, tab := range tabs {
				tab.WaitFor(isOnNextPage + " && " + flashText)
				fixture.WantJS(t, tab, flashText, "Added "+text)
				fixture.WantJS(t, tab, `String("outcomes" in window)`, map[string]string{"load": "false", "visit": "true"}[name])
			}
			for _, tab := range tabs {
				s.Open(tab)
				fixture.WantJS(t, tab, flashText+" + document.cookie", "")
			}
		})
	}
}

func TestS20_FlashReachesAPageThatAnotherLibraryShows(t *testing.T) {
	s := fixture.NewSite(t, fixture.NoteForm("n", "a", "/echo"))
	p := fixture.InChromium(t)
	s.Open(p)
	p.Eval(`addEventListener("lockstep:navigate", async (event) => {
		event.preventDefault()
		const request = Object.assign(new XMLHttpRequest(), {responseType: "document", onload: () => document.body.replaceWith(request.response.body)})
		request.open("GET", event.detail.url)
		request.send()
	})
	void Lockstep.submit(n.form, {values: {text: "tea"}})`, nil)
	p.WaitText("[data-ls-flash]", "Added tea")
}

func TestS20_FlashReachesTheNextPageWithoutStorageOrClient(t *testing.T) {
	for name, test := range map[string]struct{ before, action string }{
		"no storage": {`Object.defineProperty(window, "sessionStorage", {get() { throw new Error("denied") }})`, "/echo"},
		"no client":  {"", "/echo?to=/plain"},
	} {
		t.Run(name, func(t *testing.T) {
			s := fixture.NewSite(t, fixture.NoteForm("n", "a", test.action))
			p := fixture.InChromium(t)
			p.BeforeEveryPage(test.before)
			s.Open(p)
			p.Eval(`void Lockstep.submit(n.form, {values: {text: "tea"}})`, nil)
			p.WaitText("[data-ls-flash]", "Added tea")
			s.Open(p)
			fixture.WantJS(t, p, flashText+" + document.cookie", "")
		})
	}
}

func TestS20_RejectionEndsTheFlashOfASubmitThatWasPending(t *testing.T) {
	s := fixture.NewSite(t, fixture.NoteForm("n", "a", "/echo"))
	p := fixture.InChromium(t)
	s.Open(p)
	var first sync.Once
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		serve := next.ServeHTTP
		first.Do(func() {
			serve = func(w http.ResponseWriter, r *http.Request) {
				s.Live.Flash(w, r, "Being processed.")
				w.WriteHeader(http.StatusAccepted)
				_, _ = fmt.Fprint(w, `{"next":"/thanks"}`)
			}
		})
		serve(w, r)
	})
	p.Eval(`void Lockstep.submit(n.form, {values: {text: "bad"}})`, nil)
	fixture.WantOutcomes(t, p, "refused")
	s.Open(p)
	fixture.WantJS(t, p, flashText, "")
}

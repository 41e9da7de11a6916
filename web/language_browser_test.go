package web_test

import (
	"context"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// kioskRoutes serves one page with a strict policy, and the form that sells.
func kioskRoutes(live *web.Live, head, body templ.Component) http.Handler {
	r := chi.NewRouter()
	live.Mount(r)
	page := markup(`<!DOCTYPE html><html><head><link rel="icon" href="data:,">`, views.Script(), head, "</head><body>", body, "</body></html>")
	r.Get("/", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; img-src data:; require-trusted-types-for 'script'; trusted-types lockstep")
		live.Render(w, r, http.StatusOK, page)
	})
	theKiosk := func(*http.Request) (actors.Ref[Room], error) { return kiosks.Ref("1"), nil }
	r.Post("/sell", web.Action(live, kioskSell, theKiosk, web.Answer{Stay: true}))
	return r
}

func TestS27_S28_BrowserShowsOnlyTheLanguageOfItsPage(t *testing.T) {
	b := chromiumtest.Open(t)
	rt := runtimetest.Open(t, kiosks).Runtime
	var session atomic.Value
	session.Store("first")
	live := newLive(t, rt, withLanguages, func(c *web.Config) {
		c.Identify = func(*http.Request) web.Identity {
			return web.Identity{Principal: "ada", Session: session.Load().(string)}
		}
	})
	// expireTokens makes the page ask for a fresh copy.
	expireTokens := func(next string) {
		session.Store(next)
		if err := live.Revoke(context.Background(), realtime.Revocation{Principal: "ada"}); err != nil {
			t.Fatal(err)
		}
	}
	sellAt(t, rt, "1")
	form := objectWith(views.Form(kioskSell, "/sell"), `<input name="value" value="-1"><button>Sell</button>`)
	content := markup("<main data-ls-visit>", kiosk(kioskShared, form), `<a href="/?again">Again</a></main>`)
	address := serve(t, live, kioskRoutes(live, kiosk(kioskTitle.Each("", "<Kiosk>")), content)).URL
	p := b.Visitor(t)
	p.Goto(address)
	p.Eval(`void (document.cookie = "language=de")`, nil)
	p.Goto(address)
	p.WaitFor(allConnected)

	const tokens = `[...document.querySelectorAll("[data-ls-scope]")].map((e) => e.dataset.lsScope)`
	p.Eval(`void (window.first = `+tokens+`)`, nil)
	expireTokens("second")
	p.WaitFor(tokens + `.every((token) => !first.includes(token))`)
	sellAt(t, rt, "1")
	p.WaitText(".shared", "geteilt de 2")
	p.WaitFor(`document.title === "(2) <Kiosk>"`)
	p.WaitFor(allConnected)

	p.Eval(`void (document.cookie = "language=fr")`, nil)
	sellAt(t, rt, "1")
	p.WaitText(".shared", "geteilt de 3")
	p.WaitFor(`document.head.querySelector("title").text === "(3) <Kiosk>"`)
	p.Click("form button")
	p.WaitText("[data-ls-outcome]", "Bitte positiv.")

	p.Eval(`document.documentElement.setAttribute("data-ls-text-part", "Veraltet.")`, nil)
	expireTokens("third")
	p.WaitText(".ls-notice", `Veraltet.Neu "laden" </script> 100%`)
	if got := p.Text(".shared"); got != "geteilt de 3" {
		t.Errorf("after a copy in another language, the page shows %q", got)
	}
	p.Click(".ls-notice button")
	p.WaitText(".shared", "shared fr 3")

	p.WaitFor(allConnected)
	p.Eval(`void (window.isSamePage = document.cookie = "language=de")`, nil)
	p.Click("a")
	p.WaitText(".shared", "geteilt de 3")
	if p.Bool(`"isSamePage" in window`) {
		t.Error("a visit in another language did not load the page")
	}
}

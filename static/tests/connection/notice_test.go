package connection_test

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const notice = `(document.querySelector("[role=status]")?.innerText ?? "")`

func TestPageShowsWhyItGetsNoUpdates(t *testing.T) {
	st := fixture.NewStub(t, `<p>text</p>`+fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+fixture.Scope("B", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	if p.Bool(notice) {
		t.Errorf("a connected page shows %s", p.String(notice))
	}
	st.Set(func(st *fixture.Stub) { st.Shut = true })
	st.CloseAll(1011, "")
	p.WaitFor(notice + `.includes("Reconnecting")`)
	st.Set(func(st *fixture.Stub) { st.Shut = false })
	p.Eval(`dispatchEvent(new Event("online"))`, nil)
	fixture.Connected(p)
	p.WaitFor("!" + notice)

	sub := st.All("sub")[len(st.All("sub"))-1]
	st.Send(fixture.Frame{T: "no", N: sub.N, S: sub.S, Reason: "denied"})
	p.WaitFor(notice + `.includes("A part of this page")`)

	// The button is reached with the keyboard.
	p.Eval(`window.here = true`, nil)
	p.WaitFor(`document.querySelector("[role=status] button")`)
	p.Eval(`document.querySelector("[role=status] button").focus()`, nil)
	p.Keys("\r")
	p.WaitFor("!window.here")
	fixture.Connected(p)

	st.Set(func(st *fixture.Stub) { st.Shut, st.Reachable = true, http.StatusUnauthorized })
	st.CloseAll(1012, "10")
	p.WaitFor(notice + `.includes("has ended")`)
	p.Quiet()
}

func TestApplicationCanReplaceTheNoticeAndItsTexts(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	p.Eval(`document.documentElement.setAttribute("data-ls-text-reconnecting", "Verbindung unterbrochen"); window.own = 0`, nil)
	st.Set(func(st *fixture.Stub) { st.Shut = true })
	st.CloseAll(1011, "")
	p.WaitFor(notice + ` === "Verbindung unterbrochen"`)
	p.Eval(`document.addEventListener("lockstep:status", e => { own++; e.preventDefault() })`, nil)
	st.Set(func(st *fixture.Stub) { st.Shut = false })
	fixture.Connected(p)
	p.WaitFor("!" + notice)
	st.Set(func(st *fixture.Stub) { st.Shut = true })
	st.CloseAll(1011, "")
	p.WaitFor(`document.documentElement.dataset.lsStatus === "reconnecting"`)
	p.Eval(`new Promise(r => setTimeout(r, 300))`, nil) // longer than a notice takes
	if got := p.String(notice); got != "" || !p.Bool("own === 2") {
		t.Errorf("the default notice says %q after the application got %s events", got, p.String("own"))
	}
	p.Quiet()
}

// The notice is readable on light and dark pages and covers nothing that a phone's user could not scroll into view. Set
// LOCKSTEP_SCREENSHOT to a folder to look at it.
func TestNoticeCoversNothingThatCannotBeScrolledIntoView(t *testing.T) {
	var text strings.Builder
	for range 30 {
		text.WriteString("<p>A paragraph of the page that the visitor reads while the connection is interrupted.</p>")
	}
	st := fixture.NewStub(t, `<link rel="stylesheet" href="/page.css">`+fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+text.String()+`<a href="/" id="last">The last line</a>`)
	st.Mux.HandleFunc("GET /page.css", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/css")
		_, _ = w.Write([]byte(`:root { color-scheme: light dark; font-family: sans-serif } @media (prefers-color-scheme: dark) { body { background: #111; color: #eee } }`))
	})
	for _, c := range []struct {
		scheme        string
		width, height int
	}{{"light", 390, 700}, {"dark", 390, 700}, {"light", 1280, 800}, {"dark", 1280, 800}} {
		st.Set(func(st *fixture.Stub) { st.Shut, st.Reachable = false, http.StatusServiceUnavailable })
		p := chromiumtest.Open(t).Visitor(t)
		p.SetScheme(c.scheme)
		p.Viewport(c.width, c.height)
		p.Goto(st.URL)
		fixture.Connected(p)
		st.Set(func(st *fixture.Stub) { st.Shut, st.Reachable = true, http.StatusUnauthorized })
		st.CloseAll(1012, "10")
		p.WaitFor(notice)
		p.Eval(`scrollTo(0, 1e6)`, nil)
		if !p.Bool(`last.getBoundingClientRect().bottom <= document.querySelector("[role=status] > *").getBoundingClientRect().top`) {
			t.Errorf("%+v: the notice covers the end of the page", c)
		}
		if !p.Bool(`document.documentElement.scrollWidth <= innerWidth`) {
			t.Errorf("%+v: the page scrolls sideways", c)
		}
		if folder := os.Getenv("LOCKSTEP_SCREENSHOT"); folder != "" {
			p.Screenshot(filepath.Join(folder, c.scheme+map[bool]string{true: "-phone", false: "-desktop"}[c.width < 500]+".png"))
		}
		p.Quiet()
	}
}

func TestR25_ReloadWaitsWhileAFormIsBusy(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", "")+`<form id="order" data-ls-form="f" data-ls-record="f." aria-busy="true"></form>`)
	p := chromiumtest.Open(t).Visitor(t)
	// The reload is tried after a random time, here 1 ms, and again every second. The test runs those timers.
	p.BeforeEveryPage(`Math.random = () => 0.0002; window.asked = 0
		document.addEventListener("lockstep:reload", e => { asked++; e.preventDefault() })
		const set = setTimeout
		window.setTimeout = (f, ms) => ms === 1 ? set(() => {
			const outer = setTimeout
			window.setTimeout = again => window.again = again
			f()
			window.setTimeout = outer
			window.tried = true
		}) : set(f, ms)`)
	p.Goto(st.URL)
	fixture.Connected(p)
	st.CloseAll(4426, "lockstep.v9")
	p.WaitFor(`window.tried === true`)
	if p.Bool(`asked > 0`) {
		t.Fatal("the page was about to reload while a form was busy")
	}
	p.Eval(`order.removeAttribute("aria-busy"); again()`, nil)
	p.WaitFor(`asked === 1`)
	p.Quiet()
}

package connection_test

import (
	"io"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const outdated = `document.documentElement.dataset.lsStatus === "outdated" &&
	[...document.querySelectorAll("[data-ls-scope]")].every(s => s.dataset.lsStatus === "gone")`

// Without this rule a rolling deploy could reload a page again and again.
func TestR24_PageIsReloadedOnceForEachVersion(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`Math.random = () => 0.05`) // a quarter of a second before a reload
	p.Goto(st.URL)
	fixture.Connected(p)
	st.Set(func(st *fixture.Stub) { st.Version = "lockstep.v9" })
	st.CloseAll(1012, "20")
	p.WaitFor(outdated)
	st.Await("a reload", func() bool { return st.Visits() == 2 })
	p.WaitFor(outdated)
	p.Eval(`dispatchEvent(new Event("online")); document.dispatchEvent(new Event("visibilitychange"))
		document.body.append(document.querySelector("[data-ls-scope]").cloneNode(true))`, nil)
	p.WaitFor(`document.querySelectorAll("[data-ls-scope]").length === 2 && ` + outdated)
	p.Eval(`new Promise(r => setTimeout(r, 700))`, nil)
	if st.Visits() != 2 || st.Tries() != 3 {
		t.Errorf("%d loads and %d sockets, want 2 and 3", st.Visits(), st.Tries())
	}

	// A third version causes another reload. Returning to the second one does not.
	st.Set(func(st *fixture.Stub) { st.Version = "lockstep.v1" })
	p.Goto(st.URL)
	fixture.Connected(p)
	st.Set(func(st *fixture.Stub) { st.Version = "lockstep.v10" })
	st.CloseAll(1012, "20")
	st.Await("another reload", func() bool { return st.Visits() == 4 })
	p.WaitFor(outdated)
	st.Set(func(st *fixture.Stub) { st.Version = "lockstep.v9" })
	p.Goto(st.URL)
	p.WaitFor(outdated)
	p.Eval(`new Promise(r => setTimeout(r, 700))`, nil)
	if st.Visits() != 5 {
		t.Errorf("%d loads, want 5", st.Visits())
	}
	p.Quiet()
}

func TestR25_ReloadWaitsForUnsavedInputAndCanBePrevented(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<form data-ls="k"><input id="i" value="x"></form>`)+`<p id="note" contenteditable>note</p>`)
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`Math.random = () => 0.1; window.asked = 0; window.prevent = false
		document.addEventListener("lockstep:reload", e => { asked++; if (prevent) e.preventDefault() })`)
	p.Goto(st.URL)
	fixture.Connected(p)
	p.Type("#i", "y")
	st.Set(func(st *fixture.Stub) { st.Version = "lockstep.v9" })
	st.CloseAll(1012, "20")
	p.WaitFor(outdated)
	p.Eval(`new Promise(r => setTimeout(r, 1800))`, nil)
	p.Type("#note", "!")
	p.Eval(`i.value = "x"; new Promise(r => setTimeout(r, 1500))`, nil)
	if got := p.String("asked"); st.Visits() != 1 || got != "0" {
		t.Fatalf("%d loads, asked %s times, while something is unsaved", st.Visits(), got)
	}
	p.Eval(`note.remove(); window.prevent = true`, nil)
	p.WaitFor("asked === 1")
	p.Eval(`new Promise(r => setTimeout(r, 1500))`, nil)
	if st.Visits() != 1 || !p.Bool("asked === 1 && "+outdated) {
		t.Errorf("%d loads after the application prevented it, asked %s times", st.Visits(), p.String("asked"))
	}
	p.Goto(st.URL) // nothing was tried yet
	st.Await("the reload", func() bool { return st.Visits() == 3 })
	p.Quiet()
}

func TestU6_ReloadWaitsWhileTheUserReadsTheAnswerToASubmit(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+
		`<div data-ls-flash></div><form method="post" action="/draw" data-ls-form="f" data-ls-record="f."><button id="send">Draw a number</button></form>`)
	st.Mux.HandleFunc("POST /draw", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"next":"","flash":"Your number is 4711."}`)
	})
	st.Mux.HandleFunc("GET /lockstep/static/{digest}/reload.js", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", fixture.JavaScript)
		_, _ = io.WriteString(w, `export const reloadFor = (version, isUnsaved) => { window.reloadWaits = isUnsaved }`)
	})
	p := st.Visit()
	// The test decides when the timers of ten seconds end.
	p.Eval(`window.timers = []
		const setRealTimeout = setTimeout
		window.setTimeout = (f, ms) => ms === 10000 ? timers.push(f) : setRealTimeout(f, ms)
		addEventListener("lockstep:accepted", () => window.isAccepted = true, true)`, nil)
	st.CloseAll(4426, "lockstep.v9")
	p.WaitFor(`window.reloadWaits?.() === false`)
	p.Click("#send")
	p.WaitFor(`window.isAccepted === true && !document.querySelector("[aria-busy]")`)
	p.WaitText("[data-ls-flash]", "Your number is 4711.")
	if !p.Bool(`reloadWaits()`) {
		t.Error("the page would reload while it shows the message")
	}
	p.Eval(`void timers.forEach(f => f())`, nil)
	p.WaitFor(`!reloadWaits()`)
}

// Such a page could not know that it was already reloaded.
func TestR49_PageThatCannotStoreAnythingIsNotReloaded(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`Math.random = () => 0.001
		Object.defineProperty(window, "sessionStorage", {get() { throw new DOMException("no storage", "SecurityError") }})`)
	p.Goto(st.URL)
	fixture.Connected(p)
	st.Set(func(st *fixture.Stub) { st.Version = "lockstep.v9" })
	st.CloseAll(1012, "20")
	p.WaitFor(outdated)
	p.Eval(`new Promise(r => setTimeout(r, 300))`, nil)
	if st.Visits() != 1 || st.Tries() != 2 {
		t.Errorf("%d loads and %d sockets, want 1 and 2", st.Visits(), st.Tries())
	}
	p.Quiet()
}

func TestScopesAndPageAnnounceTheirStatus(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+fixture.Scope("B", "1", `<b data-ls="kb">1</b>`)+fixture.Scope("C", "1", `<b data-ls="kc">1</b>`))
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`window.events = []; addEventListener("lockstep:status", e => events.push(
		(e.target.dataset?.lsInstance ?? "page") + " " + e.detail.status), true)`)
	p.Goto(st.URL)
	fixture.Connected(p)
	st.Set(func(st *fixture.Stub) { st.Shut = true })
	st.CloseAll(1011, "")
	p.WaitFor(`document.documentElement.dataset.lsStatus === "reconnecting"`)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if reason := map[string]string{"B@1": "denied", "C@1": "bad_token"}[h.Token]; reason != "" {
			return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: reason}}
		}
		return []fixture.Frame{fixture.OK(h)}
	})
	st.Set(func(st *fixture.Stub) { st.Shut = false })
	p.Eval(`dispatchEvent(new Event("online"))`, nil)
	p.WaitFor(fixture.ScopeStatuses + ` === "connected,denied,gone"`)
	for who, want := range map[string]string{
		"page": "connecting,connected,reconnecting,connected", "A": "connecting,connected,reconnecting,connected",
		"B": "connecting,connected,reconnecting,denied", "C": "connecting,connected,reconnecting,gone",
	} {
		if got := p.String(`events.filter(s => s.startsWith("` + who + ` ")).map(s => s.split(" ")[1]).join()`); got != want {
			t.Errorf("%s announced %s, want %s", who, got, want)
		}
	}
	p.Quiet()
}

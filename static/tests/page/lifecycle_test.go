package page_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// recordProblems records in sessionStorage, which outlives a page, each status that shows a user a problem.
const recordProblems = `new MutationObserver(list => list.forEach(({target}) => {
	const status = target.dataset.lsStatus ?? target.getAttribute("data-ls-status")
	if (/reconnecting|offline|denied|gone/.test(status)) sessionStorage.seen = (sessionStorage.seen ?? "") + status + " "
})).observe(document, {subtree: true, attributes: true, attributeFilter: ["data-ls-status"]})`

// holdTimers makes a page independent of the machine's speed. The 10 seconds in which the client expects the next page never end.
// The grace time does not end before the test calls endGrace, and is real afterwards.
const holdTimers = `{
	const set = setTimeout, clear = clearTimeout, held = new Map()
	let holding = true, last = 0
	window.setTimeout = (f, ms) => ms === 10000 ? 0 : ms === 1000 && holding ? (held.set(--last, f), last) : set(f, ms)
	window.clearTimeout = id => held.delete(id) || clear(id)
	window.endGrace = () => { holding = false; held.forEach(f => f()); held.clear() }
}`

// The next page takes longer than the grace time, after which a page shows an interruption.
func TestR22UserSeesNoInterruptionWhileLeavingThePage(t *testing.T) {
	seedtest.Slow(t)
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+
			`<a id="next" href="/slow?next">next</a><form method="post" action="/sign-out"><button id="out">Sign out</button></form>`)
		slow := func() { time.Sleep(1500 * time.Millisecond) }
		st.Mux.HandleFunc("GET /slow", func(w http.ResponseWriter, r *http.Request) {
			slow()
			st.WritePage(w, http.StatusOK)
		})
		st.Mux.HandleFunc("POST /sign-out", func(w http.ResponseWriter, r *http.Request) {
			st.CloseAll(1012, "10") // before the answer, as a server does
			slow()
			http.Redirect(w, r, "/bye", http.StatusSeeOther)
		})
		st.Mux.HandleFunc("GET /bye", func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "text/html")
			fmt.Fprint(w, `<!doctype html><title>bye</title><p id="bye">bye`)
		})
		seen := func(what string) {
			t.Helper()
			p.Eval(`endGrace()`, nil)
			if got := p.String(`sessionStorage.seen ?? ""`); got != "" {
				t.Errorf("%s: the user saw %s", what, got)
				p.Eval(`sessionStorage.removeItem("seen")`, nil)
			}
		}
		p.BeforeEveryPage(recordProblems + ";" + holdTimers)
		p.Goto(st.URL + "/slow")
		fixture.Connected(p)
		st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
			return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "A", R: "2", F: []fixture.Fragment{{K: "k", R: "2", H: `<b data-ls="k">2</b>`}}}}
		})
		st.CloseAll(1012, "300")
		p.WaitText("[data-ls=k]", "2") // the page has connected again
		fixture.Connected(p)
		seen("a short interruption")
		p.Eval(`window.here = true; void setTimeout(() => location.reload())`, nil)
		p.WaitFor(`!window.here`)
		fixture.Connected(p)
		seen("a reload")
		p.Click("#next")
		p.WaitFor(`location.search === "?next"`)
		fixture.Connected(p)
		seen("a link")
		p.Click("#out")
		p.WaitFor(`document.querySelector("#bye")`)
		seen("signing out")
		p.Quiet()
	})
}

// The user starts a download, or cancels leaving the page.
func TestR22PageThatIsNotLeftShowsTheInterruption(t *testing.T) {
	for status, answer := range map[string]int{"reconnecting": http.StatusServiceUnavailable, "denied": http.StatusUnauthorized} {
		st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
		p := chromiumtest.Open(t).Visitor(t)
		p.BeforeEveryPage(recordProblems + `
			const real = setTimeout
			window.setTimeout = (f, ms) => ms === 10000 ? (window.stays = f) : real(f, ms) // the time after which the page counts as not left
			addEventListener("beforeunload", () => window.stays = null)`)
		p.Goto(st.URL)
		fixture.Connected(p)
		p.Eval(`dispatchEvent(new Event("beforeunload")); window.leaving = window.stays`, nil)
		st.Set(func(st *fixture.Stub) { st.Shut, st.Reachable = true, answer })
		st.CloseAll(1012, "10")
		st.Await("the socket to close", func() bool { return len(st.Open()) == 0 })
		p.Eval(`new Promise(r => setTimeout(r, 1500))`, nil)
		if got := p.String(`sessionStorage.seen ?? ""`); got != "" {
			t.Errorf("the connection ended while the page is left: the user saw %s", got)
		}
		p.Eval(`if (stays !== leaving) stays(); leaving()`, nil)
		p.WaitFor(`document.documentElement.dataset.lsStatus === "` + status + `" && ` + fixture.ScopeStatuses + ` === "` + status + `"`)
	}
}

// After Back, the browser can show the page from its back/forward cache.
func TestR19ListIsCurrentAfterBack(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage(`window.sockets = []
			window.WebSocket = class extends WebSocket { constructor(...args) { super(...args); sockets.push(this) } }`)
		_, demanded := p.(*firefoxtest.Page)
		for try := 1; !isCachedAndCurrentAfterBack(t, p) && demanded; try++ {
			if try == 3 { // a busy browser may cache one page less
				t.Fatal("the browser does not cache the page: something in it prevents that")
			}
		}
		p.Quiet()
	})
}

// isCachedAndCurrentAfterBack changes a list while the browser shows another page, and goes back. It reports whether the browser had cached the page.
func isCachedAndCurrentAfterBack(t *testing.T, p fixture.Window) (cached bool) {
	row := func(key, word string) string {
		return fmt.Sprintf(`<tr data-ls-item="%s"><td>%s</td><td><input value="1"></td></tr>`, key, word)
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<table><tbody data-ls="k" data-ls-list="1">`+row("a", "one")+row("b", "two")+row("c", "three")+`</tbody></table>`))
	p.Goto(st.URL)
	fixture.Connected(p)
	p.Eval(`window.here = true; addEventListener("pageshow", e => window.persisted = e.persisted)
		window.fields = [...document.querySelectorAll("input")]`, nil)
	p.Type("[data-ls-item=b] input", "42")
	p.Eval(`fields[1].setSelectionRange(1, 2)`, nil)
	st.Patch("1", "2", []string{"c"}, fixture.Change{K: "b", A: new(""), H: row("b", "TWO")}, fixture.Change{K: "d", A: new("b"), H: row("d", "four")})
	p.WaitText("[data-ls-item=d] td", "four")
	const state = `[...document.querySelectorAll("tbody tr")].map(r => r.cells[0].textContent + r.querySelector("input").value).join() + " " +
		[fields[1] === document.activeElement, fields[1].selectionStart, fields[1].selectionEnd]`
	if got, want := p.String(state), "TWO142,four1,one1 true,1,2"; got != want {
		t.Errorf("after the patch: %s, want %s", got, want)
	}
	// Firefox does not cache a page whose socket is open or is closing, so the socket is closed first.
	p.Eval(`dispatchEvent(new PageTransitionEvent("pagehide", {persisted: true}))`, nil)
	p.WaitFor(`sockets.every(s => s.readyState === WebSocket.CLOSED)`)
	p.Goto(strings.Replace(st.URL, "127.0.0.1", "localhost", 1) + "/frame")
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "A", R: "5", F: []fixture.Fragment{{K: "k", R: "5", H: `<tbody data-ls="k" data-ls-list="5">` + row("b", "two again") + `</tbody>`}}}}
	})
	p.Eval(`void setTimeout(() => history.back())`, nil)
	p.WaitText("tbody td", "two again")
	fixture.Connected(p)
	st.Patch("5", "6", nil, fixture.Change{K: "e", A: new("b"), H: row("e", "five")})
	p.WaitText("[data-ls-item=e] td", "five")
	cached = p.Bool("window.here && window.persisted")
	if cached {
		if got := p.String("fields[1].value"); got != "142" {
			t.Errorf("what was typed is %s after Back", got)
		}
	}
	return cached
}

// The test parses HTML and sends requests in every way that the client can.
func TestClientWorksUnderTheStrictestPolicy(t *testing.T) {
	fixture.AlwaysInEachBrowser(t, func(t *testing.T, p fixture.Window) {
		list := `<ul data-ls="k" data-ls-list="1">` + fixture.ListItem("a", "1") + `</ul>`
		st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="t">1</b>`+list+fmt.Sprintf(fixture.Action, "", "1", ""))+fixture.Scope("B", "1", `<i data-ls="other">1</i>`))
		st.Policy = fixture.Exact
		refuse := &fixture.Posts{Answer: func(w http.ResponseWriter, _ int) {
			st.Set(func(st *fixture.Stub) {
				st.Body = fmt.Sprintf(fixture.Action, "", "9", `<p role="alert" data-ls-outcome>only 3 left</p>`)
			})
			st.WritePage(w, http.StatusUnprocessableEntity)
		}}
		st.Mux.Handle("POST /act", refuse)
		p.BeforeEveryPage(`window.violations = []
			addEventListener("securitypolicyviolation", e => violations.push(e.violatedDirective + " " + e.blockedURI + " " + e.sample))`)
		p.Goto(st.URL)
		fixture.Connected(p)
		st.Live("A", "2", "t", `<b data-ls="t">2</b>`)
		p.WaitText("[data-ls=t]", "2")
		st.Patch("1", "2", nil, fixture.Change{K: "b", A: new(""), H: fixture.ListItem("b", "2")})
		p.WaitText("ul", "21")
		p.Type("#qty", "2")
		p.Click("#go")
		p.WaitText("[role=alert]", "only 3 left")

		// A stale token, whose scope is found in a fresh copy of the page.
		st.Set(func(st *fixture.Stub) { st.Body = fixture.Scope("B", "7", `<i data-ls="other">7</i>`) })
		st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
			if h.Token == "B@1" {
				return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: "stale"}}
			}
			return []fixture.Frame{fixture.OK(h)}
		})
		st.CloseAll(1012, "20")
		p.WaitText("[data-ls=other]", "7")
		fixture.Connected(p)
		p.Eval(`new Promise(r => setTimeout(r, 50))`, nil) // the browser reports violations in a later task
		if got := p.String("violations.join()"); got != "" {
			t.Errorf("violations: %s", got)
		}
		p.Quiet()

		// The browser enforces the policy: it refuses and reports HTML that does not use the Trusted Types policy "lockstep".
		if !p.Bool("window.trustedTypes") {
			t.Log("this browser does not support Trusted Types")
			return
		}
		if p.Bool(`(() => { try { document.createElement("p").innerHTML = "x"; return true } catch { return false } })()`) {
			t.Error("HTML was parsed outside the policy")
		}
		p.WaitFor("violations.length === 1")
	})
}

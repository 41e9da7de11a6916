package dashboard

import (
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

const allConnected = `!document.querySelector("[data-ls-scope]:not([data-ls-status=connected])")`

// inChromium returns a window, and the address at which it reaches the application.
func (f *fixture) inChromium() (*chromiumtest.Page, string) {
	server := httptest.NewServer(f.router)
	f.t.Cleanup(server.Close)
	p := chromiumtest.Open(f.t).Visitor(f.t)
	p.Viewport(1300, 860)
	return p, server.URL
}

// pagesWithLayout returns one page of each route, except for the documents of frames.
func (f *fixture) pagesWithLayout() []crawled {
	pages := onePerRoute(f.crawl("/ops"))
	if os.Getenv("LOCKSTEP_TEST_FULL") == "" { // confirmations without fields of their own differ only in their text
		pages = slices.DeleteFunc(pages, func(c crawled) bool { return c.route.acts && strings.Count(c.body, "<label") <= 2 })
	}
	return slices.DeleteFunc(pages, func(c crawled) bool { return !strings.Contains(c.body, "<main") })
}

func TestO13_PagesWorkWithAndWithoutJavaScriptUnderTheCSP(t *testing.T) {
	f := newDepot(t)
	p, site := f.inChromium()
	pages := f.pagesWithLayout()
	for _, scripts := range []bool{true, false} {
		p.SetJavaScript(scripts)
		for _, page := range pages {
			p.Goto(site + page.address)
			if scripts {
				p.WaitFor(allConnected)
			}
			if !p.Bool(`document.querySelector("main h1").checkVisibility()`) {
				t.Errorf("%s shows no heading", page.address)
			}
		}
	}
	p.Goto(site + "/ops/actors/depot/dock-1/pause")
	p.Type("[name=reason]", "without scripts")
	p.Click(".confirmation button")
	p.WaitFor(`document.querySelector(".notice")`)
	if got := f.recordedChanges()[0]; got.Action != "pause" || got.Reason != "without scripts" {
		t.Errorf("the last action is %+v", got)
	}
	p.Quiet()
}

// findBarriers evaluates to the violations that axe-core finds, and to those of the dashboard's own rules for layout and focus order.
const findBarriers = `axe.run(document, { iframes: false, preload: false, resultTypes: ["violations"], rules: { "target-size": { enabled: true } } }).then(({ violations }) => [
	...violations.flatMap((v) => v.nodes.map((n) => v.id + ": " + n.html.slice(0, 200) + " " + n.failureSummary)),
	...[...document.querySelectorAll("button, .button, nav a, select, input:not([type=checkbox], [type=radio])")]
		.filter((e) => e.checkVisibility() && e.offsetHeight < (innerWidth < 500 ? 40 : 24)).map((e) => "small target: " + e.outerHTML),
	...(document.documentElement.scrollWidth > innerWidth ? ["the page is wider than the window"] : []),
	...(document.querySelector("a, button, input").matches(".skip") ? [] : ["the skip link is not first"]),
])`

func TestO15_PagesAreAccessibleInLightDarkAndOnAPhone(t *testing.T) {
	seedtest.Slow(t)
	axe, err := os.ReadFile("../../static/node_modules/axe-core/axe.min.js")
	if err != nil && os.Getenv("LOCKSTEP_TEST_REQUIRE_NODE") == "1" {
		t.Fatalf("%v: run make client", err)
	} else if err != nil {
		t.Skipf("%v: run make client", err)
	}
	f := newDepot(t)
	p, site := f.inChromium()
	pages := f.pagesWithLayout()
	for _, page := range append(pages, crawled{address: "/ops/missing"}, crawled{address: "/ops/audit?q=wrong"}) {
		p.Goto(site + page.address)
		p.Eval(string(axe)+`;document.documentElement.toggleAttribute("data-ls-paused")`, nil)
		for scheme, width := range map[string]int{"light": 1300, "dark": 390} {
			p.SetScheme(scheme)
			p.Viewport(width, 860)
			var barriers []string
			p.Eval(findBarriers, &barriers)
			for _, barrier := range barriers {
				t.Errorf("%s, %s, %d px: %s", page.address, scheme, width, barrier)
			}
		}
	}
}

func TestKeysNavigateAndAct(t *testing.T) {
	f := newFixture(t, depotConfig())
	f.tellDepot("dock-1", depotBreak, depotBreak)
	p, site := f.inChromium()
	p.Goto(site + "/ops/")
	p.Keys("?")
	p.WaitFor(`document.querySelector("#keys:popover-open")`)
	p.Keys("?/gd")
	p.WaitFor(`document.activeElement.value?.endsWith("gd")`) // keys do nothing in a field
	p.Eval(`document.activeElement.blur()`, nil)
	p.Keys("gd")
	p.WaitFor(`location.pathname === "/ops/dead-letters" && document.readyState === "complete"`)
	p.Keys("jjjkx") // the cause, both letters, and back
	p.WaitFor(`document.querySelector("tr:first-child:focus-within :checked")`)
	p.Keys("r")
	p.WaitFor(`document.querySelector(".notice")`)
	if got := f.recordedChanges()[0]; got.Action != "retry" {
		t.Errorf("the last action is %+v, want a retry", got)
	}
	p.Quiet()
}

func TestRowsKeepTheirPlaceWhileTheListIsInUse(t *testing.T) {
	f := newDepot(t)
	p, site := f.inChromium()
	const shown = `document.querySelector("main").innerText.includes("dock-0")`
	p.Goto(site + "/ops/actors?type=depot")
	p.Keys("j")
	const place = `document.activeElement.textContent + document.activeElement.getBoundingClientRect().top`
	before := p.String(place)
	f.tellDepot("dock-0", depotStore)
	p.WaitText(".newer", "1 newer")
	f.tellDepot("dock-00", depotStore)
	p.WaitText(".newer", "2 newer")
	if got := p.String(place); got != before || p.Bool(shown) {
		t.Errorf("the focus has moved from %q to %q, or a new row is shown", before, got)
	}
	p.Click(".newer button")
	p.WaitFor(shown + ` && !document.querySelector(".newer")`)
	p.Quiet()
}

func TestO19_OverviewWithoutUpdatesShowsNoGreenTick(t *testing.T) {
	o := newOffice(t)
	server := httptest.NewServer(o.web.router)
	t.Cleanup(server.Close)
	p := chromiumtest.Open(t).Visitor(t)
	const tick, warning = `document.querySelector(".notes .is-good .i")?.checkVisibility({ visibilityProperty: true })`, `document.querySelector(".if-stale").checkVisibility()`
	const current, stale = tick + " && !" + warning, "!" + tick + " && " + warning
	p.BeforeEveryPage(`window.WebSocket = class extends WebSocket { constructor(...a) { super(...a); window.socket = this } }`)
	offline := func(isOffline bool) {
		p.Offline(isOffline)
		if isOffline {
			p.Eval(`socket.close()`, nil) // it would stay open until its heartbeats are missed
		}
	}
	p.Goto(server.URL + "/ops/")
	for _, set := range []func(bool){func(bool) { p.Keys("p") }, offline, o.db.counts.fails.Store} {
		p.WaitFor(allConnected + " && " + current)
		set(true)
		p.WaitFor(stale)
		set(false)
	}
	p.WaitFor(current)

	p.SetJavaScript(false)
	p.Goto(server.URL + "/ops/")
	p.Eval(`document.getAnimations().forEach((a) => a.finish())`, nil)
	if p.Bool(tick) {
		t.Error("a page without JavaScript keeps its tick")
	}
}

func TestPausedAndHiddenPagesUnsubscribe(t *testing.T) {
	f := newFixture(t, depotConfig())
	p, site := f.inChromium()
	const allPaused = `!document.querySelector("[data-ls-scope]:not([data-ls-status=paused])")`
	p.Goto(site + "/ops/")
	p.WaitFor(allConnected)
	p.Keys("p")
	p.WaitText("#live", "Paused")
	p.WaitFor(allPaused)
	f.tellDepot("dock-1", depotBreak)
	p.Keys("p")
	p.WaitFor(`document.querySelector("#announcements").textContent.includes("1 depot.break message was given up")`)

	p.Eval(`const wait = setTimeout;
		window.setTimeout = (run, ms, ...rest) => wait(run, ms === 60000 ? 0 : ms, ...rest);
		window.hide = (value) => Object.defineProperty(document, "hidden", { value, configurable: true }).dispatchEvent(new Event("visibilitychange"));
		hide(true)`, nil)
	p.WaitFor(allPaused)
	p.Eval(`hide(false)`, nil)
	p.WaitFor(allConnected)
	p.Quiet()
}

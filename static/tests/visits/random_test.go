package visits_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file compares visits with loads. Two tabs take the same steps on two sites that differ only in data-ls-visit.

// walkFiles are the scripts and style sheets of the site. Each one leaves a trace that walkState reads.
var walkFiles = map[string]string{
	"layout.js": `window.ran = ["layout"]; document.body.classList.add("scripted"); document.documentElement.style.colorScheme = "light"`,
	"chart.js":  `addEventListener("DOMContentLoaded", () => ran.push("chart"))`,
	"layout.css": `html { overflow-anchor: none } body { margin: 0 } nav { position: fixed; top: 0; right: 0; width: 300px }
		nav a { display: inline-block }
		main { width: 200vw } main form { height: 120px } section { height: 150vh } #box { height: 60px; width: 200px; overflow: auto } #box p { height: 600px }`,
	"chart.css": `h1 { color: red }`,
	"inner.css": `h1 { font-style: italic }`,
}

// walkLinks are the links of each page, by their ids.
var walkLinks = map[string]string{
	"to-a": "/walk/a", "to-b": "/walk/b", "to-dark": "/walk/dark", "to-focus": "/walk/focus", "to-record": "/walk/record",
	"to-chart": "/walk/chart", "to-end": "/walk/b#end", "to-moved": "/walk/moved", "to-broken": "/walk/broken", "to-outside": "/outside",
	"tab-one": "?tab=one", "tab-dark": "?tab=dark", "tab-chart": "?tab=chart", "tab-inner": "?tab=inner", "tab-moved": "?tab=moved",
	"tab-end": "?tab=one#end", "jump-middle": "#middle", "jump-end": "#end",
}

// walkPage renders the page of a request. The last part of its path and the parameter tab can each name a variant.
func walkPage(r *http.Request, visitAttribute string) templ.Component {
	name, tab, q := strings.TrimPrefix(r.URL.Path, "/walk/"), r.FormValue("tab"), templ.EscapeString(r.FormValue("q"))
	only := func(variant, html string) string {
		if name == variant || tab == variant {
			return html
		}
		return ""
	}
	var links strings.Builder
	for _, id := range slices.Sorted(maps.Keys(walkLinks)) {
		_, _ = fmt.Fprintf(&links, `<a id="%s" href="%s">%[1]s</a> `, id, walkLinks[id])
	}
	title := templ.EscapeString(name+" "+tab+" ") + q
	return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false" `, only("dark", `data-theme="dark" class="night"`), `><head><title>`, title, `</title>
		<meta name="description" content="`, title, `"><link rel="icon" href="/lockstep/none"><link rel="stylesheet" href="/files/layout.css">`,
		views.Script(), only("chart", `<link rel="stylesheet" href="/files/chart.css"><script defer src="/files/chart.js"></script>`),
		`</head><body class="page `, only("b", "wide"), `" `, visitAttribute, `><script src="/files/layout.js"></script><nav>`, links.String(), `
		<form id="filter" action="`, r.URL.Path, `"><button id="apply">Apply</button></form><input id="q" name="q" form="filter" value="`, q, `">
		<form action="/walk/found"><button id="find" name="q" value="all">Find</button></form>
		</nav>
		<dialog id="modal"><a id="modal-tab" href="?tab=modal">tab</a> <a id="modal-page" href="/walk/a">page</a></dialog>
		<div id="menu" popover><a id="menu-tab" href="?tab=menu">tab</a> <a id="menu-page" href="/walk/b">page</a></div>
		<main>`, views.Flash(), `<h1>`, title, `</h1>`, only("inner", `<link rel="stylesheet" href="/files/inner.css">`),
		`<div id="box"><p>box</p></div><details id="more"><summary>more</summary></details>`,
		only("focus", `<input id="first" autofocus>`), fixture.NoteForm("note", "notes", "/echo?to=/walk/thanks"), fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.StepsView),
		`<section></section><section id="middle"></section><section id="end"></section></main></body></html>`)
}

// walker is one tab with its own site.
type walker struct {
	*chromiumtest.Page
	site      *fixture.Site
	isDeleted bool // /walk/record answers 404; guarded by the site
}

func newWalker(t *testing.T, visitAttribute string) *walker {
	w := &walker{Page: fixture.InChromium(t), site: fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.StepsView))}
	w.site.Tick("a")
	page := w.site.Live.Middleware(w.site.Live.Page(func(r *http.Request) (templ.Component, error) { return walkPage(r, visitAttribute), nil }))
	w.site.InterceptWith(func(out http.ResponseWriter, r *http.Request, next http.Handler) {
		var isDeleted bool
		w.site.Set(func() { isDeleted = w.isDeleted })
		switch path := r.URL.Path; {
		case strings.HasPrefix(path, "/files/"):
			out.Header().Set("Cache-Control", "max-age=3600")
			http.ServeContent(out, r, path, time.Time{}, strings.NewReader(walkFiles[strings.TrimPrefix(path, "/files/")]))
		case path == "/walk/moved" || r.URL.Query().Get("tab") == "moved":
			http.Redirect(out, r, "/walk/b?tab=one", http.StatusSeeOther)
		case path == "/walk/broken" || path == "/walk/record" && isDeleted:
			out.Header().Set("Content-Type", "text/html")
			out.WriteHeader(http.StatusNotFound)
			_, _ = fmt.Fprint(out, `<!doctype html><title>Error</title><link rel="icon" href="/lockstep/none"><a id="to-a" href="/walk/a">home</a>`)
		case strings.HasPrefix(path, "/walk/") || path == "/outside":
			page.ServeHTTP(noStore{out}, r)
		default:
			next.ServeHTTP(out, r)
		}
	})
	// A lock keeps a page out of the back/forward cache, which the browser uses or not as it likes.
	w.BeforeEveryPage(`navigator.locks?.request(String(Math.random()), () => new Promise(() => {}))`)
	// The client paces its changes of the history by this clock, and waits for the end of scrolling.
	w.BeforeEveryPage(`{
		const now = performance.now.bind(performance), set = setTimeout
		performance.now = () => now() * 100
		window.setTimeout = (f, ms) => set(f, ms === 150 ? 0 : ms)
	}`)
	w.Goto(w.site.URL + "/walk/a")
	w.WaitText("h1", "a")
	return w
}

// noStore makes Back fetch a page again in both tabs.
type noStore struct{ http.ResponseWriter }

func (w noStore) WriteHeader(status int) {
	w.Header().Set("Cache-Control", "no-store")
	w.ResponseWriter.WriteHeader(status)
}

func (w noStore) Write(data []byte) (int, error) {
	w.Header().Set("Cache-Control", "no-store")
	return w.ResponseWriter.Write(data)
}

// walkState is an expression for all that the tabs compare.
const walkState = `(() => {
	const $ = selector => document.querySelector(selector), ids = selector => [...document.querySelectorAll(selector)].map(e => e.id).join()
	const frame = e => [[...e.classList].sort(), e.dataset.theme, e.style.cssText].join()
	const heading = $("h1") && getComputedStyle($("h1"))
	return {
		address: location.href.slice(location.origin.length),
		history: navigation.currentEntry.index + " of " + navigation.entries().length,
		title: document.title + "," + $("[name=description]")?.content,
		content: [$("h1")?.textContent, $("[data-ls-flash]")?.textContent, ids("a,input:not([type=hidden])")].join(),
		frame: frame(document.documentElement) + " " + frame(document.body),
		scripts: String(window.ran),
		styles: heading?.color + " " + heading?.fontStyle,
		overlays: ids("dialog[open],:popover-open"),
		filter: String($("#q")?.value),
		focus: document.activeElement.id || document.activeElement.localName,
		window: Math.round(scrollX) + "," + Math.round(scrollY),
		box: String($("#box")?.scrollTop),
		details: ids("details[open]"),
		entries: [$("#note")?.value, $("#title")?.value].join(),
		step: String($("[data-ls-step]:not([hidden])")?.dataset.lsStep),
	}
})()`

// walkIdle is an expression that reports whether a tab has finished its step and has saved its position.
const walkIdle = `!window.isMoving && document.readyState === "complete" && !document.querySelector("[data-ls-loading],[aria-busy=true]") &&
	[...document.querySelectorAll("[data-ls-scope]")].every(scope => scope.dataset.lsStatus === "connected") &&
	new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))).then(() => {
		const {x, y} = history.state?.lockstep ?? {}
		return !document.querySelector("[data-ls-visit]") || !history.state && !scrollY && !scrollX || x === scrollX && y === scrollY
	})`

// startMove makes walkIdle false until another document is there, a visit has ended, or the tab has moved within its page.
const startMove = `window.isMoving = true; window.isOldDocument = true; window.from = location.pathname
	window.moves?.abort(); window.moves = new AbortController()
	addEventListener("lockstep:visit", () => isMoving = false, moves)
	addEventListener("popstate", () => isMoving = !!document.querySelector("[data-ls-loading]"), moves)
	navigation.addEventListener("navigate", e => { if (e.destination.sameDocument && e.destination.url === location.href && e.userInitiated) isMoving = false }, moves)`

type stepKind int

const (
	stays stepKind = iota // on the page, at its address
	followsLink
	sendsFilter
	submits
	traverses // the history
)

// walkStep is something that a user does.
type walkStep struct {
	name     string
	weight   int
	possible string // an expression
	kind     stepKind
	do       func(*walker)
}

// usable returns an expression that reports whether the user can reach an element.
func usable(id string) string {
	return fmt.Sprintf(`(e => e?.checkVisibility() && (document.querySelector(":modal,:popover-open")?.contains(e) ?? true))(document.getElementById(%q))`, id)
}

// canGo returns an expression that reports whether a walk may move in the history by that many entries. It leaves out two moves, after
// which a tab with visits keeps its page: to an entry that differs at most in its fragment but had a load of its own, and from a reloaded
// error page, which has no client, to an entry of the same document.
func canGo(entries int) string {
	return fmt.Sprintf(`(to => to && (to.sameDocument ? window.ran : to.url.split("#")[0] !== location.href.split("#")[0]))(
		navigation.entries()[navigation.currentEntry.index + %d])`, entries)
}

func walkSteps() []walkStep {
	click := func(id string, weight int, kind stepKind) walkStep {
		possible := usable(id)
		if repeats := map[string]string{
			"apply":     `location.search === "?q=" + q.value`,
			"find":      `location.pathname + location.search === "/walk/found?q=all"`,
			"to-moved":  `location.pathname + location.search === "/walk/b?tab=one"`,
			"tab-moved": `location.pathname + location.search === "/walk/b?tab=one"`,
		}[id]; repeats != "" {
			possible += " && !(" + repeats + ")" // see meantToDiffer
		}
		return walkStep{"click " + id, weight, possible, kind, func(w *walker) { w.Click("#" + id) }}
	}
	script := func(js string, weight int, possible string) walkStep {
		return walkStep{js, weight, possible, stays, func(w *walker) { w.Eval(js, nil) }}
	}
	traverse := func(js string, weight int, possible string) walkStep {
		return walkStep{js, weight, possible, traverses, func(w *walker) { w.Eval(`void setTimeout(() => `+js+`)`, nil) }}
	}
	steps := []walkStep{
		click("apply", 1, sendsFilter), click("find", 1, sendsFilter),
		click("modal-tab", 10, followsLink), click("modal-page", 10, followsLink), click("menu-tab", 10, followsLink), click("menu-page", 10, followsLink),
		traverse(`history.back()`, 10, canGo(-1)),
		traverse(`history.forward()`, 8, canGo(1)),
		traverse(`history.go(-2)`, 2, canGo(-2)),
		traverse(`location.reload()`, 1, `true`),
		script(`scrollTo(0, 700)`, 3, usable("box")),
		script(`scrollTo(150, 300)`, 2, usable("box")),
		script(`box.scrollTop = 200`, 2, usable("box")),
		script(`more.open = true`, 1, usable("more")),
		script(`modal.showModal()`, 2, usable("box")),
		script(`menu.showPopover()`, 2, usable("box")),
		{"delete or restore the record", 2, "true", stays, func(w *walker) { w.site.Set(func() { w.isDeleted = !w.isDeleted }) }},
		{"search", 3, usable("q") + ` && location.search !== "?q=" + q.value + "x"`, sendsFilter, func(w *walker) { w.Type("#q", "x\r") }},
		{"write a note", 2, usable("note"), stays, func(w *walker) { w.Type("#note", "n") }},
		{"send a note", 2, usable("note") + ` && location.pathname !== "/walk/thanks"`, submits, func(w *walker) { w.Type("#note", "s\r") }},
		{"go to the next step", 2, usable("title"), stays, func(w *walker) {
			w.Type("#title", "tea\r")
			w.WaitFor(`document.activeElement.id === "city"`)
		}},
	}
	for _, id := range slices.Sorted(maps.Keys(walkLinks)) {
		steps = append(steps, click(id, 1, followsLink))
	}
	return steps
}

// difference is a part of walkState in which a visit differs from a load on purpose.
type difference struct {
	part  string
	align string // a script that makes the part equal again in both tabs, so that later steps start from the same state
}

// walkArrival describes a step's arrival at another page.
type walkArrival struct {
	isInPlace      bool // it was a visit to the same path
	hasLostEntries bool // a load has followed a visit away from a page with entries
	hasAutofocus   bool
	hasDraft       bool // a load has followed a redirect, and its page has entries
}

// meantToDiffer lists the differences after a step that has led to another page. Two more keep walks from taking certain steps: a form
// or a redirect to the address that is shown adds no history entry, and a filter without an action drops the fragment of the address.
func meantToDiffer(step walkStep, at walkArrival) []difference {
	var all []difference
	entries := difference{"entries", `for (const field of document.querySelectorAll("#note,#title")) field.value = ""`}
	if at.isInPlace {
		// A visit to the same path keeps the focus, and what the user has entered and unfolded outside of filters.
		all = append(all,
			difference{"focus", `document.activeElement.blur()`},
			entries,
			difference{"details", `more.open = false`},
			difference{part: "step"})
	}
	if at.hasDraft {
		// A load cannot tell a redirect from the end of a sign-in, so it returns what the user has left at that address.
		all = append(all, difference{"focus", `document.activeElement.blur()`}, entries, difference{part: "step"})
	}
	if at.isInPlace && step.kind == sendsFilter {
		// A filter does not scroll away from the user.
		all = append(all, difference{"window", `scrollTo(0, 0)`}, difference{"box", `box.scrollTop = 0`})
	}
	if step.kind == traverses {
		// A filter shows the search of its address. After a load, it shows the search with which the user left.
		all = append(all, difference{"filter", `if (window.q) q.value = q.defaultValue`})
	}
	if step.kind == traverses && at.hasLostEntries {
		// The entries of pages that a visit has left are in the memory of the document, which a load has ended.
		all = append(all, entries)
	}
	if step.kind == traverses && at.hasAutofocus {
		// A visit returns to the old position. After a load, Chromium sometimes scrolls to the field instead.
		all = append(all, difference{"window", `scrollTo(0, 0)`})
	}
	return all
}

const (
	anyEntry     = `[...document.querySelectorAll("#note,#title")].some(field => field.value)`
	isRedirected = `performance.getEntriesByType("navigation")[0].redirectCount > 0`
)

func TestS29_RandomWalksAreTheSameWithVisitsAndWithLoads(t *testing.T) {
	walks, length := seedtest.Rounds(t, 2, 20), 25
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		length = 45 // a tab has at most 50 history entries
	}
	first := seedtest.Seed(t)
	for seed := first; seed < first+walks; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { walk(t, rand.New(rand.NewPCG(seed, 0)), length) })
	}
}

func walk(t *testing.T, random *rand.Rand, length int) {
	loading, visiting := newWalker(t, ""), newWalker(t, `data-ls-visit="/walk"`)
	tabs, steps := [2]*walker{loading, visiting}, walkSteps()
	awaitIdle(tabs)
	var lasting []string // differences that stay until the next page
	var hasKeptEntries, hasLostEntries bool
	for range length {
		step := chooseStep(tabs, steps, random)
		hasEntries := visiting.Bool(anyEntry)
		t.Logf("at %s: %s", loading.String(`location.href.slice(location.origin.length)`), step.name)
		for _, tab := range tabs {
			if step.kind != stays {
				tab.Eval(startMove, nil)
			}
			step.do(tab)
		}
		awaitIdle(tabs)

		var ignored, scripts []string
		if step.kind != stays && !loading.Bool(`window.isOldDocument`) {
			lasting = nil
			if visiting.Bool(`window.isOldDocument`) {
				hasKeptEntries = hasKeptEntries || hasEntries
			} else {
				hasLostEntries = hasKeptEntries
			}
			at := walkArrival{
				isInPlace:      step.kind != submits && visiting.Bool(`window.isOldDocument && from === location.pathname`),
				hasLostEntries: hasLostEntries,
				hasAutofocus:   loading.Bool(`document.querySelector("[autofocus]")`),
				hasDraft:       loading.Bool(isRedirected + " && " + anyEntry),
			}
			for _, d := range meantToDiffer(step, at) {
				if d.align == "" {
					lasting = append(lasting, d.part)
				} else {
					ignored, scripts = append(ignored, d.part), append(scripts, d.align)
				}
			}
		}
		awaitSameState(t, loading, visiting, append(ignored, lasting...))
		if scripts != nil {
			for _, tab := range tabs {
				tab.Eval(strings.Join(scripts, ";"), nil)
			}
			awaitIdle(tabs)
		}
	}
}

func awaitIdle(tabs [2]*walker) {
	for _, tab := range tabs {
		tab.WaitFor(walkIdle)
	}
}

// chooseStep draws one of the steps that are possible in both tabs.
func chooseStep(tabs [2]*walker, steps []walkStep, random *rand.Rand) walkStep {
	var conditions []string
	for _, step := range steps {
		conditions = append(conditions, "!!("+step.possible+")")
	}
	var isPossible [2][]bool
	for i, tab := range tabs {
		tab.Eval("["+strings.Join(conditions, ",")+"]", &isPossible[i])
	}
	var lots []walkStep
	for i, step := range steps {
		if isPossible[0][i] && isPossible[1][i] {
			lots = append(lots, slices.Repeat([]walkStep{step}, step.weight)...)
		}
	}
	return lots[random.IntN(len(lots))]
}

// awaitSameState waits until two tabs are equal. Browsers restore positions and entries, and focus fields, some time after a load.
func awaitSameState(t *testing.T, loading, visiting *walker, ignored []string) {
	t.Helper()
	for end := time.Now().Add(20 * time.Second); ; time.Sleep(15 * time.Millisecond) {
		isLast := time.Now().After(end)
		var want, got map[string]string
		loading.Eval(walkState, &want)
		visiting.Eval(walkState, &got)
		var differences []string
		for part := range want {
			if got[part] != want[part] && !slices.Contains(ignored, part) {
				differences = append(differences, fmt.Sprintf("%s: %q with visits, %q with loads", part, got[part], want[part]))
			}
		}
		if differences == nil {
			return
		}
		if isLast {
			t.Fatal(strings.Join(differences, "\n"))
		}
	}
}

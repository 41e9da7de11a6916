package visits_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/emulation"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// layout is a page with visits on its body. Its fields are HTML: the attributes of two elements, and the content of two.
type layout struct{ htmlAttrs, bodyAttrs, head, body string }

// newLayoutSite serves the pages of a function at /p/NAME under the strictest policy, and "not found" if it returns nil. The files
// /a/NAME.js add the class NAME and a margin to the body, and set the attribute data-NAME on the html element.
func newLayoutSite(t *testing.T, page func(name string, r *http.Request) *layout) *fixture.Stub {
	st := fixture.NewStub(t, "")
	st.Mux.HandleFunc("GET /a/{file}", func(w http.ResponseWriter, r *http.Request) {
		if name, isScript := strings.CutSuffix(r.PathValue("file"), ".js"); isScript {
			w.Header().Set("Content-Type", "text/javascript")
			_, _ = fmt.Fprintf(w, `document.body.classList.add(%[1]q); document.body.style.margin = "1px"; document.documentElement.dataset[%[1]q] = "script"`, name)
			return
		}
		w.Header().Set("Content-Type", "text/css")
		_, _ = fmt.Fprint(w, map[string]string{
			"red.css":   `h1 { color: red }`,
			"box.css":   `#box { height: 50px; overflow: auto } #box p { height: 500px }`,
			"nobar.css": `lockstep-progress { display: none }`,
		}[r.PathValue("file")])
	})
	st.Mux.HandleFunc("GET /p/{name}", func(w http.ResponseWriter, r *http.Request) {
		l := page(r.PathValue("name"), r)
		if l == nil {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Security-Policy", fixture.Exact)
		w.Header().Set("Cache-Control", "no-store")
		_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en" data-ls-merge="false" %[1]s><head><title>page</title>
			<link rel="stylesheet" href="/lockstep/static/%[2]s/lockstep.css">
			<script type="module" src="/lockstep/static/%[2]s/lockstep.js"></script>%[3]s</head>
			<body data-ls-visit="/p" %[4]s><h1>%[5]s</h1>%[6]s</body></html>`,
			l.htmlAttrs, static.Digest(), l.head, l.bodyAttrs, r.PathValue("name")+r.FormValue("q"), l.body)
	})
	return st
}

// openLayout opens a page and marks the document, so that tests notice if the browser loads another one.
func openLayout(st *fixture.Stub, p fixture.Window, address string) {
	p.Goto(st.URL + "/p/" + address)
	p.WaitFor(`document.readyState === "complete"`)
	p.Eval(`window.marked = true`, nil)
}

// awaitHeading waits until the marked document shows a page.
func awaitHeading(p fixture.Window, text string) {
	fixture.WaitJS(p, `[window.marked, document.querySelector("h1").textContent]`, "true,"+text)
}

func TestS29_BackLeavesTheErrorPageOfADeletedRecord(t *testing.T) {
	seedtest.Slow(t)
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		for _, record := range []string{"record", "record#part", "record?q=1#part"} {
			var isDeleted atomic.Bool
			st := newLayoutSite(t, func(name string, _ *http.Request) *layout {
				if name == "record" && isDeleted.Load() {
					return nil
				}
				return &layout{}
			})
			openLayout(st, p, "home")
			followLink(p, record)
			p.WaitFor(`document.querySelector("h1").textContent.startsWith("record")`)
			followLink(p, "other")
			awaitHeading(p, "other")
			isDeleted.Store(true)

			p.Eval(fixture.GoBack, nil)
			p.WaitText("body", "404 page not found")
			fixture.WantJS(t, p, `location.href`, st.URL+"/p/"+record)
			p.Eval(fixture.GoBack, nil)
			p.WaitText("h1", "home")
			p.Eval(`void setTimeout(() => history.go(2))`, nil)
			p.WaitText("h1", "other")
		}
	})
}

func TestS29_LinkToTheSamePathGetsItsScriptsAndStyles(t *testing.T) {
	st, p := newLayoutSite(t, func(_ string, r *http.Request) *layout {
		const red = `<link rel="stylesheet" href="/a/red.css">`
		return map[string]*layout{
			"":       {},
			"script": {body: `<script src="/a/chart.js"></script>`},
			"style":  {head: red},
			"inner":  {body: red},
		}[r.FormValue("q")]
	}), fixture.InChromium(t)
	const state = `[window.marked, document.body.className, getComputedStyle(document.querySelector("h1")).color]`
	for query, want := range map[string]string{
		"script": ",chart,rgb(0, 0, 0)",
		"style":  ",,rgb(255, 0, 0)",
		"inner":  "true,,rgb(255, 0, 0)", // a style in the root needs no load
	} {
		openLayout(st, p, "tabs")
		followLink(p, "?q="+query)
		fixture.WaitJS(p, state, want)
	}
}

func TestS29_LinkToTheSamePathResetsWhatALoadResets(t *testing.T) {
	st, p := newLayoutSite(t, func(_ string, r *http.Request) *layout {
		return &layout{
			head: `<link rel="stylesheet" href="/a/box.css"><meta name="description" content="` + r.FormValue("q") + `">`,
			body: `<div id="box"><p></p></div><dialog id="modal"><div id="menu" popover>
				<form data-ls-typing><input id="q" name="q"></form><a id="next" href="?q=next">next</a></div></dialog>`,
		}
	}), fixture.InChromium(t)
	const state = `[modal.open, menu.matches(":popover-open"), box.scrollTop, document.querySelector("[name=description]").content]`
	openLayout(st, p, "list")
	p.Eval(`box.scrollTop = 100; modal.showModal(); menu.showPopover()`, nil)
	p.Type("#q", "x")
	awaitHeading(p, "listx")
	fixture.WantJS(t, p, state, "true,true,100,x")
	p.Click("#next")
	awaitHeading(p, "listnext")
	fixture.WantJS(t, p, state, "false,false,0,next")
}

func TestS29_HTMLAndBodyFollowTheServerAndKeepWhatScriptsSet(t *testing.T) {
	const state = `[document.documentElement, document.body].map(e => [...e.classList].sort().join(" ") + e.style.cssText + JSON.stringify(Object.entries(e.dataset).sort()))`
	for name, script := range map[string]string{
		"before the client": `<script src="/a/js.js"></script>`,
		"after the client":  `<script src="/a/js.js" defer></script>`,
	} {
		t.Run(name, func(t *testing.T) {
			st, p := newLayoutSite(t, func(name string, r *http.Request) *layout {
				if name == "dark" || r.FormValue("q") == "dark" {
					return &layout{htmlAttrs: `class="night" data-theme="dark"`, bodyAttrs: `class="page wide"`, body: script}
				}
				return &layout{htmlAttrs: `data-theme="light"`, bodyAttrs: `class="page narrow" data-side="left"`, body: script}
			}), fixture.InChromium(t)
			loaded := map[string]string{}
			for _, address := range []string{"dark", "light?q=dark", "light"} {
				openLayout(st, p, address)
				loaded[address] = p.String(state)
			}
			for _, address := range []string{"dark", "light", "light?q=dark", "light"} {
				followLink(p, address)
				awaitHeading(p, strings.Replace(address, "?q=", "", 1))
				fixture.WantJS(t, p, state, loaded[address])
			}
			p.Quiet()
		})
	}
}

func TestS29_PageAfterASubmitHasTheThemeThatTheSubmitChose(t *testing.T) {
	for _, script := range []string{"", `<script src="/a/js.js"></script>`} {
		var theme atomic.Value
		theme.Store("light")
		st, p := newLayoutSite(t, func(string, *http.Request) *layout {
			return &layout{htmlAttrs: fmt.Sprintf(`data-theme="%s"`, theme.Load()), body: script}
		}), fixture.InChromium(t)
		openLayout(st, p, "settings")
		theme.Store("dark")
		p.Eval(`dispatchEvent(new CustomEvent("lockstep:navigate", {detail: {url: "/p/home"}, cancelable: true}))`, nil)
		fixture.WaitJS(p, `[location.pathname, document.documentElement.dataset.theme]`, "/p/home,dark")
	}
}

func TestS29_BackResetsAFilterThatNamesItsForm(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		openLayout(newLayoutSite(t, func(_ string, r *http.Request) *layout {
			return &layout{body: `<form id="filter" data-ls-typing></form><input id="q" name="q" form="filter" value="` + r.FormValue("q") + `">`}
		}), p, "list")
		p.Type("#q", "cat")
		awaitHeading(p, "listcat")
		p.Eval(fixture.GoBack, nil)
		awaitHeading(p, "list")
		fixture.WantJS(t, p, `q.value`, "")
	})
}

// holdPages makes the answers to visits wait, after the server has rendered them, until the test calls deliver.
const holdPages = `{
	const text = Response.prototype.text
	Response.prototype.text = async function () {
		const html = await text.call(this)
		await new Promise(resolve => window.deliver = () => { window.deliver = null; resolve() })
		return html
	}
}`

func TestC2_SlowVisitShowsNoOlderHTML(t *testing.T) {
	place := func(value string) string {
		return `<div data-ls="row"><b>` + value + `</b><input id="draft" name="draft"></div>`
	}
	for address, draft := range map[string]string{"list?q=": "half", "other": ""} {
		var revision atomic.Int32
		revision.Store(1)
		st, p := newLayoutSite(t, func(string, *http.Request) *layout {
			r := fmt.Sprint(revision.Load())
			return &layout{body: fixture.Scope("A", r, place(r))}
		}), fixture.InChromium(t)
		openLayout(st, p, "list")
		fixture.Connected(p)
		p.Type("#draft", "half")
		p.Eval(holdPages+`; window.seen = new Set(); window.visits = 0
			addEventListener("lockstep:visit", () => visits++)
			new MutationObserver(() => seen.add(document.querySelector("b").textContent)).observe(document, {subtree: true, childList: true, characterData: true})`, nil)
		followLink(p, address)
		p.WaitFor(`window.deliver`)

		st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
			answer := fixture.OK(h, fixture.Fragment{K: "row", R: "5", H: place("5")})
			answer.R = "5"
			return []fixture.Frame{answer}
		})
		st.CloseAll(1012, "20")
		p.WaitText("b", "5")
		st.AnswerWith(func(fixture.Heard) []fixture.Frame { return nil })
		subscribes := st.Count("sub")
		p.Eval(`seen.clear(); deliver()`, nil)
		p.WaitFor(`visits === 1`)
		if h := st.AwaitSubs(subscribes + 1)[subscribes]; h.V != "" {
			t.Errorf("%s: the scope claims to show the version %s", address, h.V)
		}

		// The second answer is newer than the first, and still older than the page.
		revision.Store(3)
		followLink(p, address)
		p.WaitFor(`window.deliver`)
		p.Eval(`deliver()`, nil)
		p.WaitFor(`visits === 2`)
		fixture.WantJS(t, p, `[...seen, draft.value, `+fixture.ScopeStatuses+`]`, "5,"+draft+",connecting")
	}
}

// holdBar makes the half second before the bar of a visit last until the test calls slow.
const holdBar = `{
	const set = setTimeout, clear = clearTimeout, held = new Map()
	let last = 0
	window.setTimeout = (f, ms) => ms === 500 ? (held.set(--last, f), last) : set(f, ms)
	window.clearTimeout = id => held.delete(id) || clear(id)
	window.slow = () => { held.forEach(f => f()); held.clear() }
}`

const barHeight = `(document.querySelector("lockstep-progress")?.offsetHeight ?? "none")`

func TestS29_SlowVisitShowsABar(t *testing.T) {
	st, p := newLayoutSite(t, func(name string, _ *http.Request) *layout {
		if name == "off" {
			return &layout{head: `<link rel="stylesheet" href="/a/nobar.css">`}
		}
		return &layout{}
	}), fixture.InChromium(t)
	p.BeforeEveryPage(holdBar + holdPages)
	const isMoving = `document.getAnimations().length`
	openLayout(st, p, "home")
	followLink(p, "slow")
	p.WaitFor(`window.deliver`)
	fixture.WantJS(t, p, barHeight, "none")
	fixture.WantJS(t, p, `[slow(), `+barHeight+`, `+isMoving+`]`, ",3,1")
	p.Do(fixture.Step(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}},
	}))
	fixture.WaitJS(p, `[`+barHeight+`, `+isMoving+`]`, "3,0")
	p.Eval(`deliver()`, nil)
	awaitHeading(p, "slow")
	fixture.WantJS(t, p, barHeight, "none")

	followLink(p, "quick")
	p.WaitFor(`window.deliver`)
	p.Eval(`deliver()`, nil)
	awaitHeading(p, "quick")
	fixture.WantJS(t, p, `[slow(), `+barHeight+`]`, ",none")
	p.Quiet()

	openLayout(st, p, "off")
	followLink(p, "?q=slow")
	fixture.WantJS(t, p, `[slow(), `+barHeight+`]`, ",0")
}

func TestS29_RenewalOfAListShowsNoBar(t *testing.T) {
	st, p := newListSite(t, nil), fixture.InChromium(t)
	openList(st, p)
	p.Eval(holdBar+holdPages, nil)
	p.Eval(`document.querySelector("tbody").dispatchEvent(new CustomEvent("lockstep:status", {detail: {status: "gone"}}))`, nil)
	p.WaitFor(`window.deliver`)
	fixture.WantJS(t, p, `[slow(), `+barHeight+`]`, ",none")
}

func TestS29_SubmitLearnsHowTheVisitToItsNextPageEnds(t *testing.T) {
	st, p := newLayoutSite(t, func(string, *http.Request) *layout { return &layout{} }), fixture.InChromium(t)
	st.Mux.HandleFunc("GET /p/file", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	openLayout(st, p, "home")
	p.Eval(`window.events = []
		addEventListener("lockstep-visit-start", () => events.push("start"))
		addEventListener("lockstep-visit-end", e => events.push(document.querySelector("h1").textContent + " " + e.detail.byBrowser))
		window.next = url => dispatchEvent(new CustomEvent("lockstep:navigate", {detail: {url}, cancelable: true}))`, nil)
	for _, c := range []struct{ js, want string }{
		{`next("/p/one")`, "start,one false"},
		{`next("/p/two"); document.body.appendChild(Object.assign(document.createElement("a"), {href: "three"})).click()`, "start,three false"},
		{`next("/p/four"); location.hash = "part"`, "start,three false"},
		{`next("/p/five"); location.assign("/p/file")`, "start,three true"},
		{`next("/p/file")`, "start,three true"},
	} {
		p.Eval(`events.length = 0; `+c.js, nil)
		fixture.WaitJS(p, `events`, c.want)
	}
}

func TestS29_ExpiredPageOfAListDoesNotCancelAVisit(t *testing.T) {
	st, p := newListSite(t, nil), fixture.InChromium(t)
	openList(st, p)
	p.Eval(`red.click()
		document.querySelector("tbody").dispatchEvent(new CustomEvent("lockstep:status", {detail: {status: "gone"}}))`, nil)
	p.WaitFor(`!document.querySelector("[data-ls-loading]")`)
	fixture.WantJS(t, p, `[window.marked, location.search, document.title]`, "true,?q=red,list red")
}

func TestS29_TypingIntoAFilterDoesNotCancelBack(t *testing.T) {
	for name, c := range map[string]struct{ from, text string }{
		"invalid text": {"home?q=1", "x"},
		"other path":   {"list", "1"},
	} {
		t.Run(name, func(t *testing.T) {
			st, p := newLayoutSite(t, func(string, *http.Request) *layout {
				return &layout{body: `<form data-ls-typing><input id="q" name="q" pattern="[0-9]*"></form>`}
			}), fixture.InChromium(t)
			openLayout(st, p, "home")
			followLink(p, c.from)
			awaitHeading(p, strings.Replace(c.from, "?q=", "", 1))
			p.Eval(`window.text = Response.prototype.text;`+holdPages+fixture.GoBack, nil)
			p.WaitFor(`window.deliver`)
			p.Eval(`Response.prototype.text = text`, nil)
			p.Type("#q", c.text)
			p.Eval(`deliver()`, nil)
			awaitHeading(p, "home")
			fixture.WantJS(t, p, `location.href`, st.URL+"/p/home")
		})
	}
}

func TestS29_SamePathChangesInPlaceIfAssetsDifferInEachDocument(t *testing.T) {
	var requests atomic.Int32
	st, p := newLayoutSite(t, func(name string, r *http.Request) *layout {
		head := `<link id="late" rel="stylesheet" href="/a/red.css" media="print">`
		if name == "token" {
			head += fmt.Sprintf(`<script>window.token = %d</script>`, requests.Add(1))
		}
		if r.FormValue("q") == "chart" {
			head += `<script>drawChart()</script>`
		}
		return &layout{head: head}
	}), fixture.InChromium(t)
	for name, script := range map[string]string{"token": ``, "media": `late.media = "all"`} {
		openLayout(st, p, name)
		p.Eval(script, nil)
		followLink(p, "?q=1")
		p.WaitText("h1", name+"1")
		fixture.WantJS(t, p, `!!window.marked`, "true")
		followLink(p, "?q=chart")
		p.WaitText("h1", name+"chart")
		fixture.WantJS(t, p, `!!window.marked`, "false")
	}
}

func TestS29_FilterChangesInPlaceIfItsResultsHaveOtherInlineScripts(t *testing.T) {
	st, p := newLayoutSite(t, func(_ string, r *http.Request) *layout {
		results := map[string]string{"": `<script>function select() {}</script>`, "chart": `<script src="/a/chart.js"></script>`}
		return &layout{body: `<form><button id="none" name="q" value="none">none</button><button id="chart" name="q" value="chart">chart</button></form>
			<form method="post"><input id="draft" name="draft"></form>` + results[r.FormValue("q")]}
	}), fixture.InChromium(t)
	openLayout(st, p, "list")
	p.Type("#draft", "half")
	p.Click("#none")
	p.WaitText("h1", "listnone")
	fixture.WantJS(t, p, `[window.marked, draft.value, document.activeElement.id]`, "true,half,none")
	p.Click("#chart")
	fixture.WaitJS(p, `[window.marked, document.body.className]`, ",chart")
}

func TestS29_FilterInADialogKeepsItOpen(t *testing.T) {
	st, p := newLayoutSite(t, func(string, *http.Request) *layout {
		return &layout{body: `<dialog id="modal"><form><input id="q" name="q"></form></dialog>`}
	}), fixture.InChromium(t)
	openLayout(st, p, "list")
	p.Eval(`modal.showModal()`, nil)
	p.Type("#q", "cat\r")
	awaitHeading(p, "listcat")
	fixture.WantJS(t, p, `[modal.open, document.activeElement.id]`, "true,q")
}

func TestS29_DownloadDoesNotCancelBack(t *testing.T) {
	st, p := newLayoutSite(t, func(string, *http.Request) *layout { return &layout{} }), fixture.InChromium(t)
	st.Mux.HandleFunc("GET /p/file", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	openLayout(st, p, "home")
	followLink(p, "other")
	awaitHeading(p, "other")
	p.Eval(`window.text = Response.prototype.text;`+holdPages+fixture.GoBack, nil)
	p.WaitFor(`window.deliver`)
	p.Eval(`Response.prototype.text = text`, nil)
	followLink(p, "file")
	p.Eval(`deliver()`, nil)
	awaitHeading(p, "home")
	fixture.WantJS(t, p, `location.pathname`, "/p/home")
}

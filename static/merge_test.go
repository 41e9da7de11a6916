package static_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/seedtest"
	"github.com/lockstep-go/lockstep/static"
)

// testdata/merge_cases.js has the cases, for the rules K1 to K4 and K6.
func TestK1_K2_K3_K4_K6_UpdatesKeepWhatScriptsDid(t *testing.T) {
	alwaysInEachBrowser(t, func(t *testing.T, p window) {
		openMergeCases(t, p, "merge_cases.js")
		var problems []string
		p.Eval(`cases.runCases()`, &problems)
		for _, problem := range problems {
			t.Error(problem)
		}
	})
}

func TestK1_MergeWorksWithEachKindOfUpdate(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		checkMergeOfListFrames(t, p)
		checkMergeOfNestedScopes(t, p)
		checkMergeOfVisitsAndPages(t, p)
		checkMergeOfStylesUnderPolicy(t, p)
		checkWholeWithoutMerge(t, p)
	})
}

// startWidgets makes a widget of each <b>, which adds an <i> behind it. The list "calls" receives each start and end.
const startWidgets = `window.calls = []; void Lockstep.watch("b", (b) => {
	const name = b.textContent
	b.after(Object.assign(document.createElement("i"), {textContent: "(" + name + ")"}))
	calls.push("+" + name)
	return () => calls.push("-" + name)
})`

// openWithWidgets opens a page with some HTML in a <main> that has data-ls-merge.
func openWithWidgets(t *testing.T, p window, html string) *stub {
	t.Helper()
	st := newStub(t, `<main data-ls-merge>`+html+`</main>`+fenceScope)
	p.Goto(st.url)
	connected(p)
	p.Eval(startWidgets, nil)
	return st
}

// wantWidgets checks the text of the <main>, and the starts and ends of widgets since the last check.
func wantWidgets(t *testing.T, p window, text, calls string) {
	t.Helper()
	wantJS(t, p, `document.querySelector("main").textContent`, text)
	wantJS(t, p, `calls.splice(0).sort().join(" ")`, calls)
}

func checkMergeOfListFrames(t *testing.T, p window) {
	item := func(key, text string) string { return li(key, "<b>"+key+"</b>"+text) }
	list := func(version string, items ...string) string {
		return `<ul data-ls="k" data-ls-list="` + version + `">` + strings.Join(items, "") + `</ul>`
	}
	st := openWithWidgets(t, p, scope("A", "1", list("1", item("a", "1"), item("b", "1"), item("c", "<u>1</u>"))))
	p.Eval(`document.querySelector("main").append(document.querySelector("u"))`, nil)
	st.patch("1", "2", []string{"c"}, change{K: "b", A: new(""), H: item("b", "2")}, change{K: "d", A: new("b"), H: item("d", "1")})
	st.fence(p)
	wantWidgets(t, p, "b(b)2d(d)1a(a)1", "+a +b +c +d -c")

	// The base has followed the frame, so the whole list can undo it.
	st.live("A", "3", "k", list("3", item("a", "1"), item("b", "1"), item("c", "1")))
	st.fence(p)
	wantWidgets(t, p, "a(a)1b(b)1c(c)1", "+c -d")

	p.Eval(`{
		const [a, b] = document.querySelectorAll("li")
		a.remove()
		b.before(document.createElement("div"))
		b.previousSibling.append(b)
	}`, nil)
	st.patch("3", "4", nil, change{K: "a", H: item("a", "4")}, change{K: "b", H: item("b", "4")})
	st.fence(p)
	wantJS(t, p, `document.querySelector("main").textContent`, "a(a)4b(b)4c(c)1")
	if n := st.count("sub"); n != 2 {
		t.Errorf("%d subscribes, want 2: the page could apply every change", n)
	}
	p.Quiet()
}

func checkMergeOfNestedScopes(t *testing.T, p window) {
	inner := func(revision string) string { return `<p data-ls="c"><b>c</b>` + revision + `</p>` }
	outer := func(text, revision string) string {
		return `<div data-ls="p"><b>p</b>` + text + scope("B", revision, inner(revision)) + `</div>`
	}
	st := openWithWidgets(t, p, scope("A", "1", outer("1", "1")))
	st.live("B", "3", "c", inner("3"))
	st.live("A", "2", "p", outer("2", "2")) // has an older child than the page
	st.fence(p)
	wantWidgets(t, p, "p(p)2c(c)3", "+c +p")
	connected(p)
	st.live("B", "4", "c", inner("4"))
	st.fence(p)
	wantWidgets(t, p, "p(p)2c(c)4", "")
	st.live("A", "3", "p", outer("3", "5"))
	st.fence(p)
	wantWidgets(t, p, "p(p)3c(c)5", "")
	connected(p)
	st.live("A", "4", "p", `<div data-ls="p"><b>p</b>4</div>`)
	st.fence(p)
	wantWidgets(t, p, "p(p)4", "-c")
	p.Quiet()
}

func checkMergeOfVisitsAndPages(t *testing.T, p window) {
	st := newStub(t, "")
	st.mux.HandleFunc("GET /list/{name}", func(w http.ResponseWriter, r *http.Request) {
		name, q := r.PathValue("name"), r.FormValue("q")
		rows := `<li id="first"><b>` + name + `</b>` + q + `</li><li><a rel="next" href="?page=2"></a></li>`
		if r.FormValue("page") == "2" {
			rows = `<li ` + attributes("A", "1") + ` data-ls="k"><b>more</b>1</li>`
		}
		w.Header().Set("Content-Security-Policy", policy)
		_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en"><head><title>%s%s</title><script type="module" src="/lockstep/static/%s/lockstep.js"></script>
			</head><body data-ls-visit="/list" data-ls-merge><a id="blue" href="?q=blue">blue</a>
			<a id="other" href="/list/other?page=2">other</a><main><ul data-ls-more>%s</ul></main>%s</body></html>`,
			name, q, static.Digest(), rows, fenceScope)
	})
	const hasMore = `document.querySelector("[data-ls=k]")?.dataset.lsStatus === "connected"`
	p.Goto(st.url + "/list/one")
	p.WaitFor(hasMore)
	p.Eval(startWidgets, nil)
	st.live("A", "2", "k", `<li data-ls="k"><b>more</b>2</li>`)
	st.fence(p)
	wantWidgets(t, p, "one(one)more(more)2", "+more +one")

	// A visit to the same path keeps the first row and drops the added page, which then loads again.
	p.Click("#blue")
	p.WaitFor(`document.title === "oneblue" && ` + hasMore)
	wantWidgets(t, p, "one(one)bluemore(more)1", "+more -more")

	p.Click("#other")
	p.WaitFor(`document.title === "other" && ` + hasMore)
	wantWidgets(t, p, "more(more)1", "+more -more -one")
	st.live("A", "3", "k", `<li data-ls="k"><b>more</b>3</li>`)
	p.WaitText("main", "more(more)3")

	p.Eval(goBack, nil)
	p.WaitFor(`document.title === "oneblue" && ` + hasMore)
	wantWidgets(t, p, "one(one)bluemore(more)1", "+more +one -more")
	p.Quiet()
}

// checkMergeOfStylesUnderPolicy uses a Content-Security-Policy that forbids style attributes, under which scripts can still set styles.
func checkMergeOfStylesUnderPolicy(t *testing.T, p window) {
	st := openWithWidgets(t, p, scope("A", "1", `<p data-ls="k" class="a">1</p>`))
	p.Eval(`document.querySelector("p").style.display = "none"`, nil)
	st.live("A", "2", "k", `<p data-ls="k" class="b">2</p>`)
	st.fence(p)
	wantJS(t, p, `[...document.querySelectorAll("p")].map((p) => [p.textContent, p.className, getComputedStyle(p).display])`, "2,b,none")
	p.Quiet()
}

func checkWholeWithoutMerge(t *testing.T, p window) {
	html := func(beside, inside string) string {
		return `<main data-ls="k">` + beside + `<div data-ls-whole><b>` + inside + `</b></div></main>`
	}
	st := newStub(t, scope("A", "1", html("1", "a"))+fenceScope)
	p.Goto(st.url)
	connected(p)
	p.Eval(startWidgets, nil)
	st.live("A", "2", "k", html("2", "a"))
	st.fence(p)
	wantWidgets(t, p, "2a(a)", "+a")
	st.live("A", "3", "k", html("3", "b"))
	st.fence(p)
	wantWidgets(t, p, "3b(b)", "+b -a")
	st.live("A", "4", "k", html("4", "b"))
	st.fence(p)
	wantWidgets(t, p, "4b(b)", "")
	p.Quiet()
}

func TestK1_PendingChangesWorkWithTheMerge(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		// The document becomes interactive before the client starts.
		p.BeforeEveryPage(`document.addEventListener("readystatechange", () => document.body.toggleAttribute("data-ls-merge", true), {once: true})`)
		k := newKanbanWindow(t, p)
		k.show("1")
		k.do(`$("#o1").title = $("#m1").title = "mine"; net.requests.close(); move("m1", "b", {refuse: 1})`)
		k.commit(`{do: "add", title: "late"}`, "late")
		k.want(`columns()`, "o1 | m2 o2 m1 | m3 o3")
		k.do(`openNetwork()`)
		k.WaitFor(`events[0] && columns() === "m1 o1 late | m2 o2 | m3 o3"`)

		k.do(`move("m2", "a")`)
		k.WaitFor(`events[1] && columns() === "m1 o1 late m2 | o2 | m3 o3"`)
		k.want(`$$("[title=mine]").map((card) => card.id)`, "m1,o1")
		k.do(`for (const card of $$("[title=mine]")) card.removeAttribute("title")`)
		k.rest(2)

		// An element that a pending change has removed returns with its widget, although another one has started since.
		k.do(`window.widgets = new Set()
			Lockstep.watch("li", (card) => { widgets.add(card); return () => widgets.delete(card) })
			net.requests.close()
			submit($("#move form"), {card: "m3", column: "a", refuse: 1}, {meanwhile: () => $("#m3").remove()})`)
		k.commit(`{do: "add", title: "later"}`, "later")
		k.WaitFor(`columns().includes("later")`)
		k.rest(1)
		k.want(`widgets.has($("#m3"))`, "true")

		seed := seedtest.Seed(t)
		k.show(fmt.Sprint("storm", seed))
		k.do(fmt.Sprintf(`window.state = storm(%d, 60)`, seed))
		for !k.Bool(`state.isOver`) {
			k.WaitFor(`state.isOver || state.progress > 20 + ` + k.String(`state.progress`))
		}
		k.rest(0)
		k.want(`state.problem`, "")
		k.want(`sessionStorage.errors ?? ""`, "")
	})
}

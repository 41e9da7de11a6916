package updates_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// testdata/merge_cases.js has the cases, for the rules K1 to K4 and K6.
func TestK1_K2_K3_K4_K6_UpdatesKeepWhatScriptsDid(t *testing.T) {
	fixture.AlwaysInEachBrowser(t, func(t *testing.T, p fixture.Window) {
		openMergeCases(t, p, "merge_cases.js")
		var problems []string
		p.Eval(`cases.runCases()`, &problems)
		for _, problem := range problems {
			t.Error(problem)
		}
	})
}

func TestK1_MergeWorksWithEachKindOfUpdate(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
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
func openWithWidgets(t *testing.T, p fixture.Window, html string) *fixture.Stub {
	t.Helper()
	st := fixture.NewStub(t, `<main data-ls-merge>`+html+`</main>`+fixture.FenceScope)
	p.Goto(st.URL)
	fixture.Connected(p)
	p.Eval(startWidgets, nil)
	return st
}

// wantWidgets checks the text of the <main>, and the starts and ends of widgets since the last check.
func wantWidgets(t *testing.T, p fixture.Window, text, calls string) {
	t.Helper()
	fixture.WantJS(t, p, `document.querySelector("main").textContent`, text)
	fixture.WantJS(t, p, `calls.splice(0).sort().join(" ")`, calls)
}

func checkMergeOfListFrames(t *testing.T, p fixture.Window) {
	item := func(key, text string) string { return fixture.ListItem(key, "<b>"+key+"</b>"+text) }
	list := func(version string, items ...string) string {
		return `<ul data-ls="k" data-ls-list="` + version + `">` + strings.Join(items, "") + `</ul>`
	}
	st := openWithWidgets(t, p, fixture.Scope("A", "1", list("1", item("a", "1"), item("b", "1"), item("c", "<u>1</u>"))))
	p.Eval(`document.querySelector("main").append(document.querySelector("u"))`, nil)
	st.Patch("1", "2", []string{"c"}, fixture.Change{K: "b", A: new(""), H: item("b", "2")}, fixture.Change{K: "d", A: new("b"), H: item("d", "1")})
	st.Fence(p)
	wantWidgets(t, p, "b(b)2d(d)1a(a)1", "+a +b +c +d -c")

	// The base has followed the frame, so the whole list can undo it.
	st.Live("A", "3", "k", list("3", item("a", "1"), item("b", "1"), item("c", "1")))
	st.Fence(p)
	wantWidgets(t, p, "a(a)1b(b)1c(c)1", "+c -d")

	p.Eval(`{
		const [a, b] = document.querySelectorAll("li")
		a.remove()
		b.before(document.createElement("div"))
		b.previousSibling.append(b)
	}`, nil)
	st.Patch("3", "4", nil, fixture.Change{K: "a", H: item("a", "4")}, fixture.Change{K: "b", H: item("b", "4")})
	st.Fence(p)
	fixture.WantJS(t, p, `document.querySelector("main").textContent`, "a(a)4b(b)4c(c)1")
	if n := st.Count("sub"); n != 2 {
		t.Errorf("%d subscribes, want 2: the page could apply every change", n)
	}
	p.Quiet()
}

func checkMergeOfNestedScopes(t *testing.T, p fixture.Window) {
	inner := func(revision string) string { return `<p data-ls="c"><b>c</b>` + revision + `</p>` }
	outer := func(text, revision string) string {
		return `<div data-ls="p"><b>p</b>` + text + fixture.Scope("B", revision, inner(revision)) + `</div>`
	}
	st := openWithWidgets(t, p, fixture.Scope("A", "1", outer("1", "1")))
	st.Live("B", "3", "c", inner("3"))
	st.Live("A", "2", "p", outer("2", "2")) // has an older child than the page
	st.Fence(p)
	wantWidgets(t, p, "p(p)2c(c)3", "+c +p")
	fixture.Connected(p)
	st.Live("B", "4", "c", inner("4"))
	st.Fence(p)
	wantWidgets(t, p, "p(p)2c(c)4", "")
	st.Live("A", "3", "p", outer("3", "5"))
	st.Fence(p)
	wantWidgets(t, p, "p(p)3c(c)5", "")
	fixture.Connected(p)
	st.Live("A", "4", "p", `<div data-ls="p"><b>p</b>4</div>`)
	st.Fence(p)
	wantWidgets(t, p, "p(p)4", "-c")
	p.Quiet()
}

func checkMergeOfVisitsAndPages(t *testing.T, p fixture.Window) {
	st := fixture.NewStub(t, "")
	st.Mux.HandleFunc("GET /list/{name}", func(w http.ResponseWriter, r *http.Request) {
		name, q := r.PathValue("name"), r.FormValue("q")
		rows := `<li id="first"><b>` + name + `</b>` + q + `</li><li><a rel="next" href="?page=2"></a></li>`
		if r.FormValue("page") == "2" {
			rows = `<li ` + fixture.Attributes("A", "1") + ` data-ls="k"><b>more</b>1</li>`
		}
		w.Header().Set("Content-Security-Policy", fixture.Policy)
		_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en"><head><title>%s%s</title><script type="module" src="/lockstep/static/%s/lockstep.js"></script>
			</head><body data-ls-visit="/list" data-ls-merge><a id="blue" href="?q=blue">blue</a>
			<a id="other" href="/list/other?page=2">other</a><main><ul data-ls-more>%s</ul></main>%s</body></html>`,
			name, q, static.Digest(), rows, fixture.FenceScope)
	})
	const hasMore = `document.querySelector("[data-ls=k]")?.dataset.lsStatus === "connected"`
	p.Goto(st.URL + "/list/one")
	p.WaitFor(hasMore)
	p.Eval(startWidgets, nil)
	st.Live("A", "2", "k", `<li data-ls="k"><b>more</b>2</li>`)
	st.Fence(p)
	wantWidgets(t, p, "one(one)more(more)2", "+more +one")

	// A visit to the same path keeps the first row and drops the added page, which then loads again.
	p.Click("#blue")
	p.WaitFor(`document.title === "oneblue" && ` + hasMore)
	wantWidgets(t, p, "one(one)bluemore(more)1", "+more -more")

	p.Click("#other")
	p.WaitFor(`document.title === "other" && ` + hasMore)
	wantWidgets(t, p, "more(more)1", "+more -more -one")
	st.Live("A", "3", "k", `<li data-ls="k"><b>more</b>3</li>`)
	p.WaitText("main", "more(more)3")

	p.Eval(fixture.GoBack, nil)
	p.WaitFor(`document.title === "oneblue" && ` + hasMore)
	wantWidgets(t, p, "one(one)bluemore(more)1", "+more +one -more")
	p.Quiet()
}

// checkMergeOfStylesUnderPolicy uses a Content-Security-Policy that forbids style attributes, under which scripts can still set styles.
func checkMergeOfStylesUnderPolicy(t *testing.T, p fixture.Window) {
	st := openWithWidgets(t, p, fixture.Scope("A", "1", `<p data-ls="k" class="a">1</p>`))
	p.Eval(`document.querySelector("p").style.display = "none"`, nil)
	st.Live("A", "2", "k", `<p data-ls="k" class="b">2</p>`)
	st.Fence(p)
	fixture.WantJS(t, p, `[...document.querySelectorAll("p")].map((p) => [p.textContent, p.className, getComputedStyle(p).display])`, "2,b,none")
	p.Quiet()
}

func checkWholeWithoutMerge(t *testing.T, p fixture.Window) {
	html := func(beside, inside string) string {
		return `<main data-ls="k">` + beside + `<div data-ls-whole><b>` + inside + `</b></div></main>`
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", html("1", "a"))+fixture.FenceScope)
	p.Goto(st.URL)
	fixture.Connected(p)
	p.Eval(startWidgets, nil)
	st.Live("A", "2", "k", html("2", "a"))
	st.Fence(p)
	wantWidgets(t, p, "2a(a)", "+a")
	st.Live("A", "3", "k", html("3", "b"))
	st.Fence(p)
	wantWidgets(t, p, "3b(b)", "+b -a")
	st.Live("A", "4", "k", html("4", "b"))
	st.Fence(p)
	wantWidgets(t, p, "4b(b)", "")
	p.Quiet()
}

func TestK1_PendingChangesWorkWithTheMerge(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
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

package updates_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestK3_RebuiltComponentKeepsItsSubscription(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		whole := func(text string) string { return `<p data-ls="k" data-ls-whole><b>` + text + `</b></p>` }
		inner := func(text string) string { return `<p data-ls="c"><b>` + text + `</b></p>` }
		st := openWithWidgets(t, p, fixture.Scope("A", "1", whole("a"))+`<div data-ls-whole>`+fixture.Scope("B", "1", inner("x"))+`</div>`)
		subscribes := st.Count("sub")
		for i, texts := range [][2]string{{"b", "y"}, {"c", "z"}} {
			st.Live("A", fmt.Sprint(i+2), "k", whole(texts[0]))
			st.Live("B", fmt.Sprint(i+2), "c", inner(texts[1]))
			st.Fence(p)
		}
		st.Fence(p)
		wantWidgets(t, p, "c(c)z(z)", "+a +b +c +x +y +z -a -b -x -y")
		if n := st.Count("sub"); n != subscribes {
			t.Errorf("%d subscribes, want %d", n, subscribes)
		}
		p.Quiet()
	})
}

func TestK2_ComponentIsCurrentAfterAnotherLibraryHasMorphedIt(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		st := openWithWidgets(t, p, fixture.Scope("A", "1", `<p data-ls="k">old</p>`))
		st.Live("A", "2", "k", `<p data-ls="k">new</p>`)
		st.Fence(p)
		// This is what htmx and Turbo do when they morph older HTML into the page.
		p.Eval(`document.querySelector("p").firstChild.data = "old"
			document.querySelector("main > *").removeAttribute("data-ls-status")`, nil)
		fixture.Connected(p)
		st.Live("A", "2", "k", `<p data-ls="k">new</p>`)
		st.Fence(p)
		wantWidgets(t, p, "new", "")
		p.Quiet()
	})
}

func TestK1_VisitKeepsWidgetsInComponentsAndDropsAddedPages(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		st := fixture.NewStub(t, "")
		st.Mux.HandleFunc("GET /list", func(w http.ResponseWriter, r *http.Request) {
			rows := `<li><a rel="next" href="?page=2">more</a></li>`
			if r.FormValue("page") == "2" {
				rows = strings.Repeat(`<li>row</li>`, 2000)
			} else if r.FormValue("q") != "" {
				rows = `<li>found</li>`
			}
			_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en" data-ls-merge="false"><head><title>list</title><script type="module" src="/lockstep/static/%s/lockstep.js"></script>
				</head><body data-ls-visit data-ls-merge><a id="find" href="?q=1">find</a><main>%s<ul data-ls-more>%s</ul></main>%s</body></html>`,
				static.Digest(), fixture.Scope("A", "1", `<p data-ls="k"><b>a</b>1</p>`), rows, fixture.FenceScope)
		})
		p.Goto(st.URL + "/list")
		p.WaitFor(`document.querySelectorAll("li").length === 2000`)
		p.Eval(startWidgets, nil)
		p.Click("#find")
		p.WaitText("ul", "found")
		fixture.Connected(p)
		st.Live("A", "2", "k", `<p data-ls="k"><b>a</b>2</p>`)
		st.Fence(p)
		wantWidgets(t, p, "a(a)2found", "+a")
		p.Quiet()
	})
}

func TestK2_ComponentInAPortalGetsItsUpdates(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		inner := func(text string) string { return `<p data-ls="c">` + text + `</p>` }
		outer := func(revision, text string) string {
			return `<div data-ls="p">` + revision + fixture.Scope("B", revision, `<aside>`+inner(text)+`</aside>`) + `</div>`
		}
		st := openWithWidgets(t, p, fixture.Scope("A", "1", outer("1", "a")))
		p.Eval(`document.querySelector("main").append(document.querySelector("aside"))`, nil)
		st.Live("B", "3", "c", inner("c"))
		st.Fence(p)
		wantWidgets(t, p, "1c", "")

		st.Live("A", "2", "p", outer("2", "b")) // has an older child than the page
		st.Fence(p)
		wantWidgets(t, p, "2c", "")
		fixture.Connected(p)
		st.Live("B", "4", "c", inner("d"))
		st.Fence(p)
		wantWidgets(t, p, "2d", "")
		p.Quiet()
	})
}

func TestK1_WidgetsStayAfterDevHasShownAChangedTemplate(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		st := openWithWidgets(t, p, fixture.Scope("A", "1", `<p data-ls="k"><b>a</b>1</p>`))
		// These are the steps of cmd/lockstep/internal/dev/refresh.js.
		p.Eval(`import(document.querySelector("script[src$='/lockstep.js']").src).then(async (client) => {
			client.morph(document.body, client.parsePage(await (await fetch(location.href)).text()).body)
			for (const scope of document.querySelectorAll("[data-ls-scope]")) scope.removeAttribute("data-ls-status")
			client.announce(document.body, "update", {target: ""})
		})`, nil)
		fixture.Connected(p)
		st.Live("A", "2", "k", `<p data-ls="k"><b>a</b>2</p>`)
		st.Fence(p)
		wantWidgets(t, p, "a(a)2", "+a")
		p.Quiet()
	})
}

func TestK1_NodeOfAScriptStaysInAMergeThatWasTurnedOnLater(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		st := fixture.NewStub(t, "")
		page := func(attribute, body string) http.HandlerFunc {
			return func(w http.ResponseWriter, _ *http.Request) {
				_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en" data-ls-merge="false"><head><title>page</title><script type="module" src="/lockstep/static/%s/lockstep.js"></script>
					</head><body data-ls-visit="/" %s>%s</body></html>`, static.Digest(), attribute, body)
			}
		}
		st.Mux.HandleFunc("GET /plain", page("", `<a id="next" href="/merged">next</a>`))
		st.Mux.HandleFunc("GET /merged", page("data-ls-merge", fixture.Scope("A", "1", `<p id="note" data-ls="k"><b>a</b></p>`)+fixture.FenceScope))
		p.Goto(st.URL + "/plain")
		p.Eval(`window.isVisit = true`, nil)
		p.Click("#next")
		p.WaitText("#note", "a")
		fixture.Connected(p)
		p.Eval(`note.append(Object.assign(document.createElement("i"), {textContent: "mine"}))`, nil)
		p.Eval(`note.querySelector("b").remove()`, nil)
		st.Live("A", "2", "k", `<p id="note" data-ls="k"><b>b</b></p>`)
		st.Fence(p)
		fixture.WantJS(t, p, `[isVisit, ...[...note.children].map((child) => child.textContent).sort()]`, "true,b,mine")
	})
}

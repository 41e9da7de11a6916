package visits_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// newBoardSite serves /boards/NAME, which visits cover, and /boardsx/NAME, which they do not. The instance of a board's scope is its
// name. Some names stand for a page that differs in one respect. /boards/flash/NAME sets a flash message and redirects to a board.
func newBoardSite(t *testing.T) *fixture.Stub {
	st := fixture.NewStub(t, "")
	st.Mux.HandleFunc("GET /app/{file}", func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".js") {
			w.Header().Set("Content-Type", "text/javascript")
			return
		}
		w.Header().Set("Content-Type", "text/css")
		_, _ = fmt.Fprint(w, `nav { position: fixed; top: 0; right: 0 } section { height: 300vh }`)
	})
	st.Mux.HandleFunc("GET /boards/flash/{name}", func(w http.ResponseWriter, r *http.Request) {
		http.SetCookie(w, &http.Cookie{Name: "flash", Value: "Saved", Path: "/", HttpOnly: true})
		http.Redirect(w, r, "/boards/"+r.PathValue("name"), http.StatusSeeOther)
	})
	st.Mux.HandleFunc("GET /boards/{name}", writeBoard)
	st.Mux.HandleFunc("GET /boardsx/{name}", writeBoard)
	return st
}

func writeBoard(w http.ResponseWriter, r *http.Request) {
	name, flash := r.PathValue("name"), ""
	if c, err := r.Cookie("flash"); err == nil && r.Header.Get("Lockstep-Background") == "1" {
		w.Header().Set("Lockstep-Flash", "1")
	} else if err == nil {
		flash = "<p>" + c.Value + "</p>"
		http.SetCookie(w, &http.Cookie{Name: "flash", Path: "/", MaxAge: -1})
	}
	only := func(board, text, otherwise string) string {
		if name == board {
			return text
		}
		return otherwise
	}
	w.Header().Set("Content-Security-Policy", fixture.Exact)
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Type", "text/html")
	if name == "missing" {
		w.WriteHeader(http.StatusNotFound)
	}
	head := only("script", `<script src="/app/more.js"></script>`, "") + only("language", `<meta name="lockstep-language" content="de">`, "") +
		only("unstyled", "", `<link rel="stylesheet" href="../app/app.css">`)
	_, _ = fmt.Fprintf(w, `<!doctype html><html lang="%[1]s" data-ls-merge="false"><head><title>board %[2]s</title><meta name="description" content="%[2]s">%[3]s
		<script type="module" src="/lockstep/static/%[4]s/lockstep.js" data-ls-user="%[5]s"></script></head>
		<body data-ls-visit="/boards /other/" class="%[2]s"><nav><a id="two" href="2">two</a> <a id="end" href="3#last">end</a>
		<form action="found"><input id="q" name="q"></form></nav><div role="status" data-ls-flash>%[6]s</div><h1>%[2]s%[7]s</h1>%[8]s
		<form method="post"><input id="draft" name="draft" %[9]s><input id="secret" type="password"></form>
		<form method="post" action="/act" data-ls-form="%[2]s" data-ls-record="%[2]s."><button id="send">send</button></form>
		<details id="more"><summary>more</summary></details><dialog id="modal"><a id="inner" href="4">four</a></dialog>
		<section></section><section id="last"></section></body></html>`,
		only("lang", "de", "en"), name, head, static.Digest(), only("user", "bob", "ada"), flash, r.FormValue("q"),
		only("plain", "", fixture.Scope(name, "1", `<b data-ls="b">1</b>`)), only("focus", "autofocus", ""))
}

// load waits for the new document. In Firefox, Goto can return while a page with visits is still there.
func load(p fixture.Window, url string) {
	p.Eval(`window.isOld = true`, nil)
	p.Goto(url)
	p.WaitFor(`!window.isOld && document.readyState === "complete"`)
}

// openBoard opens a board and marks the document, so that tests notice if the browser loads another one.
func openBoard(st *fixture.Stub, p fixture.Window, name string) {
	load(p, st.URL+"/boards/"+name)
	fixture.Connected(p)
	p.Eval(`window.marked = true`, nil)
}

// awaitBoard waits until the marked document shows a board.
func awaitBoard(p fixture.Window, name string) {
	p.WaitFor(fmt.Sprintf(`window.marked && [location.pathname.slice(8), document.title.slice(6), document.body.className,
		document.querySelector("[name=description]").content].every(s => s === %q)`, name))
}

// followLink clicks a link that the page does not have.
func followLink(p fixture.Window, href string) {
	p.Eval(fmt.Sprintf(`document.body.appendChild(Object.assign(document.createElement("a"), {href: %q})).click()`, href), nil)
}

func TestS29_LinkToAnotherPathChangesThePageAsALoadWould(t *testing.T) {
	fixture.AlwaysInEachBrowser(t, func(t *testing.T, p fixture.Window) {
		st := newBoardSite(t)
		openBoard(st, p, "1")
		p.Type("#secret", "word")
		p.Type("#draft", "half")
		p.Eval(`more.open = true`, nil)
		p.WaitFor(`(scrollTo(0, 500), history.state?.lockstep.y === 500)`) // Firefox scrolls to the caret a frame after typing
		p.Click("#two")
		awaitBoard(p, "2")
		st.AwaitSubscribed("2@1")
		const state = `[draft.value, secret.value, more.open, Math.round(scrollY), document.activeElement.localName]`
		if got := p.String(state); got != ",,false,0,body" {
			t.Errorf("on the other page: %s", got)
		}
		p.WaitText("[aria-live]", "board 2")
		p.Keys("\t")
		p.WaitFor(`document.activeElement.closest("nav")`)

		p.Eval(fixture.GoBack, nil)
		awaitBoard(p, "1")
		p.WaitFor(`String(` + state + `) === "half,,false,500,body"`)
		st.AwaitSubscribed("1@1")

		p.Click("#end")
		awaitBoard(p, "3")
		const atFragment = `location.hash === "#last" && Math.abs(last.getBoundingClientRect().top) < 2`
		p.WaitFor(atFragment + ` && last.matches(":target")`)
		p.Eval(fixture.GoBack, nil)
		awaitBoard(p, "1")
		p.Eval(goForward, nil)
		awaitBoard(p, "3")
		p.WaitFor(atFragment)
		if got := st.Sockets(); got != 1 {
			t.Errorf("%d sockets, want 1", got)
		}

		p.Eval(`void setTimeout(() => location.reload())`, nil)
		p.WaitFor(`!window.marked && history.state?.lockstep && ` + atFragment)
		p.Eval(fixture.GoBack, nil)
		p.WaitFor(`document.title === "board 1" && Math.round(scrollY) === 500`)
		p.Quiet()
	})
}

func TestS29_FormsNextAndRedirectsAreVisits(t *testing.T) {
	st, p := newBoardSite(t), chromiumtest.Open(t).Visitor(t)
	openBoard(st, p, "1")
	p.Eval(`document.head.append(document.createElement("script"))`, nil) // as an extension of the browser does
	p.Type("#q", "cat\r")
	awaitBoard(p, "found")
	p.WaitText("h1", "foundcat")

	p.Eval(`modal.showModal()`, nil)
	p.Click("#inner")
	awaitBoard(p, "4")
	p.Click("#two") // a modal dialog would prevent it
	awaitBoard(p, "2")

	navigate := func(url string) (isVisit bool) {
		return !p.Bool(fmt.Sprintf(`document.dispatchEvent(new CustomEvent("lockstep:navigate", {detail: {url: new URL(%q, location).href}, bubbles: true, cancelable: true}))`, url))
	}
	for _, url := range []string{"/boardsx/1", "/", "//other.invalid/boards/1"} {
		if navigate(url) {
			t.Errorf("%s is a visit", url)
		}
	}
	p.Eval(`document.querySelector("h1").append(" is old")`, nil)
	navigate("#last") // the open page is fetched too
	p.WaitFor(`document.querySelector("h1").textContent === "2" && location.hash === "#last"`)
	navigate("/boards/focus")
	awaitBoard(p, "focus")
	p.WaitFor(`document.activeElement === draft`)

	followLink(p, "/boards/flash/5")
	awaitBoard(p, "5")
	p.WaitText("[data-ls-flash]", "Saved")
	p.Eval(fixture.GoBack, nil)
	awaitBoard(p, "focus")
	p.Eval(goForward, nil)
	awaitBoard(p, "5")
	if got := p.String(`document.querySelector("[data-ls-flash]").textContent + document.cookie`); got != "" {
		t.Errorf("the flash message is shown again: %s", got)
	}
	if got := st.Sockets(); got != 1 {
		t.Errorf("%d sockets, want 1", got)
	}
	p.Quiet()
}

func TestS29_BrowserLoadsAPageThatDoesNotFitAndShowsItsFlash(t *testing.T) {
	st, p := newBoardSite(t), chromiumtest.Open(t).Visitor(t)
	for _, name := range []string{"script", "unstyled", "user", "lang", "language", "missing"} {
		openBoard(st, p, "1")
		followLink(p, "/boards/flash/"+name)
		p.WaitFor(fmt.Sprintf(`!window.marked && document.title === "board %s"`, name))
		p.WaitText("[data-ls-flash]", "Saved")
	}
}

func TestS29_BrowserGetsAnswersThatAreNoPages(t *testing.T) {
	st, p := newBoardSite(t), chromiumtest.Open(t).Visitor(t)
	var loads atomic.Int32
	st.Mux.HandleFunc("GET /other/file", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Sec-Fetch-Mode") == "navigate" {
			loads.Add(1)
			w.WriteHeader(http.StatusNoContent) // like a download, it leaves the page as it is
			return
		}
		w.Header().Set("Content-Disposition", "attachment")
		writeBoard(w, r)
	})
	st.Mux.HandleFunc("GET /other/text", func(w http.ResponseWriter, r *http.Request) { _, _ = fmt.Fprint(w, "text") })
	openBoard(st, p, "1")
	followLink(p, "/other/file")
	st.Await("the browser's request", func() bool { return loads.Load() == 1 })
	awaitBoard(p, "1")
	p.WaitFor(`!document.querySelector("[data-ls-loading]")`)
	followLink(p, "/other/text")
	p.WaitText("body", "text")
}

func TestS29_SocketOutlastsAPageWithoutScopes(t *testing.T) {
	st, p := newBoardSite(t), chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`const set = setTimeout
		window.setTimeout = (f, ms) => ms === 30000 ? 0 : set(f, ms === 1000 ? 1 : ms) // other pages close their socket after a second`)
	openBoard(st, p, "1")
	followLink(p, "plain")
	awaitBoard(p, "plain")
	st.AwaitSubscribed("")
	p.Eval(`new Promise(resolve => setTimeout(resolve, 20))`, nil)
	p.Click("#two")
	st.AwaitSubscribed("2@1")
	if got := st.Sockets(); got != 1 {
		t.Errorf("%d sockets, want 1", got)
	}
}

func TestS29_SubmitsFollowNextAndOutlastAVisit(t *testing.T) {
	st, p := newBoardSite(t), chromiumtest.Open(t).Visitor(t)
	answers := make(chan string, 2) // a status of 422 if it has an error
	st.Mux.HandleFunc("POST /act", func(w http.ResponseWriter, r *http.Request) {
		_ = r.ParseForm() // the context ends with the connection only after the body is read
		select {
		case answer := <-answers:
			w.Header().Set("Content-Type", "application/json")
			if strings.Contains(answer, "error") {
				w.WriteHeader(http.StatusUnprocessableEntity)
			}
			_, _ = fmt.Fprint(w, answer)
		case <-r.Context().Done():
		}
	})
	openBoard(st, p, "1")
	answers <- `{"next": "/boards/flash/5"}`
	p.Click("#send")
	awaitBoard(p, "5")
	p.WaitText("[data-ls-flash]", "Saved")

	p.Click("#send")
	p.Click("#two")
	awaitBoard(p, "2")
	answers <- `{"error": {"code": "full", "message": "The board is full."}}`
	p.WaitText("[data-ls-flash]", "The board is full.")
}

func TestS29_FetchesInTheBackgroundLeaveTheFlash(t *testing.T) {
	var consuming atomic.Int32
	st := newListSite(t, func(w http.ResponseWriter, r *http.Request) bool {
		w.Header().Set("Lockstep-Flash", "1")
		if r.Header.Get("Lockstep-Background") != "1" {
			consuming.Add(1)
		}
		return false
	})
	p := chromiumtest.Open(t).Visitor(t)
	openList(st, p)
	p.Eval(`document.documentElement.appendChild(document.createElement("div")).dataset.lsFlash = ""`, nil)
	p.Type("#q", "red")
	awaitSearch(p, "red")
	p.Eval(`document.querySelector("[rel=next]").click()`, nil)
	p.WaitFor(listRows + ` === "Name red-0 red-1 more"`)
	var refused atomic.Int32
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if h.Token == "total@1" && refused.Add(1) == 1 {
			return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: "stale"}}
		}
		return []fixture.Frame{fixture.OK(h)}
	})
	st.CloseAll(1012, "20")
	st.Await("the subscribe with the token of a fresh copy", func() bool { return refused.Load() > 1 })
	if got := consuming.Load(); got != 1 {
		t.Errorf("%d requests would consume a flash message, want only the load", got)
	}
}

package visits_test

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// listPages is the length of the list of newListSite. Each page has one row, which is 2.5 windows high.
const listPages = 8

// newListSite serves /list?q=WORD&page=N under the strictest policy. The instance of a page is WORD-N. If intercept is not nil, it sees
// each request for the list first, and reports whether it has answered.
func newListSite(t *testing.T, intercept func(http.ResponseWriter, *http.Request) bool) *fixture.Stub {
	st := fixture.NewStub(t, `<a id="list" href="/list">list</a>`)
	st.Mux.HandleFunc("GET /list.css", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/css")
		fmt.Fprint(w, `header { position: fixed; top: 0; right: 0 } [data-ls] td { height: 250vh }`)
	})
	st.Mux.HandleFunc("GET /list", func(w http.ResponseWriter, r *http.Request) {
		if intercept != nil && intercept(w, r) {
			return
		}
		q := r.FormValue("q")
		page, _ := strconv.Atoi(r.FormValue("page"))
		name := fmt.Sprintf("%s-%d", q, page)
		parts := strings.Replace(listPage(name, name), "<tbody", "<tbody "+fixture.Attributes(name, "1"), 1)
		if page+1 < listPages {
			parts += fmt.Sprintf(`<tbody><tr><td><a rel="next" href="?q=%s&page=%d">more</a></td></tr></tbody>`, q, page+1)
		}
		w.Header().Set("Content-Security-Policy", fixture.Exact)
		w.Header().Set("Cache-Control", "no-store")
		fmt.Fprintf(w, `<!doctype html><html lang="en" data-ls-merge="false"><head><title>list %[1]s</title><link rel="stylesheet" href="/list.css">
			<script type="module" src="/lockstep/static/%[2]s/lockstep.js"></script></head><body data-ls-visit><header>
			<a id="red" href="?q=red">red</a> <a id="away" href="/frame">away</a> %[3]s
			<form data-ls-typing><input id="q" name="q" value="%[1]s"></form><form method="post"><input id="draft"></form></header>
			<table data-ls-more><thead><tr><th>Name</th></tr></thead>%[4]s</table></body></html>`,
			q, static.Digest(), fixture.Scope("total", "1", `<b data-ls="total">1</b>`), parts)
	})
	return st
}

func listPage(name, text string) string {
	return fmt.Sprintf(`<tbody data-ls="k%s"><tr><td><a href="/frame">%s</a></td></tr></tbody>`, name, text)
}

// awaitList waits until the list handles visits, and marks the document, so that tests notice if the browser loads another one.
func awaitList(p fixture.Window) {
	p.WaitFor(`document.querySelector("table")`)
	fixture.Connected(p)
	p.Eval(`window.marked = true`, nil)
}

func openList(st *fixture.Stub, p fixture.Window) {
	p.Goto(st.URL + "/list")
	awaitList(p)
}

// awaitSearch waits until address, title, field and list of the marked document are those of a word.
func awaitSearch(p fixture.Window, word string) {
	p.WaitText("tbody", word+"-0")
	p.WaitFor(fmt.Sprintf(`window.marked && [new URL(location).searchParams.get("q") ?? "", q.value, document.title.slice(5)].every(s => s === %q)`, word))
}

const goForward = `void setTimeout(() => history.forward())`

func TestLinkToAnotherQueryChangesThePageInPlace(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		st := newListSite(t, nil)
		openList(st, p)
		p.Type("#draft", "half")
		p.Click("#red")
		awaitSearch(p, "red")
		st.AwaitSubscribed("red-0@1 total@1")
		p.Eval(fixture.GoBack, nil)
		awaitSearch(p, "")
		st.AwaitSubscribed("-0@1 total@1")
		p.Eval(goForward, nil)
		awaitSearch(p, "red")
		if got := p.String("draft.value"); got != "half" {
			t.Errorf("the half-written field has %q", got)
		}
		p.Quiet()
	})
}

func TestScopeIsCurrentAfterAVisitBringsOlderHTML(t *testing.T) {
	st, p := newListSite(t, nil), chromiumtest.Open(t).Visitor(t)
	openList(st, p)
	const newest = `<b data-ls="total">5</b>`
	st.Live("total", "5", "total", newest)
	p.WaitText("b", "5")
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "total", R: "5", H: newest})}
	})
	p.Click("#red")
	awaitSearch(p, "red")
	p.WaitText("b", "5")
	p.Quiet()
}

func TestVisitEndsTheNoticeAboutRefusedScopes(t *testing.T) {
	st, p := newListSite(t, nil), chromiumtest.Open(t).Visitor(t)
	openList(st, p)
	h := st.AwaitSubs(1)[0]
	st.Send(fixture.Frame{T: "no", N: h.N, S: h.S, Reason: "denied"})
	p.WaitFor(`document.querySelector(".ls-notice p")`)
	p.Click("#red")
	awaitSearch(p, "red")
	fixture.Connected(p)
	p.WaitFor(`!document.querySelector(".ls-notice p")`)
}

func TestSlowSearchShowsTheLastResultAndIsOneHistoryEntry(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		const word = "abcdefghijklmnopqrst"
		var isStuck, isAbandoned atomic.Bool
		st := newListSite(t, func(_ http.ResponseWriter, r *http.Request) bool {
			if q := r.FormValue("q"); q == word[:10] {
				isStuck.Store(true)
				<-r.Context().Done()
				isAbandoned.Store(true)
			} else if q != "" {
				time.Sleep(500 * time.Millisecond)
			}
			return false
		})
		p.Goto(st.URL)
		p.Click("#list")
		awaitList(p)
		p.Type("#q", word[:5])
		awaitSearch(p, word[:5])
		p.Keys(word[5:10])
		st.Await("the request that gets no answer", isStuck.Load)
		p.Keys(word[10:])
		awaitSearch(p, word)
		st.Await("the end of the older request", isAbandoned.Load)
		p.Eval(fixture.GoBack, nil)
		awaitSearch(p, "")
		p.Eval(fixture.GoBack, nil)
		p.WaitFor(`location.pathname === "/"`)
		p.Quiet()
	})
}

func TestSearchFollowsTextThatIsBeingComposedAndOutlastsAnOutage(t *testing.T) {
	var failed atomic.Bool
	st := newListSite(t, func(w http.ResponseWriter, r *http.Request) bool {
		fails := r.FormValue("q") != "" && !failed.Swap(true)
		if fails {
			w.WriteHeader(http.StatusBadGateway)
		}
		return fails
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(fixture.Impatient)
	openList(st, p)
	p.Click("#q")
	for _, text := range []string{"re", "red"} {
		p.Do(fixture.Step(input.ImeSetComposition, input.ImeSetCompositionParams{Text: text, SelectionStart: 2, SelectionEnd: 2}))
		awaitSearch(p, text)
	}
}

func TestBrowserShowsAnswersThatAreNotThePage(t *testing.T) {
	p := chromiumtest.Open(t).Visitor(t)
	for text, answer := range map[string]http.HandlerFunc{
		"broken": func(w http.ResponseWriter, r *http.Request) { http.Error(w, "broken", http.StatusInternalServerError) },
		"frame":  func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, "/frame", http.StatusSeeOther) },
		"other":  func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, "<!doctype html><p>other") },
	} {
		openList(newListSite(t, func(w http.ResponseWriter, r *http.Request) bool {
			if r.FormValue("q") == "" {
				return false
			}
			answer(w, r)
			return true
		}), p)
		p.Click("#red")
		p.WaitText("body", text)
	}
}

func TestOnlyPlainClicksOnLinksToTheOwnPathAreVisits(t *testing.T) {
	st, p := newListSite(t, nil), chromiumtest.Open(t).Visitor(t)
	openList(st, p)
	p.Eval(`addEventListener("click", e => { window.isVisit = e.defaultPrevented; e.preventDefault() })`, nil)
	for settings, want := range map[string]bool{
		`{href: "?q=a"}`: true, `{href: "/frame?q=a"}`: false, `{href: "//example.com/list"}`: false, `{href: "#"}`: false,
		`{href: "?q=a", target: "_self"}`: false, `{href: "?q=a", download: "a"}`: false, `{href: "?q=a", ctrlKey: true}`: false,
	} {
		got := p.Bool(`(settings => {
			const link = document.body.appendChild(Object.assign(document.createElement("a"), settings))
			link.dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true, ...settings}))
			return isVisit
		})(` + settings + `)`)
		if got != want {
			t.Errorf("%s is a visit: %v", settings, got)
		}
	}
}

package visits_test

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// listRows is an expression for the texts of all rows of the list.
const listRows = `[...document.querySelectorAll("tr")].map(r => r.textContent).join(" ")`

// scrollToEnd scrolls until the list is complete and its history entry has the position, which it returns.
func scrollToEnd(p fixture.Window) (y string) {
	p.WaitFor(`(scrollTo(0, 1e9), !document.querySelector("[rel=next]") && history.state?.lockstep.y === scrollY)`)
	return p.String("scrollY")
}

func awaitEnd(p fixture.Window, y string) {
	p.WaitFor(fmt.Sprintf(`%s === "Name -0 -1 -2 -3 -4 -5 -6 -7" && Math.abs(scrollY - %s) < 2`, listRows, y))
}

func TestDistantPagesUnsubscribeAndAreCurrentWhenTheyReturn(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		st := newListSite(t, nil)
		openList(st, p)
		if got := p.String(listRows); got != "Name -0 more" {
			t.Errorf("before scrolling: %s", got)
		}
		awaitEnd(p, scrollToEnd(p))
		st.AwaitSubscribed("-6@1 -7@1 total@1")
		p.WaitFor(`document.querySelector("tbody:last-child").dataset.lsStatus === "connected"`)
		st.Live("-7", "2", "k-7", listPage("-7", "live"))
		p.WaitText("tbody:last-child", "live")
		st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
			return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k-0", R: "2", H: listPage("-0", "current")})}
		})
		p.Eval(`scrollTo(0, 0)`, nil)
		p.WaitText("tbody", "current")
		st.AwaitSubscribed("-0@1 -1@1 total@1")
		p.Quiet()
	})
}

func TestBackAndReloadRestorePagesAndScrollPosition(t *testing.T) {
	fixture.AlwaysInEachBrowser(t, func(t *testing.T, p fixture.Window) {
		st := newListSite(t, nil)
		openList(st, p)
		y := scrollToEnd(p)

		p.Click("#red")
		p.WaitFor(listRows + ` === "Name red-0 more" && scrollY < 20`)
		st.AwaitSubscribed("red-0@1 total@1")
		p.Eval(fixture.GoBack, nil)
		awaitEnd(p, y)

		p.Eval(`void setTimeout(() => location.reload())`, nil)
		p.WaitFor(`!window.marked`)
		awaitEnd(p, y)

		p.Click("#away")
		p.WaitText("body", "frame")
		p.Eval(fixture.GoBack, nil)
		awaitEnd(p, y)
		st.AwaitSubscribed("-6@1 -7@1 total@1")
	})
}

func TestNextPageIsRetriedAndReceivesTheFocusOfItsLink(t *testing.T) {
	var requests atomic.Int32
	st := newListSite(t, func(w http.ResponseWriter, r *http.Request) bool {
		fails := r.FormValue("page") == "1" && requests.Add(1) <= 2
		if fails {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		return fails
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(fixture.Impatient)
	openList(st, p)
	p.Eval(`document.querySelector("[rel=next]").focus()`, nil)
	p.WaitFor(listRows + ` === "Name -0 -1 more" && document.activeElement.textContent === "-1"`)
}

func TestLatePageOfAnotherFilterIsNotAdded(t *testing.T) {
	st, p := newListSite(t, nil), chromiumtest.Open(t).Visitor(t)
	openList(st, p)
	p.Eval(`const text = Response.prototype.text
		Response.prototype.text = async function () {
			const html = await text.call(this)
			if (this.url.endsWith("q=&page=1")) await new Promise(resolve => window.deliver = resolve)
			return html
		}
		document.querySelector("[rel=next]").click()`, nil)
	p.WaitFor(`window.deliver`)
	p.Click("#red")
	awaitSearch(p, "red")
	p.Eval(`deliver()`, nil)
	p.Eval(`document.querySelector("[rel=next]").click()`, nil)
	p.WaitFor(listRows + ` === "Name red-0 red-1 more"`)
	p.Quiet()
}

func TestL6_PageOfAnotherUserIsNotAdded(t *testing.T) {
	st, p := newListSite(t, func(w http.ResponseWriter, r *http.Request) bool {
		if r.FormValue("page") == "" {
			return false
		}
		_, _ = fmt.Fprint(w, `<!doctype html><html lang="en" data-ls-merge="false"><script data-ls-user="bob"></script><table data-ls-more>`+listPage("bob", "bob")+`</table>`)
		return true
	}), fixture.InChromium(t)
	openList(st, p)
	p.Eval(`document.querySelector("[rel=next]").click()`, nil)
	p.WaitFor(`document.querySelector("[data-ls=kbob]")`)
	fixture.WantJS(t, p, `[window.marked, location.search]`, ",?q=&page=1")
}

func TestListIsLoadedAgainIfTheTokenOfALaterPageHasExpired(t *testing.T) {
	st, p := newListSite(t, nil), chromiumtest.Open(t).Visitor(t)
	openList(st, p)
	y := scrollToEnd(p)
	p.WaitFor(`(window.last = document.querySelector("tbody:last-child")).dataset.lsStatus === "connected"`)
	for _, h := range st.All("sub") {
		if h.Token == "-7@1" {
			st.Send(fixture.Frame{T: "no", N: h.N, S: h.S, Reason: "stale"})
		}
	}
	p.WaitFor(`!last.isConnected`)
	awaitEnd(p, y)
	p.WaitFor(`document.querySelector("tbody:last-child").dataset.lsStatus === "connected" && !document.querySelector(".ls-notice p")`)
	p.Quiet()
}

func TestPageWithoutListsIsNotSearchedForEachNewRow(t *testing.T) {
	st, p := fixture.NewStub(t, `<div id="rows"></div>`), fixture.InChromium(t)
	p.Goto(st.URL + "/")
	p.WaitFor(`document.readyState === "complete"`)
	p.Eval(`window.searches = 0
		const find = Element.prototype.querySelector
		Element.prototype.querySelector = function (selector) {
			searches += String(selector).includes("data-ls-more")
			return find.call(this, selector)
		}
		for (let i = 0; i < 1000; i++) rows.append(document.createElement("p"))`, nil)
	fixture.WantJS(t, p, `searches`, "0")
}

package visits_test

import (
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// watchHistory records when the page calls the history API, and makes it throw as Safari does while window.isRefusing is set. The pauses
// after typing and scrolling take no time, so that a test does in seconds what takes a fast user half a minute.
const watchHistory = `window.calls = []
	for (const name of ["pushState", "replaceState"]) {
		const real = history[name]
		history[name] = (...args) => {
			calls.push(performance.now())
			if (window.isRefusing) throw new DOMException("too many calls", "SecurityError")
			real.apply(history, args)
		}
	}
	const set = setTimeout
	window.setTimeout = (f, ms) => set(f, ms === 150 ? 0 : ms)
	window.visit = act => new Promise(resolve => { addEventListener("lockstep:visit", resolve, {once: true}); act() })
	window.search = word => visit(() => { q.focus(); q.value = word; q.dispatchEvent(new Event("input", {bubbles: true})) })`

// Safari throws after 100 calls in 30 seconds, and the application needs some of them.
func TestFastUserStaysBelowTheLimitOfTheHistory(t *testing.T) {
	fixture.InWebKit(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage(watchHistory)
		openList(newListSite(t, nil), p)
		for range 5 {
			p.Eval(`(async () => {
				for (let i = 1; i <= 5; i++) {
					await search("typed" + i)
					await new Promise(resolve => { addEventListener("scroll", () => setTimeout(resolve, 1), {once: true}); scrollBy(0, 10) })
					if (i > 3) await visit(() => red.click())
				}
			})()`, nil)
		}
		p.Eval(`search("last").then(() => scrollTo(0, 123))`, nil)
		awaitSearch(p, "last")
		p.WaitFor(`history.state?.lockstep?.y === 123`)
		var most int
		p.Eval(`Math.max(...calls.map(from => calls.filter(at => at >= from && at < from + 30000).length))`, &most)
		if most > 50 {
			t.Errorf("%d calls of the history API in 30 seconds, want at most 50", most)
		}
		p.Quiet()
	})
}

func TestVisitsOutlastAHistoryThatThrows(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage(watchHistory)
		openList(newListSite(t, nil), p)
		p.Eval(`window.isRefusing = true`, nil)
		p.Click("#red")
		p.WaitText("tbody", "red-0")
		p.Type("#q", "dish")
		p.WaitText("tbody", "reddish-0")
		p.Eval(`window.isRefusing = false`, nil)
		awaitSearch(p, "reddish")
		p.Eval(fixture.GoBack, nil)
		awaitSearch(p, "")
		p.Quiet()
	})
}

func TestAddressThatWaitsIsWrittenBeforeLeavingAndNotAfterBack(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage(watchHistory)
		openList(newListSite(t, nil), p)
		p.Click("#red")
		awaitSearch(p, "red")
		p.Eval(`window.isRefusing = true; search("dropped")`, nil)
		p.Eval(fixture.GoBack, nil)
		awaitSearch(p, "")
		p.Eval(`window.isRefusing = false; scrollTo(0, 50)`, nil)
		p.WaitFor(`history.state?.lockstep?.y === 50 && location.search === ""`)

		p.Eval(`window.isRefusing = true; search("kept").then(() => void setTimeout(() => { window.isRefusing = false; away.click() }, 100))`, nil)
		p.WaitText("body", "frame")
		p.Eval(fixture.GoBack, nil)
		p.WaitText("tbody", "kept-0")
		p.WaitFor(`location.search === "?q=kept"`)
		p.Quiet()
	})
}

func TestDialogClosesAfterSaveWhileItsAddressWaits(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage(watchHistory)
		s := openModalSite(t, p, withVisits, byQuery, 20)
		p.Eval(`window.isRefusing = true`, nil)
		p.Click("#edit20")
		p.WaitFor(`!!document.querySelector(":modal #name:focus")`)
		p.Keys("quick\r")
		s.wantClosed()
	})
}

func TestTokensAreRenewedFromThePageThatIsShown(t *testing.T) {
	st, p := newListSite(t, nil), fixture.InChromium(t)
	p.BeforeEveryPage(watchHistory)
	openList(st, p)
	p.Eval(`window.isRefusing = true; search("red")`, nil)
	st.AwaitSubscribed("red-0@1 total@1")
	var asked atomic.Int32
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if h.Token == "red-0@1" && asked.Add(1) == 1 {
			return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: "stale"}}
		}
		return []fixture.Frame{fixture.OK(h)}
	})
	p.Eval(`window.statuses = []; addEventListener("lockstep:status", (e) => statuses.push(e.detail.status), true)`, nil)
	st.CloseAll(1012, "20")
	st.Await("the subscribe with the token of a fresh copy", func() bool { return asked.Load() > 1 })
	fixture.WantJS(t, p, `String(statuses.includes("gone"))`, "false")
}

func TestRelativeAddressesBelongToThePageThatIsShown(t *testing.T) {
	st, p := newBoardSite(t), fixture.InChromium(t)
	st.Mux.HandleFunc("GET /other/{name}", writeBoard)
	openBoard(st, p, "1")
	followLink(p, "/other/2")
	p.WaitText("h1", "2")
	p.Eval(`window.text = Response.prototype.text;`+holdPages+fixture.GoBack, nil)
	p.WaitFor(`window.deliver`)
	p.Eval(`Response.prototype.text = text`, nil)
	followLink(p, "?q=b")
	p.WaitFor(`location.search === "?q=b"`)
	fixture.WantJS(t, p, `location.pathname`, "/other/2")
}

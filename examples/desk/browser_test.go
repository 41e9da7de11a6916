package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

func TestMain(m *testing.M) { os.Exit(chromiumtest.Main(m)) }

// window signs in with a new browser and opens a page.
func (d testDesk) window(name, path string) *chromiumtest.Page {
	p := chromiumtest.Open(d.t).Visitor(d.t)
	p.Viewport(1280, 800)
	p.Goto(d.URL("/"))
	p.Click("[value=" + name + "]")
	p.WaitText("h1", "My tickets")
	p.Goto(d.URL(path))
	awaitClient(p)
	return p
}

// awaitClient waits until the page is live.
func awaitClient(p *chromiumtest.Page) {
	p.WaitFor(`[...document.querySelectorAll("html, [data-ls-scope]")].every(e => e.dataset.lsStatus === "connected")`)
}

func TestTwoAgentsWorkOnATicketInTheirBrowsers(t *testing.T) {
	d := startDesk(t, sqliteFile(t), 20)
	d.exec(`UPDATE tickets SET subject = 'Printer on fire', status = 'open' WHERE id = 7`)
	ada, ben := d.window("Ada", "/"), d.window("Ben", "/tickets/7")
	checkAccessibility(t, ada)
	ada.Type("[name=sort]", "o")
	ada.WaitText("td", "1")
	ada.Type("[name=q]", "printer")
	ada.WaitFor(`location.search === "?q=printer&status=&sort=oldest"`)
	ada.WaitText("[role=status]", "1 found")
	ada.Click("td a")

	ben.WaitText(".viewers", "Ada is here")
	awaitClient(ada)
	ada.Type("textarea", "Help is on its way.")
	ben.WaitText(".viewers", "Ada is typing …")
	ada.Click(".answer button")
	ben.WaitText(".ours p", "Help is on its way.")
	ada.WaitText("[data-ls-flash]", "Reply sent.")
	checkAccessibility(t, ben)
	ben.Click("[formaction$=close]")
	ada.WaitText(".badge", "closed")
	ben.WaitText(".badge", "closed")
	ben.Quiet()
	ada.Quiet()
	d.exec(`DELETE FROM tickets WHERE id = 7`)
	ada.WaitFor(`document.querySelector(".if-gone").checkVisibility()`)
}

// checkAccessibility runs axe-core in both color schemes, if "make client" has installed it.
func checkAccessibility(t *testing.T, p *chromiumtest.Page) {
	t.Helper()
	axe, err := os.ReadFile("../../static/node_modules/axe-core/axe.min.js")
	if err != nil {
		t.Log("accessibility is not checked:", err)
		return
	}
	p.Eval(string(axe)+";void 0", nil)
	for _, scheme := range []string{"dark", "light"} {
		p.SetScheme(scheme)
		var found []string
		p.Eval(`axe.run(document, {preload: false}).then(r => r.violations.map(v => v.help + ": " + v.nodes[0].html))`, &found)
		if len(found) > 0 {
			t.Errorf("%s: %q", scheme, found)
		}
	}
}

// On a phone, pages are much higher than the style sheet estimates.
func TestReloadShowsTheSameTicketsOnAPhone(t *testing.T) {
	p := startDesk(t, sqliteFile(t), 350).window("Ada", "/")
	p.Viewport(360, 640)
	const ticket = `document.querySelector("[href='/tickets/60']")`
	const isAtItsPlace = `Math.abs(` + ticket + `?.getBoundingClientRect().top - 300) < 2`
	p.WaitFor(`(scrollBy(0, 2000), ` + ticket + `)`)
	p.WaitFor(`(scrollBy(0, ` + ticket + `.getBoundingClientRect().top - 300), history.state?.lockstep.y === scrollY && ` + isAtItsPlace + `)`)
	p.Eval(`window.old = true; void setTimeout(() => location.reload())`, nil)
	p.WaitFor(`!window.old && ` + isAtItsPlace)
	p.Quiet()
}

func TestListHasNoGapsOrDoublesAfterScrollingWhileRowsChange(t *testing.T) {
	tickets := 500
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		tickets = 10_000
	}
	d := startDesk(t, sqliteFile(t), tickets)
	p := d.window("Ada", "/?sort=priority")
	stop := d.changeAtRandom(tickets)
	defer stop()

	p.Eval(scrollToEnd, nil)
	for n := 2; p.Bool(hasMore); n++ {
		p.WaitFor(fmt.Sprintf(`document.querySelector("table").tBodies.length > %d || !%s`, n, hasMore))
	}
	stop()
	var frames []float64
	p.Eval(`frameTimes`, &frames)
	slices.Sort(frames)
	t.Logf("%d frames: median %.0f ms, p95 %.0f ms, longest %.0f ms", len(frames), frames[len(frames)/2], frames[len(frames)*95/100], slices.Max(frames))

	// Each page becomes current when the user returns to it. The last change marks all rows, so the test can see when that is.
	d.exec(`UPDATE tickets SET subject = 'At rest'`)
	var pages int
	p.Eval(`(window.pages = document.querySelectorAll("tbody")).length`, &pages)
	for i := pages - 1; i >= 0; i-- {
		p.WaitFor(fmt.Sprintf(`(page => {
			page.scrollIntoView()
			return page.dataset.lsStatus === "connected" && [...page.rows].every(row => row.cells[1].textContent === "At rest")
		})(pages[%d])`, i))
	}
	var got []string
	p.Eval(`[...document.querySelectorAll("td:first-child")].map(cell => cell.textContent)`, &got)
	if want := d.column(`SELECT id FROM tickets ORDER BY priority DESC, id DESC`); !slices.Equal(got, want) {
		t.Errorf("the list has the tickets %v, want %v", got, want)
	}
	p.Quiet()
}

const hasMore = `document.querySelector("table").lastElementChild.querySelector("[rel=next]")`

// scrollToEnd starts to scroll by half a window in each frame. The promise frameTimes has the duration of each frame.
const scrollToEnd = `void (window.frameTimes = (async () => {
	const times = []
	while (` + hasMore + `) {
		const start = performance.now()
		scrollBy(0, innerHeight / 2)
		await new Promise(requestAnimationFrame)
		times.push(performance.now() - start)
	}
	return times
})())`

// changeAtRandom inserts, deletes and moves 100 tickets a second until stop is called.
func (d testDesk) changeAtRandom(tickets int) (stop func()) {
	ctx, cancel := context.WithCancel(d.t.Context())
	random := rand.New(rand.NewPCG(seedtest.Seed(d.t), 0))
	var wg sync.WaitGroup
	wg.Go(func() {
		free := tickets + 1 // an id that no ticket has, so that new tickets appear anywhere in the list
		for tick := time.Tick(30 * time.Millisecond); ctx.Err() == nil; <-tick {
			next := 1 + random.IntN(tickets)
			_, err := d.db.Exec(`DELETE FROM tickets WHERE id = $1;
				INSERT OR IGNORE INTO tickets (id, subject, customer, priority) VALUES ($2, 'New', 'Zoe', $3);
				UPDATE tickets SET priority = 1 + priority % 3 WHERE id = $4`, next, free, 1+random.IntN(3), 1+random.IntN(tickets))
			free = next
			if err != nil {
				d.t.Error(err)
				return
			}
		}
	})
	return func() { cancel(); wg.Wait() }
}

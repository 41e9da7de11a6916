package webtest_test

import (
	"net/http/httptest"
	"os"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

func TestMain(m *testing.M) { os.Exit(chromiumtest.Main(m)) }

// C3: in a real browser, pages end like a new GET after the same schedules as in TestC3_KeptSchedules.
func TestC3_KeptSchedulesInChromium(t *testing.T) {
	seedtest.Slow(t)
	browser := chromiumtest.Open(t)
	for name, s := range keptSchedules(t) {
		t.Run(name, func(t *testing.T) {
			app := newBoardApp(t, actors.InsecureAllowAll())
			w := &windows{}
			for i, polls := range s.polls() {
				x := &proxy{site: app.site, user: userOf(i), team: teamOf(i), polls: polls}
				server := httptest.NewServer(x)
				t.Cleanup(func() { x.cut(); server.Close() })
				page := browser.Visitor(t)
				page.BeforeEveryPage(recordData)
				page.Goto(server.URL)
				page.WaitFor(isConnected)
				w.pages, w.proxies = append(w.pages, page), append(w.proxies, x)
			}
			if err := s.play(app, w, func() {}); err != nil {
				t.Fatal(err)
			}
			w.compare(t)
		})
	}
}

const (
	isConnected = `document.documentElement.dataset.lsStatus === "connected" && !document.querySelector("[data-ls-scope]:not([data-ls-status=connected])")`

	// recordData records the values of lockstep:data events by target.
	recordData = `
		window.received = {};
		document.addEventListener("lockstep:data", ({ target, detail }) => received[target.dataset.ls] = JSON.stringify(detail.value));`

	// difference is "" if all targets, and the last value that scripts received of each, equal those of a new GET.
	difference = `(async () => {
		const fresh = new DOMParser().parseFromString(await (await fetch(location.href, { cache: "no-store" })).text(), "text/html");
		const ignored = ["data-ls-scope", "data-ls-instance", "data-ls-revision", "data-ls-version", "data-ls-status", "data-ls-list"];
		const targets = (page) => [...page.querySelectorAll("[data-ls]")].map((target) => {
			const copy = target.cloneNode(true);
			for (const part of [copy, ...copy.querySelectorAll("*")]) for (const name of ignored) part.removeAttribute(name);
			return copy.outerHTML;
		});
		const [got, want] = [targets(document), targets(fresh)];
		const i = want.findIndex((html, i) => html !== got[i]);
		for (const { dataset, content } of fresh.querySelectorAll("[data-ls-data]"))
			if (received[dataset.ls] !== JSON.stringify(JSON.parse(content.textContent)))
				return "its scripts have received " + received[dataset.ls] + ", and a new GET has " + content.textContent;
		return got.length === want.length && i < 0 ? "" : "it shows " + got[i] + ", and a new GET has " + want[i] + "; " + got.length + " targets, want " + want.length;
	})()`
)

// windows has pages in Chromium, each behind a proxy of its own.
type windows struct {
	pages   []*chromiumtest.Page
	proxies []*proxy
}

func (w *windows) cut(i int)        { w.proxies[i].cut() }
func (w *windows) freeze(i int)     { w.proxies[i].freeze() }
func (w *windows) thaw(i int)       { w.proxies[i].thaw() }
func (w *windows) drop(i, n int)    { w.proxies[i].drop(n) }
func (w *windows) repeat(i, n int)  { w.proxies[i].repeat(n) }
func (w *windows) reorder(i, n int) { w.proxies[i].reorder(n) }

func (w *windows) reload(i int) {
	w.pages[i].Eval(`window.isOld = true; void setTimeout(() => location.reload())`, nil)
	w.pages[i].WaitFor(`!window.isOld`)
	w.pages[i].WaitFor(isConnected)
}

// compare ends all faults, and waits until every page equals a new GET.
func (w *windows) compare(t *testing.T) {
	for i, x := range w.proxies {
		x.thaw()
		x.reorder(0)
		if x.isLossy() {
			x.cut()
		}
		p := w.pages[i]
		var text string
		for end := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
			if p.Eval(difference, &text); text == "" && p.Bool(isConnected) {
				break
			}
			if time.Now().After(end) {
				t.Errorf("page %d: %s", i, text)
				break
			}
		}
		p.Quiet()
	}
}

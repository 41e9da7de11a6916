package webtest_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http/httptest"
	"strconv"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// S1, S6, S8: the client in a browser keeps the rules of TestS6_RandomSubmitsHappenOnceAndInOrder, after the kept schedules and after
// seeded ones. LOCKSTEP_TEST_ROUNDS sets the number of those.
func TestS6_SubmitsInChromium(t *testing.T) {
	browser := chromiumtest.Open(t)
	discardLogs(t)
	all := map[string]schedule{}
	for name, text := range keptSubmits {
		all[name] = parseSchedule(text)
	}
	for seed := range seedtest.Rounds(t, 2, 20) {
		all[fmt.Sprint("seed ", seed)] = drawSubmits(rand.New(rand.NewPCG(seed, 0)))
	}
	for name, s := range all {
		t.Run(name, func(t *testing.T) {
			t.Parallel() // most of the time passes in delays
			net := newPostNetwork(t)
			counts := map[string]int{}
			if err := playSubmits(s, net, openBrowserTabs(t, browser, net), func() {}, counts); err != nil {
				t.Errorf("%v\nafter\n%v", err, s)
			}
			t.Log(counts)
		})
	}
}

// recordOutcomes defines what the visitor does, and logs it with the outcomes. The entry of an outcome is known from the promise of its
// submit, and otherwise from the text for the visitor.
const recordOutcomes = `
	window.log = [];
	window.running = 0;
	const reports = new WeakMap();
	for (const status of ["accepted", "refused", "unknown"]) addEventListener("lockstep:" + status, ({ target, detail }) => {
		const isRepeat = detail.code === "repeated";
		const flash = document.querySelector("[data-ls-flash] > :last-child")?.textContent;
		const text = (status === "accepted" && !isRepeat ? flash : detail.message) ?? "";
		const N = Number(/#(\d+)/.exec(text)?.[1] ?? 0);
		const Shown = [...target.querySelectorAll("[data-ls-outcome],[data-ls-error]")].map((element) => element.textContent).join("");
		log.push({ N, What: isRepeat ? "repeated" : status === "accepted" && !N ? "pending" : status, Shown });
		reports.set(detail, log.at(-1));
	});
	window.enter = ({ N, Form, Kind, Twice }) => {
		const form = document.getElementById(Form);
		for (const [name, value] of [["n", N], ["kind", Kind]]) {
			form.elements[name].value = value;
			form.elements[name].dispatchEvent(new Event("input", { bubbles: true }));
		}
		log.push({ N, What: "submit" });
		const knowsAll = !running && !log.some(({ What }) => What === "unknown");
		running++;
		Lockstep.submit(form).then((outcome) => ((reports.get(outcome).N = N), running--));
		if (Twice && knowsAll) Lockstep.submit(form);
	};
	window.again = (id) => {
		const button = document.querySelector("#" + id + " [data-ls-resend]");
		if (button) log.push({ What: "again" });
		button?.click();
		return !!button;
	};`

// browserTabs are pages in Chromium. They are opened when a schedule first uses them.
type browserTabs struct {
	open    func(tab int) (*chromiumtest.Page, *proxy)
	pages   [3]*chromiumtest.Page
	proxies [3]*proxy
}

func openBrowserTabs(t *testing.T, browser *chromiumtest.Browser, net *postNetwork) *browserTabs {
	return &browserTabs{open: func(tab int) (*chromiumtest.Page, *proxy) {
		x := &proxy{site: net.app.site, user: userOf(tab / 2)}
		server := httptest.NewServer(x)
		t.Cleanup(func() { x.cut(); server.Close() })
		page := browser.Visitor(t)
		page.BeforeEveryPage(recordOutcomes)
		page.Goto(server.URL + "/ledger?tab=" + pageIDs[tab])
		page.WaitFor(`window.Lockstep`)
		return page, x
	}}
}

func (b *browserTabs) submit(tab int, entries []entry) {
	if b.pages[tab] == nil {
		b.pages[tab], b.proxies[tab] = b.open(tab)
	}
	list, _ := json.Marshal(entries)
	b.pages[tab].Eval(string(list)+".forEach(enter)", nil)
}

func (b *browserTabs) again(tab int, form string) bool {
	return b.pages[tab] != nil && b.pages[tab].Bool("again("+strconv.Quote(form)+")")
}

func (b *browserTabs) cut(tab int) {
	if b.proxies[tab] != nil {
		b.proxies[tab].cut()
	}
}

func (b *browserTabs) finish() { b.waitFor(`!running && !document.querySelector("form[aria-busy]")`) }

// waitFor waits until an expression is true in each tab. A queue of disturbed submits can take longer than Page.WaitFor allows.
func (b *browserTabs) waitFor(js string) {
	for _, page := range b.pages {
		if page == nil {
			continue
		}
		for end := time.Now().Add(3 * time.Minute); !page.Bool(js) && time.Now().Before(end); {
			time.Sleep(100 * time.Millisecond)
		}
		page.WaitFor(js)
	}
}

func (b *browserTabs) reports(tab int) (log []report) {
	if page := b.pages[tab]; page != nil {
		page.Eval("log", &log)
	}
	return log
}

func (b *browserTabs) show(entries string) error {
	b.waitFor(`document.getElementById("entries").textContent === ` + strconv.Quote(entries))
	for _, page := range b.pages {
		if page != nil {
			page.Quiet()
		}
	}
	return nil
}

package updates_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// kanbanWindow shows boards of one server.
type kanbanWindow struct {
	fixture.Window
	t   *testing.T
	url string
}

func newKanbanWindow(t *testing.T, p fixture.Window) kanbanWindow {
	return kanbanWindow{p, t, serveKanban(t, p)}
}

// show loads a board.
func (k kanbanWindow) show(id string) {
	k.t.Helper()
	k.Eval(`document.querySelectorAll("[data-ls-outcome]").forEach(e => e.remove())`, nil) // leaving would ask first
	k.Goto(k.url + id)
	k.Eval(`void ready().then(() => window.isReady = true)`, nil)
	k.WaitFor(`window.isReady`)
}

// do runs statements without waiting for their promises.
func (k kanbanWindow) do(js string) { k.t.Helper(); k.Eval(`{`+js+`}; 0`, nil) }

func (k kanbanWindow) want(js, want string) {
	k.t.Helper()
	if got := k.String(js); got != want {
		k.t.Errorf("%s is %q, want %q", js, got, want)
	}
}

// commit commits as another user, and waits until the page has received an update with this text.
func (k kanbanWindow) commit(input, text string) {
	k.t.Helper()
	k.Eval(`net.received.length = 0, other(`+input+`)`, nil)
	k.WaitFor(fmt.Sprintf(`net.received.join().includes(%q)`, text))
}

// passRequest lets one submit reach the server.
func (k kanbanWindow) passRequest() {
	k.t.Helper()
	k.WaitFor(`!!net.requests.waiting[0]`)
	k.do(`net.requests.step()`)
}

// rest opens the network, waits for the outcomes, and compares the page with a fresh GET.
func (k kanbanWindow) rest(outcomes int) {
	k.t.Helper()
	k.do(`openNetwork()`)
	k.WaitFor(fmt.Sprint(`events.length >= `, outcomes))
	k.WaitFor(`difference().then(text => { if (text) throw new Error(text); return true })`)
	k.do(`events.length = 0`)
}

func TestS19_S21_S22_PendingChangesInEachBrowser(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		k := newKanbanWindow(t, p)
		k.show("1")

		// The button changes in the submit event, and keeps the focus. The first commit creates the actor.
		k.do(`net.requests.close(); net.frames.close()
			window.look = () => [$("#top .like").textContent, $("#again").textContent, !!$("[data-ls-pending]")]
			addEventListener("submit", () => window.atOnce = $("#top form").innerText.replace(/\s+/g, ""), {once: true})
			$("#top .like").focus()`)
		k.Keys(" ")
		k.WaitFor(`window.atOnce`)
		k.want(`[atOnce, document.activeElement.ariaPressed]`, "♥1down,true")
		k.do(`net.requests.open()`)
		k.WaitFor(`net.frames.waiting.length > 1`)
		k.want(`[$("#top form").ariaBusy, events.length]`, "true,0")
		k.do(`net.frames.open()`)
		k.WaitFor(`events[0]`)
		k.want(`[events, document.activeElement.className]`, "accepted: ♥ 1,1,false,like")
		k.rest(1)

		// A new card shows what was typed as text, and only once although its commit arrives before the answer.
		k.do(`net.answers.close(); net.received.length = 0; window.look = columns`)
		k.Type("#add [name=title]", "<i>&")
		k.Click("#add button")
		k.WaitFor(`net.received.join().includes("&lt;i&gt;")`)
		k.want(`[columns(), $$("li[data-ls-pending]").length]`, "m1 o1 <i>& | m2 o2 | m3 o3,1")
		k.rest(1)

		// A refusal takes back its own move only. Other users' changes wait in the two columns, and nowhere else.
		k.do(`net.requests.close(); $("#m1 button").focus(); move("m1", "b", {refuse: 1}); move("m2", "a")`)
		k.want(`[columns(), document.activeElement.closest("li").id]`, "o1 <i>& m2 | o2 m1 | m3 o3,m1")
		k.commit(`{do: "move", card: "o3", column: "a"}`, `id=\"o3\"`)
		k.commit(`{do: "add", title: "late"}`, "late")
		k.commit(`{do: "tick"}`, "<h2>1")
		k.WaitText("#ticks", "1")
		k.want(`columns()`, "o1 <i>& m2 | o2 m1 | m3")
		k.passRequest()
		k.WaitFor(`events[0]`)
		k.want(`events`, "refused: m1 o1 <i>& m2 | o2 | m3")
		k.do(`net.sent.length = 0; net.requests.open()`)
		k.WaitFor(`events[1]`)
		k.want(`[events[1], net.sent.some(text => text.includes('"sub"'))]`, "accepted: m1 o1 <i>& o3 late m2 | o2 | m3,false")
		k.rest(2)

		// Without a network, a hidden card returns with the focus, under a policy that forbids style attributes.
		k.do(`net.offline = true; net.requests.close(); $("#o2 button").focus()`)
		k.Keys(" ")
		k.WaitFor(`!cards("o2")[0]`)
		k.do(`net.requests.open()`)
		k.WaitFor(`events[0]`)
		k.want(`[events, document.activeElement.closest("li")?.id]`, "unknown: m1 o1 <i>& o3 late m2 | o2 | m3,o2")
		k.rest(1)
		k.do(`$$("[data-ls-outcome]").forEach(e => e.remove())`)
		k.want(`sessionStorage.errors ?? ""`, "")
	})
}

func TestS19_S21_S22_PendingChanges(t *testing.T) {
	p := chromiumtest.Open(t).Visitor(t)
	k := newKanbanWindow(t, p)
	boards := 0
	run := func(name string, test func()) { // the cases share a window, which reports its failures to t
		t.Log(name)
		boards++
		k.show(fmt.Sprint(boards))
		k.Eval(`other({do: "tick"})`, nil)
		k.WaitText("#ticks", "1")
		k.WaitText("#shelf h2", "1")
		k.do(`window.look = columns; move("o1", "a")`) // it changes nothing, and ends when the shelf's nested Object has subscribed again
		k.rest(1)
		test()
	}

	run("a form outside of any Object waits for the Objects that it changes", func() {
		k.do(`net.frames.close(); window.look = () => [$("#again").textContent, $("#outside form").innerText.replace(/\s+/g, " ")]`)
		k.Click("#outside button")
		k.WaitFor(`net.frames.waiting.length > 1`)
		k.want(`[look(), events.length]`, "0,like sending,0")
		k.do(`net.frames.open()`)
		k.WaitFor(`events[0]`)
		k.want(`events`, "accepted: 1,like idle")
		k.rest(1)
	})

	run("a commit that changes no HTML ends the wait", func() {
		k.do(`move("o1", "a")`)
		k.rest(1)
	})

	run("only the Pending of the pressed button is shown", func() {
		k.do(`net.requests.close()`)
		k.Click("#top .dislike")
		k.want(`$$("#top button").map(b => b.textContent)`, "♥ 0,going down")
		k.rest(1)
	})

	run("an accepted change outlasts the 10 s and a lost connection", func() {
		k.do(`net.frames.close(); net.sent.length = 0; move("m1", "c")`)
		k.WaitFor(`net.sent.join().includes("sync")`)
		k.do(`disconnect(); fire(10000)`)
		k.WaitFor(`events[0]`)
		k.want(`[events, $("#move form").ariaBusy]`, "accepted: o1 | m2 o2 | m3 o3 m1,")
		k.rest(1)
	})

	run("held updates are applied at their deadline, and the change stays", func() {
		k.do(`net.answers.close(); net.received.length = 0; move("m1", "b")`)
		k.WaitFor(`net.received.join().includes('id=\\"m1')`)
		k.commit(`{do: "add", title: "late"}`, "late")
		k.want(`columns()`, "o1 | m2 o2 m1 | m3 o3")
		k.do(`fire(9000)`)
		k.want(`columns()`, "o1 late | m2 o2 m1 | m3 o3")
		k.rest(1)
	})

	run("a moved card shows once if only its new column has the commit at the deadline", func() {
		k.do(`net.answers.close(); net.frames.close(); net.received.length = 0; move("m3", "b")`)
		k.WaitFor(`net.received.join().includes('id=\\"m3') || net.frames.step()`)
		k.do(`fire(9000)`)
		k.want(`columns()`, "m1 o1 | m2 o2 m3 | o3")
		k.rest(1)
	})

	run("an earlier move is not made again over the commit of a later one", func() {
		// The first move is late with its look at whether the page is current.
		k.do(`const set = setTimeout
			window.setTimeout = (f, ms) => ms === 10 && !window.late ? (window.late = f) : set(f, ms)
			net.received.length = 0; move("m1", "b")`)
		k.WaitFor(`!!window.late`)
		k.do(`net.sent.length = 0; move("m1", "c")`)
		k.WaitFor(`net.sent.some(text => text.includes("sync") && net.received.join().includes('"synced","n":' + JSON.parse(text).n))`)
		k.Eval(`new Promise(resolve => setTimeout(resolve, 20))`, nil) // after the next look of the second move
		k.do(`fire(9000)`)
		k.want(`columns()`, "o1 | m2 o2 | m3 o3 m1")
		k.do(`late()`)
		k.rest(2)
	})

	run("a stream of submits does not hold updates until it ends", func() {
		k.do(`net.requests.close(); move("m1", "b"); move("m1", "c")`)
		k.commit(`{do: "add", title: "late"}`, "late")
		k.do(`fire(5000)`)
		k.passRequest()
		k.WaitFor(`events[0]`)
		k.want(`events`, "accepted: o1 late | m2 o2 | m3 o3 m1")
		k.rest(2)
	})

	run("the time that updates have waited outlasts a reconnect", func() {
		k.do(`net.requests.close(); move("m1", "b"); move("m1", "c")`)
		k.commit(`{do: "add", title: "late"}`, "late")
		k.do(`fire(5000); net.received.length = 0; disconnect()`)
		k.WaitFor(`net.received.some(text => text.includes('"ok"') && text.includes("late"))`)
		k.passRequest()
		k.WaitFor(`events[0]`)
		k.want(`events`, "accepted: o1 late | m2 o2 | m3 o3 m1")
		k.rest(2)
	})

	run("an independent change ends by itself", func() {
		k.do(`net.requests.close(); $("#top .like").click(); move("m1", "b")`)
		k.passRequest()
		k.WaitFor(`events[0]`)
		k.want(`[events, $$("[data-ls-pending]").length, $("#top .like").textContent]`, "accepted: o1 | m2 o2 m1 | m3 o3,0,♥ 1")
		k.rest(2)
	})

	run("a change in a nested Object survives the update of its parent", func() {
		k.do(`net.requests.close()`)
		k.Click("#inner .like")
		k.commit(`{do: "tick"}`, "2")
		k.WaitText("#ticks", "2")
		k.want(`$("#inner .like").textContent`, "♥ 1")
		k.rest(1)
	})

	run("components and Objects that a refused change has removed are current afterwards", func() {
		k.do(`net.requests.close()
			const gone = [$("#b"), $("#inner")]
			submit($("#move form"), {refuse: 1}, {meanwhile: () => gone.forEach(e => e.remove())})`)
		k.Eval(`other({do: "like"}, location.pathname.split("/").pop() + "-inner")`, nil)
		k.commit(`{do: "move", card: "o3", column: "b"}`, `id=\"o3\"`)
		k.rest(1)
		k.want(`[columns(), $("#inner .like").textContent]`, "m1 o1 | m2 o2 o3 | m3,♥ 1")
	})

	run("a change ends after the press of a button in its component", func() {
		k.do(`net.frames.close(); net.received.length = 0; move("m1", "b")`)
		k.Press("#o1 b")
		k.do(`net.frames.open()`)
		k.WaitFor(`net.received.join().includes("synced")`)
		k.commit(`{do: "tick"}`, "2")
		k.want(`[columns(), events.length]`, "o1 | m2 o2 m1 | m3 o3,0")
		k.Release("#o1 b")
		k.rest(1)
	})

	run("what the user types meanwhile stays", func() {
		k.do(`net.requests.close()`)
		k.Type("#add [name=title]", "one")
		k.Keys("\r")
		k.Keys(" two")
		k.want(`cards("one").length`, "1")
		k.rest(1)
		k.want(`document.activeElement.value.endsWith("two")`, "true")
	})

	run("an update that a poll has brought outlasts the next poll", func() {
		k.do(`sessionStorage["lockstep:poll"] = Date.now() + 1e9`)
		k.show("polls")
		k.Eval(`sessionStorage.removeItem("lockstep:poll"), other({do: "tick"})`, nil)
		k.WaitText("#shelf h2", "1")
		k.do(`net.requests.close(); window.look = columns; move("m1", "b", {refuse: 1})`)
		k.commit(`{do: "add", title: "late"}`, "late")
		for range 2 { // the first answer can have all HTML, and the second has none
			k.do(`net.received.length = 0; document.dispatchEvent(new Event("visibilitychange"))`)
			k.WaitFor(`!!net.received[0]`)
		}
		k.rest(1)
		k.want(`[columns(), performance.getEntriesByType("resource").some(({ name }) => name.endsWith("/poll"))]`, "m1 o1 late | m2 o2 | m3 o3,true")
	})

	run("a page without Pending undoes a change without a network", func() {
		k.show("plain")
		k.do(`submit($("#move form"), {do: "tick"})`)
		k.rest(1)
		p.Offline(true)
		k.do(`net.requests.close(); window.look = () => $("#free").outerHTML
			window.edit = () => submit($("#move form"), {do: "tick"}, {meanwhile() {
				$("#free").firstChild.data = "busy"; $("#free").style.color = "red"; $("#free").append("!")
			}})
			edit()`)
		k.want(`look()`, `<p id="free" style="color: red;">busy!</p>`)
		k.do(`net.requests.open()`)
		k.WaitFor(`events[0]`)
		k.want(`events`, `unknown: <p id="free">free</p>`)
		p.Offline(false)
		k.rest(1)

		// Other components do not wait.
		k.do(`net.requests.close(); edit()`)
		k.Eval(`other({do: "tick"})`, nil)
		k.WaitText("#ticks", "2")
		k.want(`$("#free").textContent`, "busy!")
		k.rest(1)
	})
	k.want(`sessionStorage.errors ?? ""`, "")
}

// A seed decides the steps. The server's timing is real, so a failure may need several runs.
func TestS22_PageEqualsAFreshGETAfterAnyOrder(t *testing.T) {
	k := newKanbanWindow(t, chromiumtest.Open(t).Visitor(t))
	first, runs, steps := seedtest.Seed(t)+2, seedtest.Rounds(t, 2, 12), 150 // the second run of an ordinary test uses long polling
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		steps = 250
	}
	for seed := first; seed < first+runs; seed++ {
		k.show(fmt.Sprint(seed))
		if polls := seed%4 == 0; polls != k.Bool(`sessionStorage["lockstep:poll"]`) {
			k.do(fmt.Sprintf(`sessionStorage["lockstep:poll"] = %t ? Date.now() + 1e9 : ""`, polls))
			k.show(fmt.Sprint(seed))
		}
		t.Log("storm", seed)
		k.do(fmt.Sprintf(`window.state = storm(%d, %d)`, seed, steps))
		for !k.Bool(`state.isOver`) {
			k.WaitFor(`state.isOver || state.progress > 20 + ` + k.String(`state.progress`))
		}
		k.rest(0)
		if problem := k.String(`state.problem`); problem != "" {
			t.Fatalf("%s\n%s", problem, strings.ReplaceAll(k.String(`state.log`), ",", ", "))
		}
		t.Log(k.String(`JSON.stringify(state.counts)`))
	}
	k.want(`sessionStorage.errors ?? ""`, "")
}

package static_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// Revisions are compared as integers, also above 2^53.
func TestR04_OlderRevisionNeverReplacesNewer(t *testing.T) {
	st := newStub(t, scope("A", "1", `<b data-ls="k">one</b>`)+fenceScope)
	p := st.visit()
	for _, step := range []struct{ rev, text, want string }{
		{"3", "three", "three"},
		{"2", "two", "three"},
		{"9", "nine", "nine"},
		{"10", "ten", "ten"},
		{"9007199254740992", "even", "even"},
		{"9007199254740993", "odd", "odd"},
		{"9007199254740992", "even", "odd"},
	} {
		st.live("A", step.rev, "k", `<b data-ls="k">`+step.text+`</b>`)
		st.fence(p)
		if got := p.Text(`[data-ls="k"]`); got != step.want {
			t.Errorf("after revision %s: %q, want %q", step.rev, got, step.want)
		}
	}
	st.live("B", "9007199254740999", "k", `<b data-ls="k">foreign</b>`)
	st.fence(p)
	if got := p.Text(`[data-ls="k"]`); got != "odd" {
		t.Errorf("another instance's fragment was applied: %q", got)
	}
	p.Quiet()
}

func TestR04_AnswerIsAppliedWhateverThePageShows(t *testing.T) {
	st := newStub(t, scope("A", "50", `<b data-ls="k">fifty</b><b data-ls="other">o</b>`)+fenceScope)
	p := st.visit()
	sub := st.all("sub")[0]
	other := ok(sub, fragment{"k", "60", `<b data-ls="k">other</b>`})
	other.N = sub.N + 1000
	st.send(other)
	st.fence(p)
	if got := p.Text(`[data-ls="k"]`); got != "fifty" {
		t.Fatalf("an answer to another subscribe was applied: %q", got)
	}
	// The database lost revisions 8 to 50: the answer goes back, and the next commit counts from there.
	back := ok(sub, fragment{"k", "7", `<b data-ls="k">seven</b>`})
	back.R = "7"
	st.send(back)
	p.WaitText(`[data-ls="k"]`, "seven")
	st.live("A", "8", "k", `<b data-ls="k">eight</b>`)
	p.WaitText(`[data-ls="k"]`, "eight")
	st.live("A", "9", "other", `<b data-ls="other">nine</b>`)
	p.WaitText(`[data-ls="other"]`, "nine")
	// The actor was created again and starts at 1.
	again := ok(sub, fragment{"k", "1", `<b data-ls="k">reborn</b>`})
	again.I, again.R = "A2", "1"
	st.send(again)
	p.WaitText(`[data-ls="k"]`, "reborn")
	st.live("A2", "2", "other", `<b data-ls="other">two</b>`)
	p.WaitText(`[data-ls="other"]`, "two")
	p.Quiet()
}

// Updates wait while the user presses a button in their target.
func TestR04_OlderRevisionDoesNotReplaceAWaitingNewerOne(t *testing.T) {
	html := func(text string) string { return `<p data-ls="k"><button>press</button><u>` + text + `</u></p>` }
	st := newStub(t, scope("A", "1", html("1"))+fenceScope)
	p := st.visit()
	p.Press("button")
	st.live("A", "9", "k", html("9"))
	st.live("A", "7", "k", html("7"))
	st.fence(p)
	if got := p.Text("u"); got != "1" {
		t.Fatalf("changed to %s during a press", got)
	}
	p.Release("button")
	p.WaitText("u", "9")
	p.Quiet()
}

func TestR05_RepeatedUpdateDoesNotTouchThePage(t *testing.T) {
	st := newStub(t, `<div id="box">`+scope("A", "1", `<p data-ls="k"><input value="x"><b>one</b></p>`)+`</div>`+fenceScope)
	p := st.visit()
	html := `<p data-ls="k"><input value="x"><b>two</b></p>`
	st.live("A", "2", "k", html)
	p.WaitText("b", "two")
	p.Type("input", "y")
	watch(p, "#box")
	st.live("A", "2", "k", html)
	st.send(ok(st.all("sub")[0], fragment{"k", "2", html}))
	st.live("A", "3", "k", html) // a later revision with the same HTML
	st.fence(p)
	if got := changes(p); got != "" {
		t.Errorf("changes = %s", got)
	}
	if !p.Bool(`document.activeElement === document.querySelector("input") && document.activeElement.value === "xy"`) {
		t.Error("the field lost its focus or text")
	}
	p.Quiet()
}

func TestR09_SubscribesAreNumberedInOrder(t *testing.T) {
	st := newStub(t, scope("A", "1", `<b data-ls="k">one</b>`)+fenceScope)
	p := st.visit()
	p.Eval(`window.kept = document.querySelector("[data-ls-scope]")`, nil)
	for n := range 10 {
		p.Eval(`kept.remove()`, nil)
		st.await("an unsubscribe", func() bool { return st.count("unsub") == n+1 })
		p.Eval(`document.body.append(kept)`, nil)
		st.awaitSubs(n + 3)
	}
	connected(p)
	last := 0
	for _, h := range st.all("sub")[1:] {
		if h.N < last {
			t.Errorf("subscribe %d came after %d", h.N, last)
		}
		last = h.N
	}
	if subs := st.all("sub"); len(subs) != 12 || subs[11].N != 11 {
		t.Errorf("%d subscribes, the last one is number %d, want 12 and 11", len(subs), subs[len(subs)-1].N)
	}
	p.Quiet()
}

func TestR10_AllScopesOfAPageShareOneSocketAndOneSubscribe(t *testing.T) {
	a := func(id string) string {
		return `<div id="` + id + `">` + scope("A", "1", `<b data-ls="k">one</b>`) + `</div>`
	}
	st := newStub(t, a("a1")+a("a2")+scope("B", "1", `<b data-ls="kb">b</b>`)+fenceScope)
	p := st.visit()
	if n, subs := st.sockets(), st.subscribes(); n != 1 || subs != 1 {
		t.Errorf("%d sockets and %d frames with subscribes, want one of each", n, subs)
	}
	st.live("A", "2", "k", `<b data-ls="k">two</b>`)
	p.WaitText("#a1 b", "two")
	p.WaitText("#a2 b", "two")
	p.Eval(`document.querySelector("#a1").remove()`, nil)
	st.await("an unsubscribe", func() bool { return st.count("unsub") == 1 })
	st.live("A", "3", "k", `<b data-ls="k">three</b>`)
	p.WaitText("#a2 b", "three")
	tabs := []*chromiumtest.Page{p}
	for range 9 {
		tabs = append(tabs, st.visit())
	}
	st.live("A", "4", "k", `<b data-ls="k">four</b>`)
	for _, tab := range tabs {
		tab.WaitText("#a2 b", "four")
		tab.Quiet()
	}
	tabs[9].Goto("about:blank")
	st.await("the closed tab's socket to close", func() bool { return len(st.open()) == 9 })
	if !tabs[8].Bool(`fetch("/frame").then(r => r.ok)`) { // sockets do not use up the connections for requests
		t.Error("a tab's request was not served")
	}
}

func TestR59_UpdateReachesEveryPlaceOfItsTargetAndNothingElse(t *testing.T) {
	st := newStub(t, `<p id="x">foreign</p>`+scope("A", "1", `<p id="x" data-ls="k">one</p><p data-ls="k">one</p>`)+
		scope("A", "1", `<p data-ls="k">one</p>`)+`<p id="x">foreign</p><p data-ls="k">outside</p>`)
	p := st.visit()
	st.live("A", "2", "k", `<p id="x" data-ls="k">two</p>`)
	p.WaitFor(`[...document.querySelectorAll("[data-ls-scope] p")].map(e => e.textContent).join() === "two,two,two"`)
	if got := p.String(`[...document.querySelectorAll("body > p")].map(e => e.textContent).join()`); got != "foreign,foreign,outside" {
		t.Errorf("outside of the scopes: %s", got)
	}
	p.Quiet()
}

// A page whose last scope is removed closes its socket, and opens another one when the scope returns.
func TestR60_RemovedScopeIsUnsubscribed(t *testing.T) {
	st := newStub(t, scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.visit()
	p.Eval(`window.kept = document.querySelector("[data-ls-scope]"); kept.remove()`, nil)
	st.await("the unsubscribe", func() bool { return st.count("unsub") == 1 })
	st.await("the socket to close", func() bool { return len(st.open()) == 0 })
	p.WaitFor(`!document.documentElement.hasAttribute("data-ls-status")`)
	st.answerWith(func(h heard) []frame { return []frame{ok(h, fragment{"k", "3", `<b data-ls="k">3</b>`})} })
	p.Eval(`document.body.append(kept)`, nil)
	p.WaitText("[data-ls=k]", "3")
	if n := st.sockets(); n != 2 {
		t.Errorf("%d sockets, want 2", n)
	}
	p.Quiet()
}

func TestR60_MovedScopeKeepsItsSubscription(t *testing.T) {
	st := newStub(t, `<div id="there"></div>`+scope("A", "1", `<b data-ls="k">1</b>`)+fenceScope)
	p := st.visit()
	p.Eval(`const moved = document.querySelector("[data-ls-scope]")
		there.append(moved)
		moved.remove()
		document.body.prepend(moved)
		document.body.moveBefore(moved, null)`, nil)
	st.live("A", "2", "k", `<b data-ls="k">2</b>`)
	p.WaitText("[data-ls=k]", "2")
	if st.count("sub") != 2 || st.count("unsub") != 0 {
		t.Errorf("%d subscribes, %d unsubscribes, want 2 and 0", st.count("sub"), st.count("unsub"))
	}
}

func TestR61_NestedScopeSubscribesAgainOnlyForAnotherActor(t *testing.T) {
	inner := func(i, r, text string) string { return scope(i, r, `<b data-ls="b">`+text+`</b>`) }
	parent := func(head, nested string) string { return `<div data-ls="p"><u>` + head + `</u>` + nested + `</div>` }
	st := newStub(t, scope("A", "1", parent("1", inner("B", "1", "b1")))+fenceScope)
	p := st.visit()
	st.live("B", "4", "b", `<b data-ls="b">b4</b>`)
	p.WaitText("[data-ls=b]", "b4")
	// For the same actor the subscription stays, also with a new token, and so does newer HTML.
	st.live("A", "2", "p", parent("2", inner("B", "1", "b1")))
	st.live("A", "3", "p", parent("3", inner("B", "3", "b3")))
	p.WaitText("u", "3")
	st.fence(p)
	if got := p.Text("[data-ls=b]"); got != "b4" || st.count("sub") != 3 || st.count("unsub") != 0 {
		t.Errorf("b = %s after %d subscribes and %d unsubscribes, want b4, 3 and 0", got, st.count("sub"), st.count("unsub"))
	}
	if got := p.String(`document.querySelector("[data-ls-scope] [data-ls-scope]").dataset.lsStatus`); got != "connected" {
		t.Errorf("its status = %s", got)
	}
	// Another actor.
	st.answerWith(func(h heard) []frame { return []frame{ok(h, fragment{"b", "8", `<b data-ls="b">c8</b>`})} })
	st.live("A", "4", "p", parent("4", inner("C", "7", "c7")))
	p.WaitText("[data-ls=b]", "c8")
	st.live("B", "99", "b", `<b data-ls="b">not mine</b>`)
	st.live("C", "9", "b", `<b data-ls="b">c9</b>`)
	p.WaitText("[data-ls=b]", "c9")
	subs := st.awaitSubs(4)
	if len(subs) != 4 || subs[3].Token != "C@7" {
		t.Errorf("subscribes = %+v", subs)
	}
	// The scope is gone.
	st.live("A", "5", "p", parent("5", ""))
	st.await("an unsubscribe", func() bool { return st.subscribed() == "A@1 fence@1" })
	p.Quiet()
}

// The server compares with what it sent for the nested actor. If the parent brought something newer, a value that returns to an earlier one
// would not be sent.
func TestParentThatBringsANewerStateOfAnotherActorMakesItSubscribeAgain(t *testing.T) {
	inner := func(r, text string) string { return scope("B", r, `<b data-ls="b">`+text+`</b>`) }
	parent := func(head, nested string) string { return `<div data-ls="p"><u>` + head + `</u>` + nested + `</div>` }
	st := newStub(t, scope("A", "1", parent("1", inner("1", "old"))))
	p := st.visit()
	st.answerWith(func(h heard) []frame { return []frame{ok(h, fragment{"b", "3", `<b data-ls="b">old again</b>`})} })
	st.live("A", "2", "p", parent("2", inner("2", "new")))
	p.WaitText("[data-ls=b]", "old again")
	p.Quiet()
}

// The server replaces a token before it becomes too old.
func TestNewTokenOfAScopeIsUsedFromThenOn(t *testing.T) {
	st := newStub(t, scope("A", "1", `<b data-ls="k">1</b>`))
	st.answerWith(func(h heard) []frame {
		answer := ok(h)
		answer.Token = "A@1.fresh"
		answer.R = "1"
		return []frame{answer}
	})
	p := st.visit()
	st.closeAll(1012, "10")
	if subs := st.awaitSubs(2); subs[1].Token != "A@1.fresh" {
		t.Errorf("subscribes: %+v", subs)
	}
	p.Quiet()
}

func TestSecondCopyOfTheClientDoesNothing(t *testing.T) {
	st := newStub(t, scope("A", "1", `<b data-ls="k">1</b>`)+
		`<script type="module" src="/lockstep/static/other/lockstep.js"></script>`+
		`<script type="module" src="/loaded.js"></script>`)
	st.mux.HandleFunc("GET /loaded.js", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		fmt.Fprint(w, `window.loaded = true`) // modules run in their order, so the second copy has run
	})
	p := st.visit()
	p.WaitFor("window.loaded")
	p.Eval(`document.body.append(document.querySelector("[data-ls-scope]").cloneNode(true))`, nil)
	connected(p)
	if st.sockets() != 1 || st.count("sub") != 2 {
		t.Errorf("%d sockets and %d subscribes, want 1 and 2", st.sockets(), st.count("sub"))
	}
	p.Quiet()
}

package updates_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// Revisions are compared as integers, also above 2^53.
func TestR04_OlderRevisionNeverReplacesNewer(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">one</b>`)+fixture.FenceScope)
	p := st.Visit()
	for _, step := range []struct{ rev, text, want string }{
		{"3", "three", "three"},
		{"2", "two", "three"},
		{"9", "nine", "nine"},
		{"10", "ten", "ten"},
		{"9007199254740992", "even", "even"},
		{"9007199254740993", "odd", "odd"},
		{"9007199254740992", "even", "odd"},
	} {
		st.Live("A", step.rev, "k", `<b data-ls="k">`+step.text+`</b>`)
		st.Fence(p)
		if got := p.Text(`[data-ls="k"]`); got != step.want {
			t.Errorf("after revision %s: %q, want %q", step.rev, got, step.want)
		}
	}
	st.Live("B", "9007199254740999", "k", `<b data-ls="k">foreign</b>`)
	st.Fence(p)
	if got := p.Text(`[data-ls="k"]`); got != "odd" {
		t.Errorf("another instance's fragment was applied: %q", got)
	}
	p.Quiet()
}

func TestR04_AnswerIsAppliedWhateverThePageShows(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "50", `<b data-ls="k">fifty</b><b data-ls="other">o</b>`)+fixture.FenceScope)
	p := st.Visit()
	sub := st.All("sub")[0]
	other := fixture.OK(sub, fixture.Fragment{K: "k", R: "60", H: `<b data-ls="k">other</b>`})
	other.N = sub.N + 1000
	st.Send(other)
	st.Fence(p)
	if got := p.Text(`[data-ls="k"]`); got != "fifty" {
		t.Fatalf("an answer to another subscribe was applied: %q", got)
	}
	// The database lost revisions 8 to 50: the answer goes back, and the next commit counts from there.
	back := fixture.OK(sub, fixture.Fragment{K: "k", R: "7", H: `<b data-ls="k">seven</b>`})
	back.R = "7"
	st.Send(back)
	p.WaitText(`[data-ls="k"]`, "seven")
	st.Live("A", "8", "k", `<b data-ls="k">eight</b>`)
	p.WaitText(`[data-ls="k"]`, "eight")
	st.Live("A", "9", "other", `<b data-ls="other">nine</b>`)
	p.WaitText(`[data-ls="other"]`, "nine")
	// The actor was created again and starts at 1.
	again := fixture.OK(sub, fixture.Fragment{K: "k", R: "1", H: `<b data-ls="k">reborn</b>`})
	again.I, again.R = "A2", "1"
	st.Send(again)
	p.WaitText(`[data-ls="k"]`, "reborn")
	st.Live("A2", "2", "other", `<b data-ls="other">two</b>`)
	p.WaitText(`[data-ls="other"]`, "two")
	p.Quiet()
}

// Updates wait while the user presses a button in their target.
func TestR04_OlderRevisionDoesNotReplaceAWaitingNewerOne(t *testing.T) {
	html := func(text string) string { return `<p data-ls="k"><button>press</button><u>` + text + `</u></p>` }
	st := fixture.NewStub(t, fixture.Scope("A", "1", html("1"))+fixture.FenceScope)
	p := st.Visit()
	p.Press("button")
	st.Live("A", "9", "k", html("9"))
	st.Live("A", "7", "k", html("7"))
	st.Fence(p)
	if got := p.Text("u"); got != "1" {
		t.Fatalf("changed to %s during a press", got)
	}
	p.Release("button")
	p.WaitText("u", "9")
	p.Quiet()
}

func TestR05_RepeatedUpdateDoesNotTouchThePage(t *testing.T) {
	st := fixture.NewStub(t, `<div id="box">`+fixture.Scope("A", "1", `<p data-ls="k"><input value="x"><b>one</b></p>`)+`</div>`+fixture.FenceScope)
	p := st.Visit()
	html := `<p data-ls="k"><input value="x"><b>two</b></p>`
	st.Live("A", "2", "k", html)
	p.WaitText("b", "two")
	p.Type("input", "y")
	fixture.Watch(p, "#box")
	st.Live("A", "2", "k", html)
	st.Send(fixture.OK(st.All("sub")[0], fixture.Fragment{K: "k", R: "2", H: html}))
	st.Live("A", "3", "k", html) // a later revision with the same HTML
	st.Fence(p)
	if got := fixture.Changes(p); got != "" {
		t.Errorf("changes = %s", got)
	}
	if !p.Bool(`document.activeElement === document.querySelector("input") && document.activeElement.value === "xy"`) {
		t.Error("the field lost its focus or text")
	}
	p.Quiet()
}

func TestR09_SubscribesAreNumberedInOrder(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">one</b>`)+fixture.FenceScope)
	p := st.Visit()
	p.Eval(`window.kept = document.querySelector("[data-ls-scope]")`, nil)
	for n := range 10 {
		p.Eval(`kept.remove()`, nil)
		st.Await("an unsubscribe", func() bool { return st.Count("unsub") == n+1 })
		p.Eval(`document.body.append(kept)`, nil)
		st.AwaitSubs(n + 3)
	}
	fixture.Connected(p)
	last := 0
	for _, h := range st.All("sub")[1:] {
		if h.N < last {
			t.Errorf("subscribe %d came after %d", h.N, last)
		}
		last = h.N
	}
	if subs := st.All("sub"); len(subs) != 12 || subs[11].N != 11 {
		t.Errorf("%d subscribes, the last one is number %d, want 12 and 11", len(subs), subs[len(subs)-1].N)
	}
	p.Quiet()
}

func TestR10_AllScopesOfAPageShareOneSocketAndOneSubscribe(t *testing.T) {
	a := func(id string) string {
		return `<div id="` + id + `">` + fixture.Scope("A", "1", `<b data-ls="k">one</b>`) + `</div>`
	}
	st := fixture.NewStub(t, a("a1")+a("a2")+fixture.Scope("B", "1", `<b data-ls="kb">b</b>`)+fixture.FenceScope)
	p := st.Visit()
	if n, subs := st.Sockets(), st.Subscribes(); n != 1 || subs != 1 {
		t.Errorf("%d sockets and %d frames with subscribes, want one of each", n, subs)
	}
	st.Live("A", "2", "k", `<b data-ls="k">two</b>`)
	p.WaitText("#a1 b", "two")
	p.WaitText("#a2 b", "two")
	p.Eval(`document.querySelector("#a1").remove()`, nil)
	st.Await("an unsubscribe", func() bool { return st.Count("unsub") == 1 })
	st.Live("A", "3", "k", `<b data-ls="k">three</b>`)
	p.WaitText("#a2 b", "three")
	tabs := []*chromiumtest.Page{p}
	for range 9 {
		tabs = append(tabs, st.Visit())
	}
	st.Live("A", "4", "k", `<b data-ls="k">four</b>`)
	for _, tab := range tabs {
		tab.WaitText("#a2 b", "four")
		tab.Quiet()
	}
	tabs[9].Goto("about:blank")
	st.Await("the closed tab's socket to close", func() bool { return len(st.Open()) == 9 })
	if !tabs[8].Bool(`fetch("/frame").then(r => r.ok)`) { // sockets do not use up the connections for requests
		t.Error("a tab's request was not served")
	}
}

func TestR59_UpdateReachesEveryPlaceOfItsTargetAndNothingElse(t *testing.T) {
	st := fixture.NewStub(t, `<p id="x">foreign</p>`+fixture.Scope("A", "1", `<p id="x" data-ls="k">one</p><p data-ls="k">one</p>`)+
		fixture.Scope("A", "1", `<p data-ls="k">one</p>`)+`<p id="x">foreign</p><p data-ls="k">outside</p>`)
	p := st.Visit()
	st.Live("A", "2", "k", `<p id="x" data-ls="k">two</p>`)
	p.WaitFor(`[...document.querySelectorAll("[data-ls-scope] p")].map(e => e.textContent).join() === "two,two,two"`)
	if got := p.String(`[...document.querySelectorAll("body > p")].map(e => e.textContent).join()`); got != "foreign,foreign,outside" {
		t.Errorf("outside of the scopes: %s", got)
	}
	p.Quiet()
}

// A page whose last scope is removed closes its socket, and opens another one when the scope returns.
func TestR60_RemovedScopeIsUnsubscribed(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	p.Eval(`window.kept = document.querySelector("[data-ls-scope]"); kept.remove()`, nil)
	st.Await("the unsubscribe", func() bool { return st.Count("unsub") == 1 })
	st.Await("the socket to close", func() bool { return len(st.Open()) == 0 })
	p.WaitFor(`!document.documentElement.hasAttribute("data-ls-status")`)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k", R: "3", H: `<b data-ls="k">3</b>`})}
	})
	p.Eval(`document.body.append(kept)`, nil)
	p.WaitText("[data-ls=k]", "3")
	if n := st.Sockets(); n != 2 {
		t.Errorf("%d sockets, want 2", n)
	}
	p.Quiet()
}

func TestR60_MovedScopeKeepsItsSubscription(t *testing.T) {
	st := fixture.NewStub(t, `<div id="there"></div>`+fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+fixture.FenceScope)
	p := st.Visit()
	p.Eval(`const moved = document.querySelector("[data-ls-scope]")
		there.append(moved)
		moved.remove()
		document.body.prepend(moved)
		document.body.moveBefore(moved, null)`, nil)
	st.Live("A", "2", "k", `<b data-ls="k">2</b>`)
	p.WaitText("[data-ls=k]", "2")
	if st.Count("sub") != 2 || st.Count("unsub") != 0 {
		t.Errorf("%d subscribes, %d unsubscribes, want 2 and 0", st.Count("sub"), st.Count("unsub"))
	}
}

func TestR61_NestedScopeSubscribesAgainOnlyForAnotherActor(t *testing.T) {
	inner := func(i, r, text string) string { return fixture.Scope(i, r, `<b data-ls="b">`+text+`</b>`) }
	parent := func(head, nested string) string { return `<div data-ls="p"><u>` + head + `</u>` + nested + `</div>` }
	st := fixture.NewStub(t, fixture.Scope("A", "1", parent("1", inner("B", "1", "b1")))+fixture.FenceScope)
	p := st.Visit()
	st.Live("B", "4", "b", `<b data-ls="b">b4</b>`)
	p.WaitText("[data-ls=b]", "b4")
	// For the same actor the subscription stays, also with a new token, and so does newer HTML.
	st.Live("A", "2", "p", parent("2", inner("B", "1", "b1")))
	st.Live("A", "3", "p", parent("3", inner("B", "3", "b3")))
	p.WaitText("u", "3")
	st.Fence(p)
	if got := p.Text("[data-ls=b]"); got != "b4" || st.Count("sub") != 3 || st.Count("unsub") != 0 {
		t.Errorf("b = %s after %d subscribes and %d unsubscribes, want b4, 3 and 0", got, st.Count("sub"), st.Count("unsub"))
	}
	if got := p.String(`document.querySelector("[data-ls-scope] [data-ls-scope]").dataset.lsStatus`); got != "connected" {
		t.Errorf("its status = %s", got)
	}
	// Another actor.
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "b", R: "8", H: `<b data-ls="b">c8</b>`})}
	})
	st.Live("A", "4", "p", parent("4", inner("C", "7", "c7")))
	p.WaitText("[data-ls=b]", "c8")
	st.Live("B", "99", "b", `<b data-ls="b">not mine</b>`)
	st.Live("C", "9", "b", `<b data-ls="b">c9</b>`)
	p.WaitText("[data-ls=b]", "c9")
	subs := st.AwaitSubs(4)
	if len(subs) != 4 || subs[3].Token != "C@7" {
		t.Errorf("subscribes = %+v", subs)
	}
	// The scope is gone.
	st.Live("A", "5", "p", parent("5", ""))
	st.Await("an unsubscribe", func() bool { return st.Subscribed() == "A@1 fence@1" })
	p.Quiet()
}

// The server compares with what it sent for the nested actor. If the parent brought something newer, a value that returns to an earlier one
// would not be sent.
func TestParentThatBringsANewerStateOfAnotherActorMakesItSubscribeAgain(t *testing.T) {
	inner := func(r, text string) string { return fixture.Scope("B", r, `<b data-ls="b">`+text+`</b>`) }
	parent := func(head, nested string) string { return `<div data-ls="p"><u>` + head + `</u>` + nested + `</div>` }
	st := fixture.NewStub(t, fixture.Scope("A", "1", parent("1", inner("1", "old"))))
	p := st.Visit()
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "b", R: "3", H: `<b data-ls="b">old again</b>`})}
	})
	st.Live("A", "2", "p", parent("2", inner("2", "new")))
	p.WaitText("[data-ls=b]", "old again")
	p.Quiet()
}

// The server replaces a token before it becomes too old.
func TestNewTokenOfAScopeIsUsedFromThenOn(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		answer := fixture.OK(h)
		answer.Token = "A@1.fresh"
		answer.R = "1"
		return []fixture.Frame{answer}
	})
	p := st.Visit()
	st.CloseAll(1012, "10")
	if subs := st.AwaitSubs(2); subs[1].Token != "A@1.fresh" {
		t.Errorf("subscribes: %+v", subs)
	}
	p.Quiet()
}

func TestSecondCopyOfTheClientDoesNothing(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+
		`<script type="module" src="/lockstep/static/other/lockstep.js"></script>`+
		`<script type="module" src="/loaded.js"></script>`)
	st.Mux.HandleFunc("GET /loaded.js", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		fmt.Fprint(w, `window.loaded = true`) // modules run in their order, so the second copy has run
	})
	p := st.Visit()
	p.WaitFor("window.loaded")
	p.Eval(`document.body.append(document.querySelector("[data-ls-scope]").cloneNode(true))`, nil)
	fixture.Connected(p)
	if st.Sockets() != 1 || st.Count("sub") != 2 {
		t.Errorf("%d sockets and %d subscribes, want 1 and 2", st.Sockets(), st.Count("sub"))
	}
	p.Quiet()
}

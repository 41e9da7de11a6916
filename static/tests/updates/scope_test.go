package updates_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// row returns a table's row that is a scope.
func row(i, r, text string) string {
	return fmt.Sprintf(`<tr data-ls-item="%s" %s><td><b data-ls="k%[1]s">%[3]s</b></td></tr>`, i, fixture.Attributes(i, r), text)
}

// The HTML parser moves unknown elements out of tables, so a scope must be able to be a row itself.
func TestRowsOfATableAreScopes(t *testing.T) { fixture.InEachBrowser(t, testRowsOfATableAreScopes) }

func testRowsOfATableAreScopes(t *testing.T, p fixture.Window) {
	st := fixture.NewStub(t, fixture.Scope("L", "1", `<table><tbody data-ls="k" data-ls-list="1">`+row("A", "1", "a1")+row("B", "1", "b1")+`</tbody></table>`)+fixture.FenceScope)
	p.Goto(st.URL)
	fixture.Connected(p)
	const shown = `[...document.querySelectorAll("tbody > tr")].map(r => r.textContent).join()`
	st.Live("A", "2", "kA", `<b data-ls="kA">a2</b>`)
	st.Fence(p)
	if got := p.String(shown); got != "a2,b1" {
		t.Fatalf("after an update of the first row: %s", got)
	}
	// The list brings a new row and older HTML of the first one.
	p.Eval(`window.first = document.querySelector("tr")`, nil)
	st.Send(fixture.Frame{T: "l", I: "L", R: "2", B: "1", V: "2", K: "k", X: []string{}, D: []fixture.Change{
		{K: "C", A: new(""), H: row("C", "1", "c1")}, {K: "B", A: new("C")}, {K: "A", A: new("B"), H: row("A", "1", "a1")}}})
	p.WaitFor(shown + ` === "c1,b1,a2" && first === document.querySelectorAll("tr")[2]`)
	fixture.Connected(p)
	st.Live("C", "2", "kC", `<b data-ls="kC">c2</b>`)
	p.WaitFor(shown + ` === "c2,b1,a2"`)
	st.Send(fixture.Frame{T: "l", I: "L", R: "3", B: "2", V: "3", K: "k", X: []string{"B"}, D: []fixture.Change{}})
	st.Await("an unsubscribe", func() bool { return st.Count("unsub") == 1 })
	if n := st.Count("sub"); n != 5 {
		t.Errorf("%d subscribes, want one for each scope", n)
	}
	p.Quiet()
}

// The root element of a component can be the scope, and stays it whatever an update makes of the element.
func TestScopeCanBeItsOwnTarget(t *testing.T) {
	st := fixture.NewStub(t, `<table><tbody `+fixture.Attributes("A", "1")+` data-ls="k"><tr><td>one</td></tr></tbody></table>`+fixture.FenceScope)
	p := st.Visit()
	for i, c := range []struct{ html, want string }{
		{`<tbody data-ls="k" class="x"><tr><td>two</td></tr></tbody>`, "tbody two"},
		{`<template data-ls="k"></template>`, "template "},
		{`<tbody data-ls="k"><tr><td>four</td></tr></tbody>`, "tbody four"},
		{`<tbody data-ls="k"><tr><td>five</td></tr></tbody>`, "tbody five"},
	} {
		st.Live("A", fmt.Sprint(i+2), "k", c.html)
		st.Fence(p)
		got := p.String(`(e => [e.localName, e.textContent, e.dataset.lsStatus, e.dataset.lsScope].join(" "))(document.querySelector("table").firstElementChild)`)
		if got != c.want+" connected A@1" {
			t.Errorf("after %s: %s", c.html, got)
		}
	}
	fixture.Watch(p, "table")
	st.Live("A", "9", "k", `<tbody data-ls="k"><tr><td>five</td></tr></tbody>`)
	st.Fence(p)
	if got := fixture.Changes(p); got != "" {
		t.Errorf("equal HTML changed the page: %s", got)
	}
	if subs, unsubs := st.Count("sub"), st.Count("unsub"); subs != 2 || unsubs != 0 {
		t.Errorf("%d subscribes and %d unsubscribes, want 2 and 0", subs, unsubs)
	}
	p.Quiet()
}

func TestScopeCanBeAList(t *testing.T) {
	item := func(k, text string) string { return fmt.Sprintf(`<tr data-ls-item="%s"><td>%s</td></tr>`, k, text) }
	st := fixture.NewStub(t, `<table><tbody `+fixture.Attributes("A", "1")+` data-ls="k" data-ls-list="1">`+item("a", "1")+item("b", "2")+`</tbody></table>`)
	p := st.Visit()
	st.Patch("1", "2", []string{"a"}, fixture.Change{K: "c", A: new("b"), H: item("c", "3")})
	p.WaitText("tbody", "23")
	st.Patch("2", "3", nil, fixture.Change{K: "c", A: new("")}, fixture.Change{K: "b", A: new("c"), H: item("b", "two")})
	p.WaitText("tbody", "3two")
	if got := p.String(fixture.ScopeStatuses); got != "connected" || st.Count("sub") != 1 {
		t.Errorf("status %s after %d subscribes", got, st.Count("sub"))
	}
	p.Quiet()
}

// Another script may insert HTML that is older than an update that the page already had.
func TestTargetThatAnotherScriptInsertsBecomesCurrent(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<div id="box"></div><b data-ls="k">1</b>`)+fixture.FenceScope)
	p := st.Visit()
	st.Live("A", "5", "k", `<b data-ls="k">5</b>`)
	p.WaitText("[data-ls=k]", "5")
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if h.V != "" {
			t.Errorf("the scope claims to show version %s", h.V)
		}
		return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "A", R: "5", V: "v5", F: []fixture.Fragment{{K: "k", R: "5", H: `<b data-ls="k">5</b>`}}}}
	})
	p.Eval(`(() => { const old = document.createElement("b"); old.dataset.ls = "k"; old.textContent = "3"; box.append(old) })()`, nil)
	p.WaitText("#box", "5")
	p.Quiet()
}

// A scope inserted, removed and marked by scripts is subscribed exactly while it is in the page.
func TestScopesOfOtherScriptsAreFollowed(t *testing.T) {
	st := fixture.NewStub(t, `<p id="late">`+`<b data-ls="k">1</b></p>`+fixture.FenceScope)
	p := st.Visit()
	p.Eval(`for (const [name, value] of Object.entries({lsInstance: "A", lsRevision: "1", lsVersion: "A@1", lsScope: "A@1"})) late.dataset[name] = value`, nil)
	fixture.Connected(p)
	st.Live("A", "2", "k", `<b data-ls="k">2</b>`)
	p.WaitText("#late", "2")
	p.Eval(`late.removeAttribute("data-ls-scope")`, nil)
	st.Await("an unsubscribe", func() bool { return st.Count("unsub") == 1 })
	st.Live("A", "3", "k", `<b data-ls="k">3</b>`)
	st.Fence(p)
	if got := p.Text("#late"); got != "2" {
		t.Errorf("an element that is no scope any more shows %s", got)
	}
	p.Quiet()
}

// One frame holds at most 128 KiB, however large the tokens of a page are.
func TestSubscribesOfALargePageAreSplitIntoFrames(t *testing.T) {
	var body strings.Builder
	for i := range 12 {
		body.WriteString(fixture.Scope(fmt.Sprintf("%d%015000d", i, 0), "1", fmt.Sprintf(`<b data-ls="k%d">1</b>`, i)))
	}
	st := fixture.NewStub(t, body.String())
	p := st.Visit()
	if subs, frames := st.Count("sub"), st.Subscribes(); subs != 12 || frames != 4 {
		t.Errorf("%d scopes in %d frames, want 12 in 4", subs, frames)
	}
	p.Quiet()
}

// Every element that a script adds or removes is examined, and that must not slow the script down much.
func TestScopesInManyNewElementsAreFound(t *testing.T) {
	st := fixture.NewStub(t, fixture.FenceScope)
	p := st.Visit()
	p.Eval(`(() => {
		const box = document.body.appendChild(document.createElement("div"))
		for (let i = 0; i < 20000; i++) {
			const item = box.appendChild(document.createElement("div"))
			item.append(String(i), document.createElement("i"))
		}
		box.children[15000].append(document.querySelector("[data-ls-scope]").cloneNode(true))
	})()`, nil)
	st.AwaitSubs(2)
	fixture.Connected(p)
	p.Eval(`document.body.lastElementChild.replaceChildren()`, nil)
	st.Await("an unsubscribe", func() bool { return st.Count("unsub") == 1 })
	p.Quiet()
}

package static_test

import "testing"

// awaitSubscribed waits until the page is subscribed with exactly these tokens, sorted.
func (st *stub) awaitSubscribed(tokens string) {
	st.t.Helper()
	st.await("subscriptions of "+tokens, func() bool { return st.subscribed() == tokens })
}

func TestPausedScopeKeepsItsHTMLAndIsCurrentAfterThePause(t *testing.T) {
	inEachBrowser(t, func(t *testing.T, p window) {
		st := newStub(t, `<div id="box">`+scope("A", "1", `<b data-ls="a">1</b>`)+`</div>`+scope("B", "1", `<i data-ls="b">1</i>`))
		p.Goto(st.url)
		connected(p)
		p.Eval(`box.toggleAttribute("data-ls-paused")`, nil)
		st.awaitSubscribed("B@1")
		st.live("A", "2", "a", `<b data-ls="a">2</b>`) // it was on its way
		st.live("B", "2", "b", `<i data-ls="b">2</i>`)
		p.WaitText("i", "2")
		if got := p.Text("b") + " " + p.String(scopeStatuses); got != "1 paused,connected" {
			t.Errorf("during the pause: %s", got)
		}
		st.answerWith(func(h heard) []frame { return []frame{ok(h, fragment{"a", "3", `<b data-ls="a">3</b>`})} })
		p.Eval(`box.toggleAttribute("data-ls-paused")`, nil)
		p.WaitText("b", "3")
		connected(p)
		p.Quiet()
	})
}

func TestPausedPageHasNoConnection(t *testing.T) {
	st := newStub(t, scope("A", "1", `<b data-ls="a">1</b>`))
	p := st.visit()
	p.Eval(`document.documentElement.toggleAttribute("data-ls-paused")`, nil)
	st.await("the socket to close", func() bool { return len(st.open()) == 0 })
	p.Eval(`document.documentElement.toggleAttribute("data-ls-paused")`, nil)
	connected(p)
	if v := st.awaitSubs(2)[1].V; v != "A@1" {
		t.Errorf("the scope subscribes with version %q, so it gets HTML that it already shows", v)
	}
	p.Quiet()
}

func TestPauseOutlastsAnUpdateOfTheParent(t *testing.T) {
	parent := func(revision string) string {
		return `<div data-ls="p"><p id="box">` + scope("A", revision, `<b data-ls="a">`+revision+`</b>`) + `</p></div>`
	}
	st := newStub(t, scope("P", "1", parent("1")))
	p := st.visit()
	p.Eval(`box.toggleAttribute("data-ls-paused")`, nil)
	st.awaitSubscribed("P@1")
	st.live("P", "2", "p", parent("2"))
	p.WaitText("b", "2")
	if got := p.String(scopeStatuses); got != "connected,paused" {
		t.Errorf("after the update: %s", got)
	}
	p.Eval(`box.toggleAttribute("data-ls-paused")`, nil)
	st.awaitSubscribed("A@2 P@1")
	p.Quiet()
}

package connection_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestPausedScopeKeepsItsHTMLAndIsCurrentAfterThePause(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		st := fixture.NewStub(t, `<div id="box">`+fixture.Scope("A", "1", `<b data-ls="a">1</b>`)+`</div>`+fixture.Scope("B", "1", `<i data-ls="b">1</i>`))
		p.Goto(st.URL)
		fixture.Connected(p)
		p.Eval(`box.toggleAttribute("data-ls-paused")`, nil)
		st.AwaitSubscribed("B@1")
		st.Live("A", "2", "a", `<b data-ls="a">2</b>`) // it was on its way
		st.Live("B", "2", "b", `<i data-ls="b">2</i>`)
		p.WaitText("i", "2")
		if got := p.Text("b") + " " + p.String(fixture.ScopeStatuses); got != "1 paused,connected" {
			t.Errorf("during the pause: %s", got)
		}
		st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
			return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "a", R: "3", H: `<b data-ls="a">3</b>`})}
		})
		p.Eval(`box.toggleAttribute("data-ls-paused")`, nil)
		p.WaitText("b", "3")
		fixture.Connected(p)
		p.Quiet()
	})
}

func TestPausedPageHasNoConnection(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="a">1</b>`))
	p := st.Visit()
	p.Eval(`document.documentElement.toggleAttribute("data-ls-paused")`, nil)
	st.Await("the socket to close", func() bool { return len(st.Open()) == 0 })
	p.Eval(`document.documentElement.toggleAttribute("data-ls-paused")`, nil)
	fixture.Connected(p)
	if v := st.AwaitSubs(2)[1].V; v != "A@1" {
		t.Errorf("the scope subscribes with version %q, so it gets HTML that it already shows", v)
	}
	p.Quiet()
}

func TestPauseOutlastsAnUpdateOfTheParent(t *testing.T) {
	parent := func(revision string) string {
		return `<div data-ls="p"><p id="box">` + fixture.Scope("A", revision, `<b data-ls="a">`+revision+`</b>`) + `</p></div>`
	}
	st := fixture.NewStub(t, fixture.Scope("P", "1", parent("1")))
	p := st.Visit()
	p.Eval(`box.toggleAttribute("data-ls-paused")`, nil)
	st.AwaitSubscribed("P@1")
	st.Live("P", "2", "p", parent("2"))
	p.WaitText("b", "2")
	if got := p.String(fixture.ScopeStatuses); got != "connected,paused" {
		t.Errorf("after the update: %s", got)
	}
	p.Eval(`box.toggleAttribute("data-ls-paused")`, nil)
	st.AwaitSubscribed("A@2 P@1")
	p.Quiet()
}

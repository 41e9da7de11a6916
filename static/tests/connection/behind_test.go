package connection_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const showsBehind = notice + `.includes("out of date")`

func TestClientAppliesTheGoldenFramesAboutBeingBehind(t *testing.T) {
	st := fixture.NewStub(t, goldenScope(`<b data-ls="count">1</b>`))
	st.AnswerWith(func(fixture.Heard) []fixture.Frame { return nil })
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL)
	st.AwaitSubs(1)
	for _, name := range []string{"ok-behind", "behind"} {
		st.SendText(fixture.Golden(t, "server-"+name))
		p.WaitFor(fixture.ScopeStatuses + ` === "behind" && ` + showsBehind)
		st.SendText(fixture.Golden(t, "server-ok-equal"))
		p.WaitFor(fixture.ScopeStatuses + ` === "connected" && !` + notice)
	}
	p.Quiet()
}

func TestC1_ScopeThatTheServerKeepsRefusingShowsTheNotice(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: "error", Retry: true, After: 100}}
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL)
	p.WaitFor(showsBehind)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame { return []fixture.Frame{fixture.OK(h)} })
	p.WaitFor(fixture.ScopeStatuses + ` === "connected" && !` + notice)
	p.Quiet()
}

func TestC1_RepairWithoutAnAnswerShowsTheNotice(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.Visit()
	p.Eval(`new Promise((resolve) => setTimeout(resolve, 1100))`, nil) // the check that follows each hello is over
	st.AnswerWith(func(fixture.Heard) []fixture.Frame { return nil })
	st.SendText(`["k","2",0,"a difference without a base"]`)
	p.WaitFor(fixture.ScopeStatuses + ` === "reconnecting" && ` + showsBehind)
	p.Quiet()
}

// The scope gets no update of a target while its parent leaves the target out, and the parent may bring it back with older HTML.
func TestC1_TargetThatReturnsToANestedScopeBecomesCurrent(t *testing.T) {
	parent := func(r, inner string) string {
		return `<div data-ls="p"><u>` + r + `</u>` + fixture.Scope("B", r, inner) + `</div>`
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", parent("1", `<b data-ls="b">old</b>`)))
	p := st.Visit()
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if h.Token == "B@2" {
			return []fixture.Frame{fixture.OK(h)}
		}
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "b", R: "4", H: `<b data-ls="b">new</b>`})}
	})
	st.Live("A", "2", "p", parent("2", ""))
	st.Live("B", "4", "b", `<b data-ls="b">new</b>`)
	st.Live("A", "3", "p", parent("3", `<b data-ls="b">old</b>`))
	p.WaitText("u", "3")
	p.WaitText("b", "new")
	fixture.Connected(p)
	p.Quiet()
}

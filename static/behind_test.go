package static_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

const (
	showsBehind = notice + `.includes("out of date")`
)

func TestClientAppliesTheGoldenFramesAboutBeingBehind(t *testing.T) {
	st := newStub(t, goldenScope(`<b data-ls="count">1</b>`))
	st.answerWith(func(heard) []frame { return nil })
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.url)
	st.awaitSubs(1)
	for _, name := range []string{"ok-behind", "behind"} {
		st.sendText(golden(t, "server-"+name))
		p.WaitFor(scopeStatuses + ` === "behind" && ` + showsBehind)
		st.sendText(golden(t, "server-ok-equal"))
		p.WaitFor(scopeStatuses + ` === "connected" && !` + notice)
	}
	p.Quiet()
}

func TestC1_ScopeThatTheServerKeepsRefusingShowsTheNotice(t *testing.T) {
	st := newStub(t, scope("A", "1", `<b data-ls="k">1</b>`))
	st.answerWith(func(h heard) []frame {
		return []frame{{T: "no", N: h.N, S: h.S, Reason: "error", Retry: true, After: 100}}
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.url)
	p.WaitFor(showsBehind)
	st.answerWith(func(h heard) []frame { return []frame{ok(h)} })
	p.WaitFor(scopeStatuses + ` === "connected" && !` + notice)
	p.Quiet()
}

func TestC1_RepairWithoutAnAnswerShowsTheNotice(t *testing.T) {
	st := newStub(t, scope("A", "1", `<b data-ls="k">1</b>`))
	p := st.visit()
	p.Eval(`new Promise((resolve) => setTimeout(resolve, 1100))`, nil) // the check that follows each hello is over
	st.answerWith(func(heard) []frame { return nil })
	st.sendText(`["k","2",0,"a difference without a base"]`)
	p.WaitFor(scopeStatuses + ` === "reconnecting" && ` + showsBehind)
	p.Quiet()
}

// The scope gets no update of a target while its parent leaves the target out, and the parent may bring it back with older HTML.
func TestC1_TargetThatReturnsToANestedScopeBecomesCurrent(t *testing.T) {
	parent := func(r, inner string) string {
		return `<div data-ls="p"><u>` + r + `</u>` + scope("B", r, inner) + `</div>`
	}
	st := newStub(t, scope("A", "1", parent("1", `<b data-ls="b">old</b>`)))
	p := st.visit()
	st.answerWith(func(h heard) []frame {
		if h.Token == "B@2" {
			return []frame{ok(h)}
		}
		return []frame{ok(h, fragment{"b", "4", `<b data-ls="b">new</b>`})}
	})
	st.live("A", "2", "p", parent("2", ""))
	st.live("B", "4", "b", `<b data-ls="b">new</b>`)
	st.live("A", "3", "p", parent("3", `<b data-ls="b">old</b>`))
	p.WaitText("u", "3")
	p.WaitText("b", "new")
	connected(p)
	p.Quiet()
}

package updates_test

import (
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// child is the actor B, whose scope stands in components of another actor. Its only target shows its revision.
type child struct {
	st       *fixture.Stub
	revision atomic.Pointer[string]
}

func childTarget(r string) string { return `<b data-ls="c">` + r + `</b>` }

func childScope(r string) string { return fixture.Scope("B", r, childTarget(r)) }

func childIn(head, r string) string {
	return `<div data-ls="p"><u>` + head + `</u>` + childScope(r) + `</div>`
}

// visitChild opens a page on which the child has revision 1.
func visitChild(t *testing.T, body string) (*child, *chromiumtest.Page) {
	c := &child{st: fixture.NewStub(t, body+fixture.FenceScope)}
	c.revision.Store(new("1"))
	c.st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		answer := fixture.OK(h)
		if r := *c.revision.Load(); answer.I == "B" {
			answer.R, answer.F = r, []fixture.Fragment{{K: "c", R: r, H: childTarget(r)}}
		}
		return []fixture.Frame{answer}
	})
	p := c.st.Visit()
	return c, p
}

func (c *child) commit(r string) {
	c.revision.Store(&r)
	c.st.Live("B", r, "c", childTarget(r))
}

const childPlaces = `[...document.querySelectorAll("b")].map((b) => b.textContent).join()`

func TestC1_TargetInsideAndBesideItsParentIsCurrentInBothPlaces(t *testing.T) {
	c, p := visitChild(t, fixture.Scope("A", "1", childIn("1", "1"))+childScope("1"))
	c.commit("3")
	c.st.Live("A", "2", "p", childIn("2", "2"))
	p.WaitText("u", "2")
	if got := p.String(childPlaces); got != "3,3" {
		t.Errorf("the two places show %s", got)
	}
	c.commit("4")
	p.WaitFor(childPlaces + ` === "4,4"`)
	p.Quiet()
}

// A slow reader's queue may deliver a newer change of a list before an older update of a scope that is also in one of its items.
func TestC1_NewerListItemDoesNotHoldBackOtherPlacesOfItsTarget(t *testing.T) {
	c, p := visitChild(t, childScope("1")+fixture.Scope("A", "1", `<ul data-ls="k" data-ls-list="1"></ul>`))
	c.revision.Store(new("4"))
	c.st.Patch("1", "5", nil, fixture.Change{K: "eel", A: new(""), H: fixture.ListItem("eel", childScope("4"))})
	p.WaitFor(childPlaces + ` === "1,4"`)
	c.commit("4")
	p.WaitFor(childPlaces + ` === "4,4"`)
	// The other way round: an item that was rendered earlier shows what the page already has.
	c.commit("9")
	c.st.Patch("5", "8", nil, fixture.Change{K: "eel", H: fixture.ListItem("eel", childScope("8"))}, fixture.Change{K: "cap", A: new("eel"), H: fixture.ListItem("cap", childScope("8"))})
	p.WaitFor(childPlaces + ` === "9,9,9"`)
	p.Quiet()
}

func TestR61_ChildShowsItsHighestRevisionInEveryOrder(t *testing.T) {
	for _, order := range []string{"pc", "cp"} {
		c, p := visitChild(t, fixture.Scope("A", "1", childIn("1", "1")))
		for _, who := range order {
			if who == 'p' {
				c.st.Live("A", "2", "p", childIn("2", "5"))
			} else {
				c.commit("6")
			}
		}
		p.WaitText("u", "2")
		p.WaitText("b", "6")
		c.st.Live("B", "5", "c", childTarget("5"))
		c.st.Fence(p)
		if got := p.Text("b"); got != "6" {
			t.Errorf("order %s: the child shows %s after a late frame", order, got)
		}
		p.Quiet()
	}
}

func TestR61_OlderParentKeepsTheNewerChild(t *testing.T) {
	c, p := visitChild(t, fixture.Scope("A", "1", childIn("1", "1")))
	c.commit("6")
	c.st.Live("A", "2", "p", childIn("2", "5"))
	p.WaitText("u", "2")
	c.st.Fence(p)
	if got, subs := p.Text("b"), c.st.Count("sub"); got != "6" || subs != 3 {
		t.Errorf("the child shows %s after %d subscribes, want 6 after 3", got, subs)
	}
	p.Quiet()
}

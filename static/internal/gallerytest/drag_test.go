package gallerytest

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/gallerytest/testdata/sorting"
)

// shownPlan is an expression for the rows of both lists, such as "abc|xy". It leaves out the copies that Sortable.js has during a drag.
const shownPlan = `[...document.querySelectorAll("ul")].map(list => [...list.querySelectorAll("[id]:not(.sortable-fallback)")].map(row => row.id).join("")).join("|")`

func TestK2_ListHasTheServersRowsAndOrderAfterADrag(t *testing.T) {
	requirePackages(t, "sortablejs")
	// The user drags the row a of "abc|xy" onto another one. A push arrives before the drop.
	drags := []struct {
		name, onto, dragged, pushed, want string
		isRefused                         bool
	}{
		{name: "dragged row is deleted", onto: "b", dragged: "bac|xy", pushed: "bc|xy", want: "bc|xy"},
		{name: "row is added", onto: "b", dragged: "bac|xy", pushed: "abnc|xy", want: "banc|xy"},
		{name: "drop changes nothing any more", onto: "b", dragged: "bac|xy", pushed: "nabc|xy", want: "nabc|xy"},
		{name: "row in the other list is deleted", onto: "x", dragged: "bc|xay", pushed: "bc|xy", want: "bc|xy"},
		{name: "both lists change", onto: "x", dragged: "bc|xay", pushed: "nab|yx", want: "nb|yax"},
		{name: "drop is refused", onto: "x", dragged: "bc|xay", pushed: "abc|xy", want: "abc|xy", isRefused: true},
	}
	rt := runtimetest.Open(t, sorting.Plans)
	url := serve(t, sorting.Routes(runLive(t, rt), os.DirFS(modules)))
	for _, query := range []string{"native", "native&merge", "fallback", "native&fetch"} {
		for _, drag := range drags {
			if drag.isRefused && strings.Contains(query, "fetch") {
				continue // only the application learns of that refusal
			}
			t.Run(query+"/"+drag.name, func(t *testing.T) {
				store := func(rows string, isLocked bool) {
					left, right, _ := strings.Cut(rows, "|")
					plan := sorting.Plan{Lists: [2][]string{strings.Split(left, ""), strings.Split(right, "")}, IsLocked: isLocked}
					if err := sorting.Replace.Ask(t.Context(), rt, sorting.Main, plan); err != nil {
						t.Fatal(err)
					}
				}
				store("abc|xy", drag.isRefused)
				p := chromiumtest.Open(t).Visitor(t)
				p.Goto(url + "/?" + query)
				p.WaitFor(`document.documentElement.dataset.lsStatus === "connected" && Sortable.get(document.querySelector("ul"))`)
				p.Press("#a")
				drop := dragOnto(p, "#"+drag.onto, fmt.Sprintf("%s === %q", shownPlan, drag.dragged))
				store(drag.pushed, drag.isRefused)
				p.WaitText("#rows", drag.pushed)
				drop()
				p.WaitFor(fmt.Sprintf(`window.isAnswered && %s === %q`, shownPlan, drag.want))
			})
		}
	}
}

// dragOnto moves the pressed mouse over an element until a condition is true. The result moves it a little more, and releases it.
func dragOnto(p *chromiumtest.Page, selector, condition string) (drop func()) {
	var box struct{ X, Y, Width, Height float64 }
	p.Eval(fmt.Sprintf(`document.querySelector(%q).getBoundingClientRect().toJSON()`, selector), &box)
	x, y := box.X+box.Width/2, box.Y+box.Height/4
	pressed := func(event *input.DispatchMouseEventParams) { event.Button, event.Buttons = input.MouseButtonLeft, 1 }
	move := func(i int) {
		p.Do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x+float64(i%5), y, pressed))
	}
	for i := 0; i < 200 && !p.Bool(condition); i++ {
		move(i)
	}
	p.WaitFor(condition)
	return func() {
		for i := range 5 {
			move(i)
		}
		p.Do(chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, x, y, chromedp.ButtonLeft, chromedp.ClickCount(1)))
	}
}

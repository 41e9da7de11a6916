package submits_test

import (
	"context"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// selectableView has the rows 9, 10 and 11, unless a note of the desk has taken them. The key is the query of its form's action.
var selectableView = views.Keyed1("selectable", fixture.WholeDesk, func(query string, d fixture.Desk) templ.Component {
	all := []any{`<div><i id="taken">`, len(d.Notes), `</i>`}
	for _, row := range []string{"9", "10", "11"} {
		if !slices.Contains(d.Notes, row) {
			all = append(all, `<p id="row`+row+`"><input type="checkbox" data-ls-selection form="rows" name="text" value="`+row+`"></p>`)
		}
	}
	form := views.Form(fixture.AddNote, "/note/a?"+query, views.FormAttrs(templ.Attributes{"id": "rows"}))
	return fixture.Parts(append(all, fixture.Within(form, `<button>Delete</button>`), `</div>`)...)
})

func TestCheckedRowStaysThroughAVisitAndLeavesWithoutAMessage(t *testing.T) {
	const checked = `new FormData(document.forms.rows).getAll("text").join()`
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		var order atomic.Int64
		s := fixture.NewSite(t, `<div data-ls-visit `, attribute, `><a href="/?sorted">Sort</a>`, func(context.Context) templ.Component {
			query := strconv.FormatInt(order.Load(), 10)
			return fixture.Within(views.Object(fixture.Desks.Ref("a")), selectableView.Each(query, query))
		}, `</div>`)
		s.Open(p)
		p.Click("#row9 input")
		p.Click("#row10 input")
		order.Add(1)
		p.Click("a")
		p.WaitFor(`document.forms.rows.action.endsWith("?1")`)
		fixture.WantJS(t, p, checked, "9,10")

		takeSlot(t, s, p, "10")
		fixture.WantJS(t, p, checked, "9")
		fixture.WantJS(t, p, choiceMessages, "")
	})
}

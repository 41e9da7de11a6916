package static_test

import (
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

// modalView has a modal, which the test moves to the body. Its button goes when the order has a city.
var modalView = views.Component1("portal_fields", wholeDesk, func(d desk) templ.Component {
	button := `<button id="take">Take</button>`
	if d.Order.City != "" {
		button = ""
	}
	return parts(`<div><div id="modal"><p id="editor" contenteditable>`, d.Order.Title, `</p>`, button, `</div></div>`)
})

func TestK1_UpdatesRespectTheUserInAPortal(t *testing.T) {
	s, p := newSite(t, `<div data-ls-merge>`, within(views.Object(desks.Ref("a")), modalView, laterTicksView), `</div>`), inChromium(t)
	s.storeOrder(order{Title: "ONE"})
	s.open(p)
	p.Eval(`document.body.append(modal); window.clicks = 0; take.onclick = () => clicks++`, nil)

	t.Run("the saved text of an editor is no entry", func(t *testing.T) {
		p.Click("#editor")
		p.Keys("S")
		p.Eval(`editor.blur()`, nil)
		s.deliver(p, order{Title: p.String(`editor.textContent`)})
		s.deliver(p, order{Title: "TWO"})
		wantJS(t, p, `editor.textContent`, "TWO")
	})
	t.Run("a pressed button stays, and passes the focus on", func(t *testing.T) {
		p.Press("#take")
		s.deliver(p, order{Title: "TWO", City: "Graz"})
		if p.String(`!!window.take`) != "true" {
			t.Fatal("the pressed button is gone")
		}
		p.Release("#take")
		p.WaitFor(`!window.take`)
		wantJS(t, p, `[clicks, document.activeElement.id]`, "1,modal")
	})
}

package fields_test

import (
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// modalView has a modal, which the test moves to the body. Its button goes when the order has a city.
var modalView = views.Component1("portal_fields", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
	button := `<button id="take">Take</button>`
	if d.Order.City != "" {
		button = ""
	}
	return fixture.Parts(`<div><div id="modal"><p id="editor" contenteditable>`, d.Order.Title, `</p>`, button, `</div></div>`)
})

func TestK1_UpdatesRespectTheUserInAPortal(t *testing.T) {
	s, p := fixture.NewSite(t, `<div data-ls-merge>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), modalView, fixture.LaterTicksView), `</div>`), fixture.InChromium(t)
	s.StoreOrder(fixture.Order{Title: "ONE"})
	s.Open(p)
	p.Eval(`document.body.append(modal); window.clicks = 0; take.onclick = () => clicks++`, nil)

	t.Run("the saved text of an editor is no entry", func(t *testing.T) {
		p.Click("#editor")
		p.Keys("S")
		p.Eval(`editor.blur()`, nil)
		s.Deliver(p, fixture.Order{Title: p.String(`editor.textContent`)})
		s.Deliver(p, fixture.Order{Title: "TWO"})
		fixture.WantJS(t, p, `editor.textContent`, "TWO")
	})
	t.Run("a pressed button stays, and passes the focus on", func(t *testing.T) {
		p.Press("#take")
		s.Deliver(p, fixture.Order{Title: "TWO", City: "Graz"})
		if p.String(`!!window.take`) != "true" {
			t.Fatal("the pressed button is gone")
		}
		p.Release("#take")
		p.WaitFor(`!window.take`)
		fixture.WantJS(t, p, `[clicks, document.activeElement.id]`, "1,modal")
	})
}

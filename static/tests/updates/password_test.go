package updates_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

func TestRevealedPasswordOutlastsUpdatesAndAnswers(t *testing.T) {
	const state = `[password.value, password.type, document.querySelector("[data-ls-outcome]")?.textContent]`
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		s := fixture.NewSite(t, `<div `, attribute, `>`, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.OrderView), `</div>`)
		s.Open(p)
		p.Type("#title", "taken")
		p.Type("#password", "open")
		p.Eval(`password.type = "text"; password.setSelectionRange(4, 4)`, nil)
		s.Push(p)
		p.Keys("sesame")
		fixture.WantJS(t, p, state, "opensesame,text,")

		p.Click("#save")
		fixture.WantOutcomes(t, p, "refused")
		fixture.WantJS(t, p, state, "opensesame,text,")

		p.Click("#add") // later updates are compared with a copy of the form
		p.WaitFor(`document.querySelector(".row")`)
		s.Push(p)
		fixture.WantJS(t, p, state, "opensesame,text,")

		if attribute == "" { // the merge keeps all that scripts have changed
			p.Eval(`password.value = ""`, nil)
			s.Push(p)
			fixture.WantJS(t, p, `password.type`, "password")
			p.Type("#password", "sesame")
		}

		p.Goto(s.URL + "/plain")
		fixture.WantJS(t, p, `["taken", "sesame"].map(text => JSON.stringify({...sessionStorage}).includes(text))`, "true,false")
	})
}

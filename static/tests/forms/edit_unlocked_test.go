package forms_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestE1_UnlockedFieldThatAnUpdateChangesCanBeChangedBack(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Change(func(c *fixture.Contact) { c.Role = "o" })
		s.Load(p, "/live")
		p.Eval(`edit.elements.role.value = "w"; edit.elements.role.dataset.lsRerender = ""
			edit.elements.role.dispatchEvent(new Event("change", {bubbles: true}))`, nil)
		p.WaitFor(`!edit.mailed.disabled`)
		// The update makes the form ask for another rendering.
		p.Eval(`window.answers = 0; const json = Response.prototype.json
			Response.prototype.json = function() { return json.call(this).finally(() => setTimeout(() => answers++)) }`, nil)
		s.PushChange(p, func(c *fixture.Contact) { c.Mailed = true })
		p.WaitFor(`answers > 0`)
		p.Click("#f-mailed")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Role = "w" })
	})
}

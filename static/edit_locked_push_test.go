package static_test

import "testing"

func TestE1_UnlockedFieldThatAnUpdateChangesCanBeChangedBack(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.change(func(c *contact) { c.Role = "o" })
		s.load(p, "/live")
		p.Eval(`edit.elements.role.value = "w"; edit.elements.role.dataset.lsRerender = ""
			edit.elements.role.dispatchEvent(new Event("change", {bubbles: true}))`, nil)
		p.WaitFor(`!edit.mailed.disabled`)
		// The update makes the form ask for another rendering.
		p.Eval(`window.answers = 0; const json = Response.prototype.json
			Response.prototype.json = function() { return json.call(this).finally(() => setTimeout(() => answers++)) }`, nil)
		s.pushChange(p, func(c *contact) { c.Mailed = true })
		p.WaitFor(`answers > 0`)
		p.Click("#f-mailed")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Role = "w" })
	})
}

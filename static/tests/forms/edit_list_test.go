package forms_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestE1_UntouchedListIsNoChangeAfterItsFormWasRenderedAgain(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, phones := range [][]fixture.ContactPhone{{{Number: "9"}, {Number: "2"}, {Number: "3"}}, {{Number: "2"}}} {
			s.Start(p, "/plain")
			s.Change(func(c *fixture.Contact) { c.Phones = phones })
			p.Click("#add-tag")
			p.WaitFor(`edit.querySelector(".tag + .tag")`)
			p.Type(".tag + .tag", "vip")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(func(c *fixture.Contact) { c.Phones, c.Tags = phones, append(c.Tags, fixture.ContactTag{Text: "vip"}) })
		}
	})
}

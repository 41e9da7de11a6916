package static_test

import "testing"

func TestE1_UntouchedListIsNoChangeAfterItsFormWasRenderedAgain(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, phones := range [][]contactPhone{{{"9"}, {"2"}, {"3"}}, {{"2"}}} {
			s.start(p, "/plain")
			s.change(func(c *contact) { c.Phones = phones })
			p.Click("#add-tag")
			p.WaitFor(`edit.querySelector(".tag + .tag")`)
			p.Type(".tag + .tag", "vip")
			saveEdit(t, p, "accepted")
			s.wantStored(func(c *contact) { c.Phones, c.Tags = phones, append(c.Tags, contactTag{"vip"}) })
		}
	})
}

package static_test

import "testing"

const tickedTeams = `[...edit.querySelectorAll("[name=teams]:checked")].map(e => e.value).join()`

func teamsAre(teams ...string) func(*contact) { return func(c *contact) { c.Teams = teams } }

func TestE2_GroupIsOneField(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for _, path := range []string{"/live", "/plain", "/bare"} {
			for _, theirs := range []string{"c", "new"} { // the form has no box for "new" yet
				for choice, want := range map[string][]string{"mine": {"a", "b"}, "saved": {theirs}} {
					s.start(p, path)
					p.Click("#team-b")
					if s.change(teamsAre(theirs)); path != "/live" {
						saveEdit(t, p, "refused")
					}
					waitConflicts(p, "teams="+theirs)
					wantJS(t, p, tickedTeams, "a,b")
					chooseInConflict(p, "teams", choice)
					waitConflicts(p, "")
					saveEdit(t, p, "accepted")
					s.wantStored(teamsAre(want...))
				}
			}
		}

		s.start(p, "/live")
		retype(p, ".alias", "Mine")
		s.pushChange(p, func(c *contact) { c.Aliases = []string{"An", "Theirs"} })
		chooseInConflict(p, "aliases", "mine")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Aliases = []string{"Mine", "Annie"} })
	})
}

func TestE6_GroupWithoutAnEntryFollowsUpdates(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live")
		p.Click("#team-b")
		p.Click("#team-b")
		s.pushChange(p, teamsAre("c"))
		wantJS(t, p, tickedTeams, "c")
		p.Click("#team-b")
		saveEdit(t, p, "accepted")
		s.pushChange(p, teamsAre("a", "new"))
		wantJS(t, p, tickedTeams, "a,new")
		wantJS(t, p, `conflictsSeen`, "")
	})
}

func TestE4_GroupWithAnEntryOffersWhatAnUpdateEnables(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live")
		p.Click("#team-b")
		s.pushChange(p, func(c *contact) { c.Role = "w" })
		p.Click("#team-board")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Role, c.Teams = "w", []string{"a", "b", "board"} })

		// A browser does not send a box that is disabled, and the user has not unticked it.
		p.Click("#team-a")
		s.pushChange(p, func(c *contact) { c.Role = "r" })
		saveEdit(t, p, "accepted")
		s.wantStored(teamsAre("b", "board"))
	})
}

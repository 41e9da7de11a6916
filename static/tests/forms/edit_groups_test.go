package forms_test

import (
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const tickedTeams = `[...edit.querySelectorAll("[name=teams]:checked")].map(e => e.value).join()`

func teamsAre(teams ...string) func(*fixture.Contact) {
	return func(c *fixture.Contact) { c.Teams = teams }
}

func TestE2_GroupIsOneField(t *testing.T) {
	seedtest.Slow(t)
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, path := range []string{"/live", "/plain", "/bare"} {
			for _, theirs := range []string{"c", "new"} { // the form has no box for "new" yet
				for choice, want := range map[string][]string{"mine": {"a", "b"}, "saved": {theirs}} {
					s.Start(p, path)
					p.Click("#team-b")
					if s.Change(teamsAre(theirs)); path != "/live" {
						fixture.SaveEdit(t, p, "refused")
					}
					fixture.WaitConflicts(p, "teams="+theirs)
					fixture.WantJS(t, p, tickedTeams, "a,b")
					fixture.ChooseInConflict(p, "teams", choice)
					fixture.WaitConflicts(p, "")
					fixture.SaveEdit(t, p, "accepted")
					s.WantStored(teamsAre(want...))
				}
			}
		}

		s.Start(p, "/live")
		fixture.Retype(p, ".alias", "Mine")
		s.PushChange(p, func(c *fixture.Contact) { c.Aliases = []string{"An", "Theirs"} })
		fixture.ChooseInConflict(p, "aliases", "mine")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Aliases = []string{"Mine", "Annie"} })
	})
}

func TestE6_GroupWithoutAnEntryFollowsUpdates(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		p.Click("#team-b")
		p.Click("#team-b")
		s.PushChange(p, teamsAre("c"))
		fixture.WantJS(t, p, tickedTeams, "c")
		p.Click("#team-b")
		fixture.SaveEdit(t, p, "accepted")
		s.PushChange(p, teamsAre("a", "new"))
		fixture.WantJS(t, p, tickedTeams, "a,new")
		fixture.WantJS(t, p, `conflictsSeen`, "")
	})
}

func TestE4_GroupWithAnEntryOffersWhatAnUpdateEnables(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		p.Click("#team-b")
		s.PushChange(p, func(c *fixture.Contact) { c.Role = "w" })
		p.Click("#team-board")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Role, c.Teams = "w", []string{"a", "b", "board"} })

		// A browser does not send a box that is disabled, and the user has not unticked it.
		p.Click("#team-a")
		s.PushChange(p, func(c *fixture.Contact) { c.Role = "r" })
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(teamsAre("b", "board"))
	})
}

func TestE2_RestoredGroupIsOneField(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for name, way := range map[string][2]func(){
			"Back": {func() { p.Click("#away") }, func() { p.Eval(fixture.GoBack, nil) }},
			"a sign-in": {func() {
				s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
					if fixture.IsSubmit(r) {
						http.Redirect(w, r, "/other", http.StatusSeeOther)
						return
					}
					next.ServeHTTP(w, r)
				})
				p.Click("#save")
			}, func() { s.InterceptWith(nil); s.Load(p, "/plain") }},
		} {
			s.Start(p, "/plain")
			p.Click("#team-b")
			way[0]()
			p.WaitFor(`document.title === "/other"`)
			s.Change(teamsAre("c"))
			way[1]()
			fixture.WaitConflicts(p, "teams=c")
			fixture.ChooseInConflict(p, "teams", "mine")
			p.Eval(`outcomes.length = 0`, nil)
			fixture.SaveEdit(t, p, "accepted")
			if got := s.Card().Contact.Teams; len(got) != 2 || got[0] != "a" {
				t.Errorf("after %s, the stored teams are %v, want [a b]", name, got)
			}
		}
	})
}

func TestE3_OwnSaveIsNoConflictIfAnUpdateEnablesAChoiceMeanwhile(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		arrived, gate := make(chan struct{}, 1), make(chan struct{})
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if fixture.IsSubmit(r) {
				arrived <- struct{}{}
				<-gate
			}
			next.ServeHTTP(w, r)
		})
		p.Click("#team-b")
		p.Click("#save")
		<-arrived
		s.InterceptWith(nil)
		s.PushChange(p, func(c *fixture.Contact) { c.Role = "w" })
		p.Click("#team-c")
		close(gate)
		fixture.WantOutcomes(t, p, "accepted")
		s.AwaitPush(p)
		p.WaitFor(`!edit.ariaBusy`)
		fixture.WantJS(t, p, fixture.ShownConflicts, "")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Role, c.Teams = "w", []string{"a", "b", "c"} })
	})
}

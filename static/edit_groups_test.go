package static_test

import (
	"net/http"
	"testing"
)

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

func TestE2_RestoredGroupIsOneField(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		for name, way := range map[string][2]func(){
			"Back": {func() { p.Click("#away") }, func() { p.Eval(goBack, nil) }},
			"a sign-in": {func() {
				s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
					if isSubmit(r) {
						http.Redirect(w, r, "/other", http.StatusSeeOther)
						return
					}
					next.ServeHTTP(w, r)
				})
				p.Click("#save")
			}, func() { s.interceptWith(nil); s.load(p, "/plain") }},
		} {
			s.start(p, "/plain")
			p.Click("#team-b")
			way[0]()
			p.WaitFor(`document.title === "/other"`)
			s.change(teamsAre("c"))
			way[1]()
			waitConflicts(p, "teams=c")
			chooseInConflict(p, "teams", "mine")
			p.Eval(`outcomes.length = 0`, nil)
			saveEdit(t, p, "accepted")
			if got := s.card().Contact.Teams; len(got) != 2 || got[0] != "a" {
				t.Errorf("after %s, the stored teams are %v, want [a b]", name, got)
			}
		}
	})
}

func TestE3_OwnSaveIsNoConflictIfAnUpdateEnablesAChoiceMeanwhile(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live")
		arrived, gate := make(chan struct{}, 1), make(chan struct{})
		s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if isSubmit(r) {
				arrived <- struct{}{}
				<-gate
			}
			next.ServeHTTP(w, r)
		})
		p.Click("#team-b")
		p.Click("#save")
		<-arrived
		s.interceptWith(nil)
		s.pushChange(p, func(c *contact) { c.Role = "w" })
		p.Click("#team-c")
		close(gate)
		wantOutcomes(t, p, "accepted")
		s.awaitPush(p)
		p.WaitFor(`!edit.ariaBusy`)
		wantJS(t, p, shownConflicts, "")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Role, c.Teams = "w", []string{"a", "b", "c"} })
	})
}

package main

import (
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/features/chat"
	"example.com/myapp/features/clients"
	"example.com/myapp/features/deals"
	"example.com/myapp/features/notes"
	"example.com/myapp/features/scoreboard"
	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

func TestTeamIsReachedFromTheStartPageAndTheSwitcher(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	sitetest.Want(t, "with one team", ada.Load("/").URL(), "/teams/acme/customers")
	s.Join("ben", "beta", "owner")
	sitetest.Want(t, "with two teams", ben.Load("/").Text("h1"), "Teams")
	s.Post(ben, "/teams/beta/memberships", `{"email": "ada@example.com"}`)
	sitetest.Want(t, "with an invitation", ada.Load("/").Text("#invitations b"), "beta")

	page := ben.Load("/teams/acme/deals?q=secret&new=1")
	page.Goto(page.Find("#switch-to-beta")[0].Attr("href"))
	sitetest.Want(t, "after a switch", page.URL(), "/teams/beta/deals")
	sitetest.Want(t, "current items of the menu", len(page.Find("#menu [aria-current]")), 1)
	sitetest.Want(t, "unknown section", ben.Load("/teams/beta?section=/../../ops").URL(), "/teams/beta/customers")
}

func TestSwitcherFollowsTheTeamsAndTellsThemApart(t *testing.T) {
	t.Parallel()
	s, _, ben := openTeamSite(t)
	s.Join("ben", "beta", "owner")
	page := ben.Get("/teams/acme/deals")
	s.Exec(`UPDATE teams SET name = (SELECT name FROM teams WHERE id = 'acme') WHERE id = 'beta'`)
	page.WaitText("#switch-to-beta small", "ben@example.com")
	page.WaitText("#switch-to-acme small", "ada@example.com")
	s.Exec(`DELETE FROM memberships WHERE team_id = 'beta'`)
	page.WaitNone("#switch-to-beta")
}

func TestMenuHasTheItemsOfTheTeamFirstAndTheOthersUnderAHeading(t *testing.T) {
	t.Parallel()
	s := openSiteOn(t, newApp([]site.Feature{chat.Feature, deals.Feature, notes.Feature, clients.Feature}), "")
	ada, _ := s.foundAcme()
	menuOf := func(path string) string {
		var items []string
		for _, item := range ada.Load(path).Find("#menu > *") {
			items = append(items, item.Text())
		}
		return strings.Join(items, ", ")
	}
	sitetest.Want(t, "in the team", menuOf("/teams/acme/deals"), "Deals, Clients, Members, Outside this team, Teams, Public chat, Notes")
	sitetest.Want(t, "outside", menuOf("/notes"), "Teams, Public chat, Notes")
}

func TestTeamPageWithOnlyAnActorEndsAfterARemovalBySQL(t *testing.T) {
	t.Parallel()
	s, _, ben := openTeamSite(t)
	pages := []*webtest.Page{ben.Get("/teams/acme/scoreboard"), ben.Get("/teams/acme/scoreboard", webtest.LongPolling())}
	s.Exec(`DELETE FROM memberships WHERE role = 'member'`)
	for _, page := range pages {
		page.Wait(".team-switcher > [data-ls-status=denied]")
		page.Wait("main [data-ls-scope][data-ls-status=denied]")
	}
}

func TestTeamIsDeletedWithItsRowsAndActors(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	s.Join("ada", "beta", "owner")
	s.Exec(`INSERT INTO clients (id, team_id, created, name) SELECT id, id, 1, 'Client' FROM teams`)
	s.Exec(`INSERT INTO deals (id, team_id, created, title, client_id) SELECT id, id, 1, 'Deal', id FROM teams`)
	for _, team := range []site.TeamID{"acme", "beta"} {
		sitetest.Want(t, "add", s.Post(ada, team.Path("/scoreboard"), `{"amount": 7}`), http.StatusOK)
	}
	total := func(team site.TeamID) string { return ada.Load(team.Path("/scoreboard")).Text("main output") }
	page := ben.Get("/teams/acme/scoreboard")

	sitetest.Want(t, "delete", s.Post(ada, acmePage+"/delete", `{"confirmation": " acme "}`), http.StatusOK)
	page.Wait("main [data-ls-status=denied]")
	for _, name := range []string{"teams", "memberships", "clients", "deals"} {
		s.waitForCount(name, 1)
	}
	s.WaitUntilDestroyed(scoreboard.Actors, "acme")
	s.Join("ada", "acme", "owner") // only a test can use the id again
	sitetest.Want(t, "total of the deleted team", total("acme"), "0")
	sitetest.Want(t, "total of the other team", total("beta"), "7")
}

func TestMembersWithEqualNamesCanBeToldApart(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	s.Exec(`UPDATE users SET name = 'Alex'`)
	form := ada.Get("/teams/acme/deals?new=1").Form("dialog form").Fill("title", "Tea")
	form.Choose("seller_id", "al", "Alex (ben@example.com)").Press("Add deal")
	sitetest.Want(t, "deals of ben", s.Count(`deals JOIN users u ON u.id = seller_id WHERE u.email = 'ben@example.com'`), 1)
}

func TestReminderFindsTheUsualSlips(t *testing.T) {
	for _, slip := range []string{
		`SELECT 1 FROM users u JOIN deals d ON d.seller_id = u.id`,
		`SELECT 1 FROM deals d JOIN clients c ON c.team_id = d.team_id`,
		`select team_id from deals`,
		`update deals d set title = $1`,
		"-- the newest\nSELECT 1 FROM deals",
		` FROM deals WHERE id = $1`,
		`INSERT INTO deals (id, team_id) SELECT $1, $2 FROM deals WHERE id = $3`,
	} {
		sitetest.Want(t, slip, lacksTeam(slip, []string{"deals"}), true)
	}
	for _, text := range []string{
		`SELECT 1 FROM deals d WHERE d.team_id = ANY($1)`,
		`INSERT INTO deals (id, team_id, title) VALUES ($1, $2, $3)`,
		`(SELECT title FROM deals WHERE id = s.deal_id AND team_id = s.team_id)`,
		`LEFT JOIN deals d ON d.id = s.deal_id`,
		`You may not update deals.`,
	} {
		sitetest.Want(t, text, lacksTeam(text, []string{"deals"}), false)
	}
}

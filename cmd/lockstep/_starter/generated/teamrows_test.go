package main

import (
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/features/deals"
	"example.com/myapp/features/stages"
	"example.com/myapp/internal/sitetest"
)

func TestRowsThatReferToEachOtherAreDeletedOnlyWithTheirTeam(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada, ben := s.User("ada"), s.User("ben")
	s.Join("ada", "acme", "owner")
	s.Join("ben", "beta", "owner")
	s.Exec(`
		INSERT INTO fees (id, created, amount) VALUES ('low', 1, 1), ('high', 2, 2);
		INSERT INTO clients (id, team_id, created, name) VALUES ('c', 'acme', 1, 'Mill');
		INSERT INTO deals (id, team_id, created, title) SELECT id, id, 1, 'Deal' FROM teams;
		UPDATE deals SET client_id = 'c', seller_id = (SELECT id FROM users WHERE name = 'ada') WHERE team_id = 'acme';
		INSERT INTO stages (id, team_id, created, deal_id, fee_id, done)
		VALUES ('r01', 'acme', 1, 'acme', 'low', false), ('r02', 'acme', 2, 'acme', 'low', false)`)
	s.Exec(`UPDATE stages SET previous_id = CASE id WHEN 'r01' THEN 'r02' ELSE 'r01' END`)

	form := ada.Get("/teams/acme/clients").Form("#selection")
	form.Fill("ids", "c").Press("Delete")
	sitetest.Want(t, "a team's row", form.Alert(), "Nothing was deleted, because “Mill” is still used in Deals.")
	fees := ben.Get("/fees?sort=amount")
	form = fees.Form("#selection")
	form.Fill("ids", fees.Find("tbody [name=ids]")[0].Attr("value")).Press("Delete")
	sitetest.Want(t, "a shared row", form.Alert(), "Nothing was deleted, because “$0.01” is still used in Stages.")

	s.Exec(`DELETE FROM teams WHERE id = 'acme'`)
	left := [4]int{s.Count("clients"), s.Count("deals"), s.Count("stages"), s.Count("fees")}
	sitetest.Want(t, "clients, deals, stages and fees", left, [4]int{0, 1, 0, 2})
}

func TestEachQueryOfATeamFollowsItsMembersAndHasKeys(t *testing.T) {
	for _, query := range actors.Rules(slices.Concat(deals.Feature.Rules, stages.Feature.Rules)...).Types {
		def := query.Definition()
		sitetest.Want(t, def.Name+" follows memberships", slices.Contains(def.LiveQuery.RuleTables, "memberships"), true)
		for _, name := range slices.Concat(def.LiveQuery.Tables, def.LiveQuery.RuleTables) {
			sitetest.Want(t, def.Name+" has a key for "+name, def.LiveQuery.Keys[name].Column == "team_id", name != "users" && name != "fees")
		}
	}
}

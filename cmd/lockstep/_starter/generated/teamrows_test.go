package main

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestDealKeepsASellerWhoHasLeft(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithDeals(t)
	s.join("ben", "acme", "member")
	ada.Get("/teams/acme/deals?edit=r30").Form("dialog form").Choose("seller_id", "be", "ben").Press("Save")
	s.exec(`DELETE FROM memberships WHERE role = 'member'`)

	page := ada.Get("/teams/acme/deals?edit=r30")
	want(t, "dialog", page.Find("[role=combobox][name$=seller_id]")[0].Attr("value"), "ben")
	seller := page.Form("dialog form").Values().Get("seller_id")
	page.Form("dialog form").Fill("title", "Changed").Press("Save")
	page.WaitText("#deal-r30 th", "Changed")
	want(t, "list", page.Text("#deal-r30 [data-label=Seller]"), "ben")

	s.exec(`DELETE FROM deals WHERE id = 'r30'`)
	s.exec(`UPDATE users SET name = 'Unknown to ada' WHERE name = 'ben'`)
	for _, dialog := range []string{"new=1", "edit=r01"} {
		other := ada.Load("/teams/acme/deals?" + dialog)
		answer := other.Submit("dialog form", url.Values{"title": {"Forged"}, "seller_id": {seller}})
		want(t, dialog, answer.Status, http.StatusUnprocessableEntity)
		want(t, "shows his name", strings.Contains(other.Find("body")[0].HTML(), "Unknown to ada"), false)
	}
}

func TestPushedDialogOffersOnlyTheRowsOfItsTeam(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithDeals(t)
	s.join("ada", "beta", "member")
	page := ada.Get("/teams/acme/deals?edit=r01")
	ada.Get("/teams/beta/deals?new=1")
	s.exec(`UPDATE deals SET title = 'Pushed', client_id = NULL WHERE id = 'r01'`)
	page.WaitText("dialog h2", "Edit “Pushed”")
	want(t, "clients", len(page.Find(`[name=client_id] option:not([value=""])`)), 1)
	want(t, "action", page.Find("dialog form")[0].Attr("action"), "/teams/acme/deals/r01")
}

func TestValueIsUniqueOnlyInItsTeam(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithClients(t)
	want(t, "acme", s.post(ada, "/teams/acme/clients", `{"name": "Sample 01"}`), http.StatusUnprocessableEntity)
	want(t, "beta", s.post(ben, "/teams/beta/clients", `{"name": "Sample 01"}`), http.StatusOK)
}

func TestRowsThatReferToEachOtherAreDeletedOnlyWithTheirTeam(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithStages(t)
	s.exec(`INSERT INTO clients (id, team_id, created, name) VALUES ('c', 'acme', 1, 'Mill')`)
	s.exec(`UPDATE deals SET client_id = 'c', seller_id = id WHERE team_id = 'acme'`)
	s.exec(`UPDATE stages SET previous_id = CASE id WHEN 'r01' THEN 'r02' ELSE 'r01' END`)

	form := ada.Get("/teams/acme/clients").Form("#selection")
	form.Fill("ids", "c").Press("Delete")
	want(t, "a team's row", form.Alert(), "Nothing was deleted, because “Mill” is still used in Deals.")
	fees := ben.Get("/fees?sort=amount")
	form = fees.Form("#selection")
	form.Fill("ids", fees.Find("tbody [name=ids]")[0].Attr("value")).Press("Delete")
	want(t, "a shared row", form.Alert(), "Nothing was deleted, because “$0.01” is still used in Stages.")

	s.exec(`DELETE FROM teams WHERE id = 'acme'`)
	left := [4]int{s.count("clients"), s.count("deals"), s.count("stages"), s.count("fees")}
	want(t, "clients, deals, stages and fees", left, [4]int{0, 1, 0, 2})
}

func TestScoreboardEndsWithItsTeam(t *testing.T) {
	s := openSite(t)
	ada := s.user("ada")
	s.join("ada", "acme", "owner")
	want(t, "message", s.post(ada, "/teams/acme/scoreboard", `{"amount": 7}`), http.StatusOK)
	want(t, "deletion", s.post(ada, "/teams/acme/memberships/delete", `{"confirmation": "acme"}`), http.StatusOK)

	s.waitForCount("teams", 0)
	s.join("ada", "acme", "owner") // only a test can use the id again
	for start := time.Now(); ada.Load("/teams/acme/scoreboard").Text("main output") != "0"; time.Sleep(20 * time.Millisecond) {
		if time.Since(start) > time.Minute {
			t.Fatal("the actor still has its total")
		}
	}
}

func TestEachQueryOfATeamFollowsItsMembersAndHasKeys(t *testing.T) {
	for _, query := range slices.Concat(dealFeature().types, stageFeature().types) {
		def := query.Definition()
		want(t, def.Name+" follows memberships", slices.Contains(def.LiveQuery.RuleTables, "memberships"), true)
		for _, name := range slices.Concat(def.LiveQuery.Tables, def.LiveQuery.RuleTables) {
			want(t, def.Name+" has a key for "+name, def.LiveQuery.Keys[name].Column == "team_id", name != "users" && name != "fees")
		}
	}
}

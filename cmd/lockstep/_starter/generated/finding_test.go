package main

import (
	"net/url"
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestListIsFilteredAndSearchedByAReference(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithMill(t)
	s.Exec(`UPDATE imprints SET due = '2027-02-01' WHERE id IN ('m07', 'f01')`)
	sitetest.Want(t, "search", textsOf(ada.Load(allImprints+"?q=forge"), "tbody th"), "Week 31")
	page := ada.Load(allImprints + "?composer_id=mill&due-from=2027-01-02")
	sitetest.Want(t, "rows", textsOf(page, "tbody th"), "Week 7")
	sitetest.Want(t, "options", textsOf(page, "#filter-composer_id option"), "All, Forge, Mill")
	sitetest.Want(t, "chosen", page.Text("#filter-composer_id [selected]"), "Mill")
	sitetest.Want(t, "another team's", ada.Load(allImprints+"?composer_id=spy").Text("#filter-composer_id [selected]"), "Not in this list")
}

func TestPageOfARowLeadsBackToItsList(t *testing.T) {
	t.Parallel()
	_, ada, _ := siteWithMill(t)
	for _, list := range []string{allImprints, allImprints + "?q=week&sort=due&status=draft", millsPage + "/imprints?page=2"} {
		page := ada.Load(list)
		page.Goto(page.Find("tbody th a")[0].Attr("href"))
		page.Goto(page.Find(`.page-header a[href*="edit-row"]`)[0].Attr("href"))
		page.Form("dialog form").Fill("subject", "Week 0").Press("Save")
		sitetest.Want(t, "the link after an edit", page.Find("main a")[0].Attr("href"), list)

		page.Goto(page.Find(`.page-header a[href*="edit-row"]`)[0].Attr("href"))
		page.Form("#delete").Submit()
		sitetest.Want(t, "after Delete", page.URL(), list)
	}
	for _, from := range []string{"https://other.example/teams/acme/imprints", "//other.example/imprints", "/teams/beta/imprints", "/teams/acme/../imprints"} {
		page := ada.Load(allImprints + "/m10?from-list=" + url.QueryEscape(from))
		sitetest.Want(t, "the link for "+from, page.Find("main a")[0].Attr("href"), allImprints)
	}
}

func TestRowUnderAnotherIsOfferedWithItsParent(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	s.Exec(`
		INSERT INTO tickets (id, team_id, created, title) VALUES ('a', 'acme', 1, 'Roof'), ('b', 'acme', 2, 'Cellar');
		INSERT INTO photos (id, team_id, created, caption, ticket_id) VALUES ('pa', 'acme', 1, 'Before', 'a'), ('pb', 'acme', 2, 'Before', 'b')`)
	page := ada.Get("/teams/acme/prints?new=1")
	page.Form("dialog form").Choose("photo_id", "roof", "Before (Roof)").Press("Add print")
	sitetest.Want(t, "stored", s.Count(`prints WHERE photo_id = 'pa'`), 1)
	page.WaitText("tbody th", "Before (Roof)")
	s.Exec(`UPDATE tickets SET title = 'Attic' WHERE id = 'a'`)
	page.WaitText("tbody th", "Before (Attic)")
}

package main

// The composers and imprints are the customers and invoices of docs/guide/related-records.md.

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

const (
	millsPage   = "/teams/acme/composers/mill"
	allImprints = "/teams/acme/imprints"
)

// siteWithMill has the team acme of ada and ben, in which Mill has the imprints m01 to m30, and Forge has f01. Ben is in beta too.
func siteWithMill(t *testing.T) (s wholeSite, ada, ben *webtest.Visitor) {
	s, ada, ben = openTeamSite(t)
	s.Join("ben", "beta", "owner")
	s.Exec(`
		INSERT INTO composers (id, team_id, created, name) VALUES ('mill', 'acme', 1, 'Mill'), ('forge', 'acme', 2, 'Forge'), ('spy', 'beta', 3, 'Spy');
		INSERT INTO services (id, team_id, created, name) VALUES ('tea', 'acme', 1, 'Tea'), ('jam', 'acme', 2, 'Jam'), ('secret', 'beta', 3, 'Secret')`)
	const insert = `INSERT INTO imprints (id, team_id, created, subject, composer_id, status, due) VALUES ('%s', 'acme', %d, 'Week %[2]d', '%s', 'draft', '2027-01-01')`
	for n := 1; n <= 30; n++ {
		s.Exec(fmt.Sprintf(insert, fmt.Sprintf("m%02d", n), n, "mill"))
	}
	s.Exec(fmt.Sprintf(insert, "f01", 31, "forge"))
	return s, ada, ben
}

func TestListStaysOnThePageOfItsParent(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithMill(t)
	page := ada.Get(millsPage)
	sitetest.Want(t, "address", page.URL(), millsPage+"/imprints")
	sitetest.Want(t, "rows", page.Text("#total"), "1–25 of 30")
	for _, link := range page.Find(".related a:not(tbody a, [href$=locations])") {
		if href := link.Attr("href"); href != "#bulk" && !strings.HasPrefix(href, millsPage+"/imprints") {
			t.Errorf("%s leaves the page", href)
		}
	}
	sitetest.Want(t, "search", ada.Load(millsPage+"/imprints?q=31").Text(".related h2"), "No imprints match")
	sitetest.Want(t, "export", strings.Count(s.Download(ada, millsPage+"/imprints.csv"), "\n"), 31)

	s.Exec(`UPDATE imprints SET composer_id = 'mill'`)
	page.WaitText("#total", "1–25 of 31")
	page.Goto(millsPage + "/imprints?page=2")
	page.Form("#selection").Fill("ids", "m01").Press("Delete")
	sitetest.Want(t, "after a delete", page.URL(), millsPage+"/imprints?page=2")
}

func TestEditOfAParentReturnsToItsTab(t *testing.T) {
	t.Parallel()
	_, ada, ben := siteWithMill(t)
	const tab = millsPage + "/imprints?page=2&sort=due"
	other := ben.Get(millsPage)
	for i, page := range []*webtest.Page{ada.Get(tab), ada.Load(tab)} {
		page.Goto(page.Find(".page-header a")[0].Attr("href"))
		page.Form("dialog form").Fill("name", "forge").Press("Save")
		sitetest.Want(t, "error", page.Form("dialog form").Errors()["name"], "Another record already has this value.")
		sitetest.Want(t, "the list behind it", page.Text("#total"), "26–30 of 30")

		name := fmt.Sprint("Mill <b>", i)
		page.Form("dialog form").Fill("name", name).Press("Save")
		sitetest.Want(t, "next page", page.URL(), tab)
		other.WaitText("h1", name)
		other.WaitText("title", name+" · myapp")
	}
	page := ada.Load(millsPage + "?edit-row=1")
	page.Form("#delete").Submit()
	sitetest.Want(t, "a delete without JavaScript", page.Form("#delete").Alert(), "Nothing was deleted, because “Mill <b>1” is still used in Imprints.")
}

func TestNewRowReturnsWithoutJavaScriptIfItsParentWasDeleted(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithMill(t)
	for i, list := range []string{allImprints, "/teams/acme/composers/gone/imprints"} {
		s.Exec(`INSERT INTO composers (id, team_id, created, name) VALUES ('gone', 'acme', 4, 'Gone')`)
		page := ada.Load(list + "?new=1")
		form := page.Form("dialog form").Fill("subject", "Late").Fill("composer_id", "gone").Fill("due", "2027-03-04")
		s.Exec(`DELETE FROM composers WHERE id = 'gone'`)
		form.Press("Add imprint")
		form = page.Form("dialog form")
		sitetest.Want(t, "reason on "+list, form.Errors()["composer_id"], "This no longer exists. Choose another.")
		form.Fill("composer_id", "forge").Press("Add imprint")
		sitetest.Want(t, "message", strings.Contains(page.Text("body"), "The imprint is added."), true)
		sitetest.Want(t, "stored", s.Count(`imprints WHERE subject = 'Late' AND due = '2027-03-04'`), i+1)
	}
}

func TestPageOfAnUnknownRowIsNotFound(t *testing.T) {
	t.Parallel()
	s, _, ben := siteWithMill(t)
	for _, id := range []string{"mill", "none"} {
		for _, rest := range []string{"", "/imprints", "/imprints?new=1"} {
			sitetest.Want(t, id+rest, s.Get(ben, "/teams/beta/composers/"+id+rest).StatusCode, http.StatusNotFound)
		}
	}
	sitetest.Want(t, "lines of the export", strings.Count(s.Download(ben, "/teams/beta/composers/mill/imprints.csv"), "\n"), 1)
	for _, id := range []string{"%00", "%FF"} { // no live query has such a parameter, so no rule can allow it
		sitetest.Want(t, "export under "+id, s.Get(ben, "/teams/beta/composers/"+id+"/imprints.csv").StatusCode, http.StatusBadRequest)
	}
}

func TestTabIsHiddenAndRefusedWithoutItsRight(t *testing.T) {
	t.Parallel()
	forOwners := slices.Clone(features)
	for i := range forOwners {
		forOwners[i].Related = slices.Clone(forOwners[i].Related)
		for j := range forOwners[i].Related {
			forOwners[i].Related[j].May = func(r *http.Request) error { return site.IsTeamOwner(r.Context(), site.TeamOf(r)) }
		}
	}
	s := openSiteOn(t, newApp(forOwners), "")
	ada, ben := s.foundAcme()
	s.Exec(`INSERT INTO composers (id, team_id, created, name) VALUES ('mill', 'acme', 1, 'Mill')`)
	sitetest.Want(t, "an owner's tabs", len(ada.Load(millsPage).Find(".related nav[aria-label='Related lists'] a")), 2)
	sitetest.Want(t, "a member's tabs", len(ben.Load(millsPage).Find(".related")), 0)
	sitetest.Want(t, "his request", s.Get(ben, millsPage+"/imprints").StatusCode, http.StatusForbidden)
}

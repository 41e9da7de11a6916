package main

// The composers and imprints are the customers and invoices of docs/guide/related-records.md.

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const (
	millsPage   = "/teams/acme/composers/mill"
	allImprints = "/teams/acme/imprints"
)

// siteWithMill has the team acme of ada and ben, in which Mill has the imprints m01 to m30, and Forge has f01. Ben is in beta too.
func siteWithMill(t *testing.T) (s site, ada, ben *webtest.Visitor) {
	s, ada, ben = openTeamSite(t)
	s.join("ben", "beta", "owner")
	s.exec(`
		INSERT INTO composers (id, team_id, created, name) VALUES ('mill', 'acme', 1, 'Mill'), ('forge', 'acme', 2, 'Forge'), ('spy', 'beta', 3, 'Spy');
		INSERT INTO services (id, team_id, created, name) VALUES ('tea', 'acme', 1, 'Tea'), ('jam', 'acme', 2, 'Jam'), ('secret', 'beta', 3, 'Secret')`)
	const insert = `INSERT INTO imprints (id, team_id, created, subject, composer_id, status, due) VALUES ('%s', 'acme', %d, 'Week %[2]d', '%s', 'draft', '2027-01-01')`
	for n := 1; n <= 30; n++ {
		s.exec(fmt.Sprintf(insert, fmt.Sprintf("m%02d", n), n, "mill"))
	}
	s.exec(fmt.Sprintf(insert, "f01", 31, "forge"))
	return s, ada, ben
}

func TestListStaysOnThePageOfItsParent(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithMill(t)
	page := ada.Get(millsPage)
	want(t, "address", page.URL(), millsPage+"/imprints")
	want(t, "rows", page.Text("#total"), "1–25 of 30")
	for _, link := range page.Find(".related a:not(tbody a)") {
		if href := link.Attr("href"); href != "#bulk" && !strings.HasPrefix(href, millsPage+"/imprints") {
			t.Errorf("%s leaves the page", href)
		}
	}
	want(t, "search", ada.Load(millsPage+"/imprints?q=31").Text(".related h2"), "No imprints match")
	want(t, "export", strings.Count(s.download(ada, millsPage+"/imprints.csv"), "\n"), 31)

	s.exec(`UPDATE imprints SET composer_id = 'mill'`)
	page.WaitText("#total", "1–25 of 31")
	page.Goto(millsPage + "/imprints?page=2")
	page.Form("#selection").Fill("ids", "m01").Press("Delete")
	want(t, "after a delete", page.URL(), millsPage+"/imprints?page=2")
}

func TestEditOfAParentReturnsToItsTab(t *testing.T) {
	t.Parallel()
	_, ada, ben := siteWithMill(t)
	const tab = millsPage + "/imprints?page=2&sort=due"
	other := ben.Get(millsPage)
	for i, page := range []*webtest.Page{ada.Get(tab), ada.Load(tab)} {
		page.Goto(page.Find(".page-header a")[0].Attr("href"))
		page.Form("dialog form").Fill("name", "forge").Press("Save")
		want(t, "error", page.Form("dialog form").Errors()["name"], "Another record already has this value.")
		want(t, "the list behind it", page.Text("#total"), "26–30 of 30")

		name := fmt.Sprint("Mill <b>", i)
		page.Form("dialog form").Fill("name", name).Press("Save")
		want(t, "next page", page.URL(), tab)
		other.WaitText("h1", name)
		other.WaitText("title", name+" · "+appName)
	}
	page := ada.Load(millsPage + "?edit-row=1")
	page.Form("#delete").Submit()
	want(t, "a delete without JavaScript", page.Form("#delete").Alert(), "Nothing was deleted, because “Mill <b>1” is still used in Imprints.")
}

func TestPageOfAnUnknownRowIsNotFound(t *testing.T) {
	t.Parallel()
	s, _, ben := siteWithMill(t)
	for _, id := range []string{"mill", "none"} {
		for _, rest := range []string{"", "/imprints", "/imprints?new=1"} {
			want(t, id+rest, s.get(ben, "/teams/beta/composers/"+id+rest).StatusCode, http.StatusNotFound)
		}
	}
	want(t, "lines of the export", strings.Count(s.download(ben, "/teams/beta/composers/mill/imprints.csv"), "\n"), 1)
	for _, id := range []string{"%00", "%FF"} { // no live query has such a parameter, so no rule can allow it
		want(t, "export under "+id, s.get(ben, "/teams/beta/composers/"+id+"/imprints.csv").StatusCode, http.StatusBadRequest)
	}
}

func TestTabIsHiddenAndRefusedWithoutItsRight(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithMill(t)
	for _, f := range s.features {
		for i := range f.related {
			f.related[i].may = func(r *http.Request) error { return isTeamOwner(r.Context(), teamOf(r)) }
		}
	}
	want(t, "an owner's tabs", len(ada.Load(millsPage).Find(".related nav[aria-label='Related lists'] a")), 1)
	want(t, "a member's tabs", len(ben.Load(millsPage).Find(".related")), 0)
	want(t, "his request", s.get(ben, millsPage+"/imprints").StatusCode, http.StatusForbidden)
}

func TestOverdueImprintIsRemindedOnce(t *testing.T) {
	t.Parallel()
	s, _, _ := siteWithLines(t)
	s.exec(`UPDATE composers SET email = 'mill@example.com'; UPDATE imprints SET status = 'sent' WHERE id IN ('m01', 'm02')`)
	s.exec(`UPDATE imprints SET due = '2027-01-02' WHERE id = 'm02'`)
	night := actors.JobCall[actors.None]{Time: time.Date(2027, 1, 2, 3, 0, 0, 0, time.UTC)}
	for range 2 {
		must(t, s.markOverdue(t.Context(), night))
	}
	want(t, "first night", s.nextMail().body, "Please pay $5.00 for “Week 1”.\n")
	night.Time = night.Time.AddDate(0, 0, 1)
	must(t, s.markOverdue(t.Context(), night))
	want(t, "second night", s.nextMail().body, "Please pay $9.00 for “Week 2”.\n")
}

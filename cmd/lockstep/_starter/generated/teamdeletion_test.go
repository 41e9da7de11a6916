package main

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

const confirmAcme = `{"confirmation": "acme"}`

// insertNumbered runs an INSERT … SELECT … FROM numbers, whose column n counts from 1.
func (s wholeSite) insertNumbered(count int, insert string) {
	s.t.Helper()
	s.Exec(fmt.Sprintf(`WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < %d) %s`, count, insert))
}

// fillTeams gives the team acme more lines than one part has, and stages that refer to each other in a circle. Beta gets a few rows.
func (s wholeSite) fillTeams() {
	s.Exec(`
		INSERT INTO teams (id, created, name) VALUES ('acme', 1, 'acme'), ('beta', 1, 'beta') ON CONFLICT DO NOTHING;
		INSERT INTO services (id, team_id, created, name) SELECT id, id, 1, 'Tea' FROM teams;
		INSERT INTO deals (id, team_id, created, title) SELECT id, id, 1, 'Deal' FROM teams;
		INSERT INTO stages (id, team_id, created, deal_id, previous_id, done) VALUES ('b', 'beta', 1, 'beta', 'b', false);
		INSERT INTO composers (id, team_id, created, name) VALUES ('mill', 'acme', 1, 'Mill')`)
	s.insertNumbered(2, `
		INSERT INTO imprints (id, team_id, created, subject, composer_id, status, due)
		SELECT 'm0' || n, 'acme', n, 'Week', 'mill', 'draft', '2027-01-01' FROM numbers`)
	s.insertNumbered(1100, `
		INSERT INTO imprint_lines (id, team_id, created, imprint_id, position, service_id, quantity, price)
		SELECT 'l' || n, 'acme', n, 'm02', n, 'acme', 1, 1 FROM numbers`)
	s.insertNumbered(50, `
		INSERT INTO stages (id, team_id, created, deal_id, previous_id, done)
		SELECT 's' || n, 'acme', n, 'acme', 's' || (n % 50 + 1), false FROM numbers`)
}

// enlargeAcme gives the team too many rows for a deletion in the request.
func (s wholeSite) enlargeAcme() {
	s.Exec(`CREATE TABLE own_bulk (team_id text REFERENCES teams ON DELETE CASCADE)`)
	s.insertNumbered(2001, `INSERT INTO own_bulk SELECT 'acme' FROM numbers`)
}

func (s wholeSite) rowsOfAcme() (sum int) {
	for _, name := range []string{"composers", "services", "imprints", "imprint_lines", "deals", "stages"} {
		sum += s.Count(name + ` WHERE team_id = 'acme'`)
	}
	return sum
}

// openSiteWithoutJobs is a process that ends before it has performed any job.
func openSiteWithoutJobs(t *testing.T, app *placedApp, databaseURL string) wholeSite {
	handler, err := app.openWithoutJobs(t.Context(), databaseURL)
	sitetest.Must(t, err)
	t.Cleanup(func() { sitetest.Must(t, app.Close()) })
	s := openSite(t) // for its steps, because package sitetest has no site whose runtime does not run
	s.Site.Site, s.App, s.app = webtest.Serve(t, app.Live(), handler), app, app
	return s
}

func TestDeletedTeamIsClosedAtOnceAndEmptiedByALaterProcess(t *testing.T) {
	t.Parallel()
	app, database := newApp(features), sitetest.EmptyDatabase(t)
	app.fileFolder = t.TempDir()
	var pdf actors.File
	t.Run("before", func(t *testing.T) {
		s := openSiteOn(t, app, database)
		ada := s.User("ada")
		s.User("cy")
		s.Join("ada", "acme", "owner")
		s.Join("ada", "beta", "owner")
		s.fillTeams()
		s.enlargeAcme()
		pdf = s.attachPDF(ada, "bill")
		sitetest.Want(t, "invite", s.Post(ada, acmePage, `{"email": "cy@example.com"}`), http.StatusOK)

		s.Exec(`CREATE TABLE own_ledgers (team_id text REFERENCES teams); INSERT INTO own_ledgers VALUES ('acme')`)
		form := ada.Get(acmePage).Form("#delete-team form")
		form.Fill("confirmation", "acme").Submit()
		sitetest.Want(t, "without a cascade", form.Alert(), "Nothing was deleted, because this is still used in Own ledgers.")
		s.Exec(`DELETE FROM own_ledgers`)
	})
	t.Run("the request", func(t *testing.T) {
		s := openSiteWithoutJobs(t, app, database)
		ada, cy, before := signIn(s.Visitor(), "ada"), signIn(s.Visitor(), "cy"), s.rowsOfAcme()
		sitetest.Want(t, "list before", s.Get(ada, allImprints).Request.URL.Path, allImprints)
		sitetest.Want(t, "delete", s.Post(ada, acmePage+"/delete", confirmAcme), http.StatusOK)
		sitetest.Want(t, "rows that are left to the job", s.rowsOfAcme(), before)
		sitetest.Want(t, "list", s.Get(ada, allImprints).StatusCode, http.StatusNotFound)
		sitetest.Want(t, "file", s.Get(ada, fileOfFirstImprint).StatusCode, http.StatusNotFound)
		sitetest.Want(t, "invitation", s.Post(cy, "/teams/acme/invitation/accept", `{}`), http.StatusNotFound)
	})
	s := openSiteOn(t, app, database)
	s.waitForCount("teams", 1)
	s.waitForDeletion(pdf)
	sitetest.Want(t, "rows", s.rowsOfAcme(), 0)
	sitetest.Want(t, "stages of the other team", s.Count("stages WHERE previous_id IS NOT NULL"), 1)
}

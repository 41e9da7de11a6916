package main

import (
	"database/sql"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const confirmAcme = `{"confirmation": "acme"}`

// insertNumbered runs an INSERT … SELECT … FROM numbers, whose column n counts from 1.
func (s site) insertNumbered(count int, insert string) {
	s.t.Helper()
	s.exec(fmt.Sprintf(`WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < %d) %s`, count, insert))
}

// fillTeams gives the team acme more lines than one part has, and stages that refer to each other in a circle. Beta gets a few rows.
func (s site) fillTeams() {
	s.exec(`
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
func (s site) enlargeAcme() {
	s.exec(`CREATE TABLE own_bulk (team_id text REFERENCES teams ON DELETE CASCADE)`)
	s.insertNumbered(2001, `INSERT INTO own_bulk SELECT 'acme' FROM numbers`)
}

func (s site) rowsOfAcme() (sum int) {
	for _, name := range []string{"composers", "services", "imprints", "imprint_lines", "deals", "stages"} {
		sum += s.count(name + ` WHERE team_id = 'acme'`)
	}
	return sum
}

// openSiteWithoutJobs is a process that ends before it has performed any job.
func openSiteWithoutJobs(t *testing.T, databaseURL string) site {
	a, _ := openAppForTest(t, databaseURL)
	t.Cleanup(func() { must(t, a.close()) })
	handler, err := a.routes()
	must(t, err)
	return site{Site: webtest.Serve(t, a.live, handler), app: a, t: t}
}

func TestDeletedTeamIsClosedAtOnceAndEmptiedByALaterProcess(t *testing.T) {
	t.Parallel()
	database, store := migratedDatabase(t), files.Dir(t.TempDir())
	withStore := func(cfg *config) { cfg.fileStore = store }
	var pdf actors.File
	t.Run("before", func(t *testing.T) {
		s := openSiteOn(t, database, withStore)
		ada := s.user("ada")
		s.user("cy")
		s.join("ada", "acme", "owner")
		s.join("ada", "beta", "owner")
		s.fillTeams()
		s.enlargeAcme()
		pdf = s.attachPDF(ada, "bill")
		want(t, "invite", s.post(ada, acmePage, `{"email": "cy@example.com"}`), http.StatusOK)

		s.exec(`CREATE TABLE own_ledgers (team_id text REFERENCES teams); INSERT INTO own_ledgers VALUES ('acme')`)
		form := ada.Get(acmePage).Form("#delete-team form")
		form.Fill("confirmation", "acme").Submit()
		want(t, "without a cascade", form.Alert(), "Nothing was deleted, because this is still used in Own ledgers.")
		s.exec(`DELETE FROM own_ledgers`)
	})
	t.Run("the request", func(t *testing.T) {
		s := openSiteWithoutJobs(t, database)
		ada, cy, before := s.Visitor(), s.Visitor(), s.rowsOfAcme()
		want(t, "sign in", trySignIn(ada, "ada@example.com", password)+trySignIn(cy, "cy@example.com", password), "")
		want(t, "delete", s.post(ada, acmePage+"/delete", confirmAcme), http.StatusOK)
		want(t, "rows that are left to the job", s.rowsOfAcme(), before)
		want(t, "list", s.get(ada, allImprints).StatusCode, http.StatusNotFound)
		want(t, "file", s.get(ada, fileOfFirstImprint).StatusCode, http.StatusNotFound)
		want(t, "invitation", s.post(cy, "/teams/acme/invitation/accept", `{}`), http.StatusNotFound)
	})
	s := openSiteOn(t, database, withStore)
	s.waitForCount("teams", 1)
	s.waitForDeletion(pdf)
	want(t, "rows", s.rowsOfAcme(), 0)
	want(t, "stages of the other team", s.count("stages WHERE previous_id IS NOT NULL"), 1)
}

func TestTeamIsChangedInATransactionOfTheApplication(t *testing.T) {
	t.Parallel()
	s, _, _ := openTeamSite(t)
	var ada, ben string
	must(t, s.db.QueryRow(`SELECT min(id), (SELECT id FROM users WHERE name = 'ben') FROM users WHERE name = 'ada'`).Scan(&ada, &ben))
	ctx := withUser(t.Context(), User{ID: ada})
	outside := httptest.NewRequestWithContext(ctx, "POST", "/", nil)
	inside := outside.WithContext(s.withTeamAccess(ctx, Team{ID: "acme"}))
	must(t, s.db.transact(ctx, func(tx *sql.Tx) error {
		_, err := insertTeam(outside, tx, TeamName{Name: "Personal"})
		must(t, err)
		must(t, renameTeam(inside, tx, TeamName{Name: "Renamed"}))
		return s.changeMembership(inside, tx, MembershipRole{UserID: ben, Role: teamRoleOwner})
	}))
	want(t, "owners", s.count(`memberships WHERE role = 'owner'`), 3)
}

func TestLimitOfADayIsNamedInHours(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	err := s.db.transact(t.Context(), func(tx *sql.Tx) error {
		return s.countAttempt(httptest.NewRequest("POST", "/", nil), tx, []limit{{name: "none", window: 24 * time.Hour}})
	})
	want(t, "refusal", strings.Contains(fmt.Sprint(err), "Try again in 24 hours."), true)
}

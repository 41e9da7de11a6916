package site

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/sqldb"

	"example.com/myapp/internal/sitetest"
)

var (
	roleNightGuard = addRole("night_guard")
	roleDeskClerk  = addRole("desk clerk") // a stored role can have any name
)

func init() { memberRoles = append(memberRoles, roleDeskClerk) }

func TestTeamRoleHasNoRightUntilOneNamesIt(t *testing.T) {
	logged := captureLog(t)
	s, ada, _ := openTeamSite(t)
	cy := s.User("cy")
	s.Post(ada, acmePage, `{"email": "di@example.com"}`)
	for _, role := range []string{roleNightGuard, "forgotten"} {
		s.Join("cy", "acme", role)
		page := cy.Get("/")
		sitetest.Want(t, "the first page", page.Text("h1"), "Your membership")
		sitetest.Want(t, "items of the team", len(page.Find(`#menu a[href^="/teams/acme"]`)), 0)
		sitetest.Want(t, "forms", len(page.Find("main form")), 1)
		html := s.Download(cy, acmePage)
		for _, other := range []string{"ada@", "ben@", "di@"} {
			sitetest.Want(t, role+" sees "+other, strings.Contains(html, other), false)
		}
		for _, form := range []string{"", "/withdraw", "/role", "/remove", "/rename", "/delete"} {
			sitetest.Want(t, role+" sends "+form, s.Post(cy, acmePage+form, `{}`), http.StatusForbidden)
		}
		sitetest.Want(t, role+" is logged", strings.Contains(logged.String(), "role="+role+" team=acme"), role == "forgotten")

		page.Form(`form[action$="/leave"]`).Submit()
		sitetest.Want(t, "memberships after leaving", s.Count("memberships"), 2)
	}
}

func TestTeamRouteOfYourOwnAdmitsOnlyMemberRoles(t *testing.T) {
	t.Parallel()
	s, _, _ := openTeamSite(t)
	var id string
	sitetest.Must(t, s.db.QueryRow(`SELECT id FROM users WHERE name = 'ben'`).Scan(&id))
	ctx, err := s.ContextOfUser(t.Context(), id)
	sitetest.Must(t, err)
	for role, want := range map[string]bool{RoleOwner: true, RoleMember: true, roleDeskClerk: true, roleNightGuard: false, "forgotten": false} {
		s.Join("ben", "acme", role)
		r, isServed := httptest.NewRequestWithContext(ctx, http.MethodGet, "/", nil), false
		r.SetPathValue("team", "acme")
		s.EnterTeam(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { isServed = true })).ServeHTTP(httptest.NewRecorder(), r)
		sitetest.Want(t, role+" is served", isServed, want)
	}
}

// startError returns the text with which the application refuses to open a database, or "".
func startError(t *testing.T, address string, isCommand bool) string {
	app := ForTest()
	app.changes = append(app.changes, func(cfg *config) { cfg.isCommand = isCommand })
	if _, err := app.Open(t.Context(), sitetest.Folder(), address, t.TempDir(), false, nil); err != nil {
		return err.Error()
	}
	sitetest.Must(t, app.Close())
	return ""
}

func TestTeamEarlierRoleStopsTheStartUntilTheCodeKnowsIt(t *testing.T) {
	t.Parallel()
	s, _, ben := openTeamSite(t)
	address := s.config.databaseURL
	s.Exec(`INSERT INTO earlier_team_roles VALUES ('clerk'), ('field-worker'), ('desk clerk'), ('night_guard')`)
	refusal := startError(t, address, false)
	for role, want := range map[string]bool{"clerk": true, "field-worker": true, roleDeskClerk: false, roleNightGuard: false} {
		sitetest.Want(t, "the line for "+role, strings.Contains(refusal, fmt.Sprintf("`addRole(%q),` to memberRoles", role)), want)
	}
	sitetest.Want(t, "error of a command", startError(t, address, true), "")

	s.Exec(`DELETE FROM earlier_team_roles WHERE role IN ('clerk', 'field-worker')`)
	sitetest.Want(t, "error with known roles", startError(t, address, false), "")
	sitetest.Want(t, "rows for a rollback", s.Count("earlier_team_roles"), 2)
	for role, want := range map[string]bool{roleDeskClerk: true, roleNightGuard: false} {
		s.Join("ben", "acme", role)
		sitetest.Want(t, role+" sees the members", len(ben.Load(acmePage).Find("#memberships")) > 0, want)
	}
}

func TestTeamMemberRoleThatNothingDeclaresStopsTheStart(t *testing.T) {
	declared := memberRoles
	defer func() { memberRoles = declared }()
	memberRoles = ByRole{RoleMember, RoleOwner, "clerk"}
	sitetest.Want(t, "names the fix", strings.Contains(startError(t, sitetest.EmptyDatabase(t), false), `write addRole("clerk")`), true)
}

func TestTeamJobHasTheRoleThatItsUserHasNow(t *testing.T) {
	t.Parallel()
	s, _, _ := openTeamSite(t)
	var id string
	sitetest.Must(t, s.db.QueryRow(`SELECT id FROM users WHERE name = 'ben'`).Scan(&id))
	ctx, err := s.ContextOfUser(s.withTeamAccess(t.Context(), Team{ID: "acme", Role: RoleOwner}), id)
	sitetest.Must(t, err)
	rights := []TeamRight{IsTeamOwner, IsMember, ByRole{roleNightGuard, "forgotten"}.Allow}
	for role, want := range map[string]string{RoleOwner: "yyn", RoleMember: "nyn", roleDeskClerk: "nyn", roleNightGuard: "nny", "forgotten": "nnn"} {
		s.Join("ben", "acme", role)
		for i, may := range rights {
			sitetest.Want(t, fmt.Sprint(role, " is refused right ", i), errors.Is(may(ctx, "acme"), actors.ErrUnauthorized), want[i] == 'n')
			sitetest.Want(t, "in another team", errors.Is(may(ctx, "beta"), actors.ErrUnauthorized), true)
		}
	}
}

func TestTeamRoleNeedsANameOfItsOwn(t *testing.T) {
	for _, name := range []string{"", RoleMember, roleNightGuard} {
		func() {
			defer func() { sitetest.Want(t, name+" panics", recover() != nil, true) }()
			addRole(name)
		}()
	}
}

func TestTeamInvitationHasARole(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	cy, members := s.User("cy"), ada.Get(acmePage)
	sitetest.Want(t, "an unknown role", s.Post(ada, acmePage, `{"email": "cy@example.com", "role": "king"}`), http.StatusUnprocessableEntity)
	s.Post(ada, acmePage, `{"email": "cy@example.com"}`)
	members.WaitText("#invitations li .badge", "Member")
	members.Form("#invitations form").Fill("email", "cy@example.com").Fill("role", roleNightGuard).Submit()
	members.WaitText("#invitations li .badge", "Night guard")
	sitetest.Want(t, "the invited person sees", cy.Load("/teams").Text("#invitations .badge"), "Night guard")

	sitetest.Want(t, "accept", s.Post(cy, "/teams/acme/invitation/accept", `{}`), http.StatusOK)
	members.WaitText("#memberships li:last-child .badge", "Night guard")
	members.Form("#memberships li:nth-child(2) form").Press("Make night guard")
	members.WaitText("#memberships li:nth-child(2) .badge", "Night guard")
}

func TestTeamPageIsDeniedAfterEachChangeOfTheRole(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	hers := ada.Get(acmePage)
	for _, role := range []string{RoleOwner, roleNightGuard, "forgotten", RoleMember} {
		his := ben.Get(acmePage)
		s.Join("ben", "acme", role)
		his.Wait(".team-switcher > [data-ls-status=denied]")
		his.Close()
	}
	hers.WaitText("#memberships li:last-child .badge", "Member")
	sitetest.Want(t, "ended parts of another member's page", len(hers.Find(sitetest.EndedPage)), 0)
}

func TestTeamIsDeletedWithItsHistory(t *testing.T) {
	t.Parallel()
	for name, changes := range map[string]int{"at once": 2, "by the job": 2100} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, ada, _ := openTeamSite(t)
			s.Join("ben", "beta", "owner")
			s.Exec(fmt.Sprintf(`
				WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < %d)
				INSERT INTO row_history (id, team_id, created, table_name, row_id, number, user_id, kind, changes)
				SELECT 'h' || n, CASE n WHEN 1 THEN 'beta' ELSE 'acme' END, 1, 'orders', 'o', n, '', 'update', '{}' FROM numbers`, changes))
			s.Exec(`
				INSERT INTO deleted_rows (id, team_id, created, table_name, row_id, user_id, deletion, title, content)
				SELECT id, id, 9000000000000000, 'orders', id, '', id, '', '{}' FROM teams`)
			s.Exec(`INSERT INTO stored_files SELECT id, upper(id) || '234567ABCDEFGHIJKLMNOP' FROM teams`)
			s.Exec(`INSERT INTO deleted_row_files SELECT id, id FROM teams`)

			sitetest.Want(t, "status", s.Post(ada, acmePage+"/delete", `{"confirmation": "acme"}`), http.StatusOK)
			for start := time.Now(); s.Count("stored_files") > 1; time.Sleep(20 * time.Millisecond) {
				if time.Since(start) > time.Minute {
					t.Fatal("the file of the team's deleted row stays")
				}
			}
			for _, table := range []string{"row_history", "deleted_rows", "deleted_row_files", "stored_files WHERE description = 'beta'"} {
				sitetest.Want(t, table, s.Count(table), 1)
			}
		})
	}
}

// migrationsBefore returns the application's migrations that come before the one with a subject, followed by a script. all also has that one.
func migrationsBefore(t *testing.T, subject, script string) (before, all fstest.MapFS) {
	prepareForTests(sitetest.Folder())
	names, err := fs.Glob(migrations, "migrations/*.sql")
	sitetest.Must(t, err)
	before = fstest.MapFS{}
	for _, name := range names {
		content, err := fs.ReadFile(migrations, name)
		sitetest.Must(t, err)
		if strings.HasSuffix(name, subject) {
			before["migrations/99990101000000_own.sql"] = &fstest.MapFile{Data: []byte("-- +goose Up\n" + script)}
			all = maps.Clone(before)
			all[name] = &fstest.MapFile{Data: content}
			return before, all
		}
		before[name] = &fstest.MapFile{Data: content}
	}
	t.Fatal("no migration ends with " + subject)
	return nil, nil
}

func TestTeamMigrationOfRolesKeepsWhatTheDeveloperHasAdded(t *testing.T) {
	t.Parallel()
	address := sitetest.EmptyDatabase(t)
	trigger := `CREATE TRIGGER note_member AFTER INSERT ON memberships BEGIN INSERT INTO shifts VALUES (NEW.team_id, NEW.user_id); END;`
	if isPostgres(address) {
		trigger = `
			CREATE FUNCTION note_member() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO shifts VALUES (NEW.team_id, NEW.user_id); RETURN NULL; END';
			CREATE TRIGGER note_member AFTER INSERT ON memberships FOR EACH ROW EXECUTE FUNCTION note_member();`
	}
	before, all := migrationsBefore(t, "_team_roles.sql", `
		ALTER TABLE memberships ADD COLUMN badge text NOT NULL DEFAULT 'blue';
		CREATE UNIQUE INDEX one_badge_for_each_role ON memberships (role, badge);
		CREATE TABLE shifts (team_id text, user_id text, FOREIGN KEY (team_id, user_id) REFERENCES memberships ON DELETE CASCADE);
-- +goose StatementBegin
		`+trigger+`
-- +goose StatementEnd
		INSERT INTO users (id, email, created) VALUES ('ada', 'a', 1), ('ben', 'b', 1), ('cy', 'c', 1);
		INSERT INTO teams VALUES ('acme', 1, 'Acme');
		INSERT INTO memberships VALUES ('acme', 'ada', 1, 'owner', 'gold');
		INSERT INTO invitations VALUES ('acme', 'old', 'ada', 1);`)
	sitetest.Must(t, migrate(t.Context(), address, before))
	previous, err := sqldb.Open(t.Context(), address) // the connections of a build that goes on running
	sitetest.Must(t, err)
	defer func() { sitetest.Must(t, previous.Close()) }()
	join := func(user string) error {
		_, err := previous.Exec(`INSERT INTO memberships (team_id, user_id, created, role) VALUES ('acme', $1, 1, 'technician')`, user)
		return err
	}
	sitetest.Want(t, "a third role is refused before", join("ben") != nil, true)

	sitetest.Must(t, migrate(t.Context(), address, all))
	sitetest.Must(t, join("ben"))
	sitetest.Want(t, "the index refuses", join("cy") != nil, true)
	_, err = previous.Exec(`INSERT INTO invitations (team_id, email, sender_id, expires) VALUES ('acme', 'new', 'ada', 1)`)
	sitetest.Must(t, err)
	d := bareDatabase{t: t, pool: previous.DB}
	sitetest.Want(t, "badges", d.text(`SELECT string_agg(badge, ' ' ORDER BY user_id) FROM memberships`), "gold blue")
	sitetest.Want(t, "shifts", d.text(`SELECT count(*) FROM shifts`), "2")
	sitetest.Want(t, "invitations", d.text(`SELECT string_agg(role, ' ') FROM invitations`), "member member")
}

func TestTeamMigrationNotesARoleThatOnlyTheDatabaseKnows(t *testing.T) {
	t.Parallel()
	address := sitetest.EmptyDatabase(t)
	before, all := migrationsBefore(t, "_team_roles.sql", `-- drop checks: memberships.role
		INSERT INTO users (id, email, created) VALUES ('ada', 'a', 1), ('ben', 'b', 1);
		INSERT INTO teams VALUES ('acme', 1, 'Acme');
		INSERT INTO memberships VALUES ('acme', 'ada', 1, 'owner'), ('acme', 'ben', 1, 'clerk');`)
	sitetest.Must(t, migrate(t.Context(), address, before))
	sitetest.Must(t, migrate(t.Context(), address, all))
	db, err := sqldb.Open(t.Context(), address)
	sitetest.Must(t, err)
	defer func() { sitetest.Must(t, db.Close()) }()
	sitetest.Want(t, "earlier roles", bareDatabase{t: t, pool: db.DB}.text(`SELECT string_agg(role, ' ') FROM earlier_team_roles`), "clerk")
}

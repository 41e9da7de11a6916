package site

import (
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// keyOfUser returns the field of a JSON object that names a user in the forms of the page Members.
func (s site) keyOfUser(name string) string {
	var id string
	sitetest.Must(s.t, s.db.QueryRow(`SELECT id FROM users WHERE name = $1`, name).Scan(&id))
	return fmt.Sprintf(`"user_id": %q`, id)
}

func TestTeamKeepsAnOwnerIfTwoActAtOnce(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	forms := map[string]string{"/leave": `{}`, "/remove": `{OTHER}`, "/role": `{OTHER, "role": "member"}`}
	for range 3 {
		for hers := range forms {
			for his := range forms {
				s.Join("ada", "acme", "owner")
				s.Join("ben", "acme", "owner")
				var both sync.WaitGroup
				send := func(browser *webtest.Visitor, form, other string) {
					status := s.Post(browser, acmePage+form, strings.Replace(forms[form], "OTHER", s.keyOfUser(other), 1))
					sitetest.Want(t, form+" fails", status >= 500, false)
				}
				both.Go(func() { send(ada, hers, "ben") })
				both.Go(func() { send(ben, his, "ada") })
				both.Wait()
				sitetest.Want(t, "owners after "+hers+" and "+his, s.Count(`memberships WHERE role = 'owner'`), 1)
			}
		}
	}
}

func TestTeamOwnerWhoIsDemotedAfterTheRuleChangesNothing(t *testing.T) {
	t.Parallel()
	s, _, _ := openTeamSite(t)
	var ben User
	sitetest.Must(t, s.db.QueryRow(`SELECT id FROM users WHERE name = 'ben'`).Scan(&ben.ID))
	ctx := s.withTeamAccess(WithUser(t.Context(), ben), Team{ID: "acme", Name: "acme", Role: "owner"})
	r := new(http.Request).WithContext(ctx)
	for name, action := range map[string]func(*sql.Tx) error{
		"invite":   func(tx *sql.Tx) error { return s.addInvitation(r, tx, Invitation{Email: "cy@example.com"}) },
		"withdraw": func(tx *sql.Tx) error { return withdrawInvitation(r, tx, Invitation{Email: "cy@example.com"}) },
		"promote":  func(tx *sql.Tx) error { return s.changeMembership(r, tx, MembershipRole{ben.ID, "owner"}) },
		"remove":   func(tx *sql.Tx) error { return s.removeMembership(r, tx, MembershipKey{ben.ID}) },
		"rename":   func(tx *sql.Tx) error { return renameTeam(r, tx, TeamName{"Mine"}) },
		"delete":   func(tx *sql.Tx) error { return s.deleteTeam(r, tx, TeamDeletion{"acme"}) },
	} {
		sitetest.Want(t, name+" is refused", errors.Is(s.db.transact(ctx, action), errNotTeamOwner), true)
	}
}

func TestTeamInvitationEnds(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	cy := s.User("cy")
	const invitation = `{"email": "cy@example.com"}`
	remove := func(name string) { s.Post(ada, acmePage+"/remove", "{"+s.keyOfUser(name)+"}") }
	for reason, end := range map[string]func(){
		"withdrawn":             func() { s.Post(ada, acmePage+"/withdraw", invitation) },
		"declined":              func() { s.Post(cy, "/teams/acme/invitation/decline", `{}`) },
		"expired":               func() { s.Exec(`UPDATE invitations SET expires = 1`) },
		"sender demoted":        func() { s.Post(ada, acmePage+"/role", "{"+s.keyOfUser("ben")+`, "role": "member"}`) },
		"sender removed by SQL": func() { s.Exec(`DELETE FROM memberships WHERE user_id IN (SELECT sender_id FROM invitations)`) },
		"sender demoted by SQL": func() {
			s.Exec(`UPDATE memberships SET role = 'member' WHERE user_id IN (SELECT sender_id FROM invitations)`)
		},
		"accepted and removed": func() { s.Post(cy, "/teams/acme/invitation/accept", `{}`); remove("cy") },
		"added and removed":    func() { s.Join("cy", "acme", "member"); remove("cy") },
	} {
		s.Join("ben", "acme", "owner")
		list := cy.Get("/teams")
		sitetest.Want(t, "invite", s.Post(ben, acmePage, invitation), http.StatusOK)
		list.Wait("#invitations")
		end()
		list.WaitNone("#invitations")
		list.Close()
		sitetest.Want(t, reason+", for the owner", len(ada.Load(acmePage).Find("#invitations li")), 0)
		sitetest.Want(t, reason, s.Post(cy, "/teams/acme/invitation/accept", `{}`), http.StatusNotFound)
	}

	s.Post(ada, acmePage, invitation)
	s.Exec(`UPDATE invitations SET expires = 1`)
	s.Post(ada, acmePage, `{"email": "di@example.com"}`)
	sitetest.Must(t, s.deleteExpiredInvitations(t.Context(), actors.JobCall[actors.None]{}))
	sitetest.Want(t, "invitations after the cleanup", s.Count("invitations"), 1)
}

func TestTeamInvitationCannotBeAbused(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	cy := s.User("cy")
	sitetest.Want(t, "invite a member", s.Post(ada, acmePage, `{"email": "BEN@example.com"}`), http.StatusUnprocessableEntity)
	s.Post(ada, acmePage+"/rename", `{"name": "Pay at evil.example"}`)
	for range 10 {
		sitetest.Want(t, "invite", s.Post(ada, acmePage, `{"email": "cy@example.com"}`), http.StatusOK)
	}
	sitetest.Want(t, "once more", s.Post(ada, acmePage, `{"email": "cy@example.com"}`), http.StatusTooManyRequests)
	sitetest.Want(t, "the e-mail has the team's name", strings.Contains(fmt.Sprint(s.NextMail()), "evil"), false)
	sitetest.Want(t, "a member sees it", strings.Contains(s.Download(ben, acmePage), "cy@example.com"), false)

	s.Join("cy", "acme", "owner")
	sitetest.Want(t, "accept", s.Post(cy, "/teams/acme/invitation/accept", `{}`), http.StatusUnprocessableEntity)
	sitetest.Want(t, "owners", s.Count(`memberships WHERE role = 'owner'`), 2)
}

// setCountOfLimit sets the count of a limit, as if so many attempts had been made an hour ago.
func (s site) setCountOfLimit(l limit, count int) {
	s.t.Helper()
	sitetest.Must(s.t, s.db.exec(s.t.Context(), `UPDATE attempts SET count = $2, expires = expires - 3600 WHERE key_hash = $1`, l.hash(), count))
}

func TestTeamInvitationsAreLimitedForADayUnlessTheyAreAccepted(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	cy := s.User("cy")
	invite := func(sender *webtest.Visitor, name string) int {
		return s.Post(sender, acmePage, `{"email": "`+name+`@example.com"}`)
	}
	ada.Header = http.Header{"Test-Address": {"192.0.2.1"}}
	ben.Header = ada.Header
	sitetest.Want(t, "the first", invite(ada, "cy"), http.StatusOK)
	var id string
	sitetest.Must(t, s.db.QueryRow(`SELECT sender_id FROM invitations`).Scan(&id))
	s.setCountOfLimit(limit{name: "invitations by sender", key: id}, 100)
	form := ada.Get(acmePage).Form("#invitations form")
	form.Fill("email", "di@example.com").Submit()
	sitetest.Want(t, "the alert names the limit", strings.Contains(form.Alert(), "100"), true)
	s.Post(cy, "/teams/acme/invitation/accept", `{}`)
	sitetest.Want(t, "after one was accepted", invite(ada, "di"), http.StatusOK)
	sitetest.Want(t, "one more", invite(ada, "ed"), http.StatusTooManyRequests)

	s.Join("ben", "acme", "owner")
	s.setCountOfLimit(limit{name: "invitations by address", key: "192.0.2.1"}, 500)
	sitetest.Want(t, "another account at the same network address", invite(ben, "ed"), http.StatusTooManyRequests)
}

func TestInvitedPeopleOfOneOfficeCanAllRegister(t *testing.T) {
	t.Parallel()
	s, _, _ := openTeamSite(t)
	s.Exec(`
		WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 32)
		INSERT INTO invitations (team_id, email, sender_id, expires)
		SELECT 'acme', 'staff' || n || '@example.com', user_id, 9999999999 FROM numbers, memberships WHERE role = 'owner'`)
	office := s.From("192.0.2.1")
	register := func(name string, n int) int {
		return s.Post(office, "/register", fmt.Sprintf(`{"email": "%s%d@example.com"}`, name, n))
	}
	for n := 1; n <= 30; n++ {
		sitetest.Want(t, "without an invitation", register("guest", n), http.StatusOK)
		sitetest.Want(t, "with one", register("staff", n), http.StatusOK)
	}
	sitetest.Want(t, "the 31st without an invitation", register("guest", 31), http.StatusTooManyRequests)
	sitetest.Want(t, "the 31st with one", register("staff", 31), http.StatusOK)
	s.setCountOfLimit(limit{name: "invited links by address", key: "192.0.2.1"}, 1000)
	sitetest.Want(t, "the 1,001st of a day", register("staff", 32), http.StatusTooManyRequests)
}

func TestTeamChangesAndRefusalsAreLoggedWithIDsOnly(t *testing.T) {
	logged := captureLog(t)
	s, ada, ben := openTeamSite(t)
	cy := s.User("cy")
	const invitation = `{"email": "cy@example.com"}`
	s.Get(cy, acmePage)
	s.Get(cy, "/teams/Secret"+membershipsPath)
	s.Post(cy, "/teams/acme/invitation/accept", `{}`)
	s.Post(ben, acmePage, invitation)
	s.Post(ada, acmePage+"/leave", `{}`) // is refused, so it is no change
	s.Post(ada, acmePage+"/rename", `{"name": "Secret"}`)
	s.Post(ada, acmePage, invitation)
	s.Post(ada, acmePage+"/withdraw", invitation)
	s.Post(ada, acmePage, invitation)
	s.Post(cy, "/teams/acme/invitation/decline", `{}`)
	s.Post(ada, acmePage, invitation)
	s.Post(cy, "/teams/acme/invitation/accept", `{}`)
	s.Post(ada, acmePage+"/role", "{"+s.keyOfUser("cy")+`, "role": "owner"}`)
	s.Post(cy, acmePage+"/remove", "{"+s.keyOfUser("ben")+"}")
	s.Post(cy, acmePage+"/leave", `{}`)
	s.Post(ada, acmePage+"/delete", `{"confirmation": "Secret"}`)
	s.Post(ada, "/teams", `{"name": "Secret"}`)

	var ids []string
	for _, name := range []string{"ada", "ben", "cy"} {
		ids = append(ids, strings.ToUpper(name), strings.Split(s.keyOfUser(name), `"`)[3])
	}
	for _, line := range []string{
		"reason=no_member team=acme user=CY", "reason=no_invitation team=acme user=CY", "reason=no_right team=acme user=BEN",
		"action=rename team=acme by=ADA", "action=invite team=acme by=ADA", "action=withdraw_invitation team=acme by=ADA",
		"action=decline_invitation team=acme by=CY", "action=accept_invitation team=acme by=CY",
		"action=change_role team=acme by=ADA member=CY role=owner", "action=remove team=acme by=CY member=BEN",
		"action=leave team=acme by=CY", "action=delete team=acme by=ADA", "action=create team=",
	} {
		for start := time.Now(); !strings.Contains(logged.String(), strings.NewReplacer(ids...).Replace(line)); time.Sleep(10 * time.Millisecond) {
			if time.Since(start) > time.Minute {
				t.Fatalf("the log lacks %s:\n%s", line, logged)
			}
		}
	}
	for _, text := range []string{"@example.com", "Secret", "action=leave team=acme by=" + ids[1]} {
		sitetest.Want(t, "the log has "+text, strings.Contains(logged.String(), text), false)
	}
}

func TestTeamIDsThatAreForgedFindNothing(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	s.User("eve")
	s.Join("eve", "beta", "owner")
	for _, id := range []TeamID{"beta", "ACME", "acme%20", "acme%00", "%FF", "a%2Fb", "'", TeamID(strings.Repeat("a", 3000))} {
		sitetest.Want(t, id.Path(""), s.Get(ada, id.Path(membershipsPath)).StatusCode, http.StatusNotFound)
		for _, form := range []string{"/invitation/accept", "/invitation/decline", "/memberships/leave"} {
			sitetest.Want(t, id.Path(form), s.Post(ada, id.Path(form), `{}`), http.StatusNotFound)
		}
	}
	for _, key := range []string{s.keyOfUser("eve"), `"user_id": ""`} {
		sitetest.Want(t, "remove "+key, s.Post(ada, acmePage+"/remove", "{"+key+"}"), http.StatusNotFound)
		sitetest.Want(t, "promote "+key, s.Post(ada, acmePage+"/role", "{"+key+`, "role": "owner"}`), http.StatusNotFound)
	}
}

func TestTeamRuleNeedsNoSecondConnectionAndSurvivesAnOutage(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	s.db.SetMaxOpenConns(1)
	ctx := s.withTeamAccess(t.Context(), Team{ID: "acme", Role: "owner"})
	sitetest.Must(t, s.db.transact(ctx, func(*sql.Tx) error { return IsTeamOwner(ctx, "acme") }))

	s.Exec(`ALTER TABLE memberships RENAME COLUMN role TO missing`)
	sitetest.Want(t, "the rule is undecided", errors.Is(IsMember(ctx, "beta"), actors.ErrUndecided), true)
	sitetest.Want(t, "page", s.Get(ada, acmePage).StatusCode, http.StatusServiceUnavailable)
}

func TestTeamNamesAreComparedAsPeopleTypeThem(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	sitetest.Want(t, "rename", s.Post(ada, acmePage+"/rename", `{"name": "Ada’s"}`), http.StatusOK)
	sitetest.Want(t, "rename to another case", s.Post(ada, acmePage+"/rename", `{"name": "ADA’s"}`), http.StatusOK)
	sitetest.Want(t, "a second team of that name", s.Post(ada, "/teams", `{"name": " ada's"}`), http.StatusUnprocessableEntity)
	sitetest.Want(t, "a stranger's team of that name", s.Post(s.User("cy"), "/teams", `{"name": "Ada’s"}`), http.StatusOK)
	sitetest.Want(t, "delete", s.Post(ada, acmePage+"/delete", `{"confirmation": "Ada's"}`), http.StatusOK)
}

func TestMemberLeavesATeamWhoseOwnerAnotherProgramHasDeleted(t *testing.T) {
	t.Parallel()
	s, _, ben := openTeamSite(t)
	s.Exec(`DELETE FROM users WHERE name = 'ada'`)
	sitetest.Want(t, "status", s.Post(ben, acmePage+"/leave", `{}`), http.StatusOK)
}

func TestTeamIsChangedInATransactionOfTheApplication(t *testing.T) {
	t.Parallel()
	s, _, _ := openTeamSite(t)
	var ada, ben string
	sitetest.Must(t, s.db.QueryRow(`SELECT min(id), (SELECT id FROM users WHERE name = 'ben') FROM users WHERE name = 'ada'`).Scan(&ada, &ben))
	ctx := WithUser(t.Context(), User{ID: ada})
	outside := httptest.NewRequestWithContext(ctx, "POST", "/", nil)
	inside := outside.WithContext(s.withTeamAccess(ctx, Team{ID: "acme"}))
	sitetest.Must(t, s.db.transact(ctx, func(tx *sql.Tx) error {
		_, err := insertTeam(outside, tx, TeamName{Name: "Personal"})
		sitetest.Must(t, err)
		sitetest.Must(t, renameTeam(inside, tx, TeamName{Name: "Renamed"}))
		return s.changeMembership(inside, tx, MembershipRole{UserID: ben, Role: RoleOwner})
	}))
	sitetest.Want(t, "owners", s.Count(`memberships WHERE role = 'owner'`), 3)
}

func TestLimitOfADayIsNamedInHours(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	err := s.db.transact(t.Context(), func(tx *sql.Tx) error {
		return s.countAttempt(httptest.NewRequest("POST", "/", nil), tx, []limit{{name: "none", window: 24 * time.Hour}})
	})
	sitetest.Want(t, "refusal", strings.Contains(fmt.Sprint(err), "Try again in 24 hours."), true)
}

// The regular checks of open pages read many keys at once.
func TestTeamsUsersAndSessionsAreReadTogether(t *testing.T) {
	t.Parallel()
	s, _, _ := openTeamSite(t)
	s.Join("ben", "beta", "owner")
	ada, ben := s.idOfUser("ada"), s.idOfUser("ben")
	teams, err := readTeams(t.Context(), s.db, []teamAndUser{{"acme", ada}, {"beta", ada}, {"\x00", ben}, {"acme", ben}, {"beta", ben}})
	sitetest.Must(t, err)
	sitetest.Want(t, "memberships", len(teams), 3)
	sitetest.Want(t, "ben in acme", teams[teamAndUser{"acme", ben}].Role, "member")
	sitetest.Want(t, "ben in beta", teams[teamAndUser{"beta", ben}].Role, "owner")

	users, err := s.db.findUsers(t.Context(), []string{ada, "unknown", ben})
	sitetest.Must(t, err)
	sitetest.Want(t, "users", len(users), 2)
	sitetest.Want(t, "name", users[ben].Name, "ben")

	s.Exec(`INSERT INTO sessions (token_hash, data, expires) VALUES ('valid', '', 1), ('ended', '', 0)`)
	sessions, err := s.db.findSessions(t.Context(), []string{"ended", "valid", "unknown"})
	sitetest.Must(t, err)
	sitetest.Want(t, "only the valid session", len(sessions) == 1 && sessions["valid"], true)
}

func TestDisablingTheOnlyOwnerOfATeamWarns(t *testing.T) {
	address := sitetest.EmptyDatabase(t)
	s := openSiteOn(t, address)
	s.User("ada")
	s.User("ben")
	s.Join("ada", "acme", "owner")
	s.Join("ben", "acme", "member")
	s.Join("ada", "beta", "owner")
	s.Join("ben", "beta", "owner")
	for _, c := range []struct{ line, teams string }{{"disable ada@example.com", "acme"}, {"disable ben@example.com", "beta"}, {"enable ben@example.com", ""}} {
		out, code := runCommand(t, address, c.line)
		var warned []string
		for line := range strings.Lines(out) {
			if _, team, _ := strings.Cut(line, " team="); strings.Contains(line, "WARN all owners of a team are disabled") {
				warned = append(warned, strings.TrimSpace(team))
			}
		}
		sitetest.Want(t, c.line, fmt.Sprint(code, " ", strings.Join(warned, " ")), "0 "+c.teams)
	}
}

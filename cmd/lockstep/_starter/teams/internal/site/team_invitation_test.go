package site

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestInvitationOpensAClosedSiteOnlyWhileItsSenderIsAnAdmin(t *testing.T) {
	t.Parallel()
	s := openSiteOn(t, "", withRegistration(t, "example.com"))
	ada := s.User("ada")
	s.Join("ada", "acme", "owner")
	sitetest.Want(t, "invitation", s.Post(ada, acmePage, `{"email": "guest@example.org"}`), http.StatusOK)
	s.NextMail()
	s.requestLink("/register", "guest@example.org")
	if s.Count("users") != 1 {
		t.Fatal("a user who is no admin has let a stranger in")
	}

	sitetest.Must(t, s.setAdmin(t.Context(), "ada@example.com", true))
	s.requestLink("/register", "guest@example.org")
	link := s.NextLink()
	for _, change := range []string{"admin = NOT admin", "disabled = NOT disabled"} {
		s.Exec(`UPDATE users SET ` + change + ` WHERE name = 'ada'`)
		sitetest.Want(t, "link with "+change, s.Visitor().Get(link).Text("h1"), "This link has expired")
		s.Exec(`UPDATE users SET ` + change + ` WHERE name = 'ada'`)
	}
	page := s.Visitor().Get(link)
	page.Form("main form").Fill("name", "Guest").Fill("password", password).Submit()
	page.Form(`form[action$="/accept"]`).Submit()
	sitetest.Want(t, "switcher", page.Text(".team-switcher button"), "acme")
}

func TestInvitationSaysWhoCanGetAnAccount(t *testing.T) {
	t.Parallel()
	const (
		anyone, onlyAdmins = "The person needs no account yet.", "Only an admin of this site can let"
		register, askAdmin = "register with that address", "an admin of the site must invite you"
	)
	for _, c := range []struct {
		setting        string
		isAdmin        bool
		email          string
		onPage, inMail string
	}{
		{"open", false, "cy@example.org", anyone, register},
		{"invitation", true, "cy@example.org", "Yours also lets a new person register", register},
		{"invitation", false, "cy@example.org", onlyAdmins, askAdmin},
		{"example.com", false, "cy@example.com", "an address at example.com. " + onlyAdmins, register},
		{"example.com", false, "cy@example.org", onlyAdmins, askAdmin},
	} {
		t.Run(fmt.Sprint(c.setting, c.isAdmin, c.email), func(t *testing.T) {
			s := openSiteOn(t, "", withRegistration(t, c.setting))
			sitetest.Must(t, s.inviteUser(t.Context(), "ada@example.com"))
			s.NextMail()
			ada := s.User("ada")
			s.Exec(`UPDATE users SET admin = $1`, c.isAdmin)
			s.Join("ada", "acme", "owner")
			page := ada.Get(acmePage)
			page.Form("#invitations form").Fill("email", c.email).Submit()
			page.Wait("#invitations li") // the open page has rendered the text again
			if text := page.Text("#invitations > p"); !strings.Contains(text, c.onPage) {
				t.Errorf("Members says: %s", text)
			}
			if body := s.NextMail().Body; !strings.Contains(body, c.inMail) {
				t.Errorf("the e-mail says: %s", body)
			}
		})
	}
}

// A member has an invitation to their own team if they have changed to the invited address.
func TestMemberWhoAcceptsAnInvitationGetsItsRoleOrIsToldWhyNot(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	s.Post(ada, acmePage, `{"email": "boss@example.com", "role": "owner"}`)
	s.Post(ada, acmePage, `{"email": "clerk@example.com", "role": "member"}`)

	s.Exec(`UPDATE users SET email = 'clerk@example.com' WHERE name = 'ada'`)
	form := ada.Load("/teams").Form(`form[action$="/accept"]`)
	sitetest.Want(t, "the only owner accepts a lesser role", form.Submit().Status, http.StatusUnprocessableEntity)
	sitetest.Want(t, "she is told why not", strings.HasPrefix(form.Alert(), "You are an owner of this team already"), true)

	s.Exec(`UPDATE users SET email = 'boss@example.com' WHERE name = 'ben'`)
	sitetest.Want(t, "a member accepts", s.Post(ben, "/teams/acme/invitation/accept", `{}`), http.StatusOK)
	sitetest.Want(t, "owners", s.Count(`memberships WHERE role = 'owner'`), 2)
}

func TestInvitationOfAnAdminGivesAClosedSiteOnlyOneAccount(t *testing.T) {
	t.Parallel()
	s := openSiteOn(t, "", withRegistration(t, "invitation"))
	sitetest.Must(t, s.inviteUser(t.Context(), "ada@example.com"))
	s.NextMail()
	ada := s.Admin("ada")
	s.Join("ada", "acme", "owner")
	s.Post(ada, acmePage, `{"email": "ben@example.com"}`)
	s.NextMail()

	ben := s.User("ben")
	sitetest.Want(t, "new address", tryNewEmail(ben, "stranger@example.org", password), "")
	ben.Get(s.NextLink()).Form("main form").Submit()
	s.requestLink("/register", "ben@example.com")
	sitetest.Want(t, "users", s.Count("users"), 2)
}

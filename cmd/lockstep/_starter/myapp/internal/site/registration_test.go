package site

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/internal/sitetest"
)

// withRegistration is the setting REGISTRATION, for openSiteOn.
func withRegistration(t *testing.T, setting string) func(*config) {
	policy, err := loadRegistrationPolicy(func(string) string { return setting }, true)
	sitetest.Must(t, err)
	return func(cfg *config) { cfg.registration = policy }
}

// wantNoLinkFor runs the job that mails a link to an address, and reports an error if it sends one.
func (s site) wantNoLinkFor(email string) {
	s.t.Helper()
	acc, err := accountFrom(s.db.QueryRow(selectAccount+`WHERE email = $1`, email))
	sitetest.Must(s.t, err)
	job := actors.JobCall[LinkOrder]{In: LinkOrder{UserID: acc.id, PasswordVersion: acc.passwordVersion}}
	sitetest.Must(s.t, s.sendLink(s.t.Context(), job))
	sitetest.Want(s.t, "e-mails to "+email, len(s.Mailbox), 0)
}

func TestRegistrationSettingIsOpenInvitationOrDomains(t *testing.T) {
	t.Parallel()
	for setting, want := range map[string]string{
		"":                             "{false []}",
		"open":                         "{false []}",
		`"Invitation"`:                 "{true []}",
		"Example.com, bücher.example ": "{true [example.com xn--bcher-kva.example]}",
	} {
		policy, err := loadRegistrationPolicy(func(string) string { return setting }, true)
		sitetest.Must(t, err)
		sitetest.Want(t, setting, fmt.Sprint(policy), want)
	}
	for _, setting := range []string{"", `""`, "closed", ",", "invitation example.com", "ada@example.com", "*.example.com", "https://example.com", ".example.com"} {
		_, err := loadRegistrationPolicy(func(string) string { return setting }, false)
		sitetest.Want(t, setting+" is refused", strings.HasPrefix(fmt.Sprint(err), "REGISTRATION is"), true)
	}
}

func TestOnlyAddressesAtTheDomainsRegister(t *testing.T) {
	t.Parallel()
	s := openSiteOn(t, "", withRegistration(t, "example.com"))
	s.User("ada")
	sitetest.Want(t, "note", s.Visitor().Get("/register").Text(".note"),
		"To register, you need an address at example.com, or an invitation from an admin of this site. Other addresses get no link.")
	answer := s.requestLink("/register", "ada@example.com").Text("main")
	for _, email := range []string{"eve@example.org", "eve@sub.example.com", "eve@notexample.com", "example.com@example.org"} {
		sitetest.Want(t, "answer for "+email, s.requestLink("/register", email).Text("main"), answer)
	}
	sitetest.Want(t, "users", s.Count("users"), 1)
}

func TestOperatorInvitesTheFirstAdminOfAClosedSite(t *testing.T) {
	t.Parallel()
	s := openSiteOn(t, "", withRegistration(t, "invitation"))
	sitetest.Want(t, "link", s.Visitor().Get("/sign-in").Text("main p:last-child"), "Have an invitation? Register")
	s.requestLink("/register", "ada@example.com")
	sitetest.Want(t, "users without an invitation", s.Count("users"), 0)

	sitetest.Must(t, s.inviteUser(t.Context(), "Ada@example.com"))
	sitetest.Must(t, s.setAdmin(t.Context(), "ada@example.com", true))
	sitetest.Want(t, "subject", s.NextMail().Subject, "An invitation to "+appName)
	sitetest.Want(t, "dashboard", s.Get(s.User("ada"), "/ops/").StatusCode, http.StatusOK)
	sitetest.Want(t, "a second invitation fails", s.inviteUser(t.Context(), "ada@example.com") != nil, true)

	s.Exec(`UPDATE users SET invited_until = 0`)
	s.requestLink("/forgot-password", "ada@example.com")
	sitetest.Want(t, "a user's reset", s.Visitor().Get(s.NextLink()).Text("h1"), "Choose a password")
}

func TestUnfinishedRegistrationEndsWithItsInvitation(t *testing.T) {
	t.Parallel()
	s := openSiteOn(t, "", withRegistration(t, "invitation"))
	sitetest.Must(t, s.inviteUser(t.Context(), "eve@example.com"))
	s.NextMail()
	s.requestLink("/register", "eve@example.com")
	link := s.NextLink()
	open := s.Visitor().Get(link).Form("main form").Fill("name", "Eve").Fill("password", password)

	s.Exec(`UPDATE users SET invited_until = invited_until - 7*24*3600`) // as for an address that was entered before the site was closed
	sitetest.Want(t, "a form that was open", open.Submit().Status, http.StatusGone)
	sitetest.Want(t, "link", s.Visitor().Get(link).Text("h1"), "This link has expired")
	s.wantNoLinkFor("eve@example.com")
}

func TestCleanupKeepsInvitedAndDisabledAccounts(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.Exec(`INSERT INTO users (id, email, created) VALUES ('1', 'ada@example.com', 1), ('2', 'eve@example.com', 1), ('3', 'typo@example.com', 1)`)
	sitetest.Must(t, s.inviteUser(t.Context(), "ada@example.com"))
	sitetest.Must(t, s.setDisabled(t.Context(), "eve@example.com", true))
	sitetest.Must(t, s.deleteExpired(t.Context(), actors.JobCall[actors.None]{}))
	sitetest.Want(t, "users", s.Count("users"), 2)
}

package site

import (
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

const newPassword = "a much better password"

// requestLink submits the form at a path, and returns the page that follows.
func (s site) requestLink(path, email string) *webtest.Page {
	page := s.Visitor().Get(path)
	page.Form("main form").Fill("email", email).Submit()
	return page
}

func TestResetReplacesThePasswordAndEndsSessions(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	thief := s.User("ada")
	openPage := thief.Get(livePath())

	s.requestLink("/forgot-password", "ada@example.com")
	page := s.Visitor().Get(s.NextLink())
	sitetest.Want(t, "the address without the token", page.URL(), "/password")
	page.Form("main form").Fill("password", newPassword).Submit()
	page.WaitText("h1", "Sign in")
	sitetest.Want(t, "flash", page.Flash(), "Your password is saved.")

	openPage.Wait(sitetest.EndedPage)
	sitetest.Want(t, "earlier session", thief.Get("/").URL(), "/sign-in")
	sitetest.Want(t, "notice", s.NextMail().Subject, "Your password for "+appName+" was changed")
	sitetest.Want(t, "old password", trySignIn(s.Visitor(), "ada@example.com", password), wrongPassword)
	sitetest.Want(t, "new password", trySignIn(s.Visitor(), "ada@example.com", newPassword), "")
}

func TestLinkWorksOnceAndEndsTheOthers(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.User("ada")
	s.requestLink("/forgot-password", "ada@example.com")
	first := s.NextLink()
	s.requestLink("/forgot-password", "ada@example.com")
	second := s.NextLink()

	late := s.Visitor().Get(first).Form("main form")
	s.Visitor().Get(first).Form("main form").Fill("password", newPassword).Submit()
	sitetest.Want(t, "a form that was open", late.Fill("password", "yet another password").Submit().Status, http.StatusGone)
	sitetest.Want(t, "used link", s.Visitor().Get(first).Text("h1"), "This link has expired")
	sitetest.Want(t, "other link", s.Visitor().Get(second).Text("h1"), "This link has expired")
}

func TestJobThatIsLateForAResetSendsNoLink(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	acc, err := accountFrom(s.db.QueryRow(selectAccount))
	sitetest.Must(t, err)
	late := actors.JobCall[LinkOrder]{In: LinkOrder{UserID: acc.id, PasswordVersion: acc.passwordVersion}}
	sitetest.Want(t, "change", tryChange(ada, password, newPassword), "")
	s.NextMail() // the notice

	sitetest.Must(t, s.sendLink(t.Context(), late))
	sitetest.Want(t, "e-mails", len(s.Mailbox), 0)
}

func TestLinkIsStoredAsAHashAndExpires(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.requestLink("/register", "ada@example.com")
	link := s.NextLink()
	token := strings.TrimPrefix(link, "/link?token=")
	sitetest.Want(t, "links with the token's hash", s.Count(`links WHERE token_hash = '`+digest(token)+`'`), 1)

	s.Exec(`UPDATE links SET expires = expires - 3600`)
	sitetest.Want(t, "after an hour", s.Visitor().Get(link).Text("h1"), "This link has expired")
}

func TestAnswersDoNotRevealWhoHasAnAccount(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.User("ada")
	unknown := s.requestLink("/forgot-password", "eve@example.com").Text("main")
	sitetest.Want(t, "forgot password", s.requestLink("/forgot-password", "ada@example.com").Text("main"), unknown)
	sitetest.Want(t, "first recipient", s.NextMail().To, "ada@example.com")

	sitetest.Want(t, "register again", s.requestLink("/register", "ADA@example.com").Text("main"), unknown)
	sitetest.Want(t, "subject", s.NextMail().Subject, "Your password for "+appName)
	sitetest.Want(t, "users", s.Count("users"), 1)
	sitetest.Want(t, "sign-in", trySignIn(s.Visitor(), "ada@example.com", password), "")
}

func TestMailboxCannotBeFlooded(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	for range 3 {
		sitetest.Want(t, "page", s.requestLink("/register", "ada@example.com").URL(), "/link-sent")
	}
	sitetest.Want(t, "fourth request", s.requestLink("/register", "ada@example.com").Form("main form").Alert(), tooMany)
	sitetest.Want(t, "first link", s.Visitor().Get(s.NextLink()).Text("h1"), "Choose a password")
}

func TestResetsForAnUnknownAddressDoNotBlockItsRegistration(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	for range 3 {
		s.requestLink("/forgot-password", "ada@example.com")
	}
	sitetest.Want(t, "fourth reset", s.requestLink("/forgot-password", "ada@example.com").Form("main form").Alert(), tooMany)
	sitetest.Want(t, "registration", s.requestLink("/register", "ada@example.com").URL(), "/link-sent")
}

func TestPasswordIsLongAndMayHaveAnyCharacters(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.requestLink("/register", "ada@example.com")
	form := s.Visitor().Get(s.NextLink()).Form("main form").Fill("name", "Ada")
	form.Fill("password", "fourteen chars").Submit()
	sitetest.Want(t, "error", form.Errors()["password"], "Enter at least 15 characters. A few words make a good password.")

	long := strings.Repeat("合言葉 ", 20)
	form.Fill("password", long+"caf\u00e9").Submit()
	sitetest.Want(t, "é as two characters", trySignIn(s.Visitor(), "ada@example.com", long+"cafe\u0301"), "")
	sitetest.Want(t, "another ending", trySignIn(s.Visitor(), "ada@example.com", long+"cafe"), wrongPassword)
}

func TestCleanupDeletesOnlyWhatHasExpired(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.User("ada")
	s.requestLink("/register", "typo@example.com")
	s.NextLink()
	s.Exec(`UPDATE users SET created = created - 8*24*3600`)
	s.Exec(`UPDATE links SET expires = expires - 3600`)

	sitetest.Must(t, s.deleteExpired(t.Context(), actors.JobCall[actors.None]{}))
	sitetest.Want(t, "users", s.Count("users"), 1)
	sitetest.Want(t, "links", s.Count("links"), 0)
	sitetest.Want(t, "sessions", s.Count("sessions"), 1)
}

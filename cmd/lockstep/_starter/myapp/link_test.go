package main

import (
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"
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
	thief := s.user("ada")
	openPage := thief.Get(livePath())

	s.requestLink("/forgot-password", "ada@example.com")
	page := s.Visitor().Get(s.nextLink())
	want(t, "the address without the token", page.URL(), "/password")
	page.Form("main form").Fill("password", newPassword).Submit()
	page.WaitText("h1", "Sign in")
	want(t, "flash", page.Flash(), "Your password is saved.")

	openPage.Wait(endedPage)
	want(t, "earlier session", thief.Get("/").URL(), "/sign-in")
	want(t, "notice", s.nextMail().subject, "Your password for "+appName+" was changed")
	want(t, "old password", trySignIn(s.Visitor(), "ada@example.com", password), wrongPassword)
	want(t, "new password", trySignIn(s.Visitor(), "ada@example.com", newPassword), "")
}

func TestLinkWorksOnceAndEndsTheOthers(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.user("ada")
	s.requestLink("/forgot-password", "ada@example.com")
	first := s.nextLink()
	s.requestLink("/forgot-password", "ada@example.com")
	second := s.nextLink()

	late := s.Visitor().Get(first).Form("main form")
	s.Visitor().Get(first).Form("main form").Fill("password", newPassword).Submit()
	want(t, "a form that was open", late.Fill("password", "yet another password").Submit().Status, http.StatusGone)
	want(t, "used link", s.Visitor().Get(first).Text("h1"), "This link has expired")
	want(t, "other link", s.Visitor().Get(second).Text("h1"), "This link has expired")
}

func TestJobThatIsLateForAResetSendsNoLink(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.user("ada")
	acc, err := accountFrom(s.db.QueryRow(selectAccount))
	must(t, err)
	late := actors.JobCall[LinkOrder]{In: LinkOrder{UserID: acc.id, PasswordVersion: acc.passwordVersion}}
	want(t, "change", tryChange(ada, password, newPassword), "")
	s.nextMail() // the notice

	must(t, s.sendLink(t.Context(), late))
	want(t, "e-mails", len(s.mailbox), 0)
}

func TestLinkIsStoredAsAHashAndExpires(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.requestLink("/register", "ada@example.com")
	link := s.nextLink()
	token := strings.TrimPrefix(link, "/link?token=")
	want(t, "links with the token's hash", s.count(`links WHERE token_hash = '`+digest(token)+`'`), 1)

	s.exec(`UPDATE links SET expires = expires - 3600`)
	want(t, "after an hour", s.Visitor().Get(link).Text("h1"), "This link has expired")
}

func TestAnswersDoNotRevealWhoHasAnAccount(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.user("ada")
	unknown := s.requestLink("/forgot-password", "eve@example.com").Text("main")
	want(t, "forgot password", s.requestLink("/forgot-password", "ada@example.com").Text("main"), unknown)
	want(t, "first recipient", s.nextMail().to, "ada@example.com")

	want(t, "register again", s.requestLink("/register", "ADA@example.com").Text("main"), unknown)
	want(t, "subject", s.nextMail().subject, "Your password for "+appName)
	want(t, "users", s.count("users"), 1)
	want(t, "sign-in", trySignIn(s.Visitor(), "ada@example.com", password), "")
}

func TestMailboxCannotBeFlooded(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	for range 3 {
		want(t, "page", s.requestLink("/register", "ada@example.com").URL(), "/link-sent")
	}
	want(t, "fourth request", s.requestLink("/register", "ada@example.com").Form("main form").Alert(), tooMany)
	want(t, "first link", s.Visitor().Get(s.nextLink()).Text("h1"), "Choose a password")
}

func TestResetsForAnUnknownAddressDoNotBlockItsRegistration(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	for range 3 {
		s.requestLink("/forgot-password", "ada@example.com")
	}
	want(t, "fourth reset", s.requestLink("/forgot-password", "ada@example.com").Form("main form").Alert(), tooMany)
	want(t, "registration", s.requestLink("/register", "ada@example.com").URL(), "/link-sent")
}

func TestPasswordIsLongAndMayHaveAnyCharacters(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.requestLink("/register", "ada@example.com")
	form := s.Visitor().Get(s.nextLink()).Form("main form").Fill("name", "Ada")
	form.Fill("password", "fourteen chars").Submit()
	want(t, "error", form.Errors()["password"], "Enter at least 15 characters. A few words make a good password.")

	long := strings.Repeat("合言葉 ", 20)
	form.Fill("password", long+"caf\u00e9").Submit()
	want(t, "é as two characters", trySignIn(s.Visitor(), "ada@example.com", long+"cafe\u0301"), "")
	want(t, "another ending", trySignIn(s.Visitor(), "ada@example.com", long+"cafe"), wrongPassword)
}

func TestCleanupDeletesOnlyWhatHasExpired(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.user("ada")
	s.requestLink("/register", "typo@example.com")
	s.nextLink()
	s.exec(`UPDATE users SET created = created - 8*24*3600`)
	s.exec(`UPDATE links SET expires = expires - 3600`)

	must(t, s.deleteExpired(t.Context(), actors.JobCall[actors.None]{}))
	want(t, "users", s.count("users"), 1)
	want(t, "links", s.count("links"), 0)
	want(t, "sessions", s.count("sessions"), 1)
}

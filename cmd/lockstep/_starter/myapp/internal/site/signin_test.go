package site

import (
	"fmt"
	"net/url"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

const (
	wrongPassword = "The e-mail address or the password is wrong."
	tooMany       = "Too many attempts. Try again in 15 minutes."
)

// trySignIn returns the errors that the browser shows after signing in, or "".
func trySignIn(browser *webtest.Visitor, email, password string) string {
	form := browser.Get("/sign-in").Form("main form")
	if form.Fill("email", email).Fill("password", password).Submit().Next == "/" {
		return ""
	}
	return form.Errors()["email"] + form.Errors()["password"] + form.Alert()
}

func TestUnknownAddressGetsTheAnswerOfAWrongPassword(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.User("ada")
	sitetest.Want(t, "wrong password", trySignIn(s.Visitor(), "ada@example.com", "guess"), wrongPassword)
	sitetest.Want(t, "unknown address", trySignIn(s.Visitor(), "eve@example.com", "guess"), wrongPassword)
	sitetest.Want(t, "right password", trySignIn(s.Visitor(), " Ada@Example.com ", password), "")
}

func TestSignInLeadsBackOnlyToThisSite(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.User("ada")
	page := s.Visitor().Load("/change-password?from=mail")
	page.Form("main form").Fill("email", "ada@example.com").Fill("password", "typo").Submit()
	page.Form("main form").Fill("password", password).Submit()
	sitetest.Want(t, "page", page.URL(), "/change-password?from=mail")

	for _, next := range []string{"https://other.example", "//other.example", `/\other.example`, "/\t/other.example", "/.//other.example"} {
		page := s.Visitor().Get("/sign-in?next=" + url.QueryEscape(next))
		sitetest.Want(t, next, page.Find("main form")[0].Attr("action"), "/sign-in")
	}
}

func TestStrangerIsLimitedAndDoesNotLockTheUserOut(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.User("ada")
	stranger := s.From("203.0.113.1")
	for range 10 {
		sitetest.Want(t, "guess", trySignIn(stranger, "ada@example.com", "guess"), wrongPassword)
	}
	sitetest.Want(t, "stranger", trySignIn(stranger, "ada@example.com", password), tooMany)
	sitetest.Want(t, "ada in a new browser", trySignIn(s.From("203.0.113.2"), "ada@example.com", password), "")

	s.Exec(`UPDATE attempts SET expires = expires - 15*60`)
	sitetest.Want(t, "15 minutes later", trySignIn(stranger, "ada@example.com", password), "")
}

func TestManyStrangersDoNotLockOutAKnownBrowser(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	ben := s.User("ben")
	ada.Get("/").Form("header form").Submit()
	for i := range 50 {
		s.Post(s.From(fmt.Sprint("203.0.113.", i)), "/sign-in", `{"email": "ada@example.com", "password": "guess"}`)
	}
	sitetest.Want(t, "another address", trySignIn(s.From("198.51.100.1"), "ada@example.com", password), tooMany)
	sitetest.Want(t, "ben's browser", trySignIn(ben, "ada@example.com", password), tooMany)
	sitetest.Want(t, "ada's browser", trySignIn(ada, "ada@example.com", password), "")
}

func TestSuccessfulSignInsUseUpNoLimit(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.User("ada")
	for range 11 {
		sitetest.Want(t, "sign-in", trySignIn(s.From("203.0.113.1"), "ada@example.com", password), "")
	}
}

func TestSignOutEndsOpenPages(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	otherWindow := ada.Get(livePath())
	ada.Get("/").Form("header form").Submit()
	otherWindow.Wait(sitetest.EndedPage)
	sitetest.Want(t, "page", ada.Get("/").URL(), "/sign-in")
	sitetest.Want(t, "sessions", s.Count("sessions WHERE expires > 0"), 0)
}

func TestSessionExpires(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	openPage := ada.Get("/")
	s.Exec(`UPDATE sessions SET expires = expires - 14*24*3600`)
	sitetest.Want(t, "page", ada.Get("/").URL(), "/sign-in")

	openPage.Form("header form").Submit()
	sitetest.Want(t, "page after signing out", openPage.URL(), "/sign-in")
}

func TestEmailAddressHasOneSpelling(t *testing.T) {
	for typed, stored := range map[string]string{
		" Ada@Example.COM\u00a0":          "ada@example.com",
		"\u200bada@example.com":           "ada@example.com",
		"Ada Byron <ada@example.com>":     "ada@example.com",
		"ａｄａ＠ｅｘａｍｐｌｅ.com":                 "ada@example.com",
		"o'hara+shop@mail.example.com":    "o'hara+shop@mail.example.com",
		"José@Bücher.example":             "josé@xn--bcher-kva.example",
		"ada":                             "",
		"ada@example":                     "",
		"ada@example,com":                 "",
		"ada@example.com, eve@example.io": "",
		"ada@example.com\r\nBcc: e@x.io":  "",
		`"a@b"@example.com`:               "",
	} {
		sitetest.Want(t, typed, normalizeEmail(typed), stored)
	}
}

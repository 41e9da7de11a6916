package site

import (
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// tryChange returns the errors that the browser shows after changing the password, or "".
func tryChange(browser *webtest.Visitor, current, next string) string {
	form := browser.Get("/change-password").Form("main form")
	if form.Fill("current", current).Fill("password", next).Submit().Next == "/" {
		return ""
	}
	return form.Errors()["current"] + form.Errors()["password"] + form.Alert()
}

func TestChangeOfPasswordEndsOtherSessionsAndLinks(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	thief := s.Visitor()
	trySignIn(thief, "ada@example.com", password)
	openPage := thief.Get(livePath())
	s.requestLink("/forgot-password", "ada@example.com")
	link := s.NextLink()

	sitetest.Want(t, "change", tryChange(ada, password, newPassword), "")
	sitetest.Want(t, "this session", ada.Get("/").URL(), "/")
	openPage.Wait(sitetest.EndedPage)
	sitetest.Want(t, "other session", thief.Get("/").URL(), "/sign-in")
	sitetest.Want(t, "link", s.Visitor().Get(link).Text("h1"), "This link has expired")
	sitetest.Want(t, "notice", s.NextMail().Subject, "Your password for "+appName+" was changed")
	sitetest.Want(t, "old password", trySignIn(s.Visitor(), "ada@example.com", password), wrongPassword)
	sitetest.Want(t, "new password", trySignIn(s.Visitor(), "ada@example.com", newPassword), "")
}

func TestStolenSessionCannotGuessThePassword(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	thief := s.User("ada")
	for range 10 {
		sitetest.Want(t, "guess", tryChange(thief, "guess", newPassword), "This password is wrong.")
	}
	sitetest.Want(t, "eleventh guess", tryChange(thief, password, newPassword), tooMany)

	ada := s.Visitor()
	sitetest.Want(t, "sign-in", trySignIn(ada, "ada@example.com", password), "")
	sitetest.Want(t, "short password", tryChange(ada, password, "short"), "Enter at least 15 characters. A few words make a good password.")
	sitetest.Want(t, "change in another session", tryChange(ada, password, newPassword), "")
}

// A password manager would store the new password under the address that the form shows.
func TestFormOfOneUserDoesNotChangeThePasswordOfAnother(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.User("ben")
	shared := s.User("ada")
	form := shared.Get("/change-password").Form("main form").Fill("current", password).Fill("password", newPassword)
	trySignIn(shared, "ben@example.com", password)
	form.Submit() // Lockstep refuses the first submit after a change of the user
	form.Submit()
	sitetest.Want(t, "alert", form.Alert(), "You have signed in to another account since. Load this page again.")
	sitetest.Want(t, "ben's password", trySignIn(s.Visitor(), "ben@example.com", password), "")
}

package site

import (
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// tryNewEmail returns the errors that the browser shows after asking for a new address, or "".
func tryNewEmail(browser *webtest.Visitor, email, password string) string {
	form := browser.Get("/account/email").Form("main form")
	if form.Fill("new_email", email).Fill("current", password).Submit().Next == "/account/email/sent" {
		return ""
	}
	return form.Errors()["new_email"] + form.Errors()["current"] + form.Alert()
}

func TestNewAddressCountsOnlyAfterItsLink(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	other := s.signedInWith("ada", "")
	s.requestLink("/forgot-password", "ada@example.com")
	inOldMailbox := s.NextLink()

	sitetest.Want(t, "wrong password", tryNewEmail(ada, "new@example.org", "guess"), "This password is wrong.")
	sitetest.Want(t, "request", tryNewEmail(ada, " New@Example.org", password), "")
	link := s.NextLink()
	page := ada.Get(link)
	sitetest.Want(t, "before the confirmation", s.Count("users WHERE email = 'ada@example.com'"), 1)
	page.Form("main form").Submit()
	page.WaitText(".user small", "new@example.org")

	sitetest.Want(t, "recipient of the notice", s.NextMail().To, "ada@example.com")
	sitetest.Want(t, "used link", ada.Get(link).Text("h1"), "This link has expired")
	sitetest.Want(t, "link in the old mailbox", s.Visitor().Get(inOldMailbox).Text("h1"), "This link has expired")
	sitetest.Want(t, "other session", other.Get("/").URL(), "/sign-in")
	sitetest.Want(t, "old address", trySignIn(s.Visitor(), "ada@example.com", password), wrongPassword)
	sitetest.Want(t, "new address", trySignIn(s.Visitor(), "new@example.org", password), "")
}

func TestLinkForANewAddressWorksOnlyForItsUserAndAnHour(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada, ben := s.User("ada"), s.User("ben")
	tryNewEmail(ada, "typo@example.com", password)
	link := s.NextLink()
	sitetest.Want(t, "another user", ben.Get(link).Text("h1"), "This link has expired")

	page := s.Visitor().Get(link)
	page.Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
	page.WaitText("h1", "Confirm your new address")
	s.Exec(`UPDATE email_change_links SET expires = expires - 3600`)
	sitetest.Want(t, "after an hour", page.Form("main form").Submit().Status, http.StatusGone)
}

func TestOnlyTheMailboxLearnsThatAnAddressIsTaken(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	s.User("ben")
	sitetest.Want(t, "request", tryNewEmail(ada, "ben@example.com", password), "")
	form := ada.Get(s.NextLink()).Form("main form")
	form.Submit()
	sitetest.Want(t, "alert", form.Alert(), "Another account has this address. Change the address of that account first, or delete it.")

	s.requestLink("/register", "new@example.com") // anyone can do this
	s.NextLink()
	tryNewEmail(ada, "new@example.com", password)
	ada.Get(s.NextLink()).Form("main form").Submit()
	sitetest.Want(t, "after an unfinished registration", s.Count("users WHERE name = 'ada' AND email = 'new@example.com'"), 1)
}

func TestNewAddressMustBeAtTheDomainsAndCannotFloodAMailbox(t *testing.T) {
	t.Parallel()
	ada := openSiteOn(t, "", withRegistration(t, "example.com")).User("ada")
	sitetest.Want(t, "other domain", tryNewEmail(ada, "ada@example.org", password), "Enter an address at example.com.")
	sitetest.Want(t, "same address", tryNewEmail(ada, "ada@example.com", password), "This is your address already.")
	for range 3 {
		sitetest.Want(t, "request", tryNewEmail(ada, "new@example.com", password), "")
	}
	sitetest.Want(t, "fourth request", tryNewEmail(ada, "new@example.com", password), tooMany)
}

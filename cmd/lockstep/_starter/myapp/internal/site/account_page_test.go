package site

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// signedInWith returns a further browser of a user.
func (s site) signedInWith(name, userAgent string) *webtest.Visitor {
	s.t.Helper()
	browser := s.Visitor()
	browser.Header = http.Header{"User-Agent": {userAgent}}
	sitetest.Want(s.t, "sign-in", trySignIn(browser, name+"@example.com", password), "")
	return browser
}

func (s site) idOfUser(name string) (id string) {
	s.t.Helper()
	sitetest.Must(s.t, s.db.QueryRow(`SELECT id FROM users WHERE email = $1`, name+"@example.com").Scan(&id))
	return id
}

func TestUserChangesTheirName(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.User("ben")
	page := s.User("ada").Get("/account/name")
	form := page.Form("main form")
	form.Fill("name", strings.Repeat("a", 51)).Submit()
	sitetest.Want(t, "error", form.Errors()["name"], "Enter 1 to 50 characters.")
	form.Fill("name", " Ada Lovelace ").Submit()
	page.WaitText(".user b", "Ada Lovelace")
	sitetest.Want(t, "users with that name", s.Count("users WHERE name = 'Ada Lovelace'"), 1)
}

func TestUserSeesTheirSessionsAndEndsOne(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada, ben := s.User("ada"), s.User("ben")
	page := ada.Get("/account")
	thief := s.signedInWith("ada", "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/140.0.0.0 Safari/537.36 Edg/140.0.0.0")
	openPage := thief.Get(livePath())
	page.WaitText("#sessions li:nth-child(2) b", "Edge on Windows")
	sitetest.Want(t, "sessions", len(page.Find("#sessions li")), 2)
	sitetest.Want(t, "the first", page.Text("#sessions li:first-child .badge"), "This browser")

	path, phone := page.Find("#sessions li a")[0].Attr("href"), s.signedInWith("ada", "iPhone")
	s.Post(ben, path, `{"current": "`+password+`"}`)
	sitetest.Want(t, "without a password", s.Post(ada, path, `{}`), http.StatusUnprocessableEntity)
	sitetest.Want(t, "all without a password", s.Post(ada, "/account/sessions/end-others", `{}`), http.StatusUnprocessableEntity)
	question := ada.Get(path)
	sitetest.Want(t, "chosen browser", question.Text("#chosen b"), "Edge on Windows")
	form := question.Form("main form")
	form.Fill("current", "guess").Submit()
	sitetest.Want(t, "wrong password", form.Errors()["current"], "This password is wrong.")
	sitetest.Want(t, "after these attempts", thief.Load("/account").URL(), "/account")

	form.Fill("current", password).Submit()
	page.WaitNone(`#sessions a[href="` + path + `"]`)
	sitetest.Want(t, "a third session", phone.Load("/account").URL(), "/account")
	openPage.Wait(sitetest.EndedPage)
	sitetest.Want(t, "ended session", thief.Get("/").URL(), "/sign-in")
	sitetest.Want(t, "this session", ada.Load("/account").URL(), "/account")
}

func TestSessionsOfAnEarlierBuildAreListedAndEnded(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	outdated, ben := s.User("ada"), s.User("ben")
	s.Exec(`UPDATE users SET password_version = password_version + 1 WHERE name = 'ada'`)
	ada, phone, tablet := s.signedInWith("ada", ""), s.signedInWith("ada", "iPhone"), s.signedInWith("ada", "iPad")
	s.Exec(`UPDATE sessions SET signed_in_as = NULL`)
	sitetest.Must(t, s.fillSessionUsers(t.Context()))
	sitetest.Want(t, "ben's session after the cleanup", s.Count(`sessions WHERE signed_in_as = '`+s.idOfUser("ben")+`'`), 1)
	s.Exec(`UPDATE sessions SET signed_in_as = NULL`)

	page := ada.Get("/account")
	sitetest.Want(t, "sessions", len(page.Find("#sessions li")), 3)
	ada.Get(page.Find("#sessions p > a")[0].Attr("href")).Form("main form").Fill("current", password).Submit()
	page.WaitNone("#sessions a")
	for _, other := range []*webtest.Visitor{outdated, phone, tablet} {
		sitetest.Want(t, "ended session", other.Get("/").URL(), "/sign-in")
	}
	sitetest.Want(t, "this session", ada.Load("/account").URL(), "/account")
	sitetest.Want(t, "another user's session", ben.Load("/account").URL(), "/account")
}

func TestDisabledUserIsKeptOutUntilEnabled(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	openPage := ada.Get(livePath())
	sitetest.Must(t, s.setDisabled(t.Context(), "Ada@example.com", true))
	openPage.Wait(sitetest.EndedPage)
	sitetest.Want(t, "right password", trySignIn(s.Visitor(), "ada@example.com", password), "This account is disabled. Contact the people who run this site.")
	sitetest.Want(t, "wrong password", trySignIn(s.Visitor(), "ada@example.com", "guess"), wrongPassword)

	sitetest.Must(t, s.setDisabled(t.Context(), "ada@example.com", false))
	sitetest.Want(t, "earlier session", ada.Get("/").URL(), "/sign-in")
	sitetest.Want(t, "sign-in", trySignIn(ada, "ada@example.com", password), "")
	sitetest.Must(t, s.setDisabled(t.Context(), "ada@example.com", false))
	sitetest.Want(t, "after a needless enable", ada.Load("/account").URL(), "/account")
}

func TestUserWhomSQLHasDisabledHasNoSessionLinkOrJob(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	s.requestLink("/forgot-password", "ada@example.com")
	link := s.NextLink()

	s.Exec(`UPDATE users SET disabled = true`)
	sitetest.Want(t, "session", ada.Get("/").URL(), "/sign-in")
	sitetest.Want(t, "link", s.Visitor().Get(link).Text("h1"), "This link has expired")
	s.wantNoLinkFor("ada@example.com")
	_, err := s.ContextOfUser(t.Context(), s.idOfUser("ada"))
	sitetest.Want(t, "a job is refused", errors.Is(err, actors.ErrUnauthorized), true)
}

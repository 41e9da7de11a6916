package site

import (
	"context"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/internal/sitetest"
)

const password = sitetest.Password

// Some tests use the migrations or hash a password without opening the application.
func init() { prepareForTests(sitetest.Folder()) }

// site is the application on a database of its own, for the tests of this package.
type site struct {
	sitetest.Site
	*App
	t *testing.T
}

func openSite(t *testing.T) site {
	return openSiteOn(t, "")
}

// openSiteOn opens the application with other settings. If the address is "", it gets a database of its own.
func openSiteOn(t *testing.T, databaseURL string, changes ...func(*config)) site {
	opened := ForTest(livePageFeature)
	opened.changes = changes
	s := sitetest.OpenOn(t, opened, databaseURL)
	return site{Site: s, App: opened.App, t: t}
}

func TestVisitorCannotReadOrWrite(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	sitetest.Want(t, "start page", s.Visitor().Get("/").URL(), "/sign-in")
	sitetest.Want(t, "other page", s.Visitor().Get("/change-password").URL(), "/sign-in?next=%2Fchange-password")
	sitetest.Want(t, "form", s.Post(s.Visitor(), "/change-password", `{}`), http.StatusForbidden)
	sitetest.Want(t, "unknown page", s.Get(s.Visitor(), "/nothing").StatusCode, http.StatusNotFound)
}

func TestOnlyAdminsGetTheDashboard(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	sitetest.Want(t, "at first", s.Get(ada, "/ops/").StatusCode, http.StatusForbidden)
	sitetest.Must(t, s.setAdmin(t.Context(), "Ada@example.com", true))
	sitetest.Want(t, "after grant", s.Get(ada, "/ops/").StatusCode, http.StatusOK)
	sitetest.Must(t, s.setAdmin(t.Context(), "ada@example.com", false))
	sitetest.Want(t, "after revoke", s.Get(ada, "/ops/").StatusCode, http.StatusForbidden)
}

func TestMenuHidesWhatTheUserMayNotOpen(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	mayOpen := func(ctx context.Context) error { return actors.AllowIf(UserOf(ctx).Admin) }
	s.features = []Feature{{Menu: menuItem{label: "Reports", path: "/reports", may: mayOpen}}}
	sitetest.Want(t, "an admin's items", len(s.Admin("ada").Load("/change-password").Find("#menu a")), 1)
	sitetest.Want(t, "a user's items", len(s.User("ben").Load("/change-password").Find("#menu a")), 0)
}

// An open page whose socket is refused asks with HEAD whether its visitor must sign in.
func TestOpenDashboardLearnsThatItsSessionHasEnded(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	response, err := s.Visitor().Client().Head(s.URL("/ops/live/poll"))
	sitetest.Must(t, err)
	sitetest.Must(t, response.Body.Close())
	sitetest.Want(t, "redirect", response.Request.URL.Path, "/sign-in")
}

func TestAssetsAreCachedUnderTheirVersion(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	browser := s.Visitor()
	sheet := browser.Get("/sign-in").Find("link[rel=stylesheet]")[0].Attr("href")
	response := s.Get(browser, sheet)
	sitetest.Want(t, "current version", response.Header.Get("Cache-Control"), "public, max-age=31536000, immutable")
	sitetest.Want(t, "other version", s.Get(browser, "/assets/app.css?v=old").Header.Get("Cache-Control"), "no-cache")
	sitetest.Want(t, "folder", s.Get(browser, "/assets/").StatusCode, http.StatusNotFound)

	browser.Header = http.Header{"If-None-Match": {response.Header.Get("ETag")}}
	sitetest.Want(t, "unchanged", s.Get(browser, "/assets/app.css").StatusCode, http.StatusNotModified)
}

package main

// The files in this folder and below it go to the same places in the generatedApplication of cmd/lockstep/generate_test.go. Those that
// need several features are in package main.

import (
	"cmp"
	"context"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/sqldb"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

// wholeSite is the application with all features of main.go.
type wholeSite struct {
	sitetest.Site
	app *placedApp
	t   *testing.T
}

// placedApp notes where its database and its files are. If it is opened again, it keeps its files.
type placedApp struct {
	*site.TestApp
	databaseURL, fileFolder string
}

func newApp(features []site.Feature) *placedApp {
	app := &placedApp{TestApp: site.ForTest(features...)}
	app.HasAllFeatures = true
	return app
}

func (a *placedApp) Open(ctx context.Context, folder, databaseURL, fileFolder string, inBubble bool, send func(to, subject, body string)) (http.Handler, error) {
	a.databaseURL, a.fileFolder = databaseURL, cmp.Or(a.fileFolder, fileFolder)
	return a.TestApp.Open(ctx, folder, databaseURL, a.fileFolder, inBubble, send)
}

// openWithoutJobs opens the application, and does not run its runtime. It drops all e-mails.
func (a *placedApp) openWithoutJobs(ctx context.Context, databaseURL string) (http.Handler, error) {
	return a.Open(ctx, sitetest.Folder(), databaseURL, a.fileFolder, false, func(_, _, _ string) {})
}

func openSite(t *testing.T) wholeSite {
	return openSiteOn(t, newApp(features), "")
}

func openSiteOn(t *testing.T, app *placedApp, databaseURL string) wholeSite {
	return wholeSite{Site: sitetest.OpenOn(t, app, databaseURL), app: app, t: t}
}

// acmePage is the page Members of the team acme.
const acmePage = "/teams/acme/memberships"

// openTeamSite returns a site with the team acme, and the browsers of its owner and its other member.
func openTeamSite(t *testing.T) (s wholeSite, ada, ben *webtest.Visitor) {
	s = openSite(t)
	ada, ben = s.foundAcme()
	return s, ada, ben
}

func (s wholeSite) foundAcme() (ada, ben *webtest.Visitor) {
	ada, ben = s.User("ada"), s.User("ben")
	s.Join("ada", "acme", "owner")
	s.Join("ben", "acme", "member")
	return ada, ben
}

func (s wholeSite) isOnPostgres() bool { return sqldb.IsPostgres(s.app.databaseURL) }

func signIn(browser *webtest.Visitor, name string) *webtest.Visitor {
	browser.Load("/sign-in").Form("main form").Fill("email", name+"@example.com").Fill("password", sitetest.Password).Submit()
	return browser
}

func TestEachTestGetsADatabaseOfItsOwn(t *testing.T) {
	t.Parallel()
	for range 2 {
		openSite(t).Exec(`INSERT INTO users (id, email, created) VALUES ('1', 'ada@example.com', 0)`)
	}
}

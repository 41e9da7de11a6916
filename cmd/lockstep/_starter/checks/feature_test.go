package site

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// SetFeaturesOfMain lets examples_test.go give all tests the chat and the notes. A file of this package could not import them.
func SetFeaturesOfMain(features ...Feature) { featuresOfMain = features }

// addNote returns the path of the new note's page.
func addNote(browser *webtest.Visitor, text string) string {
	page := browser.Get("/notes")
	page.Form("main form").Fill("text", text).Submit()
	page.WaitText("li span", text)
	return page.Find("li a")[0].Attr("href")
}

func openSiteWith(t *testing.T, features ...Feature) site {
	opened := ForTest(features...)
	s := sitetest.Open(t, opened)
	return site{Site: s, App: opened.App, t: t}
}

func TestRouteWithoutSessionTakesAPostAndNeitherReadsNorSetsACookie(t *testing.T) {
	t.Parallel()
	s := openSiteWith(t, Feature{RoutesWithoutSession: func(a *App, r chi.Router) {
		r.Post("/hook", func(w http.ResponseWriter, r *http.Request) {
			body, err := io.ReadAll(r.Body)
			if err != nil || a.DB().PingContext(r.Context()) != nil {
				w.WriteHeader(http.StatusInternalServerError)
			}
			w.Header().Set("Received", fmt.Sprintf("%s, signed in: %t", body, IsSignedIn(r.Context())))
		})
	}})
	for sender, browser := range map[string]*webtest.Visitor{"a program": s.Visitor(), "a user": s.User("ada")} {
		for _, contentType := range []string{"application/json", "application/x-www-form-urlencoded"} {
			sessions := s.Count("sessions")
			response, err := browser.Client().Post(s.URL("/hook"), contentType, strings.NewReader("paid"))
			sitetest.Must(t, err)
			sitetest.Must(t, response.Body.Close())
			what := sender + " sends " + contentType
			sitetest.Want(t, what+": status", response.StatusCode, http.StatusOK)
			sitetest.Want(t, what+": the handler has", response.Header.Get("Received"), "paid, signed in: false")
			sitetest.Want(t, what+": cookies", len(response.Cookies()), 0)
			sitetest.Want(t, what+": the answer depends on", response.Header.Get("Vary"), "")
			sitetest.Want(t, what+": sessions", s.Count("sessions"), sessions)
		}
	}
}

func TestPublicRouteServesStrangersAndUsers(t *testing.T) {
	t.Parallel()
	pageAt := func(path string) func(*App, chi.Router) {
		return func(a *App, r chi.Router) {
			r.Get(path, a.Live().Page(func(r *http.Request) (templ.Component, error) {
				return Layout("Prices for " + cmp.Or(UserOf(r.Context()).Name, "strangers")), nil
			}))
		}
	}
	s := openSiteWith(t, Feature{PublicRoutes: pageAt("/prices"), Routes: pageAt("/discounts")})
	sitetest.Want(t, "a stranger's page", s.Visitor().Load("/prices").Text("h1"), "Prices for strangers")
	sitetest.Want(t, "a user's page", s.User("ada").Load("/prices").Text("h1"), "Prices for ada")
	sitetest.Want(t, "the feature's other route", s.Get(s.Visitor(), "/discounts").Request.URL.Path, "/sign-in")
}

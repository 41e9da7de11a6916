package site

import (
	"net/http"
	"testing"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// head returns the response to HEAD, after redirects.
func (s site) head(browser *webtest.Visitor, path string) *http.Response {
	s.t.Helper()
	response, err := browser.Client().Head(s.URL(path))
	sitetest.Must(s.t, err)
	sitetest.Must(s.t, response.Body.Close())
	return response
}

func TestHEADIsAnsweredLikeGET(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada, stranger := s.User("ada"), s.Visitor()
	s.Exec(`UPDATE users SET admin = true`)
	for _, path := range []string{"/", "/healthz", "/sign-in", "/notes", AssetURL("app.css"), "/ops/jobs", "/nowhere"} {
		for _, browser := range []*webtest.Visitor{ada, stranger} {
			got, wanted := s.head(browser, path), s.Get(browser, path)
			sitetest.Want(t, path+": status", got.StatusCode, wanted.StatusCode)
			sitetest.Want(t, path+": page", got.Request.URL.Path, wanted.Request.URL.Path)
			sitetest.Want(t, path+": type", got.Header.Get("Content-Type"), wanted.Header.Get("Content-Type"))
		}
	}
	sitetest.Want(t, "a route for POST", s.head(ada, "/sign-out").StatusCode, http.StatusMethodNotAllowed)
}

func TestHEADReachesTheRouterOfAFeature(t *testing.T) {
	t.Parallel()
	s := openSiteWith(t, Feature{PublicRoutes: func(_ *App, r chi.Router) {
		r.Route("/shop/{shop}", func(r chi.Router) {
			r.Get("/orders", func(w http.ResponseWriter, r *http.Request) { w.Header().Set("Shop", r.PathValue("shop")) })
		})
	}})
	sitetest.Want(t, "shop", s.head(s.Visitor(), "/shop/north/orders").Header.Get("Shop"), "north")
}

func TestHEADUsesUpNoLinkAndNoFlashMessage(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.Visitor()
	page := ada.Get("/register")
	page.Form("main form").Fill("email", "ada@example.com").Submit()
	link := s.NextLink()
	sitetest.Want(t, "a mail scanner's status", s.head(s.Visitor(), link).StatusCode, http.StatusOK)
	page.Goto(link)
	page.Form("main form").Fill("name", "ada").Fill("password", password).Submit()
	page.WaitText(".user b", "ada")
	page.Close()

	client := *ada.Client()
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	signOut, err := http.NewRequestWithContext(t.Context(), http.MethodPost, s.URL("/sign-out"), nil)
	sitetest.Must(t, err)
	signOut.Header = http.Header{"Origin": {s.URL("")}, "Content-Type": {"application/x-www-form-urlencoded"}}
	response, err := client.Do(signOut)
	sitetest.Must(t, err)
	sitetest.Must(t, response.Body.Close())
	sitetest.Want(t, "status", s.head(ada, "/sign-in").StatusCode, http.StatusOK)
	ada.Get("/sign-in").WaitText("[data-ls-flash] p", "You have signed out.")
}

package site

import (
	"encoding/base64"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

func withStatusPassword(browser *webtest.Visitor, password string) *webtest.Visitor {
	browser.Header = http.Header{"Authorization": {"Basic " + base64.StdEncoding.EncodeToString([]byte(":"+password))}}
	return browser
}

func TestStatusPageNeedsItsPasswordAndNoSession(t *testing.T) {
	t.Parallel()
	password := strings.Repeat("s", minStatusPassword)
	s := openSiteOn(t, "", func(c *config) { c.statusPassword = password })
	ada := s.Admin("ada")
	sitetest.Want(t, "no password", s.Get(ada, "/ops/status/").StatusCode, http.StatusUnauthorized)
	sitetest.Want(t, "wrong password", s.Get(withStatusPassword(ada, "wrong"), "/ops/status/").StatusCode, http.StatusUnauthorized)

	s.Exec(`ALTER TABLE sessions RENAME TO unreadable`)
	withStatusPassword(ada, password)
	sitetest.Want(t, "dashboard without sessions", s.Get(ada, "/ops/").StatusCode, http.StatusServiceUnavailable)
	sitetest.Want(t, "status page without sessions", ada.Get("/ops/status/").Status(), "connected")
}

func TestStatusPageIsOffByDefault(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	sitetest.Want(t, "page", s.Get(withStatusPassword(s.Visitor(), ""), "/ops/status/").Request.URL.Path, "/sign-in")
}

func TestShortStatusPasswordIsRefused(t *testing.T) {
	_, err := loadStatusPassword(func(string) string { return "secret" })
	sitetest.Want(t, "refused", err != nil, true)
}

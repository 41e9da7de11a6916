package main

import (
	"encoding/base64"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"
)

func withStatusPassword(browser *webtest.Visitor, password string) *webtest.Visitor {
	browser.Header = http.Header{"Authorization": {"Basic " + base64.StdEncoding.EncodeToString([]byte(":"+password))}}
	return browser
}

func TestStatusPageNeedsItsPasswordAndNoSession(t *testing.T) {
	t.Parallel()
	password := strings.Repeat("s", minStatusPassword)
	s := openSiteOn(t, migratedDatabase(t), func(c *config) { c.statusPassword = password })
	ada := s.admin("ada")
	want(t, "no password", s.get(ada, "/ops/status/").StatusCode, http.StatusUnauthorized)
	want(t, "wrong password", s.get(withStatusPassword(ada, "wrong"), "/ops/status/").StatusCode, http.StatusUnauthorized)

	s.exec(`ALTER TABLE sessions RENAME TO unreadable`)
	withStatusPassword(ada, password)
	want(t, "dashboard without sessions", s.get(ada, "/ops/").StatusCode, http.StatusServiceUnavailable)
	want(t, "status page without sessions", ada.Get("/ops/status/").Status(), "connected")
}

func TestStatusPageIsOffByDefault(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	want(t, "page", s.get(withStatusPassword(s.Visitor(), ""), "/ops/status/").Request.URL.Path, "/sign-in")
}

func TestShortStatusPasswordIsRefused(t *testing.T) {
	_, err := loadStatusPassword(func(string) string { return "secret" })
	want(t, "refused", err != nil, true)
}

package main

import (
	"net/http"
	"testing"

	"example.com/myapp/internal/sitetest"
)

// cmd/lockstep/user_field_test.go has changed User and site.OwnerOf, so that the user named deputy works on the rows of ada.
func TestFeaturesTakeTheOwnerFromOwnerOf(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada, deputy, ben := s.User("ada"), s.User("deputy"), s.User("ben")
	for path, document := range map[string]string{"/categories": `{"name": "Sencha"}`, "/notes": `{"text": "Sencha"}`} {
		hers := ada.Get(path)
		sitetest.Want(t, "add to "+path, s.Post(deputy, path, document), http.StatusOK)
		hers.Wait(`main:contains("Sencha")`)
		sitetest.Want(t, "the deputy sees "+path, len(deputy.Load(path).Find(`main:contains("Sencha")`)), 1)
		sitetest.Want(t, "another user sees "+path, len(ben.Load(path).Find(`main:contains("Sencha")`)), 0)
	}
}

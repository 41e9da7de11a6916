package main

import (
	"testing"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

// This test also fails if two features have registered the same name, or if a tab has no page to stand on.
func TestFeaturesOpenTogetherAndLeadStrangersToTheSignIn(t *testing.T) {
	t.Parallel()
	app := site.ForTest(features...)
	app.HasAllFeatures = true
	s := sitetest.Open(t, app)
	for _, link := range s.Admin("ada").Load("/change-password").Find("#menu a") {
		path := link.Attr("href")
		sitetest.Want(t, "a stranger's page for "+path, s.Get(s.Visitor(), path).Request.URL.Path, "/sign-in")
	}
}

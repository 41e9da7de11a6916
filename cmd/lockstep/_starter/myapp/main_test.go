package main

import (
	"net/http"
	"testing"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

// This test also fails if two features have registered the same name, or if a tab has no page to stand on.
func TestFeaturesOpenTogetherAndTheMenuLeadsToPages(t *testing.T) {
	t.Parallel()
	app := site.ForTest(features...)
	app.HasAllFeatures = true
	s := sitetest.Open(t, app)
	ada := s.Admin("ada")
	for _, link := range ada.Load("/change-password").Find(`#menu a[href^="/"]`) {
		if path := link.Attr("href"); s.Get(ada, path).StatusCode == http.StatusNotFound {
			t.Errorf("the menu leads to %s, which no route serves", path)
		}
	}
}

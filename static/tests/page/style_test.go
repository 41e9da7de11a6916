package page_test

import (
	"io"
	"net/http"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

func TestApplicationOverridesTheDefaultLooksInTheOrderOfItsLayers(t *testing.T) {
	const (
		link    = `<link rel="stylesheet" href="/app.css">`
		order   = `@layer theme, base, lockstep, components, utilities;`
		own     = `:where(p) { border-radius: 9px }`
		layered = `@layer base { * { margin: 0; padding: 0; border: 0 solid } lockstep-scope { display: block } } @layer components {` + own + `}`
	)
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t)
		for _, c := range []struct{ before, after, css, radiusAndPadding string }{
			{link, "", own, "9px,8px"},
			{"", link, own, "9px,8px"},
			{link, "", order + layered, "9px,8px"},
			{link, "", layered, "4px,8px"},
			{"", link, layered, "9px,0px"},
		} {
			routes := http.NewServeMux()
			routes.HandleFunc("/app.css", func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", "text/css")
				w.Header().Set("Cache-Control", "no-store")
				_, _ = io.WriteString(w, c.css) // the page shows whether it has arrived
			})
			routes.Handle("/", s.Live.Page(func(*http.Request) (templ.Component, error) {
				return fixture.Parts(`<!doctype html><title>Layers</title>`, c.before, views.Script(), c.after,
					`<div data-ls-flash><p id="message">Saved.</p></div><lockstep-scope id="scope"></lockstep-scope>`), nil
			}))
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, _ http.Handler) { routes.ServeHTTP(w, r) })
			p.Goto(s.URL)
			fixture.WantJS(t, p, `[getComputedStyle(message).borderRadius, getComputedStyle(message).paddingTop].join()`, c.radiusAndPadding)
			fixture.WantJS(t, p, `getComputedStyle(scope).display`, "contents")
		}
	})
}

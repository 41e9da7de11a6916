package web

import (
	"cmp"
	"net/http"
	"net/url"

	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"

	"github.com/lockstep-go/lockstep/internal/mistake"
)

// checkFormRoutes returns a handler that reports a form for whose action the router has no route.
//
// A path can contain a secret, and any visitor can make up paths. So the log has only patterns of the router, and one line for each pattern
// of a page.
func (l *Live) checkFormRoutes(router http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !mistake.IsFromForm(r) {
			router.ServeHTTP(w, r)
			return
		}
		action := *r.URL // a middleware may change it
		answer := middleware.NewWrapResponseWriter(w, r.ProtoMajor)
		router.ServeHTTP(answer, r)
		isUnknown := func() bool {
			pattern, canTell := findRoute(router, http.MethodPost, r.Host, &action)
			return canTell && pattern == ""
		}
		if !mistake.IsNoRoute(answer.Status(), w.Header(), isUnknown) {
			return
		}
		m := mistake.Mistake{Text: mistake.NoRoute}
		if page, err := url.Parse(cmp.Or(r.Header.Get(headerPage), r.Referer())); err == nil && page.Path != "" {
			if pattern, _ := findRoute(router, http.MethodGet, r.Host, page); pattern != "" {
				m.Subject, m.Attrs = pattern, []any{"page", pattern}
			}
		}
		mistake.Log(r.Context(), l.log, m)
		m.Subject = "" // so that pages show it once, together with the report of the proxy
		mistake.Show(m)
	})
}

// findRoute returns the pattern of the route for an address, or "". It can only tell if router is a chi router or an http.ServeMux, without a
// handler around it.
func findRoute(router http.Handler, method, host string, address *url.URL) (pattern string, canTell bool) {
	switch router := router.(type) {
	case chi.Routes:
		return router.Find(chi.NewRouteContext(), method, cmp.Or(address.RawPath, address.Path)), true
	case *http.ServeMux:
		_, pattern = router.Handler(&http.Request{Method: method, Host: host, URL: address})
		return pattern, true
	}
	return "", false
}

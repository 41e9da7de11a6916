package web

import (
	"mime"
	"net/http"
	"strings"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/internal/origin"
)

// CheckOrigin applies the check of an Action to the POST of another handler. If the request does not come from a page of this
// application, it logs why and returns an *Error with status 403.
func (l *Live) CheckOrigin(r *http.Request) error {
	if fromOwnPage(l.origins, r) {
		return nil
	}
	what := "refused a form from a foreign origin"
	if r.Header.Get("Origin") == "" {
		what = "refused a form without an Origin header, which all browsers send; programs send JSON instead"
	}
	l.log.Warn(what, "origin", clip(r.Header.Get("Origin")), "host", clip(r.Host),
		"site", clip(r.Header.Get("Sec-Fetch-Site")), "setting", "web.Config.Origins")
	return newError(http.StatusForbidden, CodeForeign, nil)
}

// fromOwnPage reports whether a POST comes from a page of this application. Browsers send an Origin header with every POST.
// Only JSON documents are accepted without one: programs send them, while a browser sends JSON to another site only after a
// preflight request, which has an Origin.
//
// Sec-Fetch-Site, which scripts cannot set, is the browser's own comparison of page and address. It counts more than the
// Host header, which a proxy may have rewritten. Forwarded headers are ignored.
func fromOwnPage(listed origin.Set, r *http.Request) bool {
	site := r.Header.Get("Sec-Fetch-Site")
	sent := r.Header.Values("Origin")
	switch {
	case len(sent) == 0:
		return site == "" && isJSON(r)
	case len(sent) > 1:
		return false
	case site == "same-origin": // also with "Origin: null", which a strict referrer policy causes
		return true
	}
	o, err := origin.Parse(sent[0])
	switch {
	case err != nil:
		return false
	case site == "same-site" || site == "cross-site":
		return o.Scheme != "" && listed.Has(o)
	}
	return listed.Allows(o, r.Host)
}

const jsonType = "application/json"

// isJSON reports whether the request's body is a JSON document.
func isJSON(r *http.Request) bool { return mediaType(r) == jsonType }

func mediaType(r *http.Request) string {
	typ, _, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if err != nil {
		return ""
	}
	return typ
}

// routeOf returns the pattern of the request's route, without a method or host. Unlike the path, it contains no ids.
func routeOf(r *http.Request) string {
	pattern := chi.RouteContext(r.Context()).RoutePattern() // "" without chi
	// The route of chi can end in a wildcard that leads to an http.ServeMux, whose patterns have no "*".
	if pattern == "" || strings.HasSuffix(pattern, "*") && !strings.HasSuffix(r.Pattern, "*") {
		if path := strings.IndexByte(r.Pattern, '/'); path >= 0 {
			return r.Pattern[path:]
		}
	}
	return pattern
}

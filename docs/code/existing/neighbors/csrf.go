package neighbors

import (
	"net/http"

	"github.com/gorilla/csrf"
	"github.com/justinas/nosurf"
)

// withNosurf lets long polls pass nosurf.
func withNosurf(routes http.Handler) *nosurf.CSRFHandler {
	handler := nosurf.New(routes)
	handler.ExemptPath("/lockstep/poll")
	return handler
}

// exemptPolls lets long polls pass gorilla/csrf. Put it before csrf.Protect.
func exemptPolls(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/lockstep/poll" {
			r = csrf.UnsafeSkipCheck(r)
		}
		next.ServeHTTP(w, r)
	})
}

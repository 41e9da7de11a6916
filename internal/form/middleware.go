package form

import "regexp"

// The client has the same patterns, in static/src/page/middleware.js.
var (
	csrfName       = regexp.MustCompile(`(?i)[cx]srf`)
	perRequestName = regexp.MustCompile(`(?i)^_ls_|[cx]srf|token|nonce|captcha`)
)

// IsCSRFName reports whether the name of an input is that of a CSRF token.
func IsCSRFName(name string) bool { return csrfName.MatchString(name) }

// IsPerRequestName reports whether the library or other middleware may give a hidden input with this name a new value for each request.
// An application's own field can have such a name too.
func IsPerRequestName(name string) bool { return perRequestName.MatchString(name) }

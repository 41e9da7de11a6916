package mistake

import "net/http"

// NoRoute is the text for a form whose action has no route. Package web and the proxy of "lockstep dev" both notice that. It is not certain,
// because the page may be that of an older build.
const NoRoute = "a form was sent to an address that has no route for POST: " +
	"the browser's console shows that address; correct the form's action, or add a route like r.Post(action, web.WriteCommand(live, YourForm, store, answer))"

// IsFromForm reports whether a form on one of the site's pages has sent a request, with or without the client. Any program can send the
// same headers.
func IsFromForm(r *http.Request) bool {
	h := r.Header
	return r.Method == http.MethodPost &&
		(h.Get("Lockstep-Action") == "1" || h.Get("Sec-Fetch-Mode") == "navigate" && h.Get("Sec-Fetch-Site") == "same-origin")
}

// IsNoRoute reports whether the answer to a form shows that its action has no route. A handler or a middleware can answer with 404 too, so
// for that status it calls isUnknown, which reports whether the router is certain to lack the route.
func IsNoRoute(status int, answer http.Header, isUnknown func() bool) bool {
	if answer.Get("Lockstep-Answer") != "" { // it is from the handler of a form
		return false
	}
	return status == http.StatusMethodNotAllowed || status == http.StatusNotFound && isUnknown()
}

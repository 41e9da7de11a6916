// Package tempfiles removes the temporary files of a multipart form that was parsed for a request. An http.Server does that only for the
// request that it has made, and not for a copy, such as one from Request.WithContext.
package tempfiles

import "net/http"

// Remove removes the files of a request's form, if that was parsed. Defer it in a handler, and after making a copy of a request for other code.
func Remove(r *http.Request) {
	if r.MultipartForm != nil {
		_ = r.MultipartForm.RemoveAll() // the caller could not remove them either
	}
}

// RemoveAfter is middleware that calls Remove when next has ended.
func RemoveAfter(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer Remove(r)
		next.ServeHTTP(w, r)
	})
}

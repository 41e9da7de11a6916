// Package tempfiles removes the temporary files of a multipart form that was parsed for a request. An http.Server does that only for the
// request that it has made, and not for a copy, such as one from Request.WithContext.
package tempfiles

import "net/http"

// Remove removes the files of a request's form, if that was parsed. Defer it in a handler, and in middleware that makes a copy of the request.
func Remove(r *http.Request) {
	if r.MultipartForm != nil {
		_ = r.MultipartForm.RemoveAll() // the caller could not remove them either
	}
}

// RemoveFromCopy is Remove for a copy of a request that its caller goes on using. It leaves a form that the copy has from the original.
func RemoveFromCopy(copied, original *http.Request) {
	if copied.MultipartForm != original.MultipartForm {
		Remove(copied)
	}
}

// RemoveAfter is middleware that calls Remove when next has ended.
func RemoveAfter(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer Remove(r)
		next.ServeHTTP(w, r)
	})
}

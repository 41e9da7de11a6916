package main

import (
	"fmt"
	"net/http"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/web"
)

const (
	maxForm    = 64 << 10 // bytes; a character takes up to 12 in a form
	maxReply   = 5000     // characters
	maxSearch  = 100
	maxName    = 100
	maxSubject = 200
)

// nameLimit adds the limit to the text about a form that is too large.
func nameLimit(_ *http.Request, e *web.Error) string {
	if e.Code == web.CodeTooLarge {
		return fmt.Sprintf("A form has at most %d KiB.", maxForm>>10)
	}
	return ""
}

// acceptScripts lets tools such as curl send forms without an Origin, and an empty form without a body. It must come after
// http.CrossOriginProtection, which refuses the requests of other sites. An application whose scripts send JSON needs neither.
func acceptScripts(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost && r.Header.Get("Origin") == "" {
			r.Header.Set("Origin", "http://"+r.Host)
		}
		if r.Method == http.MethodPost && r.ContentLength == 0 {
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		}
		next.ServeHTTP(w, r)
	})
}

// textProblem returns what is wrong with a text that has more than limit characters, or some that PostgreSQL cannot store. Otherwise it returns "".
func textProblem(what, text string, limit int) string {
	if !utf8.ValidString(text) || strings.Contains(text, "\x00") {
		return fmt.Sprintf("A %s must be plain text.", what)
	}
	if n := utf8.RuneCountInString(text); n > limit {
		return fmt.Sprintf("A %s has at most %d characters. Yours has %d.", what, limit, n)
	}
	return ""
}

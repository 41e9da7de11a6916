package site

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"example.com/myapp/internal/sitetest"
)

// export is an ordinary handler in the group "users". No rule protects it.
var export = requireUser(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
	_, _ = io.WriteString(w, "all notes")
}))

func TestOrdinaryHandlerAnswersOnlyUsers(t *testing.T) {
	for method := range strings.FieldsSeq("GET HEAD POST PUT PATCH DELETE OPTIONS QUERY") {
		for contentType, refusal := range map[string]int{
			"":                                  http.StatusSeeOther,
			"application/x-www-form-urlencoded": http.StatusSeeOther,
			"multipart/form-data; boundary=x":   http.StatusSeeOther,
			"application/x-lockstep-check":      http.StatusSeeOther,
			"application/json":                  http.StatusForbidden,
			"application/json; charset=utf-8":   http.StatusForbidden,
		} {
			what := method + " " + contentType
			r := httptest.NewRequest(method, "/export", nil)
			r.Header.Set("Content-Type", contentType)
			stranger := httptest.NewRecorder()
			export.ServeHTTP(stranger, r)
			sitetest.Want(t, what+": status", stranger.Code, refusal)
			sitetest.Want(t, what+": the stranger has the notes", strings.Contains(stranger.Body.String(), "all notes"), false)

			user := httptest.NewRecorder()
			export.ServeHTTP(user, r.WithContext(WithUser(r.Context(), User{ID: "ada"})))
			sitetest.Want(t, what+": the user's answer", user.Body.String(), "all notes")
		}
	}
}

func TestStrangersPostLeadsBackOnlyToAPageOfThisSite(t *testing.T) {
	for _, c := range []struct{ host, fetchSite, referer, page string }{
		{"site.example", "", "https://site.example/notes?id=a%26b&created=1", "/notes?id=a%26b&created=1"},
		{"127.0.0.1:8080", "same-origin", "https://site.example/notes", "/notes"}, // a proxy has changed the Host header
		{"site.example", "", "https://site.example", "/"},
		{"site.example", "same-origin", "", "/"},
		{"site.example", "", "%", "/"},
		{"site.example", "cross-site", "https://other.example/notes", "/"},
		{"site.example", "", "https://site.example.other.example/notes", "/"},
		{"site.example", "", "https://site.example@other.example/notes", "/"},
		{"site.example", "", "https://site.example:8443/notes", "/"},
		{"site.example", "", "https://site.example//other.example", "/"},
		{"site.example", "", `https://site.example/\other.example`, "/"},
		{"site.example", "same-origin", "https:https://other.example", "/"},
	} {
		r := httptest.NewRequest(http.MethodPost, "http://"+c.host+"/export", nil)
		r.Header.Set("Referer", c.referer)
		r.Header.Set("Sec-Fetch-Site", c.fetchSite)
		w := httptest.NewRecorder()
		export.ServeHTTP(w, r)
		location := w.Header().Get("Location")
		if !strings.HasPrefix(location, "/sign-in") {
			t.Fatalf("the POST from %q leads to %q", c.referer, location)
		}
		sitetest.Want(t, "the page after a POST from "+c.referer, returnAddress(httptest.NewRequest(http.MethodGet, location, nil)), c.page)
	}
}

package neighbors_test

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/alexedwards/scs/v2"

	"github.com/lockstep-go/lockstep/static"
)

// A proxy that stored a public response with a cookie would give one visitor's session to others.
func TestFilesHaveNoCookiesBehindASessionMiddleware(t *testing.T) {
	sessions := scs.New()
	visit := func(next http.Handler) http.Handler { // creates a session for each new visitor
		return sessions.LoadAndSave(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			http.SetCookie(w, &http.Cookie{Name: "seen", Value: "1"})
			sessions.Put(r.Context(), "cart", "new")
			next.ServeHTTP(w, r)
		}))
	}
	page := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, "page") })
	if response, _ := request(t, visit(page), http.MethodGet, "/"); len(response.Cookies()) != 2 {
		t.Fatalf("the middleware sets the cookies %v on a page, want two", response.Cookies())
	}
	for _, path := range []string{current("lockstep.js"), current("lockstep.css"), "/old/lockstep.js"} {
		for _, method := range []string{http.MethodGet, http.MethodHead} {
			response, _ := request(t, visit(static.Handler()), method, path)
			h := response.Header
			if len(response.Cookies()) != 0 || h.Get("Vary") != "Accept-Encoding" || !strings.HasPrefix(h.Get("Cache-Control"), "public, ") {
				t.Errorf("%s %s: %v", method, path, h)
			}
		}
	}
}

// buffer is a middleware's writer without an Unwrap method.
type buffer struct {
	http.ResponseWriter
	status int
	body   bytes.Buffer
}

func (b *buffer) WriteHeader(status int)            { b.status = status }
func (b *buffer) Write(p []byte) (n int, err error) { return b.body.Write(p) }

func buffered(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b := &buffer{ResponseWriter: w, status: http.StatusOK}
		next.ServeHTTP(b, r)
		w.WriteHeader(b.status)
		_, _ = w.Write(b.body.Bytes())
	})
}

func TestFilesArePrivateIfAMiddlewareCanAddCookiesLater(t *testing.T) {
	sessions := scs.New()
	visit := func(next http.Handler) http.Handler {
		return sessions.LoadAndSave(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			sessions.Put(r.Context(), "cart", "new")
			next.ServeHTTP(w, r)
		}))
	}
	for name, h := range map[string]http.Handler{
		"the buffer is inside":  visit(buffered(static.Handler())),
		"the buffer is outside": buffered(visit(static.Handler())),
	} {
		for path, caching := range map[string]string{current("lockstep.js"): "private, max-age=31536000, immutable", "/old/lockstep.js": "private, no-cache"} {
			response, body := request(t, h, http.MethodGet, path)
			if got := response.Header.Get("Cache-Control"); !strings.HasPrefix(got, caching) || response.StatusCode != 200 || len(body) == 0 {
				t.Errorf("%s: %s has %d bytes and Cache-Control %q, want %q", name, path, len(body), got, caching)
			}
		}
	}
}

// current returns the path of one of the client's files in this build.
func current(file string) string { return "/" + static.Digest() + "/" + file }

// request sends a request to a real server, which sends the headers as they were at the first write.
func request(t *testing.T, h http.Handler, method, path string) (*http.Response, []byte) {
	t.Helper()
	server := httptest.NewServer(h)
	defer server.Close()
	r, err := http.NewRequestWithContext(t.Context(), method, server.URL+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	response, err := server.Client().Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response, body
}

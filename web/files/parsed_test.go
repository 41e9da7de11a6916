package files_test

import (
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

// An http.Server removes only the files that were parsed from its own request, and not those of a copy.
func TestS24_FilesThatAMiddlewareHasParsedAreRemoved(t *testing.T) {
	a := openApp(t)
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	parse := func(r *http.Request) {
		if err := r.ParseMultipartForm(0); err != nil {
			t.Fatal(err)
		}
		if left, _ := os.ReadDir(temporary); len(left) == 0 {
			t.Skip("the system does not use TMPDIR")
		}
	}
	parsing := func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			r = r.WithContext(r.Context())
			parse(r)
			next.ServeHTTP(w, r.WithContext(r.Context()))
		})
	}
	form := web.Handle(a.live, Loose, func(http.ResponseWriter, *http.Request, Entry) (int, error) { return 0, nil },
		web.Answer{Stay: true, Editable: []string{"papers"}})
	for name, tc := range map[string]struct {
		handler        http.Handler
		method, origin string
		status         int
	}{
		"accepted":       {parsing(form), "POST", "http://example.com", 303},
		"foreign origin": {parsing(form), "POST", "https://other.example", 403},
		"other method":   {parsing(form), "PUT", "http://example.com", 405},
		"page":           {parsing(a.live.Page(albumPage)), "POST", "", 200},
		"file":           {parsing(a.live.File(func(*http.Request) (actors.File, error) { return actors.File{}, nil })), "POST", "", 404},
		"connections":    {parsing(a.live.Handler()), "POST", "", 404},
		"function of a page": {a.live.Page(func(r *http.Request) (templ.Component, error) {
			parse(r)
			return templ.NopComponent, nil
		}), "POST", "", 200},
		"refusal behind Middleware": {a.live.Middleware(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			parse(r)
			w.WriteHeader(http.StatusForbidden)
		})), "POST", "", 403},
	} {
		r, w := request("/", "Origin", tc.origin, "papers", file{"a.txt", strings.Repeat("x", 100)}), httptest.NewRecorder()
		r.Method = tc.method
		tc.handler.ServeHTTP(w, r)
		left, err := os.ReadDir(temporary)
		if w.Code != tc.status || len(left) > 0 || err != nil {
			t.Errorf("%s: status %d, want %d, and %d temporary files are left: %v", name, w.Code, tc.status, len(left), err)
		}
		temporary = t.TempDir()
		t.Setenv("TMPDIR", temporary)
	}
}

func TestS24_RenderLeavesTheFilesOfItsCaller(t *testing.T) {
	r := request("/", "papers", file{"a.txt", strings.Repeat("x", 100)})
	if err := r.ParseMultipartForm(0); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = r.MultipartForm.RemoveAll() }()
	openApp(t).live.Render(httptest.NewRecorder(), r, http.StatusOK, templ.NopComponent)
	content, _, err := r.FormFile("papers")
	if err != nil {
		t.Fatal(err)
	}
	_ = content.Close()
}

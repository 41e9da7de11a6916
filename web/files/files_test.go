package files_test

import (
	"errors"
	"io/fs"
	"mime"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/internal/filetest"
)

func TestS23_DirIsAStore(t *testing.T) {
	filetest.Run(t, files.Dir(filepath.Join(t.TempDir(), "not", "yet")))
}

func TestS25_FailedCopyLeavesNoTemporaryFile(t *testing.T) {
	root := t.TempDir()
	store := files.Dir(root)
	// A directory in the place of the copy fails both the link and the renaming.
	if err := errors.Join(store.Put(t.Context(), "from/a", strings.NewReader("x")), os.MkdirAll(filepath.Join(root, "to", "a", "b"), 0o700)); err != nil {
		t.Fatal(err)
	}
	err := store.Copy(t.Context(), "from/a", "to/a")
	if left, _ := store.List(t.Context(), "lockstep-unused"); err == nil || len(left) > 0 {
		t.Errorf("got %v and the files %q", err, left)
	}
}

func TestS24_KeyIsNeverAPath(t *testing.T) {
	root := t.TempDir()
	store := files.Dir(filepath.Join(root, "uploads"))
	beside := filepath.Join(root, "beside")
	if err := errors.Join(os.WriteFile(beside, nil, 0o600), store.Put(t.Context(), "lockstep-unused/a", strings.NewReader("x"))); err != nil {
		t.Fatal(err)
	}
	for _, key := range []string{"", ".", "..", "a/../..", root, "lockstep-unused"} {
		if _, err := files.Open(t.Context(), store, actors.File{Key: key}); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("key %q: got %v, want fs.ErrNotExist", key, err)
		}
		if err := files.Delete(t.Context(), store, actors.File{Key: key}); err != nil {
			t.Error(err)
		}
	}
	if store.Delete(t.Context(), "../beside") == nil {
		t.Error("the store takes a name outside of its directory")
	}
	if _, err := os.Stat(beside); err != nil {
		t.Error(err)
	}
}

func serve(t *testing.T, f actors.File, headers ...string) *httptest.ResponseRecorder {
	t.Helper()
	store := files.Dir(t.TempDir())
	f.Key = "ab"
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/", nil)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	if err := errors.Join(store.Put(t.Context(), "ab/1", strings.NewReader("<script>alert(1)</script>")), files.Serve(w, r, store, f)); err != nil {
		t.Fatal(err)
	}
	return w
}

func TestS26_FileIsNeverAPageOrAScript(t *testing.T) {
	const download = "attachment application/octet-stream"
	for typ, want := range map[string]string{
		"image/png": "inline image/png", "video/mp4": "inline video/mp4",
		"image/svg+xml": "attachment image/svg+xml", "application/pdf": "attachment application/pdf",
		"text/html": download, "text/javascript": download, "text/css": download, "text/xml": download, "application/wasm": download,
		"": download, "image/png, text/html": download, "image/png\r\nX: y": download,
	} {
		h := serve(t, actors.File{Name: "a", Type: typ}).Header()
		disposition, _, _ := strings.Cut(h.Get("Content-Disposition"), ";")
		if got := disposition + " " + h.Get("Content-Type"); got != want {
			t.Errorf("%q is served as %s, want %s", typ, got, want)
		}
		policy := h.Get("Content-Security-Policy")
		if !strings.HasPrefix(policy, "sandbox") || strings.Contains(policy, "script") || h.Get("X-Content-Type-Options") != "nosniff" {
			t.Errorf("%q has the headers %v", typ, h)
		}
	}
}

func TestS26_NameOfADownloadIsOnlyAName(t *testing.T) {
	for name, want := range map[string]string{
		"Grüße 1;2.txt": "Grüße 1;2.txt", "": "file", "..": "file", `../a\b.txt`: "_a_b.txt", "a\r\nSet-Cookie: b": "a__Set-Cookie_ b",
		`a"; filename="b.exe`: "a_; filename=_b.exe", "a\u202egnp.exe": "a_gnp.exe",
	} {
		_, params, err := mime.ParseMediaType(serve(t, actors.File{Name: name}).Header().Get("Content-Disposition"))
		if err != nil || len(params) != 1 || params["filename"] != want {
			t.Errorf("%q is downloaded as %q, %v; want %q", name, params, err, want)
		}
	}
}

func TestS26_BrowserAsksAgainAndGetsNoContentTwice(t *testing.T) {
	h := serve(t, actors.File{}).Header()
	if w := serve(t, actors.File{}, "If-None-Match", h.Get("ETag")); w.Code != http.StatusNotModified || h.Get("Cache-Control") != "private, no-cache" {
		t.Errorf("got %d after the headers %v", w.Code, h)
	}
}

package static_test

import (
	"bytes"
	"maps"
	"net/http"
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// wantFile checks the handler's answer for a file that has no source map.
func wantFile(t *testing.T, path string, want []byte, caching string) {
	t.Helper()
	response, body := request(t, static.Handler(), http.MethodGet, path)
	if response.StatusCode != http.StatusOK || !bytes.Equal(body, want) {
		t.Errorf("%s: status %d and %d bytes, want the release's file of %d bytes", path, response.StatusCode, len(body), len(want))
	}
	if h := response.Header; h.Get("Cache-Control") != caching || h.Get("SourceMap") != "" {
		t.Errorf("%s: %v, want %q and no source map", path, h, caching)
	}
}

func TestU6_FrozenFilesEqualThoseOfTheirRelease(t *testing.T) {
	for _, release := range fixture.ReleasesWithModules {
		released, _ := fixture.ReleasedClient(t, release)
		if !maps.EqualFunc(fixture.ReadFolder(t, filepath.Join("frozen", release)), released, bytes.Equal) {
			t.Errorf("static/frozen/%s differs from the files of that release", release)
		}
	}
	later, _ := fixture.ReleasedClient(t, "39d69d7")
	for name, body := range fixture.ReadFolder(t, "frozen/corrected") {
		if !bytes.Equal(body, later[name]) {
			t.Errorf("static/frozen/corrected/%s differs from the file of commit 39d69d7", name)
		}
	}
}

func TestU6_PagesOfAReleaseGetItsOwnFiles(t *testing.T) {
	for _, release := range fixture.ReleasesWithModules {
		files, digest := fixture.ReleasedClient(t, release)
		maps.Copy(files, fixture.ReadFolder(t, "frozen/corrected"))
		for name, body := range files {
			wantFile(t, "/"+digest+"/"+name, body, "public, max-age=31536000, immutable")
		}
	}
}

// During a rolling deploy, a page can get its entry from a process of another build.
func TestU6_ModuleThatAClientLacksComesFromTheNewestReleaseAndIsRevalidated(t *testing.T) {
	newest := map[string][]byte{}
	for _, release := range fixture.ReleasesWithModules {
		files, _ := fixture.ReleasedClient(t, release)
		maps.Copy(newest, files)
	}
	maps.Copy(newest, fixture.ReadFolder(t, "frozen/corrected"))
	oldest, oldestDigest := fixture.ReleasedClient(t, fixture.ReleasesWithModules[0])
	for name, body := range newest {
		if name == static.Entry || name == static.Style || name == "reload.js" {
			continue
		}
		wantFile(t, current(name), body, "public, no-cache")
		wantFile(t, "/0123456789abcdef/"+name, body, "public, no-cache")
		if oldest[name] == nil {
			wantFile(t, "/"+oldestDigest+"/"+name, body, "public, no-cache")
		}
	}
}

// The server closes the socket of a page of release 4177aaa, which then needs only reload.js.
func TestU6_PagesOfOtherBuildsGetTheCurrentFiles(t *testing.T) {
	for _, name := range []string{static.Entry, static.Style, "reload.js"} {
		_, want := request(t, static.Handler(), http.MethodGet, current(name))
		response, body := request(t, static.Handler(), http.MethodGet, "/0123456789abcdef/"+name)
		if caching := response.Header.Get("Cache-Control"); !bytes.Equal(body, want) || caching != "public, no-cache" {
			t.Errorf("%s: %d bytes with %q, want the current %d with no-cache", name, len(body), caching, len(want))
		}
	}
}

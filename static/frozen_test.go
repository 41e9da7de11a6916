package static_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/internal/releasetest"
	"github.com/lockstep-go/lockstep/static"
)

// releasesWithModules are the releases whose pages load modules on demand and continue after a deploy, oldest first.
var releasesWithModules = []string{releasetest.Release02, releasetest.Release03}

// releasedClient returns the scripts and the stylesheet that a release served, by name, and the digest in its pages.
func releasedClient(t *testing.T, release string) (files map[string][]byte, digest string) {
	t.Helper()
	folder := filepath.Join(releasetest.Tree(t, release), "static")
	files = readFolder(t, filepath.Join(folder, "dist"))
	style, err := os.ReadFile(filepath.Join(folder, static.Style))
	if err != nil {
		t.Fatal(err)
	}
	files[static.Style] = style

	var list []byte // as static.Digest of those releases writes it
	for _, name := range slices.Sorted(maps.Keys(files)) {
		sum := sha256.Sum256(files[name])
		list = fmt.Appendf(list, "%s \"%x\"\n", name, sum[:8])
	}
	sum := sha256.Sum256(list)
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return path.Ext(name) == ".map" })
	return files, fmt.Sprintf("%x", sum[:8])
}

// readFolder returns the contents of the files in a folder by name.
func readFolder(t *testing.T, folder string) map[string][]byte {
	t.Helper()
	entries, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	files := map[string][]byte{}
	for _, entry := range entries {
		if files[entry.Name()], err = os.ReadFile(filepath.Join(folder, entry.Name())); err != nil {
			t.Fatal(err)
		}
	}
	return files
}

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
	for _, release := range releasesWithModules {
		released, _ := releasedClient(t, release)
		if !maps.EqualFunc(readFolder(t, filepath.Join("frozen", release)), released, bytes.Equal) {
			t.Errorf("static/frozen/%s differs from the files of that release", release)
		}
	}
	later, _ := releasedClient(t, "39d69d7")
	for name, body := range readFolder(t, "frozen/corrected") {
		if !bytes.Equal(body, later[name]) {
			t.Errorf("static/frozen/corrected/%s differs from the file of commit 39d69d7", name)
		}
	}
}

func TestU6_PagesOfAReleaseGetItsOwnFiles(t *testing.T) {
	for _, release := range releasesWithModules {
		files, digest := releasedClient(t, release)
		maps.Copy(files, readFolder(t, "frozen/corrected"))
		for name, body := range files {
			wantFile(t, "/"+digest+"/"+name, body, "public, max-age=31536000, immutable")
		}
	}
}

// During a rolling deploy, a page can get its entry from a process of another build.
func TestU6_ModuleThatAClientLacksComesFromTheNewestReleaseAndIsRevalidated(t *testing.T) {
	newest := map[string][]byte{}
	for _, release := range releasesWithModules {
		files, _ := releasedClient(t, release)
		maps.Copy(newest, files)
	}
	maps.Copy(newest, readFolder(t, "frozen/corrected"))
	oldest, oldestDigest := releasedClient(t, releasesWithModules[0])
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

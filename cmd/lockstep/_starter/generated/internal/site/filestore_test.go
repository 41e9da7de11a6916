package site

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web/files"

	"example.com/myapp/internal/sitetest"
)

func TestFileStoreIsChosenByOneSetting(t *testing.T) {
	load := func(place, database string) (files.Store, error) {
		return loadFileStore(func(string) string { return place }, config{databaseURL: database})
	}
	const postgres, folder = "postgres://127.0.0.1/lockstep_unused", "FILE_STORE must be a folder"
	for place, text := range map[string]string{
		"":                                      "FILE_STORE is not set",
		"s3://bucket":                           folder,
		"s3:/key:hunter2@127.0.0.1/bucket":      folder,
		"s3://key:hunter/2@127.0.0.1/bucket":    "%2F",
		"s3://key:12/hunter@127.0.0.1":          "%2F",
		"s3://key@127.0.0.1/bucket":             folder,
		"https://key:hunter2@127.0.0.1/bucket":  folder,
		"s3://key:hunter2@127.0.0.1/bucket?x=1": folder,
	} {
		if _, err := load(place, postgres); err == nil || !strings.Contains(err.Error(), text) || strings.Contains(err.Error(), "hunter") {
			t.Errorf("%s: the error is %v, want one with %q and without the secret", place, err, text)
		}
	}
	_, err := load(` "s3://key:hunter%2F2@127.0.0.1:1/bucket/?region=auto"`, postgres)
	sitetest.Must(t, err)

	data := t.TempDir()
	for place, folder := range map[string]string{"": "files", filepath.Join(data, "chosen"): "chosen"} {
		store, err := load(place, filepath.Join(data, "app.db"))
		sitetest.Must(t, err)
		sitetest.Must(t, store.Put(t.Context(), "a/b", strings.NewReader("content")))
		_, err = os.Stat(filepath.Join(data, folder))
		sitetest.Must(t, err)
	}
}

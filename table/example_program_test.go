package table_test

import (
	"errors"
	"net/url"
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// The example itself only posts a form and exports.
func TestProgramOfTheExampleIsLiveAndImports(t *testing.T) {
	t.Parallel()
	g, err := openGarden(t.Context(), filepath.Join(t.TempDir(), "garden.db"), files.Dir(t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error)
	go func() { ended <- g.rt.Run(t.Context()) }()
	t.Cleanup(func() {
		if err := errors.Join(<-ended, g.rt.Close(), g.db.Close()); err != nil {
			t.Error(err)
		}
	})
	site := webtest.Serve(t, g.live, g.handler)
	open := site.Visitor().Get("/plants?q=fern")

	site.Visitor().Get("/plants").Submit("form", url.Values{"name": {"Fern"}, "height": {"40"}})
	open.WaitText("div > p", "Fern")

	page := site.Visitor().Get("/plants/import")
	page.Form(".import form").Attach("file", webtest.File{Name: "plants.csv", Content: []byte("Name,Height\nTree fern,300\n")}).Submit()
	page.WaitText("#import-status", "Ready to import 1 row")
	page.Form("#import form").Press("#import-confirm")
	open.WaitText("div > p:first-of-type", "Tree fern")
}

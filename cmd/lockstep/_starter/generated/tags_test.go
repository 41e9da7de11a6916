package main

import (
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

func TestTagsOfTwoUsersBothStay(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithMill(t)
	for n := range 30 {
		s.Exec(fmt.Sprintf(`INSERT INTO tags (id, team_id, created, name) VALUES ('t%02d', 'acme', 1, 'Tag %02[1]d')`, n))
	}
	s.Exec(`INSERT INTO imprint_tags (team_id, imprint_id, tag_id) VALUES ('acme', 'm01', 't00'), ('acme', 'm01', 't28')`)
	list := ben.Get(allImprints + "?tag_ids=t28")
	pages := []*webtest.Page{ada.Get(editOfFirstImprint), ben.Load(editOfFirstImprint)}
	hers := pages[0].Form("dialog form").Fill("tag_ids", "t01", "t28")
	his := pages[1].Form("dialog form").Choose("tag_ids", "29", "Tag 29")
	hers.Press("Save")
	his.Press("Save")
	list.Wait(`#imprint-m01 [data-label=Tags]:contains("Tag 29")`)
	sitetest.Want(t, "labels", textsOf(list, "tbody [data-label=Tags] li"), "Tag 01, Tag 28, Tag 29")
}

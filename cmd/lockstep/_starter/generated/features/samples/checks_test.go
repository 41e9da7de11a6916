package samples_test

import (
	"net/http"
	"strings"
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestOptionalFieldsCanBeLeftEmptyAndEmptied(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithRows(t)
	const empty = `samples WHERE a = '' AND b IS NULL AND c IS NULL AND d IS NULL AND e IS NULL AND f IS NULL AND g = '' AND h_id IS NULL`
	page := ada.Get("/samples?new=1")
	page.Form("dialog form").Press("Add sample")
	page.WaitText("tbody th", "Untitled")
	sitetest.Want(t, "added", s.Count(empty), 1)

	s.Exec(`UPDATE samples SET h_id = 'r02' WHERE id = 'r01'`)
	form := ada.Get("/samples?edit=r01").Form("dialog form")
	for name := range strings.FieldsSeq("a b c d e f g h_id") {
		form.Fill(name, "")
	}
	form.Press("Save")
	sitetest.Want(t, "emptied", s.Count(empty), 2)
}

func TestEditKeepsWhatItDoesNotTouch(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithRows(t)
	s.Exec(`UPDATE samples SET f = '2026-03-04 09:05:07.123456', c = 0.30000000000000004, b = 9007199254740993 WHERE id = 'r01'`)
	ada.Get("/samples?edit=r01").Form("dialog form").Fill("a", " New ").Press("Save")
	sitetest.Want(t, "row", s.Count(`samples WHERE a = 'New' AND f = '2026-03-04 09:05:07.123456' AND c > 0.3 AND b = 9007199254740993 AND NOT e`), 1)
}

func TestOtherProgramsCannotBreakTheListWithANumber(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithRows(t)
	for _, change := range []string{"b = ''", "c = 'none'", "d = d * 1.001", "e = -1"} {
		_ = s.Try(`UPDATE samples SET ` + change) // the database refuses or rounds it
		sitetest.Want(t, change, s.Get(ada, "/samples").StatusCode, http.StatusOK)
	}
}

package main

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
)

// These tests run in an application with the checkedResources of cmd/lockstep/generate_test.go.

func TestPagerSaysWhereTheCountHasStopped(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.user("ada")
	s.exec(`WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 275)
		INSERT INTO samples (id, created, b) SELECT 'r' || i, i % 2, nullif(i % 3, 0) FROM n`)
	want(t, "first page", ada.Load("/samples").Text("#total"), "1–25 of more than 250")
	want(t, "second page", ada.Load("/samples?page=2").Text("#total"), "26–50 of 275")
	want(t, "far page", ada.Load("/samples?page=99999999999999999999").Text("#total"), "251–275 of 275")
}

func TestOptionalFieldsCanBeLeftEmptyAndEmptied(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithSamples(t)
	const empty = `samples WHERE a = '' AND b IS NULL AND c IS NULL AND d IS NULL AND e IS NULL AND f IS NULL AND g = '' AND h_id IS NULL`
	page := ada.Get("/samples?new=1")
	page.Form("dialog form").Press("Add sample")
	page.WaitText("tbody th", "Untitled")
	want(t, "added", s.count(empty), 1)

	s.exec(`UPDATE samples SET h_id = 'r02' WHERE id = 'r01'`)
	form := ada.Get("/samples?edit=r01").Form("dialog form")
	for name := range strings.FieldsSeq("a b c d e f g h_id") {
		form.Fill(name, "")
	}
	form.Press("Save")
	want(t, "emptied", s.count(empty), 2)
}

func TestEditKeepsWhatItDoesNotTouch(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithSamples(t)
	s.exec(`UPDATE samples SET f = '2026-03-04 09:05:07.123456', c = 0.30000000000000004, b = 9007199254740993 WHERE id = 'r01'`)
	ada.Get("/samples?edit=r01").Form("dialog form").Fill("a", " New ").Press("Save")
	want(t, "row", s.count(`samples WHERE a = 'New' AND f = '2026-03-04 09:05:07.123456' AND c > 0.3 AND b = 9007199254740993 AND NOT e`), 1)
}

func TestDialogShowsRepeatedRefusalsWithoutJavaScript(t *testing.T) {
	t.Parallel()
	_, ada, _ := siteWithProducts(t)
	for dialog, button := range map[string]string{"new=1": "Add product", "edit=r01": "Save"} {
		page := ada.Load("/products?sort=price&" + dialog)
		for range 2 {
			page.Form("dialog form").Fill("name", " ").Press(button)
			want(t, dialog, page.Form("dialog form").Errors()["name"], "Enter 1 to 200 characters.")
		}
		fillProduct(page.Form("dialog form")).Press(button)
		want(t, "next page", page.URL(), "/products?sort=price")
	}
}

func TestForgottenNumberIsNotStoredAsZero(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithProducts(t)
	form := ada.Get("/products?new=1").Form("dialog form")
	want(t, "new", form.Values().Get("price")+form.Values().Get("stock"), "")
	s.exec(`UPDATE products SET price = 0`)
	want(t, "stored", ada.Get("/products?edit=r01").Form("dialog form").Values().Get("price"), "0.00")
}

func TestOtherProgramsCannotBreakTheListWithANumber(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithSamples(t)
	for _, change := range []string{"b = ''", "c = 'none'", "d = d * 1.001", "e = -1"} {
		_ = s.db.exec(t.Context(), `UPDATE samples SET `+change) // the database refuses or rounds it
		want(t, change, s.get(ada, "/samples").StatusCode, http.StatusOK)
	}
}

func TestListShowsARenamedReference(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithProducts(t)
	page := ada.Get("/products")
	s.exec(`UPDATE categories SET name = '<Tools>'`)
	page.WaitText("[data-label=Category]", "<Tools>")
	s.exec(`UPDATE categories SET name = ''`)
	page.WaitText("[data-label=Category]", "Untitled")
}

func TestUniqueValueIsRefusedAtItsFieldWithinItsOwner(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithContacts(t)
	s.exec(`UPDATE contacts SET sku = 'O''Hara' WHERE id = 'r02'`)
	for field, taken := range map[string]string{"email": " SAMPLE02@example.com", "sku": "o’hara\u200b", "number": "2"} {
		form := ada.Get("/contacts?edit=r01").Form("dialog form")
		form.Fill(field, taken).Press("Save")
		want(t, field, form.Errors()[field], "Another record already has this value.")
	}
	for _, email := range []string{"sample01@example.com", "sample02@example.com"} {
		ben.Get("/contacts?new=1").Form("dialog form").Fill("email", email).Press("Add contact")
	}
	want(t, "ben's rows, which share the empty values", s.count(`contacts WHERE sku = '' AND number IS NULL`), 2)
}

func TestReferenceShowsItsRowAsItsOwnListDoes(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithVisits(t)
	visits := ada.Get("/visits")
	s.exec(`UPDATE fees SET amount = 123450 WHERE amount = 1`)
	visits.WaitText("tbody th", "$1,234.50")
	want(t, "pass", ada.Load("/passes?sort=-fee").Text("tbody th"), "$1,234.50")
	window := ada.Load("/time-windows").Text("tbody th")
	want(t, "window", visits.Text(`[data-label="Time window"]`), window)

	form := ada.Get("/visits?new=1").Form("dialog form")
	form.Choose("pass_id", "1234.5", "$1,234.50").Choose("time_window_id", "jan", window).Press("Add visit")
	want(t, "stored", s.count(`visits WHERE time_window_id IS NOT NULL`), 31)
}

func TestListFindsATitleAsItIsShown(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithVisits(t)
	s.exec(`UPDATE fees SET amount = 123450 WHERE amount = 1; UPDATE fees SET amount = 1234500 WHERE amount = 2`)
	for _, search := range []string{"$1,234.50", "1234,5"} {
		want(t, search, ada.Load("/passes?q="+url.QueryEscape(search)).Text("#total"), "1–1 of 1")
	}
	want(t, "rows for a part of the cents", len(ada.Load("/passes?q=450").Find("tbody tr")), 0)
	for _, search := range []string{"Jan 1, 2025, 9:30 AM", "january 1 2025", "jan 1, 2025, 9:30 am", "1.1.2025", "2025-01-01"} {
		address := "/time-windows?q=" + url.QueryEscape(search)
		want(t, search, len(ada.Load(address).Find("tbody tr")), 1)
		want(t, "ben's rows", len(ben.Load(address).Find("tbody tr")), 0)
	}
}

package table_test

import (
	"fmt"
	"io/fs"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// uploadCSV returns the page that follows the upload of a file into a list.
func uploadCSV(user *webtest.Visitor, list, content string) *webtest.Page {
	return attachCSV(user.Get(list+"/import"), content)
}

func attachCSV(page *webtest.Page, content string) *webtest.Page {
	page.Form(".import form").Attach("file", webtest.File{Name: "1.csv", Content: []byte(content)}).Submit()
	return page
}

func checkCSV(user *webtest.Visitor, list, content string) *webtest.Page {
	page := uploadCSV(user, list, content)
	page.Wait("#import[data-state=checked]")
	return page
}

func confirmCSV(page *webtest.Page) *webtest.Page {
	page.Wait("#import[data-state=checked]")
	page.Form("#import form").Press("#import-confirm")
	page.Wait("#import[data-state=done]")
	return page
}

// listedErrors returns the line and the column of each error on a page.
func listedErrors(page *webtest.Page) string {
	var places []string
	columns := page.Find("td[data-label=Column]")
	for i, line := range page.Find("#import-errors + .card td[data-label=Line]") {
		places = append(places, strings.TrimSpace(line.Text()+" "+columns[i].Text()))
	}
	return strings.Join(places, ", ")
}

func numberedCSV(head, row string, count int) string {
	var file strings.Builder
	file.WriteString(head + "\n")
	for n := range count {
		file.WriteString(strings.ReplaceAll(row, "NN", fmt.Sprint(n)) + "\n")
	}
	return file.String()
}

func TestImportListsAllErrorsAndStoresTheOtherRows(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		const list = acme + "/contacts"
		s.exec(`INSERT INTO contacts (id, team_id, created, email, sku) VALUES
			('a', 'beta', 1, 'cy@example.com', ''), ('b', 'acme', 1, 'old@example.com', 'O’K')`)
		file := numberedCSV("E-mail,SKU,Level,Number", "cNN@example.com,,Low,NN", 300) +
			"C0@example.com,\"o'k\n\",huge,=1+1\ncy@example.com,,HIGH,\nx@example.com,,,7\ny@example.com,,,,more\nE-mail,SKU,Level,Number\n"
		page := checkCSV(s.ada, list, file)
		want(t, "errors", listedErrors(page), "302 E-mail, 302 SKU, 302 Level, 302 Number, 304 Number, 305, 306")
		download := s.download(s.ada, page.URL()+"/errors.csv")
		wantPart(t, "formula", download, "302,Number,'=1+1,")
		wantPart(t, "duplicate", download, "Line 2 already has this value.")
		want(t, "rows before the confirmation", s.count("contacts"), 2)
		want(t, "another member's page", s.status(s.ben, page.URL()), http.StatusNotFound)
		want(t, "his download", s.status(s.ben, page.URL()+"/errors.csv"), http.StatusNotFound)
		want(t, "his cancel is refused", s.isRefused(s.ben, page.URL(), `{"choice": "cancel"}`), true)
		want(t, "a stranger's upload is refused", s.isRefused(s.cy, list+"/import", ""), true)

		must(t, insertRow(s.database, s.contacts, contact{Email: "c5@example.com"}))
		second := s.ada.Load(page.URL())
		want(t, "status", confirmCSV(page).Text("#import-status"), "Imported 300 rows")
		second.Form("#import form").Press("#import-confirm")
		want(t, "first errors", listedErrors(page)[:13], "7 E-mail, 302")
		want(t, "rows", s.count("contacts"), 303)
		want(t, "first in the list", pageOf(s.database, s.contacts, "acme", "").Rows[0].Email, "cy@example.com")
		want(t, "found again", s.ada.Load(list + "/import").Find("#import a")[0].Attr("href"), page.URL())
		s.waitForCount("csv_import_pieces", 0)
		s.waitForCount("csv_import_keys", 0)
		checkCSV(s.ada, list, file).Wait("#import-counts")
		must(t, filepath.WalkDir(s.folder, func(path string, entry fs.DirEntry, err error) error {
			if info, err := entry.Info(); err == nil && !entry.IsDir() && info.Size() == int64(len(file)) {
				t.Errorf("the store still has %s", path)
			}
			return err
		}))
	})
}

func TestImportAsksWhatIsAmbiguousWithoutJavaScript(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		must(t, insertRow(s.database, s.categories, category{Name: "Tea, green"}))
		page := attachCSV(s.ada.Load(acme+"/items/import"), "Article;Price;Stock;Status;Released;Category\nSencha;1,200;3;Active;03/04/27;tea, GREEN")
		want(t, "questions", len(page.Find("fieldset")), 2)
		wantPart(t, "remark", page.Text("#import-columns"), "1950 to 2049")
		page.Form("#import form").Fill("columns.0.field", "name").Fill("columns.4.dates", "day").Fill("columns.1.numbers", ".").Press("#import-check")
		s.finishImport(s.ada, page).Form("#import form").Fill("columns.4.dates", "month").Press("#import-confirm")
		page = s.finishImport(s.ada, page)
		want(t, "rows after a confirmation with changes", s.count("items"), 0)
		wantPart(t, "notice", page.Text(".warning"), "Nothing is imported yet.")
		page.Form("#import form").Press("#import-confirm")
		s.runImport(page)
		want(t, "rows", exportOf(s.database, s.items), bom+"Name,Price,Stock,Status,Notes,Released,Category\r\n"+
			"Sencha,1200.00,3,active,,2027-03-04 00:00:00,\"Tea, green\"\r\n")
	}, idle)
}

func TestImportGoesOnInATabThatHasShownAnEarlierCheck(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		const form = "#import form"
		first := checkCSV(s.ada, contactList, "Email,Level\na@x,low")
		withScript, withoutScript := s.ada.Get(first.URL()), s.ada.Load(first.URL())
		withScript.Form(form).Fill("columns.1.field", "sku")
		step := first.Form(form).Values().Get("step")
		first.Form(form).Fill("columns.1.field", "sku").Press("#import-confirm")
		withScript.Wait(`#import[data-state=checked] [name=step]:not([value="` + step + `"])`)
		want(t, "alert with JavaScript", withScript.Form(form).Alert(), "")

		withoutScript.Form(form).Fill("columns.1.field", "sku").Press("#import-confirm")
		wantPart(t, "alert without JavaScript", withoutScript.Form(form).Alert(), "This import was changed in another window.")
		want(t, "rows after the refusal", s.count("contacts"), 0)
		withoutScript.Form(form).Press("#import-confirm")
		withScript.Wait("#import[data-state=done]")
		want(t, "rows with the newer settings", s.count("contacts WHERE sku = 'low'"), 1)
	})
}

func TestImportFindsOnlyTheLabelsOfItsScope(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addCategories()
		page := checkCSV(s.ada, acme+"/items", "Name,Price,Stock,Status,Category\nA,1,1,draft,tea\nB,1,1,draft,Secret\nC,1,1,draft,Jam")
		want(t, "errors", listedErrors(page), "3 Category")
		s.exec(`DELETE FROM categories WHERE id = 'jam'`)
		want(t, "errors after the import", listedErrors(confirmCSV(page)), "3 Category, 4 Category")
		want(t, "items", s.text(`SELECT string_agg(name || category_id, ' ') FROM items`), "Atea")

		s.exec(`UPDATE people SET name = 'Sam' WHERE id <> 'cy'`)
		page = confirmCSV(uploadCSV(s.ada, acme+"/bills", "Subject,Seller\nA,Sam (ben@example.com)\nB,Sam\nC,Cy"))
		want(t, "errors of equal names", listedErrors(page), "3 Seller, 4 Seller")
		want(t, "bills", s.text(`SELECT string_agg(subject || seller_id, ' ') FROM bills`), "Aben")
	})
}

func TestImportUnderARowGivesItToRowsWithoutAReference(t *testing.T) {
	under := func(p *program) {
		imp := p.imports["folders"].Under("folder", "parent_id")
		p.routes = append(p.routes, func(s site, router table.Router) {
			s.engine.MountImport(router, s.live, "/teams/{team}/in/{folder}/all", imp)
		})
	}
	for router, usesChi := range map[string]bool{"chi": true, "ServeMux": false} {
		t.Run(router, func(t *testing.T) {
			withSite(t, func(t *testing.T, s site) {
				s.exec(`INSERT INTO folders (id, team_id, created, name) VALUES
					('a/ü', 'acme', 1, 'Top'), ('a/%41', 'acme', 1, 'Odd'), ('theirs', 'beta', 1, 'Theirs')`)
				for id, status := range map[string]int{"none": http.StatusNotFound, "theirs": http.StatusNotFound, "a%2F%2541": http.StatusOK} {
					want(t, id, s.status(s.ada, acme+"/in/"+id+"/all/import"), status)
				}
				const list = acme + "/in/a%2F%C3%BC/all"
				page := confirmCSV(uploadCSV(s.ada, list, "Name,Parent\nA,\nB,A\nC,None"))
				want(t, "under the row", s.count("folders WHERE name = 'A' AND parent_id = 'a/ü'"), 1)
				want(t, "under a row of the file", s.count("folders WHERE name = 'B' AND parent_id IN (SELECT id FROM folders WHERE name = 'A')"), 1)
				wantPart(t, "errors", s.download(s.ada, page.URL()+"/errors.csv"), "4,Parent,None,")
				want(t, "way back", page.Find("a.crumb")[0].Attr("href"), list)
			}, under, func(p *program) { p.usesChi = usesChi })
		})
	}
}

func TestUnreadableFileIsRefusedWithItsCause(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		for content, cause := range map[string]string{
			"PK\x03\x04\x14\x00":    "spreadsheet's own format",
			"\x89PNG\r\n\x1a\n\x00": "This is no CSV file",
			"\xD0\xCF\x11\xE0\xA1":  "spreadsheet's own format",
			"<html><table>":         "web page",
			"Name,Sum\n" + strings.Repeat("Tea,12.31\nJam,7.17\nAll,19.48\n", 20_001): "lines that look like totals",
			"Name\n":  "no rows",
			" \n,,\n": "empty",
			strings.Repeat("Name,", 10_000) + "\nTea": "more than 200 columns",
			"Name\nTea\n\"Milk\nWater":                "Line 3",
			"Name,Town\n\"Tea,Rome\n\"Jam\",Bern":     "Line 2",
			numberedCSV("Name", "x", 500_001):         "the limit is 500,000",
		} {
			page := attachCSV(s.ada.Load(acme+"/categories/import"), content)
			wantPart(t, fmt.Sprintf("%.20q", content), page.Form(".import form").Errors()["file"], cause)
		}
	}, idle)
}

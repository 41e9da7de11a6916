package main

import (
	"context"
	"database/sql"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/csvimport"
	"example.com/myapp/internal/table"
	"example.com/myapp/internal/value"
)

// uploadCSV returns the page that follows the upload of a file into a list.
func uploadCSV(user *webtest.Visitor, list, content string) *webtest.Page {
	page := user.Get(list + "/import")
	page.Form(".import form").Attach("file", webtest.File{Name: "rows.csv", Content: []byte(content)}).Submit()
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
	for i, line := range page.Find("td[data-label=Line]") {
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

func (s site) waitForCount(table string, count int) {
	s.t.Helper()
	for start := time.Now(); s.count(table) != count; time.Sleep(10 * time.Millisecond) {
		if time.Since(start) > 10*time.Minute {
			s.t.Fatalf("%s has %d rows, want %d", table, s.count(table), count)
		}
	}
}

func TestImportListsAllErrorsAndStoresTheOtherRows(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	s := openSiteOn(t, migratedDatabase(t), func(cfg *config) { cfg.fileStore = files.Dir(folder) })
	ada, ben := s.user("ada"), s.user("ben")
	confirmCSV(uploadCSV(ben, "/contacts", "Email\nben@example.com"))
	confirmCSV(uploadCSV(ada, "/contacts", "Email,Sku\nold@example.com,O’K"))
	file := numberedCSV("E-mail,SKU,Level,Number", "cNN@example.com,,Low,NN", 300) +
		"C0@example.com,\"o'k\n\",huge,=1+1\nben@example.com,,HIGH,\nx@example.com,,,7\ny@example.com,,,,more\nTotal,,,44850\n"
	page := checkCSV(ada, "/contacts", file)
	want(t, "errors", listedErrors(page), "302 E-mail, 302 SKU, 302 Level, 302 Number, 304 Number, 305, 306, 306 E-mail")
	download := s.download(ada, page.URL()+"/errors.csv")
	want(t, "formula", strings.Contains(download, "302,Number,'=1+1,"), true)
	want(t, "duplicate", strings.Contains(download, "Line 2 already has this value."), true)
	want(t, "rows before the confirmation", s.count("contacts"), 2)
	want(t, "ben's page", s.get(ben, page.URL()).StatusCode, http.StatusNotFound)
	want(t, "ben's download", s.get(ben, page.URL()+"/errors.csv").StatusCode, http.StatusNotFound)
	want(t, "ben's cancel", s.post(ben, page.URL(), `{"choice": "cancel"}`), http.StatusNotFound)

	want(t, "late row", s.post(ada, "/contacts", `{"email": "c5@example.com"}`), http.StatusOK)
	second := ada.Load(page.URL())
	want(t, "status", confirmCSV(page).Text("#import-status"), "Imported 300 rows")
	second.Form("#import form").Press("#import-confirm")
	want(t, "first error", strings.HasPrefix(listedErrors(page), "7 E-mail, 302"), true)
	want(t, "rows", s.count("contacts"), 303)
	want(t, "first in the list", ada.Load("/contacts").Text("tbody th"), "ben@example.com")
	want(t, "found again", ada.Load("/contacts/import").Find("#import a")[0].Attr("href"), page.URL())
	s.waitForCount("csv_import_pieces", 0)
	s.waitForCount("csv_import_keys", 0)
	checkCSV(ada, "/contacts", file).Wait(".warning")
	must(t, filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if info, err := entry.Info(); err == nil && !entry.IsDir() && info.Size() == int64(len(file)) {
			t.Errorf("the store still has %s", path)
		}
		return err
	}))
}

func TestImportAsksWhatIsAmbiguousWithoutJavaScript(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.user("ada")
	confirmCSV(uploadCSV(ada, "/categories", "Name\nTea, green"))
	page := ada.Load("/products/import")
	file := "Article;Price;Stock;Status;Released;Category\nSencha;1,200;3;Active;03/04/27;tea, GREEN"
	page.Form(".import form").Attach("file", webtest.File{Name: "a.csv", Content: []byte(file)}).Submit()
	want(t, "questions", len(page.Find("fieldset")), 2)
	want(t, "remark", strings.Contains(page.Text("#import-columns"), "Years of two digits are read as 1950 to 2029."), true)
	page.Form("#import form").Fill("columns.0.field", "name").Fill("dates", "day").Fill("numbers", ".").Press("#import-check")
	s.waitForCount("csv_imports WHERE state = 'checked'", 1)
	page.Reload()
	page.Form("#import form").Fill("dates", "month").Press("#import-confirm")
	s.waitForCount("csv_imports WHERE state = 'checked'", 1)
	want(t, "rows after a confirmation with changes", s.count("products"), 0)
	page.Reload()
	page.Form("#import form").Press("#import-confirm")
	s.waitForCount("products WHERE name = 'Sencha' AND price = 120000 AND released = '2027-03-04'", 1)
}

func TestImportFindsOnlyTheLabelsOfItsTeam(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	s.user("cy")
	s.join("cy", "beta", "owner")
	s.exec(`INSERT INTO clients (id, team_id, created, name) VALUES ('a', 'acme', 1, 'Mill'), ('b', 'beta', 1, 'Farm'), ('c', 'acme', 1, 'Gone')`)
	s.exec(`UPDATE users SET name = 'Sam' WHERE name <> 'cy'`)
	page := checkCSV(ada, "/teams/acme/deals", "Title,Client,Seller\nA,mill,Sam (ben@example.com)\nB,Farm,\nC,,Sam\nD,,cy\nE,Gone,")
	want(t, "errors", listedErrors(page), "3 Client, 4 Seller, 5 Seller")
	want(t, "another member", s.get(ben, page.URL()).StatusCode, http.StatusNotFound)
	s.exec(`DELETE FROM clients WHERE id = 'c'`)
	want(t, "errors after the import", listedErrors(confirmCSV(page)), "3 Client, 4 Seller, 5 Seller, 6 Client")
	want(t, "deals", s.count(`deals WHERE client_id = 'a' AND seller_id IN (SELECT id FROM users WHERE email = 'ben@example.com')`), 1)
}

// startedStep returns the first step of storing, whose job was never enqueued.
func (s site) startedStep(page *webtest.Page) actors.JobCall[csvimport.Step] {
	step := csvimport.Step{ImportID: filepath.Base(page.URL())}
	must(s.t, s.db.QueryRow(`SELECT step FROM csv_imports WHERE id = $1`, step.ImportID).Scan(&step.Number))
	s.exec(`UPDATE csv_imports SET state = 'storing', document = replace(document, '"checked"', '"storing"') WHERE id = '` + step.ImportID + `'`)
	return actors.JobCall[csvimport.Step]{In: step, Attempt: 1}
}

func TestImportEndsWithTheRightOfItsUser(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	his, hers := checkCSV(ben, "/teams/acme/clients", "Name\nMill"), checkCSV(ada, "/teams/acme/clients", "Name,Email\nFarm,none")
	job := s.startedStep(his)
	s.exec(`DELETE FROM memberships WHERE role = 'member'`)
	his.Wait("main [data-ls-status=denied]")
	want(t, "his confirmation", s.post(ben, his.URL(), `{"choice": "import"}`), http.StatusNotFound)
	must(t, s.csvImports.Perform(t.Context(), job))
	want(t, "stopped", s.count("csv_imports WHERE state = 'stopped'"), 1)
	want(t, "clients", s.count("clients"), 0)

	must(t, s.csvImports.DeleteExpired(t.Context()))
	s.waitForCount("csv_imports", 1)
	hers.Form("#import form").Press("#import-cancel")
	hers.Wait("#import[data-state=cancelled]")
	s.waitForCount("csv_import_pieces", 0)
	s.exec(`DELETE FROM teams`)
	must(t, s.csvImports.DeleteExpired(t.Context()))
	s.waitForCount("csv_imports", 0)
	want(t, "problems", s.count("csv_import_problems"), 0)
}

func TestRepeatedJobsAndARestartStoreEachRowOnce(t *testing.T) {
	t.Parallel()
	database := migratedDatabase(t)
	t.Run("first process", func(t *testing.T) {
		s := openSiteOn(t, database)
		job := s.startedStep(checkCSV(s.user("ada"), "/categories", numberedCSV("Name", "Name NN", 1500)))
		results := make(chan error)
		for range 3 {
			go func() { results <- s.csvImports.Perform(context.Background(), job) }()
		}
		for range 3 {
			must(t, <-results)
		}
		must(t, s.csvImports.Perform(t.Context(), job))
	})
	s := openSiteOn(t, database) // with an empty file store
	s.waitForCount("csv_imports WHERE state = 'done'", 1)
	want(t, "rows", s.count("categories"), 1500)
	want(t, "names", s.count("(SELECT DISTINCT name FROM categories) AS names"), 1500)
}

func TestImportUnderARowGivesItToRowsWithoutAReference(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.user("ada")
	s.exec(`INSERT INTO folders (id, owner, created, name) SELECT 'top', id, 1, 'Top' FROM users`)
	want(t, "unknown row", s.get(ada, "/folders/none/folders/import").StatusCode, http.StatusNotFound)
	confirmCSV(uploadCSV(ada, "/folders/top/folders", "Name,Parent\nA,\nB,A"))
	want(t, "under the row", s.count("folders WHERE name = 'A' AND parent_id = 'top'"), 1)
	want(t, "under a row of the file", s.count("folders WHERE name = 'B' AND parent_id IN (SELECT id FROM folders WHERE name = 'A')"), 1)
}

// The parts share a site, because it takes longer to create than they take to run.
func TestImportIntoAnExistingTableFollowsItsKeysZonesAndIndexes(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.admin("ada")
	for _, check := range []func(*testing.T, site, *webtest.Visitor){checkImportedKeys, checkImportedOffsets, checkImportedIndexes} {
		check(t, s, ada)
		s.exec(`DELETE FROM "Order"`)
	}
}

func checkImportedKeys(t *testing.T, s site, ada *webtest.Visitor) {
	confirmCSV(uploadCSV(ada, "/clerks", "First name,Last name,Reports to\nAnn,Lee,Bo Li\nBo,Li,"))
	want(t, "by a name in the file", s.count(`"Clerk" WHERE "ClerkNo" = 1 AND "FirstName" = 'Ann' AND "ReportsTo" = 2`), 1)
	page := confirmCSV(uploadCSV(ada, "/clerks", "FirstName,LastName,ReportsTo\nCy,Lu,1\nDi,Lo,Bo Li"))
	want(t, "by a key", s.count(`"Clerk" WHERE "FirstName" = 'Cy' AND "ReportsTo" = 1`), 1)
	want(t, "a name among keys", listedErrors(page), "3 ReportsTo")

	s.exec(`INSERT INTO "Sales Region" ("Code", "Name") VALUES ('n/e', 'North'), ('s', 'n/e')`)
	confirmCSV(uploadCSV(ada, "/orders", "Unit price,region_id\n1,n/e"))
	want(t, "by a key that is also a label", s.count(`"Order" WHERE "Region" = 'n/e'`), 1)
}

func checkImportedIndexes(t *testing.T, s site, ada *webtest.Visitor) {
	if isPostgres(s.config.databaseURL) {
		s.exec(`CREATE UNIQUE INDEX by_group ON "Order" ("group"); CREATE UNIQUE INDEX failing ON "Order" ((CAST(notes AS integer)))`)
	} else {
		s.exec(`CREATE UNIQUE INDEX by_group ON "Order" ([group]); CREATE UNIQUE INDEX failing ON "Order" (json(notes))`)
	}
	s.exec(`CREATE UNIQUE INDEX by_default ON "Order" (coalesce(quantity, 0))`)
	page := checkCSV(ada, "/orders", "Unit price,Group,Notes,Quantity\n1,a,,\n2,b,,0\n3,a,,1\n4,c,no number,2")
	want(t, "errors of the check", listedErrors(page), "4 Group")
}

func checkImportedOffsets(t *testing.T, s site, _ *webtest.Visitor) {
	type shipment struct {
		ID      string         `json:"id" db:"OrderID" fieldtag:"key,title" form:"server"`
		Price   value.Decimal  `json:"price" db:"\"Unit Price (\""`
		Shipped value.DateTime `json:"shipped" db:"shipped" fieldtag:"utc"`
	}
	rows := table.New[shipment](table.Def{Name: "Order", Alias: "o", Key: table.IntegerKey})
	for _, text := range []string{"2027-03-04T11:05+02:00", "2027-03-04T09:05:00.5Z", "2027-03-04 08:05:00-01", "2027-03-04 09:05"} {
		row, err := rows.Importer().Decode(url.Values{"price": {"1"}, "shipped": {text}})
		must(t, err)
		want(t, "problems of "+text, len(row.Problems), 0)
		must(t, s.db.transact(t.Context(), func(tx *sql.Tx) error {
			_, _, err := rows.Importer().Insert(t.Context(), tx, row)
			return err
		}))
	}
	want(t, "rows", s.count(`"Order" WHERE CAST(shipped AS text) LIKE '2027-03-04 09:05:00%'`), 4)
}

func TestUnreadableFileIsRefusedWithItsCause(t *testing.T) {
	t.Parallel()
	ada := openSite(t).user("ada")
	for content, cause := range map[string]string{
		"PK\x03\x04\x14\x00":              "spreadsheet's own format",
		"\xD0\xCF\x11\xE0\xA1":            "spreadsheet's own format",
		"<html><table>":                   "web page",
		"Name\n":                          "no rows",
		" \n,,\n":                         "empty",
		"Tea,12\nMilk,3":                  "no head",
		"Name\nTea\n\"Milk\nWater":        "Line 3",
		"Name\nCafé\nCaf\xE9":             "Line 3",
		numberedCSV("Name", "x", 500_001): "the limit is 500,000",
	} {
		if got := uploadCSV(ada, "/categories", content).Form(".import form").Errors()["file"]; !strings.Contains(got, cause) {
			t.Errorf("%.20q: got %q, want %q", content, got, cause)
		}
	}
}

package main

import (
	"database/sql"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// These tests use the screens that --table has given to the tables of cmd/lockstep/testdata/existing.sql.

// siteWithUntidyOrder has an order as another program may store it. A trigger notes each update of it in the table updates.
func siteWithUntidyOrder(t *testing.T) (site, *webtest.Visitor) {
	s := openSite(t)
	s.exec(`INSERT INTO "Sales Region" ("Code", "Name") VALUES ('n/e ü', 'North'), ('delete', 'South'), ('', 'Nowhere')`)
	s.exec(`INSERT INTO "Order" ("OrderID", "Region", "Unit Price (", "Größe", "group", notes, shipped)
		VALUES (1, 'n/e ü', 1.5, 0, '', '  two` + "\r\n" + `lines  ', '2026-01-02 03:04:05.678')`)
	s.exec(`CREATE TABLE updates (id bigint)`)
	if isPostgres(s.config.databaseURL) {
		s.exec(`CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO updates VALUES (1); RETURN NEW; END'`)
		s.exec(`CREATE TRIGGER note AFTER UPDATE ON "Order" FOR EACH ROW EXECUTE FUNCTION note()`)
	} else {
		s.exec(`CREATE TRIGGER note AFTER UPDATE ON "Order" BEGIN INSERT INTO updates VALUES (1); END`)
	}
	return s, s.admin("ada")
}

func TestEditOfAnExistingTableWritesOnlyWhatTheUserHasChanged(t *testing.T) {
	t.Parallel()
	s, ada := siteWithUntidyOrder(t)
	for _, page := range []*webtest.Page{ada.Get("/orders?edit=1"), ada.Load("/orders?edit=1")} {
		page.Form("dialog form").Press("Save")
		want(t, "flash", page.Flash(), "The order is saved.")
	}
	want(t, "updates without a change", s.count(`updates`), 0)

	ada.Get("/orders?edit=1").Form("dialog form").Fill("unit_price", "1,234.5").Press("Save")
	want(t, "updates", s.count(`updates`), 1)
	want(t, "stored", s.count(`"Order" WHERE "Unit Price (" = 1234.5 AND "Region" = 'n/e ü' AND "ClerkID" IS NULL AND "Größe" = 0
		AND "group" = '' AND length(notes) = 14 AND shipped = '2026-01-02 03:04:05.678'`), 1)
	want(t, "price in the list", ada.Load("/orders").Text(`td[data-label="Unit price"]`), "1,234.50")

	ada.Get("/orders?edit=1").Form("dialog form").Fill("grosse", "").Fill("notes", "").Press("Save")
	want(t, "emptied", s.count(`"Order" WHERE "Größe" IS NULL AND notes IS NULL AND "group" = ''`), 1)
}

func TestNewRowOfAnExistingTableGetsItsLimitsDefaultsAndKey(t *testing.T) {
	t.Parallel()
	s, ada := siteWithUntidyOrder(t)
	form := ada.Get("/orders?new=1").Form("dialog form")
	for _, price := range []string{"10000", "0.125"} {
		form.Fill("unit_price", price).Fill("group", "sixsix").Press("Add order")
		want(t, price, form.Errors()["unit_price"], "Enter at most 4 digits before the decimal mark, and 2 after it.")
		want(t, "long text", form.Errors()["group"], "Enter at most 5 characters.")
	}
	form.Fill("unit_price", " −0.10 ").Fill("group", "").Choose("region_id", "sou", "South").Press("Add order")
	want(t, "stored", s.count(`"Order" WHERE "Unit Price (" = -0.1 AND "Region" = 'delete' AND "group" IS NULL AND quantity = 7 AND "new"`), 1)

	ada.Get("/clerks?new=1").Form("dialog form").Fill("first_name", "Ann").Fill("last_name", "Lee").Press("Add clerk")
	ada.Get("/clerks?new=1").Form("dialog form").Fill("first_name", "Bo").Fill("last_name", "Li").Choose("reports_to_id", "ann l", "Ann Lee").Press("Add clerk")
	want(t, "second clerk", s.count(`"Clerk" WHERE "ClerkNo" = 2 AND "ReportsTo" = 1 AND updated_at IS NOT NULL`), 1)
	s.exec(`UPDATE "Clerk" SET password_hash = 'hush'`)
	want(t, "secrets in the export", strings.Count(s.download(ada, "/clerks.csv"), "hush"), 0)

	form = ada.Get("/regions?new=1").Form("dialog form")
	form.Fill("code", "delete").Fill("name", "West").Press("Add region")
	want(t, "taken key", strings.Contains(form.Errors()["code"]+form.Alert(), "already"), true) // PostgreSQL has another name for the key than SQLite
	form.Fill("code", "w").Press("Add region")
	want(t, "entered key", s.count(`"Sales Region" WHERE "Code" = 'w' AND "Name" = 'West'`), 1)
}

func TestAnyKeyOfAnExistingTableHasAnAddress(t *testing.T) {
	t.Parallel()
	s, ada := siteWithUntidyOrder(t)
	for _, link := range ada.Load("/regions").Find("tbody th a") {
		page := ada.Get(link.Attr("href") + "?edit-row=1")
		page.Form("dialog form").Fill("created", link.Text()).Press("Save")
	}
	want(t, "edited regions", s.count(`"Sales Region" WHERE created = "Name"`), 3)
	want(t, "orders of the north", len(ada.Load(ada.Load("/regions?q=north").Find("tbody th a")[0].Attr("href")).Find("#order-1")), 1)

	for _, id := range []string{"abc", "99999999999", "99999999999999999999", "01", "1.0", "~", "~00", "~F"} {
		want(t, "forms for "+id, len(ada.Load("/orders?edit="+url.QueryEscape(id)).Find("dialog form")), 0)
		want(t, "edit of "+id, s.post(ada, "/clerks/"+id, `{"from": {}, "to": {}}`), http.StatusNotFound)
		want(t, "reference to "+id, s.post(ada, "/orders", `{"unit_price": "1", "clerk_id": "`+id+`"}`), http.StatusUnprocessableEntity)
		want(t, "export under "+id, strings.Count(s.download(ada, "/regions/"+id+"/orders.csv"), "\n"), 1)
	}
}

func TestUnixMillisecondsAreShownAsATimeOnlyOnSQLite(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.exec(`INSERT INTO "Clerk" VALUES (1, 'Ann', 'Lee', NULL, NULL, 1767322000000, '2026-01-02 03:04:05')`)
	export := s.download(s.admin("ada"), "/clerks.csv")
	want(t, export, strings.Contains(export, "2026-01-02 02:46:40"), true)
}

func TestValuesOfOtherTypesDoNotBreakAnExistingTable(t *testing.T) {
	t.Parallel()
	s, ada := siteWithUntidyOrder(t)
	if isPostgres(s.config.databaseURL) {
		s.exec(`UPDATE "Order" SET "Unit Price (" = 'NaN', shipped = 'infinity'`)
	} else {
		s.exec(`UPDATE "Order" SET "Unit Price (" = 'free', "Größe" = 1.5, quantity = 'many', "new" = 'maybe', shipped = 17, "group" = x'ff', "ClerkID" = NULL`)
	}
	const odd = `"Order" WHERE CAST("Unit Price (" AS text) IN ('free', 'NaN') AND CAST(quantity AS text) IN ('many', '7')`
	want(t, "rows", len(ada.Load("/orders?sort=quantity&q=1").Find("#order-1")), 1)
	want(t, "lines of the export", strings.Count(s.download(ada, "/orders.csv"), "\r\n") > 1, true)
	ada.Get("/orders?edit=1").Form("dialog form").Fill("notes", "checked").Press("Save")
	want(t, "stored", s.count(odd+` AND notes = 'checked'`), 1)
}

// otherProgram returns the address of a database on which the application has not started, and a connection to it.
func otherProgram(t *testing.T, script string) (string, *sql.DB) {
	address, driver := emptyDatabase(t), "sqlite"
	if isPostgres(address) {
		driver = "pgx"
	}
	db, err := sql.Open(driver, address)
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	_, err = db.Exec(script)
	must(t, err)
	return address, db
}

func queryText(t *testing.T, db *sql.DB, query string) string {
	var answer string
	must(t, db.QueryRow(query).Scan(&answer))
	return answer
}

const otherAccounts = `CREATE TABLE goose_db_version AS SELECT 1 AS version_id; CREATE TABLE users AS SELECT 'theirs' AS name`

func TestFirstStartRefusesTheMigrationsOfAnotherProgram(t *testing.T) {
	t.Parallel()
	address, db := otherProgram(t, otherAccounts)
	for range 2 { // the first attempt must leave nothing that passes for an earlier start
		_, err := openDatabase(t.Context(), address)
		want(t, fmt.Sprint(err), strings.Contains(fmt.Sprint(err), "another program keeps its migrations in goose_db_version"), true)
	}
	want(t, "versions", queryText(t, db, `SELECT count(*) FROM goose_db_version`), "1")
}

func TestApplicationInItsOwnSchemaLeavesTakenNamesAloneOnlyOnPostgreSQL(t *testing.T) {
	t.Parallel()
	address, db := otherProgram(t, `CREATE FUNCTION fold(text) RETURNS text LANGUAGE sql RETURN 'mine';
		CREATE FUNCTION search_form(text) RETURNS text LANGUAGE sql RETURN 'mine'`)
	_, err := openDatabase(t.Context(), address)
	want(t, fmt.Sprint(err), strings.Contains(fmt.Sprint(err), "would replace another program's function"), true)

	theirs := queryText(t, db, `SELECT current_schema()`)
	own := theirs + "_app"
	_, err = db.Exec(otherAccounts + `; CREATE SCHEMA ` + own)
	must(t, err)
	t.Cleanup(func() {
		_, err := db.Exec(`DROP SCHEMA ` + own + ` CASCADE`)
		must(t, err)
	})
	s := openSiteOn(t, strings.Replace(address, theirs, own+","+theirs, 1))
	ada := s.admin("ada")
	list := ada.Get("/regions?q=nor")
	_, err = db.Exec(`INSERT INTO "Sales Region" ("Code", "Name") VALUES ('n', 'Nörd')`)
	must(t, err)
	list.WaitText("tbody th a", "Nörd")
	ada.Get("/regions/n?edit-row=1").Form("dialog form").Fill("name", "North").Press("Save")
	list.WaitText("tbody th a", "North")
	const kept = `SELECT concat_ws(' ', fold(''), search_form(''), (SELECT name FROM users), (SELECT count(*) FROM goose_db_version))`
	want(t, "the other program's", queryText(t, db, kept), "mine mine theirs 1")
	want(t, "Lockstep's tables in its schema", queryText(t, db, `SELECT to_regclass('lockstep_row_changes') IS NOT NULL`), "false")
}

func TestImportIntoAnExistingTableFindsRowsByTheirTitles(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	confirmCSV(uploadCSV(s.admin("ada"), "/clerks", "First name,Last name,Reports to\nAnn,Lee,Bo Li\nBo,Li,"))
	want(t, "by a name in the file", s.count(`"Clerk" WHERE "ClerkNo" = 1 AND "FirstName" = 'Ann' AND "ReportsTo" = 2`), 1)
}

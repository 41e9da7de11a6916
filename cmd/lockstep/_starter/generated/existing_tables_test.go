package main

import (
	"database/sql"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/sqldb"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// These tests use the screens that --table has given to the tables of cmd/lockstep/testdata/existing.sql.

// siteWithUntidyOrder has an order as another program may store it. A trigger notes each update of it in the table updates.
func siteWithUntidyOrder(t *testing.T) (wholeSite, *webtest.Visitor) {
	s := openSite(t)
	s.Exec(`INSERT INTO "Sales Region" ("Code", "Name") VALUES ('n/e ü', 'North'), ('delete', 'South'), ('', 'Nowhere')`)
	s.Exec(`INSERT INTO "Order" ("OrderID", "Region", "Unit Price (", "Größe", "group", notes, shipped)
		VALUES (1, 'n/e ü', 1.5, 0, '', '  two` + "\r\n" + `lines  ', '2026-01-02 03:04:05.678')`)
	s.Exec(`CREATE TABLE updates (id bigint)`)
	if s.isOnPostgres() {
		s.Exec(`CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO updates VALUES (1); RETURN NEW; END'`)
		s.Exec(`CREATE TRIGGER note AFTER UPDATE ON "Order" FOR EACH ROW EXECUTE FUNCTION note()`)
	} else {
		s.Exec(`CREATE TRIGGER note AFTER UPDATE ON "Order" BEGIN INSERT INTO updates VALUES (1); END`)
	}
	return s, s.Admin("ada")
}

func TestEditOfAnExistingTableWritesOnlyWhatTheUserHasChanged(t *testing.T) {
	t.Parallel()
	s, ada := siteWithUntidyOrder(t)
	for _, page := range []*webtest.Page{ada.Get("/orders?edit=1"), ada.Load("/orders?edit=1")} {
		page.Form("dialog form").Press("Save")
		sitetest.Want(t, "flash", page.Flash(), "The order is saved.")
	}
	sitetest.Want(t, "updates without a change", s.Count(`updates`), 0)

	ada.Get("/orders?edit=1").Form("dialog form").Fill("unit_price", "1,234.5").Press("Save")
	sitetest.Want(t, "updates", s.Count(`updates`), 1)
	sitetest.Want(t, "stored", s.Count(`"Order" WHERE "Unit Price (" = 1234.5 AND "Region" = 'n/e ü' AND "ClerkID" IS NULL AND "Größe" = 0
		AND "group" = '' AND length(notes) = 14 AND shipped = '2026-01-02 03:04:05.678'`), 1)
	sitetest.Want(t, "price in the list", ada.Load("/orders").Text(`td[data-label="Unit price"]`), "1,234.50")

	ada.Get("/orders?edit=1").Form("dialog form").Fill("grosse", "").Fill("notes", "").Press("Save")
	sitetest.Want(t, "emptied", s.Count(`"Order" WHERE "Größe" IS NULL AND notes IS NULL AND "group" = ''`), 1)
}

func TestNewRowOfAnExistingTableGetsItsLimitsDefaultsAndKey(t *testing.T) {
	t.Parallel()
	s, ada := siteWithUntidyOrder(t)
	form := ada.Get("/orders?new=1").Form("dialog form")
	for _, price := range []string{"10000", "0.125"} {
		form.Fill("unit_price", price).Fill("group", "sixsix").Press("Add order")
		sitetest.Want(t, price, form.Errors()["unit_price"], "Enter at most 4 digits before the decimal mark, and 2 after it.")
		sitetest.Want(t, "long text", form.Errors()["group"], "Enter at most 5 characters.")
	}
	form.Fill("unit_price", " −0.10 ").Fill("group", "").Choose("region_id", "sou", "South").Press("Add order")
	sitetest.Want(t, "stored", s.Count(`"Order" WHERE "Unit Price (" = -0.1 AND "Region" = 'delete' AND "group" IS NULL AND quantity = 7 AND "new"`), 1)

	ada.Get("/clerks?new=1").Form("dialog form").Fill("first_name", "Ann").Fill("last_name", "Lee").Press("Add clerk")
	ada.Get("/clerks?new=1").Form("dialog form").Fill("first_name", "Bo").Fill("last_name", "Li").Choose("reports_to_id", "ann l", "Ann Lee").Press("Add clerk")
	sitetest.Want(t, "second clerk", s.Count(`"Clerk" WHERE "ClerkNo" = 2 AND "ReportsTo" = 1 AND updated_at IS NOT NULL`), 1)
	s.Exec(`UPDATE "Clerk" SET password_hash = 'hush'`)
	sitetest.Want(t, "secrets in the export", strings.Count(s.Download(ada, "/clerks.csv"), "hush"), 0)

	form = ada.Get("/regions?new=1").Form("dialog form")
	form.Fill("code", "delete").Fill("name", "West").Press("Add region")
	sitetest.Want(t, "taken key", strings.Contains(form.Errors()["code"]+form.Alert(), "already"), true) // PostgreSQL has another name for the key than SQLite
	form.Fill("code", "w").Press("Add region")
	sitetest.Want(t, "entered key", s.Count(`"Sales Region" WHERE "Code" = 'w' AND "Name" = 'West'`), 1)
}

func TestAnyKeyOfAnExistingTableHasAnAddress(t *testing.T) {
	t.Parallel()
	s, ada := siteWithUntidyOrder(t)
	for _, link := range ada.Load("/regions").Find("tbody th a") {
		page := ada.Get(link.Attr("href") + "?edit-row=1")
		page.Form("dialog form").Fill("created", link.Text()).Press("Save")
	}
	sitetest.Want(t, "edited regions", s.Count(`"Sales Region" WHERE created = "Name"`), 3)
	sitetest.Want(t, "orders of the north", len(ada.Load(ada.Load("/regions?q=north").Find("tbody th a")[0].Attr("href")).Find("#order-1")), 1)

	for _, id := range []string{"abc", "99999999999", "99999999999999999999", "01", "1.0", "~", "~00", "~F"} {
		sitetest.Want(t, "forms for "+id, len(ada.Load("/orders?edit="+url.QueryEscape(id)).Find("dialog form")), 0)
		sitetest.Want(t, "edit of "+id, s.Post(ada, "/clerks/"+id, `{"from": {}, "to": {}}`), http.StatusNotFound)
		sitetest.Want(t, "reference to "+id, s.Post(ada, "/orders", `{"unit_price": "1", "clerk_id": "`+id+`"}`), http.StatusUnprocessableEntity)
		sitetest.Want(t, "export under "+id, strings.Count(s.Download(ada, "/regions/"+id+"/orders.csv"), "\n"), 1)
	}
}

func TestUnixMillisecondsAreShownAsATimeOnlyOnSQLite(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.Exec(`INSERT INTO "Clerk" VALUES (1, 'Ann', 'Lee', NULL, NULL, 1767322000000, '2026-01-02 03:04:05')`)
	export := s.Download(s.Admin("ada"), "/clerks.csv")
	sitetest.Want(t, export, strings.Contains(export, "2026-01-02 02:46:40"), true)
}

func TestValuesOfOtherTypesDoNotBreakAnExistingTable(t *testing.T) {
	t.Parallel()
	s, ada := siteWithUntidyOrder(t)
	if s.isOnPostgres() {
		s.Exec(`UPDATE "Order" SET "Unit Price (" = 'NaN', shipped = 'infinity'`)
	} else {
		s.Exec(`UPDATE "Order" SET "Unit Price (" = 'free', "Größe" = 1.5, quantity = 'many', "new" = 'maybe', shipped = 17, "group" = x'ff', "ClerkID" = NULL`)
	}
	const odd = `"Order" WHERE CAST("Unit Price (" AS text) IN ('free', 'NaN') AND CAST(quantity AS text) IN ('many', '7')`
	sitetest.Want(t, "rows", len(ada.Load("/orders?sort=quantity&q=1").Find("#order-1")), 1)
	sitetest.Want(t, "lines of the export", strings.Count(s.Download(ada, "/orders.csv"), "\r\n") > 1, true)
	ada.Get("/orders?edit=1").Form("dialog form").Fill("notes", "checked").Press("Save")
	sitetest.Want(t, "stored", s.Count(odd+` AND notes = 'checked'`), 1)
}

// otherProgram returns the address of a database on which the application has not started, and a connection to it.
func otherProgram(t *testing.T, script string) (string, *sql.DB) {
	address, driver := sitetest.EmptyDatabase(t), "sqlite"
	if sqldb.IsPostgres(address) {
		driver = "pgx"
	}
	db, err := sql.Open(driver, address)
	sitetest.Must(t, err)
	t.Cleanup(func() { sitetest.Must(t, db.Close()) })
	_, err = db.Exec(script)
	sitetest.Must(t, err)
	return address, db
}

func queryText(t *testing.T, db *sql.DB, query string) string {
	var answer string
	sitetest.Must(t, db.QueryRow(query).Scan(&answer))
	return answer
}

func errorOfStart(t *testing.T, address string) error {
	app := newApp(features)
	app.fileFolder = t.TempDir()
	if _, err := app.openWithoutJobs(t.Context(), address); err != nil {
		return err
	}
	return app.Close()
}

const otherAccounts = `CREATE TABLE goose_db_version AS SELECT 1 AS version_id; CREATE TABLE users AS SELECT 'theirs' AS name`

func TestFirstStartRefusesTheMigrationsOfAnotherProgram(t *testing.T) {
	t.Parallel()
	address, db := otherProgram(t, otherAccounts)
	for range 2 { // the first attempt must leave nothing that passes for an earlier start
		err := errorOfStart(t, address)
		sitetest.Want(t, fmt.Sprint(err), strings.Contains(fmt.Sprint(err), "another program keeps its migrations in goose_db_version"), true)
	}
	sitetest.Want(t, "versions", queryText(t, db, `SELECT count(*) FROM goose_db_version`), "1")
}

func TestApplicationInItsOwnSchemaLeavesTakenNamesAloneOnlyOnPostgreSQL(t *testing.T) {
	t.Parallel()
	address, db := otherProgram(t, `CREATE FUNCTION fold(text) RETURNS text LANGUAGE sql RETURN 'mine';
		CREATE FUNCTION search_form(text) RETURNS text LANGUAGE sql RETURN 'mine'`)
	err := errorOfStart(t, address)
	sitetest.Want(t, fmt.Sprint(err), strings.Contains(fmt.Sprint(err), "would replace another program's function"), true)

	theirs := queryText(t, db, `SELECT current_schema()`)
	own := theirs + "_app"
	_, err = db.Exec(otherAccounts + `; CREATE SCHEMA ` + own)
	sitetest.Must(t, err)
	t.Cleanup(func() {
		_, err := db.Exec(`DROP SCHEMA ` + own + ` CASCADE`)
		sitetest.Must(t, err)
	})
	s := openSiteOn(t, newApp(features), strings.Replace(address, theirs, own+","+theirs, 1))
	ada := s.Admin("ada")
	list := ada.Get("/regions?q=nor")
	_, err = db.Exec(`INSERT INTO "Sales Region" ("Code", "Name") VALUES ('n', 'Nörd')`)
	sitetest.Must(t, err)
	list.WaitText("tbody th a", "Nörd")
	ada.Get("/regions/n?edit-row=1").Form("dialog form").Fill("name", "North").Press("Save")
	list.WaitText("tbody th a", "North")
	const kept = `SELECT concat_ws(' ', fold(''), search_form(''), (SELECT name FROM users), (SELECT count(*) FROM goose_db_version))`
	sitetest.Want(t, "the other program's", queryText(t, db, kept), "mine mine theirs 1")
	sitetest.Want(t, "Lockstep's tables in its schema", queryText(t, db, `SELECT to_regclass('lockstep_row_changes') IS NOT NULL`), "false")
}

func TestImportIntoAnExistingTableFindsRowsByTheirTitles(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	confirmCSV(uploadCSV(s.Admin("ada"), "/clerks", "First name,Last name,Reports to\nAnn,Lee,Bo Li\nBo,Li,"))
	sitetest.Want(t, "by a name in the file", s.Count(`"Clerk" WHERE "ClerkNo" = 1 AND "FirstName" = 'Ann' AND "ReportsTo" = 2`), 1)
}

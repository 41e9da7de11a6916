package main

import (
	"database/sql"
	"fmt"
	"log"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"example.com/myapp/internal/table"
	"example.com/myapp/internal/value"
)

// idOfUser returns the value of the column owner for a user.
func (s site) idOfUser(name string) (id string) {
	must(s.t, s.db.QueryRow(`SELECT id FROM users WHERE name = $1`, name).Scan(&id))
	return id
}

func TestEachStatementStaysWithItsOwner(t *testing.T) {
	t.Parallel()
	s, _, _ := siteWithProducts(t)
	ctx, ada, ben := t.Context(), s.idOfUser("ada"), s.idOfUser("ben")
	hers, err := productRows.In(ada).Read(ctx, s.db, "r01")
	must(t, err)
	hers.Stock = 999
	for _, rows := range []table.Rows[Product]{productRows.In(ben), productRows.In("")} {
		q := rows.Select()
		q.Where(`p.stock = ? OR p.stock = ?`, 0, 1)
		found, err := table.ReadOne(ctx, s.db, q, rows.Scan)
		want(t, "a condition with OR", fmt.Sprint(found.ID, err), "<nil>")
		must(t, s.db.transact(ctx, func(tx *sql.Tx) error {
			want(t, "Set", fmt.Sprint(rows.Set(ctx, tx, []string{"r01", "\x00"}, `stock = ? -- all`, 999)), "0 <nil>")
			want(t, "Delete", fmt.Sprint(rows.Delete(ctx, tx, []string{"r01"})), "0 <nil>")
			want(t, "Update fails", rows.Update(ctx, tx, hers) != nil, true)
			_, err := rows.Insert(ctx, tx, hers)
			want(t, "Insert refuses her category", strings.Contains(fmt.Sprint(err), "no longer exists"), true)
			return nil
		}))
	}
	want(t, "unchanged rows", s.count(`products WHERE stock = created`), 30)

	must(t, s.db.transact(ctx, func(tx *sql.Tx) error { // as in a job, whose context has no user
		want(t, "Set without ids", fmt.Sprint(productRows.In(ada).Set(ctx, tx, nil, `stock = 0`)), "0 <nil>")
		_, err := productRows.In(ada).Insert(ctx, tx, hers)
		return err
	}))
	want(t, "her copy", s.count(`products WHERE stock = 999 AND id <> 'r01' AND owner = category_id`), 1)
}

func TestRunningBuildSurvivesANewColumn(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithCategories(t)
	list, editor := ada.Get("/categories"), ada.Get("/categories?edit=r30")
	s.exec(`ALTER TABLE categories ADD COLUMN color text NOT NULL DEFAULT ''; UPDATE categories SET color = 'red'`)
	editor.Form("dialog form").Fill("name", "\u200b Tea\u00a0").Press("Save")
	ada.Get("/categories?new=1").Form("dialog form").Fill("name", "\ufeffOil ").Press("Add category")

	list.WaitText("#total", "1–25 of 31")
	want(t, "rows", s.count(`categories WHERE name || color IN ('Teared', 'Oil')`), 2)
}

func TestEditAcceptsTheOldProblemsOfOtherFields(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithProducts(t)
	long := " " + strings.Repeat("x", 300)
	s.exec(`UPDATE categories SET name = ''; UPDATE products SET status = 'gone', name = '` + long + `'`)
	page := ada.Get("/products?edit=r30")
	want(t, "the reference", page.Text("[data-label=Category]"), "Untitled")
	page.Form("dialog form").Fill("stock", "77").Press("Save")
	want(t, "stored", s.count(`products WHERE stock = 77 AND status = 'gone' AND name = '`+long+`'`), 1)

	form := ada.Get("/products?edit=r30").Form("dialog form")
	form.Fill("name", long+"y").Press("Save")
	want(t, "errors after a change", fmt.Sprint(form.Errors()), "map[name:Enter 1 to 200 characters.]")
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

func TestRefusedDeleteNamesTheRowsAndWhatUsesThem(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithCategories(t)
	s.exec(`
		CREATE TABLE shelf_signs (front text REFERENCES categories (id) ON DELETE RESTRICT, back text REFERENCES categories);
		CREATE TABLE likes (category_id text REFERENCES categories ON DELETE CASCADE);
		INSERT INTO shelf_signs VALUES ('r30', 'r30'), ('r29', NULL);
		INSERT INTO likes SELECT id FROM categories;
		INSERT INTO products (id, owner, created, name, price, stock, status, category_id)
		SELECT id, owner, 1, 'Private', 1, 1, 'draft', id FROM categories WHERE created BETWEEN 11 AND 15`)
	for ids, reason := range map[string]string{
		"r11 r20":             "“Sample 11” is still used in Products",
		"r11 r12 r13 r14 r15": "“Sample 15”, “Sample 14”, “Sample 13” and 2 more are still used in Products",
		"r11 r29 r30":         "“Sample 11” is still used in Products, and “Sample 30” and “Sample 29” are still used in Shelf signs",
	} {
		form := ada.Get("/categories").Form("#selection")
		form.Fill("ids", strings.Fields(ids)...).Press("Delete")
		want(t, ids, form.Alert(), "Nothing was deleted, because "+reason+".")
	}
	want(t, "rows", s.count("categories")+s.count("likes"), 60)
}

func TestUnexpectedConstraintIsLoggedWithoutItsValue(t *testing.T) {
	s, ada, _ := siteWithCategories(t)
	s.exec(`ALTER TABLE categories ADD COLUMN flag integer CONSTRAINT short_name CHECK (length(name) < 12)`)
	s.exec(`CREATE UNIQUE INDEX other_ending ON categories (substr(name, 8))`)
	file, err := os.Create(filepath.Join(t.TempDir(), "log"))
	must(t, err)
	defer func() { must(t, file.Close()) }()
	log.SetOutput(file)
	for name, constraint := range map[string]string{"Secret and long": "short_name", "Secret 02": "other_ending"} {
		form := ada.Get("/categories?edit=r01").Form("dialog form")
		form.Fill("name", name).Press("Save")
		logged, err := os.ReadFile(file.Name())
		must(t, err)
		if text := string(logged); !strings.HasPrefix(form.Alert(), "Nothing was changed") || !strings.Contains(text, constraint) || strings.Contains(text, "Secret") {
			t.Errorf("the form says %q, and the log has:\n%s", form.Alert(), text)
		}
	}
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

func TestOwnStatementFillsFieldsByName(t *testing.T) {
	t.Parallel()
	s, _, _ := siteWithProducts(t)
	type total struct {
		Status string      `db:"status"`
		Price  value.Money `db:"price"`
	}
	found, err := table.ReadAll[total](t.Context(), s.db, `SELECT sum(price) AS price, status FROM products WHERE stock < $1 GROUP BY status`, 3)
	must(t, err)
	want(t, "total", found[0], total{"draft", 400})
	_, err = table.ReadAll[total](t.Context(), s.db, `SELECT stock FROM products`)
	want(t, "error", fmt.Sprint(err), `read into main.total: no field has the tag db:"stock"`)
}

func TestWrongTagStopsTheProgram(t *testing.T) {
	wantRefusal[struct {
		Category
		Phone string `json:"phone"`
	}](t, `the field Phone needs the tag db:"phone"`)
	wantRefusal[struct {
		Category
		Phone string `db:"phone" fieldtag:"line, serch"`
	}](t, `unknown fieldtag "serch"`)
	wantRefusal[struct {
		Category
		Copied string `db:"name"`
	}](t, "same tag db or json as Name")
	wantRefusal[struct {
		Category
		Copied string `db:"copied" fieldtag:"title"`
	}](t, "title, and 2 have it")
	wantRefusal[struct {
		Category
		Count int `db:"count" fieldtag:"line"`
	}](t, "is for a string")
	wantRefusal[struct {
		Category
		Owner string `db:"owner"`
	}](t, "only In sets owner")
	wantRefusal[struct {
		Category
		Phone string `db:"c.phone"`
	}](t, "is never written")
	wantRefusal[struct {
		Category
		Phone string `db:"phone" fieldtags:"line"`
	}](t, "write it like fieldtag:")
	wantRefusal[struct {
		Category
		NoteID string `json:"note_id" db:"note_id"`
	}](t, `add "note_id" to References`)
	wantRefusal[struct {
		Category
		Maker string `json:"maker" db:"maker"`
		Email string `db:"SELECT email FROM users u WHERE maker=u.id" form:"server"`
	}](t, `add "maker" to References`)
}

func wantRefusal[T any](t *testing.T, text string) {
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, text) {
			t.Errorf("got the panic %s, want one with %s", got, text)
		}
	}()
	table.NewScoped[T, string]("owner", table.Def{Name: "categories", Alias: "c", Joins: `LEFT JOIN notes n ON n.id = c.note_id`})
}

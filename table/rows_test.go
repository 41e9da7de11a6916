package table_test

import (
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
)

const (
	noChoice = "This no longer exists. Choose another."
	taken    = "Another record already has this value."
)

func wantNotFound(t *testing.T, what string, err error) {
	t.Helper()
	if failure, ok := errors.AsType[*web.Error](err); !ok || failure.Status != http.StatusNotFound {
		t.Errorf("%s: got %v, want an error with the status 404", what, err)
	}
}

// wantOutOfReach checks that no statement of some rows finds the item r01.
func (s shop) wantOutOfReach(rows table.Rows[item]) {
	t, ctx := s.t, s.t.Context()
	q := rows.Select()
	q.Where(`i.stock = ? OR i.stock = ?`, 0, 1)
	found, err := q.First(ctx, s)
	want(t, "a condition with OR", fmt.Sprint(found.ID, err), "<nil>")
	found, err = rows.Read(ctx, s, "r01")
	want(t, "Read", fmt.Sprint(found.ID, err), "<nil>")
	must(t, s.transact(func(tx *sql.Tx) error {
		want(t, "Set", fmt.Sprint(rows.Set(ctx, tx, []string{"r01", "\x00"}, `stock = ? -- all`, 999)), "0 <nil>")
		want(t, "Delete", fmt.Sprint(rows.Delete(ctx, tx, []string{"r01"})), "0 <nil>")
		wantNotFound(t, "Update", rows.Update(ctx, tx, "r01", func(*item) error { return nil }))
		_, err := rows.Lock(ctx, tx, "r01")
		wantNotFound(t, "Lock", err)
		return nil
	}))
	want(t, "unchanged rows", s.count(`items WHERE stock = created`), 30)
}

func TestEachStatementStaysInItsScope(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addItems()
		ctx, theirs, row := t.Context(), s.items.For(requestOf("beta", "")), readRow(s.database, s.items, "r01")
		s.wantOutOfReach(theirs)
		must(t, s.transact(func(tx *sql.Tx) error {
			_, err := theirs.Insert(ctx, tx, row)
			wantRefusal(t, "Insert with a category of acme", err, "category_id: "+noChoice)
			want(t, "Set without ids", fmt.Sprint(s.items.AllIn("acme").Set(ctx, tx, nil, `stock = 0`)), "0 <nil>")
			want(t, "Set", fmt.Sprint(s.items.AllIn("acme").Set(ctx, tx, []string{"r02", "r03"}, `stock = stock + ?`, 100)), "2 <nil>")
			return nil
		}))
		want(t, "rows that Set has changed", s.count(`items WHERE stock = created + 100`), 2)
		must(t, insertRow(s.database, s.items, row))
		want(t, "the copy", s.count(`items WHERE name = 'Item 01' AND id <> 'r01' AND team_id = 'acme'`), 1)
		wantNotFound(t, "an id that cannot be stored", updateRow(s.database, s.items, "\x00", func(*item) {}))
	})
}

func TestEmptyScopeReadsAndWritesNothing(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addItems()
		s.exec(`INSERT INTO teams VALUES (''); UPDATE items SET team_id = ''; UPDATE categories SET team_id = ''`)
		s.wantOutOfReach(s.items.For(requestOf("", "")))
		want(t, "list", pageOf(s.database, s.items, "", "").Total, 0)
		must(t, s.transact(func(tx *sql.Tx) error {
			_, err := s.items.For(requestOf("", "")).Insert(t.Context(), tx, item{Name: "New"})
			wantPart(t, "Insert", err, "may lack the middleware")
			wantRefusal(t, "choice", s.choices["category"].Check(t.Context(), tx, "", "category_id", "tea"), "category_id: "+noChoice)
			return nil
		}))
	})
}

func TestJobThatPassesNoScopeIsToldTheFix(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		for method, rows := range map[string]table.Rows[item]{"AllIn": s.items.AllIn(""), "ForUser": s.items.ForUser(t.Context(), "")} {
			advice := method + ` got "" as the team_id, which no row has: call it once for each team_id`
			wantPart(t, "All", errorOf(rows.Select().All(t.Context(), s)), advice)
			wantPart(t, "Set", s.transact(func(tx *sql.Tx) error { return errorOf(rows.Set(t.Context(), tx, []string{"r01"}, `stock = 0`)) }), advice)
		}
	})
}

func TestSetAndDeleteTakeMoreIDsThanAStatementHasParameters(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addItems()
		s.exec(`UPDATE items SET id = 'a "b" \ ü' WHERE id = 'r03'`)
		ids := []string{"r01", "r02", "r01", `a "b" \ ü`, "\x00"}
		for n := range 70_000 {
			ids = append(ids, fmt.Sprint("missing", n))
		}
		must(t, s.transact(func(tx *sql.Tx) error {
			want(t, "Set of another team", fmt.Sprint(s.items.AllIn("beta").Set(t.Context(), tx, ids, `stock = 0`)), "0 <nil>")
			want(t, "Set", fmt.Sprint(s.items.AllIn("acme").Set(t.Context(), tx, ids, `stock = stock + ?`, 100)), "3 <nil>")
			return nil
		}))
		want(t, "changed rows", s.count(`items WHERE stock = created + 100`), 3)
		must(t, deleteRows(s.database, s.items, ids...))
		want(t, "remaining rows", s.count(`items`), 27)
	})
}

func TestUpdateWaitsForAnotherUpdateOfTheRow(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addItems()
		second := make(chan error, 1)
		must(t, s.transact(func(tx *sql.Tx) error {
			return s.items.AllIn("acme").Update(t.Context(), tx, "r01", func(row *item) error {
				go func() { second <- updateRow(s.database, s.items, "r01", func(row *item) { row.Stock += 100 }) }()
				if s.isPostgres { // on SQLite, the other transaction cannot begin
					s.waitForBlocked(tx, second)
				}
				row.Stock += 10
				return nil
			})
		}))
		must(t, <-second)
		want(t, "stock", readRow(s.database, s.items, "r01").Stock, 111)
	})
}

func TestUpdateStoresOnlyWhatItsFunctionHasChanged(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.exec(`INSERT INTO samples (id, created, a, b, c, d, e, f)
			VALUES ('r', 1, '  untidy ', 9007199254740993, 0.30000000000000004, 1, false, '2026-03-04 09:05:07.123456')`)
		must(t, updateRow(s.database, s.samples, "r", func(row *sample) { *row.D += 4 }))
		want(t, "a change through a pointer", s.count(`samples WHERE d = 5 AND a = '  untidy '`), 1)

		must(t, editRow(s.database, s.samples, "r", func(row *sample) { row.A = " New " }))
		const kept = `f = '2026-03-04 09:05:07.123456' AND c > 0.3 AND b = 9007199254740993 AND NOT e`
		want(t, "an edit", s.count(`samples WHERE a = 'New' AND `+kept), 1)

		errUnwanted := errors.New("unwanted")
		must(t, s.transact(func(tx *sql.Tx) error {
			want(t, "error", errUnwanted, s.samples.AllIn("").Update(t.Context(), tx, "r", func(row *sample) error {
				row.A = "Unwanted"
				return errUnwanted
			}))
			return nil
		}))
		want(t, "after an error", readRow(s.database, s.samples, "r").A, "New")
	})
}

func TestOptionalFieldsCanBeLeftEmptyAndEmptied(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		const empty = `samples WHERE a = '' AND b IS NULL AND c IS NULL AND d IS NULL AND e IS NULL AND f IS NULL AND g = '' AND h_id IS NULL`
		must(t, insertRow(s.database, s.samples, sample{}))
		want(t, "added", s.count(empty), 1)
		want(t, "title", titlesOf(s.database, s.samples, ""), "Untitled")

		s.exec(`INSERT INTO samples SELECT 'r', 1, 'A', 1, 1, 1, true, '2026-03-04 09:05:00', 'x', id FROM samples`)
		must(t, editRow(s.database, s.samples, "r", func(row *sample) { *row = sample{ID: row.ID, H: row.H} }))
		want(t, "emptied", s.count(empty), 2)
	})
}

func TestTextsAreCleanedAndANewColumnIsLeftAlone(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addCategories()
		save := openEditor(s.database, s.categories, "tea")
		want(t, "before", titlesOf(s.database, s.categories, ""), "Jam|Tea")
		s.exec(`ALTER TABLE categories ADD COLUMN color text NOT NULL DEFAULT ''; UPDATE categories SET color = 'red'`)
		must(t, save(func(row *category) { row.Name = "\u200b Green \n tea\u00a0" }))
		must(t, insertRow(s.database, s.categories, category{Name: "\ufeffOil "}))
		want(t, "after", titlesOf(s.database, s.categories, ""), "Oil|Jam|Green tea")
		want(t, "rows", s.count(`categories WHERE name || color IN ('Green teared', 'Oil')`), 2)

		row := item{Name: " A  b ", Notes: "\r\n  a\r\n\r\nb \n"}
		must(t, s.items.Clean(nil, &row))
		want(t, "Clean", row, item{Name: "A b", Notes: "  a\n\nb"})
	})
}

func TestEditAcceptsTheOldProblemsOfOtherFields(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addItems()
		long := " " + strings.Repeat("x", 300)
		s.exec(`UPDATE categories SET name = ''; UPDATE items SET status = 'gone', name = '` + long + `'`)
		must(t, editRow(s.database, s.items, "r30", func(row *item) { row.Stock = 77 }))
		want(t, "stored", s.count(`items WHERE stock = 77 AND status = 'gone' AND name = $1`, long), 1)
		want(t, "title", s.items.Title(readRow(s.database, s.items, "r30")), long[1:201]+"…")
		wantRefusal(t, "a change", editRow(s.database, s.items, "r30", func(row *item) { row.Name += "y" }), "name: "+wrongLength)
	})
}

func TestEditsOfOneRowMergeUnlessTheyChangeTheSameField(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addItems()
		other, same := openEditor(s.database, s.items, "r01"), openEditor(s.database, s.items, "r01")
		must(t, editRow(s.database, s.items, "r01", func(row *item) { row.Name = "First" }))
		must(t, other(func(row *item) { row.Stock = 50 }))
		_, isRefused := errors.AsType[*actors.Rejected](same(func(row *item) { row.Name = "Second" }))
		want(t, "the same field is refused", isRefused, true)
		want(t, "stored", s.count(`items WHERE name = 'First' AND stock = 50`), 1)
	})
}

func TestReferenceIsCheckedOnlyIfItChanges(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addBills()
		sellBy := func(id, seller string) error {
			return editRow(s.database, s.bills, id, func(row *bill) { row.SellerID = seller })
		}
		must(t, sellBy("m1", "ben"))
		wantRefusal(t, "a member of another team", sellBy("m1", "cy"), "seller_id: "+noChoice)

		s.exec(`DELETE FROM members WHERE user_id = 'ben'`)
		must(t, editRow(s.database, s.bills, "m1", func(row *bill) { row.Subject = "Changed" }))
		want(t, "a seller who has left", readRow(s.database, s.bills, "m1").Seller, "Ben")
		wantRefusal(t, "in another row", sellBy("m2", "ben"), "seller_id: "+noChoice)
		wantRefusal(t, "in a new row", insertRow(s.database, s.bills, bill{SellerID: "ben"}), "seller_id: "+noChoice)
	})
}

func TestUniqueValueIsRefusedAtItsFieldWithinItsScope(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.exec(`INSERT INTO contacts VALUES
			('a', 'acme', 1, 'a@example.com', '', '', NULL), ('b', 'acme', 2, 'b@example.com', 'O''Hara', '', 2),
			('c', 'beta', 3, 'c@example.com', 'C', '', 3)`)
		for field, change := range map[string]func(*contact){
			"email":  func(row *contact) { row.Email = " B@example.com" },
			"sku":    func(row *contact) { row.SKU = "o’hara\u200b" },
			"number": func(row *contact) { row.Number = new(int64(2)) },
		} {
			wantRefusal(t, field, editRow(s.database, s.contacts, "a", change), field+": "+taken)
		}
		wantRefusal(t, "Insert", insertRow(s.database, s.contacts, contact{Email: "a@example.com"}), "email: "+taken)
		must(t, insertRow(s.database, s.contacts, contact{Email: "c@example.com", SKU: "C", Number: new(int64(3))}))
		must(t, insertRow(s.database, s.contacts, contact{Email: "d@example.com"}))
		want(t, "rows that share the empty values", s.count(`contacts WHERE sku = '' AND number IS NULL`), 2)
	})
}

func TestRefusedDeleteNamesTheRowsAndWhatUsesThem(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.insertNumbered(30, `INSERT INTO categories SELECT 'r' || nn, 'acme', n, 'No. ' || nn FROM numbers`)
		s.exec(`
			CREATE TABLE shelf_signs (front text REFERENCES categories (id) ON DELETE RESTRICT, back text REFERENCES categories);
			CREATE TABLE likes (category_id text REFERENCES categories ON DELETE CASCADE);
			INSERT INTO shelf_signs VALUES ('r30', 'r30'), ('r29', NULL);
			INSERT INTO likes SELECT id FROM categories;
			INSERT INTO items (id, team_id, created, name, price, stock, status, category_id)
			SELECT id, team_id, 1, 'Private', 1, 1, 'draft', id FROM categories WHERE created BETWEEN 11 AND 15`)
		const because = "Nothing was deleted, because "
		for ids, reason := range map[string]string{
			"r11 r20":             "“No. 11” is still used in Items.",
			"r11 r12 r13 r14 r15": "these are still used in Items: “No. 15”, “No. 14”, “No. 13” and 2 more.",
			"r11 r29 r30":         "“No. 11” is still used in Items. " + because + "these are still used in Shelf signs: “No. 30”, “No. 29”.",
		} {
			wantRefusal(t, ids, deleteRows(s.database, s.categories, strings.Fields(ids)...), because+reason)
		}
		want(t, "rows", s.count("categories")+s.count("likes"), 60)
	})
}

func TestRowIsDeletedTogetherWithTheRowThatUsesIt(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.exec(`INSERT INTO samples (id, created, a, h_id) VALUES ('a', 1, 'A', NULL), ('b', 2, 'B', 'a'), ('c', 3, 'C', NULL)`)
		wantRefusal(t, "alone", deleteRows(s.database, s.samples, "a", "c"), "Nothing was deleted, because “A” is still used in Samples.")
		must(t, deleteRows(s.database, s.samples, "a", "b"))
		want(t, "left", titlesOf(s.database, s.samples, ""), "C")

		s.addVisits()
		wantRefusal(t, "a shared row", deleteRows(s.database, s.fees, "f3"), "Nothing was deleted, because “$9.00” is still used in Visits.")
	})
}

func TestUnexpectedConstraintIsLoggedWithoutItsValue(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addCategories()
		check, index := "short_in_"+s.name, "ending_in_"+s.name
		s.exec(`ALTER TABLE categories ADD COLUMN flag integer CONSTRAINT ` + check + ` CHECK (length(name) < 12)`)
		s.exec(`UPDATE categories SET name = 'Ended ' || substr(id, 1, 3); CREATE UNIQUE INDEX ` + index + ` ON categories (substr(name, 7))`)
		for _, c := range []struct{ name, constraint, reason string }{
			{"Hushy and long", check, "the database does not allow these values."},
			{"Hushy jam", index, "such a record already exists."},
		} {
			err := editRow(s.database, s.categories, "tea", func(row *category) { row.Name = c.name })
			wantRefusal(t, c.name, err, "Nothing was changed, because "+c.reason)
			wantPart(t, "log", logged.String(), c.constraint)
		}
		want(t, "values in the log", strings.Count(logged.String(), "Hushy"), 0)
	})
}

func TestOwnStatementFillsFieldsByName(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addItems()
		type total struct {
			Status string `db:"status"`
			Price  cents  `db:"price"`
		}
		found, err := table.ReadAll[total](t.Context(), s, `SELECT sum(price) AS price, status FROM items WHERE stock < $1 GROUP BY status`, 3)
		must(t, err)
		want(t, "total", found[0], total{"draft", 300})
		_, err = table.ReadAll[total](t.Context(), s, `SELECT stock FROM items`)
		want(t, "error", fmt.Sprint(err), `read into table_test.total: no field has the tag db:"stock"`)
	})
}

func TestSelectionHasOneToAThousandRows(t *testing.T) {
	t.Parallel()
	validate := func(count int) error {
		var problems actors.Problems
		table.Selection{IDs: slices.Repeat([]string{"a"}, count)}.Validate(&problems)
		return problems.Err()
	}
	wantRefusal(t, "none", validate(0), "Select at least one row.")
	wantRefusal(t, "1,001", validate(1001), "Select at most 1,000 rows.")
	must(t, errors.Join(validate(1), validate(1000)))
}

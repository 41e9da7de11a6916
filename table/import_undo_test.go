package table_test

import (
	"context"
	"database/sql"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func undoCSV(page *webtest.Page) *webtest.Page {
	page.Form("#import form").Press("#import-undo")
	page.Wait("#import[data-state=undone]")
	return page
}

func TestUndoDeletesTheAddedRowsAndListsThoseThatWereChangedOrUsed(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addCategories()
		page := confirmCSV(uploadCSV(s.ada, acme+"/categories", numberedCSV("Name", "Name NN", 600)+"Tea"))
		s.exec(`UPDATE categories SET name = 'Renamed' WHERE name = 'Name 1'; DELETE FROM categories WHERE name = 'Name 2'`)
		must(t, insertRow(s.database, s.items, item{CategoryID: s.text(`SELECT id FROM categories WHERE name = 'Name 400'`)}))
		want(t, "another member's undo is refused", s.isRefused(s.ben, page.URL(), `{"choice": "undo"}`), true)

		want(t, "status", undoCSV(page).Text("#import-status"), "Took back 597 rows")
		want(t, "kept", cellsOf(page, "#import-kept + .card"), "3|Renamed|It was changed after the import.\n402|Name 400|It is used in Items.")
		wantPart(t, "download", s.download(s.ada, page.URL()+"/kept.csv"), "402,Name 400,It is used in Items.")
		want(t, "rows", titlesOf(s.database, s.categories, "sort=name"), "Jam|Name 400|Renamed|Tea")

		s.exec(`DELETE FROM items`)
		page.Form("#import form").Press("#import-undo")
		page.WaitText("#import-status", "Took back 598 rows")
		want(t, "kept by a second undo", cellsOf(page, "#import-kept + .card"), "3|Renamed|It was changed after the import.")
		s.exec(`UPDATE csv_imports SET expires = 1`)
		s.sweep()
		s.waitForCount("csv_import_parts", 0)
	})
}

func TestUndoKeepsARowThatHasGotLinesAlthoughTheyWouldCascade(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addCategories()
		page := confirmCSV(uploadCSV(s.ada, acme+"/bills", "Subject\nMarch\nMay"))
		id := s.text(`SELECT id FROM bills WHERE subject = 'May'`)
		must(t, updateRow(s.database, s.bills, id, func(b *bill) { b.Lines = []billLine{{CategoryID: "tea", Quantity: 1}} }))
		want(t, "kept", cellsOf(undoCSV(page), "#import-kept + .card"), "3|May|It is used in Bill lines.")
		want(t, "bills and lines", s.count("bills")+s.count("bill_lines"), 2)
	})
}

func TestUndoRestoresUpdatedRowsUnlessTheyWereChangedAgain(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.exec(`INSERT INTO contacts VALUES ('a', 'acme', 1, 'a@x', 'A', 'low', NULL), ('b', 'acme', 2, 'b@x', 'B', '', 2), ('c', 'acme', 3, 'c@x', 'C', 'low', 3)`)
		page := confirmCSV(chooseStored(uploadCSV(s.ada, contactList, "Email,Level,Number\na@x,low,0\nb@x,high,\nc@x,high,30\nn@x,low,77"), "update:email"))
		must(t, editRow(s.database, s.contacts, "c", func(c *contact) { c.SKU = "Mine" }))
		want(t, "kept", cellsOf(undoCSV(page), "#import-kept + .card"), "4|c@x|It was changed after the import.")
		want(t, "rows", s.contactRows(), "a@x/A/low/ b@x/B//2 c@x/Mine/high/30")

		s.exec(`UPDATE contacts SET number = 0 WHERE id = 'a'; UPDATE contacts SET sku = 'C' WHERE id = 'c'`)
		s.exec(`ALTER TABLE contacts ADD COLUMN phone text; ALTER TABLE contacts ADD COLUMN tier text NOT NULL DEFAULT 'basic'`)
		page.Form("#import form").Press("#import-undo")
		page.WaitText("#import-status", "Took back 4 rows")
		want(t, "rows after a second undo", s.contactRows(), "a@x/A/low/0 b@x/B//2 c@x/C/low/3")
	})
}

func TestUndoLeavesAHistoryAndRowsThatCanBeRestored(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		page := confirmCSV(uploadCSV(w.ben, acme+"/orders", "Subject,Assignee\nPump,Ben\nDoor,Dee\nPipe,Ben"))
		w.exec(`UPDATE orders SET is_urgent = TRUE WHERE subject = 'Pipe'`) // the struct lacks this column
		want(t, "kept", cellsOf(undoCSV(page), "#import-kept + .card"), "3||You cannot see it.\n4|Pipe|It was changed after the import.")
		want(t, "deleted rows", w.text(`SELECT string_agg(user_id, ' ') FROM deleted_rows WHERE title LIKE '%Pump%'`), "ben")
	})
}

func TestUndoRestoresWhatTheFunctionForWritesHasChangedInTheRow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`CREATE UNIQUE INDEX orders_unique_subject ON orders (team_id, subject)`)
		w.orders.OnWrite(func(_ context.Context, _ *sql.Tx, write table.Write[workOrder, teamID]) error {
			if write.After.Status == "on_hold" {
				write.After.AssigneeID = ""
			}
			return nil
		})
		undoCSV(confirmCSV(chooseStored(uploadCSV(w.ada, acme+"/orders", "Subject,Status\nBoiler,on_hold"), "update:subject")))
		want(t, "row", w.text(`SELECT assignee_id || status FROM orders WHERE id = 'boiler'`), "ben")
	})
}

func TestUndoNeedsItsOwnRightAndContinuesAfterAStop(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		var p *program
		s := shop.serve(t, idle, func(served *program) { p = served })
		page := s.confirmedCSV(s.ada, acme+"/categories", numberedCSV("Name", "Name NN", 2100))
		must(t, s.perform("import_rows", s.nextStep(page), 1))
		must(t, s.perform("import_rows", s.nextStep(page), 1))
		page = s.ada.Load(page.URL())
		page.Form("#import form").Press("#import-cancel")
		page.Form("#import form").Press("#import-undo")
		must(t, s.perform("import_rows", s.nextStep(page), 1))
		p.denied = "undo"
		page = s.finishImport(s.ada, page)
		wantPart(t, "page", page.Text("#import"), "The undo has stopped before its end.")
		want(t, "another undo is refused", s.isRefused(s.ada, page.URL(), `{"choice": "undo"}`), true)
		wantPart(t, "a new import", s.finishImport(s.ada, attachCSV(s.ada.Load(acme+"/categories/import"), "Name\nTea")).Text("#import"), "You cannot undo")

		p.denied = ""
		page.Form("#import form").Press("#import-undo")
		want(t, "status", s.finishImport(s.ada, page).Text("#import-status"), "Took back 2,000 rows")
		want(t, "rows", s.count("categories"), 0)
	})
}

// Each row refers to a random one of the file, so there are chains and cycles across the batches.
func TestUndoOfLinkedRowsKeepsExactlyTheChangedOnesAndThoseToWhichTheyLead(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		const count = 300
		random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
		file, referred := "A,H\n", random.Perm(count)
		for n := range count {
			if n%3 == 0 {
				referred[n] = random.IntN(count)
			}
			file += fmt.Sprintf("Row %d,Row %d\n", n, referred[n])
		}
		page := confirmCSV(uploadCSV(s.ada, acme+"/samples", file))
		changed, kept := random.IntN(count), map[string]bool{}
		s.exec(`UPDATE samples SET b = 1 WHERE a = $1`, fmt.Sprint("Row ", changed))
		for n := changed; !kept[fmt.Sprint("Row ", n)]; n = referred[n] {
			kept[fmt.Sprint("Row ", n)] = true
		}
		undoCSV(page)
		left := strings.Split(s.text(`SELECT string_agg(a, ',') FROM samples WHERE h_id IS NOT NULL`), ",")
		want(t, "rows", s.count("samples"), len(kept))
		want(t, "rows with their reference", len(left), len(kept))
		for _, name := range left {
			want(t, name+" is kept", kept[name], true)
		}
	})
}

func TestUndoInAnExistingTableSaysBeforehandThatUpdatesStay(t *testing.T) {
	withOffice(t, func(t *testing.T, o office) {
		o.exec(`INSERT INTO "Sales Region" ("Code", "Name") VALUES ('n/e', 'Northeast')`)
		s := o.shop.serve(t, func(p *program) { addList(p, "regions", o.regions) })
		page := chooseStored(uploadCSV(s.ada, acme+"/regions", "Code,Name\nn/e,Far east\nw,West"), "update:code")
		wantPart(t, "check", page.Text("#import section"), "Updates of this list cannot be taken back.")
		undoCSV(confirmCSV(page))
		want(t, "rows", o.text(`SELECT string_agg("Name", ' ') FROM "Sales Region" WHERE "Code" IN ('n/e', 'w')`), "Far east")
	})
}

func TestImportWorksAfterAMigrationAndItsUndoSeesEditsOfNewColumns(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		page := confirmCSV(uploadCSV(s.ada, contactList, "Email,Level\na@x,low\nb@x,low"))
		s.exec(`ALTER TABLE contacts ADD COLUMN is_active boolean NOT NULL DEFAULT true; UPDATE contacts SET is_active = false WHERE email = 'b@x'`)
		want(t, "kept", cellsOf(undoCSV(page), "#import-kept + .card"), "3|b@x|It was changed after the import.")
		confirmCSV(uploadCSV(s.ada, contactList, "Email,Level\nc@x,low"))
		want(t, "rows", s.count(`contacts`), 2)
	})
}

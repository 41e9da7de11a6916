package table_test

import (
	"strings"
	"testing"
)

func TestRowThatWasChangedSinceItsImportIsNotCalledEqual(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		const file = "Name,Price,Stock,Status\nAssam,1,11,draft\nBancha,2,70,draft"
		confirmCSV(uploadCSV(s.ada, itemList, file))
		s.exec(`UPDATE items SET stock = 12 WHERE name = 'Assam'`)
		page := checkCSV(s.ada, itemList, file)
		want(t, "status", page.Text("#import-status"), "Nothing to import")
		want(t, "preview", cellsOf(page, "#import-preview"), "2|Newer in the list|Assam|$1.00|12|Draft\n3|Equal|Bancha|$2.00|70|Draft")
		want(t, "warning", warningsOf(page), "1 row was imported before, and its record was changed since. That change stays.")
		want(t, "values that stay", cellsOf(page, "#import-newer + .card"), "2|Assam|Stock|12|11")
		confirmCSV(chooseStored(page, "add"))
		want(t, "rows after adding all", s.itemRows(), "new:Assam/11 new:Assam/12 new:Bancha/70 new:Bancha/70")
	})
}

func TestUndoStoresAReferenceAndAnEnumValueThatAreNoLongerOffered(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`CREATE UNIQUE INDEX orders_unique_subject ON orders (team_id, subject); UPDATE orders SET status = 'retired' WHERE id = 'boiler'`)
		page := confirmCSV(chooseStored(uploadCSV(w.ada, acme+"/orders", "Subject,Status,Assignee\nBoiler,open,Ada"), "update:subject"))
		w.exec(`DELETE FROM members WHERE user_id = 'ben'`)
		want(t, "status", undoCSV(page).Text("#import-status"), "Took back 1 row")
		want(t, "row", w.text(`SELECT assignee_id || ' ' || status FROM orders WHERE id = 'boiler'`), "ben retired")
		want(t, "history", w.count(`row_history WHERE row_id = 'boiler' AND kind = 'update'`), 2)
	})
}

func TestListOfChangesHasNoTwoEqualTexts(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addCategories()
		s.exec(`INSERT INTO categories VALUES ('other', 'beta', 4, 'Tea')`)
		long := strings.Repeat("word ", 100)
		s.exec(`CREATE UNIQUE INDEX items_name ON items (team_id, name); CREATE UNIQUE INDEX bills_subject ON bills (team_id, subject);
			UPDATE people SET name = 'Sam'; INSERT INTO bills (id, team_id, created, subject, seller_id) VALUES ('m', 'acme', 1, 'May', 'ada')`)
		s.exec(`INSERT INTO items (id, team_id, created, name, price, stock, status, notes, released) VALUES
			('a', 'acme', 1, 'A', 1, 1, 'draft', 'one two', '2027-03-24 09:05:30'), ('b', 'acme', 1, 'B', 1, 1, 'draft', $1, NULL)`, long+"old")
		page := chooseStored(uploadCSV(s.ada, itemList, "Name,Notes,Released\nA,\"one\ntwo\",2027-03-24 09:05\nB,"+long+"new,"), "update:name")
		end, shown := "…"+long[:40], "Mar 24, 2027, 09:05 "
		want(t, "values", cellsOf(page, "#import-changes + .card"),
			"2|A|Notes|one·two|one↵two\n2|A|Released|"+shown+"(2027-03-24 09:05:30)|"+shown+"(2027-03-24 09:05:00)\n3|B|Notes|"+end+"old|"+end+"new")

		confirmCSV(uploadCSV(s.ada, itemList, "Name,Price,Stock,Status,Category\nC,1,1,draft,Tea"))
		s.exec(`UPDATE items SET category_id = 'other' WHERE name = 'C'`)
		page = checkCSV(s.ada, itemList, "Name,Price,Stock,Status,Category\nC,1,1,draft,Tea")
		want(t, "references", cellsOf(page, "#import-newer + .card"), "2|C|Category|Tea|Tea (a different one)")

		page = chooseStored(uploadCSV(s.ada, acme+"/bills", "Subject,Seller\nMay,Sam (ben@example.com)"), "update:subject")
		want(t, "members", cellsOf(page, "#import-changes + .card"), "2|May|Seller|Sam|Sam (ben@example.com)")
		s.exec(`UPDATE bills SET seller_id = 'cy'; UPDATE people SET name = 'Ada' WHERE id = 'ada'`)
		page = chooseStored(uploadCSV(s.ada, acme+"/bills", "Subject,Seller\nMay,Sam"), "update:subject")
		want(t, "the name of a former member", page.Text("#import-status"), "The list already has all rows")
	})
}

func TestKeyFindsItsRowInAnyCaseOfLettersBeyondASCII(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.exec(`INSERT INTO contacts VALUES ('m', 'acme', 1, 'm@x', 'Müller GmbH', 'low', 1), ('o', 'beta', 1, 'o@x', 'Öl', 'low', 1)`)
		page := checkCSV(s.ada, contactList, "Email,SKU\na@x,MÜLLER GMBH\nb@x,öl\nc@x,ÖL")
		want(t, "twins", listedErrors(page), "2 SKU, 4 SKU")
		confirmCSV(chooseStored(uploadCSV(s.ada, contactList, "SKU,Level\nMÜLLER GMBH,high"), "update:sku"))
		want(t, "rows", s.contactRows(), "m@x/MÜLLER GMBH/high/1")
		if s.isPostgres {
			return
		}
		s.exec(`INSERT INTO contacts VALUES ('t', 'acme', 2, 't@x', 'Müller GmbH', 'low', 2)`)
		confirmCSV(chooseStored(uploadCSV(s.ada, contactList, "SKU,Number\nMÜLLER GMBH,10\nMüller GmbH,20"), "update:sku"))
		want(t, "stored twins", s.contactRows(), "m@x/MÜLLER GMBH/high/10 t@x/Müller GmbH/low/20")
	})
}

func TestAddressOfAMemberIsALabel(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		page := confirmCSV(uploadCSV(s.ada, acme+"/bills", "Subject,Seller\nA,Ben@Example.com\nB,Ada (ada@example.com)\nC,cy@example.com"))
		want(t, "the address of a stranger", listedErrors(page), "4 Seller")
		want(t, "bills", s.count(`bills WHERE subject || seller_id IN ('Aben', 'Bada')`), 2)
	})
}

func TestNumberOfASpreadsheetsDateIsExplained(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		page := checkCSV(s.ada, acme+"/samples", "A;F\nx;46470\ny;46470,378472\nz;2027")
		want(t, "errors", listedErrors(page), "2 F, 3 F, 4 F")
		const message = "This is how a spreadsheet counts days, and probably means 24 March 2027. Format the column as a date, and save the file again."
		for i, cell := range page.Find("td.message") {
			want(t, cell.Text(), cell.Text() == message, i < 2)
		}
	})
}

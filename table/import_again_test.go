package table_test

import (
	"context"
	"database/sql"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const contactList = acme + "/contacts"

// chooseStored says on a live page what happens to the rows that the list has, and waits for the next check.
func chooseStored(page *webtest.Page, answer string) *webtest.Page {
	page.Wait("#import[data-state=checked], #import[data-state=asking]")
	step := page.Form("#import form").Values().Get("step")
	page.Form("#import form").Fill("stored", answer).Press("#import button[hidden]")
	page.Wait(`#import[data-state=checked] [name=step]:not([value="` + step + `"])`)
	return page
}

func (s site) contactRows() string {
	const all = `SELECT string_agg(line, ' ') FROM (
		SELECT email || '/' || sku || '/' || level || '/' || coalesce(CAST(number AS text), '') AS line FROM contacts WHERE team_id = 'acme' ORDER BY 1) AS lines`
	return s.text(`SELECT coalesce((` + all + `), '')`)
}

func TestCorrectedFileAddsOnlyTheRowsThatTheListLacks(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addCategories()
		s.exec(`INSERT INTO items (id, team_id, created, name, price, stock, status) VALUES ('theirs', 'beta', 1, 'Twin', 100, 1, 'draft')`)
		file := numberedCSV("Name,Price,Stock,Status,Released,Category\nTwin,1,1,draft,,", "Item NN,1.5,3,Draft,2027-03-04 09:05,tea", 300)
		confirmCSV(uploadCSV(s.ada, acme+"/items", file+"Twin,one,1,draft,,\nEnd,1,1,draft,2027-03-04 09:05,Jam"))

		page := checkCSV(s.ben, acme+"/items", file+"Twin,1.00,1,draft,,\nEnd,1,1,draft,2027-03-04 09:05,Jam")
		want(t, "counts", page.Text("#import-counts"), "New: 1. Changed: 0. Equal: 302. With errors: 0.")
		wantPart(t, "result", confirmCSV(page).Text("#import"), "Skipped because the list had them: 302 rows.")
		want(t, "rows", s.count(`items WHERE team_id = 'acme'`), 303)
		want(t, "twins", s.count(`items WHERE team_id = 'acme' AND name = 'Twin'`), 2)

		page = checkCSV(s.ada, acme+"/items", s.download(s.ada, acme+"/items.csv"))
		want(t, "an export", page.Text("#import-status"), "The list already has all rows")
		want(t, "with the equal rows", confirmCSV(chooseStored(page, "add")).Text("#import-status"), "Imported 303 rows")
	})
}

func TestConfirmationChecksAgainIfOtherRowsAreEqualByThen(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		first, second := checkCSV(s.ada, acme+"/categories", "Name\nTea\nJam"), checkCSV(s.ben, acme+"/categories", "Name\nTea\nJam\nOil")
		confirmCSV(first)
		second.Form("#import form").Press("#import-confirm")
		second.WaitText("#import:has(.warning) #import-status", "Ready to import 1 row")

		undoCSV(first)
		second.Form("#import form").Press("#import-confirm")
		second.WaitText("#import:has(.warning) #import-status", "Ready to import 3 rows")
		want(t, "rows before the third confirmation", s.count("categories"), 0)
		want(t, "status", confirmCSV(second).Text("#import-status"), "Imported 3 rows")
	})
}

func TestTwoImportsDoNotStoreInOneListAtOnce(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		second := s.finishImport(s.ben, attachCSV(s.ben.Load(acme+"/categories/import"), "Name\nTea"))
		s.confirmedCSV(s.ada, acme+"/categories", "Name\nJam\nTea")
		second.Form("#import form").Press("#import-confirm")
		wantPart(t, "alert", second.Form("#import form").Alert(), "Another import is storing rows in this list")
	}, idle)
}

func TestRowsOfARecentImportAreEqualAlthoughTheyWereStoredDifferently(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.items.OnWrite(func(_ context.Context, _ *sql.Tx, write table.Write[item, teamID]) error {
			write.After.Notes += " (imported)"
			return nil
		})
		for _, c := range []struct{ reason, list, file string }{
			{"a function has altered them", "items", "Name,Price,Stock,Status,Notes\nA,1,2,draft,a\nB,3,4,draft,b\nC,5,9,WRONG,c"},
			{"their user does not see them", "orders", "Subject,Status\nPump,open\nDoor,open\nPipe,WRONG"},
		} {
			confirmCSV(uploadCSV(w.ben, acme+"/"+c.list, c.file))
			right := map[string]string{"items": "draft", "orders": "open"}[c.list]
			page := checkCSV(w.ben, acme+"/"+c.list, strings.Replace(c.file, "WRONG", right, 1))
			want(t, c.reason, page.Text("#import-counts"), "New: 1. Changed: 0. Equal: 2. With errors: 0.")
		}
		w.ben.Header.Set("User", "dee")
		want(t, "for another technician", checkCSV(w.ben, acme+"/orders", "Subject,Status\nPump,open").Text("#import-status"), "Ready to import 1 row")
	})
}

func TestCorrectedFileGivesRowsTheReferencesThatTheFirstImportHadToLeaveOut(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		const file = "A,G,H\nBoss,WRONG,\nAnn,x,Boss\nBo,y,Boss\nCy,y,Ann\nDi,x,Boss"
		confirmCSV(uploadCSV(s.ada, acme+"/samples", file))
		s.exec(`UPDATE samples SET g = 'y' WHERE a = 'Ann'; UPDATE samples SET h_id = (SELECT id FROM samples WHERE a = 'Cy') WHERE a = 'Di'`)
		page := checkCSV(s.ada, acme+"/samples", strings.Replace(file, "WRONG", "x", 1))
		want(t, "changes", cellsOf(page, "#import-changes + .card"), "3|Ann|H||Boss\n4|Bo|H||Boss")
		confirmCSV(page)
		const all = `SELECT string_agg(line, ' ') FROM (
			SELECT s.a || s.g || coalesce(h.a, '') AS line FROM samples s LEFT JOIN samples h ON h.id = s.h_id ORDER BY 1) AS lines`
		want(t, "rows", s.text(all), "AnnyBoss Bossx BoyBoss CyyAnn DixCy")

		page = checkCSV(s.ada, acme+"/samples", strings.Replace(file, "WRONG", "x", 1))
		wantPart(t, "the corrected file again", page.Text("#import-counts"), "New: 0. Changed: 0.")
	})
}

func TestRowOfAnExistingTableIsNotEqualForHavingTheKeyOfAnImportedOne(t *testing.T) {
	withOffice(t, func(t *testing.T, o office) {
		ada := o.serve(t).ada
		undoCSV(confirmCSV(uploadCSV(ada, acme+"/clerks", "First name,Last name\nAnn,Lee")))
		confirmCSV(uploadCSV(ada, acme+"/clerks", "First name,Last name\nBo,Li"))
		want(t, "status", checkCSV(ada, acme+"/clerks", "First name,Last name\nAnn,Lee").Text("#import-status"), "Ready to import 1 row")
	})
}

func TestSkippedRowsAreNotReadAsAnExport(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		page := uploadCSV(s.ada, acme+"/items", "Name,Price,Stock,Status,Notes,Released,Category\nB,1.200,3,drft,,,")
		page.Form("#import form").Fill("columns.1.numbers", ",").Press("#import-check")
		page.Wait("#import[data-state=checked]")
		page = uploadCSV(s.ada, acme+"/items", s.download(s.ada, page.URL()+"/skipped.csv"))
		want(t, "question", page.Text("legend"), "What does 1.200 mean in “Price”?")
	})
}

func TestSkippedRowsAreDownloadedInTheColumnsOfTheirFile(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		page := checkCSV(s.ada, contactList, "Remark;Number;Email\n=1+1;-1,5;a@example.com\nok;7;b@example.com\n\"two\nlines\";9;none\nlate;11;c@example.com")
		must(t, insertRow(s.database, s.contacts, contact{Email: "c@example.com"}))
		confirmCSV(page)
		s.waitForCount("csv_import_pieces", 0)
		skipped := s.download(s.ada, page.URL()+"/skipped.csv")
		want(t, "download", skipped, bom+"Remark;Number;Email\r\n'=1+1;\"-1,5\";a@example.com\r\n\"two\nlines\";9;none\r\nlate;11;c@example.com\r\n")
		want(t, "another member's download", s.status(s.ben, page.URL()+"/skipped.csv"), http.StatusNotFound)

		confirmCSV(uploadCSV(s.ada, contactList, strings.NewReplacer("-1,5", "-1", "none", "d@example.com", "c@", "e@").Replace(skipped)))
		want(t, "rows", s.contactRows(), "a@example.com///-1 b@example.com///7 c@example.com/// d@example.com///9 e@example.com///11")
	})
}

func TestUpdateChangesOnlyTheColumnsOfTheFileAsTheCheckHasShown(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.exec(`INSERT INTO contacts VALUES ('a', 'acme', 1, 'a@x', 'A', 'low', 1), ('b', 'acme', 2, 'b@x', 'B', 'low', 2), ('c', 'acme', 3, 'c@x', 'C', 'low', 3),
			('d', 'acme', 4, 'd@x', 'D', 'low', 4), ('e', 'acme', 5, 'e@x', 'E', 'low', 5), ('n', 'beta', 6, 'n@x', 'N', 'low', 6)`)
		page := uploadCSV(s.ada, contactList, "SKU,Level,Number\na,high,\nB,low,2\nC,high,30\nD,high,2\nE,high,50\nN,low,70\nB,high,90")
		wantPart(t, "a required column", page.Text("#import section"), "Choose the column for “Email”")
		chooseStored(page, "update:sku")
		want(t, "counts", page.Text("#import-counts"), "New: 0. Changed: 3. Equal: 1. With errors: 3.")
		want(t, "errors", listedErrors(page), "5 Number, 7 Email, 8 SKU")
		want(t, "changes", cellsOf(page, "#import-changes + .card"),
			"2|a@x|Sku|A|a\n2|a@x|Level|Low|High\n2|a@x|Number|1|\n4|c@x|Level|Low|High\n4|c@x|Number|3|30\n6|e@x|Level|Low|High\n6|e@x|Number|5|50")
		wantPart(t, "download", s.download(s.ada, page.URL()+"/changes.csv"), "\r\n4,c@x,Level,Low,High\r\n")
		wantPart(t, "undo", page.Text("#import section"), "takes the updates back")

		must(t, editRow(s.database, s.contacts, "c", func(c *contact) { c.Email = "cy@x" }))
		must(t, editRow(s.database, s.contacts, "b", func(c *contact) { c.Level = "medium" }))
		must(t, deleteRows(s.database, s.contacts, "e"))
		want(t, "errors after the import", listedErrors(confirmCSV(page)), "3 SKU, 4 SKU, 5 Number, 6 SKU, 7 Email, 8 SKU")
		wantPart(t, "result", page.Text("#import"), "Added: 0. Updated: 1.")
		wantPart(t, "late errors", s.download(s.ada, page.URL()+"/errors.csv"), "\r\n4,SKU,C,Someone has changed or deleted this record since the check.\r\n")
		want(t, "rows", s.contactRows(), "a@x/a/high/ b@x/B/medium/2 cy@x/C/low/3 d@x/D/low/4")
		want(t, "the other team's row", s.count(`contacts WHERE id = 'n' AND number = 6`), 1)
	})
}

func TestUpdateReachesOnlyVisibleRowsAndPassesTheFunctionForWrites(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`CREATE UNIQUE INDEX orders_unique_subject ON orders (team_id, subject)`)
		w.orders.OnWrite(func(_ context.Context, _ *sql.Tx, write table.Write[workOrder, teamID]) error {
			if write.After.Price > 1000 {
				return actors.RejectField("price", "high", "That is too much.")
			}
			return nil
		})
		page := checkCSV(w.ben, acme+"/orders", "Subject,Price\nRoof,7\nBoiler,5")
		wantPart(t, "hint", page.Text(".warning"), "To change those records, choose an update below.")
		chooseStored(page, "update:subject")
		want(t, "errors", listedErrors(page), "2 Subject")
		want(t, "changes", cellsOf(page, "#import-changes + .card"), "3|Boiler|Price|$0.00|$5.00")
		confirmCSV(page)
		want(t, "history", w.count(`row_history WHERE row_id = 'boiler' AND kind = 'update' AND user_id = 'ben'`), 1)
		want(t, "lines", w.count(`order_parts`), 2)

		page = confirmCSV(chooseStored(uploadCSV(w.ada, acme+"/orders", "Subject,Price\nRoof,7\nBoiler,50"), "update:subject"))
		want(t, "refusal", page.Text("td.message"), "That is too much.")
		want(t, "prices", w.count(`orders WHERE id = 'roof' AND price = 700 OR id = 'boiler' AND price = 500`), 2)
	})
}

func TestUpdateOfAnExportLeavesAReferenceWhoseLabelSeveralRowsHave(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.exec(`CREATE UNIQUE INDEX items_name ON items (team_id, name); INSERT INTO categories VALUES ('t1', 'acme', 1, 'Tea'), ('t2', 'acme', 2, 'Tea');
			INSERT INTO items (id, team_id, created, name, price, stock, status, category_id) VALUES ('a', 'acme', 1, 'Sencha', 100, 1, 'draft', 't2')`)
		file := strings.Replace(s.download(s.ada, acme+"/items.csv"), "1.00", "2.00", 1) + "Matcha,7,9,draft,,,Tea,"
		page := confirmCSV(chooseStored(uploadCSV(s.ada, acme+"/items", file), "update:name"))
		want(t, "errors", listedErrors(page), "3 Category")
		want(t, "rows", s.count(`items WHERE price = 200 AND category_id = 't2'`), 1)
		wantPart(t, "earlier values", s.download(s.ada, page.URL()+"/changes.csv"), "2,Sencha,Price,'$1.00,'$2.00")
	})
}

func TestReferenceToARowOfTheFileDoesNotOverwriteALaterChange(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.exec(`CREATE UNIQUE INDEX samples_a ON samples (a); INSERT INTO samples (id, created, a) VALUES ('ann', 1, 'Ann'), ('bo', 2, 'Bo')`)
		page, _ := s.answer(attachCSV(s.ada.Load(acme+"/samples/import"), "A,H\nBoss,\nAnn,Boss\nBo,Boss"), []string{"stored=update:a"})
		page.Form("#import form").Press("#import-confirm")
		must(t, s.perform("import_rows", s.nextStep(page), 1))
		must(t, editRow(s.database, s.samples, "ann", func(row *sample) { row.HID = "bo" }))
		page = s.finishImport(s.ada, page)
		want(t, "errors", listedErrors(page), "3 H")
		want(t, "references", s.count(`samples WHERE h_id = 'bo' OR id = 'bo' AND h_id IS NOT NULL`), 2)

		page.Form("#import form").Press("#import-undo")
		s.runImport(page)
		want(t, "after the undo", s.text(`SELECT string_agg(a, ' ') FROM samples WHERE h_id IS NULL`), "Bo")
	}, idle)
}

func TestUpdateNeedsItsOwnRight(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		var p *program
		s := shop.serve(t, idle, func(served *program) { p = served })
		must(t, insertRow(s.database, s.contacts, contact{Email: "a@x"}))
		page, _ := s.answer(attachCSV(s.ada.Load(contactList+"/import"), "Email,Level\na@x,high"), []string{"stored=update:email"})
		page.Form("#import form").Press("#import-confirm")
		p.denied = "update"
		s.runImport(page)
		want(t, "state", s.stateOf(page), "stopped")

		page = s.finishImport(s.ada, attachCSV(s.ada.Load(contactList+"/import"), "Email,Level\na@x,high"))
		want(t, "answers", len(page.Find("[name=stored]")), 2)
		want(t, "rows", s.contactRows(), "a@x///")
	})
}

package table_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const itemList = acme + "/items"

// lastCell matches the mark of a line of an export, with the separator before it.
var lastCell = regexp.MustCompile(`[,;]row_[a-z2-7]+\r\n`)

// withoutMarks removes the last column of an export.
func withoutMarks(export string) string {
	head, lines, _ := strings.Cut(export, "\r\n")
	return head[:strings.LastIndexAny(head, ",;")] + "\r\n" + lastCell.ReplaceAllString(lines, "\r\n")
}

// withTeas runs a test with three items, and gives it their export.
func withTeas(t *testing.T, test func(t *testing.T, s site, export string), options ...func(*program)) {
	withSite(t, func(t *testing.T, s site) {
		s.addCategories()
		s.exec(`INSERT INTO items (id, team_id, created, name, price, stock, status, released, category_id) VALUES
			('a', 'acme', 3, 'Assam', 100, 11, 'draft', '2027-03-24 09:05:00', 'tea'), ('b', 'acme', 2, 'Bancha', 250, 70, 'draft', NULL, 'tea'),
			('c', 'acme', 1, 'Ceylon', 900, 40, 'active', NULL, NULL)`)
		test(t, s, s.download(s.ada, itemList+".csv"))
	}, options...)
}

func (s site) itemRows() string {
	return s.text(`SELECT string_agg(line, ' ') FROM (
		SELECT CASE WHEN length(id) = 1 THEN id ELSE 'new' END || ':' || name || '/' || CAST(stock AS text) AS line
		FROM items WHERE team_id = 'acme' ORDER BY name, 1) AS lines`)
}

func edited(file string, oldAndNew ...string) string {
	return strings.NewReplacer(oldAndNew...).Replace(file)
}

func lineWith(file, text string) string {
	lines := slices.Collect(strings.Lines(file))
	return lines[slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, text) })]
}

func warningsOf(page *webtest.Page) string {
	return joined(page.Find(".warning"), func(e webtest.Element) string { return e.Text() })
}

func TestEditedExportUpdatesItsRowsOnceAndCanBeUndone(t *testing.T) {
	withTeas(t, func(t *testing.T, s site, export string) {
		file := edited(export, "Assam", "Assam Gold") + "Darjeeling,3.00,5,draft,,,Tea,\r\n"
		page := checkCSV(s.ada, itemList, file)
		want(t, "counts", page.Text("#import-counts"), "New: 1. Changed: 1. Equal: 2. With errors: 0.")
		want(t, "changes", cellsOf(page, "#import-changes + .card"), "2|Assam|Name|Assam|Assam Gold")
		want(t, "warnings", warningsOf(page), "")
		confirmCSV(page)
		want(t, "rows", s.itemRows(), "a:Assam Gold/11 b:Bancha/70 c:Ceylon/40 new:Darjeeling/5")

		again := checkCSV(s.ada, itemList, file)
		want(t, "the same file again", again.Text("#import-status")+warningsOf(again), "The list already has all rows")
		undoCSV(page)
		want(t, "rows after the undo", s.itemRows(), "a:Assam/11 b:Bancha/70 c:Ceylon/40")
		confirmCSV(uploadCSV(s.ben, itemList, file))
		want(t, "rows after another member's import", s.itemRows(), "a:Assam Gold/11 b:Bancha/70 c:Ceylon/40 new:Darjeeling/5")
	})
}

func TestMarksSurviveASpreadsheetAndARestart(t *testing.T) {
	withTeas(t, func(t *testing.T, s site, export string) {
		mark := func(name string) string { return strings.TrimSpace(lastCell.FindString(lineWith(export, name))[1:]) }
		sorted := "Row mark;Name;Price;Released\r\n" + mark("Ceylon") + ";Ceylon;9;\r\n" + strings.ToUpper(mark("Bancha")) + ";Grüner Tee;2,5;\r\n" +
			mark("Assam") + ";Assam;1;24.03.2027 09:05\r\n"
		saved, err := charmap.Windows1252.NewEncoder().String(sorted)
		must(t, err)

		s = defineShop(s.database, nil).serve(t, idle)
		page, _ := s.answer(attachCSV(s.ada.Load(itemList+"/import"), saved), []string{"encoding=Windows-1252"})
		want(t, "changes", cellsOf(page, "#import-changes + .card")+warningsOf(page), "3|Bancha|Name|Bancha|Grüner Tee")
	}, idle)
}

func TestExportDoesNotRevertWhatAColleagueHasChangedSince(t *testing.T) {
	withTeas(t, func(t *testing.T, s site, export string) {
		s.exec(`UPDATE items SET stock = stock + 1; UPDATE items SET category_id = 'jam' WHERE id = 'b'`)
		page := checkCSV(s.ada, itemList, export)
		want(t, "status without an edit", page.Text("#import-status"), "Nothing to import")

		page = checkCSV(s.ada, itemList, edited(export, "Assam", "Assam Gold", ",40,", ",45,"))
		want(t, "counts", page.Text("#import-counts"), "New: 0. Changed: 1. Equal: 0. With errors: 1. Newer in the list: 1.")
		wantPart(t, "warning", warningsOf(page), "3 records were changed since the export. 1 row would replace such a change, and will be skipped.")
		want(t, "values that stay", cellsOf(page, "#import-newer + .card"),
			"2|Assam|Stock|12|11\n3|Bancha|Stock|71|70\n3|Bancha|Category|Jam|Tea\n4|Ceylon|Stock|41|45")
		wantPart(t, "download", s.download(s.ada, page.URL()+"/newer.csv"), "\r\n3,Bancha,Category,Jam,Tea\r\n")
		wantPart(t, "preview", cellsOf(page, "#import-preview"), "3|Newer in the list|Bancha|$2.50|71|Draft|||Jam")
		want(t, "errors", listedErrors(page), "4 Stock")
		wantPart(t, "result", confirmCSV(page).Text("#import"), "Skipped because the list has newer values: 1 row.")
		want(t, "rows", s.itemRows(), "a:Assam Gold/12 b:Bancha/71 c:Ceylon/41")

		page = chooseStored(uploadCSV(s.ada, itemList, s.download(s.ada, page.URL()+"/skipped.csv")), "replace")
		want(t, "warning after the choice", warningsOf(page), "1 record was changed since the export. 1 row replaces such a change.")
		confirmCSV(page)
		want(t, "rows after it", s.itemRows(), "a:Assam Gold/12 b:Bancha/71 c:Ceylon/45")
	})
}

func TestUneditedCellPassesAlthoughItCouldNotBeEntered(t *testing.T) {
	withTeas(t, func(t *testing.T, s site, _ string) {
		s.exec(`UPDATE items SET status = 'retired' WHERE id = 'a'; INSERT INTO bills (id, team_id, created, subject, seller_id) VALUES ('m', 'acme', 1, 'May', 'cy')`)
		file := edited(s.download(s.ada, itemList+".csv"), "Assam", "Assam Gold")
		s.exec(`UPDATE categories SET name = 'Teas' WHERE id = 'tea'; UPDATE categories SET name = 'Tea' WHERE id = 'jam'`)
		confirmCSV(uploadCSV(s.ada, itemList, file))
		want(t, "item", s.text(`SELECT name || ' ' || status || ' ' || category_id FROM items WHERE id = 'a'`), "Assam Gold retired tea")

		s.exec(`UPDATE people SET name = 'Cy' WHERE id = 'ben'`)
		confirmCSV(uploadCSV(s.ada, acme+"/bills", edited(s.download(s.ada, acme+"/bills.csv"), "May", "June")))
		want(t, "bill of a former member", s.text(`SELECT string_agg(subject || ' ' || seller_id, ',') FROM bills`), "June cy")
	})
}

func TestExportKeepsADisabledOrFormerUserAndSoDoesItsUndo(t *testing.T) {
	withChores(t, func(t *testing.T, w *workshop, _ *table.Table[chore, teamID]) {
		rows := func() string { return joined([]string{"Wash", "Cook"}, w.choreWith) }
		export := w.download(w.ada, choreList+".csv")
		page := confirmCSV(uploadCSV(w.ada, choreList, edited(export, "Wash,,", "Wash,soon,", "Cook,,Dee,Ben", "Cook,,Ada,Ada")))
		want(t, "rows", rows(), "soon/ben/dee|/ada/ada")
		undoCSV(page)
		want(t, "rows after the undo", rows(), "/ben/dee|/dee/ben")
		page = checkCSV(w.ada, choreList, edited(export, "Cook,,Dee", "Cook,,ben@example.com"))
		want(t, "a disabled user as a new value", listedErrors(page), "2 Doer")
	})
}

func TestMarkOfNoVisibleRowGivesANewRowAndNothingSaysWhy(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		const orders = acme + "/orders"
		checked := func(mark string) string {
			page := checkCSV(w.ben, orders, "Subject,Row mark\nPump"+mark)
			defer page.Form("#import form").Press("#import-cancel")
			return page.Text("#import section") + cellsOf(page, "#import-preview")
		}
		markOf := func(user *webtest.Visitor, list, name string) string {
			return lastCell.FindString(lineWith(w.download(user, list+".csv"), name))
		}
		w.exec(`INSERT INTO orders (id, team_id, created, subject) VALUES ('gone', 'acme', 9, 'Gone'), ('theirs', 'beta', 9, 'Theirs');
			INSERT INTO categories VALUES ('boiler', 'acme', 1, 'Same id')`)
		marks := map[string]string{
			"hidden": markOf(w.ada, orders, "Roof"), "deleted": markOf(w.ada, orders, "Gone"),
			"of another team": markOf(w.cy, beta+"/orders", "Theirs"), "of another table": markOf(w.ada, acme+"/categories", "Same id"),
		}
		w.exec(`DELETE FROM orders WHERE id = 'gone'`)
		wanted := checked(marks["deleted"])
		wantPart(t, "result", wanted, "2|New row|Pump")
		for kind, mark := range marks {
			want(t, kind, checked(mark), wanted)
		}
		wantPart(t, "his own row", checked(markOf(w.ben, orders, "Boiler")), "2|Changed|Pump")
	})
}

func TestMarkNamesARowOfAnExistingTableOnlyInItsApplication(t *testing.T) {
	withOffice(t, func(t *testing.T, o office) {
		const clerks, names = acme + "/clerks", `SELECT string_agg("FirstName", ' ') FROM "Clerk" WHERE "LastName" = 'Lee'`
		s, other := o.serve(t), createOffice(createShop(openSQLite(t))).serve(t)
		for _, site := range []site{s, other} {
			confirmCSV(uploadCSV(site.ada, clerks, "First name,Last name\nAnn,Lee"))
		}
		file := edited(s.download(s.ada, clerks+".csv?q=Lee"), "Ann", "Anna")
		want(t, "in another application", checkCSV(other.ada, clerks, file).Text("#import tr[data-action] .result"), "New row")
		confirmCSV(uploadCSV(s.ada, clerks, file))
		want(t, "in its own", o.text(names), "Anna")

		file = edited(s.download(s.ada, clerks+".csv?q=Lee"), "Lee", "Li")
		o.exec(`UPDATE "Clerk" SET "FirstName" = 'Bo' WHERE "LastName" = 'Lee'`)
		want(t, "a key that another record may have got", listedErrors(checkCSV(s.ada, clerks, file)), "2 Last name")
	})
}

func TestMarkOnTwoLinesIsAQuestion(t *testing.T) {
	withTeas(t, func(t *testing.T, s site, export string) {
		original := lineWith(export, "Bancha")
		file := edited(export, original, edited(original, "Bancha", "Matcha")+original)
		for answer, results := range map[string]string{
			"add": "Equal|New row|Equal|Equal", "first": "Equal|Changed|New row|Equal", "leave": "Equal|Has errors|Has errors|Equal",
		} {
			page := attachCSV(s.ada.Load(itemList+"/import"), file)
			want(t, "status", page.Text("#import-status"), "Your answer is needed")
			wantPart(t, "lines", page.Text(".lines"), "3 Matcha · 2.50 · 70 · draft · Tea")
			page, _ = s.answer(page, []string{"copies=" + answer})
			want(t, answer, joined(page.Find("td.result"), func(e webtest.Element) string { return e.Text() }), results)
		}
	}, idle)
}

func TestSkippedCopyStaysANewRecordWhenItIsCorrected(t *testing.T) {
	withTeas(t, func(t *testing.T, s site, export string) {
		file := export + edited(lineWith(export, "Bancha"), "Bancha", "Matcha", "draft", "drat")
		page, _ := s.answer(attachCSV(s.ada.Load(itemList+"/import"), file), []string{"copies=add"})
		corrected := edited(s.download(s.ada, page.URL()+"/skipped.csv"), "drat", "draft")
		page = s.finishImport(s.ada, attachCSV(s.ada.Load(itemList+"/import"), corrected))
		want(t, "result", page.Text("td.result"), "New row")
	}, idle)
}

func TestSecondImportAddsNoTwinOfARowThatTheFirstHasHandedOver(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		const orders = acme + "/orders"
		file := edited(w.download(w.ben, orders+".csv"), ",Ben,", ",Dee,")
		confirmCSV(uploadCSV(w.ben, orders, file))
		want(t, "status", checkCSV(w.ben, orders, file).Text("#import-status"), "The list already has all rows")
	})
}

func TestLineWhoseUpdateWasUndoneIsNewWithoutItsMark(t *testing.T) {
	withTeas(t, func(t *testing.T, s site, export string) {
		file := edited(export, "Bancha", "Matcha")
		undoCSV(confirmCSV(uploadCSV(s.ada, itemList, file)))
		want(t, "counts", checkCSV(s.ada, itemList, withoutMarks(file)).Text("#import-counts"), "New: 1. Changed: 0. Equal: 2. With errors: 0.")
	})
}

func TestAlteredMarkIsAnErrorAndALineWithoutOneIsNew(t *testing.T) {
	withTeas(t, func(t *testing.T, s site, export string) {
		line := lineWith(export, "Bancha")
		page := checkCSV(s.ada, itemList, edited(export, line, line[:len(line)-9]+"\r\n")+"Assam,1.00,11,draft,,2027-03-24 09:05,Tea,")
		want(t, "counts", page.Text("#import-counts"), "New: 1. Changed: 0. Equal: 2. With errors: 1.")
		wantPart(t, "error", page.Text("td.message"), "The mark of this row was altered.")
		want(t, "status", confirmCSV(page).Text("#import-status"), "Imported 1 row")

		page = checkCSV(s.ada, itemList, "Name,Row mark\nX,new\nY,later\nZ,ask\nSencha"+lastCell.FindString(line))
		want(t, "counts with notes in place of marks", page.Text("#import-counts"), "New: 0. Changed: 1. Equal: 0. With errors: 3.")
	})
}

func TestEditedExportAddsNoTwinWithoutTheRightToUpdate(t *testing.T) {
	withTeas(t, func(t *testing.T, s site, export string) {
		page := checkCSV(s.ada, itemList, edited(export, "Assam", "Assam Gold"))
		want(t, "counts", page.Text("#import-counts"), "New: 0. Changed: 0. Equal: 2. With errors: 1.")
		want(t, "error", page.Text("td.message"), "This row belongs to a stored record, and you cannot change records with an import.")
	}, func(p *program) { p.denied = "update" })
}

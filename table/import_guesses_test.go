package table_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// cellsOf returns the rows of a table on a page, with | between their cells.
func cellsOf(page *webtest.Page, table string) string {
	var lines []string
	for n := range page.Find(table + " tbody tr") {
		var cells []string
		for _, cell := range page.Find(fmt.Sprintf("%s tbody tr:nth-child(%d) > *", table, n+1)) {
			cells = append(cells, cell.Text())
		}
		lines = append(lines, strings.Join(cells, "|"))
	}
	return strings.Join(lines, "\n")
}

// wantQuestion checks that a file is imported only with answers, and then gives the rows of an export without its empty cells at the end.
func (s site) wantQuestion(content, rows string, answers ...string) {
	s.t.Helper()
	wantPart(s.t, fmt.Sprintf("%.60q without an answer", content), s.importedSamples(content), "Your answer is needed")
	s.wantSamples(content, rows, answers...)
}

func (s site) wantSamples(content, rows string, answers ...string) {
	s.t.Helper()
	var got []string
	for line := range strings.Lines(strings.TrimPrefix(s.importedSamples(content, answers...), bom+"A,B,C,D,E,F,G,H\r\n")) {
		got = append(got, strings.TrimRight(line, ",\r\n"))
	}
	want(s.t, fmt.Sprintf("%.60q with %v", content, answers), strings.Join(got, "\n"), rows)
}

// withSamples is for tests of how a file is read, which does not depend on the database.
func withSamples(t *testing.T) site {
	t.Parallel()
	return createShop(openSQLite(t)).serve(t, idle)
}

func TestPreviewHasTheFirstAndTheLastRowsAsTheyWillBeStored(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addCategories()
		file := "Stock list\n" + numberedCSV("Name;Price;Stock;Status;Released;Category", " Item  NN;1.234,5;10;ACTIVE;24.3.2027 9:05;Tea", 300) +
			"Last;much;10;draft;;\nErgebnis;;3010;;;\n"
		page := uploadCSV(s.ada, acme+"/items", file)
		page.Form("#import form").Fill("last", "303").Press("#import-check")
		page.Wait("#import[data-state=checked]")
		item := func(n int) string {
			return fmt.Sprintf("%d|New row|Item %d|$1234.50|10|Active|Mar 24, 2027, 09:05|Tea\n", n+3, n)
		}
		want(t, "preview", cellsOf(page, "#import-preview"),
			item(0)+item(1)+item(2)+item(3)+item(4)+"|⋮\n"+item(298)+item(299)+"303|Has errors|Last|much|10|Draft||\n304|Left out: Ergebnis · 3010")
		values := page.Form("#import form").Values()
		want(t, "guesses", fmt.Sprint(values["encoding"], values["separator"], values["head"], values["last"]), "[UTF-8] [semicolon] [2] [303]")
		wantPart(t, "notation", page.Text("#import-columns"), "A comma begins the decimals")
		wantPart(t, "omissions", page.Text("#import section"), "The rows below line 303 are left out.")

		page.Form("#import form").Fill("last", "1").Press("#import-again")
		page.Wait("#import[data-state=asking]")
		wantPart(t, "no rows", page.Text("#import section"), "no rows up to line 1")
		page.Form("#import form").Fill("last", "4").Press("#import-check")
		want(t, "status", confirmCSV(page).Text("#import-status"), "Imported 2 rows")
	})
}

func TestTotalsAreFoundBySumsAndShapeInAnyLanguage(t *testing.T) {
	s := withSamples(t)
	const records, stored = "A,Town,D\nTea,Rome,10\nJam,Bern,20\nOil,Oslo,5\n", "Tea,,,10.00\nJam,,,20.00\nOil,,,5.00"
	for _, footer := range []string{
		"Total (3),,35", "Ergebnis,alle,35", "合計,,35.00", "Closing balance,,1234", `Итого,-,"$35,00"`, "Made by Shop", "\nPrinted,today,7",
		"Total,all,35\nAverage,all,11.67", "Net,,35\nTax,,7\nGross,,42",
	} {
		s.wantQuestion(records+footer, stored, "last=4")
	}
	s.wantQuestion("A,D\nTea,4\nTotal,4", "Tea,,,4.00", "last=2")
	s.wantQuestion("A,B\nTea,1\nMilk,2\nJam,3", "Tea,1\nMilk,2\nJam,3", "last=4")
	s.wantQuestion("A,Town,D\nTea,,10\nJam,Bern,20\nOil,Oslo,5\nClosing balance,,1234", stored, "last=4")
	s.wantQuestion("A,D\nTea,3.33\nJam,3.33\nOil,3.33\nAll,10.00", "Tea,,,3.33\nJam,,,3.33\nOil,,,3.33", "last=4")
	s.wantQuestion(records+"\n"+numberedCSV("Name,Town,Sum", "Other,Rome,NN", 12), stored, "last=4")
	s.wantSamples("A,Code\nTea,ART-001\nJam,ART-002\nOil,ART-003", "Tea\nJam\nOil")
	s.wantSamples(records+"Total,Paris,12", stored+"\nTotal,,,12.00")
}

func TestLinesBetweenTheRecordsCanBeLeftOut(t *testing.T) {
	s := withSamples(t)
	const stored = "Tea,1\nJam,4\nOil,7\nWax,2"
	s.wantQuestion("A,B\nAll,14\nTea,1\nJam,4\nOil,7\nWax,2", stored, "omit=2")
	s.wantQuestion("A,B\nTea,1\nJam,4\nFood,5\nOil,7\nWax,2\nOther,9\nAll,14", stored, "last=6", "omit=4")
	s.wantQuestion("A,B\nFood,5\nTea,1\nJam,4\nOther,9\nOil,7\nWax,2\nAll,14", stored, "last=7", "omit=2, 5")
	s.wantQuestion("A,Town,B,Mean\nTea,x,1,3\nJam,x,4,5\nSum,,5,4\nOil,y,7,1\nWax,y,2,1\nSum,,9,1", stored, "last=6", "omit=4")
	s.wantQuestion("A,Town,B\n---,---,---\nFOOD,,\nTea,x,1\nJam,x,4\nOTHER,,\nOil,y,7\nWax,y,2", stored, "omit=2, 3, 6")
	s.wantQuestion("A,B\nAll,14\nTea,1\nJam,4\nOil,7\nWax,2", "All,14\n"+stored, "omit=-")
	s.wantSamples("A,B\nTea,1\nOwn,8\nOdd,3\nJam,4\nOil,7\nOne,6\nWax,2", stored, "omit=7; 3 – 4")

	page := s.finishImport(s.ada, attachCSV(s.ada.Load(acme+"/samples/import"), "A\nTea"))
	page.Form("#import form").Fill("omit", "the second").Press("#import-again")
	want(t, "no list", page.Form("#import form").Errors()["omit"], "Enter numbers of lines, like 5, 9-12.")
}

func TestWholeRowInOneCellIsNoRecord(t *testing.T) {
	s := withSamples(t)
	const above, below = "A,Town,B\nTea,Rome,1\n" + `"Mill,""flour, bran"",2"`, "\nJam,Bern,5"
	const refusal = "3,,,\"This row has fewer cells"
	wantPart(t, "alone", s.importedSamples(above+below, "short=leave"), refusal)
	s.wantQuestion(above+",,"+below, "Tea,1\nJam,5", "omit=3")
	wantPart(t, "before empty cells", s.importedSamples(above+",,"+below, "omit=-", "short=leave"), refusal)
}

func TestRowsThatAreShorterThanTheHeadAreOneQuestion(t *testing.T) {
	s := withSamples(t)
	const full = "Jam,Bern,x,y,z\nOil,Oslo,x,y,z\n"
	const file = "A,Town,Street,Phone,Fax\n" + full + "Tea,Rome,Via\nAppia,y,z\nWax,Graz,x,y,first\nsecond\n" + full
	page := s.finishImport(s.ada, attachCSV(s.ada.Load(acme+"/samples/import"), file))
	want(t, "questions", len(page.Find("#import fieldset")), 1)
	wantPart(t, "question", page.Text("#import legend"), "3 rows have fewer cells than the head.")
	want(t, "lines", joined(page.Find("#import .lines b"), webtest.Element.Text), "4|5|7")

	errors := s.importedSamples(file, "short=leave")
	want(t, "errors in "+errors, strings.Count(errors, "This row has fewer cells than the head."), 3)
	s.wantQuestion("A,Town,Street,Phone,Fax\nTea,Rome,Via\nAppia,y,z\n"+full, "Tea\nAppia\nJam\nOil", "short=keep")
	s.wantQuestion("A,Town,Street\nTea,Rome\nJam,Bern", "Tea\nJam", "short=keep")
	s.wantSamples("A,Town,Street\nTea,,\nJam,\"Bern\nWest\",", "Tea\nJam")
}

func TestHeadIsAskedUnlessTheFileProvesIt(t *testing.T) {
	s := withSamples(t)
	s.wantQuestion("Green tea\nBlack tea\nOolong", "Green tea\nBlack tea\nOolong", "head=none", "columns.0.field=a")
	s.wantQuestion("Ann,x,y\nBo,y,x\nCy,A,B\nDi,x,x", "Ann\nBo\nCy\nDi", "head=none", "columns.0.field=a")
	s.wantQuestion("Who,First,Second\nAnn,x,y\nCy,B,C", "Ann\nCy", "head=1", "columns.0.field=a")
	s.wantQuestion("Shop,Rome\nA,B\nTea,1", "Tea,1", "head=2")
	s.wantQuestion("Tea,12\nMilk,3", "Tea,12\nMilk,3", "head=none", "columns.0.field=a", "columns.1.field=b")
	s.wantQuestion("Ann,B\nBo,x", "Ann\nBo", "head=none", "columns.0.field=a", "columns.1.field=")
	s.wantSamples("Prices\nValid from,2027-01-01\nA,Town,B,Phone,Fax\nTea,Rome,1,2,3", "Tea,1")
	s.wantSamples("A\nTea", "A\nTea", "head=none")
	s.wantSamples("A;\nTea;1", `"Tea;1"`, "separator=none")
	s.wantSamples("A,Town,Phone,Fax\nTea,Rome,1,2\nJam,Bern\nOil,Oslo,,", "Tea\nJam\nOil", "short=keep", "last?=4")
}

func TestEachColumnIsAskedOnceWhatItsCellsDoNotProve(t *testing.T) {
	s := withSamples(t)
	s.wantQuestion("A;D\n"+strings.Repeat("Tea;1,200\n", 40)+"Slip;4,75", strings.Repeat("Tea,,,1200.00\n", 40)+"Slip,,,4.75", "columns.1.numbers=.")
	s.wantSamples("A;C\nTea;1,200\nJam;4,75\nOil;0,5", "Tea,,1.2\nJam,,4.75\nOil,,0.5")
	s.wantSamples("A;C\nTea;1,200\nJam;4,75\nOil;0,5", "Tea,,1200\nJam,,4.75\nOil,,0.5", "columns.1.numbers=.")
	s.wantQuestion("A,D (cents)\nTea,1250\nJam,-5", "Tea,,,12.50\nJam,,,-0.05", "columns.1.unit=2")
	s.wantQuestion("A,D (EUR)\nTea,12", "Tea", "columns.1.unit=leave")
	s.wantQuestion("A,D €\nTea,12", "Tea,,,12.00", "columns.1.unit=0")
	s.wantQuestion("A,C\nTea,19%\nJam,\"7,5 %\"", "Tea,,0.19\nJam,,0.075", "columns.1.unit=2")
	s.wantQuestion("A,B ('000)\nTea,1.5", "Tea,1500", "columns.1.unit=-3")
	s.wantQuestion("A,E\nTea,yes\nJam,n/a", "Tea,,,,Yes\nJam", "columns.1.words=empty")
	s.wantSamples("A,D ($)\nTea,12", "Tea,,,12.00")
	s.wantQuestion("A,B\nTea,NULL\nJam,n/a\nOil,7", "Tea\nJam\nOil,7", "columns.1.words=empty")
	s.wantQuestion("A,B\nNULL,-\nJam,7", ",0\nJam,7", "columns.0.words=empty", "columns.1.words=zero")

	const day = ",,,,,"
	s.wantQuestion("F\n12/31/30 9:05", day+"1930-12-31 09:05:00", "columns.0.years=1930")
	s.wantSamples("F\n12/31/30 9:05", day+"2030-12-31 09:05:00", "columns.0.years=2000")
	s.wantQuestion("F\n27-03-04 9:05", day+"2027-03-04 09:05:00", "columns.0.dates=year")
	s.wantQuestion("F\n4.3.2027 9:05\n03/04/2027 9:05", day+"2027-03-04 09:05:00\n"+day+"2027-04-03 09:05:00", "columns.0.dates=day")
	s.wantQuestion("F\n"+strings.Repeat("03/01/2027 9:05\n", 9)+"13/01/2027 9:05",
		strings.Repeat(day+"2027-03-01 09:05:00\n", 9)+day+"2027-01-13 09:05:00", "columns.0.dates=month")
}

func TestUnknownLabelIsOneErrorHoweverManyRowsHaveIt(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addCategories()
		file := numberedCSV("Name,Price,Stock,Status,Category", "Item NN,1,1,draft,Teaa", 600) + "Bad,x,1,draft,Teaa\nOne,1,1,draft,Oil\nGood,1,1,draft,Tea"
		page := checkCSV(s.ada, acme+"/items", file)
		want(t, "errors", listedErrors(page), "2 Category, 602 Price, 603 Category")
		wantPart(t, "message", page.Text("td.message"), "601 rows have it.")
		want(t, "status", confirmCSV(page).Text("#import-status"), "Imported 1 row")
		want(t, "lines of the skipped rows", strings.Count(s.download(s.ada, page.URL()+"/skipped.csv"), "\n"), 603)
	})
}

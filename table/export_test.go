package table_test

import (
	"encoding/csv"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"

	"github.com/lockstep-go/lockstep/table"
)

// exportOf returns the file of the team acme, with the newest row first.
func exportOf[T any](d database, of *table.Table[T, teamID]) string {
	var file strings.Builder
	must(d.t, of.List(table.ListState[teamID]{Scope: "acme"}).WriteCSV(d.t.Context(), d, &file))
	return file.String()
}

func TestExportHasAllPagesWithTheSearchAndTheOrderOfItsList(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addItems()
		s.exec(`UPDATE items SET team_id = 'beta' WHERE stock = 30; UPDATE items SET name = 'Other' WHERE stock = 1`)
		answer, file := s.request(s.ada, http.MethodGet, acme+"/items.csv?q=item&sort=price&page=2", "")
		lines := strings.Split(withoutMarks(file), "\r\n")
		want(t, "rows", len(lines)-2, 28)
		want(t, "first row", lines[1], "Item 02,2.00,2,draft,Note 02,2026-01-30 09:05:00,Tea")
		want(t, "type", answer.Header.Get("Content-Type"), "text/csv; charset=utf-8")
		want(t, "name", answer.Header.Get("Content-Disposition"), `attachment; filename="items.csv"`)
		want(t, "cache", answer.Header.Get("Cache-Control"), "no-store")
	}, idle)
}

func TestTextStaysTextInTheExport(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addItems()
		for name, cell := range map[string]string{
			"=1+1": "'=1+1", " @SUM(A1)": "' @SUM(A1)", "-x": "'-x", "007": "'007", "1e5": "'1e5", "3/4": "'3/4", "Mar 4": "'Mar 4", "TRUE": "'TRUE",
			"'t Hooft": "''t Hooft", "#N/A": "'#N/A", "−5": "'−5", "１２３": "'１２３", "2026-03-04T09:05Z": "'2026-03-04T09:05Z", "#1": "#1",
			"May": "May", "Room 4": "Room 4", "Öl, \"kalt\"\nneu": "Öl, \"kalt\"\nneu",
		} {
			s.exec(`UPDATE items SET name = $1, price = -123405 WHERE id = 'r30'`, name)
			lines, err := csv.NewReader(strings.NewReader(exportOf(s.database, s.items))).ReadAll()
			must(t, err)
			want(t, "head", strings.Join(lines[0], "|"), bom+"Name|Price|Stock|Status|Notes|Released|Category")
			want(t, name, strings.Join(lines[1], "|"), cell+"|-1234.05|30|draft|Note 30|2026-01-30 09:05:00|Tea")
		}
	})
}

func TestPhoneNumberSurvivesAnExportThatIsSavedAsWindows1252(t *testing.T) {
	s := withSamples(t)
	const text = "Office (Berlin), +49 30 1234"
	must(t, insertRow(s.database, s.categories, category{Name: text}))
	saved, err := encoding.ReplaceUnsupported(charmap.Windows1252.NewEncoder()).String(strings.TrimPrefix(exportOf(s.database, s.categories), bom))
	must(t, err)
	s.exec(`DELETE FROM categories`)
	s.runImport(s.confirmedCSV(s.ada, acme+"/categories", strings.ReplaceAll(saved, "\x1A", "?"))) // Excel's replacement
	want(t, "stored text", s.text(`SELECT name FROM categories`), text)
}

// A spreadsheet that expects another separator ignores the quotation marks of a cell, and begins a new one after each such separator.
func TestNoSeparatorMakesAFormulaOfAnExportedText(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		must(t, insertRow(s.database, s.categories, category{Name: "007"}))
		texts := []string{
			"Meier;=1+1;x", "a,+SUM(1),x", "a;-1&", "a\t@SUM(1)", "a|=1", "a\n-1\n-cmd|x!y", `a;"=1+1";x`, "a;;\n =1", "=a;=1", "a;'=1", "f(a,'-')",
			"  a\n\n=b",
		}
		file := "Name,Price,Stock,Status,Notes,Category\n"
		for _, text := range texts {
			file += `Tea,1,1,draft,"` + strings.NewReplacer(`"`, `""`, "\n", "\r\n").Replace(text) + "\",007\n"
		}
		for _, source := range []string{"a file with unchanged texts", "the export"} {
			s.exec(`DELETE FROM items`)
			s.runImport(s.confirmedCSV(s.ada, acme+"/items", file))
			for _, text := range texts {
				want(t, fmt.Sprintf("%q from %s", text, source), s.count(`items WHERE notes = $1 AND category_id IS NOT NULL`, text), 1)
			}
			file = exportOf(s.database, s.items)
		}
		want(t, "formulas", fmt.Sprintf("%q", regexp.MustCompile(`[,;|\t\r\n][ "\x00]*[-+=@].*`).FindAllString(file, -1)), "[]")
	}, idle)
}

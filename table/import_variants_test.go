package table_test

import (
	"database/sql"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// importedSamples imports a file into the empty table of an idle site. The answers are like "head=none", and each must be to a question or
// change a guess, unless its name ends with a question mark. It returns the export, or why it has not imported all rows.
func (s site) importedSamples(content string, answers ...string) string {
	s.exec(`DELETE FROM samples; DELETE FROM csv_imports`)
	page := attachCSV(s.ada.Load(acme+"/samples/import"), content)
	if s.count(`csv_imports`) == 0 {
		return "refused: " + page.Form(".import form").Errors()["file"]
	}
	page, unused := s.answer(page, answers)
	if unused = slices.DeleteFunc(unused, func(answer string) bool { return strings.Contains(answer, "?=") }); len(unused) > 0 {
		return fmt.Sprint("no control for ", unused)
	}
	if len(page.Find("#import-check, #import-errors")) > 0 {
		return "refused: " + page.Text("#import section") + s.download(s.ada, page.URL()+"/errors.csv")
	}
	page.Form("#import form").Press("#import-confirm")
	s.runImport(page)
	return oldestFirst(exportOf(s.database, s.samples))
}

// answer gives each answer as soon as the page has its control. One whose name ends with a question mark is only for a question.
func (s site) answer(page *webtest.Page, answers []string) (last *webtest.Page, unused []string) {
	for unused = slices.Clone(answers); ; {
		page = s.finishImport(s.ada, page)
		form, before := page.Form("#import form"), len(unused)
		unused = slices.DeleteFunc(unused, func(answer string) bool {
			name, value, _ := strings.Cut(answer, "=")
			selector := fmt.Sprintf("[name=%q]", strings.TrimSuffix(name, "?"))
			if strings.HasSuffix(name, "?") {
				selector = "fieldset " + selector
			}
			isOffered := len(page.Find(selector)) > 0
			if isOffered {
				form.Fill(strings.TrimSuffix(name, "?"), value)
			}
			return isOffered
		})
		if len(unused) == before {
			return page, unused
		}
		form.Press("#import button[hidden]")
	}
}

// oldestFirst reverses the rows of an export.
func oldestFirst(export string) string {
	lines := slices.Collect(strings.Lines(export))
	slices.Reverse(lines[1:])
	return strings.Join(lines, "")
}

// Outside of "make full", this test imports a fifth of its 180 variants.
func TestVariantsOfAFileGiveTheSameRows(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		clean := "\uFEFFA,B,C,D,E,F,G,H\r\n\"Café “Zoë”, 5\"\" €\",1200,1.234,1234.50,Yes,2027-03-04 09:05:00,x,\r\n" +
			"\"O'Hara; Öl\",-1234567,0.5,-3.00,No,2027-03-24 21:00:00,y,\"Café “Zoë”, 5\"\" €\"\r\n"
		notations := map[string][2]string{
			"plain":    {"1200|1.234|1234.5|true|2027-03-04T09:05|x", "-1234567|0.5|-3|false|2027-03-24 21:00|y"},
			"American": {"1,200|1.234|$1,234.50|Y|3/4/2027 9:05 AM|X", "-1,234,567|0.50|($3.00)|N|3/24/2027 9:00 PM|Y"},
			"European": {"1.200|1,234|1.234,50|WAHR|04/03/2027 09:05| x", "-1.234.567|0,5|-3,00|0|24/03/2027 21:00|y "},
		}
		encodings := map[string]encoding.Encoding{
			"UTF-8": unicode.UTF8, "UTF-8 with BOM": unicode.UTF8BOM, "Windows-1252": charmap.Windows1252,
			"UTF-16": unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "UTF-16BE": unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
		}
		count := 0
		for notation, values := range notations {
			for name, encoder := range encodings {
				for _, separator := range ",;\t" {
					for layout := range 4 {
						if count++; count%5 != 0 && os.Getenv("LOCKSTEP_TEST_FULL") != "1" {
							continue
						}
						rows := [][]string{strings.Split("A B C D E F G H", " "),
							strings.Split(`Café “Zoë”, 5" €|`+values[0]+"|", "|"), strings.Split(`O'Hara; Öl|`+values[1]+`|Café “Zoë”, 5" €`, "|")}
						content, err := encoder.NewEncoder().String(saveVariant(t, rows, separator, layout))
						must(t, err)
						answers := []string{"encoding?=" + name}
						for column := range 8 {
							mark := map[bool]string{false: ".", true: ","}[notation == "European"]
							answers = append(answers, fmt.Sprintf("columns.%d.numbers?=%s", column, mark), fmt.Sprintf("columns.%d.unit?=0", column))
						}
						want(t, fmt.Sprintf("%s, %s, %q, layout %d", notation, name, separator, layout), s.importedSamples(content, answers...), clean)
					}
				}
			}
		}
	}, idle)
}

// saveVariant changes the heads and the order of columns in odd layouts, and adds a title and empty rows in those from 2 on.
func saveVariant(t *testing.T, rows [][]string, separator rune, layout int) string {
	if layout%2 == 1 {
		rows[0] = strings.Split("a|b |c*|D (USD)|e|f|g|h", "|")
		for _, row := range rows {
			slices.Reverse(row)
		}
	}
	if layout >= 2 {
		rows = [][]string{{"Samples, March; all"}, {"Exported", "2027-01-02"}, {}, rows[0], rows[1], make([]string, 8), rows[2], {}}
	}
	var file strings.Builder
	writer := csv.NewWriter(&file)
	writer.Comma = separator
	must(t, writer.WriteAll(rows))
	return strings.ReplaceAll(file.String(), "\n", []string{"\n", "\r\n", "\r\n", "\r"}[layout])
}

func TestUntidyFileIsReadAsMeantOrRefused(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		for content, result := range map[string]string{
			"A,B\n4.91712E+12,1":                            "2,A,'4.91712E+12,\"A spreadsheet has shortened",
			"A;B\nTea;1,23457E+11":                          "2,B,\"'1,23457E+11\",\"A spreadsheet has shortened",
			"A,C\n'4.91712E+12,1.5E+11":                     "\n'4.91712E+12,,150000000000,",
			"A,Town,Phone\nMill, Inc,Rome,\nBo,Rome,":       "2,,,This row has more cells",
			"A,B\nTea,1,\nMilk,2,":                          "\nTea,1,,,,,,\r\nMilk,2,",
			"F\n3/24/27 9:05\n3/4/09 9:05":                  "2027-03-24 09:05:00,,\r\n,,,,,2009-03-04 09:05:00",
			"A,Town\nTotal,12 Rue Royale\nBP,Rome":          "\nTotal,,,,,,,\r\nBP,",
			"A,B\nTea,1,\nMilk,2,\nJam,4":                   "\nTea,1,,,,,,\r\nMilk,2,",
			"F\n24.03.27 9:05\n4-Mar-27 9:05":               "2027-03-24 09:05:00,,\r\n,,,,,2027-03-04 09:05:00",
			"D;F\n12,50-;04. Mrz 2027 9:05":                 ",-12.50,,2027-03-04 09:05:00",
			"A,B\n\"Tea\" ,1\n \"Jam, red\", \"5\" ":        "\nTea,1,,,,,,\r\n\"Jam, red\",5,",
			"A,B\n\"Big\" box,1\n5\" disk,3":                "\n\"\"\"Big\"\" box\",1,,,,,,\r\n\"5\"\" disk\",3,",
			"\"Shop\nA,B\nTea,1":                            "H\r\nTea,1,",
			"sep=;\nA;B\nTea, green;1":                      "H\r\n\"Tea, green\",1,",
			"A,B\nTea,1\n\"Mill,2\"\nJam,5":                 "This row has fewer cells than the head.",
			"A,B,D\nTea,1.9999999999999998,$-\nJam,7,$ -  ": "\nTea,2,,0.00,,,,\r\nJam,7,,0.00,",
			"Nr,A\n1,Tea\n2,Jam\n3,Oil":                     "\nOil,",
		} {
			if got := s.importedSamples(content); !strings.Contains(got, result) {
				t.Errorf("%q: got %q, want %q", content, got, result)
			}
		}
	}, idle)
}

func TestRandomExportImportsToEqualRows(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		seed := seedtest.Seed(t)
		random := rand.New(rand.NewPCG(seed, 0))
		words := strings.Fields(`' " , ; = + - @ 007 1,200 3/4 true é 中 ="1" #N/A Name 'Tis`)
		for round := range 6 {
			s.exec(`DELETE FROM samples`)
			must(t, s.transact(func(tx *sql.Tx) (err error) {
				var previous string
				for n := 0; n < 1+3*round*round && err == nil; n++ {
					row := sample{A: fmt.Sprint(words[random.IntN(len(words))], words[random.IntN(len(words))], " ", n), G: []string{"", "x"}[n%2]}
					if random.IntN(3) > 0 {
						row.B, row.C, row.D = new(random.Int64N(1e7)-5e6), new(float64(random.IntN(1e5))/1000), new(cents(random.IntN(1e6)-5e5))
						row.E, row.F, row.HID = new(n%3 == 0), moment(time.Unix(random.Int64N(2e9), 0).UTC().Format(time.DateTime)), previous
					}
					previous, err = s.samples.AllIn("").Insert(t.Context(), tx, row)
				}
				return err
			}))
			export := exportOf(s.database, s.samples)
			want(t, fmt.Sprint("seed ", seed), s.importedSamples(export), export)
		}
	}, idle)
}

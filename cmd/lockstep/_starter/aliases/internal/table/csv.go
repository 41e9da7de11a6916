package table

import (
	"bytes"
	"log/slog"
	"net/http"
	"reflect"
	"regexp"
	"strconv"
	"strings"

	library "github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/ui"
	"example.com/myapp/internal/value"
)

var (
	// formula matches a text that a spreadsheet would run, or take for an error such as #N/A, or whose apostrophe it would drop.
	formula = regexp.MustCompile(`^[\s\p{Z}\x00]*(?:[-+=@'−－＋＝＠]|#N/A|#[A-Z/0]+[!?])`)
	// innerFormula matches where a formula would begin within a text, if a spreadsheet expects another separator than the file has.
	// It then ignores the quotation marks around the text, and also ends the row at a line break.
	innerFormula = regexp.MustCompile(innerCell + `([=＝])`)
	// innerSign matches where only Excel would begin one. Lists, phone numbers and addresses have such signs, so they count only in a text
	// that matches mayCall: it could call a function or a program, or lead the formula on into the next cell.
	innerSign = regexp.MustCompile(innerCell + `([-+@−－＋＠])`)
	mayCall   = regexp.MustCompile(`[(（|!"]|[-+*/&^<>=@][\s\p{Z}]*$`)
	// converted matches a text of which a spreadsheet would make a number, a date or a truth value: 007, 1e5, 3/4, Mar 4, true.
	converted = regexp.MustCompile(`(?i)^(?:` + numeric + `*\p{Nd}` + numeric + `*|\s*(?:` + truthValues + `)\s*)$`)
)

// innerCell matches a separator, and what a spreadsheet skips after it.
const innerCell = `([,;|\t\r\n][\s\p{Z}\x00"]*)`

// truthValues are the words of English and German spreadsheets. Add those of your language.
const truthValues = `true|false|wahr|falsch`

// numeric matches a part of a number, a date or a time.
var numeric = `(?:[\p{Nd}\s\p{Z}.,:/%()+\p{Sc}-]|\d['’]|\d[.,]?[etz]|[ap]m|` + localWords() + `|` +
	`jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|(?:nov|dec)(?:ember)?)`

// localWords returns a pattern for the currency and the months of ui.Language.
func localWords() string {
	words := append(value.MonthNames(), ui.Currency, "Mrz") // March in a German Excel
	for i, word := range words {
		words[i] = regexp.QuoteMeta(strings.TrimSuffix(word, "."))
	}
	return strings.Join(words, "|")
}

// separator returns what Excel expects between cells in ui.Language: a semicolon if numbers are like 1234,50 or the Swiss 1’234.50.
func separator() rune {
	if group, decimal := ui.NumberMarks(); decimal == "," || strings.ContainsAny(group, "'’") {
		return ';'
	}
	return ','
}

// CSV describes the file of a list.
type CSV[T any] struct {
	Name  string
	Head  []string
	Cells func(T) []any // a string stays text in a spreadsheet, and value.Plain writes all other types
}

// Send answers with all rows of a query. It builds the file in memory, so that a slow download keeps no connection to the database, and
// an error does not leave half a file.
func (c CSV[T]) Send(w http.ResponseWriter, r *http.Request, db Querier, q Query, scan Scan[T]) {
	file := bytes.NewBufferString("\uFEFF") // tells Excel that this is UTF-8
	writeLine(file, c.Head)
	if err := forEach(r.Context(), db, q, "", scan, func(row T) { writeLine(file, c.Cells(row)) }); err != nil {
		slog.Error("an export has failed", "file", c.Name, "error", err)
		http.Error(w, "The export has failed. Try again later.", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/csv; charset=utf-8")
	w.Header().Set("Content-Disposition", `attachment; filename="`+c.Name+`"`)
	w.Header().Set("Content-Length", strconv.Itoa(file.Len()))
	w.Header().Set("Cache-Control", "no-store")
	_, _ = file.WriteTo(w) // the browser reports a download that is shorter than its length
}

func writeLine[T any](file *bytes.Buffer, cells []T) {
	for i, cell := range cells {
		if i > 0 {
			file.WriteRune(separator())
		}
		file.WriteString(cellText(cell))
	}
	file.WriteString("\r\n")
}

// cellText also quotes semicolons and tabs, which package csv does not. Spreadsheets would split a cell there.
func cellText(cell any) string {
	text := value.Plain(cell)
	if isTextCell(cell) && (formula.MatchString(text) || converted.MatchString(text)) {
		text = "'" + text
	}
	// An import drops each U+FEFF, which is invisible. It could not tell an added apostrophe from one that the user has typed.
	text = innerFormula.ReplaceAllString(text, "${1}\uFEFF${2}")
	if mayCall.MatchString(text) {
		text = innerSign.ReplaceAllString(text, "${1}\uFEFF${2}")
	}
	if strings.ContainsAny(text, ",;\t\r\n\"") {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}

// isTextCell reports whether a cell is a Value that wants to be a text, or of any string type but a date that a spreadsheet should convert.
func isTextCell(cell any) bool {
	field := reflect.Indirect(reflect.ValueOf(cell))
	if field.IsValid() {
		if own, ok := reflect.New(field.Type()).Interface().(library.Value); ok {
			if _, kind := own.Cell(); kind == library.TextCell {
				return true
			}
		}
	}
	if field.Kind() != reflect.String {
		return false
	}
	date, isDate := cell.(interface{ IsMalformed() bool })
	return !isDate || date.IsMalformed()
}

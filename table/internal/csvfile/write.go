package csvfile

import (
	"regexp"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/table/internal/locale"
)

// BOM begins a file, and tells Excel that it is in UTF-8.
const BOM = "\uFEFF"

var (
	// formula matches a text that a spreadsheet would run, or take for an error such as #N/A, or whose apostrophe it would drop.
	formula = regexp.MustCompile(`^[\s\p{Z}\x00]*(?:[-+=@'−－＋＝＠]|#N/A|#[A-Z/0]+[!?])`)
	// harmless matches a number with a sign, and the formula ="007", with which some programs keep a spreadsheet from converting a text.
	harmless = regexp.MustCompile(`^(?:[-+][\d.,'’ \p{Sc}]*|="[^"]*")$`)
)

// Dialect is how the spreadsheets of a language read a file. It is safe for concurrent use.
type Dialect struct {
	Separator rune

	locale *locale.Locale
	// converted matches a text of which a spreadsheet would make a number, a date or a truth value: 007, 1e5, 3/4, Mar 4, true.
	converted func() *regexp.Regexp
}

// DialectOf returns the dialect of a locale. Excel expects semicolons if numbers are like 1234,50 or the Swiss 1’234.50.
func DialectOf(l *locale.Locale) *Dialect {
	d := &Dialect{Separator: ',', locale: l, converted: sync.OnceValue(func() *regexp.Regexp { return convertedIn(l) })}
	if l.DecimalMark == "," || strings.ContainsAny(l.GroupMark, "'’") {
		d.Separator = ';'
	}
	return d
}

func convertedIn(l *locale.Locale) *regexp.Regexp {
	const months = `jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|(?:nov|dec)(?:ember)?`
	const marchInGermanExcel = "mrz"
	words := []string{months, marchInGermanExcel}
	for _, word := range append(l.MonthNames(), l.Currency) {
		if word != "" {
			words = append(words, regexp.QuoteMeta(strings.TrimSuffix(word, ".")))
		}
	}
	numeric := `(?:[\p{Nd}\s\p{Z}.,:/%()+\p{Sc}-]|\d['’]|\d[.,]?[etz]|[ap]m|` + strings.Join(words, "|") + `)` // a part of a number, a date or a time
	truthValues := `true|false|` + regexp.QuoteMeta(l.Say(locale.TextTrue)) + `|` + regexp.QuoteMeta(l.Say(locale.TextFalse)) + `|wahr|falsch`
	return regexp.MustCompile(`(?i)^(?:` + numeric + `*\p{Nd}` + numeric + `*|\s*(?:` + truthValues + `)\s*)$`)
}

// AppendRow appends the values of a row, and the end of its line. No cell can run as a formula, and a text stays a text.
func (d *Dialect) AppendRow(file []byte, values ...any) []byte {
	for i, value := range values {
		if i > 0 {
			file = append(file, string(d.Separator)...)
		}
		file = append(file, d.cellOf(value)...)
	}
	return append(file, "\r\n"...)
}

func (d *Dialect) cellOf(value any) string {
	text, kind := d.locale.Cell(value)
	if kind == locale.Text && d.needsGuard(text) {
		text = "'" + text
	}
	return quoted(text, d.Separator)
}

// AppendCells appends a row of a user's own file, so that it reads as before. Only what could run as a formula gets a guard.
func AppendCells(file []byte, separator rune, cells []string) []byte {
	for i, cell := range cells {
		if i > 0 {
			file = append(file, string(separator)...)
		}
		if formula.MatchString(cell) && cell[0] != '\'' && !harmless.MatchString(cell) {
			cell = "'" + cell
		}
		file = append(file, quoted(cell, separator)...)
	}
	return append(file, "\r\n"...)
}

// quoted also quotes the separators of other dialects, which package csv does not. Spreadsheets would split a cell there.
func quoted(text string, separator rune) string {
	text = guardInnerFormulas(text)
	if strings.ContainsAny(text, ",;\t\r\n\"") || strings.ContainsRune(text, separator) {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}

func (d *Dialect) needsGuard(text string) bool {
	return formula.MatchString(text) || d.converted().MatchString(text)
}

// Unguard removes the apostrophe that AppendRow puts before a text which a spreadsheet would run or convert. Any other one stays.
func (d *Dialect) Unguard(cell string) string {
	if text, ok := strings.CutPrefix(cell, "'"); ok && d.needsGuard(text) {
		return text
	}
	return cell
}

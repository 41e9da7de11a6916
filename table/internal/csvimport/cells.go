package csvimport

import (
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// The words for the two values of a checkbox, in lower case. Those of the locale count too.
var (
	yesWords = strings.Fields("yes y true t on 1 x ✓ ✔ ☑ ja j wahr oui vrai sí si sì sim verdadero vero waar")
	noWords  = strings.Fields("no n false f off 0 ☐ nein falsch non faux não falso nee onwaar")
)

// textFormula matches ="007", with which some programs keep a spreadsheet from converting a text.
var textFormula = regexp.MustCompile(`^="([^"]*)"$`)

var betweenWords = regexp.MustCompile(`(\pL)[-_ ]+`)

// unwrap removes what only protects a cell from a spreadsheet.
func unwrap(d *csvfile.Dialect, cell string) string {
	if strings.HasPrefix(cell, "=") {
		return textFormula.ReplaceAllString(cell, "$1")
	}
	return d.Unguard(cell)
}

// cellOf returns the cell of a row for a field, or "" if the file has none.
func (imp Import) cellOf(row csvfile.Row, field string) string {
	if i := slices.Index(imp.Fields, field); i >= 0 && i < len(row.Cells) {
		return row.Cells[i]
	}
	return ""
}

// reader turns the cells of a file into the entries of a form, with the user's answers.
type reader struct {
	imp    Import
	into   *importer.Importer
	fields []importer.Field
	months []string // of the locale

	styles       map[string]style // by the name of each field that has a column
	keyField     string           // by which stored rows are updated, or ""
	refusesShort bool
}

// style is how the cells of one column are read.
type style struct {
	notation    Notation
	firstYear   int // that two digits can mean
	zone        string
	hasUnit     bool     // the user has said how numbers with a percent sign are stored
	shift       int      // the number of places by which the decimal mark moves to the left
	placeholder string   // is entered for each of the words
	words       []string // that stand for no value
}

func newReader(imp Import, into *importer.Importer) reader {
	r := reader{imp: imp, into: into, fields: imp.withKeys(into.Fields()), months: into.Locale.MonthNames(), styles: map[string]style{}}
	for i, name := range imp.Fields {
		if f, ok := findField(r.fields, name); ok {
			r.styles[name] = r.styleOf(i, f)
		}
	}
	if field, updates := strings.CutPrefix(r.storedControl().Value, updateBy); updates {
		r.keyField = field
	}
	r.refusesShort = r.shortControl().Value == answerLeave
	return r
}

func (r reader) say(text string, values ...string) string {
	return r.into.Locale.Say(text, values...)
}

// textOf returns what a user would enter into the form for a field's cell. For a reference, that is the label.
func (r reader) textOf(row csvfile.Row, f importer.Field) string {
	cell, s := unwrap(r.into.Dialect, r.imp.cellOf(row, f.Name)), r.styles[f.Name]
	switch {
	case csvfile.IsBlank(cell):
		return ""
	case s.words != nil && slices.Contains(s.words, narrow(cell)):
		return s.placeholder
	case f.Kind == locale.Number:
		return r.numberForForm(narrow(cell), f, s)
	case f.Kind == locale.Date:
		return timeForForm(dateForForm(narrow(cell), s, r.months), f, s)
	case f.Kind == locale.YesNo:
		return yesNoForForm(r.into.Locale, cell)
	case f.Values != nil:
		return enumValue(r.into.Locale, cell, f.Values)
	}
	return cell
}

func yesNoForForm(l *locale.Locale, cell string) string {
	switch word := strings.TrimSuffix(caseless(cell), "\uFE0F"); {
	case word == caseless(l.Say(locale.TextYes)), word == caseless(l.Say(locale.TextTrue)):
		return "true"
	case word == caseless(l.Say(locale.TextNo)), word == caseless(l.Say(locale.TextFalse)):
		return "false"
	case slices.Contains(yesWords, word):
		return "true"
	case slices.Contains(noWords, word):
		return "false"
	}
	return cell
}

// enumValue returns the only value that a cell names, such as on_hold for "On hold", or else the cell.
func enumValue(l *locale.Locale, cell string, values []string) string {
	if slices.Contains(values, cell) {
		return cell
	}
	for _, spell := range []func(string) string{tidy.Words, caseless, joined} {
		wanted := spell(cell)
		fitting := slices.DeleteFunc(slices.Clone(values), func(v string) bool { return spell(v) != wanted && spell(l.LabelOf(v)) != wanted })
		if len(fitting) == 1 {
			return fitting[0]
		}
	}
	return cell
}

// joined removes what separates words, but not the minus of -1.
func joined(text string) string {
	return betweenWords.ReplaceAllString(caseless(text), "$1")
}

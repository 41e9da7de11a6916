package csvimport

import (
	"regexp"
	"slices"
	"strings"

	"example.com/myapp/internal/csvfile"
	"example.com/myapp/internal/table"
	"example.com/myapp/internal/ui"
	"example.com/myapp/internal/value"
)

// The words for the two values of a checkbox, in lower case. Add those of your language.
var (
	yesWords = strings.Fields("yes y true t on 1 x ✓ ✔ ☑ ja j wahr oui vrai sí si sì sim verdadero vero waar")
	noWords  = strings.Fields("no n false f off 0 ☐ nein falsch non faux não falso nee onwaar")
)

// textFormula matches ="007", with which some programs keep a spreadsheet from converting a text.
var textFormula = regexp.MustCompile(`^="([^"]*)"$`)

var betweenWords = regexp.MustCompile(`(\pL)[-_ ]+`)

// unwrap removes what only protects a cell from a spreadsheet.
func unwrap(cell string) string {
	if strings.HasPrefix(cell, "=") {
		return textFormula.ReplaceAllString(cell, "$1")
	}
	return table.Unguard(cell)
}

// cellOf returns the cell of a row for a field, or "" if the file has none.
func (imp Import) cellOf(row csvfile.Row, field string) string {
	if i := slices.Index(imp.Fields, field); i >= 0 && i < len(row.Cells) {
		return row.Cells[i]
	}
	return ""
}

// textOf returns what a user would enter into the form for a field's cell. For a reference, that is the label.
func (imp Import) textOf(row csvfile.Row, f table.ImportField) string {
	cell := unwrap(imp.cellOf(row, f.Name))
	if csvfile.IsBlank(cell) {
		return ""
	}
	column := imp.Columns[slices.Index(imp.Fields, f.Name)]
	switch {
	case f.Kind == table.ImportNumber:
		return clearNumber(narrow(cell), column.Numbers.or(imp.Numbers))
	case f.Kind == table.ImportDate:
		return clearDate(narrow(cell), column.Dates.or(imp.Dates))
	case f.Kind == table.ImportYesNo:
		return clearYesNo(cell)
	case f.Values != nil:
		return enumValue(cell, f.Values)
	}
	return cell
}

func clearYesNo(cell string) string {
	switch word := strings.TrimSuffix(caseless(cell), "\uFE0F"); {
	case slices.Contains(yesWords, word):
		return "true"
	case slices.Contains(noWords, word):
		return "false"
	}
	return cell
}

// enumValue returns the only value that a cell names, such as on_hold for "On hold", or else the cell.
func enumValue(cell string, values []string) string {
	if slices.Contains(values, cell) {
		return cell
	}
	for _, spell := range []func(string) string{value.Line, caseless, joined} {
		wanted := spell(cell)
		fitting := slices.DeleteFunc(slices.Clone(values), func(v string) bool { return spell(v) != wanted && spell(ui.LabelOf(v)) != wanted })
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

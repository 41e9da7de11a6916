package table

import (
	"github.com/lockstep-go/lockstep/table/internal/locale"
)

// Locale says how a program writes texts and values. It does not come from a request, because jobs and shared results have none. A nil
// Locale stands for English, and each field may be zero. Give the same one to each Scope, to Prepare and to the Config, and do not
// change it afterwards.
type Locale struct {
	// Language is a BCP 47 tag, such as "de-DE". It decides the marks in numbers and the separator of an export, and in Prepare the order of texts.
	// Forms get their language from web.Config.Language, so return the same tag there.
	Language string
	// Translate is as in web.Config. It gets the package's texts, which web.Texts lists, and the labels of fields, tables and imports. If
	// it has no translation of a text, the package uses its own for German. A placeholder such as {count} is filled afterwards.
	Translate func(language, text string) string
	// Label turns the name of a field or a table, or the value of an enum, into words. By default, on_hold becomes "On hold".
	Label func(name string) string

	// An import reads these words in cells, and an export keeps a spreadsheet from converting a text that has them.
	Currency string   // its symbol
	Months   []string // twelve long names, and optionally twelve short ones; the default is the translation of the English names
}

func (l *Locale) fill() (*locale.Locale, error) {
	if l == nil {
		return locale.New(locale.Config{})
	}
	return locale.New(locale.Config(*l))
}

func (l *Locale) mustFill() *locale.Locale {
	filled, err := l.fill()
	if err != nil {
		panic("table: " + err.Error())
	}
	return filled
}

// Value is the type of a field that people write in another way than the database stores it, such as an amount or a date. With these
// methods, it works in titles, comboboxes, the search, the export and the import.
//
// A form and an import read it with its method UnmarshalText, or with UnmarshalForm if it has that too. The method must accept the text
// of Cell. An import rewrites each date in that form, but passes a number as a user of the language could have typed it: with that
// language's decimal mark, and perhaps with groups or a currency.
//
// The database gets the value as database/sql decides, and a list sorts it as the database does.
type Value interface {
	// Display returns the value as pages show it, such as $1,234.50.
	Display() string
	// Cell returns the value for a CSV file, such as 1234.50, and the kind of all cells of this type.
	Cell() (text string, kind CellKind)
	// Stored returns a user's search as the database writes such a value, such as 123450, or "" if the search is no such value. It is
	// called on the zero value.
	Stored(search string) string
}

var _ locale.Value = Value(nil)

// CellKind says what a spreadsheet makes of a cell, and in which notations an import reads it.
type CellKind = locale.Kind

// The kinds of cells. An export treats a cell that lacks the form of its kind as a TextCell.
const (
	TextCell   CellKind = locale.Text   // a spreadsheet must neither convert it nor run it as a formula
	NumberCell CellKind = locale.Number // like -1234.50
	DateCell   CellKind = locale.Date   // like 2027-03-04 or 2027-03-04 09:05:00
)

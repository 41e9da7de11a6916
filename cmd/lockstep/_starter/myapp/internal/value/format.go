// Package value has the types of columns that Go lacks, and writes the value of any column as text. Its formats are those of ui.Language.
//
// Lockstep passes all that a visitor sends through a type's UnmarshalForm, which cleans it or says what is wrong. The JSON of a type has
// no language and takes any stored value, so that a job or an actor can carry any row.
//
// A type that people write in another way than the database stores it implements table.Value, as Money does. It then works in Format,
// and in the titles, the search, the export and the import of package table.
package value

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/ui"
)

// maxTitle is the number of characters after which Title cuts a text.
const maxTitle = 200

// Format writes a value for people: 12,345, $1,234.50, Mar 4, 2026. A nil pointer is "".
func Format(v any) string {
	switch v := dereference(v).(type) {
	case int, int64:
		digits := fmt.Sprint(v)
		if len(digits) == 4 { // it may be a year or the number of a room
			return digits
		}
		return ui.LocalNumber(digits)
	case float64:
		digits := strconv.FormatFloat(v, 'f', -1, 64)
		if len(digits) == 4 {
			return withDecimalMark(digits)
		}
		return ui.LocalNumber(digits)
	default:
		if value, ok := pointerTo(v).(table.Value); ok {
			return value.Display()
		}
	}
	return Plain(v)
}

// Title is Format for the link that opens a row, which must be neither blank nor very long.
func Title(v any) string {
	title := []rune(strings.TrimSpace(Format(v)))
	if Line(string(title)) == "" {
		return "Untitled"
	}
	if len(title) > maxTitle {
		return string(title[:maxTitle]) + "…"
	}
	return string(title)
}

// Reference returns the text of a cell that refers to a row: that row's title, or "" if the cell has no id.
func Reference(id string, label any) string {
	if id == "" {
		return ""
	}
	return Title(label)
}

// Plain writes a value as the spreadsheets of ui.Language read it: 1234, 1234.50 or 1234,50, 2026-03-04. A nil pointer is "".
func Plain(column any) string {
	switch v := dereference(column).(type) {
	case nil:
		return ""
	case bool:
		if v {
			return "Yes"
		}
		return "No"
	case float64:
		return withDecimalMark(strconv.FormatFloat(v, 'f', -1, 64))
	default:
		if value, ok := pointerTo(v).(table.Value); ok {
			text, kind := value.Cell()
			if kind == table.NumberCell {
				return withDecimalMark(text)
			}
			return text
		}
		if named, ok := column.(fmt.Stringer); ok {
			return named.String()
		}
		return fmt.Sprint(v)
	}
}

// dereference returns the value of an optional column, or nil if it has none.
func dereference(v any) any {
	target := reflect.Indirect(reflect.ValueOf(v))
	if !target.IsValid() {
		return nil
	}
	return target.Interface()
}

// pointerTo returns a pointer to a copy of a value, or nil for nil. That pointer has the methods of both kinds of receivers.
func pointerTo(v any) any {
	if v == nil {
		return nil
	}
	pointer := reflect.New(reflect.TypeOf(v))
	pointer.Elem().Set(reflect.ValueOf(v))
	return pointer.Interface()
}

func withDecimalMark(number string) string {
	if _, mark := ui.NumberMarks(); mark == "," {
		return strings.Replace(number, ".", ",", 1)
	}
	return number
}

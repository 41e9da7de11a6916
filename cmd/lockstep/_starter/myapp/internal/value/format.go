// Package value has the types of columns that Go lacks, and writes the value of any column as text. Its formats are American English.
package value

import (
	"cmp"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"example.com/myapp/internal/ui"
)

// maxTitle is the number of characters after which Title cuts a text.
const maxTitle = 200

// Format writes a value for people: 12,345, $1,234.50, Mar 4, 2026. A nil pointer is "".
func Format(v any) string {
	switch v := dereference(v).(type) {
	case int, int64, float64:
		if len(Plain(v)) == 4 { // it may be a year or the number of a room
			return Plain(v)
		}
		return groupDigits(Plain(v))
	case Money:
		amount, isNegative := strings.CutPrefix(groupDigits(Plain(v)), "-")
		if isNegative {
			return "-" + ui.Currency + amount
		}
		return ui.Currency + amount
	case Date:
		return reformat(string(v), time.DateOnly, "Jan 2, 2006")
	case DateTime:
		return reformat(string(v), time.DateTime, "Jan 2, 2006, 3:04 PM")
	}
	return Plain(v)
}

// Title is Format for the link that opens a row, which must be neither blank nor very long.
func Title(v any) string {
	title := []rune(strings.TrimSpace(Format(v)))
	if len(title) > maxTitle {
		return string(title[:maxTitle]) + "…"
	}
	return cmp.Or(string(title), "Untitled")
}

// Plain writes a value as spreadsheets read it: 1234, 1234.50, 2026-03-04. A nil pointer is "".
func Plain(v any) string {
	switch v := dereference(v).(type) {
	case nil:
		return ""
	case bool:
		if v {
			return "Yes"
		}
		return "No"
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case Money:
		return v.decimal()
	default:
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

// groupDigits turns 1234567.5 into 1,234,567.5.
func groupDigits(number string) string {
	whole, _, _ := strings.Cut(number, ".")
	for i := len(whole) - 3; i > 0 && number[i-1] != '-'; i -= 3 {
		number = number[:i] + "," + number[i:]
	}
	return number
}

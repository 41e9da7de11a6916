package locale

import (
	"cmp"
	"database/sql/driver"
	"encoding"
	"encoding/json"
	"fmt"
	"net/url"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
	"github.com/lockstep-go/lockstep/web"
)

// Kind is table.CellKind.
type Kind int

// The kinds of cells.
const (
	Text Kind = iota
	Number
	Date
	YesNo
)

// Value is table.Value.
type Value interface {
	Display() string
	Cell() (text string, kind Kind)
	Stored(search string) string
}

// maxTitle is the number of characters after which Title cuts a text.
const maxTitle = 200

// The words for the two values of a checkbox, in an export and as a spreadsheet writes them.
var (
	TextYes, TextNo     = texts.New("Yes"), texts.New("No")
	TextTrue, TextFalse = texts.New("TRUE"), texts.New("FALSE")
)

var (
	textUntitled = texts.New("Untitled")
	plainNumber  = regexp.MustCompile(`^-?\d+(?:\.\d+)?$`)
)

// resolve returns the value of a field, which can be a pointer, or nil if it has none. If the value or its address has methods, it also
// returns the address of a copy.
func resolve(field any) (value reflect.Value, methods any) {
	value = reflect.Indirect(reflect.ValueOf(field))
	if !value.IsValid() || reflect.PointerTo(value.Type()).NumMethod() == 0 {
		return value, nil
	}
	pointer := reflect.New(value.Type())
	pointer.Elem().Set(value)
	return value, pointer.Interface()
}

// KindOf returns the kind of the cells for a type that is no pointer.
func KindOf(t reflect.Type) Kind {
	switch zero := reflect.New(t).Interface().(type) {
	case Value:
		_, kind := zero.Cell()
		return kind
	case *time.Time:
		return Date
	case *json.Number:
		return Number
	case interface{ MarshalForm() any }:
		if _, isNumber := zero.MarshalForm().(json.Number); isNumber {
			return Number
		}
	}
	switch zero := reflect.Zero(t); {
	case zero.CanInt(), zero.CanUint(), zero.CanFloat():
		return Number
	case zero.Kind() == reflect.Bool:
		return YesNo
	}
	return Text
}

// Cell writes a field as the spreadsheets of the language read it: 1234, 1234.50 or 1234,50, 2026-03-04. The kind is Text unless the text
// has the form of another one. A nil pointer is "".
func (l *Locale) Cell(field any) (string, Kind) {
	text, kind := l.plain(field)
	switch {
	case kind == Number && plainNumber.MatchString(text):
		return strings.Replace(text, ".", l.DecimalMark, 1), Number
	case kind == Date && (isTime(time.DateOnly, text) || isTime(time.DateTime, text)):
		return text, Date
	}
	return text, Text
}

func isTime(layout, text string) bool {
	_, err := time.Parse(layout, text)
	return err == nil
}

func (l *Locale) plain(field any) (string, Kind) {
	value, methods := resolve(field)
	switch typed := methods.(type) {
	case Value:
		return typed.Cell()
	case *time.Time:
		return typed.UTC().Format(time.DateTime), Date
	case *json.Number:
		return typed.String(), Number
	case fmt.Stringer:
		return typed.String(), KindOf(value.Type())
	case encoding.TextMarshaler: // its UnmarshalText reads the cell of an import
		if text, err := typed.MarshalText(); err == nil {
			return string(text), KindOf(value.Type())
		}
	case driver.Valuer: // such as sql.NullInt64
		if stored, err := typed.Value(); err == nil && value.Kind() == reflect.Struct {
			return l.plain(stored)
		}
	}
	switch {
	case !value.IsValid():
		return "", Text
	case value.Kind() == reflect.Bool && value.Bool():
		return l.Say(TextYes), YesNo
	case value.Kind() == reflect.Bool:
		return l.Say(TextNo), YesNo
	case value.CanFloat():
		return strconv.FormatFloat(value.Float(), 'f', -1, value.Type().Bits()), Number
	case value.CanInt(), value.CanUint():
		return fmt.Sprint(value), Number
	}
	return fmt.Sprint(value), Text
}

// Display writes a field for people: 12,345, $1,234.50, Mar 4, 2026. A nil pointer is "".
func (l *Locale) Display(field any) string {
	_, methods := resolve(field)
	switch typed := methods.(type) {
	case Value:
		return typed.Display()
	case *time.Time, *json.Number: // Cell writes these better than their method String
	case fmt.Stringer:
		return typed.String()
	}
	text, kind := l.Cell(field)
	if kind != Number || len(text) == 4 { // it may be a year or the number of a room
		return text
	}
	whole, _, _ := strings.Cut(strings.TrimPrefix(text, "-"), l.DecimalMark)
	if n, err := strconv.ParseInt(whole, 10, 64); err == nil {
		return strings.Replace(text, whole, l.grouped(n), 1)
	}
	return text
}

// Title is Display for the name of a row, which must be neither blank nor very long.
func (l *Locale) Title(field any) string {
	title := []rune(tidy.TrimEnd(strings.TrimSpace(l.Display(field))))
	if len(title) > maxTitle {
		return string(title[:maxTitle]) + "…"
	}
	return cmp.Or(string(title), l.Say(textUntitled))
}

// Stored returns a search as the database writes a value of a type that is no pointer, or "" if it is no such value.
func (l *Locale) Stored(search string, t reflect.Type) string {
	if value, ok := reflect.New(t).Interface().(Value); ok {
		return value.Stored(search)
	}
	if zero := reflect.Zero(t); zero.CanInt() || zero.CanUint() || zero.CanFloat() {
		return string(l.ReadNumber(search))
	}
	return ""
}

// IsValue reports whether a type that is no pointer is a Value.
func IsValue(t reflect.Type) bool {
	return reflect.PointerTo(t).Implements(reflect.TypeFor[Value]())
}

// ReadNumber returns a number like -1234.50, or "" if a form would refuse the text. It also refuses an exponent, because a spreadsheet
// that shows 1.23E+11 has dropped digits.
func (l *Locale) ReadNumber(text string) json.Number {
	type field struct {
		Number json.Number `json:"number" number:"local"`
	}
	in, problems, err := web.Decode[field](url.Values{"number": {text}}, web.DecodeOptions{Language: l.Language})
	if err != nil || len(problems) > 0 || strings.ContainsAny(text, "eE") {
		return ""
	}
	return in.Number
}

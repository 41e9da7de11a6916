package rows

import (
	"database/sql"
	"math"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// utcOffset ends the text of a time in a column with the fieldtag utc.
const utcOffset = "+00:00"

// looseField reads a column of a table that exists. SQLite stores a value of any type in any column, and one such row must not break
// the list. A value that does not fit leaves the field empty, and stays in the database until the user enters another.
type looseField struct {
	Column
	target reflect.Value
}

// Scan implements sql.Scanner.
func (f looseField) Scan(stored any) error {
	if stored == nil {
		return nil
	}
	if scanner, ok := f.target.Addr().Interface().(sql.Scanner); ok {
		return scanner.Scan(f.inUTC(stored))
	}
	var value any
	var fits bool
	switch f.ValueType().Kind() {
	case reflect.String:
		value, fits = f.text(stored)
	case reflect.Int, reflect.Int16, reflect.Int32, reflect.Int64:
		value, fits = convert[int64](stored)
	case reflect.Float32, reflect.Float64:
		value, fits = f.float(stored)
	case reflect.Bool:
		value, fits = convert[bool](stored)
	default:
		value, fits = stored, reflect.TypeOf(stored).ConvertibleTo(f.ValueType())
	}
	if fits {
		f.set(reflect.ValueOf(value))
	}
	return nil
}

func (f looseField) set(value reflect.Value) {
	if f.target.Kind() == reflect.Pointer {
		f.target.Set(reflect.New(f.target.Type().Elem()))
	}
	field := reflect.Indirect(f.target)
	field.Set(value.Convert(field.Type()))
}

func (f looseField) inUTC(stored any) any {
	if !f.Is("utc") {
		return stored
	}
	switch stored := stored.(type) {
	case time.Time:
		return stored.UTC()
	case int64: // on SQLite
		return time.UnixMilli(stored).UTC()
	case string:
		return strings.TrimSuffix(stored, utcOffset)
	}
	return stored
}

func (f looseField) text(stored any) (string, bool) {
	text, fits := convert[string](stored)
	if f.Is("padded") {
		text = strings.TrimRight(text, " ")
	}
	if f.KeyType != 0 {
		return f.KeyType.IDOf(text), fits
	}
	return strings.ToValidUTF8(text, "\uFFFD"), fits
}

// float leaves out NaN and the infinities, which no form can hold.
func (f looseField) float(stored any) (float64, bool) {
	number, fits := convert[float64](stored)
	if f.Is("real") { // the driver turns 0.1 into 0.10000000149011612
		number, _ = strconv.ParseFloat(strconv.FormatFloat(number, 'g', -1, 32), 64)
	}
	return number, fits && !math.IsNaN(number) && !math.IsInf(number, 0)
}

// convert follows the rules of sql.Rows.Scan, and reports whether the value fits.
func convert[T any](stored any) (T, bool) {
	var converted sql.Null[T]
	err := converted.Scan(stored)
	return converted.V, err == nil
}

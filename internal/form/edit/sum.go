package edit

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

// Sum is a digest of a value. Stored messages contain sums, so the way in which they are made must not change.
//
// Values that mean the same have the same sum: times of one instant, nil and empty slices, and strings that differ only in their line ends
// and in the white space around them. A zero value has the sum 0.
type Sum uint64

// MarshalText writes a sum as text, because JavaScript and some databases round large numbers.
func (s Sum) MarshalText() ([]byte, error) { return strconv.AppendUint(nil, uint64(s), 36), nil }

// UnmarshalText reads what MarshalText has written.
func (s *Sum) UnmarshalText(text []byte) error {
	n, err := strconv.ParseUint(string(text), 36, 64)
	*s = Sum(n)
	return err
}

// Base identifies the value on which a change is based.
type Base struct {
	Sum Sum `json:"sum"`
	Precision
}

// Precision says how much of a value was known when its sum was made. The zero Precision is the whole value.
type Precision struct {
	Decimals int    `json:"decimals,omitzero"` // to which a float is rounded
	Layout   string `json:"layout,omitzero"`   // in which a time is written
	IsOpen   bool   `json:"open,omitzero"`     // rows count without their closed fields

	keepsSpace bool // white space around strings counts
}

// MaxDecimals limits Precision.Decimals.
const MaxDecimals = 30

// BaseOf returns the base for a value of a field.
func (p Precision) BaseOf(f *Field, v reflect.Value) Base { return Base{p.Sum(f, v), p} }

// Sum returns the sum of a value of a field.
func (p Precision) Sum(f *Field, v reflect.Value) Sum { return p.fieldSum(f, v, 0) }

// RowSum returns the sum of a row of a list. It is the total of the [CellSum] of its fields.
func (p Precision) RowSum(list *Field, row reflect.Value) Sum { return p.rowSum(list, row, 0) }

// CellSum returns what a field with a sum adds to that of its row. So the sum of a changed row can be computed without its other fields.
func CellSum(name string, sum Sum) Sum {
	if sum == 0 {
		return 0
	}
	return hash(binary.BigEndian.AppendUint64([]byte(name), uint64(sum)))
}

// ListSum returns the sum of a slice whose elements have these sums.
func ListSum(elements []Sum) Sum {
	var text []byte
	for _, sum := range elements {
		text = binary.BigEndian.AppendUint64(text, uint64(sum))
	}
	return hash(text)
}

func (p Precision) fieldSum(f *Field, v reflect.Value, depth int) Sum {
	if f.Row == nil || depth > maxValueDepth {
		return p.valueSum(v, depth)
	}
	rows := make([]Sum, v.Len())
	for i := range rows {
		rows[i] = p.rowSum(f, v.Index(i), depth+1)
	}
	return ListSum(rows)
}

func (p Precision) rowSum(list *Field, row reflect.Value, depth int) (sum Sum) {
	for f := range FieldsOf(list.Row).In(row) {
		if !f.IsClosed || !p.IsOpen {
			sum += CellSum(f.Name, p.fieldSum(f, f.Get(row), depth))
		}
	}
	return sum
}

func (p Precision) valueSum(v reflect.Value, depth int) Sum {
	if depth > maxValueDepth || v.IsZero() {
		return 0
	}
	if t, isTime := reflect.TypeAssert[time.Time](v); isTime && v.Kind() == reflect.Struct {
		return p.timeSum(t)
	}
	switch kind := v.Kind(); {
	case kind == reflect.Pointer:
		sum := p.valueSum(v.Elem(), depth+1)
		if sum == 0 && v.Elem().Kind() != reflect.String { // a form cannot tell nil from "", but from 0
			return hash([]byte("pointer"))
		}
		return sum
	case kind == reflect.String && p.keepsSpace:
		return hash([]byte(v.String()))
	case kind == reflect.String:
		return hash([]byte(strings.ReplaceAll(strings.TrimSpace(v.String()), "\r\n", "\n")))
	case v.CanFloat() && p.Decimals > 0:
		return p.roundedSum(v.Float())
	case (kind == reflect.Slice || kind == reflect.Map) && v.Len() == 0:
		return 0
	case member.IsMany(v.Type()):
		elements := make([]Sum, v.Len())
		for i := range elements {
			elements[i] = p.valueSum(v.Index(i), depth+1)
		}
		return ListSum(elements)
	}
	text := textOf(v)
	if v.Kind() == reflect.Struct && isTextOfZero(text, v.Type()) { // a decimal 0 can have allocated its digits
		return 0
	}
	return hash(text)
}

// textOf returns the JSON of a value, or another text if that does not tell values apart.
func textOf(v reflect.Value) []byte {
	text, err := json.Marshal(addressOf(v))
	if err != nil { // NaN, for example
		return fmt.Append(nil, v)
	}
	if string(text) == "{}" { // it may have only unexported fields
		if s, ok := reflect.TypeAssert[fmt.Stringer](clone(v, 0).Addr()); ok {
			return []byte(s.String())
		}
	}
	return text
}

// isTextOfZero reports whether textOf returns a text for the zero value of a type. It returns false if the type's methods panic for that.
func isTextOfZero(text []byte, typ reflect.Type) bool {
	defer func() { _ = recover() }()
	return bytes.Equal(text, textOf(reflect.Zero(typ)))
}

func (p Precision) roundedSum(number float64) Sum {
	text := strconv.FormatFloat(number, 'f', min(p.Decimals, MaxDecimals), 64)
	if strings.Trim(text, "-0.") == "" {
		return 0
	}
	return hash([]byte(text))
}

func (p Precision) timeSum(t time.Time) Sum {
	switch {
	case t.IsZero():
		return 0
	case p.Layout != "":
		return hash([]byte(t.Format(p.Layout)))
	}
	return hash([]byte(t.UTC().Format(time.RFC3339Nano)))
}

func hash(text []byte) Sum {
	if len(text) == 0 {
		return 0
	}
	sum := sha256.Sum256(text)
	return Sum(binary.BigEndian.Uint64(sum[:]))
}

package value

import (
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/ui"
)

// plainNumber matches a number without groups and without an exponent. Its parts leave out the zeros that mean nothing.
var plainNumber = regexp.MustCompile(`^\+?(-?)0*(\d*)(?:\.(\d*?)0*)?$`)

// Decimal is the exact number in a column of the type numeric, such as "-1234.5". It has no zeros at its end, so equal numbers are
// equal texts. The empty one is NULL.
type Decimal string

// decimalOf keeps a text that is no number as it is.
func decimalOf(text string) Decimal {
	if Decimal(text).IsMalformed() || text == "" {
		return Decimal(text)
	}
	parts := plainNumber.FindStringSubmatch(text)
	sign, whole, fraction := parts[1], parts[2], parts[3]
	if whole+fraction == "" {
		return "0"
	}
	if whole == "" {
		whole = "0"
	}
	return Decimal(strings.TrimSuffix(sign+whole+"."+fraction, "."))
}

// IsMalformed reports whether d is neither empty nor a number. Another program can store such a value.
func (d Decimal) IsMalformed() bool {
	return d != "" && (!plainNumber.MatchString(string(d)) || !strings.ContainsAny(string(d), "0123456789"))
}

// Fits reports whether a column of the type numeric(precision, scale) can hold d without rounding it.
func (d Decimal) Fits(precision, scale int) bool {
	whole, fraction, _ := strings.Cut(strings.TrimLeft(string(d), "-0"), ".")
	return !d.IsMalformed() && len(whole) <= precision-scale && len(fraction) <= scale
}

// Digits returns the number of digits from the first one that is not zero.
func (d Decimal) Digits() int {
	return len(strings.TrimLeft(strings.Replace(string(d), ".", "", 1), "-0"))
}

// WithScale adds zeros until d has so many decimals. It is for a list, in which the points then stand below each other.
func (d Decimal) WithScale(scale int) Decimal {
	whole, fraction, _ := strings.Cut(string(d), ".")
	if d == "" || d.IsMalformed() || len(fraction) >= scale {
		return d
	}
	return Decimal(whole + "." + fraction + strings.Repeat("0", scale-len(fraction)))
}

// UnmarshalForm reads a number as people type it in a language.
func (d *Decimal) UnmarshalForm(text, language string) error {
	text = foldAmount(text)
	if text == "" {
		*d = ""
		return nil
	}
	if number, ok := readNumber(text, language); ok {
		*d = decimalOf(number)
		return nil
	}
	if _, needsLanguage := readNumber(text, "en"); needsLanguage {
		return actors.Reject("ambiguous", "it could mean two numbers. Write it like 1234 or 1.23.")
	}
	return actors.Reject("not_number", "it is no number. Write it like 1234 or 1.23.")
}

// MarshalForm returns the number for a field, which shows it with the decimal mark of the page's language.
func (d Decimal) MarshalForm() any {
	if d.IsMalformed() {
		return string(d)
	}
	return json.Number(d)
}

// UnmarshalText reads a number that has no language, and takes any other stored text as it is.
func (d *Decimal) UnmarshalText(text []byte) error {
	*d = decimalOf(string(text))
	return nil
}

// MarshalText writes the number for JSON.
func (d Decimal) MarshalText() ([]byte, error) {
	return []byte(d), nil
}

// Display implements table.Value.
func (d Decimal) Display() string {
	if d.IsMalformed() {
		return string(d)
	}
	return ui.LocalNumber(string(d))
}

// Cell implements table.Value.
func (d Decimal) Cell() (string, table.CellKind) {
	return string(d), table.NumberCell
}

// Stored implements table.Value.
func (Decimal) Stored(search string) string {
	if number, ok := readNumber(search, ui.Language); ok {
		return number
	}
	return ""
}

// Value implements driver.Valuer.
func (d Decimal) Value() (driver.Value, error) {
	return nullIfEmpty(string(d)), nil
}

// Scan implements sql.Scanner. SQLite has no exact decimals, and returns a float.
func (d *Decimal) Scan(stored any) error {
	switch stored := stored.(type) {
	case nil:
		*d = ""
	case float64:
		*d = decimalOf(strconv.FormatFloat(stored, 'f', -1, 64))
	case []byte:
		*d = decimalOf(strings.ToValidUTF8(string(stored), "\uFFFD"))
	default:
		*d = decimalOf(fmt.Sprint(stored))
	}
	return nil
}

// FitsBits reports whether a column of integers with so many bits can hold a number. Nil fits.
func FitsBits(number *int64, bits int) bool {
	return number == nil || *number>>(bits-1) == 0 || *number>>(bits-1) == -1
}

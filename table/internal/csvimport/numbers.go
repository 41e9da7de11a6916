package csvimport

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/locale"
)

var (
	// numberParts matches a number with a sign, a currency or other words around it.
	numberParts = regexp.MustCompile(`^(\P{Nd}*)(\p{Nd}(?:[\p{Nd}.,'’ ]*\p{Nd})?)(\P{Nd}*)$`)
	// unclearNumber matches 1,200 and 1.200.
	unclearNumber = regexp.MustCompile(`^[^\P{Nd}0]\p{Nd}{0,2}([.,])\p{Nd}{3}$`)
	// accountantsZero matches $- and - €.
	accountantsZero = regexp.MustCompile(`^(?:\p{Sc} ?[-–—]+|[-–—]+ ?\p{Sc})$`)
	minusLast       = regexp.MustCompile(`^(\d[\d.,'’ ]*[.,]\d+)-$`)
	withPoint       = regexp.MustCompile(`^(?:(?:\d+|\d{1,3}(?:[,'’ ]\d{2,3})+)\.\d+|\d{1,3}(?:,\d{2,3})+,\d{3})$`)
	withComma       = regexp.MustCompile(`^(?:(?:\d+|\d{1,3}(?:[.'’ ]\d{2,3})+),\d+|\d{1,3}(?:\.\d{3}){2,})$`)
)

// observeNumber keeps one unclear example for each mark.
func (c *Clues) observeNumber(cell string) {
	parts := numberParts.FindStringSubmatch(cell)
	if parts == nil {
		return
	}
	if c.Percent == "" && strings.HasSuffix(cell, "%") {
		c.Percent = cell
	}
	switch number, unclear := parts[2], unclearNumber.FindStringSubmatch(parts[2]); {
	case unclear != nil:
		if c.Doubtful++; !slices.ContainsFunc(c.Unclear, func(example string) bool { return strings.Contains(example, unclear[1]) }) {
			c.Unclear = append(c.Unclear, number)
		}
	case withPoint.MatchString(number):
		c.see(DecimalPoint)
	case withComma.MatchString(number):
		c.see(DecimalComma)
	}
}

// ofNumbers returns the notation that most clear cells suggest, and whether they prove it. A slip such as 4,75 among many 1,200 does not.
func (c Clues) ofNumbers() (n Notation, isProven bool) {
	if len(c.Seen) == 1 && c.Clear > c.Doubtful {
		return c.Seen[0], true
	}
	if len(c.Unclear) > 0 && strings.Contains(c.Unclear[0], ".") { // groups of digits are more common than three decimals
		return DecimalComma, false
	}
	return DecimalPoint, false
}

// numberForForm rewrites a number from the style of its column into what a field's form reads.
func (r reader) numberForForm(cell string, f importer.Field, s style) string {
	if strings.HasSuffix(cell, "-") {
		cell = minusLast.ReplaceAllString(cell, "-$1")
	}
	if s.hasUnit {
		cell = strings.TrimSpace(strings.TrimSuffix(cell, "%"))
	}
	if s.shift == 0 && isPlainNumber(cell) {
		return cell
	}
	if accountantsZero.MatchString(cell) {
		return strings.Trim(cell, "-–— ") + "0" // the form still refuses another currency
	}
	parts := numberParts.FindStringSubmatch(cell)
	if parts == nil {
		return cell
	}
	number, isRewritten := inNotation(parts[2], s.notation)
	if rounded := withoutFloatNoise(number); rounded != "" && !f.IsFloat && !r.into.CanRead(f.Name, cell) {
		number, isRewritten = rounded, true
	}
	if s.shift != 0 && !isRewritten {
		number = string(r.into.Locale.ReadNumber(number))
		isRewritten = number != ""
	}
	if !isRewritten {
		return cell
	}
	digits, decimals := shifted(number, s.shift)
	if decimals != "" {
		digits += string(decimalMarkOf(f, r.into.Locale)) + decimals
	}
	return parts[1] + digits + parts[3]
}

// isPlainNumber reports whether a cell is like 1234 or 12.50, which means the same in each notation.
func isPlainNumber(cell string) bool {
	rest := strings.TrimLeft(cell, "0123456789")
	return rest == "" || len(rest) <= len(".50") && strings.Trim(rest[1:], "0123456789") == "" && (rest[0] == '.' || rest[0] == ',')
}

// inNotation returns 1200 or 1.200 for 1,200, and reports whether the number is such an unclear one.
func inNotation(number string, n Notation) (string, bool) {
	unclear := unclearNumber.FindStringSubmatch(number)
	switch {
	case unclear == nil:
		return number, false
	case unclear[1] == string(n):
		return strings.Replace(number, unclear[1], ".", 1), true
	}
	return strings.Replace(number, unclear[1], "", 1), true
}

// withoutFloatNoise returns 19.99 for 19.989999999999998, which is how programs print the nearest float. It returns "" for other numbers.
func withoutFloatNoise(number string) string {
	const leastNoisy, exact, mostMeant = 15, 13, 10 // digits
	float, err := strconv.ParseFloat(strings.Replace(number, ",", ".", 1), 64)
	significant := func(number string) int {
		return len(strings.Trim(strings.NewReplacer(".", "", ",", "").Replace(number), "0"))
	}
	if err != nil || len(number) < leastNoisy || significant(number) < leastNoisy || !strings.ContainsAny(number, ".,") {
		return ""
	}
	float, _ = strconv.ParseFloat(strconv.FormatFloat(float, 'g', exact, 64), 64) // it reads what it has written
	if rounded := strconv.FormatFloat(float, 'f', -1, 64); significant(rounded) <= mostMeant {
		return rounded
	}
	return ""
}

// shifted divides a number like 1234.50 by a power of ten, which can be negative. The decimals have no zeros at their end.
func shifted(number string, places int) (digits, decimals string) {
	digits, decimals, _ = strings.Cut(number, ".")
	point := len(digits) - places
	all := strings.Repeat("0", max(0, -point)) + digits + decimals + strings.Repeat("0", max(0, -places))
	point = max(point, 0)
	return cmp.Or(strings.TrimLeft(all[:point], "0"), "0"), strings.TrimRight(all[point:], "0")
}

// decimalMarkOf returns the mark with which a form reads three decimals into a field.
func decimalMarkOf(f importer.Field, l *locale.Locale) byte {
	if f.ReadsPoint {
		return '.'
	}
	return cmp.Or(form.DecimalMark(l.Language), '.')
}

// meaningOfNumber says for people what an unclear number is in a notation.
func meaningOfNumber(l *locale.Locale, example string, n Notation) string {
	number, _ := inNotation(example, n)
	if digits, decimals, hasDecimals := strings.Cut(number, "."); hasDecimals {
		return l.Say(textThousandths, "{whole}", digits, "{fraction}", decimals)
	}
	return number
}

package form

import (
	"cmp"
	"math"
	"reflect"
	"strconv"
	"strings"
)

// arabicDecimalMark never separates groups of digits.
const arabicDecimalMark = "٫"

// number is a decimal number as text, so that it is exact. Either whole or fraction has digits.
type number struct {
	negative        bool
	whole, fraction string // the digits before and after the decimal mark
	exponent        string // as written, such as "e+3", or empty
}

// setWhole stores normalized text in an integer.
func setWhole(v reflect.Value, text string, style numberStyle) *fault {
	n, f := parseNumber(text, style, true)
	if f == ambiguousNumber {
		return notWhole.with("1000")
	}
	digits, zeros := n.significant()
	if f != nil || zeros < 0 {
		return notWhole.with("12")
	}
	if digits == "" {
		v.SetZero()
		return nil
	}
	// 20 zeros exceed every integer, so a huge exponent needs no more.
	size, err := strconv.ParseUint(digits+strings.Repeat("0", min(zeros, 20)), 10, 64)
	highest := uint64(math.MaxUint64) >> (64 - v.Type().Bits())
	if v.CanInt() {
		highest >>= 1
	}
	switch {
	case n.negative && v.CanUint():
		return negative
	case n.negative && (err != nil || size > highest+1):
		return tooLow.with("-" + strconv.FormatUint(highest+1, 10))
	case n.negative:
		v.SetInt(int64(-size))
	case err != nil || size > highest:
		return tooHigh.with(strconv.FormatUint(highest, 10))
	case v.CanInt():
		v.SetInt(int64(size))
	default:
		v.SetUint(size)
	}
	return nil
}

// setFloat stores normalized text in a float or a json.Number.
func setFloat(v reflect.Value, text string, style numberStyle) *fault {
	n, f := parseNumber(text, style, false)
	if f == ambiguousNumber && style.isTyped {
		f = ambiguousTyped
	}
	if f != nil {
		return f.with(style.localize("1234.56"))
	}
	if v.Type() == numberType {
		v.SetString(n.String())
		return nil
	}
	x, err := strconv.ParseFloat(n.String(), v.Type().Bits())
	if err == nil {
		v.SetFloat(x)
		return nil
	}
	highest := "1.7e308"
	if v.Kind() == reflect.Float32 {
		highest = "3.4e38"
	}
	if n.negative {
		return tooLow.with(style.localize("-" + highest))
	}
	return tooHigh.with(style.localize(highest))
}

// parseNumber reads normalized text. whole is true for a field that takes no decimals. The fault has no example.
func parseNumber(text string, style numberStyle, whole bool) (n number, f *fault) {
	text, n.negative = cutSign(text)
	if i := strings.IndexAny(text, "eE"); i >= 0 {
		text, n.exponent = text[:i], text[i:]
		if digits, _ := cutSign(n.exponent[1:]); !isDigits(digits) || strings.Contains(n.exponent, " ") {
			return number{}, notNumber
		}
	}
	n.whole = text
	last := strings.LastIndexAny(text, ".,")
	switch {
	case strings.Contains(text, arabicDecimalMark):
		n.whole, n.fraction, _ = strings.Cut(text, arabicDecimalMark)
	case last < 0, strings.IndexByte(text, text[last]) < last: // a mark that is repeated separates groups
	default:
		meaning := beginsDecimals
		if n.exponent == "" && isFirstGroup(text[:last]) && len(text)-last == 4 && isDigits(text[last+1:]) {
			meaning = style.roleOf(text[last], whole)
		}
		if meaning == unknownRole {
			return number{}, ambiguousNumber
		}
		if meaning == beginsDecimals {
			n.whole, n.fraction = text[:last], text[last+1:]
		}
	}
	n.whole = joinGroups(n.whole)
	if !isDigits(n.whole + n.fraction) {
		return number{}, notNumber
	}
	return n, nil
}

// cutSign removes a sign and the spaces after it, and reports whether it was a minus.
func cutSign(text string) (rest string, negative bool) {
	if text == "" || text[0] != '-' && text[0] != '+' {
		return text, false
	}
	return strings.TrimLeft(text[1:], " "), text[0] == '-'
}

// joinGroups removes the separators from groups of thousands, and from Indian groups such as 12,34,567. It returns other text as it is.
func joinGroups(text string) string {
	i := strings.IndexAny(text, ".,' ")
	if i < 0 || !isFirstGroup(text[:i]) {
		return text
	}
	groups := strings.Split(text, text[i:i+1])
	size, last := len(groups[1]), len(groups)-1
	if len(groups[last]) != 3 || size != 3 && (size != 2 || i > 2) {
		return text
	}
	for _, group := range groups[1:last] {
		if len(group) != size {
			return text
		}
	}
	return strings.Join(groups, "")
}

// isFirstGroup reports whether text can stand before a separator of thousands.
func isFirstGroup(text string) bool { return len(text) <= 3 && isDigits(text) && text[0] != '0' }

// String returns the number in the syntax of JSON.
func (n number) String() string {
	text := cmp.Or(strings.TrimLeft(n.whole, "0"), "0")
	if n.negative {
		text = "-" + text
	}
	if n.fraction != "" {
		text += "." + n.fraction
	}
	return text + n.exponent
}

// significant returns the digits without the zeros around them, and the power of ten to multiply them by. Zero has no digits.
func (n number) significant() (digits string, power int) {
	all := strings.TrimLeft(n.whole+n.fraction, "0")
	if digits = strings.TrimRight(all, "0"); digits == "" {
		return "", 0
	}
	if n.exponent != "" {
		exponent, _ := strconv.ParseInt(n.exponent[1:], 10, 31) // beyond its range, ParseInt returns the limit
		power = int(exponent)
	}
	return digits, power + len(all) - len(digits) - len(n.fraction)
}

package csvfile

import (
	"math"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// amount is the number in a cell.
type amount struct {
	value    float64
	decimals int
	slack    float64 // the tolerance for the longest sum; most comparisons need no other
}

// amountOf reads a number with a sign, and with a currency or a short unit, or hours like 7:30. It takes 1,200 and 1.200 both for 1200,
// which changes no sum if a column has three decimals throughout.
func amountOf(cell string) (a amount, isNumber bool) {
	const maxBytes, maxUnit = 40, 5
	isDigit := func(r rune) bool { return '0' <= r && r <= '9' }
	first, last := strings.IndexFunc(cell, isDigit), strings.LastIndexFunc(cell, isDigit)
	if first < 0 || len(cell) > maxBytes {
		return a, false
	}
	before, number, after := strings.TrimLeft(cell[:first], " "), cell[first:last+1], strings.TrimSpace(cell[last+1:])
	if utf8.RuneCountInString(before) > maxUnit || utf8.RuneCountInString(after) > maxUnit || isName(before) {
		return a, false
	}
	if hours, minutes, isTime := strings.Cut(number, ":"); isTime {
		h, errOfHours := strconv.Atoi(hours)
		m, errOfMinutes := strconv.Atoi(strings.TrimSuffix(minutes, ":00"))
		return amount{value: float64(60*h + m), slack: 1}, errOfHours == nil && errOfMinutes == nil
	}
	if at := strings.LastIndexAny(number, ".,"); at >= 0 {
		hasOneMark := !strings.ContainsAny(number[:at], ".,")
		if decimals := len(number) - at - 1; decimals != 3 || !hasOneMark && !strings.Contains(number[:at], number[at:at+1]) {
			a.decimals = decimals
		}
		if a.decimals > 0 && strings.Contains(number[:at], number[at:at+1]) { // a date
			return a, false
		}
	}
	for _, r := range number {
		if isDigit(r) {
			a.value = 10*a.value + float64(r-'0')
		} else if !strings.ContainsRune(".,'’", r) && !unicode.IsSpace(r) {
			return a, false
		}
	}
	if a.value /= math.Pow10(a.decimals); strings.ContainsAny(before, "-−(") || after == "-" {
		a.value = -a.value
	}
	a.slack = a.tolerance(maxAddends)
	return a, true
}

// isName reports whether the text before a number makes it a name, such as Q3, ART-003 or "Room 3". A currency such as USD, R$ or Fr. does not.
func isName(before string) bool {
	letters := strings.TrimFunc(before, func(r rune) bool { return !unicode.IsLetter(r) })
	count := utf8.RuneCountInString(letters)
	isCode := count == 3 && letters == strings.ToUpper(letters)
	hasOthers := strings.ContainsFunc(before, func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.Sc, unicode.Z) && !strings.ContainsRune(".+-−(", r)
	})
	touchesNumber := strings.HasSuffix(strings.TrimSuffix(before, "-"), letters)
	return hasOthers || count > 0 && (touchesNumber || count > 2 && !isCode)
}

// tolerance returns by how much an amount can differ from the sum of some cells, if a spreadsheet shows them rounded.
func (a amount) tolerance(addends int) float64 {
	const leastRoundedWhole, floatError = 1000, 1e-11
	if a.decimals == 0 && math.Abs(a.value) < leastRoundedWhole {
		return floatError
	}
	return (0.5+math.Sqrt(float64(addends))/2)/math.Pow10(a.decimals) + floatError*math.Abs(a.value)
}

func (a amount) equals(sum float64, addends int) bool {
	distance := math.Abs(a.value - sum)
	return (distance <= a.slack || addends > maxAddends) && distance <= a.tolerance(addends)
}

// grain returns the distance between amounts that are as round as this one.
func (a amount) grain() float64 {
	for _, grain := range [...]float64{1000, 100, 10, 5, 1, 0.5} {
		if math.Mod(a.value, grain) == 0 {
			return grain
		}
	}
	return 2 * a.tolerance(2)
}

package csvimport

// A form reads 1,200 in the language of its page, and refuses 03/04/2027. A file can come from any country. So the functions of this file
// read such cells in the notation of their column, and rewrite them for the form.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/width"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// Notation says how a column writes dates or numbers. It is "" if that is not known.
type Notation string

// The notations.
const (
	DayFirst     Notation = "day"
	MonthFirst   Notation = "month"
	DecimalPoint Notation = "."
	DecimalComma Notation = ","
)

// Clues are what all cells of a column show of their notation.
type Clues struct {
	Seen    []Notation `json:"seen,omitempty"`    // of the cells that can be read in only one way
	Unclear []string   `json:"unclear,omitempty"` // examples of the others

	// Only dates have these.
	Mark          string `json:"mark,omitempty"` // between the day and the month of the last one
	HasShortYears bool   `json:"has_short_years,omitempty"`
}

func (c *Clues) see(n Notation) {
	if !slices.Contains(c.Seen, n) {
		c.Seen = append(c.Seen, n)
	}
}

// needsAnswer reports whether the column has unclear cells, and no others that agree on a notation.
func (c Clues) needsAnswer() bool {
	return len(c.Unclear) > 0 && len(c.Seen) != 1
}

// or returns the notation on which the cells agree, or else the user's answer.
func (c Clues) or(answer Notation) Notation {
	if len(c.Seen) == 1 {
		return c.Seen[0]
	}
	return answer
}

// narrow returns a cell with ordinary spaces, and without full-width digits and marks.
func narrow(cell string) string {
	return tidy.Words(width.Fold.String(cell))
}

var (
	// numberParts matches a number with a sign, a currency or other words around it.
	numberParts = regexp.MustCompile(`^(\P{Nd}*)(\p{Nd}(?:[\p{Nd}.,'’ ]*\p{Nd})?)(\P{Nd}*)$`)
	// unclearNumber matches 1,200 and 1.200.
	unclearNumber = regexp.MustCompile(`^[^\P{Nd}0]\p{Nd}{0,2}([.,])\p{Nd}{3}$`)
	minusLast     = regexp.MustCompile(`^(\d[\d.,'’ ]*[.,]\d+)-$`)
	withPoint     = regexp.MustCompile(`^(?:(?:\d+|\d{1,3}(?:[,'’ ]\d{2,3})+)\.\d+|\d{1,3}(?:,\d{2,3})+,\d{3})$`)
	withComma     = regexp.MustCompile(`^(?:(?:\d+|\d{1,3}(?:[.'’ ]\d{2,3})+),\d+|\d{1,3}(?:\.\d{3}){2,})$`)
)

// observeNumber keeps one unclear example for each mark.
func (c *Clues) observeNumber(cell string) {
	parts := numberParts.FindStringSubmatch(cell)
	if parts == nil {
		return
	}
	switch number, unclear := parts[2], unclearNumber.FindStringSubmatch(parts[2]); {
	case unclear != nil:
		if !slices.ContainsFunc(c.Unclear, func(example string) bool { return strings.Contains(example, unclear[1]) }) {
			c.Unclear = append(c.Unclear, number)
		}
	case withPoint.MatchString(number):
		c.see(DecimalPoint)
	case withComma.MatchString(number):
		c.see(DecimalComma)
	}
}

// numberForForm rewrites 1,200 from the notation of its column into that of a field's form. It is 1200 if the comma separates groups,
// and otherwise 1.2 or 1,2. All other numbers mean the same in each language. It also moves the minus of 12,50- to the front.
func numberForForm(cell string, n Notation, decimalMark byte) string {
	cell = minusLast.ReplaceAllString(cell, "-$1")
	parts := numberParts.FindStringSubmatch(cell)
	if parts == nil {
		return cell
	}
	unclear := unclearNumber.FindStringSubmatch(parts[2])
	if unclear == nil {
		return cell
	}
	number, rest, _ := strings.Cut(parts[2], unclear[1])
	if unclear[1] != string(n) {
		number += rest
	} else if decimals := strings.TrimRight(rest, "0"); decimals != "" {
		number += string(decimalMark) + decimals
	}
	return parts[1] + number + parts[3]
}

// decimalMarkOf returns the mark with which a form reads three decimals into a field.
func decimalMarkOf(f rows.ImportField, l *locale.Locale) byte {
	if f.ReadsPoint {
		return '.'
	}
	return cmp.Or(form.DecimalMark(l.Language), '.')
}

// The last two groups of each expression are the year and what follows it, such as a time.
var (
	yearLast      = regexp.MustCompile(`^(\d\d?)([-/.]) ?(\d\d?)[-/.] ?(\d{4})\.?(\D.*|)$`)
	dayBeforeName = regexp.MustCompile(`(?i)^(?:\pL+\.?,? )?(\d\d?)(?:st|nd|rd|th)?[-./ ]+(\pL+)[-./, ]+(\d{4})(\D.*|)$`)
	dayAfterName  = regexp.MustCompile(`(?i)^(?:\pL+\.?,? )?(\pL+)[-./ ]+(\d\d?)(?:st|nd|rd|th)?[-./, ]+(\d{4})(\D.*|)$`)
	withoutDashes = regexp.MustCompile(`^((?:19|20)\d\d)(\d\d)(\d\d)$`)
)

// shortYear matches 3/24/27, 24.03.27 and 4-Mar-27. It does not match 27-03-04, which begins with the year in some countries.
var shortYear = regexp.MustCompile(`^(\d\d?[./] ?\d\d?[./] ?|\d\d?[-./] ?\pL+[-./ ]+)(\d\d)([ ,].*|)$`)

// withCentury turns 3/24/27 into 3/24/2027. It returns any other cell as it is, and so do the years 30 to 49, which can be a birth or
// a due date. The form then asks for four digits.
func withCentury(cell string) string {
	switch parts := shortYear.FindStringSubmatch(cell); {
	case parts == nil:
	case whole(parts[2]) < 30:
		return parts[1] + "20" + parts[2] + parts[3]
	case whole(parts[2]) >= 50:
		return parts[1] + "19" + parts[2] + parts[3]
	}
	return cell
}

func (c *Clues) observeDate(cell string) {
	c.HasShortYears = c.HasShortYears || shortYear.MatchString(cell)
	parts := yearLast.FindStringSubmatch(withCentury(cell))
	if parts == nil {
		return
	}
	if c.Mark != "" && c.Mark != parts[2] { // 4.3.2027 says nothing about 03/04/2027
		c.see(DayFirst)
		c.see(MonthFirst)
	}
	c.Mark = parts[2]
	first, second := whole(parts[1]), whole(parts[3])
	switch {
	case first > 12 && second > 12, first > 31, second > 31:
	case first > 12:
		c.see(DayFirst)
	case second > 12:
		c.see(MonthFirst)
	case first != second:
		if c.Unclear == nil {
			c.Unclear = []string{strings.TrimSuffix(cell, parts[5])}
		}
		if parts[2] == "." { // forms read 4.3.2027 in this way too
			c.see(DayFirst)
		}
	}
}

// dateForForm turns 03/04/2027, 4 Mar 2027 and 20270304 into the form 2027-03-04. It leaves other notations to the form.
func dateForForm(cell string, n Notation, months []string) string {
	cell = withCentury(cell)
	if parts := yearLast.FindStringSubmatch(cell); parts != nil {
		day, month := whole(parts[1]), whole(parts[3])
		if month > 12 || day <= 12 && n == MonthFirst {
			day, month = month, day
		}
		return isoDate(parts[4], month, day) + parts[5]
	}
	if parts := dayBeforeName.FindStringSubmatch(cell); parts != nil && monthOf(parts[2], months) > 0 {
		return isoDate(parts[3], monthOf(parts[2], months), whole(parts[1])) + parts[4]
	}
	if parts := dayAfterName.FindStringSubmatch(cell); parts != nil && monthOf(parts[1], months) > 0 {
		return isoDate(parts[3], monthOf(parts[1], months), whole(parts[2])) + parts[4]
	}
	return withoutDashes.ReplaceAllString(cell, "$1-$2-$3")
}

func isoDate(year string, month, day int) string {
	return fmt.Sprintf("%s-%02d-%02d", year, month, day)
}

// monthOf returns the number of a month's name in English or among the names of a locale, or 0.
func monthOf(name string, local []string) int {
	if strings.EqualFold(name, "Mrz") { // as a German Excel writes it
		return int(time.March)
	}
	var found []int
	for i, month := range local {
		if strings.EqualFold(strings.TrimSuffix(month, "."), name) && !slices.Contains(found, i%12+1) {
			found = append(found, i%12+1)
		}
	}
	if len(found) == 1 { // two months can begin alike
		return found[0]
	}
	for month := time.January; month <= time.December; month++ {
		if len(name) >= 3 && strings.HasPrefix(strings.ToLower(month.String()), strings.ToLower(name)) {
			return int(month)
		}
	}
	return 0
}

func whole(digits string) int {
	n, _ := strconv.Atoi(digits) // an expression has matched them
	return n
}

// Readings returns the two meanings of an unclear example for people: with the day first and the month first, or with a decimal point
// and a decimal comma.
func Readings(l *locale.Locale, example string) map[Notation]string {
	if yearLast.MatchString(withCentury(example)) {
		return map[Notation]string{DayFirst: longDate(l, example, DayFirst), MonthFirst: longDate(l, example, MonthFirst)}
	}
	digits, decimals, _ := strings.Cut(strings.Replace(example, ",", ".", 1), ".")
	readings := map[Notation]string{DecimalPoint: digits + decimals, DecimalComma: digits + decimals}
	readings[Notation(example[len(digits):len(digits)+1])] = l.Say(textThousandths, "{whole}", digits, "{fraction}", decimals)
	return readings
}

// longDate writes a cell of digits with the name of its month.
func longDate(l *locale.Locale, cell string, n Notation) string {
	iso := dateForForm(cell, n, nil)
	day, err := time.Parse(time.DateOnly, iso)
	if err != nil {
		return iso
	}
	return l.Say(textLongDate, "{day}", strconv.Itoa(day.Day()), "{month}", l.MonthNames()[day.Month()-1], "{year}", strconv.Itoa(day.Year()))
}

package csvimport

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/web"
)

// usualFirstYear is the first of the hundred years that two digits mean, unless the user chooses others.
const usualFirstYear = 1950

// yearAndRest has two groups: a year of two or four digits, and what follows it, such as a time.
const yearAndRest = `(\d{4}|\d\d)(?:\.?([^\d:.].*)|\.?)$`

var (
	yearLast      = regexp.MustCompile(`^(\d\d?)([-/.]) ?(\d\d?)[-/.] ?` + yearAndRest)
	dayBeforeName = regexp.MustCompile(`(?i)^(?:\pL+\.?,? )?(\d\d?)(?:st|nd|rd|th)?[-./ ]+(\pL+)[-./, ]+` + yearAndRest)
	dayAfterName  = regexp.MustCompile(`(?i)^(?:\pL+\.?,? )?(\pL+)[-./ ]+(\d\d?)(?:st|nd|rd|th)?[-./, ]+` + yearAndRest)
	withoutDashes = regexp.MustCompile(`^((?:19|20)\d\d)(\d\d)(\d\d)$`)

	// dayAndTime has a day that begins with its year, and a time.
	dayAndTime = regexp.MustCompile(`^(\d{4}[-/.]\d\d?[-/.]\d\d?)[T ,]+\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)?(?: ?[\pL.]{1,4})?$`)
	// zoned has a time with all before it, and then the sign, the hours and the minutes of its offset.
	zoned    = regexp.MustCompile(`^(.*\d:\d\d(?:[.,]\d+)?(?: ?[AaPp][Mm])?) ?(?:Z|UTC|GMT|(?:UTC|GMT)?([-+])(\d\d):?(\d\d)?)$`)
	midnight = regexp.MustCompile(`^[^:]*[T ]00?:00(?::00(?:\.0+)?)?(?:[^\d:.].*)?$`)
)

func (c *Clues) observeDate(cell string) {
	if strings.Contains(cell, ":") {
		c.HasTimes = c.HasTimes || !midnight.MatchString(cell)
		if c.Zoned == "" && zoned.MatchString(cell) {
			c.Zoned = cell
		}
	}
	if len(cell) < len("1/1/27") || beginsWithYear(cell) {
		return
	}
	for _, pattern := range []*regexp.Regexp{yearLast, dayBeforeName, dayAfterName} {
		parts := pattern.FindStringSubmatch(cell)
		if parts == nil {
			continue
		}
		year, day := parts[len(parts)-2], strings.TrimSuffix(cell, parts[len(parts)-1])
		if isOpen := len(year) == 2 && whole(year) >= 30; len(year) == 2 && (c.ShortYear == "" || isOpen && !c.HasOpenYears) {
			c.ShortYear, c.HasOpenYears = day, isOpen
		}
		if pattern == yearLast {
			c.observeOrder(day, whole(parts[1]), parts[2], whole(parts[3]), year)
		}
		return
	}
}

func (c *Clues) observeOrder(example string, first int, mark string, second int, year string) {
	if !strings.Contains(c.Marks, mark) {
		c.Marks += mark
	}
	switch mayBeginWithYear := len(year) == 2 && (mark == "-" || first > 31) && second <= 12 && whole(year) <= 31; {
	case mayBeginWithYear, first <= 12 && second <= 12 && first != second:
		if c.Doubtful++; c.Unclear == nil {
			c.Unclear = []string{example}
		}
	case first > 12 && second > 12, first > 31, second > 31:
	case first > 12:
		c.see(DayFirst)
	case second > 12:
		c.see(MonthFirst)
	}
}

// ofDates returns the order that the clear cells suggest, and whether they prove it. Three of five random dates are clear, so a few
// among many others may be slips. 4.3.2027 says nothing about 03/04/2027, and forms read it with the day first too.
func (c Clues) ofDates() (n Notation, isProven bool) {
	switch {
	case c.Marks == "." && !slices.Contains(c.Seen, MonthFirst):
		return DayFirst, true
	case len(c.Seen) == 1:
		return c.Seen[0], len(c.Marks) == 1 && (c.Clear >= c.Doubtful || c.Clear > 1 && 3*c.Clear >= c.Doubtful)
	}
	return DayFirst, false
}

func beginsWithYear(cell string) bool {
	return len(cell) > 4 && strings.Trim(cell[:4], "0123456789") == "" && strings.ContainsRune("-/.", rune(cell[4]))
}

// dateForForm turns 03/04/2027, 4 Mar 27 and 20270304 into the form 2027-03-04. It leaves other notations to the form.
func dateForForm(cell string, s style, months []string) string {
	if beginsWithYear(cell) {
		return cell
	}
	if parts := yearLast.FindStringSubmatch(cell); parts != nil {
		day, month, year := whole(parts[1]), whole(parts[3]), parts[4]
		if s.notation == YearFirst && len(year) == 2 {
			day, year = whole(year), fmt.Sprintf("%02d", day)
		} else if month > 12 || day <= 12 && s.notation == MonthFirst {
			day, month = month, day
		}
		return s.isoDate(year, month, day) + parts[5]
	}
	if parts := dayBeforeName.FindStringSubmatch(cell); parts != nil && monthOf(parts[2], months) > 0 {
		return s.isoDate(parts[3], monthOf(parts[2], months), whole(parts[1])) + parts[4]
	}
	if parts := dayAfterName.FindStringSubmatch(cell); parts != nil && monthOf(parts[1], months) > 0 {
		return s.isoDate(parts[3], monthOf(parts[1], months), whole(parts[2])) + parts[4]
	}
	return withoutDashes.ReplaceAllString(cell, "$1-$2-$3")
}

func (s style) isoDate(year string, month, day int) string {
	if len(year) == 2 {
		year = strconv.Itoa(s.firstYear + (whole(year)+100-s.firstYear%100)%100)
	}
	return fmt.Sprintf("%s-%02d-%02d", year, month, day)
}

// timeForForm gives a result of dateForForm the parts that a field holds: no zone, no time, or midnight in place of none.
func timeForForm(text string, f importer.Field, s style) string {
	if !strings.Contains(text, ":") {
		if f.NeedsTime && beginsWithYear(text) && !strings.Contains(text, " ") {
			return text + " 00:00"
		}
		return text
	}
	if parts := zoned.FindStringSubmatch(text); parts != nil && !f.ReadsZone {
		offset := time.Duration(whole(parts[2]+parts[3]))*time.Hour + time.Duration(whole(parts[2]+parts[4]))*time.Minute
		text = inZone(parts[1], offset, s.zone, text)
	}
	if parts := dayAndTime.FindStringSubmatch(text); parts != nil && f.IsDay {
		return parts[1]
	}
	return text
}

// zones has the results of time.LoadLocation, which reads a file each time.
var zones sync.Map

// zoneNamed returns nil if this machine lacks the zone.
func zoneNamed(name string) *time.Location {
	zone, isKnown := zones.Load(name)
	if !isKnown {
		zone, _ = time.LoadLocation(name)
		zones.Store(name, zone)
	}
	return zone.(*time.Location)
}

// inZone returns what the clocks of a zone show at a time with an offset, or else the cell, which the form then refuses.
func inZone(clock string, offset time.Duration, zone, cell string) string {
	if zone == asWritten {
		return clock
	}
	at, problems, err := web.Decode[time.Time](url.Values{"value": {clock}}, web.DecodeOptions{Location: time.UTC})
	if err != nil || len(problems) > 0 || zoneNamed(zone) == nil {
		return cell
	}
	return at.Add(-offset).In(zoneNamed(zone)).Format(time.DateTime)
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

// meaningOfDate writes a cell with the name of its month. It returns "" if a style makes no day of it.
func (r reader) meaningOfDate(cell string, s style) string {
	day, err := time.Parse(time.DateOnly, dateForForm(cell, s, r.months))
	if err != nil {
		return ""
	}
	return r.longDate(day)
}

// dayNumber matches what a spreadsheet saves of a date from 1927 on, if its cell has lost the format. The fraction is the time.
var dayNumber = regexp.MustCompile(`^\s*([1-9]\d{4})(?:[.,]\d+)?\s*$`)

// dayOfNumber counts as most spreadsheets do. Some count from 1904, and a file does not say which, so the result is only for a message.
func dayOfNumber(cell string) time.Time {
	return time.Date(1899, time.December, 30+whole(dayNumber.FindStringSubmatch(cell)[1]), 0, 0, 0, 0, time.UTC)
}

func (r reader) longDate(day time.Time) string {
	return r.say(textLongDate, "{day}", strconv.Itoa(day.Day()), "{month}", r.months[day.Month()-1], "{year}", strconv.Itoa(day.Year()))
}

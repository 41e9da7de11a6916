package value

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"example.com/myapp/internal/ui"
)

// Unformat reads a text that Format can have written for the type of a value, and returns it as the database writes it: 1250 for $12.50,
// and 2026-03-04 for Mar 4, 2026. It returns "" for any other text or type.
func Unformat(text string, like any) string {
	switch dereference(like).(type) {
	case int, int64, float64, Decimal:
		if number, ok := readNumber(text, ui.Language); ok {
			return number
		}
	case Money:
		if amount, err := readAmount(text, ui.Language); err == nil {
			return strconv.FormatInt(int64(amount), 10)
		}
	case Date, DateTime:
		return localCalendar.unformat(text)
	}
	return ""
}

func (c calendar) unformat(text string) string {
	simple := func(s string) string { return Line(strings.ReplaceAll(s, ",", " ")) }
	capitals := strings.ToUpper(simple(text)) // package time takes a month in any case, but only PM
	english := []string{capitals}
	for i, month := range slices.Concat(c.longMonths, c.shortMonths) {
		english = append(english, strings.Replace(capitals, strings.ToUpper(month), time.Month(i%12 + 1).String()[:3], 1))
	}
	for _, text := range english {
		if t, err := time.Parse(simple(c.day), text); err == nil {
			return t.Format(time.DateOnly)
		}
		if t, err := time.Parse(simple(c.moment), text); err == nil {
			return t.Format("2006-01-02 15:04")
		}
	}
	var typed Date
	_ = typed.UnmarshalText([]byte(text)) // it stays empty if the text is no day
	return string(typed)
}

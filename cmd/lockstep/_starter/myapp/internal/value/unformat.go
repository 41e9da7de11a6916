package value

import (
	"slices"
	"strings"
	"time"
)

// unformat reads a day or a time as a list shows it, and returns it as the database writes it: 2026-03-04 for Mar 4, 2026. It returns ""
// for any other text.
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

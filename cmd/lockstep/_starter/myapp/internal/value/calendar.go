package value

import (
	"slices"
	"strings"
	"time"

	"github.com/goodsign/monday"
	"golang.org/x/text/language"

	"example.com/myapp/internal/ui"
)

// calendar is how a language writes days and times.
type calendar struct {
	day, moment             string // layouts of package time
	shortMonths, longMonths []string
}

var localCalendar = calendarOf(ui.Language)

// calendarOf returns the nearest calendar that package monday has. If it has none for the language, days are like 2026-03-24.
func calendarOf(tag string) calendar {
	locales := monday.ListLocales()
	var tags []language.Tag
	for _, locale := range locales {
		tags = append(tags, language.Make(string(locale)))
	}
	_, nearest, confidence := language.NewMatcher(tags).Match(language.MustParse(tag))
	locale := locales[nearest]
	day := strings.Replace(monday.MediumFormatsByLocale[locale], "Jan 02", "Jan 2", 1)
	if confidence < language.High || day == "" {
		return calendar{day: time.DateOnly, moment: "2006-01-02 15:04"}
	}
	c := calendar{day: day, moment: day + ", 15:04"}
	if strings.Contains(monday.TimeFormatsByLocale[locale], "PM") {
		c.moment = day + ", 3:04 PM"
	}
	for month := time.January; month <= time.December; month++ {
		first := time.Date(2026, month, 1, 0, 0, 0, 0, time.UTC)
		c.shortMonths = append(c.shortMonths, monday.Format(first, "Jan", locale))
		c.longMonths = append(c.longMonths, monday.Format(first, "January", locale))
	}
	return c
}

// reformat changes the layout of a time, and translates its month. It returns any other text as it is.
func (c calendar) reformat(text, from, to string) string {
	t, err := time.Parse(from, text)
	if err != nil {
		return text
	}
	if c.shortMonths == nil {
		return t.Format(to)
	}
	return strings.Replace(t.Format(to), t.Month().String()[:3], c.shortMonths[t.Month()-1], 1)
}

// MonthNames returns the long and the short names of the months in ui.Language.
func MonthNames() []string {
	return slices.Concat(localCalendar.longMonths, localCalendar.shortMonths)
}

package value

import (
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
)

const (
	exactLayout = time.DateTime + ".999999999"
	inputLayout = "2006-01-02T15:04:05"
)

var (
	// threeNumbers matches the day at the start of a text.
	threeNumbers = regexp.MustCompile(`^\d+[-./] ?\d+[-./] ?\d+`)
	// fullYear matches a day whose year has four digits. A date input sends 0027 if the user types 27.
	fullYear = regexp.MustCompile(`^[1-9]\d{3}\D|\D[1-9]\d{3}$`)
	// unclearOrder matches 03/04/2026, which is in March or in April.
	unclearOrder = regexp.MustCompile(`^\d\d?[-/]`)
	// noZone is the location of a time that was entered without an offset.
	noZone = time.FixedZone("none", 0)
)

// Date is a day, such as "2026-03-04". The empty one is NULL. Compare two with < and >.
type Date string

// UnmarshalText reads what a date input sends.
func (d *Date) UnmarshalText(text []byte) error {
	typed := simplify(string(text))
	if typed == "" {
		*d = ""
		return nil
	}
	t, err := readTime(typed, "not_date")
	if err != nil {
		return err
	}
	if t.Format(time.TimeOnly) != "00:00:00" {
		return actors.Reject("not_date", "it has a time. Enter only the day.")
	}
	*d = Date(t.Format(time.DateOnly))
	return nil
}

// UnmarshalForm reads what a visitor sends.
func (d *Date) UnmarshalForm(text, _ string) error {
	return d.UnmarshalText([]byte(text))
}

// UnmarshalJSON takes any stored text.
func (d *Date) UnmarshalJSON(document []byte) error {
	return json.Unmarshal(document, (*string)(d))
}

// IsMalformed reports whether d is neither empty nor a day. Another program can store such a text.
func (d Date) IsMalformed() bool {
	return isMalformed(string(d), time.DateOnly)
}

// MarshalText writes what a date input shows.
func (d Date) MarshalText() ([]byte, error) {
	return []byte(d), nil
}

// Display implements table.Value.
func (d Date) Display() string {
	return localCalendar.reformat(string(d), time.DateOnly, localCalendar.day)
}

// Cell implements table.Value.
func (d Date) Cell() (string, table.CellKind) {
	return string(d), table.DateCell
}

// Stored implements table.Value.
func (Date) Stored(search string) string {
	return localCalendar.unformat(search)
}

// Value implements driver.Valuer.
func (d Date) Value() (driver.Value, error) {
	return nullIfEmpty(string(d)), nil
}

// Scan implements sql.Scanner.
func (d *Date) Scan(stored any) error {
	*d = Date(storedText(stored, time.DateOnly))
	return nil
}

// DateTime is a day with a time, such as "2026-03-04 09:05:00". It has no zone, so all users see the time that was entered. The empty one
// is NULL. Compare two with < and >.
type DateTime string

// In returns the instant at which the clocks of a zone show d.
func (d DateTime) In(zone *time.Location) (time.Time, error) {
	return time.ParseInLocation(time.DateTime, string(d), zone)
}

// UnmarshalText reads what a datetime-local input sends.
func (d *DateTime) UnmarshalText(text []byte) error {
	typed := simplify(string(text))
	if typed == "" {
		*d = ""
		return nil
	}
	t, err := readTime(typed, "not_time")
	switch {
	case err != nil:
		return err
	case !strings.Contains(typed, ":"):
		return actors.Reject("not_time", "it has no time of day.")
	case t.Location() != noZone:
		return actors.Reject("not_time", "it has a time zone. Enter the local time.")
	}
	*d = DateTime(t.Format(time.DateTime))
	return nil
}

// UnmarshalForm reads what a visitor sends.
func (d *DateTime) UnmarshalForm(text, _ string) error {
	return d.UnmarshalText([]byte(text))
}

// MarshalForm returns what a datetime-local input shows, which cannot hold microseconds.
func (d DateTime) MarshalForm() any {
	return d.shortest(inputLayout)
}

// UnmarshalJSON reads what MarshalText writes, and takes any other stored text as it is.
func (d *DateTime) UnmarshalJSON(document []byte) error {
	if err := json.Unmarshal(document, (*string)(d)); err != nil {
		return err
	}
	for _, layout := range []string{inputLayout, "2006-01-02T15:04", "2006-01-02 15:04"} {
		if t, err := time.Parse(layout, string(*d)); err == nil {
			*d = DateTime(t.Format(exactLayout))
		}
	}
	return nil
}

// MarshalText writes the time for JSON: 2026-03-04T09:05.
func (d DateTime) MarshalText() ([]byte, error) {
	return []byte(d.shortest(inputLayout + ".999999999")), nil
}

// shortest writes d without its seconds if they are zero.
func (d DateTime) shortest(layout string) string {
	t, err := d.In(time.UTC)
	if err != nil {
		return string(d)
	}
	return strings.TrimSuffix(t.Format(layout), ":00")
}

// IsMalformed reports whether d is neither empty nor a day with a time. Another program can store such a text.
func (d DateTime) IsMalformed() bool {
	return isMalformed(string(d), time.DateTime)
}

// Display implements table.Value.
func (d DateTime) Display() string {
	return localCalendar.reformat(string(d), time.DateTime, localCalendar.moment)
}

// Cell implements table.Value.
func (d DateTime) Cell() (string, table.CellKind) {
	return string(d), table.DateCell
}

// Stored implements table.Value.
func (DateTime) Stored(search string) string {
	return localCalendar.unformat(search)
}

// Value implements driver.Valuer.
func (d DateTime) Value() (driver.Value, error) {
	return nullIfEmpty(string(d)), nil
}

// Scan implements sql.Scanner.
func (d *DateTime) Scan(stored any) error {
	*d = DateTime(storedText(stored, exactLayout))
	return nil
}

// readTime reads a day with an optional time, such as 2026-03-24T09:05 or 24.3.2026. Its error is a rejection with the code.
func readTime(typed, code string) (time.Time, error) {
	day := threeNumbers.FindString(typed)
	switch {
	case day == "":
		return time.Time{}, actors.Reject(code, "it needs the year, the month and the day as numbers, like 2026-03-24.")
	case !fullYear.MatchString(day):
		return time.Time{}, actors.Reject(code, "the year must be from 1000 to 9999. Write all four digits.")
	case unclearOrder.MatchString(day):
		return time.Time{}, actors.Reject(code, "the order of day and month differs by country. Write it like 2026-03-24.")
	}
	if t, ok := decodeTime(typed); ok {
		return t, nil
	}
	if _, ok := decodeTime(day); ok {
		return time.Time{}, actors.Reject(code, "what follows the day is no time from 00:00 to 23:59.")
	}
	return time.Time{}, actors.Reject(code, "there is no such day.")
}

func decodeTime(text string) (time.Time, bool) {
	t, problems, err := web.Decode[time.Time](url.Values{"value": {text}}, web.DecodeOptions{Location: noZone})
	return t, err == nil && len(problems) == 0
}

func isMalformed(text, layout string) bool {
	t, err := time.Parse(layout, text)
	return text != "" && (err != nil || t.Year() == 0) // browsers have no year 0
}

func nullIfEmpty(text string) driver.Value {
	if text == "" {
		return nil
	}
	return text
}

func storedText(stored any, layout string) string {
	switch stored := stored.(type) {
	case nil:
		return ""
	case time.Time:
		return stored.Format(layout)
	}
	return fmt.Sprint(stored) // SQLite stores whatever another program gives it, and one such row must not break the list
}

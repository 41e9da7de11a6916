package value

import (
	"database/sql/driver"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Date is a day, such as "2026-03-04". The empty one is NULL. Compare two with < and >.
type Date string

// UnmarshalText reads what a date input sends.
func (d *Date) UnmarshalText(text []byte) error {
	day, ok := parse(string(text), time.DateOnly, "2006-1-2")
	if !ok {
		return actors.Reject("not_date", "write it like 2026-03-24.")
	}
	*d = Date(day)
	return nil
}

// MarshalText writes what a date input shows.
func (d Date) MarshalText() ([]byte, error) {
	return []byte(d), nil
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
	moment, ok := parse(strings.Replace(string(text), "T", " ", 1), time.DateTime, "2006-1-2 15:04", "2006-1-2 15:04:05")
	if !ok {
		return actors.Reject("not_time", "write it like 2026-03-24 09:05.")
	}
	*d = DateTime(moment)
	return nil
}

// MarshalText writes what a datetime-local input shows.
func (d DateTime) MarshalText() ([]byte, error) {
	return []byte(strings.TrimSuffix(reformat(string(d), time.DateTime, "2006-01-02T15:04:05"), ":00")), nil
}

// Value implements driver.Valuer.
func (d DateTime) Value() (driver.Value, error) {
	return nullIfEmpty(string(d)), nil
}

// Scan implements sql.Scanner.
func (d *DateTime) Scan(stored any) error {
	*d = DateTime(storedText(stored, time.DateTime+".999999999"))
	return nil
}

// parse returns a text in the stored layout, and reports whether it is empty or has one of the accepted layouts.
func parse(text, stored string, accepted ...string) (string, bool) {
	for _, layout := range accepted {
		if t, err := time.Parse(layout, text); err == nil && t.Year() > 0 { // PostgreSQL has no year 0
			return t.Format(stored), true
		}
	}
	return "", text == ""
}

// reformat changes the layout of a time. It returns any other text as it is.
func reformat(text, from, to string) string {
	t, err := time.Parse(from, text)
	if err != nil {
		return text
	}
	return t.Format(to)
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

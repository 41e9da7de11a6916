package untyped

import (
	"time"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
)

// When is a point in time: now, after a delay on the database's clock, or at a given instant. The zero value is now.
type When struct {
	After time.Duration // from the database's now; used if At is zero
	At    time.Time

	calendar string // of Daily and Cron: a location's name and an expression
}

// Check returns an *InvalidTime or *InvalidSchedule if w cannot be stored. The longest duration ends within three centuries.
func (w When) Check() error {
	if w.calendar != "" {
		return checkCalendar(w.calendar)
	}
	if year := w.At.UTC().Year(); year < 0 || year > 9999 {
		return &actorerrors.InvalidTime{Time: w.At}
	}
	return nil
}

// From resolves w against now.
func (w When) From(now time.Time) time.Time {
	if w.calendar != "" {
		return nextOccurrence(w.calendar, now)
	}
	if w.At.IsZero() {
		return now.Add(w.After)
	}
	return w.At
}

// CatchUpPolicy says what happens to occurrences of a recurring reminder that came due while nothing ran.
type CatchUpPolicy string

// Latest is actors.Latest.
const Latest CatchUpPolicy = "latest"

// Reminder is a reminder as its own actor sees it.
type Reminder struct {
	Operation string
	Key       string
	Next      time.Time
	Interval  time.Duration // of Every, or zero
	Calendar  string        // of Daily or Cron: a location and an expression, or ""
	CatchUp   CatchUpPolicy
}

package actors

import "time"

// When is a point in time: now, after a delay on the database's clock, or at a given instant. The zero value is now.
type When struct {
	After time.Duration // from the database's now; used if At is zero
	At    time.Time

	calendar string // of Daily and Cron: a location's name and an expression
}

// InvalidTime reports a time that cannot be stored: one outside the years 0 to 9999.
type InvalidTime struct{ Time time.Time }

func (e *InvalidTime) Error() string {
	return e.Time.UTC().Format("2006-01-02") + " cannot be stored: a time must be in the years 0 to 9999"
}

// check returns an *InvalidTime or *InvalidSchedule if w cannot be stored. The longest duration ends within three centuries.
func (w When) check() error {
	if w.calendar != "" {
		return checkCalendar(w.calendar)
	}
	if year := w.At.UTC().Year(); year < 0 || year > 9999 {
		return &InvalidTime{w.At}
	}
	return nil
}

// In is d after the database's now, read when it is written; a negative d is now.
func In(d time.Duration) When { return When{After: max(d, 0)} }

// At is the instant t; one that has passed is now. One outside the years 0 to 9999 is refused with *InvalidTime.
func At(t time.Time) When { return When{At: t} }

// From resolves w against now.
func (w When) From(now time.Time) time.Time {
	if w.calendar != "" {
		return NextOccurrence(w.calendar, now)
	}
	if w.At.IsZero() {
		return now.Add(w.After)
	}
	return w.At
}

// CatchUpPolicy says what happens to occurrences of a recurring reminder that came due while nothing ran.
type CatchUpPolicy string

const (
	// Latest sends one message for all missed occurrences and keeps the original schedule. It is the default.
	Latest CatchUpPolicy = "latest"
	// All sends one message for each missed occurrence, a bounded number at a time.
	All CatchUpPolicy = "all"
)

// ScheduleOption refines Schedule, Cancel and Scheduled.
type ScheduleOption func(*ReminderIntent)

// Key distinguishes several reminders of one message. Without it, a message has one reminder.
func Key(key string) ScheduleOption { return func(r *ReminderIntent) { r.Key = key } }

// Every repeats the reminder at multiples of d after its first due time; d is at least a millisecond.
func Every(d time.Duration) ScheduleOption { return func(r *ReminderIntent) { r.Interval = d } }

// CatchUp sets what happens to missed occurrences.
func CatchUp(p CatchUpPolicy) ScheduleOption { return func(r *ReminderIntent) { r.CatchUp = p } }

// CallOption refines Ask, Tell, TellTx and Send.
type CallOption func(*Call)

// IdempotencyKey makes a repeated call the same message: the same key with the same operation and arguments
// returns the first message and its result, with others it is an *IdempotencyConflict. A key is unique for each
// actor and kept as long as the message's history (30 days by default).
func IdempotencyKey(key string) CallOption {
	return func(c *Call) { c.IdempotencyKey, c.keyed = key, true }
}

// Available delays the message. Order is strict: it also holds back every later message of its actor. Use a reminder to avoid that.
func Available(w When) CallOption { return func(c *Call) { c.When = w } }

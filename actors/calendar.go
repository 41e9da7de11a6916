package actors

import (
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Daily is every day at a local time such as "09:00". See Cron.
func Daily(at string, location *time.Location) When {
	t, err := time.Parse("15:04", at)
	if err != nil {
		return When{calendar: invalidCalendar(fmt.Sprintf("daily at %q", at), `a time looks like "09:00"`)}
	}
	return Cron(fmt.Sprintf("%d %d * * *", t.Minute(), t.Hour()), location)
}

// Cron is every time that an expression of five fields describes: minute, hour, day of the month, month and day of the week, which is 0 to
// 7 from Sunday to Sunday. Fields are numbers, ranges (1-5), lists (1,15), steps (*/15) and *. If both days are restricted, one of them must
// match. Schedule repeats the reminder at each of these times, without Every. For other calls, it is only the next of these times.
//
// The location must have a name that every host knows, such as that of time.LoadLocation("Europe/Berlin") or time.UTC. On days on which
// clocks change, a local time that is skipped becomes the first instant after the change, and one that is repeated happens once, at the
// first. Schedules whose hour is * keep their interval.
func Cron(expression string, location *time.Location) When {
	if location == nil {
		location = time.UTC
	}
	return When{calendar: location.String() + " " + expression}
}

// InvalidSchedule reports a Daily or Cron that cannot be scheduled.
type InvalidSchedule struct{ Expression, Reason string }

func (e *InvalidSchedule) Error() string {
	return fmt.Sprintf("schedule %q: %s", e.Expression, e.Reason)
}

// invalidMark begins the calendar of a When that was made with a mistake. It keeps the mistake until the When is used.
const invalidMark = "!"

func invalidCalendar(expression, reason string) string {
	return invalidMark + reason + "\n" + expression
}

// Calendar returns the stored form of a Daily or Cron, or "".
func (w When) Calendar() string { return w.calendar }

// NextOccurrence returns the first occurrence of a stored Daily or Cron after t. If this build cannot read it, that is a day later, so that
// the reminder is not lost.
func NextOccurrence(stored string, t time.Time) time.Time {
	c, err := parseCalendar(stored)
	if err != nil {
		return t.AddDate(0, 0, 1)
	}
	return c.next(t)
}

// calendar is a parsed schedule. Each field has a bit for each number that matches.
type calendar struct {
	location                               *time.Location
	minutes, hours, days, months, weekdays uint64
	everyHour, everyDay, everyWeekday      bool
}

// parseCalendar reads the name of a location and an expression of five fields.
func parseCalendar(text string) (*calendar, error) {
	fail := func(format string, args ...any) (*calendar, error) {
		return nil, &InvalidSchedule{text, fmt.Sprintf(format, args...)}
	}
	if reason, ok := strings.CutPrefix(text, invalidMark); ok {
		reason, text, _ = strings.Cut(reason, "\n")
		return fail("%s", reason)
	}
	name, expression, _ := strings.Cut(text, " ")
	location := locationOf(name)
	if location == nil {
		return fail("location %q has no name that other hosts know: use time.LoadLocation, and import time/tzdata if hosts have no time zones", name)
	}
	fields := strings.Fields(expression)
	if len(fields) != 5 {
		return fail("it has %d fields, and needs minute, hour, day of the month, month and day of the week", len(fields))
	}
	c := &calendar{location: location, everyHour: fields[1] == "*", everyDay: fields[2] == "*", everyWeekday: fields[4] == "*"}
	for n, f := range []struct {
		what     string
		min, max int
		into     *uint64
	}{
		{"minute", 0, 59, &c.minutes}, {"hour", 0, 23, &c.hours}, {"day of the month", 1, 31, &c.days},
		{"month", 1, 12, &c.months}, {"day of the week", 0, 7, &c.weekdays},
	} {
		bits, ok := parseField(fields[n], f.min, f.max)
		if !ok {
			return fail("%s %q is not made of numbers from %d to %d", f.what, fields[n], f.min, f.max)
		}
		*f.into = bits
	}
	if c.weekdays&(1<<7) != 0 {
		c.weekdays |= 1 // Sunday is 0 and 7
	}
	return c, nil
}

// checkCalendar returns an *InvalidSchedule if a schedule has a mistake or no occurrence.
func checkCalendar(text string) error {
	c, err := parseCalendar(text)
	if len(text) > MaxIDBytes {
		return &InvalidSchedule{text, fmt.Sprintf("it has %d bytes, the limit is %d", len(text), MaxIDBytes)}
	}
	if err == nil && c.next(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)).IsZero() {
		return &InvalidSchedule{text, "no day matches it"}
	}
	return err
}

// locations caches the time zones that were read from disk, by name.
var locations sync.Map

// locationOf returns a location that other hosts know by its name, or nil.
func locationOf(name string) *time.Location {
	if known, ok := locations.Load(name); ok {
		return known.(*time.Location)
	}
	location, err := time.LoadLocation(name)
	if err != nil || name == "Local" || name == "" {
		return nil
	}
	locations.Store(name, location)
	return location
}

// parseField returns a bit for each number of a list of *, numbers and ranges, each perhaps with a step.
func parseField(text string, least, most int) (bits uint64, ok bool) {
	for part := range strings.SplitSeq(text, ",") {
		span, every, stepped := strings.Cut(part, "/")
		step := 1
		var err error
		if stepped {
			if step, err = strconv.Atoi(every); err != nil || step < 1 || step > most+1 {
				return 0, false
			}
		}
		from, to := least, most
		if span != "*" {
			first, last, ranged := strings.Cut(span, "-")
			if from, err = strconv.Atoi(first); err != nil {
				return 0, false
			}
			if ranged {
				to, err = strconv.Atoi(last)
			} else if !stepped {
				to = from
			}
			if err != nil || from < least || to > most || from > to {
				return 0, false
			}
		}
		for n := from; n <= to; n += step {
			bits |= 1 << n
		}
	}
	return bits, true
}

// next returns the first occurrence after t, or zero if there is none within ten years.
func (c *calendar) next(t time.Time) time.Time {
	t = t.In(c.location)
	day := time.Date(t.Year(), t.Month(), t.Day(), 12, 0, 0, 0, time.UTC) // a date, on which no clock changes
	for range 3660 {
		if c.matches(day) {
			if at := c.firstOn(day, t); !at.IsZero() {
				return at.UTC()
			}
		}
		day = day.AddDate(0, 0, 1)
	}
	return time.Time{}
}

// matches reports whether the schedule has occurrences on a date.
func (c *calendar) matches(day time.Time) bool {
	onDay, onWeekday := c.days&(1<<day.Day()) != 0, c.weekdays&(1<<day.Weekday()) != 0
	if !c.everyDay && !c.everyWeekday {
		onDay = onDay || onWeekday
		onWeekday = onDay
	}
	return c.months&(1<<day.Month()) != 0 && onDay && onWeekday
}

// firstOn returns the first occurrence of a date after t, or zero.
func (c *calendar) firstOn(day, t time.Time) (first time.Time) {
	if c.everyHour { // by the instant, so that the interval stays the same if clocks change
		at := time.Date(day.Year(), day.Month(), day.Day(), 0, 0, 0, 0, c.location)
		if at.Before(t) {
			at = t.Truncate(time.Minute)
		}
		for ; at.Day() == day.Day() || at.Before(t); at = at.Add(time.Minute) {
			if at.After(t) && at.Day() == day.Day() && c.minutes&(1<<at.Minute()) != 0 {
				return at
			}
		}
		return time.Time{}
	}
	for hour := range 24 {
		for minute := range 60 {
			if c.hours&(1<<hour) == 0 || c.minutes&(1<<minute) == 0 {
				continue
			}
			at := localTime(day, hour, minute, c.location)
			if at.After(t) && (first.IsZero() || at.Before(first)) {
				first = at
			}
		}
		if !first.IsZero() {
			return first
		}
	}
	return first
}

// localTime returns the first instant that has a local time, or the first one after it if clocks skip that time.
func localTime(day time.Time, hour, minute int, location *time.Location) time.Time {
	at := time.Date(day.Year(), day.Month(), day.Day(), hour, minute, 0, 0, location)
	start, end := at.ZoneBounds()
	if at.Hour() != hour || at.Minute() != minute { // skipped: the change is the nearer end of the zone that at is in
		if !end.IsZero() && (start.IsZero() || end.Sub(at) < at.Sub(start)) {
			return end
		}
		return start
	}
	if start.IsZero() {
		return at
	}
	_, now := at.Zone()
	_, before := start.Add(-1).Zone()
	if earlier := at.Add(time.Duration(now-before) * time.Second); earlier.Before(start) && earlier.Before(at) {
		return earlier // the same local time, before clocks were set back
	}
	return at
}

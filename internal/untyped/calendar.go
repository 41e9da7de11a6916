package untyped

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
)

// Daily is actors.Daily.
func Daily(at string, location *time.Location) When {
	t, err := time.Parse("15:04", at)
	if err != nil {
		return When{calendar: invalidCalendar(fmt.Sprintf("daily at %q", at), `a time looks like "09:00"`)}
	}
	return Cron(fmt.Sprintf("%d %d * * *", t.Minute(), t.Hour()), location)
}

// Cron is actors.Cron.
func Cron(expression string, location *time.Location) When {
	if location == nil {
		location = time.UTC
	}
	if c, err := parseExpression(expression); err == nil { // a mistake is reported when the When is used
		expression = c.numeric
	}
	return When{calendar: location.String() + " " + expression}
}

// invalidMark begins the calendar of a When that was made with a mistake. It keeps the mistake until the When is used.
const invalidMark = "!"

func invalidCalendar(expression, reason string) string {
	return invalidMark + reason + "\n" + expression
}

// Calendar returns the stored form of a Daily or Cron, or "".
func (w When) Calendar() string { return w.calendar }

// WithCalendar returns w with the stored form of a Daily or Cron, which is not checked.
func (w When) WithCalendar(stored string) When {
	w.calendar = stored
	return w
}

// ParseCalendar returns the Daily or Cron of a stored form, such as Reminder.Calendar. It returns an *InvalidSchedule if this build
// cannot read it, if this host cannot load its location, or if no day matches it.
func ParseCalendar(stored string) (When, error) {
	if err := checkCalendar(stored); err != nil {
		return When{}, err
	}
	return When{calendar: stored}, nil
}

// nextOccurrence returns the first occurrence of a stored Daily or Cron after t. If it cannot be read, that is a day later. Use
// ParseCalendar and When.From to get an error instead.
func nextOccurrence(stored string, t time.Time) time.Time {
	c, err := parseCalendar(stored)
	if err != nil {
		return t.AddDate(0, 0, 1)
	}
	return c.next(t)
}

// calendar is a parsed schedule.
type calendar struct {
	location                               *time.Location
	minutes, hours, days, months, weekdays cronSet
	numeric                                string // the expression without names, nicknames and */1, which all releases read alike unless it has L
}

// parseCalendar reads the name of a location and an expression.
func parseCalendar(text string) (*calendar, error) {
	if invalid, ok := strings.CutPrefix(text, invalidMark); ok {
		reason, expression, _ := strings.Cut(invalid, "\n")
		return nil, &actorerrors.InvalidSchedule{Expression: expression, Reason: reason}
	}
	name, expression, _ := strings.Cut(text, " ")
	location := locationOf(name)
	if location == nil {
		return nil, &actorerrors.InvalidSchedule{Expression: text, Reason: fmt.Sprintf(
			"location %q cannot be loaded by its name: use time.LoadLocation, and import time/tzdata if hosts have no time zones", name)}
	}
	c, err := parseExpression(expression)
	if err != nil {
		return nil, &actorerrors.InvalidSchedule{Expression: text, Reason: err.Error()}
	}
	c.location = location
	return c, nil
}

// checkCalendar returns an *InvalidSchedule if a schedule has a mistake or no occurrence.
func checkCalendar(text string) error {
	c, err := parseCalendar(text)
	if len(text) > MaxIDBytes {
		return &actorerrors.InvalidSchedule{Expression: text, Reason: fmt.Sprintf("it has %d bytes, the limit is %d", len(text), MaxIDBytes)}
	}
	if err == nil && c.next(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)).IsZero() {
		return &actorerrors.InvalidSchedule{Expression: text, Reason: "no day matches it"}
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

var cronNicknames = map[string]string{
	"@hourly": "0 * * * *", "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@weekly": "0 0 * * 0", "@monthly": "0 0 1 * *",
	"@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *",
}

// cronField describes one field of an expression.
type cronField struct {
	what        string
	least, most int
	names       []string // of the numbers from least on
	allowsLast  bool     // L may stand in the list
}

var cronFields = [...]cronField{
	{what: "minute", most: 59},
	{what: "hour", most: 23},
	{what: "day of the month", least: 1, most: 31, allowsLast: true},
	{what: "month", least: 1, most: 12, names: strings.Fields("jan feb mar apr may jun jul aug sep oct nov dec")},
	{what: "day of the week", most: 7, names: strings.Fields("sun mon tue wed thu fri sat")},
}

// cronSet is the value of a field.
type cronSet struct {
	bits       uint64 // one for each number that matches
	restricted bool   // the field has no * and no */1
	last       bool   // the field has L
}

func (s cronSet) has(n int) bool { return s.bits&(1<<n) != 0 }

// parseExpression returns a calendar without a location.
func parseExpression(expression string) (*calendar, error) {
	if expression = strings.TrimSpace(expression); strings.HasPrefix(expression, "@") {
		if expression = cronNicknames[expression]; expression == "" {
			return nil, errors.New("the nicknames are @hourly, @daily, @midnight, @weekly, @monthly, @yearly and @annually")
		}
	}
	texts := strings.Fields(expression)
	if len(texts) != len(cronFields) {
		return nil, fmt.Errorf("it has %d fields, and needs minute, hour, day of the month, month and day of the week", len(texts))
	}
	c := &calendar{}
	for n, into := range []*cronSet{&c.minutes, &c.hours, &c.days, &c.months, &c.weekdays} {
		set, numeric, ok := cronFields[n].parse(texts[n])
		if !ok {
			return nil, cronFields[n].mistake(texts[n])
		}
		*into, texts[n] = set, numeric
	}
	if c.weekdays.has(7) {
		c.weekdays.bits |= 1 // Sunday is 0 and 7
	}
	c.numeric = strings.Join(texts, " ")
	return c, nil
}

func (f cronField) mistake(text string) error {
	allowed := fmt.Sprintf("numbers from %d to %d", f.least, f.most)
	if f.names != nil {
		allowed += fmt.Sprintf(" or names from %s to %s", f.names[0], f.names[len(f.names)-1])
	}
	allowed += fmt.Sprintf(", rising ranges and steps of 1 to %d", f.most+1)
	if f.allowsLast {
		allowed += ", or a single L for the last day"
	}
	return fmt.Errorf("%s %q is not made of %s", f.what, text, allowed)
}

// parse reads a list of *, numbers and ranges, each perhaps with a step, and L. It also returns the list with numbers in place of names.
func (f cronField) parse(text string) (set cronSet, numeric string, ok bool) {
	set.restricted = true
	parts := strings.Split(text, ",")
	for i, part := range parts {
		if f.allowsLast && strings.EqualFold(part, "L") {
			set.last, parts[i] = true, "L"
			continue
		}
		span, every, stepped := strings.Cut(part, "/")
		step := 1
		if stepped {
			var err error
			if step, err = strconv.Atoi(every); err != nil || step < 1 || step > f.most+1 {
				return cronSet{}, "", false
			}
		}
		from, to := f.least, f.most
		switch first, last, ranged := strings.Cut(span, "-"); {
		case span == "*":
			set.restricted = set.restricted && step > 1
		case ranged:
			from, to = f.number(first), f.number(last)
			if from > 0 && to == 0 && strings.EqualFold(last, "sun") {
				to = 7
			}
			parts[i] = fmt.Sprintf("%d-%d%s", from, to, part[len(span):])
		default:
			if from = f.number(span); !stepped {
				to = from
			}
			parts[i] = strconv.Itoa(from) + part[len(span):]
		}
		if from < f.least || to > f.most || from > to {
			return cronSet{}, "", false
		}
		for n := from; n <= to; n += step {
			set.bits |= 1 << n
		}
	}
	if !set.restricted {
		return set, "*", true
	}
	return set, strings.Join(parts, ","), true
}

// number returns the value of a number or a name, or -1.
func (f cronField) number(text string) int {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	if i := slices.Index(f.names, strings.ToLower(text)); i >= 0 {
		return f.least + i
	}
	return -1
}

// next returns the first occurrence after t, or zero if there is none within ten years. It goes through the periods in which the location
// has one offset. A wall time is what the local clock shows, as a time in UTC.
func (c *calendar) next(t time.Time) time.Time {
	at := t.In(c.location)
	after := wallTime(at)
	if start, _ := at.ZoneBounds(); c.hours.restricted && !start.IsZero() {
		if shown := wallTime(start.Add(-1)); shown.After(after) { // clocks were set back, and these times have had their occurrences
			after = shown
		}
	}
	for {
		wall := c.firstWallTime(after)
		if wall.IsZero() {
			return time.Time{}
		}
		wait := max(wall.Sub(wallTime(at)), 0) // a time that was skipped is due at the start of the period
		end := periodEnd(at)
		if end.IsZero() || wait < end.Sub(at) {
			return at.Add(wait).UTC()
		}
		if at = end; !c.hours.restricted { // follow the clock, so that the interval stays the same
			after = wallTime(at).Add(-1)
		}
	}
}

func wallTime(t time.Time) time.Time {
	_, offset := t.Zone()
	return t.UTC().Add(time.Duration(offset) * time.Second)
}

// periodEnd returns a time after t before which the offset of its location does not change, or zero if it never does.
func periodEnd(t time.Time) time.Time {
	_, end := t.ZoneBounds()
	if !end.IsZero() && !end.After(t) { // in the years that package time computes from a rule, it ends a leap year one day early
		return end.Add(24 * time.Hour)
	}
	return end
}

// firstWallTime returns the first wall time after another that matches, or zero if there is none within ten years.
func (c *calendar) firstWallTime(after time.Time) time.Time {
	const day = 24 * time.Hour
	limit := after.AddDate(10, 0, 0)
	for wall := after.Truncate(time.Minute).Add(time.Minute); wall.Before(limit); {
		switch {
		case !c.matches(wall):
			wall = wall.Truncate(day).Add(day)
		case !c.hours.has(wall.Hour()):
			wall = wall.Truncate(time.Hour).Add(time.Hour)
		case !c.minutes.has(wall.Minute()):
			wall = wall.Add(time.Minute)
		default:
			return wall
		}
	}
	return time.Time{}
}

// matches reports whether the schedule has occurrences on a date.
func (c *calendar) matches(date time.Time) bool {
	if !c.months.has(int(date.Month())) {
		return false
	}
	onDay := c.days.has(date.Day()) || c.days.last && date.AddDate(0, 0, 1).Day() == 1
	onWeekday := c.weekdays.has(int(date.Weekday()))
	if c.days.restricted && c.weekdays.restricted {
		return onDay || onWeekday
	}
	return onDay && onWeekday
}

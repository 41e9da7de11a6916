package actors

import (
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// When is a point in time, which [In], [At], [Daily] and [Cron] return. The zero value is now. Its method From(now) returns the instant.
type When = untyped.When

// In is d after the database's now, read when it is written; a negative d is now.
func In(d time.Duration) When { return When{After: max(d, 0)} }

// At is the instant t; one that has passed is now. One outside the years 0 to 9999 is refused with *InvalidTime.
func At(t time.Time) When { return When{At: t} }

// Daily is every day at a local time such as "09:00". See Cron.
func Daily(at string, location *time.Location) When { return untyped.Daily(at, location) }

// Cron is every time that an expression of crontab(5) describes. Schedule repeats the reminder at each of these times, without Every. For
// other calls, it is only the next of these times.
//
// An expression has five fields: minute, hour, day of the month, month and day of the week, which is 0 to 7 from Sunday to Sunday. Fields
// are numbers, ranges (1-5), lists (1,15), steps (*/15) and *. Months and days of the week also have names of three letters, in any case
// (JAN, mon-fri). @hourly, @daily, @midnight, @weekly, @monthly, @yearly and @annually stand for whole expressions. There is no @reboot
// and no random range (~).
//
// L as the day of the month is the month's last day in the location: "0 18 L * *", or "0 18 15,L * *" in a list. It takes no range or step.
//
// If both day fields are restricted, one of them must match. * and */1 do not restrict a field. Unlike in crontab(5), other steps do:
// "0 9 */2 * mon" is every odd day and every Monday.
//
// On days on which clocks change, a local time that is skipped becomes the first instant after the change, and one that is repeated
// happens once, at the first. Schedules whose hour is * keep their interval.
//
// The location must have a name that every host knows, such as that of time.LoadLocation("Europe/Berlin") or time.UTC. A host that cannot
// load it logs that and leaves the reminder due, until a host that can load it fires it. Import time/tzdata if hosts have no time zones.
func Cron(expression string, location *time.Location) When { return untyped.Cron(expression, location) }

// CatchUpPolicy says what happens to occurrences of a recurring reminder that came due while nothing ran.
type CatchUpPolicy = untyped.CatchUpPolicy

const (
	// Latest sends one message for all missed occurrences and keeps the original schedule. It is the default.
	Latest CatchUpPolicy = untyped.Latest
	// All sends one message for each missed occurrence, a bounded number at a time.
	All CatchUpPolicy = "all"
)

// ScheduleOption refines Schedule, Cancel and Scheduled.
type ScheduleOption func(*untyped.ReminderIntent)

// Key distinguishes several reminders of one message. Without it, a message has one reminder.
func Key(key string) ScheduleOption { return func(r *untyped.ReminderIntent) { r.Key = key } }

// Every repeats the reminder at multiples of d after its first due time; d is at least a millisecond.
func Every(d time.Duration) ScheduleOption { return func(r *untyped.ReminderIntent) { r.Interval = d } }

// CatchUp sets what happens to missed occurrences.
func CatchUp(p CatchUpPolicy) ScheduleOption {
	return func(r *untyped.ReminderIntent) { r.CatchUp = p }
}

// CallOption refines Ask, Tell, TellTx and Send.
type CallOption func(*Call)

// IdempotencyKey makes a repeated call the same message: the same key with the same operation and arguments
// returns the first message and its result, with others it is an *IdempotencyConflict. A key is unique for each
// actor and kept as long as the message's history (30 days by default).
func IdempotencyKey(key string) CallOption {
	return func(c *Call) { c.IdempotencyKey, c.HasKey = key, true }
}

// Available delays the message. Order is strict: it also holds back every later message of its actor. Use a reminder to avoid that.
func Available(w When) CallOption { return func(c *Call) { c.When = w } }

package untyped

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
)

func zone(t *testing.T, name string) *time.Location {
	t.Helper()
	location, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return location
}

// The stored form has only numbers, so that a release without names and nicknames can read it after a rollback.
func TestCronStoresNamesAndNicknamesAsNumbers(t *testing.T) {
	for expression, want := range map[string]string{
		"0 9 * * MON":               "0 9 * * 1",
		"0 9 * * mon-fri":           "0 9 * * 1-5",
		"0 9 * * Sat-Sun":           "0 9 * * 6-7",
		"0 9 * * sun-sun":           "0 9 * * 0-0",
		"0 9 * * sun-tue,4,FRI":     "0 9 * * 0-2,4,5",
		"0 0 1 JAN,mar-dec/3 *":     "0 0 1 1,3-12/3 *",
		"0 9 */1 * 1":               "0 9 * * 1",
		"0 9 1 * 5,*":               "0 9 1 * *",
		"*/15 */1 */2 * 1/2":        "*/15 * */2 * 1/2",
		"0 9 l * *":                 "0 9 L * *",
		"0 9 15,L feb *":            "0 9 15,L 2 *",
		"@yearly":                   "0 0 1 1 *",
		"@annually":                 "0 0 1 1 *",
		"@monthly":                  "0 0 1 * *",
		"@weekly":                   "0 0 * * 0",
		"@daily":                    "0 0 * * *",
		"@midnight":                 "0 0 * * *",
		" @hourly\n":                "0 * * * *",
		"30\t4  1,15 * 5":           "30 4 1,15 * 5",
		"0-59/20 0-23 1-31 2 0-7/7": "0-59/20 0-23 1-31 2 0-7/7",
	} {
		when := Cron(expression, time.UTC)
		if err := when.Check(); err != nil || when.Calendar() != "UTC "+want {
			t.Errorf("%q is stored as %q (%v), want %q", expression, when.Calendar(), err, "UTC "+want)
		}
	}
}

func TestCronRefusesWhatItCannotFollow(t *testing.T) {
	for expression, want := range map[string]string{
		"@reboot":            "@daily",
		"@every 5m":          "@daily",
		"0 9 * * monday":     `day of the week "monday" is not made of numbers from 0 to 7 or names from sun to sat`,
		"0 9 * * jan":        "day of the week",
		"0 9 * mon *":        "names from jan to dec",
		"0 9 * * fri-mon":    "day of the week",
		"0 9 * * 1-5/tue":    "day of the week",
		"0 9 * * *,8":        "day of the week",
		"0 9 L-2 * *":        `day of the month "L-2" is not made of numbers from 1 to 31, rising ranges and steps of 1 to 32, or a single L for the last day`,
		"0 9 25-L * *":       "day of the month",
		"0 9 L/2 * *":        "day of the month",
		"0 9 LW * *":         "day of the month",
		"0 9 0 * *":          "day of the month",
		"0 9 * * L":          "day of the week",
		"0 9 * * 5L":         "day of the week",
		"0~30 9 * * *":       "minute",
		"*/90 * * * *":       "steps of 1 to 60",
		"0 0 31 apr,jun */1": "no day",
	} {
		err := Cron(expression, time.UTC).Check()
		if _, ok := errors.AsType[*actorerrors.InvalidSchedule](err); !ok || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want an *InvalidSchedule with %s", expression, err, want)
		}
	}
}

func TestD43_StoredSchedulesHaveTheseOccurrences(t *testing.T) {
	for _, c := range []struct{ what, stored, after, want string }{
		{"midnight is skipped", "America/Santiago */30 * * * *", "2027-09-04T23:30:00-04:00", "2027-09-05T01:00:00-03:00"},
		{"the hour before midnight is repeated", "America/Santiago */30 * * * *", "2027-04-03T23:30:00-03:00", "2027-04-03T23:00:00-04:00"},
		{"the hour after midnight is repeated", "America/Havana 0 * * * *", "2026-10-31T23:00:00-04:00", "2026-11-01T00:00:00-04:00"},
		{"a whole day is skipped", "Pacific/Apia 0 9 30 * *", "2011-12-29T12:00:00-10:00", "2011-12-31T00:00:00+14:00"},
		{"the last day of a leap year", "Europe/Berlin 0 9 * * *", "2040-12-31T09:00:00+01:00", "2041-01-01T09:00:00+01:00"},
		{"eight years without a leap day", "Europe/Berlin 0 9 29 2 *", "2096-03-01T00:00:00Z", "2104-02-29T09:00:00+01:00"},
		{"*/1 does not restrict the day", "UTC 0 9 */1 * 1", "2027-01-05T00:00:00Z", "2027-01-11T09:00:00Z"},
		{"*/1 does not restrict the weekday", "UTC 0 9 15 * */1", "2027-01-05T00:00:00Z", "2027-01-15T09:00:00Z"},
		{"*/2 restricts the day: an odd Tuesday", "UTC 0 9 */2 * 1", "2027-01-05T00:00:00Z", "2027-01-05T09:00:00Z"},
		{"*/2 restricts the day: an even Monday", "UTC 0 9 */2 * 1", "2027-01-03T10:00:00Z", "2027-01-04T09:00:00Z"},
		{"L in a short month", "UTC 0 9 L * *", "2027-01-31T09:00:00Z", "2027-02-28T09:00:00Z"},
		{"L in a leap year", "UTC 0 9 L 2 *", "2027-03-01T00:00:00Z", "2028-02-29T09:00:00Z"},
		{"L in a year of a century", "UTC 0 9 L 2 *", "2099-03-01T00:00:00Z", "2100-02-28T09:00:00Z"},
		{"L is the local day", "Pacific/Auckland 0 0 L * *", "2027-12-01T00:00:00Z", "2027-12-31T00:00:00+13:00"},
		{"L when the clocks change", "Europe/Berlin 30 2 L * *", "2024-03-01T00:00:00Z", "2024-03-31T03:00:00+02:00"},
		{"L in a list", "UTC 0 9 15,L * *", "2027-04-15T09:00:00Z", "2027-04-30T09:00:00Z"},
		{"L is also in the list as a number", "UTC 0 9 30,L * *", "2027-04-30T09:00:00Z", "2027-05-30T09:00:00Z"},
		{"L or a Monday", "UTC 0 9 L * 1", "2027-04-27T00:00:00Z", "2027-04-30T09:00:00Z"},
		{"a number with a step", "UTC 10/25 * * * *", "2027-01-05T00:10:00Z", "2027-01-05T00:35:00Z"},
	} {
		after, err := time.Parse(time.RFC3339, c.after)
		if err != nil {
			t.Fatal(err)
		}
		name, _, _ := strings.Cut(c.stored, " ")
		if got := nextOccurrence(c.stored, after).In(zone(t, name)).Format(time.RFC3339); got != c.want {
			t.Errorf("%s: %q after %s is %s, want %s", c.what, c.stored, c.after, got, c.want)
		}
	}
}

// randomField is the text of a field together with the numbers that it stands for, so that the model needs no parser.
type randomField struct {
	text  string
	has   [60]bool
	isAny bool
}

func newRandomField(r *rand.Rand, least, most, percentAny int, names string) (f randomField) {
	word := func(n int) string {
		if list := strings.Fields(names); n-least < len(list) && r.IntN(2) == 0 {
			return list[n-least]
		}
		return fmt.Sprint(n)
	}
	var parts []string
	add := func(text string, from, to, step int) {
		parts = append(parts, text)
		for n := from; n <= to; n += step {
			f.has[n] = true
		}
	}
	if f.isAny = r.IntN(100) < percentAny; f.isAny {
		add([]string{"*", "*", "*/1"}[r.IntN(3)], least, most, 1)
	}
	for !f.isAny && (len(parts) == 0 || r.IntN(2) == 0) {
		from, step := least+r.IntN(1+r.IntN(most-least+1)), 2+r.IntN(most/2) // most clocks change in the early hours
		to := from + r.IntN(most-from+1)
		switch r.IntN(5) {
		case 0:
			add(fmt.Sprint("*/", step), least, most, step)
		case 1:
			add(word(from)+"-"+word(to), from, to, 1)
		case 2:
			add(fmt.Sprint(word(from), "-", word(to), "/", step), from, to, step)
		default:
			add(word(from), from, from, 1)
		}
	}
	f.text = strings.Join(parts, ",")
	return f
}

// cronModel is a daemon that looks at the clock on the wall once a minute.
type cronModel struct{ minute, hour, day, month, weekday randomField }

func (m *cronModel) matches(wall time.Time) bool {
	day, weekday := m.day.has[wall.Day()], m.weekday.has[wall.Weekday()] || wall.Weekday() == time.Sunday && m.weekday.has[7]
	onDate := day || weekday
	if m.day.isAny || m.weekday.isAny {
		onDate = day && weekday
	}
	return onDate && m.minute.has[wall.Minute()] && m.hour.has[wall.Hour()] && m.month.has[wall.Month()]
}

// run returns the instants at which the daemon fires. With fixed hours, it handles each local time once, when it has first passed.
func (m *cronModel) run(from, to time.Time) (fired []time.Time) {
	var handled time.Time
	for at := from; at.Before(to); at = at.Add(time.Minute) {
		wall := time.Date(at.Year(), at.Month(), at.Day(), at.Hour(), at.Minute(), 0, 0, time.UTC)
		if handled.IsZero() || m.hour.isAny {
			handled = wall.Add(-time.Minute)
		}
		fires := false
		for handled.Before(wall) {
			handled = handled.Add(time.Minute)
			fires = fires || m.matches(handled)
		}
		if fires {
			fired = append(fired, at)
		}
	}
	return fired
}

func TestD43_RandomSchedulesAgreeWithADaemon(t *testing.T) {
	zones := strings.Fields(`UTC Europe/Berlin Europe/Dublin America/New_York America/Santiago America/Havana America/Asuncion
		America/Sao_Paulo America/St_Johns America/Nuuk Atlantic/Azores Africa/Cairo Africa/Casablanca Asia/Beirut Asia/Tehran
		Asia/Kathmandu Australia/Lord_Howe Pacific/Chatham Pacific/Apia Antarctica/Troll`)
	rounds := 250
	if os.Getenv("LOCKSTEP_TEST_FULL") != "" {
		rounds = 10_000
	}
	r := rand.New(rand.NewPCG(7, 23))
	for range rounds {
		m := cronModel{
			newRandomField(r, 0, 59, 5, ""), newRandomField(r, 0, 23, 35, ""), newRandomField(r, 1, 31, 60, ""),
			newRandomField(r, 1, 12, 80, "JAN feb Mar apr may jun jul aug sep oct nov dec"),
			newRandomField(r, 0, 7, 50, "sun MON Tue wed thu fri sat"),
		}
		location := zone(t, zones[r.IntN(len(zones))])
		when := Cron(strings.Join([]string{m.minute.text, m.hour.text, m.day.text, m.month.text, m.weekday.text}, " "), location)
		middle := time.Date(2005+r.IntN(40), 1, 1+r.IntN(365), 12, 0, 0, 0, location)
		if _, change := middle.ZoneBounds(); !change.IsZero() {
			middle = change.Truncate(time.Minute)
		}
		from, to := middle.Add(-48*time.Hour), middle.Add(48*time.Hour)
		before := from.Add(-time.Minute)
		for _, want := range m.run(from, to) {
			for _, after := range []time.Time{before, before.Add(time.Duration(r.Int64N(int64(want.Sub(before)))))} {
				if got := when.From(after); !got.Equal(want) {
					t.Fatalf("%q after %v: got %v, want %v", when.Calendar(), after, got.In(location), want)
				}
			}
			before = want
		}
		if got := when.From(before); !got.IsZero() && got.Before(to) {
			t.Fatalf("%q after %v: got %v, want none before %v", when.Calendar(), before, got.In(location), to)
		}
	}
}

package untyped

import (
	"errors"
	"strings"
	"testing"
	"time"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
)

// occurrences returns those of a schedule between two instants, in local time.
func occurrences(t *testing.T, w When, from, to string) (list []string) {
	t.Helper()
	c, err := parseCalendar(w.calendar)
	if err != nil {
		t.Fatal(err)
	}
	at, last := local(t, c.location, from), local(t, c.location, to)
	for {
		if at = c.next(at); at.IsZero() || at.After(last) {
			return list
		}
		list = append(list, at.In(c.location).Format("02 15:04 MST"))
	}
}

func local(t *testing.T, location *time.Location, text string) time.Time {
	t.Helper()
	at, err := time.ParseInLocation("2006-01-02 15:04", text, location)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

// A daily schedule has one occurrence each local day, also if clocks skip or repeat its time. A frequent one keeps its interval (D43).
func TestD43_SchedulesThroughChangesOfTheClock(t *testing.T) {
	newYork, err := time.LoadLocation("America/New_York")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		what     string
		when     When
		from, to string
		want     string
	}{
		{"skipped time", Daily("02:30", newYork), "2026-03-07 00:00", "2026-03-09 23:00", "07 02:30 EST, 08 03:00 EDT, 09 02:30 EDT"},
		{"before the skipped hour", Daily("01:30", newYork), "2026-03-07 00:00", "2026-03-09 23:00", "07 01:30 EST, 08 01:30 EST, 09 01:30 EDT"},
		{"repeated time", Daily("01:30", newYork), "2026-10-31 00:00", "2026-11-02 23:00", "31 01:30 EDT, 01 01:30 EDT, 02 01:30 EST"},
		{"after the repeated hour", Daily("02:30", newYork), "2026-10-31 00:00", "2026-11-02 23:00", "31 02:30 EDT, 01 02:30 EST, 02 02:30 EST"},
		{"hours that are skipped together", Cron("0 1-4 * * *", newYork), "2026-03-08 00:00", "2026-03-08 23:00", "08 01:00 EST, 08 03:00 EDT, 08 04:00 EDT"},
		{"the day of the week or of the month", Cron("0 9 13 * 5", newYork), "2026-03-10 00:00", "2026-03-21 00:00", "13 09:00 EDT, 20 09:00 EDT"},
		{"the last day of February", Cron("0 0 29 2 *", time.UTC), "2026-01-01 00:00", "2029-01-01 00:00", "29 00:00 UTC"},
	} {
		if got := strings.Join(occurrences(t, c.when, c.from, c.to), ", "); got != c.want {
			t.Errorf("%s: got %s, want %s", c.what, got, c.want)
		}
	}
	for day, want := range map[string]int{"2026-03-08": 23 * 4, "2026-11-01": 25 * 4, "2026-07-01": 24 * 4} {
		schedule, err := parseCalendar(Cron("*/15 * * * *", newYork).calendar)
		if err != nil {
			t.Fatal(err)
		}
		at := local(t, newYork, day+" 00:00").Add(-time.Minute)
		for n := range want {
			next := schedule.next(at)
			if n > 0 && next.Sub(at) != 15*time.Minute {
				t.Errorf("%s: %v follows %v", day, next.In(newYork), at.In(newYork))
			}
			at = next
		}
		if got := at.In(newYork).Format("2006-01-02 15:04"); got != day+" 23:45" {
			t.Errorf("%s: occurrence %d is at %s", day, want, got)
		}
	}
}

func TestInvalidSchedulesNameTheMistake(t *testing.T) {
	for _, c := range []struct {
		when When
		want string
	}{
		{Daily("9 o'clock", time.UTC), `"09:00"`},
		{Daily("24:00", time.UTC), `"09:00"`},
		{Daily("09:00", time.Local), "time.LoadLocation"},
		{Daily("09:00", time.FixedZone("office", 3600)), "time.LoadLocation"},
		{Cron("* * * *", time.UTC), "4 fields"},
		{Cron("60 * * * *", time.UTC), "minute"},
		{Cron("* 5-1 * * *", time.UTC), "hour"},
		{Cron("*/0 * * * *", time.UTC), "minute"},
		{Cron("1/9223372036854775807 * * * *", time.UTC), "minute"},
		{Cron("* * * JANUARY *", time.UTC), "month"},
		{Cron("0 0 30 2 *", time.UTC), "no day"},
	} {
		err := c.when.Check()
		if invalid, ok := errors.AsType[*actorerrors.InvalidSchedule](err); !ok || !strings.Contains(invalid.Error(), c.want) {
			t.Errorf("%q: got %v, want an *InvalidSchedule with %s", c.when.calendar, err, c.want)
		}
	}
}

package turns

import (
	"testing"
	"time"
)

// A lease ends when one of the two clocks says so: after a step of the wall clock, or a sleep that the monotonic clock did not see. A step
// back does not lengthen it.
func TestD16_LeaseIsJudgedByBothClocks(t *testing.T) {
	taken := time.Now()
	l := lease{taken, 30 * time.Second}
	for name, c := range map[string]struct {
		now  time.Time
		over bool
	}{
		"at once":                         {taken, false},
		"within it":                       {taken.Add(29 * time.Second), false},
		"at its end":                      {taken.Add(30 * time.Second), true},
		"slept, by the wall clock only":   {taken.Round(0).Add(32 * time.Second), true},
		"the wall clock an hour ahead":    {taken.Round(0).Add(time.Hour), true},
		"the wall clock an hour behind":   {taken.Round(0).Add(-time.Hour), false},
		"both, an hour later":             {taken.Add(time.Hour), true},
		"within it, by the wall clock":    {taken.Round(0).Add(29 * time.Second), false},
		"a moment before, by both clocks": {taken.Add(30*time.Second - 1), false},
	} {
		if got := l.expired(c.now); got != c.over {
			t.Errorf("%s: over is %v, want %v", name, got, c.over)
		}
	}
}

package backoff_test

import (
	"log/slog"
	"math"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/runtime/internal/backoff"
)

// For every attempt, up to the 2^31st, the wait is what was configured and up to a quarter more, and never less. What an application's
// function returns is kept between 0 and an hour.
func TestD20_BackoffIsInRangeForEveryAttempt(t *testing.T) {
	century := 100 * 365 * 24 * time.Hour
	for name, c := range map[string]struct {
		backoff func(int) time.Duration
		want    func(attempt int) time.Duration
	}{
		"default": {nil, func(n int) time.Duration {
			if n > 6 {
				return time.Minute
			}
			return time.Second << (n - 1)
		}},
		"negative":     {func(int) time.Duration { return -time.Second }, func(int) time.Duration { return 0 }},
		"least":        {func(int) time.Duration { return math.MinInt64 }, func(int) time.Duration { return 0 }},
		"zero":         {func(int) time.Duration { return 0 }, func(int) time.Duration { return 0 }},
		"a century":    {func(int) time.Duration { return century }, func(int) time.Duration { return time.Hour }},
		"most":         {func(int) time.Duration { return math.MaxInt64 }, func(int) time.Duration { return time.Hour }},
		"panics":       {func(int) time.Duration { panic("no idea") }, func(int) time.Duration { return time.Minute }},
		"shifts ahead": {func(n int) time.Duration { return time.Second << n }, func(n int) time.Duration { return min(max(time.Second<<n, 0), time.Hour) }},
	} {
		t.Run(name, func(t *testing.T) {
			b := backoff.New(c.backoff, slog.New(slog.DiscardHandler))
			attempts := []int{math.MaxInt32, 1 << 31}
			for n := 1; n <= 200; n++ {
				attempts = append(attempts, n)
			}
			for _, n := range attempts {
				least := c.want(n)
				if got := b.After(n); got < least || got > least+least/4 {
					t.Fatalf("attempt %d waits %v, want %v to %v", n, got, least, least+least/4)
				}
			}
		})
	}
}

package outbox

import "time"

// effectWait returns the shortest wait after the n-th failed attempt at an effect, from 1: 2^(n-1) s, at most an hour.
func effectWait(n int) time.Duration { return min(time.Second<<min(n-1, 12), time.Hour) }

// LeastWait returns the shortest time from the first failure of an effect to the attempt that follows so many failures.
func LeastWait(failures int) (sum time.Duration) {
	for n := range failures {
		sum += effectWait(n + 1)
	}
	return sum
}

// Package pace limits how often something happens.
package pace

import (
	"math/rand/v2"
	"time"
)

// Limit is a rate with a burst.
type Limit struct {
	Every time.Duration
	Burst int
}

// Meter counts events against a Limit. Its zero value is ready.
type Meter struct{ next time.Time }

// Wait returns how long the next event must wait, or 0.
func (m *Meter) Wait(now time.Time, l Limit) time.Duration {
	return max(0, m.next.Add(-time.Duration(l.Burst-1)*l.Every).Sub(now))
}

// Take counts an event.
func (m *Meter) Take(now time.Time, l Limit) {
	if m.next.Before(now) {
		m.next = now
	}
	m.next = m.next.Add(l.Every)
}

// Allow counts an event and reports whether it is within the limit.
func (m *Meter) Allow(l Limit) bool {
	now := time.Now()
	if m.Wait(now, l) > 0 {
		return false
	}
	m.Take(now, l)
	return true
}

// Backoff plans the retries of something that fails: after a second, then twice as long each time, at most a minute.
type Backoff struct {
	Fails int
	Since time.Time // of the first failure
	At    time.Time // of the next try
}

// First and last delay of a Backoff.
const (
	FirstRetry = time.Second
	LastRetry  = time.Minute
)

// Failed counts a failure. If another reason caused a try before the next one was due, the plan does not change.
func (b *Backoff) Failed(now time.Time) {
	if now.Before(b.At) {
		return
	}
	if b.Fails == 0 {
		b.Since = now
	}
	b.At = now.Add(min(FirstRetry<<min(b.Fails, 10), LastRetry))
	b.Fails++
}

// Spread returns a random duration between d and 2·d, so that clients which are told the same do not return together.
func Spread(d time.Duration) time.Duration { return d + rand.N(d) }

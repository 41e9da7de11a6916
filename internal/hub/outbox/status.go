package outbox

import (
	"time"

	"github.com/lockstep-go/lockstep/internal/rates"
)

// Status describes an outbox for operators.
type Status struct {
	Unsent  int       // bytes
	Blocked time.Time // since when a write has waited for the page to read; zero if none does
	Writes  uint32    // of updates, that have begun
	Cause   string    // of the Ending, if there is one
}

// Status returns the current status.
func (o *Outbox) Status() Status {
	o.mu.Lock()
	defer o.mu.Unlock()
	s := Status{Unsent: o.replyBytes + o.waiting + o.inFlight, Blocked: o.blocked, Writes: o.writes}
	if o.ending != nil {
		s.Cause = o.ending.Cause
	}
	return s
}

// CountIn makes the outbox add its writes of updates to a counter.
func (o *Outbox) CountIn(c *rates.Counter) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.rate = c
}

// countWrite counts a write that begins, if it has updates; o.mu is held.
func (o *Outbox) countWrite() {
	if o.slots == 0 || o.ending != nil {
		return
	}
	o.writes++
	if o.rate != nil {
		o.rate.Add(time.Now(), 1)
	}
}

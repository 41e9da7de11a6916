package rows

import (
	"context"
	"time"
)

const (
	// rowsPerStep is the number of rows that a deletion copies, or a restore stores, between two looks at the clock.
	rowsPerStep = 50

	// These are shares of the time that a transaction has left. A restore takes about as long as its deletion, so it has room for a
	// machine that is busier by then.
	shareOfDeletion = 0.4
	shareOfRestore  = 0.9
)

// budget is the time after which work on many rows ends with a message, before its transaction fails at the WriteLimit. The zero value
// is never spent.
type budget struct {
	start   time.Time
	allowed time.Duration
}

// newBudget returns a share of the time until the deadline of a context, if that has one.
func newBudget(ctx context.Context, share float64) budget {
	deadline, ok := ctx.Deadline()
	if !ok {
		return budget{}
	}
	return budget{time.Now(), max(time.Duration(share*float64(time.Until(deadline))), 1)}
}

func (b budget) isSpent() bool {
	return b.allowed > 0 && time.Since(b.start) > b.allowed
}

// safeCount returns a round number of rows that fits well into a spent budget, in which some were done.
func (b budget) safeCount(done int) int {
	const margin = 0.7
	count, unit := int(margin*float64(done)*float64(b.allowed)/float64(time.Since(b.start))), 1
	for unit*10 <= count {
		unit *= 10
	}
	return max(count/unit*unit, 1)
}

package guard

import (
	"context"
	"sync"
	"time"
)

// deadlineContext behaves like the result of context.WithDeadline, but creates that only when something waits for its end. Most
// policies and components never do, and so cost neither a timer nor an entry in the parent.
type deadlineContext struct {
	parent   context.Context
	deadline time.Time

	mu     sync.Mutex
	inner  context.Context // nil until it is needed
	cancel context.CancelFunc
	ended  bool
}

func (c *deadlineContext) Deadline() (time.Time, bool) {
	if earlier, ok := c.parent.Deadline(); ok && earlier.Before(c.deadline) {
		return earlier, true
	}
	return c.deadline, true
}

func (c *deadlineContext) Done() <-chan struct{} { return c.start().Done() }

func (c *deadlineContext) Err() error {
	c.mu.Lock()
	isUnused := c.inner == nil && !c.ended
	c.mu.Unlock()
	if isUnused && c.parent.Err() == nil && time.Now().Before(c.deadline) {
		return nil
	}
	return c.start().Err()
}

// Value asks the inner context if there is one, because package context finds the cause and the list of children through a value. It
// calls Done or Err first.
func (c *deadlineContext) Value(key any) any {
	c.mu.Lock()
	ctx := c.inner
	c.mu.Unlock()
	if ctx == nil {
		ctx = c.parent
	}
	return ctx.Value(key)
}

// start returns the inner context, which the first call creates.
func (c *deadlineContext) start() context.Context {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.inner == nil {
		if c.inner, c.cancel = context.WithDeadline(c.parent, c.deadline); c.ended {
			c.cancel()
		}
	}
	return c.inner
}

// end cancels the context.
func (c *deadlineContext) end() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ended = true; c.cancel != nil {
		c.cancel()
	}
}

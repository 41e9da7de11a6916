package rule

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
)

// Check is a series of questions about one viewer and one actor at one moment. The rule of the actor has a part in each of them, and
// usually reads the database. Within a Check, a rule that has allowed is not asked again. The zero value is ready to use.
type Check struct {
	mu      sync.Mutex
	allowed []question

	isLastPrivate atomic.Bool // NotePublic has not reported the last question
	wasPrivate    atomic.Bool // the same for one before it
}

type question struct {
	policy  any
	subject Subject
	id      string
}

// checking is the context of one question of a Check. The Check is no value of that context, so a context that is derived from it does
// not have it. Such a context may stand for another user, or be used later.
type checking struct {
	context.Context
	check *Check
}

// Context returns the context for one question. A nil Check returns ctx.
func (c *Check) Context(ctx context.Context) context.Context {
	if c == nil {
		return ctx
	}
	if c.isLastPrivate.Swap(true) {
		c.wasPrivate.Store(true)
	}
	return checking{ctx, c}
}

// IsPublic reports whether [Public] rules have answered each question. A nil Check is not public.
func (c *Check) IsPublic() bool {
	return c != nil && !c.isLastPrivate.Load() && !c.wasPrivate.Load()
}

// NotePublic records that only [Public] rules decide the question of ctx.
func NotePublic(ctx context.Context) {
	if current, ok := ctx.(checking); ok {
		current.check.isLastPrivate.Store(false)
	}
}

// Ask calls the function of a policy's rule, unless ctx is that of a Check in which the rule has allowed reading the same id.
func Ask(ctx context.Context, policy any, subject Subject, decide Func, id string, input any) error {
	current, ok := ctx.(checking)
	if !ok || subject.Right != Read { // the other rules also depend on the input
		return decide(ctx, id, input)
	}
	c, q := current.check, question{policy, subject, id}
	c.mu.Lock()
	defer c.mu.Unlock()
	if slices.Contains(c.allowed, q) && ctx.Err() == nil { // a policy may have kept the context of an earlier question
		return nil
	}
	err := decide(current.Context, id, input)
	if err == nil {
		c.allowed = append(c.allowed, q)
	}
	return err
}

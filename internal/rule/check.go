package rule

import (
	"context"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
)

// Check is a series of questions about one viewer and one actor at one moment. The rule of the actor has a part in each of them, and
// usually reads the database. Within a Check, a rule that has allowed is not asked again. The zero value is ready to use.
type Check struct {
	mu      sync.Mutex
	allowed []question

	asked, public atomic.Int32 // all questions, and those that NotePublic has reported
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
	c.asked.Add(1)
	return checking{ctx, c}
}

// IsPublic reports whether there was a question, and each was answered without a function of the application. A nil Check is not public.
func (c *Check) IsPublic() bool {
	return c != nil && c.public.Load() > 0 && c.public.Load() == c.asked.Load()
}

// NotePublic records that only [Allow] decides the question of ctx.
func NotePublic(ctx context.Context) {
	if current, ok := ctx.(checking); ok {
		current.check.public.Add(1)
	}
}

// IsAllow reports whether a function is [Allow].
func IsAllow(f Func) bool { return codeOf(f) == codeOf(Allow) }

// codeOfRules has the code of the functions in the policies that actors.Rules returns.
var codeOfRules sync.Map

// OfRules marks a function of a policy as made by actors.Rules, and returns it.
func OfRules[F any](f F) F {
	codeOfRules.Store(codeOf(f), true)
	return f
}

// NotePolicy is called with the function of a policy that gets the question of ctx. If the application has written that function, the Check
// is not public, even if the function passes the question on to public rules.
func NotePolicy(ctx context.Context, f any) {
	if current, ok := ctx.(checking); ok {
		if _, known := codeOfRules.Load(codeOf(f)); !known {
			current.check.asked.Add(1)
		}
	}
}

func codeOf(function any) uintptr { return reflect.ValueOf(function).Pointer() }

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

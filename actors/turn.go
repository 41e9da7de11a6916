package actors

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Turn is the handling of one message by an actor of state S. It is valid until the handler returns.
type Turn[S any] struct {
	x   *untyped.Execution
	typ *Type[S]
}

// AnyTurn is a Turn of any state.
type AnyTurn interface{ execution() *untyped.Execution }

func (t *Turn[S]) execution() *untyped.Execution { return t.x }

// Context ends when the lease is lost (cause ErrLostActivation) or the shutdown limit is reached (ErrShutdown). It does not
// end with the caller's context. Ask, Tell and Destroy refuse it and contexts derived from it.
func (t *Turn[S]) Context() context.Context { return t.x.Context }

// Now is the database's time when the message was claimed.
func (t *Turn[S]) Now() time.Time { return t.x.Now }

// ID is the actor's id.
func (t *Turn[S]) ID() string { return t.x.ActorID }

// Self is the reference to the actor.
func (t *Turn[S]) Self() Ref[S] { return t.typ.Ref(t.x.ActorID) }

// MessageID is the id of the message.
func (t *Turn[S]) MessageID() string { return t.x.MessageID }

// Sequence is the message's place in the actor's mailbox, from 1 without gaps.
func (t *Turn[S]) Sequence() int64 { return t.x.Sequence }

// Attempt is 1 at the first try.
func (t *Turn[S]) Attempt() int { return t.x.Attempt }

func checkReminder(r *untyped.ReminderIntent) error {
	if r.Key != "" {
		if err := untyped.CheckKey("reminder key", r.Key); err != nil {
			return err
		}
	}
	if r.Interval != 0 && r.Interval < time.Millisecond {
		return Permanent(fmt.Errorf("reminder %s: an interval of %v is below a millisecond", r.Operation, r.Interval))
	}
	if r.CatchUp != Latest && r.CatchUp != All {
		return Permanent(fmt.Errorf("reminder %s: unknown catch-up policy %q", r.Operation, r.CatchUp))
	}
	if r.Interval != 0 && r.When.Calendar() != "" {
		return Permanent(fmt.Errorf("reminder %s: Daily and Cron repeat without Every", r.Operation))
	}
	return r.When.Check()
}

package actor

import (
	"context"
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Actions are the commit actions of one turn. They run inside the transaction that commits it.
type Actions struct {
	cfg         *Config
	turnContext context.Context // has the span of the turn
	turn        *store.Turn
	staged      []untyped.ActionIntent
	firstOfRun  int // index in staged; the code of a run has staged this action and those behind it

	mu   sync.Mutex
	last int // index in staged
	sent []actors.MessageRef
}

// actionsKey is the key of the *Actions in the ctx of a commit action.
type actionsKey struct{}

// run runs the commit actions in the order in which they were staged. It may run again, if the database repeats the transaction.
func (a *Actions) run(ctx context.Context, tx actors.Tx) error {
	a.mu.Lock()
	a.sent = nil
	a.mu.Unlock()
	ctx = context.WithValue(ctx, actionsKey{}, a)
	for n, action := range a.staged {
		a.mu.Lock()
		a.last = n
		a.mu.Unlock()
		if err := a.runOne(ctx, tx, action); err != nil {
			return err
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	return nil
}

func (a *Actions) runOne(ctx context.Context, tx actors.Tx, action untyped.ActionIntent) (err error) {
	t := a.turn
	attempt := a.cfg.Emit.ActionStarted(ctx, a.turnContext, t, action.Name)
	err = &actors.Panicked{} // unless it returns
	defer func() { a.cfg.Emit.ActionEnded(attempt, t, action.Name, err) }()
	return a.cfg.Actions[action.Name].Perform(attempt.Context, tx, untyped.CommitAttempt{
		MessageID: t.Message.ID, Type: t.Type, ActorID: t.ActorID, Sequence: t.Sequence, Attempt: t.Attempts,
		Generation: t.Fence.Generation, Arguments: action.Arguments,
	})
}

// Failed returns the name of the commit action that ran last and failed with err. The error is a *RunError if a run has staged that action.
func (a *Actions) Failed(err error) (name string, cause error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.last >= a.firstOfRun {
		err = &RunError{err}
	}
	return a.staged[a.last].Name, err
}

// Sent returns the messages that the commit actions stored. They can run once the turn is committed.
func (a *Actions) Sent() []actors.MessageRef {
	if a == nil {
		return nil
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.sent
}

// InAction reports whether ctx is that of a commit action. What it sends is sent by the actor, so no policy is asked.
func InAction(ctx context.Context) bool { return ctx.Value(actionsKey{}) != nil }

// NoteSent adds a message to Actions.Sent, if ctx is that of a commit action.
func NoteSent(ctx context.Context, m actors.MessageRef) {
	if a, ok := ctx.Value(actionsKey{}).(*Actions); ok {
		a.mu.Lock()
		a.sent = append(a.sent, m)
		a.mu.Unlock()
	}
}

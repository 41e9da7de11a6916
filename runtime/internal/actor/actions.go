package actor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/sender"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/writeclient"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
)

// Host is the runtime, as commit actions need it.
type Host interface {
	actors.Client
	// EnqueueTx stores a message of the runtime itself in a transaction.
	EnqueueTx(ctx context.Context, tx actors.Tx, e *store.Enqueue) error
	// ActFor returns a ctx that has only the values of a user, for the commit actions of a row's actor.
	ActFor(ctx context.Context, a actors.Address, user string) (context.Context, error)
	// RowsWritten brings the live queries of all processes up to date.
	RowsWritten()
}

// Actions are the commit actions of one turn. They run inside the transaction that commits it.
type Actions struct {
	cfg         *Config
	turnContext context.Context // has the span of the turn
	turn        *store.Turn
	sender      sender.Sender
	staged      []untyped.ActionIntent
	ofHandler   int  // how many of staged the handler has staged; the code of a run has staged the others
	continues   bool // that run began in an earlier turn

	// If the handler has staged an action for a visitor, one of these is set.
	user    context.Context
	userErr error

	last   atomic.Int64 // index in staged
	ending untyped.Ending
}

// newActions returns the actions of a turn that has staged some. It looks up the visitor now, because in the transaction all other
// connections may be waiting.
func (a *Actor) newActions(t *store.Turn, x *untyped.Execution) *Actions {
	all := &Actions{
		cfg: a.cfg, turnContext: x.Context, turn: t, sender: sender.In(t.Meta), staged: x.Actions, ofHandler: len(x.Actions), continues: x.ContinuesRun,
	}
	if x.Run != nil {
		all.ofHandler = x.HandlerActions
	}
	if all.ofHandler > 0 && all.sender.User != "" && a.def.Row != nil {
		all.user, all.userErr = a.cfg.Host.ActFor(x.Context, a.Address, all.sender.User)
	}
	return all
}

// run runs the commit actions in the order in which they were staged. It may run again, if the database repeats the transaction.
func (a *Actions) run(ctx context.Context, tx actors.Tx) error {
	if a.userErr != nil {
		return a.userErr
	}
	ctx = untyped.WithEnding(writeclient.With(ctx, a.cfg.Host), &a.ending)
	for n := range a.staged {
		a.last.Store(int64(n))
		if err := a.runOne(ctx, tx, n); err != nil {
			return err
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	return nil
}

func (a *Actions) runOne(ctx context.Context, tx actors.Tx, n int) (err error) {
	t := a.turn
	at := &untyped.CommitAttempt{
		ActionIntent: a.staged[n], Actor: actors.Address{Type: t.Type, ID: t.ActorID}, IsOfRun: n >= a.ofHandler, Client: a.cfg.Host,
		MessageID: t.Message.ID, Sequence: t.Sequence, Attempt: t.Attempts, Generation: t.Fence.Generation,
	}
	if !at.IsOfRun { // a run acts for no user, whichever message has continued it
		if at.Hops = a.sender.Hops; a.user != nil {
			at.User, ctx = a.sender.User, withUser{ctx, a.user}
		}
	}
	attempt := a.cfg.Emit.ActionStarted(ctx, a.turnContext, t, at.Name)
	err = &actors.Panicked{} // unless it returns
	defer func() { a.cfg.Emit.ActionEnded(attempt, t, at.Name, err) }()
	if at.Step != nil {
		return a.runStep(attempt.Context, tx, at)
	}
	_, err = a.cfg.Program.Actions[at.Name].Perform(attempt.Context, tx, at)
	return err
}

// withUser is the context of a transaction that also has the values of a user.
type withUser struct {
	context.Context
	user context.Context
}

func (c withUser) Value(key any) any {
	if value := c.Context.Value(key); value != nil {
		return value
	}
	return c.user.Value(key)
}

// runStep runs an action, and stores the message with its outcome for the run. The savepoint lets the turn commit without a step that was refused.
func (a *Actions) runStep(ctx context.Context, tx actors.Tx, at *untyped.CommitAttempt) error {
	if err := untyped.Exec(ctx, tx, "SAVEPOINT lockstep_step"); err != nil {
		return err
	}
	result, err := a.cfg.Program.Actions[at.Name].Perform(ctx, tx, at)
	operation, outcome := untyped.OpFailed, untyped.Outcome{EffectID: at.Step.ID}
	switch rejected, isRejected := errors.AsType[*actors.Rejected](err); {
	case err == nil:
		operation = untyped.OpDoneAlone
		outcome.Result, err = document.Encode("result", result, a.cfg.ResultBytes)
	case isRejected:
		outcome.Code, outcome.Message, outcome.Details = rejected.Code, rejected.Message, rejected.Details
		err = untyped.Exec(ctx, tx, "ROLLBACK TO SAVEPOINT lockstep_step")
	case errors.Is(err, untyped.ErrPeriodEnded):
		outcome.Code, err = untyped.CodeCancelled, nil
	case errors.Is(err, actors.ErrCancelled):
		outcome.Code = untyped.CodeCancelled
		err = untyped.Exec(ctx, tx, "ROLLBACK TO SAVEPOINT lockstep_step")
	}
	if err != nil {
		return err
	}
	arguments, _ := json.Marshal(outcome) // its documents are valid
	err = a.cfg.Host.EnqueueTx(ctx, tx, &store.Enqueue{Message: store.Message{
		ID: ids.New(), Type: at.Actor.Type, ActorID: at.Actor.ID, Operation: operation, Arguments: arguments, Origin: store.FromActor,
		MaxAttempts: a.cfg.Attempts, Priority: a.turn.Priority, Meta: a.cfg.Emit.Meta(ctx),
	}})
	if err != nil {
		return fmt.Errorf("store the result of the step: %w", err)
	}
	return nil
}

// Failed returns the name of the commit action that ran last and failed with err. The error is a *RunError if a run from an earlier turn has staged it.
func (a *Actions) Failed(err error) (name string, cause error) {
	last := int(a.last.Load())
	if a.continues && last >= a.ofHandler {
		err = &RunError{err}
	}
	return a.staged[last].Name, err
}

// Committed notifies what waits for the messages and the rows of the actions. The receiver may be nil.
func (a *Actions) Committed() {
	if a != nil {
		a.cfg.Host.RowsWritten()
		a.ending.Run()
	}
}

package untyped

import (
	"context"
	"encoding/json"
	"reflect"

	"github.com/lockstep-go/lockstep/internal/usererror"
)

// CommitActionDefinition is a commit action without its type parameters.
type CommitActionDefinition struct {
	Name   string
	TxType reflect.Type // that its function takes
	// Function gets a value of TxType, and returns a result that can be encoded.
	Function func(ctx context.Context, tx any, a *CommitAttempt) (any, error)
}

// ActionIntent is a staged commit action.
type ActionIntent struct {
	Name      string
	Arguments json.RawMessage
	Step      *ActionStep // nil unless a run waits for the result
}

// ActionStep is a commit action as a step of a run.
type ActionStep struct {
	ID          string
	Period      string // of the run, if its row has started it
	Compensates bool   // a function of OnFailure has called it
}

// CommitAttempt is a commit action while it runs, with the turn that has staged it.
type CommitAttempt struct {
	ActionIntent
	Actor      Address
	MessageID  string
	Sequence   int64
	Attempt    int
	Generation int64

	IsOfRun bool   // the code of a run has staged it, and no handler
	User    string // the visitor for whom a handler of a row's actor has staged it, or ""
	Hops    int    // of the message whose handler has staged it: see sender.Sender
	Client  any    // the runtime, as an actors.Client
}

type attemptKey struct{}

// AttemptIn returns the commit action to which a ctx belongs, or nil.
func AttemptIn(ctx context.Context) *CommitAttempt {
	a, _ := ctx.Value(attemptKey{}).(*CommitAttempt)
	return a
}

// Perform calls the function with the transaction. A panic, and a runtime.Goexit, is returned as *Panicked.
func (d *CommitActionDefinition) Perform(ctx context.Context, tx Tx, a *CommitAttempt) (result any, err error) {
	ctx = context.WithValue(ctx, attemptKey{}, a)
	err = Lend(ctx, tx, d.TxType, func(tx any) (err error) {
		result, err = usererror.RunIsolated(func() (any, error) { return d.Function(ctx, tx, a) })
		return err
	})
	return result, err
}

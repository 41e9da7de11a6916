package untyped

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/lockstep-go/lockstep/internal/usererror"
)

// CommitActionDefinition is a commit action without its type parameters.
type CommitActionDefinition struct{ Name string }

// CommitExecutor performs the commit actions of one name on one kind of database.
type CommitExecutor struct {
	Name    string
	Dialect string // of the store whose transactions it takes

	def *CommitActionDefinition
	run func(ctx context.Context, tx Tx, a CommitAttempt) error
}

// CommitAttempt is a Committing with its arguments encoded.
type CommitAttempt struct {
	MessageID  string
	Type       string
	ActorID    string
	Sequence   int64
	Attempt    int
	Generation int64
	Arguments  json.RawMessage
}

// By returns an executor that calls run with the transaction of a store of this dialect.
func (d *CommitActionDefinition) By(dialect string, run func(ctx context.Context, tx Tx, a CommitAttempt) error) CommitExecutor {
	return CommitExecutor{Name: d.Name, Dialect: dialect, def: d, run: run}
}

// Perform runs the action. A panic, and a runtime.Goexit, is returned as *Panicked.
func (x CommitExecutor) Perform(ctx context.Context, tx Tx, a CommitAttempt) error {
	_, err := usererror.RunIsolated(func() (any, error) { return nil, x.run(ctx, tx, a) })
	return err
}

// Fits returns an error unless the executor performs def with a store of this dialect.
func (x CommitExecutor) Fits(def *CommitActionDefinition, dialect string) error {
	switch {
	case x.def != def:
		return fmt.Errorf("commit action %q is performed for another actor type than the one that has it", x.Name)
	case x.run == nil:
		return fmt.Errorf("commit action %q is performed by a nil function", x.Name)
	case x.Dialect != dialect:
		return fmt.Errorf("commit action %q is performed for a database of kind %q, but the store is one of kind %q", x.Name, x.Dialect, dialect)
	}
	return nil
}

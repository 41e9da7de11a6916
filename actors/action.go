package actors

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// CommitActionType is a write to the application's own tables that actors of state S can stage, with an input of type In. It
// runs inside the transaction that commits the turn, so that the application's rows and the actor's state are written
// together or not at all.
type CommitActionType[S, In any] struct {
	typ *Type[S]
	def *untyped.CommitActionDefinition
}

// Committing is the input of a commit action, with the turn that staged it.
type Committing[In any] struct {
	In         In
	MessageID  string // of the message whose turn commits; the same for every attempt
	Type       string // of the actor
	ActorID    string
	Sequence   int64 // the message's place in the actor's mailbox
	Attempt    int   // at the message, from 1
	Generation int64 // of the activation
}

// CommitAction adds a commit action to a type. Its name is for errors and logs, and no two actions of a program share
// one. Pass its executor to the runtime when that opens. Create the executor with the Action of the store's package: sqlite.Action,
// postgres.Action or mysql.Action.
func CommitAction[In, S any](t *Type[S], name string) *CommitActionType[S, In] {
	return &CommitActionType[S, In]{t, t.def.AddCommitAction(name)}
}

// Stage makes the action run in the turn's commit. Actions run in the order in which they were staged. Arguments that are
// too large or cannot be encoded fail the turn.
func (a *CommitActionType[S, In]) Stage(t *Turn[S], in In) {
	doc, err := document.Encode("commit action arguments", in, t.x.PayloadLimit())
	t.x.Stage(err, func() { t.x.Actions = append(t.x.Actions, untyped.ActionIntent{Name: a.def.Name, Arguments: doc}) })
}

// CommitExecutor performs the commit actions of one name on one kind of database. The Action of the store's package makes it, and
// runtime.Config.Actions takes it.
type CommitExecutor = untyped.CommitExecutor

// By returns an executor that calls perform with a store's transaction. Applications use the Action of the store's package,
// which knows the transaction's type.
func (a *CommitActionType[S, In]) By(dialect string, perform func(ctx context.Context, tx Tx, c Committing[In]) error) CommitExecutor {
	if perform == nil {
		return a.def.By(dialect, nil)
	}
	return a.def.By(dialect, func(ctx context.Context, tx Tx, at untyped.CommitAttempt) error {
		var in In
		if err := document.Decode("commit action arguments", at.Arguments, &in); err != nil {
			return err
		}
		return perform(ctx, tx, Committing[In]{in, at.MessageID, at.Type, at.ActorID, at.Sequence, at.Attempt, at.Generation})
	})
}

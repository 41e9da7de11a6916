package actors

import (
	"context"
	"reflect"

	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// CommitActionType is a function with which actors of state S read and write the application's own tables. Its input is an In, its result an Out.
type CommitActionType[S, In, Out any] struct {
	def *untyped.CommitActionDefinition
}

// Committing is the input of a commit action, with the turn that staged it.
type Committing[In any] struct {
	In         In
	Client     Client // for Tell, Enqueue and Destroy, which need no rule here
	MessageID  string // of the message whose turn commits; the same for every attempt
	Type       string // of the actor
	ActorID    string
	Sequence   int64 // the message's place in the actor's mailbox
	Attempt    int   // at the message, from 1
	Generation int64 // of the activation
}

// CommitAction adds a function to a type that runs in the transaction which commits a turn. So the application's rows and the actor's state
// are written together or not at all. The name is stored with the runs that call it, and no two actions of a program share one.
//
// Transaction is *sql.Tx on each database, or pgx.Tx on PostgreSQL, or an interface that one of them implements. What the function calls
// with its ctx commits with the turn too. A call that waits for an answer fails with [ErrInsideTransaction].
//
// The function runs again after a rollback, so it must act only on the transaction. Keep it short: the actions of a turn share the store's
// WriteLimit, and most other writes of the process wait meanwhile.
//
// An error, a panic and a call of Commit or Rollback fail the turn's attempt. A violated constraint makes a handler's message a dead letter
// at once. So do the statements COMMIT and ROLLBACK on PostgreSQL and MySQL, and those that commit implicitly on MySQL. What they have committed stays.
//
// On PostgreSQL, a failed statement fails the attempt unless it ran in a nested transaction. SET LOCAL ROLE and set_config hold for the later
// actions of the turn, and not for the store's own statements. On MySQL, the transaction has the store's SQL mode and character set. After
// mysql.Open it lacks the DSN's parseTime and session variables, such as time_zone.
//
//go:noinline
func CommitAction[S, Transaction, In, Out any](t *Type[S], name string,
	perform func(ctx context.Context, tx Transaction, c Committing[In]) (Out, error),
) *CommitActionType[S, In, Out] {
	def := t.def.AddCommitAction(name, reflect.TypeFor[Transaction](), perform == nil)
	def.Function = func(ctx context.Context, tx any, a *untyped.CommitAttempt) (any, error) {
		c := Committing[In]{
			Client: a.Client.(Client), MessageID: a.MessageID, Type: a.Actor.Type, ActorID: a.Actor.ID, Sequence: a.Sequence, Attempt: a.Attempt, Generation: a.Generation,
		}
		if err := document.Decode("commit action arguments", a.Arguments, &c.In); err != nil {
			return nil, err
		}
		return perform(ctx, tx.(Transaction), c)
	}
	return &CommitActionType[S, In, Out]{def}
}

// Stage makes the action run in the turn's commit, and ignores its result. Actions run in the order in which they were staged. An error of
// [Reject] discards the turn and rejects its message. Arguments that are too large or cannot be encoded fail the turn.
func (a *CommitActionType[S, In, Out]) Stage(t *Turn[S], in In) { stageAction(a.def, t.x, in) }

func stageAction(def *untyped.CommitActionDefinition, x *untyped.Execution, in any) {
	doc, err := document.Encode("commit action arguments", in, x.PayloadLimit())
	x.Stage(err, func() { x.Actions = append(x.Actions, untyped.ActionIntent{Name: def.Name, Arguments: doc}) })
}

// Call makes the action a step of a workflow, and returns its result. The rows, the run's state and the result commit together, so the
// step takes effect exactly once. After an error of [Reject], nothing of the function is stored, and Call returns that error. Any other
// error blocks the run, and the step is tried again until it succeeds.
//
// The run's history keeps the result, so return ids in place of personal data.
func (a *CommitActionType[S, In, Out]) Call(run *Run[S], in In) (Out, error) {
	var out Out
	err := run.run.awaitResult(run.run.requestAction(a.def, run.scope, in), &out)
	return out, err
}

func (r *run) requestAction(def *untyped.CommitActionDefinition, names *scope, in any) *step {
	doc, err := document.Encode("commit action arguments", in, r.x.PayloadLimit())
	s := r.request(def.Name, names.path(def.Name), doc, err, func(s *step) {
		step := &untyped.ActionStep{ID: s.id, Compensates: r.compensating}
		if r.row != nil {
			step.Period = r.row.Period
		}
		r.x.Actions = append(r.x.Actions, untyped.ActionIntent{Name: def.Name, Arguments: doc, Step: step})
	})
	s.action = true
	return s
}

package table

import (
	"context"
	"database/sql"
	"reflect"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// NewActor is actors.Define for actors that each belong to a row of a table. The id of an actor is that of its row. The runtime needs an
// [Engine], and gets the type together with the live query one.
//
// A user who may read the row through one may read the actor, and its open pages ask that before each update. A rule for the type's readers
// can only narrow this. Only such a user can send a message, which also needs a rule, such as that of [Senders].
//
// When the row is deleted, the actor's run is cancelled and its reminders are removed. Its state stays while the row can be restored. A job
// then destroys the actor, after its compensations. That job runs after [Engine.Purge], and once an hour for the rows that other SQL has deleted.
// In an [Existing] table, a new row can get the key of a deleted one. Its insert destroys the old actor at once, without a compensation.
//
//go:noinline
func NewActor[State, T any, S ~string](name string, one *One[T, S], fresh func() State) *actors.Type[State] {
	t := actors.Define(name, fresh)
	newRowOwner(t.Definition(), one.table, one.Definition(), reflect.TypeFor[T](), reflect.TypeFor[S]())
	return t
}

// TableOf returns the name of the table to whose rows the actors of [NewActor] belong. It panics for any other type.
func TableOf(t actors.AnyType) string {
	return ownerOf(t.Definition(), "TableOf", nil, nil).table.def.Name
}

// Senders returns the rule for a message to the actor of a row. If the visitor may read that row, it asks may about the row's scope.
//
//go:noinline
func Senders[State, In, Out any, S ~string](message actors.AnyMessage[State, In, Out], may func(context.Context, S) error) actors.Rule {
	m := message.Message()
	return sendersOfRow(ownerOf(m.Type().Definition(), "Senders", nil, reflect.TypeFor[S]()), m.Name(), ruleWithoutType(may))
}

func sendersOfRow(o *rowOwner, message string, may scopeRule) actors.Rule {
	if may == nil {
		return rule.NewFor(o.Definition, rule.Send, message, nil)
	}
	return rule.NewFor(o.Definition, rule.Send, message, func(ctx context.Context, id string, _ any) error {
		scope, ok := untyped.Admitted(ctx, actors.Address{Type: o.Name, ID: id})
		if !ok {
			return actors.ErrUnauthorized
		}
		return may(ctx, scope)
	})
}

// RunWhile starts a run of the workflow when a row begins to meet a condition, and cancels it when that ends. Both commit with the write
// through [Rows], be it an insert, a change, an import or a restore. Call it in an init function. The workflow must be the only one of its
// actor type, and nothing else can start it.
//
// A run that has ended starts again only after its row has left the condition and met it again. If the earlier run is still unfinished
// then, its compensations end first. What the run's own steps change neither cancels nor restarts it, unless they delete the row. An error
// before the first wait ends the run as a later one does. If a rejection ends it, operators see that as message.dropped.
//
// The condition gets the stored row without its lines. Let it depend only on that row's own columns: no write reports the time, or a change
// of another table.
//
// A job reads the whole table at each start of a process, and once an hour. It starts and cancels the runs of the rows from before the
// deploy, and of those that other SQL has changed. The table row_runs of [CreateTables] records which rows have got theirs.
//
//go:noinline
func RunWhile[State, Out, T any](workflow *actors.WorkflowType[State, actors.None, Out], condition func(row T) bool) {
	o := ownerOf(workflow.Type().Definition(), "RunWhile", reflect.TypeFor[T](), nil)
	o.runWhile(workflow.Name(), condition == nil, func(row any) bool { return condition(*row.(*T)) })
}

// NewUpdate is actors.CommitAction for the actor of a row. The function gets the locked row, and changes Write.After. That is stored as by
// [Rows.Update], so it passes the functions of [Table.OnWrite] and the history. The function can also read and write other tables.
//
// A handler stages it. It then acts for the visitor who has sent the message, as a form does: it gets the row as they see it, the
// history names them, and the context has what Config.AsUser gives. If their row is gone, the message is rejected.
//
// A workflow calls it as a step, and acts for no user. If the row is gone, or another write has made it leave the condition of [RunWhile] since
// the run began, the function is not called, and the run is cancelled. A compensation always calls it. Without a row, it gets the zero row
// and no scope. The references of the row are checked as in a form, and Call returns a refusal as an *actors.Rejected.
//
//go:noinline
func NewUpdate[State, T any, S ~string, In, Out any](t *actors.Type[State], name string,
	update func(ctx context.Context, tx *sql.Tx, w Write[T, S], in In) (Out, error),
) *actors.CommitActionType[State, In, Out] {
	o := ownerOf(t.Definition(), "NewUpdate", reflect.TypeFor[T](), reflect.TypeFor[S]())
	return actors.CommitAction(t, name, func(ctx context.Context, tx *sql.Tx, c actors.Committing[In]) (out Out, err error) {
		err = o.update(ctx, tx, func(ctx context.Context, tx *sql.Tx, w rows.Write) (err error) {
			out, err = update(ctx, tx, typedWrite[T, S](ctx, w), c.In)
			return err
		})
		return out, err
	})
}

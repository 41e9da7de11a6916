package untyped

// This file has what an actor does when its row changes. Package table sends the notices while it has the row locked, so they arrive in
// the order of the writes.

import (
	"context"
	"encoding/json"
	"reflect"
	"time"
)

// OpRow is the operation of a RowNotice.
const OpRow = "$row"

// Row says that each actor of a type belongs to the row with its id.
type Row struct {
	Table    any    // belongs to package table
	Workflow string // runs while the row meets a condition, or is ""
}

// RowHost is the engine of package table, as the runtime sees it.
type RowHost interface {
	// Start enqueues the jobs that compare the actors with their rows.
	Start(ctx context.Context) error
	// Admit returns the ctx for the rules of an actor, if the visitor may read its row.
	Admit(ctx context.Context, d *Definition, id string) (context.Context, error)
	// UserOf returns the id of the visitor, or "".
	UserOf(ctx context.Context, d *Definition) string
	// ActFor returns the ctx in which the commit actions of an actor act for a user. It reads the database.
	ActFor(ctx context.Context, d *Definition, id, user string) (context.Context, error)
}

// RowChange is what has happened to a row. The values are stored.
type RowChange string

// The changes.
const (
	RowMet     RowChange = "met"     // it has begun to meet the condition
	RowLeft    RowChange = "left"    // it does not meet the condition any more
	RowDeleted RowChange = "deleted" // it is gone, and may be restored
	RowMissed  RowChange = "missed"  // it meets the condition, and its actor seems never to have had a run
	rowWaits   RowChange = "waits"   // it has met the condition while the earlier run was unfinished
)

// RowNotice is the argument of OpRow.
type RowNotice struct {
	Change   RowChange     `json:"change"`
	Workflow string        `json:"workflow,omitempty"` // a replay needs it, because the notice is the first message of a run
	Run      string        `json:"run,omitempty"`      // the id of the actor's own run, if a step of that has written the row
	Pause    time.Duration `json:"pause,omitempty"`    // before this notice of rowWaits
}

// Call returns the message for an actor. The runtime accepts it without a rule, and also if the mailbox is full.
func (n RowNotice) Call(to Address) Call {
	doc, _ := json.Marshal(n) // strings and numbers can always be encoded
	call := Call{Type: to.Type, ID: to.ID, Operation: OpRow, Arguments: doc, row: n.Change}
	if n.Change == RowMissed {
		call.Priority = 1 // there may be one for each row of the table
	}
	return call
}

// RowChange returns the change of a call that RowNotice.Call has made, and otherwise "".
func (c Call) RowChange() RowChange { return c.row }

// BelongTo makes the actors belong to the rows of a table, and lets the live query of one such row register them.
func (d *Definition) BelongTo(table any, query *Definition) {
	d.Row, query.RowActors = &Row{Table: table}, append(query.RowActors, d)
	op := NewOperation(OpRow, reflect.TypeFor[RowNotice](), reflect.TypeFor[struct{}]())
	op.Handler = func(state any, x *Execution, in any) (any, error) {
		return struct{}{}, d.followRow(state, x, in.(RowNotice))
	}
	d.operations[OpRow] = op
}

func (d *Definition) followRow(state any, x *Execution, n RowNotice) error {
	workflow := d.workflows[d.Row.Workflow]
	switch {
	case n.Change == RowDeleted:
		return endWithRow(x)
	case workflow == nil || n.Change != RowLeft && n.Workflow != d.Row.Workflow: // another build has sent it
		return nil
	case x.Run != nil && x.Run.TakeOwnWrite(n):
		return nil
	}
	switch n.Change {
	case RowLeft:
		stopWaiting(x)
		cancelRun(x, "its row does not meet the condition any more")
		return nil
	case RowMissed:
		if latest, _, err := x.LatestRun(x.Context); err != nil || x.Run != nil || latest == n.Workflow {
			return err
		}
	case rowWaits: // a reminder that is in the mailbox cannot be withdrawn
		if _, isWanted, err := x.FindReminder(OpRow, ""); err != nil || !isWanted {
			return err
		}
	}
	if x.Run != nil {
		cancelRun(x, "its row has met the condition again")
		waitForRun(x, n)
		return nil
	}
	stopWaiting(x)
	workflow.StartForRow(x, state)
	return nil
}

// waitForRun tries a start again later, because a cancelled run first ends its steps and its compensations. The reminder repeats, so it
// stays stored until the start is made or not wanted any more.
func waitForRun(x *Execution, n RowNotice) {
	next := RowNotice{Change: rowWaits, Workflow: n.Workflow, Pause: min(max(2*n.Pause, 100*time.Millisecond), time.Minute)}
	x.Reminders = append(x.Reminders, ReminderIntent{
		Operation: OpRow, Arguments: next.Call(Address{}).Arguments, When: When{After: next.Pause}, Interval: time.Hour, CatchUp: Latest,
	})
}

func stopWaiting(x *Execution) {
	x.Reminders = append(x.Reminders, ReminderIntent{Operation: OpRow, CatchUp: Latest, Cancel: true})
}

func cancelRun(x *Execution, reason string) {
	if x.Run != nil {
		x.Run.Cancel(reason)
	}
}

// endWithRow cancels the run and removes the reminders. The run removes its timers itself, and a compensation may need one.
func endWithRow(x *Execution) error {
	stored, err := x.ReadReminders(x.Context)
	for _, r := range stored {
		if r.Operation != OpTimer {
			x.Reminders = append(x.Reminders, ReminderIntent{Operation: r.Operation, Key: r.Key, CatchUp: Latest, Cancel: true})
		}
	}
	cancelRun(x, "its row was deleted")
	return err
}

// checkRow returns the mistake of a type that has a second workflow besides that of its row, or "".
func (d *Definition) checkRow() string {
	if d.Row != nil && d.Row.Workflow != "" && len(d.workflows) > 1 {
		return "an actor has one run at a time, so the workflow of table.RunWhile must be its only one: define a second actor for the other"
	}
	return ""
}

type admittedKey struct{ actorType string }

// WithAdmitted returns the ctx for the rules of an actor whose row the visitor may read. The row is in a scope.
func WithAdmitted(ctx context.Context, actor Address, scope string) context.Context {
	return context.WithValue(ctx, admittedKey{actor.Type}, [2]string{actor.ID, scope})
}

// Admitted returns the scope of WithAdmitted, and reports whether that was called for this actor.
func Admitted(ctx context.Context, actor Address) (scope string, ok bool) {
	found, ok := ctx.Value(admittedKey{actor.Type}).([2]string)
	return found[1], ok && found[0] == actor.ID
}

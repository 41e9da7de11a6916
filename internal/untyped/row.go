package untyped

// This file has what an actor does when its row changes. Package table sends the notices while it has the row locked, so they arrive in
// the order of the writes.

import (
	"context"
	"encoding/json"
	"errors"
	"reflect"
	"time"
)

// OpRow is the operation of a RowNotice.
const OpRow = "$row"

// ErrPeriodEnded cancels the run of a step whose row is gone, or has left the condition. What the step has written stays.
var ErrPeriodEnded = errors.New("the period of the run has ended")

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
	rowWaits   RowChange = "waits"   // it has met the condition while the earlier run was unfinished
)

// RowNotice is the argument of OpRow.
type RowNotice struct {
	Change RowChange     `json:"change"`
	Period string        `json:"period,omitempty"` // names the time for which the row meets the condition
	Pause  time.Duration `json:"pause,omitempty"`  // before this notice of rowWaits
}

// RowStart is what a run keeps of the notice that has started it.
type RowStart struct {
	Workflow string `json:"workflow"`
	Period   string `json:"period"`
}

// Call returns the message for an actor. The runtime accepts it without a rule, and also if the mailbox is full.
func (n RowNotice) Call(to Address) Call {
	doc, _ := json.Marshal(n) // strings and numbers can always be encoded
	return Call{Type: to.Type, ID: to.ID, Operation: OpRow, Arguments: doc, row: n.Change}
}

// RowChange returns the change of a call that RowNotice.Call has made, and otherwise "".
func (c Call) RowChange() RowChange { return c.row }

// BelongTo makes the actors belong to the rows of a table, and lets the live query of one such row register them.
func (d *Definition) BelongTo(table any, query *Definition) {
	d.Row, query.RowActors = &Row{Table: table}, append(query.RowActors, d)
	op := NewOperation(OpRow, reflect.TypeFor[RowNotice](), reflect.TypeFor[struct{}]())
	decode := op.Decoder
	op.Decoder = func(doc json.RawMessage) (any, error) {
		in, err := decode(doc)
		if err == nil && in.(RowNotice).Period != "" && d.Row.Workflow == "" { // as an unknown message does, it waits for another build
			return nil, d.errorf("its row has started a workflow, but this build does not call table.RunWhile")
		}
		return in, err
	}
	op.Handler = func(state any, x *Execution, in any) (any, error) {
		return struct{}{}, d.followRow(state, x, in.(RowNotice))
	}
	d.operations[OpRow] = op
}

func (d *Definition) followRow(state any, x *Execution, n RowNotice) error {
	switch n.Change {
	case RowDeleted:
		cancelRun(x, "its row was deleted")
		return removeReminders(x, func(operation string) bool { return operation != OpTimer }) // a compensation may need its timer
	case RowLeft:
		cancelRun(x, "its row does not meet the condition any more")
		return stopWaiting(x)
	case rowWaits: // a reminder that is in the mailbox cannot be withdrawn
		if _, isWanted, err := x.FindReminder(OpRow, n.Period); err != nil || !isWanted {
			return err
		}
	}
	if err := stopWaiting(x); err != nil {
		return err
	}
	if x.Run != nil {
		cancelRun(x, "its row has met the condition again")
		waitForRun(x, n)
	} else {
		d.workflows[d.Row.Workflow].StartForRow(x, state, n.Period)
	}
	return nil
}

// waitForRun tries a start again later, because a cancelled run first ends its steps and its compensations. The reminder repeats, so it
// stays stored until the start is made or not wanted any more.
func waitForRun(x *Execution, n RowNotice) {
	next := RowNotice{Change: rowWaits, Period: n.Period, Pause: min(max(2*n.Pause, 100*time.Millisecond), time.Minute)}
	x.Reminders = append(x.Reminders, ReminderIntent{
		Operation: OpRow, Key: n.Period, Arguments: next.Call(Address{}).Arguments, When: When{After: next.Pause}, Interval: time.Hour, CatchUp: Latest,
	})
}

func stopWaiting(x *Execution) error {
	if x.Sequence == 1 { // most starts are the first message of their actor, and need no read
		return nil
	}
	return removeReminders(x, func(operation string) bool { return operation == OpRow })
}

func cancelRun(x *Execution, reason string) {
	if x.Run != nil {
		x.Run.Cancel(reason)
	}
}

func removeReminders(x *Execution, matches func(operation string) bool) error {
	stored, err := x.ReadReminders(x.Context)
	for _, r := range stored {
		if matches(r.Operation) {
			x.Reminders = append(x.Reminders, ReminderIntent{Operation: r.Operation, Key: r.Key, CatchUp: Latest, Cancel: true})
		}
	}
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

package actors

// This file has what differs for a run of table.RunWhile. Its row starts and cancels it, through the notices in internal/untyped/row.go.

import (
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// followsRow reports whether only the actor's row starts the workflow.
func (w *untypedWorkflow) followsRow() bool {
	return w.actor.Row != nil && w.actor.Row.Workflow == w.Name
}

// StartForRow implements untyped.Workflow.
func (w *untypedWorkflow) StartForRow(x *untyped.Execution, state any) {
	beginRun(x, w, state, None{}, 0) // the notice may have a low priority, which the run's effects should not get
}

// Cancel implements untyped.ActiveRun.
func (r *run) Cancel(reason string) { r.cancel(reason) }

// TakeOwnWrite implements untyped.ActiveRun. An order that runs while it is placed must not cancel itself when it sets "paid".
func (r *run) TakeOwnWrite(n untyped.RowNotice) bool {
	if n.Run == r.id {
		r.hasLeftRow, r.noted = n.Change == untyped.RowLeft, true
		return true
	}
	return n.Change == untyped.RowLeft && r.hasLeftRow // the hourly check has found the row as the run has left it
}

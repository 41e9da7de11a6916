package turns

import (
	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/sender"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/actor"
)

// warnOperators reports a committed turn whose rejection no caller receives, or that has ended an abandoned run.
func (r *Runner) warnOperators(act *activation, t *store.Turn, c *store.Commit, change *actor.Change) {
	if rejected, ok := change.Result.Err.(*actors.Rejected); ok && !act.senderGetsRejection(&t.Message) {
		r.Emit.MessageDropped(act.ctx, &t.Message, rejected.Code)
	}
	if rejected := change.RowRunRejection; rejected != nil { // a row waits for no result
		asStart := t.Message
		asStart.Operation = c.Run.Workflow
		r.Emit.MessageDropped(act.ctx, &asStart, rejected.Code)
	}
	if change.IsRunAbandoned && c.Run.Status == actors.RunCancelled {
		r.Emit.RunAbandoned(act.ctx, &t.Message, c.Run)
	}
}

// senderGetsRejection reports whether a message is a workflow's Call, an Ask, or the report of an effect. A handler rejects a report to
// stop the effect.
func (act *activation) senderGetsRejection(m *store.Message) bool {
	isAsk := m.Origin == store.FromClient && !sender.In(m.Meta).IsTold
	return m.Caller != nil || isAsk || act.IsReport(m.Operation)
}

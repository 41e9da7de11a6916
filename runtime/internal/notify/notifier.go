// Package notify reports what this process did to all that may wait for it: its own callers, background tasks and pages, and other
// processes.
//
// Other processes get hints over a bus.Bus. A hint says where to look and has no data. It may be lost, late or repeated, because polling
// finds the same.
//
// A process sends hints about every broadcast and every web.Write, about ended messages for which others may wait, and about work that others may do: heads of
// mailboxes that it did not claim and, while it runs no workers, everything that its calls have staged.
//
// Hints are gathered for 20 ms (bus.Gatherer). Equal ones are sent once, only the newest revision of an actor is sent, and too many become one
// hint to look at everything. So time limits the packets, whatever the rate of calls. A receiver polls at most once in 20 ms.
package notify

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// Notifier notifies this process and others. All exported fields but Bus must be set before it is used. It is safe for concurrent use.
type Notifier struct {
	Process string  // id of this process
	Bus     bus.Bus // nil if other processes get no hints
	Program *program.Program
	Callers *callers.List
	Tasks   *tasks.Scheduler
	Emit    *telemetry.Emitter

	// RecheckInterval is the shortest time between two moments at which hints make all waiting callers read their messages.
	RecheckInterval time.Duration

	Broadcasts  Subscribers[untyped.Broadcast] // the pages of this process
	Revocations Subscribers[untyped.Revoked]
	Watched     Subscribers[struct{}] // another process may be waiting for reports
	RowWrites   Subscribers[struct{}] // another process may have written the application's tables
}

func (n *Notifier) hint(hints ...bus.Hint) {
	if n.Bus != nil {
		n.Bus.Publish(n.Process, hints...)
	}
}

// Work wakes a task of this process for work that is due after in. If the tasks of this process do not run, it sends a hint, so that
// another process does the work. name is the actor type of a message, or the name of an effect.
func (n *Notifier) Work(t tasks.Task, name string, in time.Duration) {
	n.Tasks.Wake(t, in)
	if !n.Tasks.Running() {
		n.hint(hintFor(t, name))
	}
}

// WorkForAll is Work that always sends a hint: another process may have a free worker sooner.
func (n *Notifier) WorkForAll(t tasks.Task, name string, in time.Duration) {
	n.Tasks.Wake(t, in)
	n.hint(hintFor(t, name))
}

// HintWork only sends the hint of WorkForAll.
func (n *Notifier) HintWork(t tasks.Task, name string) { n.hint(hintFor(t, name)) }

func hintFor(t tasks.Task, name string) bus.Hint {
	switch t {
	case tasks.Effects:
		return bus.Hint{Kind: bus.Effects, Name: name}
	case tasks.Reminders:
		return bus.Hint{Kind: bus.Reminders}
	case tasks.Sends:
		return bus.Hint{Kind: bus.Sends}
	}
	return bus.Hint{Kind: bus.Messages, Name: name}
}

// Delivered notifies about messages that are in their mailboxes. A queued one needs no scan: it is found when the turn before
// it ends, or when its actor is resumed.
func (n *Notifier) Delivered(messages []store.Message) {
	notified := map[string]bool{}
	for i := range messages {
		if m := &messages[i]; !m.Queued && !notified[m.Type] {
			notified[m.Type] = true
			n.WorkForAll(tasks.Messages, m.Type, 0)
		}
	}
}

// AllWork sends hints for everything that this process could have done.
func (n *Notifier) AllWork() {
	for _, typ := range n.Program.TypeNames {
		n.hint(hintFor(tasks.Messages, typ))
	}
	for _, name := range n.Program.EffectNames {
		n.hint(hintFor(tasks.Effects, name))
	}
}

// Finished gives the result of a message to its callers. It sends a hint unless the only caller waited in this process, or the message
// has enqueued a job, for which no caller waits.
func (n *Notifier) Finished(m *store.Message, r callers.Result) {
	waited := n.Callers.Finish(m.ID, r)
	onlyCaller := waited && m.IdempotencyKey == ""
	mayHaveCaller := m.Origin == store.FromOperator || m.Origin == store.FromClient && !n.Program.IsJob(m.Type)
	if mayHaveCaller && !onlyCaller {
		n.hint(bus.Hint{Kind: bus.Ended, ID: m.ID})
	}
}

// RunEnded gives the result of an actor's run to the calls that wait for it.
func (n *Notifier) RunEnded(of actors.Address, run *store.RunChange) {
	n.Callers.RunEnded(of, run)
	n.hint(bus.Hint{Kind: bus.Ended, ID: run.ID, Actor: of})
}

// SetupFailed gives the callers of this process an error for a message that another process may still run.
func (n *Notifier) SetupFailed(m *store.Message, cause error) {
	n.Callers.Finish(m.ID, callers.Result{Err: &actors.SetupFailed{Message: callers.RefOf(m), Reason: cause}})
}

// Recovered reports the dead letters and the blocked runs that a recovery has found.
func (n *Notifier) Recovered(found *store.Recovered) {
	n.DeadLetters(found.Dead)
	for i := range found.Blocked {
		n.Emit.RunBlocked(context.Background(), &found.Blocked[i], telemetry.Failure{Kind: store.OwnerLost})
	}
}

// DeadLetters notifies about messages that became dead letters because their process died at the last attempt.
func (n *Notifier) DeadLetters(letters []store.DeadLetter) {
	for i := range letters {
		n.Emit.DeadLetter(&letters[i])
		n.GivenUp(&letters[i].Message, letters[i].ErrorKind)
	}
}

// GivenUp notifies the callers of a message that became a dead letter. If a run of another actor waits for it, the answer to that run is due.
func (n *Notifier) GivenUp(m *store.Message, kind string) {
	n.Finished(m, callers.GivenUp(m, kind))
	if m.Caller != nil {
		n.Work(tasks.Sends, "", 0)
	}
}

// Destroyed notifies the callers of an instance, and the task that deletes its history.
func (n *Notifier) Destroyed(instance string) {
	n.Callers.Destroyed(instance)
	n.Tasks.Wake(tasks.Sweep, 0)
	n.Work(tasks.Sends, "", 0) // runs of other actors may have waited for it
	n.hint(bus.Hint{Kind: bus.Gone, ID: instance})
}

// Broadcast notifies the pages of all processes about a commit of this process.
func (n *Notifier) Broadcast(b untyped.Broadcast) {
	n.Broadcasts.Publish(b)
	n.hintBroadcast(b)
}

// BroadcastForOther is Broadcast for a commit of another process. It covers no interval of revisions, because the build of that process
// may not know all that changed.
func (n *Notifier) BroadcastForOther(b untyped.Broadcast) {
	n.Broadcasts.Publish(untyped.Broadcast{
		Actor: b.Actor, Instance: b.Instance, Revision: b.Revision, Previous: b.Revision, Message: b.Message,
	})
	n.hintBroadcast(b)
}

func (n *Notifier) hintBroadcast(b untyped.Broadcast) {
	n.hint(bus.Hint{Kind: bus.Broadcast, Actor: b.Actor, Instance: b.Instance, Revision: b.Revision})
}

// Watching makes other processes read the questions of this one, and report.
func (n *Notifier) Watching() { n.hint(bus.Hint{Kind: bus.Watch}) }

// RowsWritten makes other processes look for changes of the tables that their live queries follow.
func (n *Notifier) RowsWritten() { n.hint(bus.Hint{Kind: bus.Rows}) }

// Revoked makes other processes read the revocations in the database.
func (n *Notifier) Revoked() { n.hint(bus.Hint{Kind: bus.Revoke}) }

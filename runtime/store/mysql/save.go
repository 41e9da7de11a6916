package mysql

import (
	"fmt"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	instancesUpdate = declare("InstancesUpdate")
	instancesDelete = declare("InstancesDelete")
	statesRead      = declare("States")
	messagesInsert  = declare("MessagesInsert")
	messagesUpdate  = declare("MessagesUpdate")
	deadInsert      = declare("DeadInsert")
	readySet        = declare("ReadySet")
	readyDelete     = declare("ReadyDelete")
	queuedInsert    = declare("QueuedInsert")
	queuedDelete    = declare("QueuedDelete")
	effectsInsert   = declare("EffectsInsert")
	sendsInsert     = declare("SendsInsert")
	remindersSet    = declare("RemindersSet")
	remindersCancel = declare("RemindersCancel")
	broadcastsSet   = declare("BroadcastsSet")
)

// rows are the rows that a statement writes, one after the other.
type rows struct {
	statement
	width int
	args  []any
}

func (r *rows) add(args ...any) {
	r.width = len(args)
	r.args = append(r.args, args...)
}

// writeAll writes rows in the order of the statements. A statement without rows is left out.
func (w *work) writeAll(all ...*rows) error {
	for _, r := range all {
		if _, err := w.many(r.statement, r.width, r.args); err != nil {
			return err
		}
	}
	return nil
}

// save writes what the batch has changed. Then it reads the states of the actors that the batch has claimed. New messages are written
// first: if their ids or keys exist already, nothing else was written.
func (w *work) save() error {
	c := w.Changes()
	for _, write := range []func(*mailbox.Changes) error{
		w.saveMessages, w.saveInstances, w.saveQueues, w.saveStaged, w.saveEffects, w.saveRuns, w.saveJournal, w.readStates,
	} {
		if err := write(c); err != nil {
			return err
		}
	}
	return nil
}

func (w *work) saveMessages(c *mailbox.Changes) error {
	inserted, updated, dead := &rows{statement: messagesInsert}, &rows{statement: messagesUpdate}, &rows{statement: deadInsert}
	for _, m := range c.Inserted {
		inserted.add(m.ID, m.Instance, m.Sequence, m.Previous, m.Operation, m.Arguments, m.Origin, optional(m.IdempotencyKey),
			optional(m.Fingerprint), m.MaxAttempts, m.EnqueuedAt, m.AvailableAt, m.Meta, m.Caller, m.Priority)
	}
	for _, m := range c.Messages {
		updated.add(m.ID, m.AvailableAt, m.Status, m.Result, m.Rejection, moment(m.FinishedAt), optional(m.ErrorKind), optional(m.ErrorText), m.Attempts,
			m.History, optional(m.Before))
	}
	for i := range c.Dead {
		d := &c.Dead[i]
		m := &d.Message
		dead.add(m.ID, m.Instance, m.Type, m.ActorID, m.Sequence, m.Operation, m.Arguments, m.Origin, optional(m.IdempotencyKey),
			optional(m.Fingerprint), m.Attempts, m.MaxAttempts, m.EnqueuedAt, m.AvailableAt, d.FailedAt, d.ErrorKind, d.ErrorText, d.Stack, m.Meta)
	}
	if err := w.writeAll(inserted); err != nil {
		return err
	}
	n, err := w.many(messagesUpdate, updated.width, updated.args)
	if err == nil && n != 2*int64(len(c.Messages)) {
		err = fmt.Errorf("%d messages are live, and some of them are not there", len(c.Messages))
	}
	if err != nil {
		return err
	}
	return w.writeAll(dead)
}

func (w *work) saveInstances(c *mailbox.Changes) error {
	updated, unused := &rows{statement: instancesUpdate}, &rows{statement: instancesDelete}
	for _, i := range c.Instances {
		var state any
		if i.StateDirty {
			state = i.State
		}
		updated.add(i.ID, i.Actor.Type, i.Actor.ID, i.Head, i.Next, i.HeadID, i.Tail, optional(i.Owner), optional(i.Token), i.Generation,
			i.LeaseUntil, moment(i.Paused), i.Broadcast, i.BroadcastMessage, i.History, w.Now, i.Revision, i.Message, i.Version, state)
	}
	for _, id := range w.created {
		if w.Instance(id).Next == 1 { // its message is stored already, for another actor
			unused.add(id)
		}
	}
	w.created = nil
	c.Written()
	return w.writeAll(updated, unused)
}

func (w *work) saveQueues(c *mailbox.Changes) error {
	ready, notReady := &rows{statement: readySet}, &rows{statement: readyDelete}
	queued, unqueued := &rows{statement: queuedInsert}, &rows{statement: queuedDelete}
	for _, i := range c.Ready {
		ready.add(i.ID, i.Actor.Type, i.Priority, i.Due)
	}
	for _, id := range c.NotReady {
		notReady.add(id)
	}
	for _, m := range c.Queued {
		queued.add(m.Instance, m.Sequence, m.ID)
	}
	for _, p := range c.Unqueued {
		unqueued.add(p.Instance, p.Sequence)
	}
	return w.writeAll(notReady, ready, queued, unqueued)
}

func (w *work) saveStaged(c *mailbox.Changes) error {
	effects, sends := &rows{statement: effectsInsert}, &rows{statement: sendsInsert}
	set, cancelled, broadcasts := &rows{statement: remindersSet}, &rows{statement: remindersCancel}, &rows{statement: broadcastsSet}
	for i := range c.Effects {
		e := &c.Effects[i]
		effects.add(e.ID, e.Instance, e.MessageID, e.Name, e.Queue, e.Partition, e.Priority, e.Weight, e.Arguments, optional(e.Done), optional(e.Failed), e.MaxAttempts, e.Meta,
			optional(e.Owner), e.Attempts, e.Due)
	}
	for i := range c.Sends {
		s := &c.Sends[i]
		m := &s.Message
		sends.add(s.ID, s.Instance, s.MessageID, s.To.Type, s.To.ID, m.Operation, m.Arguments, optional(m.IdempotencyKey), optional(m.Fingerprint),
			m.MaxAttempts, s.Available, w.Now+s.DeliverAfter.Microseconds(), m.Meta, m.Caller, m.Priority)
	}
	for _, name := range c.SortedReminders() {
		if r := c.Reminders[name]; r != nil {
			set.add(name.Instance, name.Operation, name.Key, r.Arguments, r.Interval, r.Calendar, r.CatchUp, r.At, r.At, r.Type)
		} else {
			cancelled.add(name.Instance, name.Operation, name.Key)
		}
	}
	for _, n := range c.SortedBroadcasts() {
		broadcasts.add(n.Instance, n.ID, n.Actor.Type, n.Actor.ID, n.Revision, n.Previous, n.Message, n.NamesText, n.SharedText, n.Owner, w.Now)
	}
	return w.writeAll(effects, sends, set, cancelled, broadcasts)
}

func (w *work) saveEffects(c *mailbox.Changes) error {
	done, ended := &rows{statement: effectsDone}, &rows{statement: effectsEnd}
	for _, id := range c.EffectsDone {
		done.add(id)
	}
	for _, o := range c.EffectsAgain {
		ended.add(o.ID, "pending", w.Now+max(o.Retry, 0).Microseconds(), nil, o.Uncount, optional(o.ErrorKind), optional(o.ErrorText))
	}
	for _, o := range c.EffectsFailed {
		ended.add(o.ID, "failed", w.Now, w.Now, false, o.ErrorKind, o.ErrorText)
	}
	return w.writeAll(done, ended)
}

// readStates reads the states of the claimed actors whose state the batch does not have.
func (w *work) readStates(c *mailbox.Changes) error {
	claimed := map[string]*store.ClaimedActor{}
	var ids []any
	for _, a := range c.StatesToRead {
		claimed[a.Fence.Instance] = a
		ids = append(ids, a.Fence.Instance)
	}
	return w.each(statesRead, 1, ids, func(r row) error {
		a := claimed[r.text(0)]
		a.Snapshot.Version, a.Snapshot.State = int(r.int(1)), r.doc(2)
		return nil
	})
}

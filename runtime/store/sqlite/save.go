package sqlite

import (
	"fmt"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	instanceInsert = declare("InstanceInsert")
	instanceUpdate = declare("InstanceUpdate")
	instanceCommit = declare("InstanceCommit")
	stateRead      = declare("State")
	messageInsert  = declare("MessageInsert")
	messageFinish  = declare("MessageFinish")
	messageFail    = declare("MessageFail")
	deadInsert     = declare("DeadInsert")
	readySet       = declare("ReadySet")
	readyDelete    = declare("ReadyDelete")
	queuedInsert   = declare("QueuedInsert")
	queuedDelete   = declare("QueuedDelete")
	effectInsert   = declare("EffectInsert")
	sendInsert     = declare("SendInsert")
	reminderSet    = declare("ReminderSet")
	reminderCancel = declare("ReminderCancel")
	broadcastSet   = declare("BroadcastSet")
)

// save writes what the batch has changed. Then it reads the states of the actors that the batch has claimed.
func (w *work) save() error {
	c := w.Changes()
	if err := w.saveInstances(c); err != nil {
		return err
	}
	if err := w.saveMessages(c); err != nil {
		return err
	}
	if err := w.saveQueues(c); err != nil {
		return err
	}
	if err := w.saveStaged(c); err != nil {
		return err
	}
	if err := w.saveEffects(c); err != nil {
		return err
	}
	if err := w.saveRuns(c); err != nil {
		return err
	}
	if err := w.saveJournal(c); err != nil {
		return err
	}
	for _, a := range c.StatesToRead {
		r, _, err := w.first(stateRead, a.Fence.Instance)
		if err != nil {
			return err
		}
		a.Snapshot.Version, a.Snapshot.State = int(r.int(0)), r.doc(1)
	}
	return nil
}

func (w *work) saveInstances(c *mailbox.Changes) error {
	for _, i := range c.Instances {
		var err error
		switch {
		case i.Created:
			_, err = w.exec(instanceInsert, i.ID, i.Actor.Type, i.Actor.ID, i.Head, i.Next, i.HeadID, i.Tail, optional(i.Owner), optional(i.Token),
				i.Generation, i.LeaseUntil, w.Now, w.Now)
		case i.Committed:
			var state any
			if i.StateDirty {
				state = string(i.State)
			}
			_, err = w.exec(instanceCommit, i.Head, i.Next, i.HeadID, i.Tail, optional(i.Owner), optional(i.Token), i.Generation, i.LeaseUntil,
				moment(i.Paused), w.Now, i.Revision, i.Message, moment(i.Version), state, i.Broadcast, optional(i.BroadcastMessage), i.History, i.ID)
		default:
			_, err = w.exec(instanceUpdate, i.Head, i.Next, i.HeadID, i.Tail, optional(i.Owner), optional(i.Token), i.Generation, i.LeaseUntil,
				moment(i.Paused), w.Now, i.ID)
		}
		if err != nil {
			return err
		}
	}
	c.Written()
	return nil
}

func (w *work) saveMessages(c *mailbox.Changes) error {
	for _, m := range c.Inserted {
		if _, err := w.exec(messageInsert, m.ID, m.Instance, m.Sequence, m.Previous, m.Operation, m.Arguments, m.Origin,
			optional(m.IdempotencyKey), optional(m.Fingerprint), m.MaxAttempts, m.EnqueuedAt, m.AvailableAt, m.Meta, m.Caller, m.Priority); err != nil {
			return err
		}
	}
	for _, m := range c.Messages {
		var n int64
		var err error
		if m.Status == store.Completed || m.Status == store.Rejected {
			n, err = w.exec(messageFinish, m.Status, m.Result, m.Rejection, m.FinishedAt, m.Attempts, m.History, optional(m.Before), m.ID)
		} else {
			n, err = w.exec(messageFail, optional(m.Status), moment(m.FinishedAt), moment(m.AvailableAt), optional(m.ErrorKind), optional(m.ErrorText),
				m.Attempts, m.ID)
		}
		if err != nil {
			return err
		}
		if n != 1 {
			return fmt.Errorf("message %s is claimed, but not live", m.ID)
		}
	}
	for i := range c.Dead {
		d := &c.Dead[i]
		m := &d.Message
		if _, err := w.exec(deadInsert, m.ID, m.Instance, m.Type, m.ActorID, m.Sequence, m.Operation, m.Arguments, m.Origin,
			optional(m.IdempotencyKey), optional(m.Fingerprint), m.Attempts, m.MaxAttempts, m.EnqueuedAt, m.AvailableAt, d.FailedAt,
			d.ErrorKind, d.ErrorText, d.Stack, m.Meta); err != nil {
			return err
		}
	}
	return nil
}

func (w *work) saveQueues(c *mailbox.Changes) error {
	for _, i := range c.Ready {
		if _, err := w.exec(readySet, i.ID, i.Actor.Type, i.Priority, i.Due); err != nil {
			return err
		}
	}
	for _, id := range c.NotReady {
		if _, err := w.exec(readyDelete, id); err != nil {
			return err
		}
	}
	for _, p := range c.Unqueued {
		if _, err := w.exec(queuedDelete, p.Instance, p.Sequence); err != nil {
			return err
		}
	}
	for _, m := range c.Queued {
		if _, err := w.exec(queuedInsert, m.Instance, m.Sequence, m.ID); err != nil {
			return err
		}
	}
	return nil
}

func (w *work) saveStaged(c *mailbox.Changes) error {
	for i := range c.Effects {
		e := &c.Effects[i]
		if _, err := w.exec(effectInsert, e.ID, e.Instance, e.MessageID, e.Name, e.Queue, e.Partition, e.Priority, e.Weight, e.Arguments, optional(e.Done), optional(e.Failed), e.MaxAttempts,
			e.Meta, optional(e.Owner), e.Attempts, e.Due); err != nil {
			return fmt.Errorf("effect %s: %w", e.Name, err)
		}
		if e.Owner != "" {
			w.cacheEffect(e.ID, mailbox.Effect{Instance: e.Instance, Owner: e.Owner, Attempt: e.Attempts})
		}
	}
	for i := range c.Sends {
		s := &c.Sends[i]
		m := &s.Message
		if _, err := w.exec(sendInsert, s.ID, s.Instance, s.MessageID, s.To.Type, s.To.ID, m.Operation, m.Arguments, optional(m.IdempotencyKey),
			optional(m.Fingerprint), m.MaxAttempts, s.Available, w.Now+s.DeliverAfter.Microseconds(), m.Meta, m.Caller, m.Priority); err != nil {
			return fmt.Errorf("send %s: %w", m.Operation, err)
		}
	}
	for _, name := range c.SortedReminders() {
		var err error
		if r := c.Reminders[name]; r != nil {
			_, err = w.exec(reminderSet, name.Instance, name.Operation, name.Key, r.Arguments, r.Interval, r.Calendar, r.CatchUp, r.At, r.At, r.Type)
		} else {
			_, err = w.exec(reminderCancel, name.Instance, name.Operation, name.Key)
		}
		if err != nil {
			return fmt.Errorf("reminder %s: %w", name.Operation, err)
		}
	}
	for _, n := range c.SortedBroadcasts() {
		if _, err := w.exec(broadcastSet, n.Instance, n.ID, n.Actor.Type, n.Actor.ID, n.Revision, n.Previous, n.Message, n.NamesText, n.SharedText,
			n.Owner, w.Now); err != nil {
			return err
		}
	}
	return nil
}

func (w *work) saveEffects(c *mailbox.Changes) error {
	for _, o := range c.EffectsAgain {
		if _, err := w.exec(effectAgain, w.Now+max(o.Retry, 0).Microseconds(), o.Uncount, optional(o.ErrorKind), optional(o.ErrorText), o.ID); err != nil {
			return err
		}
	}
	for _, id := range c.EffectsDone {
		if _, err := w.exec(effectDone, id); err != nil {
			return err
		}
	}
	for _, o := range c.EffectsFailed {
		if _, err := w.exec(effectFail, w.Now, o.ErrorKind, o.ErrorText, o.ID); err != nil {
			return err
		}
	}
	return nil
}

package mysql

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	sendsDue    = declare("SendsDue")
	sendsLock   = declare("SendsLock")
	sendsWake   = declare("SendsWake")
	sendsDelay  = declare("SendsDelay")
	sendsDelete = declare("SendsDelete")

	remindersDue     = declare("RemindersDue")
	remindersLock    = declare("RemindersLock")
	remindersAdvance = declare("RemindersAdvance")

	broadcastsWaiting = declare("BroadcastsWaiting")
	broadcastsLapsed  = declare("BroadcastsLapsed")
	broadcastsTake    = declare("BroadcastsTake")
)

// dueSend is a staged message that may be delivered.
type dueSend struct {
	position int64
	target   store.Key
}

func targetsOf(due []dueSend) (targets []store.Key) {
	for _, x := range due {
		targets = append(targets, x.target)
	}
	return targets
}

// Deliver moves staged messages into the mailboxes of their targets.
func (s *engine) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	return s.DeliverExcept(ctx, nil, limit, mailboxCap, backoff)
}

// DeliverExcept implements store.JobStore.
func (s *engine) DeliverExcept(ctx context.Context, types []string, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	due, err := s.dueSends(ctx, types, limit)
	if err != nil || len(due) == 0 {
		return nil, err
	}
	var d *mailbox.Delivery
	err = s.writeRows(ctx, "deliver sends", targetsOf(due), func(w *work, oneByOne bool) error {
		d = &mailbox.Delivery{Cap: mailboxCap, Backoff: backoff}
		if !oneByOne {
			return w.deliver(due, d)
		}
		return mailbox.RowByRow(due, func(x dueSend) error {
			return w.part(func(w *work) error { return w.deliver([]dueSend{x}, d) })
		}, refusesContent, func(x dueSend, refusal error) error {
			sends, err := w.lockSends([]dueSend{x})
			if err != nil {
				return err
			}
			for _, x := range sends {
				d.Refuse(x, w.Now, refusal)
			}
			return w.saveDelivery(d)
		})
	})
	if err != nil {
		return nil, err
	}
	return d.Moved, d.Refused.OrNil()
}

func (s *engine) dueSends(ctx context.Context, leftOut []string, limit int) ([]dueSend, error) {
	return read(ctx, s, "look for sends", func(q *session) (due []dueSend, err error) {
		types := list(leftOut)
		err = q.allText(s.texts.text(sendsDue, len(types)), func(r row) error {
			due = append(due, dueSend{r.int(0), store.Key{Type: r.text(1), ID: r.text(2)}})
			return nil
		}, slices.Concat([]any{s.offset.Load()}, types, []any{limit}))
		return due, err
	})
}

// deliver locks the targets, then those sends that still exist, and moves them.
func (w *work) deliver(due []dueSend, d *mailbox.Delivery) error {
	if err := w.lock(nil, targetsOf(due)); err != nil {
		return err
	}
	sends, err := w.lockSends(due)
	if err != nil {
		return err
	}
	needs := &mailbox.Needs{}
	for _, x := range sends {
		needs.Messages = append(needs.Messages, &store.Enqueue{Message: x.Message})
	}
	if err := w.read(needs); err != nil {
		return err
	}
	if err := w.Deliver(sends, d); err != nil {
		return err
	}
	if err := w.save(); err != nil {
		return err
	}
	return w.saveDelivery(d)
}

// lockSends locks sends and reads them with their neighbours. Only a transaction that has locked a target changes the order of its sends, so
// the targets must be locked before.
func (w *work) lockSends(due []dueSend) (sends []*mailbox.Staged, err error) {
	var positions []any
	for _, x := range due {
		positions = append(positions, x.position)
	}
	err = w.each(sendsLock, 1, positions, func(r row) error {
		sends = append(sends, &mailbox.Staged{
			Position: r.int(0), Source: r.text(2), Available: r.int(10), Tries: int(r.int(14)), Before: r.int(15), Parked: r.int(16) == mailbox.Never,
			Message: store.Message{
				ID: r.text(1), Type: r.text(3), ActorID: r.text(4), Operation: r.text(5), Arguments: r.doc(6),
				Origin: store.FromActor, IdempotencyKey: r.text(7), Fingerprint: r.text(8), MaxAttempts: int(r.int(9)), Meta: r.doc(11),
				Caller: r.doc(12), Priority: int(r.int(13)),
			},
		})
		return nil
	})
	return sends, err
}

// saveDelivery writes what became of the sends since the last call.
func (w *work) saveDelivery(d *mailbox.Delivery) error {
	gone, delayed := &rows{statement: sendsDelete}, &rows{statement: sendsDelay}
	for _, x := range d.Gone {
		gone.add(x.Position)
	}
	for _, x := range d.Delayed {
		delayed.add(x.Position, x.Due, x.Tries)
	}
	if err := w.writeAll(gone, delayed); err != nil {
		return err
	}
	for p, n := range d.Wake() {
		if _, err := w.exec(sendsWake, w.Now, p.Source, p.Target.Type, p.Target.ID, n); err != nil {
			return err
		}
	}
	d.Gone, d.Delayed = nil, nil
	return nil
}

// FireReminders enqueues due occurrences, each in the transaction that advances its reminder.
func (s *engine) FireReminders(ctx context.Context, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	return s.FireRemindersExcept(ctx, nil, limit, mailboxCap, maxAttempts, backoff)
}

// FireRemindersExcept implements store.JobStore.
func (s *engine) FireRemindersExcept(ctx context.Context, types []string, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	due, err := s.dueReminders(ctx, types, limit)
	if err != nil || len(due) == 0 {
		return nil, err
	}
	var f *mailbox.Firing
	err = s.writeRows(ctx, "fire reminders", nil, func(w *work, oneByOne bool) error {
		f = &mailbox.Firing{Limit: limit, Cap: mailboxCap, Attempts: maxAttempts, Backoff: backoff}
		if !oneByOne {
			return w.fire(due, f)
		}
		return mailbox.RowByRow(due, func(name mailbox.ReminderName) error {
			return w.part(func(w *work) error { return w.fire([]mailbox.ReminderName{name}, f) })
		}, refusesContent, func(name mailbox.ReminderName, refusal error) error {
			reminders, err := w.lockReminders([]mailbox.ReminderName{name})
			if err != nil {
				return err
			}
			for _, o := range reminders {
				f.Refuse(o, w.Now, refusal)
			}
			return w.saveReminders(reminders)
		})
	})
	if err != nil {
		return nil, err
	}
	return f.Fired, f.Refused.OrNil()
}

func (s *engine) dueReminders(ctx context.Context, leftOut []string, limit int) ([]mailbox.ReminderName, error) {
	return read(ctx, s, "look for reminders", func(q *session) (due []mailbox.ReminderName, err error) {
		types := list(leftOut)
		err = q.allText(s.texts.text(remindersDue, len(types)), func(r row) error {
			due = append(due, mailbox.ReminderName{Instance: r.text(0), Operation: r.text(1), Key: r.text(2)})
			return nil
		}, slices.Concat([]any{s.offset.Load()}, types, []any{limit}))
		return due, err
	})
}

// fire locks the actors, then those of their reminders that still exist, and enqueues their occurrences.
func (w *work) fire(due []mailbox.ReminderName, f *mailbox.Firing) error {
	ids := make([]string, len(due))
	for n, name := range due {
		ids[n] = name.Instance
	}
	if err := w.lockInstances(ids); err != nil {
		return err
	}
	reminders, err := w.lockReminders(due)
	if err != nil {
		return err
	}
	if err := w.readClock(nil); err != nil {
		return err
	}
	if err := w.Fire(reminders, f); err != nil {
		return err
	}
	if err := w.save(); err != nil {
		return err
	}
	return w.saveReminders(reminders)
}

// lockReminders locks reminders and returns them, the longest overdue first.
func (w *work) lockReminders(due []mailbox.ReminderName) (reminders []*mailbox.Occurrence, err error) {
	var args []any
	for _, name := range due {
		args = append(args, name.Instance, name.Operation, name.Key)
	}
	err = w.each(remindersLock, 3, args, func(r row) error {
		reminders = append(reminders, &mailbox.Occurrence{
			ReminderName: mailbox.ReminderName{Instance: r.text(0), Operation: r.text(1), Key: r.text(2)},
			Arguments:    r.doc(3), Interval: r.int(4), Calendar: r.text(5), CatchUp: r.text(6), Next: r.int(7), Due: r.int(8), Tries: int(r.int(9)),
		})
		return nil
	})
	slices.SortStableFunc(reminders, func(a, b *mailbox.Occurrence) int { return cmp.Compare(a.Due, b.Due) })
	return reminders, err
}

func (w *work) saveReminders(reminders []*mailbox.Occurrence) error {
	done, advanced := &rows{statement: remindersCancel}, &rows{statement: remindersAdvance}
	for _, o := range reminders {
		switch {
		case o.Done:
			done.add(o.Instance, o.Operation, o.Key)
		case o.Changed:
			advanced.add(o.Next, o.Due, o.Tries, o.Instance, o.Operation, o.Key)
		}
	}
	return w.writeAll(done, advanced)
}

// TakeBroadcasts claims broadcasts that their process did not deliver within age.
func (s *engine) TakeBroadcasts(ctx context.Context, owner string, age time.Duration, limit int) (taken []store.Broadcast, err error) {
	if found, err := s.waiting(ctx, broadcastsWaiting, s.offset.Load()-age.Microseconds()); err != nil || !found {
		return nil, err
	}
	err = s.write(ctx, "take over broadcasts", func(w *work) error {
		taken = nil
		if err := w.readClock(nil); err != nil {
			return err
		}
		var instances []any
		err := w.all(broadcastsLapsed, func(r row) error {
			b := store.Broadcast{
				Instance: r.text(0), ID: r.text(1), Actor: store.Key{Type: r.text(2), ID: r.text(3)},
				Revision: r.int(4), Previous: r.int(5), Message: r.text(6),
			}
			store.DecodeBroadcast(r.text(7), r.text(8), &b)
			taken, instances = append(taken, b), append(instances, b.Instance)
			return nil
		}, w.Now-age.Microseconds(), limit)
		if err != nil {
			return err
		}
		return w.change(broadcastsTake, []any{owner, w.Now}, instances)
	})
	if err != nil {
		return nil, err
	}
	return taken, nil
}

// waiting reports whether a statement finds anything, before a transaction begins for it.
func (s *engine) waiting(ctx context.Context, st statement, args ...any) (bool, error) {
	return read(ctx, s, "look for work", func(q *session) (found bool, err error) {
		err = q.all(st, func(row) error {
			found = true
			return nil
		}, args...)
		return found, err
	})
}

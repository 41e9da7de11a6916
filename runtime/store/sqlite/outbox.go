package sqlite

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	sendsWaiting = declare("SendsWaiting")
	sendsDue     = declare("SendsDue")
	sendsWake    = declare("SendsWake")
	sendDelay    = declare("SendDelay")
	sendDelete   = declare("SendDelete")

	remindersWaiting = declare("RemindersWaiting")
	remindersDue     = declare("RemindersDue")
	reminderAdvance  = declare("ReminderAdvance")

	broadcastsWaiting = declare("BroadcastsWaiting")
	broadcastsLapsed  = declare("BroadcastsLapsed")
	broadcastTake     = declare("BroadcastTake")
)

// Deliver moves staged messages into the mailboxes of their targets.
func (s *engine) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	return s.DeliverExcept(ctx, nil, limit, mailboxCap, backoff)
}

// DeliverExcept implements store.JobStore.
func (s *engine) DeliverExcept(ctx context.Context, types []string, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	if found, err := s.waiting(ctx, sendsWaiting, s.now()); err != nil || !found {
		return nil, err
	}
	var d *mailbox.Delivery
	err := s.writeRows(ctx, "deliver sends", func(w *work, oneByOne bool) error {
		d = &mailbox.Delivery{Cap: mailboxCap, Backoff: backoff}
		due, err := w.dueSends(types, limit)
		if err != nil {
			return err
		}
		if oneByOne {
			err = mailbox.RowByRow(due, func(x *mailbox.Staged) error {
				return w.part(func(w *work) error { return w.deliver([]*mailbox.Staged{x}, d) })
			}, refusesContent, func(x *mailbox.Staged, err error) error {
				d.Refuse(x, w.Now, err)
				return nil
			})
		} else {
			err = w.withCache(func() error { return w.deliver(due, d) })
		}
		if err != nil {
			return err
		}
		return w.saveDelivery(d)
	})
	if err != nil {
		return nil, err
	}
	return d.Moved, d.Refused.OrNil()
}

func (w *work) dueSends(leftOut []string, limit int) (due []*mailbox.Staged, err error) {
	err = w.all(sendsDue, func(r row) error {
		due = append(due, &mailbox.Staged{
			Position: r.int(0), Source: r.text(2), Available: r.int(10), Tries: int(r.int(14)), Before: r.int(15), Parked: r.int(16) == mailbox.Never,
			Message: store.Message{
				ID: r.text(1), Type: r.text(3), ActorID: r.text(4), Operation: r.text(5), Arguments: r.doc(6),
				Origin: store.FromActor, IdempotencyKey: r.text(7), Fingerprint: r.text(8), MaxAttempts: int(r.int(9)), Meta: r.doc(11),
				Caller: r.doc(12), Priority: int(r.int(13)),
			},
		})
		return nil
	}, w.Now, list(leftOut), limit)
	return due, err
}

func (w *work) deliver(due []*mailbox.Staged, d *mailbox.Delivery) error {
	w.repeated = true
	actors := make([]store.Key, len(due))
	for n, x := range due {
		actors[n] = store.Key{Type: x.Message.Type, ID: x.Message.ActorID}
	}
	if err := w.loadInstances(nil, actors); err != nil {
		return err
	}
	for _, x := range due {
		if err := w.loadStored(&store.Enqueue{Message: x.Message}, 0); err != nil {
			return err
		}
	}
	if err := w.Deliver(due, d); err != nil {
		return err
	}
	return w.save()
}

func (w *work) saveDelivery(d *mailbox.Delivery) error {
	for _, x := range d.Gone {
		if _, err := w.exec(sendDelete, x.Position); err != nil {
			return err
		}
	}
	for _, x := range d.Delayed {
		if _, err := w.exec(sendDelay, x.Due, x.Tries, x.Position); err != nil {
			return err
		}
	}
	for p, n := range d.Wake() {
		if _, err := w.exec(sendsWake, w.Now, p.Source, p.Target.Type, p.Target.ID, n); err != nil {
			return err
		}
	}
	return nil
}

// FireReminders enqueues due occurrences and advances their reminders.
func (s *engine) FireReminders(ctx context.Context, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	return s.FireRemindersExcept(ctx, nil, limit, mailboxCap, maxAttempts, backoff)
}

// FireRemindersExcept implements store.JobStore.
func (s *engine) FireRemindersExcept(ctx context.Context, types []string, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	if found, err := s.waiting(ctx, remindersWaiting, s.now()); err != nil || !found {
		return nil, err
	}
	var f *mailbox.Firing
	err := s.writeRows(ctx, "fire reminders", func(w *work, oneByOne bool) error {
		f = &mailbox.Firing{Limit: limit, Cap: mailboxCap, Attempts: maxAttempts, Backoff: backoff}
		due, err := w.dueReminders(types, limit)
		if err != nil {
			return err
		}
		if oneByOne {
			err = mailbox.RowByRow(due, func(o *mailbox.Occurrence) error {
				return w.part(func(w *work) error { return w.fire([]*mailbox.Occurrence{o}, f) })
			}, refusesContent, func(o *mailbox.Occurrence, err error) error {
				f.Refuse(o, w.Now, err)
				return nil
			})
		} else {
			err = w.fire(due, f)
		}
		if err != nil {
			return err
		}
		return w.saveReminders(due)
	})
	if err != nil {
		return nil, err
	}
	return f.Fired, f.Refused.OrNil()
}

func (w *work) dueReminders(leftOut []string, limit int) (due []*mailbox.Occurrence, err error) {
	err = w.all(remindersDue, func(r row) error {
		due = append(due, &mailbox.Occurrence{
			ReminderName: mailbox.ReminderName{Instance: r.text(0), Operation: r.text(1), Key: r.text(2)},
			Arguments:    r.doc(3), Interval: r.int(4), Calendar: r.text(5), CatchUp: r.text(6), Next: r.int(7), Due: r.int(8), Tries: int(r.int(9)),
		})
		return nil
	}, w.Now, list(leftOut), limit)
	return due, err
}

func (w *work) fire(due []*mailbox.Occurrence, f *mailbox.Firing) error {
	ids := make([]string, len(due))
	for n, o := range due {
		ids[n] = o.Instance
	}
	if err := w.loadInstances(ids, nil); err != nil {
		return err
	}
	if err := w.Fire(due, f); err != nil {
		return err
	}
	return w.save()
}

func (w *work) saveReminders(due []*mailbox.Occurrence) error {
	for _, o := range due {
		var err error
		switch {
		case o.Done:
			_, err = w.exec(reminderCancel, o.Instance, o.Operation, o.Key)
		case o.Changed:
			_, err = w.exec(reminderAdvance, o.Next, o.Due, o.Tries, o.Instance, o.Operation, o.Key)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// TakeBroadcasts takes over broadcasts that their process did not deliver within age.
func (s *engine) TakeBroadcasts(ctx context.Context, owner string, age time.Duration, limit int) (taken []store.Broadcast, err error) {
	if found, err := s.waiting(ctx, broadcastsWaiting, s.now()-age.Microseconds()); err != nil || !found {
		return nil, err
	}
	err = s.write(ctx, "take over broadcasts", func(w *work) error {
		taken = nil
		err := w.all(broadcastsLapsed, func(r row) error {
			b := store.Broadcast{
				Instance: r.text(0), ID: r.text(1), Actor: store.Key{Type: r.text(2), ID: r.text(3)},
				Revision: r.int(4), Previous: r.int(5), Message: r.text(6),
			}
			store.DecodeBroadcast(r.text(7), r.text(8), &b)
			taken = append(taken, b)
			return nil
		}, w.Now-age.Microseconds(), limit)
		if err != nil {
			return err
		}
		for i := range taken {
			if _, err := w.exec(broadcastTake, owner, w.Now, taken[i].ID); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return taken, nil
}

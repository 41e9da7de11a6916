package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	sendsDue        = declare("SendsDue")
	sendsAround     = declare("SendsAround")
	sendsDelay      = declare("SendsDelay")
	sendsWake       = declare("SendsWake")
	sendDelete      = declare("SendDelete")
	remindersDue    = declare("RemindersDue")
	reminderAdvance = declare("ReminderAdvance")
	broadcastsTake  = declare("BroadcastsTake")
)

// Deliver moves staged messages into the mailboxes of their targets.
func (s *engine) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	return s.DeliverExcept(ctx, nil, limit, mailboxCap, backoff)
}

// DeliverExcept implements store.JobStore.
func (s *engine) DeliverExcept(ctx context.Context, types []string, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	var d *mailbox.Delivery
	err := s.transactRows(ctx, "deliver sends", func(w *work, oneByOne bool) error {
		d = &mailbox.Delivery{Cap: mailboxCap, Backoff: backoff}
		due, err := w.dueSends(types, limit)
		if err != nil || len(due) == 0 {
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
			err = w.deliver(due, d)
		}
		w.saveDelivery(d)
		return err
	})
	if err != nil {
		return nil, err
	}
	return d.Moved, d.Refused.OrNil()
}

func (w *work) dueSends(leftOut []string, limit int) (due []*mailbox.Staged, err error) {
	w.query(sendsDue, func(rows pgx.Rows) error {
		x := &mailbox.Staged{Message: store.Message{Origin: store.FromActor}}
		m := &x.Message
		due = append(due, x)
		return rows.Scan(&x.Position, &m.ID, &x.Source, &m.Type, &m.ActorID, &m.Operation, (*[]byte)(&m.Arguments), &m.IdempotencyKey,
			&m.Fingerprint, &m.MaxAttempts, &x.Available, (*[]byte)(&m.Meta), (*[]byte)(&m.Caller), &m.Priority, &x.Tries)
	}, w.store.offset.Load(), list(leftOut), limit)
	w.clock(&w.Now)
	return due, w.sync()
}

// deliver locks the targets, reads what is around the staged messages, and moves them.
func (w *work) deliver(due []*mailbox.Staged, d *mailbox.Delivery) error {
	by := map[int64]*mailbox.Staged{}
	for _, x := range due {
		by[x.Position] = x
	}
	targets := column(due, func(x *mailbox.Staged) store.Key { return store.Key{Type: x.Message.Type, ID: x.Message.ActorID} })
	types, ids := addresses(targets)
	w.lockNew(lockSkip, targets)
	w.lock(lockSkip, nil, targets)
	w.loadStored(column(due, func(x *mailbox.Staged) *store.Enqueue { return &store.Enqueue{Message: x.Message} }))
	w.query(sendsAround, func(rows pgx.Rows) error {
		var position, before, next int64
		err := rows.Scan(&position, &before, &next)
		by[position].Before, by[position].Parked = before, next == mailbox.Never
		return err
	}, column(due, func(x *mailbox.Staged) int64 { return x.Position }), column(due, func(x *mailbox.Staged) string { return x.Source }), types, ids)
	if err := w.sync(); err != nil {
		return err
	}
	if err := w.Deliver(due, d); err != nil {
		return err
	}
	w.save()
	return nil
}

func (w *work) saveDelivery(d *mailbox.Delivery) {
	if len(d.Gone) > 0 {
		w.exec(sendDelete, column(d.Gone, func(x *mailbox.Staged) int64 { return x.Position }))
	}
	if len(d.Delayed) > 0 {
		w.exec(sendsDelay,
			column(d.Delayed, func(x mailbox.Delay) int64 { return x.Position }),
			column(d.Delayed, func(x mailbox.Delay) int64 { return x.Due }),
			column(d.Delayed, func(x mailbox.Delay) int { return x.Tries }))
	}
	var source []string
	var targets []store.Key
	var most []int
	for p, n := range d.Wake() {
		source, targets, most = append(source, p.Source), append(targets, p.Target), append(most, n)
	}
	if len(source) > 0 {
		types, ids := addresses(targets)
		w.exec(sendsWake, w.Now, source, types, ids, most)
	}
}

// FireReminders enqueues due occurrences and advances their reminders.
func (s *engine) FireReminders(ctx context.Context, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	return s.FireRemindersExcept(ctx, nil, limit, mailboxCap, maxAttempts, backoff)
}

// FireRemindersExcept implements store.JobStore.
func (s *engine) FireRemindersExcept(ctx context.Context, types []string, limit, mailboxCap, maxAttempts int, backoff time.Duration) ([]store.Message, error) {
	var f *mailbox.Firing
	err := s.transactRows(ctx, "fire reminders", func(w *work, oneByOne bool) error {
		f = &mailbox.Firing{Limit: limit, Cap: mailboxCap, Attempts: maxAttempts, Backoff: backoff}
		due, err := w.dueReminders(types, limit)
		if err != nil || len(due) == 0 {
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
		w.advanceReminders(due)
		return err
	})
	if err != nil {
		return nil, err
	}
	return f.Fired, f.Refused.OrNil()
}

func (w *work) dueReminders(leftOut []string, limit int) (due []*mailbox.Occurrence, err error) {
	w.query(remindersDue, func(rows pgx.Rows) error {
		o := &mailbox.Occurrence{}
		due = append(due, o)
		return rows.Scan(&o.Instance, &o.Operation, &o.Key, &o.Arguments, &o.Interval, &o.Calendar, &o.CatchUp, &o.Next, &o.Due, &o.Tries)
	}, w.store.offset.Load(), list(leftOut), limit)
	w.clock(&w.Now)
	return due, w.sync()
}

func (w *work) fire(due []*mailbox.Occurrence, f *mailbox.Firing) error {
	w.lock(lockSkip, column(due, func(o *mailbox.Occurrence) string { return o.Instance }), nil)
	if err := w.sync(); err != nil {
		return err
	}
	if err := w.Fire(due, f); err != nil {
		return err
	}
	w.save()
	return nil
}

func (w *work) advanceReminders(due []*mailbox.Occurrence) {
	var done []mailbox.ReminderName
	var moved []*mailbox.Occurrence
	for _, o := range due {
		if o.Done {
			done = append(done, o.ReminderName)
		} else if o.Changed {
			moved = append(moved, o)
		}
	}
	if len(done) > 0 {
		w.exec(reminderCancel, reminderNames(done)...)
	}
	if len(moved) > 0 {
		w.exec(reminderAdvance, append(reminderNames(column(moved, func(o *mailbox.Occurrence) mailbox.ReminderName { return o.ReminderName })),
			column(moved, func(o *mailbox.Occurrence) int64 { return o.Next }),
			column(moved, func(o *mailbox.Occurrence) int64 { return o.Due }),
			column(moved, func(o *mailbox.Occurrence) int { return o.Tries }))...)
	}
}

// TakeBroadcasts takes over broadcasts that their process did not deliver within age.
func (s *engine) TakeBroadcasts(ctx context.Context, owner string, age time.Duration, limit int) (taken []store.Broadcast, err error) {
	err = s.single(ctx, "take over broadcasts", func(p *pipe) {
		taken = nil
		p.query(broadcastsTake, func(rows pgx.Rows) error {
			var b store.Broadcast
			var names, shared string
			err := rows.Scan(&b.Instance, &b.ID, &b.Actor.Type, &b.Actor.ID, &b.Revision, &b.Previous, &b.Message, &names, &shared)
			store.DecodeBroadcast(names, shared, &b)
			taken = append(taken, b)
			return err
		}, owner, s.offset.Load(), age.Microseconds(), limit)
	}, func() bool { return len(taken) > 0 })
	if err != nil {
		return nil, err
	}
	return taken, nil
}

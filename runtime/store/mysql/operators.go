package mysql

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	countsRead      = declare("Counts")
	oldestEffects   = declare("OldestEffects")
	remindersRead   = declare("Reminders")
	remindersOfType = declare("RemindersOfType")
)

// Warnings returns a *WeakDurability for each server setting that weakened the store's guarantees when it was opened.
func (s *Store) Warnings() []error { return s.warnings }

// Largest returns the largest document size that the server's max_allowed_packet allows.
func (s *Store) Largest() (bytes int, setting string) {
	return s.packet - packetOverhead, "max_allowed_packet"
}

// SharedPool returns the connection limit of the pool that was passed to New. It returns zero if the pool is unlimited or Open created it.
func (s *Store) SharedPool() int {
	if s.own {
		return 0
	}
	return s.db.Stats().MaxOpenConnections
}

// Count counts the waiting work of each kind, each up to limit.
func (s *Store) Count(ctx context.Context, limit int) (store.Counts, error) {
	return read(ctx, s, "count what waits", func(q *session) (c store.Counts, err error) {
		r, _, err := q.first(clockRead)
		if err != nil {
			return c, err
		}
		now := r.int(0) + s.offset.Load()
		c.Now = mailbox.Time(now)
		r, _, err = q.first(countsRead, now, limit, now, limit, limit, limit, limit, now, limit, limit, limit, now, limit, now, limit,
			limit, limit, now, now, now, now)
		if err != nil {
			return c, err
		}
		for i, n := range []*int{
			&c.Ready, &c.Delayed, &c.Paused, &c.Claimed, &c.Queued, &c.Effects, &c.Pending, &c.Failed, &c.Reminders, &c.Sends, &c.Dead, &c.Runs,
		} {
			*n = int(r.int(i))
		}
		c.ReadySince, c.EffectSince, c.ReminderSince, c.SendSince = r.time(12), r.time(13), r.time(14), r.time(15)
		return c, nil
	})
}

// OldestEffects reads when the first effect of each queue is due.
func (s *Store) OldestEffects(ctx context.Context, after string, limit int) ([]store.OldestEffect, error) {
	return read(ctx, s, "read the oldest effects", func(q *session) (list []store.OldestEffect, err error) {
		err = q.all(oldestEffects, func(r row) error {
			list = append(list, store.OldestEffect{Queue: r.text(0), Groups: int(r.int(1)), DueAt: r.time(2)})
			return nil
		}, after, limit)
		return list, err
	})
}

// Reminders lists what is scheduled, in the order in which it is tried.
func (s *Store) Reminders(ctx context.Context, page store.ReminderPage) ([]store.Scheduled, error) {
	nextBy, dueBy := page.Latest()
	after := &page.After
	from := mailbox.Micros(after.Due)
	st, args := remindersRead, []any{nextBy, dueBy, from, from, after.Instance, from, after.Instance, after.Operation, after.Name, page.Limit}
	if page.Type != "" {
		st, args = remindersOfType, append([]any{page.Type}, args...)
	}
	return read(ctx, s, "list reminders", func(q *session) (list []store.Scheduled, err error) {
		err = q.all(st, func(r row) error {
			list = append(list, store.Scheduled{
				Key: store.Key{Type: r.text(0), ID: r.text(1)}, Operation: r.text(2), Name: r.text(3), Next: r.time(4), Due: r.time(5),
				Interval: time.Duration(r.int(6)) * time.Microsecond, Calendar: r.text(7), CatchUp: r.text(8), Instance: r.text(9),
			})
			return nil
		}, args...)
		return list, err
	})
}

package sqlite

import (
	"context"
	"errors"
	"fmt"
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

// WeakCommit is the warning that a power cut may lose commits that were acknowledged.
type WeakCommit struct{ Synchronous Synchronous }

func (e *WeakCommit) Error() string {
	return fmt.Sprintf("synchronous is %s, not %s: a power cut may lose commits that were acknowledged", e.Synchronous, Full)
}

// ErrInMemory is the warning that nothing outlives the process.
var ErrInMemory = errors.New("the database is in memory: it ends with the process")

// Warnings returns ErrInMemory or a *WeakCommit if commits are not durable.
func (s *Store) Warnings() []error {
	switch {
	case s.path == "":
		return []error{ErrInMemory}
	case s.cfg.Synchronous != Full:
		return []error{&WeakCommit{s.cfg.Synchronous}}
	}
	return nil
}

// Count counts the waiting work of each kind, up to limit each.
func (s *Store) Count(ctx context.Context, limit int) (c store.Counts, err error) {
	err = s.read(ctx, "count what waits", func(q session) error {
		now := s.now()
		r, _, err := q.first(countsRead, now, limit)
		if err != nil {
			return err
		}
		c.Now = fromMicros(now)
		for i, n := range []*int{
			&c.Ready, &c.Delayed, &c.Paused, &c.Claimed, &c.Queued, &c.Effects, &c.Pending, &c.Failed, &c.Reminders, &c.Sends, &c.Dead, &c.Runs,
		} {
			*n = int(r.int(i))
		}
		c.ReadySince, c.EffectSince, c.ReminderSince, c.SendSince = r.time(12), r.time(13), r.time(14), r.time(15)
		return nil
	})
	return c, err
}

// OldestEffects reads when the first effect of each queue is due.
func (s *Store) OldestEffects(ctx context.Context, after string, limit int) (list []store.OldestEffect, err error) {
	err = s.read(ctx, "read the oldest effects", func(q session) error {
		list = nil
		return q.all(oldestEffects, func(r row) error {
			list = append(list, store.OldestEffect{Queue: r.text(0), Groups: int(r.int(1)), DueAt: r.time(2)})
			return nil
		}, after, limit)
	})
	return list, err
}

// Reminders lists reminders in the order in which they are tried.
func (s *Store) Reminders(ctx context.Context, page store.ReminderPage) (list []store.Scheduled, err error) {
	nextBy, dueBy := page.Latest()
	after := &page.After
	st, args := remindersRead, []any{nextBy, dueBy, mailbox.Micros(after.Due), after.Instance, after.Operation, after.Name, page.Limit}
	if page.Type != "" {
		st, args = remindersOfType, append([]any{page.Type}, args...)
	}
	err = s.read(ctx, "list reminders", func(q session) error {
		list = nil
		return q.all(st, func(r row) error {
			list = append(list, store.Scheduled{
				Key: store.Key{Type: r.text(0), ID: r.text(1)}, Operation: r.text(2), Name: r.text(3), Next: r.time(4), Due: r.time(5),
				Interval: time.Duration(r.int(6)) * time.Microsecond, Calendar: r.text(7), CatchUp: r.text(8), Instance: r.text(9),
			})
			return nil
		}, args...)
	})
	return list, err
}

package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	countsRead      = declare("Counts")
	oldestEffects   = declare("OldestEffects")
	remindersRead   = declare("Reminders")
	remindersOfType = declare("RemindersOfType")
)

// Warnings returns a *WeakCommit for each setting that weakened durability when the store was opened.
func (s *Store) Warnings() []error { return s.warnings }

// SharedPool returns the maximum size of the pool that was passed to New, or zero if Open created the pool.
func (s *Store) SharedPool() int {
	if s.own {
		return 0
	}
	return int(s.pool.Config().MaxConns)
}

// Count counts the waiting work of each kind, up to limit each.
func (s *Store) Count(ctx context.Context, limit int) (c store.Counts, err error) {
	err = s.read(ctx, "count what waits", func(p *pipe) {
		p.query(countsRead, func(rows pgx.Rows) error {
			var now int64
			var since [4]int64
			err := rows.Scan(&now, &c.Ready, &c.Delayed, &c.Paused, &c.Claimed, &c.Queued, &c.Effects, &c.Pending, &c.Failed,
				&c.Reminders, &c.Sends, &c.Dead, &c.Runs, &since[0], &since[1], &since[2], &since[3])
			c.Now = mailbox.Time(now)
			c.ReadySince, c.EffectSince = mailbox.Time(since[0]), mailbox.Time(since[1])
			c.ReminderSince, c.SendSince = mailbox.Time(since[2]), mailbox.Time(since[3])
			return err
		}, s.offset.Load(), limit)
	})
	return c, err
}

// OldestEffects reads when the first effect of each queue is due.
func (s *Store) OldestEffects(ctx context.Context, after string, limit int) (list []store.OldestEffect, err error) {
	err = s.read(ctx, "read the oldest effects", func(p *pipe) {
		list = nil
		p.query(oldestEffects, func(rows pgx.Rows) error {
			var e store.OldestEffect
			var due int64
			err := rows.Scan(&e.Queue, &e.Groups, &due)
			e.DueAt = mailbox.Time(due)
			list = append(list, e)
			return err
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
	err = s.read(ctx, "list reminders", func(p *pipe) {
		list = nil
		p.query(st, func(rows pgx.Rows) error {
			var r store.Scheduled
			var next, due, interval int64
			err := rows.Scan(&r.Type, &r.ID, &r.Operation, &r.Name, &next, &due, &interval, &r.Calendar, &r.CatchUp, &r.Instance)
			r.Next, r.Due, r.Interval = mailbox.Time(next), mailbox.Time(due), time.Duration(interval)*time.Microsecond
			list = append(list, r)
			return err
		}, args...)
	})
	return list, err
}

package records

import (
	"context"
	"math"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	countsRead      = declare("Counts")
	oldestEffects   = declare("OldestEffects")
	remindersRead   = declare("Reminders")
	remindersOfType = declare("RemindersOfType")
)

// Count counts the waiting work of each kind, up to limit each.
func (s *Store) Count(ctx context.Context, limit int) (store.Counts, error) {
	scan := func(r Row) store.Counts {
		c := store.Counts{
			Now: r.time(0), Ready: r.int(1), Delayed: r.int(2), Paused: r.int(3), Claimed: r.int(4), Queued: r.int(5),
			Effects: r.int(6), Pending: r.int(7), Failed: r.int(8), Reminders: r.int(9), Sends: r.int(10), Dead: r.int(11), Runs: r.int(12),
			ReadySince: r.time(13), EffectSince: r.time(14), SendSince: r.time(16),
		}
		if c.Reminders > 0 {
			c.ReminderSince = mailbox.DueTime(r.int64(15))
		}
		return c
	}
	counts, _, err := readOne(ctx, s.db, "count what waits", scan, countsRead.with(Args{"limit": limit}))
	return counts, err
}

// OldestEffects reads when the first effect of each queue is due.
func (s *Store) OldestEffects(ctx context.Context, after string, limit int) ([]store.OldestEffect, error) {
	scan := func(r Row) store.OldestEffect {
		return store.OldestEffect{Queue: r.text(0), Groups: r.int(1), DueAt: r.time(2)}
	}
	return readAll(ctx, s.db, "read the oldest effects", scan, oldestEffects.with(Args{"after": after, "limit": limit}))
}

// Reminders lists reminders in the order in which they are tried.
func (s *Store) Reminders(ctx context.Context, p store.ReminderPage) ([]store.Scheduled, error) {
	list := remindersRead
	if p.Type != "" {
		list = remindersOfType
	}
	// A reminder can be due at the epoch or before it, so 0 is a time like any other here.
	from := int64(math.MinInt64)
	if !p.After.Due.IsZero() {
		from = p.After.Due.UnixMicro()
	}
	scan := func(r Row) store.Scheduled {
		return store.Scheduled{
			Key: r.key(0), Operation: r.text(2), Name: r.text(3), Next: mailbox.DueTime(r.int64(4)), Due: mailbox.DueTime(r.int64(5)),
			Interval: time.Duration(r.int64(6)) * time.Microsecond, Calendar: r.text(7), CatchUp: r.text(8), Instance: r.text(9),
		}
	}
	nextBy, dueBy := p.Latest()
	return readAll(ctx, s.db, "list reminders", scan, list.with(Args{
		"actor_type": p.Type, "next_by": nextBy, "due_by": dueBy, "limit": p.Limit,
		"due_at": from, "instance_id": p.After.Instance, "operation": p.After.Operation, "key": p.After.Name,
	}))
}

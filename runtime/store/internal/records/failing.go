package records

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// All of these return the same columns.
var (
	failingEffects   = declare("FailingEffects")
	failingMessages  = declare("FailingMessages")
	failingTurns     = declare("FailingTurns")
	failingSends     = declare("FailingSends")
	failingReminders = declare("FailingReminders")
)

// FindFailing finds work whose last attempt has failed.
func (s *Store) FindFailing(ctx context.Context, now time.Time, window int) ([]store.Failing, error) {
	args := Args{"now": now, "limit": window}
	queries := []Query{failingEffects.with(args), failingTurns.with(args), failingSends.with(args), failingReminders.with(args)}
	for priority := -1; priority <= 1; priority++ {
		queries = append(queries, failingMessages.with(Args{"priority": priority, "now": now, "limit": window}))
	}
	scan := func(r Row) store.Failing {
		return store.Failing{
			Kind: store.WorkKind(r.text(0)), ID: r.text(1), Name: r.text(2), Queue: r.text(3), Actor: store.Key{Type: r.text(4), ID: r.text(5)},
			Failures: r.int(6), Running: r.int(7) != 0, Since: r.time(8), DueAt: r.time(9), ErrorKind: r.text(10), Mailbox: r.int(11),
		}
	}
	return readAll(ctx, s.db, "find failing work", scan, queries...)
}

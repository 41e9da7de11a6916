package mysql

import (
	"context"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/inspect"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	journalInsert  = declare("JournalInsert")
	journalTrim    = declare("JournalTrim")
	journalRead    = declare("Journal")
	journalExpired = declare("JournalExpired")
	journalForget  = declare("JournalForget")
)

func (w *work) saveJournal(c *mailbox.Changes) error {
	if len(c.Journal) == 0 {
		return nil
	}
	inserted, trimmed := &rows{statement: journalInsert}, &rows{statement: journalTrim}
	for _, j := range c.Journal {
		inserted.add(j.Instance, j.Sequence, j.ExpiresAt, j.Entry)
	}
	for _, p := range c.JournalTrim {
		trimmed.add(p.Instance, p.Sequence)
	}
	return w.writeAll(inserted, trimmed)
}

// Journal implements store.JournalStore.
func (s *Store) Journal(ctx context.Context, instance string, first, last int64) ([]store.JournalEntry, error) {
	return inspectRows(ctx, s, "read a journal", journalRead, inspect.JournalEntry, instance, first, last)
}

// ForgetJournal implements store.JournalStore.
func (s *Store) ForgetJournal(ctx context.Context, limit int) (forgotten int, err error) {
	err = s.write(ctx, "delete expired journal entries", func(w *work) error {
		var keys []any
		err := w.all(journalExpired, func(r row) error {
			keys = append(keys, r.text(0), r.int(1))
			return nil
		}, s.offset.Load(), limit)
		if err != nil {
			return err
		}
		n, err := w.many(journalForget, 2, keys)
		forgotten = int(n)
		return err
	})
	return forgotten, err
}

package sqlite

import (
	"context"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/inspect"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	journalInsert = declare("JournalInsert")
	journalTrim   = declare("JournalTrim")
	journalRead   = declare("Journal")
	journalForget = declare("JournalForget")
)

func (w *work) saveJournal(c *mailbox.Changes) error {
	for _, j := range c.Journal {
		if _, err := w.exec(journalInsert, j.Instance, j.Sequence, j.ExpiresAt, j.Entry); err != nil {
			return err
		}
	}
	for _, p := range c.JournalTrim {
		if _, err := w.exec(journalTrim, p.Instance, p.Sequence); err != nil {
			return err
		}
	}
	return nil
}

// Journal implements store.JournalStore.
func (s *Store) Journal(ctx context.Context, instance string, first, last int64) ([]store.JournalEntry, error) {
	return inspectRows(ctx, s, "read a journal", journalRead, inspect.JournalEntry, instance, first, last)
}

// ForgetJournal implements store.JournalStore.
func (s *Store) ForgetJournal(ctx context.Context, limit int) (forgotten int, err error) {
	err = s.write(ctx, "delete expired journal entries", func(w *work) error {
		n, err := w.exec(journalForget, w.Now, limit)
		forgotten = int(n)
		return err
	})
	return forgotten, err
}

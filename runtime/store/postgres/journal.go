package postgres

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

func (w *work) saveJournal(c *mailbox.Changes) {
	if list := c.Journal; len(list) > 0 {
		type row = mailbox.JournalRow
		w.exec(journalInsert,
			column(list, func(j row) string { return j.Instance }),
			column(list, func(j row) int64 { return j.Sequence }),
			column(list, func(j row) int64 { return j.ExpiresAt }),
			column(list, func(j row) string { return string(j.Entry) }))
	}
	if list := c.JournalTrim; len(list) > 0 {
		w.exec(journalTrim,
			column(list, func(p mailbox.Place) string { return p.Instance }),
			column(list, func(p mailbox.Place) int64 { return p.Sequence }))
	}
}

// Journal implements store.JournalStore.
func (s *Store) Journal(ctx context.Context, instance string, first, last int64) ([]store.JournalEntry, error) {
	return inspectRows(ctx, s, "read a journal", journalRead, inspect.JournalEntry, instance, first, last)
}

// ForgetJournal implements store.JournalStore.
func (s *Store) ForgetJournal(ctx context.Context, limit int) (forgotten int, err error) {
	err = s.single(ctx, "delete expired journal entries", func(p *pipe) {
		p.counted(journalForget, &forgotten, s.offset.Load(), limit)
	}, func() bool { return forgotten > 0 })
	return forgotten, err
}

package records

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	journalRead   = declare("Journal")
	journalForget = declare("JournalForget")
)

// Journal reads the entries of an instance with the revisions from first to last, the newest first.
func (s *Store) Journal(ctx context.Context, instance string, first, last int64) ([]store.JournalEntry, error) {
	scan := func(r Row) store.JournalEntry {
		return store.JournalEntry{Revision: r.int64(0), ExpiresAt: r.time(1), Entry: r.doc(2)}
	}
	return readAll(ctx, s.db, "read a journal", scan, journalRead.with(Args{"instance_id": instance, "first": first, "last": last}))
}

// ForgetJournal deletes entries that have expired.
func (s *Store) ForgetJournal(ctx context.Context, limit int) (int, error) {
	return s.db.Write(ctx, "delete expired journal entries", journalForget.with(Args{"limit": limit}))
}

package store

import (
	"context"
	"encoding/json"
	"time"
)

// JournalStore reads and deletes what commits have added to the journals of their actors (O11). Destroy deletes an actor's journal.
type JournalStore interface {
	// Journal reads the entries of an instance with the revisions from first to last, the newest first. Some may have expired.
	Journal(ctx context.Context, instance string, first, last int64) ([]JournalEntry, error)
	// ForgetJournal deletes up to limit entries that have expired, and returns how many.
	ForgetJournal(ctx context.Context, limit int) (int, error)
}

// JournalChange is what a commit with a new state adds to the journal of its actor.
type JournalChange struct {
	Entry     json.RawMessage
	Age       time.Duration // after which the entry expires
	Revisions int           // the commit deletes entries whose revision is this much lower than its own, or more
	Replaces  int64         // revision of an entry that this one includes and that the commit deletes, or 0
}

// JournalEntry is a stored JournalChange.
type JournalEntry struct {
	Revision  int64
	ExpiresAt time.Time
	Entry     json.RawMessage
}

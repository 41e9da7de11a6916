// Package inspect reads the rows that the statements of store.Inspector and store.JournalStore return. They have the same columns on all
// databases.
package inspect

import (
	"encoding/json"
	"strconv"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
)

// Row has the values of a result row as a database driver returns them. NULL is read as the zero value.
type Row []any

func (r Row) text(i int) string {
	if b, ok := r[i].([]byte); ok {
		return string(b)
	}
	s, _ := r[i].(string)
	return s
}

func (r Row) int64(i int) int64 {
	switch v := r[i].(type) {
	case int64:
		return v
	case uint64:
		return int64(v)
	case []byte: // the text protocol of MySQL
		n, _ := strconv.ParseInt(string(v), 10, 64)
		return n
	}
	return 0
}

func (r Row) int(i int) int       { return int(r.int64(i)) }
func (r Row) bool(i int) bool     { return r[i] == true || r.int64(i) != 0 }
func (r Row) key(i int) store.Key { return store.Key{Type: r.text(i), ID: r.text(i + 1)} }

func (r Row) time(i int) time.Time {
	if micros := r.int64(i); micros != 0 {
		return time.UnixMicro(micros).UTC()
	}
	return time.Time{}
}

func (r Row) doc(i int) json.RawMessage {
	if r[i] == nil {
		return nil
	}
	return json.RawMessage(r.text(i))
}

// Text reads a row with one column.
func Text(r Row) string { return r.text(0) }

// ListedActor reads a row of a list of actors.
func ListedActor(r Row) store.ListedActor {
	return store.ListedActor{Instance: r.text(0), Key: r.key(1), Since: r.time(3)}
}

// TypeCount reads a row of WaitingByType.
func TypeCount(r Row) store.TypeCount { return store.TypeCount{Type: r.text(0), Count: r.int(1)} }

// ActorStatus reads a row of ActorStatuses.
func ActorStatus(r Row) store.ActorStatus {
	return store.ActorStatus{
		Instance: r.text(0), Key: r.key(1), CreatedAt: r.time(3), UsedAt: r.time(4), PausedAt: r.time(5), Revision: r.int64(6), Pending: r.int(7),
		Owner: r.text(8), Host: r.text(9), Run: r.text(10), DeadLetters: r.bool(11), Effect: r.text(12), Reminder: r.text(13), ReminderAt: r.time(14),
		DueAt: r.time(15), Message: r.text(16), Operation: r.text(17), Attempts: r.int(18), ErrorKind: r.text(19), MaxAttempts: r.int(20),
	}
}

// MessageSummary reads a row of Timeline.
func MessageSummary(r Row) store.MessageSummary {
	return store.MessageSummary{
		ID: r.text(0), Sequence: r.int64(1), Operation: r.text(2), Origin: store.Origin(r.text(3)), Status: store.Status(r.text(4)),
		Attempts: r.int(5), EnqueuedAt: r.time(6), FinishedAt: r.time(7), ErrorKind: r.text(8), Rejection: r.doc(9),
	}
}

// ActorEffect reads a row of ActorEffects.
func ActorEffect(r Row) store.ActorEffect {
	return store.ActorEffect{
		ID: r.text(0), Message: r.text(1), Name: r.text(2), Queue: r.text(3), Attempts: r.int(4), Claimed: r.bool(5), Failed: r.bool(6),
		DueAt: r.time(7), ErrorKind: r.text(8),
	}
}

// ActorSend reads a row of ActorSends.
func ActorSend(r Row) store.ActorSend {
	return store.ActorSend{ID: r.text(0), Message: r.text(1), To: r.key(2), Operation: r.text(4), Tries: r.int(5)}
}

// JournalEntry reads a row of Journal.
func JournalEntry(r Row) store.JournalEntry {
	return store.JournalEntry{Revision: r.int64(0), ExpiresAt: r.time(1), Entry: r.doc(2)}
}

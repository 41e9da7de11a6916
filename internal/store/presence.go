package store

import (
	"context"
	"time"
)

// Limits of a Present, in bytes. Place and Person pass actors.CheckID. All texts are valid UTF-8 without NUL.
const (
	MaxPersonNameBytes = 255
	MaxPictureBytes    = 2048
)

// Present is a person who has a page open at a place.
type Present struct {
	Place   string
	Person  string // id
	Name    string
	Picture string
	Doing   string // at most 32 bytes, or ""
}

// PresenceWrite is what one process changes in one transaction. Writing it twice does no harm. Set and Remove together name each person
// at most once for a place.
type PresenceWrite struct {
	Lease  string        // id of the lease that the rows belong to
	Begin  bool          // the lease is new
	For    time.Duration // the lease ends after this time, also if that is earlier than before
	Set    []Present     // added or replaced
	Remove []Present     // only Place and Person are used
}

// PresenceTopic is what a live query follows to learn of writes at a place.
var PresenceTopic = Table{Name: "topic:presence", Key: "place", Exact: true}

// Presence stores who is at which place. Each process writes its rows under one lease. When the lease expires, its rows become invisible
// without a write.
type Presence interface {
	// WritePresence renews a lease, writes its rows, and counts a change of their places in PresenceTopic. If the lease has
	// expired, it writes nothing and returns false: the caller begins another lease and writes all of its rows again.
	WritePresence(ctx context.Context, w PresenceWrite) (held bool, err error)
	// ReadPresence reads up to limit rows of a place whose leases hold, ordered by the bytes of person and lease. A person has one row for
	// each process.
	ReadPresence(ctx context.Context, place string, limit int) ([]Present, error)
	// SweepPresence deletes up to limit rows of one lease that expired at least age ago, and the lease after its last row. It reports
	// whether it found such a lease.
	SweepPresence(ctx context.Context, age time.Duration, limit int) (found bool, err error)
}

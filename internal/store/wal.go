package store

import (
	"context"
	"time"
)

// Logged is a Store whose database has a write-ahead log that cannot shrink while a read is open (SQLite).
type Logged interface {
	WriteAheadLog(ctx context.Context) (WriteAheadLog, error)
}

// WriteAheadLog holds the size of the log and the age of this store's oldest open read, or zero if there is none. If the log
// stays large while OldestReader is zero, another client has a read open.
type WriteAheadLog struct {
	Bytes        int64
	OldestReader time.Duration
}

package store

import (
	"context"
	"encoding/json"
	"time"
)

// Reports lets processes share their in-memory data while an operator is watching. Recovered.Watched reports whether one is.
type Reports interface {
	// Watch marks a process as watching for the time d from now, and replaces its questions, which must not be nil. It does nothing if the process
	// is not registered.
	Watch(ctx context.Context, process string, d time.Duration, questions json.RawMessage) error
	// Watches returns the questions of each process other than self that is watching and has not stopped.
	Watches(ctx context.Context, self string) ([]json.RawMessage, error)
	// WriteReport replaces the report of a process. Recover deletes it together with the row of the process.
	WriteReport(ctx context.Context, process string, data []byte) error
	// Reports returns the reports that were written after a time, by process.
	Reports(ctx context.Context, after time.Time) (map[string]Report, error)
}

// Report is the last report of a process.
type Report struct {
	At   time.Time
	Data []byte
}

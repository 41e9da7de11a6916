package runtime

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/store"
)

// LogStatus describes the write-ahead log of SQLite. If the log keeps growing, a read transaction has stayed open. That read is in
// this process if OldestReadSeconds is not zero, and otherwise on a connection outside the store.
type LogStatus struct {
	Bytes             int64   `json:"bytes"`
	OldestReadSeconds float64 `json:"oldest_read_seconds"`
}

// log returns the status of the write-ahead log, or nil if the store does not report one.
func (a Admin) log(ctx context.Context) (*LogStatus, error) {
	logged, ok := a.rt.store.(store.Logged)
	if !ok {
		return nil, nil
	}
	l, err := logged.WriteAheadLog(ctx)
	return &LogStatus{Bytes: l.Bytes, OldestReadSeconds: l.OldestReader.Seconds()}, err
}

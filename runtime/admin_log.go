package runtime

import "context"

// LogStatus describes the write-ahead log of SQLite. If the log keeps growing, a read transaction has stayed open. That read is in
// this process if OldestReadSeconds is not zero, and otherwise on a connection outside the store.
type LogStatus struct {
	Bytes             int64   `json:"bytes"`
	OldestReadSeconds float64 `json:"oldest_read_seconds"`
}

// log returns the status of the write-ahead log, or nil if the store does not report one.
func (a Admin) log(ctx context.Context) (*LogStatus, error) {
	file := a.rt.store.Traits().File
	if file == nil {
		return nil, nil
	}
	l, err := file.WriteAheadLog(ctx)
	return &LogStatus{Bytes: l.Bytes, OldestReadSeconds: l.OldestReader.Seconds()}, err
}

package records

import (
	"context"
	"encoding/json"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	watchWrite  = declare("Watch")
	watchesRead = declare("Watches")
	reportWrite = declare("ReportWrite")
	reportsRead = declare("Reports")
)

// Watch marks a process as watching.
func (s *Store) Watch(ctx context.Context, process string, d time.Duration, questions json.RawMessage) error {
	_, err := s.db.Write(ctx, "watch", watchWrite.locally(Args{"id": process, "duration": d, "questions": questions}))
	return err
}

// Watches returns the questions of the other processes that are watching.
func (s *Store) Watches(ctx context.Context, self string) ([]json.RawMessage, error) {
	scan := func(r Row) json.RawMessage { return r.doc(0) }
	return readAll(ctx, s.db, "read watches", scan, watchesRead.with(Args{"id": self}))
}

// WriteReport replaces the report of a process.
func (s *Store) WriteReport(ctx context.Context, process string, data []byte) error {
	_, err := s.db.Write(ctx, "write a report", reportWrite.locally(Args{"process": process, "report": data}))
	return err
}

// Reports returns the reports that were written after a time, by process.
func (s *Store) Reports(ctx context.Context, after time.Time) (map[string]store.Report, error) {
	scan := func(r Row) store.Report { return store.Report{At: r.time(1), Data: r.doc(2)} }
	return readMap(ctx, s.db, "read reports", scan, reportsRead.with(Args{"after": after}))
}

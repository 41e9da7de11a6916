package mysql

import (
	"context"
	"encoding/json"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
)

var (
	watchWrite    = declare("Watch")
	watchesRead   = declare("Watches")
	reportWrite   = declare("ReportWrite")
	reportsRead   = declare("Reports")
	reportsForget = declare("ReportsForget")
)

// Watch marks a process as watching.
func (s *Store) Watch(ctx context.Context, process string, d time.Duration, questions json.RawMessage) error {
	return s.write(ctx, "watch", func(w *work) error {
		if err := w.readClock(nil); err != nil {
			return err
		}
		_, err := w.exec(watchWrite, w.Now+d.Microseconds(), questions, process)
		return err
	})
}

// Watches returns the questions of the other processes that are watching.
func (s *Store) Watches(ctx context.Context, self string) (list []json.RawMessage, err error) {
	return read(ctx, s, "read watches", func(q *session) (list []json.RawMessage, err error) {
		err = q.all(watchesRead, func(r row) error {
			list = append(list, r.doc(0))
			return nil
		}, self, s.offset.Load())
		return list, err
	})
}

// WriteReport replaces the report of a process.
func (s *Store) WriteReport(ctx context.Context, process string, data []byte) error {
	return s.write(ctx, "write a report", func(w *work) error {
		if err := w.readClock(nil); err != nil {
			return err
		}
		_, err := w.exec(reportWrite, process, w.Now, data)
		return err
	})
}

// Reports returns the reports that were written after a time.
func (s *Store) Reports(ctx context.Context, after time.Time) (map[string]store.Report, error) {
	return read(ctx, s, "read reports", func(q *session) (map[string]store.Report, error) {
		all := map[string]store.Report{}
		return all, q.all(reportsRead, func(r row) error {
			all[r.text(0)] = store.Report{At: r.time(1), Data: r.doc(2)}
			return nil
		}, after.UnixMicro())
	})
}

package postgres

import (
	"context"
	"encoding/json"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	watchWrite  = declare("Watch")
	watchesRead = declare("Watches")
	reportWrite = declare("ReportWrite")
	reportsRead = declare("Reports")
)

// Watch marks a process as watching.
func (s *Store) Watch(ctx context.Context, process string, d time.Duration, questions json.RawMessage) error {
	return s.single(ctx, "watch", func(p *pipe) {
		p.exec(watchWrite, s.offset.Load(), d.Microseconds(), document(questions), process)
	}, func() bool { return true })
}

// Watches returns the questions of the other processes that are watching.
func (s *Store) Watches(ctx context.Context, self string) (list []json.RawMessage, err error) {
	err = s.read(ctx, "read watches", func(p *pipe) {
		list = nil
		p.query(watchesRead, func(rows pgx.Rows) error {
			var questions []byte
			err := rows.Scan(&questions)
			list = append(list, questions)
			return err
		}, self, s.offset.Load())
	})
	return list, err
}

// WriteReport replaces the report of a process.
func (s *Store) WriteReport(ctx context.Context, process string, data []byte) error {
	return s.single(ctx, "write a report", func(p *pipe) {
		p.exec(reportWrite, process, s.offset.Load(), data)
	}, func() bool { return true })
}

// Reports returns the reports that were written after a time.
func (s *Store) Reports(ctx context.Context, after time.Time) (map[string]store.Report, error) {
	all := map[string]store.Report{}
	return all, s.read(ctx, "read reports", func(p *pipe) {
		p.query(reportsRead, func(rows pgx.Rows) error {
			var process string
			var at int64
			var data []byte
			err := rows.Scan(&process, &at, &data)
			all[process] = store.Report{At: mailbox.Time(at), Data: data}
			return err
		}, after.UnixMicro())
	})
}

package postgres

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/store"
)

var reportsForget = declare("ReportsForget")

// ForgetReports implements store.ReportForgetter. It locks no actor, because an index finds the messages that stay.
func (s *engine) ForgetReports(ctx context.Context, messages []store.Handled) (left []store.Handled, err error) {
	err = s.transact(ctx, "forget reports", lockTimeout, func(w *work) error {
		w.exec(reportsForget, column(messages, func(m store.Handled) string { return m.ID }))
		return nil
	})
	if err != nil {
		return messages, err
	}
	return nil, nil
}

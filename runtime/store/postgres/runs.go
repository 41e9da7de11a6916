package postgres

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	runOf = declare("RunOf")

	terminateTimers   = declare("TerminateTimers")
	terminateEffects  = declare("TerminateEffects")
	terminateWithdraw = declare("TerminateWithdraw")
)

// saveRuns queues the writes for runs that began or ended, and of the effects that they no longer need.
func (w *work) saveRuns(c *mailbox.Changes) {
	if list := c.Runs; len(list) > 0 {
		type row = mailbox.RunRow
		w.exec(runSet,
			column(list, func(r row) string { return r.Instance }),
			column(list, func(r row) string { return r.ID }),
			column(list, func(r row) string { return r.Actor.Type }),
			column(list, func(r row) string { return r.Actor.ID }),
			column(list, func(r row) string { return r.Workflow }),
			column(list, func(r row) string {
				status, _ := r.Ending(w.Now)
				return string(status)
			}),
			nullable(list, func(r row) *string { return document(r.Result) }),
			nullable(list, func(r row) *string { return document(r.Rejection) }),
			nullable(list, func(r row) *string { return optional(r.ErrorKind) }),
			nullable(list, func(r row) *string { return optional(r.ErrorText) }),
			column(list, func(r row) int64 { return r.First() }),
			column(list, func(r row) string { return r.Last }),
			column(list, func(r row) int64 {
				if r.Started {
					return w.Now
				}
				return 0
			}),
			nullable(list, func(r row) *int64 {
				_, ended := r.Ending(w.Now)
				return optional(ended)
			}))
	}
	if len(c.EffectsDropped) > 0 {
		w.exec(effectsDropped, c.EffectsDropped)
	}
	if len(c.EffectsWithdrawn) > 0 {
		w.exec(effectsWithdraw, w.Now, c.EffectsWithdrawn)
	}
}

// Terminate ends the unfinished run of an actor without its code.
func (s *engine) Terminate(ctx context.Context, k store.Key) (run string, o store.Outcome, err error) {
	err = s.transact(ctx, "terminate a run", lockTimeout, func(w *work) error {
		run, o = "", store.Missing
		w.lock(lockWait, nil, []store.Key{k})
		var latest string
		w.query(runOf, func(rows pgx.Rows) error {
			columns := make([]any, len(rows.FieldDescriptions())) // nil skips a column
			columns[0] = &latest
			return rows.Scan(columns...)
		}, k.Type, k.ID)
		if err := w.sync(); err != nil {
			return err
		}
		i := w.Actor(k)
		if i == nil || i.History == "" {
			return nil
		}
		run, o = latest, store.Done
		start := &mailbox.Message{}
		w.query(loadIDs, func(rows pgx.Rows) error { return scanMessage(rows, &start.Message) }, []string{run})
		if err := w.sync(); err != nil {
			return err
		}
		if err := w.Terminate(i, start); err != nil {
			return err
		}
		w.exec(terminateTimers, i.ID)
		w.exec(terminateEffects, i.ID)
		w.exec(terminateWithdraw, i.ID)
		w.save()
		return nil
	})
	return run, o, err
}

// RetryRun makes the message due now at which the run of an actor has failed.
func (s *engine) RetryRun(ctx context.Context, k store.Key) (o store.Outcome, err error) {
	err = s.transact(ctx, "retry a run", lockTimeout, func(w *work) error {
		w.lock(lockWait, nil, []store.Key{k})
		if err := w.sync(); err != nil {
			return err
		}
		if o, err = w.RetryRun(w.Actor(k)); err != nil {
			return err
		}
		w.save()
		return nil
	})
	return o, err
}

package postgres

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	runOf       = declare("RunOf")
	runsRead    = declare("Runs")
	historyRead = declare("History")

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

// History reads the turns of a run.
func (s *Store) History(ctx context.Context, last string) (turns []actors.HistoryTurn, err error) {
	for next := last; next != "" && err == nil; {
		var page []actors.HistoryTurn
		before := ""
		err = s.read(ctx, "read the history of a run", func(p *pipe) {
			page, before = nil, ""
			p.query(historyRead, func(rows pgx.Rows) error {
				var t actors.HistoryTurn
				err := rows.Scan(&t.MessageID, &t.Sequence, &t.Operation, (*[]byte)(&t.Arguments), (*[]byte)(&t.Entry), &before)
				page = append(page, t)
				return err
			}, next)
		})
		turns, next = append(turns, page...), before
	}
	if err != nil {
		return nil, err
	}
	slices.Reverse(turns)
	return turns, nil
}

// LatestRun reads the latest run of an actor.
func (s *Store) LatestRun(ctx context.Context, k store.Key) (run store.Run, o store.Outcome, err error) {
	err = s.read(ctx, "read a run", func(p *pipe) {
		run, o = store.Run{}, store.Missing
		p.query(runOf, func(rows pgx.Rows) error {
			var err error
			run, err = scanRun(rows)
			o = store.Done
			return err
		}, k.Type, k.ID)
	})
	if err != nil {
		return store.Run{}, "", err
	}
	return run, o, nil
}

// Runs lists runs without their results.
func (s *Store) Runs(ctx context.Context, p store.RunPage) (list []store.Run, err error) {
	err = s.read(ctx, "list runs", func(q *pipe) {
		list = nil
		q.query(runsRead, func(rows pgx.Rows) error {
			run, err := scanRun(rows)
			list = append(list, run)
			return err
		}, string(p.Status), p.Before(), p.ID, p.Type, p.Limit)
	})
	return list, err
}

func scanRun(rows pgx.Rows) (run store.Run, err error) {
	var started, ended int64
	err = rows.Scan(&run.ID, &run.Instance, &run.Workflow, (*string)(&run.Status), (*[]byte)(&run.Result), (*[]byte)(&run.Rejection),
		&run.ErrorKind, &run.ErrorText, &started, &ended, &run.Actor.Type, &run.Actor.ID, &run.History, (*[]byte)(&run.Entry))
	run.StartedAt, run.EndedAt = mailbox.Time(started), mailbox.Time(ended)
	return run, err
}

// Terminate ends the unfinished run of an actor without its code.
func (s *Store) Terminate(ctx context.Context, k store.Key) (run string, o store.Outcome, err error) {
	err = s.transact(ctx, "terminate a run", lockTimeout, func(w *work) error {
		run, o = "", store.Missing
		w.lock(lockWait, nil, []store.Key{k})
		var r store.Run
		w.query(runOf, func(rows pgx.Rows) (err error) {
			r, err = scanRun(rows)
			return err
		}, k.Type, k.ID)
		if err := w.sync(); err != nil {
			return err
		}
		i := w.Actor(k)
		if i == nil || i.History == "" {
			return nil
		}
		run, o = r.ID, store.Done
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
func (s *Store) RetryRun(ctx context.Context, k store.Key) (o store.Outcome, err error) {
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

package mysql

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	runsSet         = declare("RunsSet")
	effectsDropped  = declare("EffectsDropped")
	effectsWithdraw = declare("EffectsWithdraw")
	runOf           = declare("RunOf")
	runsRead        = declare("Runs")
	historyRead     = declare("History")

	terminateTimers   = declare("TerminateTimers")
	terminateEffects  = declare("TerminateEffects")
	terminateWithdraw = declare("TerminateWithdraw")
)

// saveRuns writes runs that began or ended, and deletes the effects that they no longer need.
func (w *work) saveRuns(c *mailbox.Changes) error {
	runs, dropped, withdrawn := &rows{statement: runsSet}, &rows{statement: effectsDropped}, &rows{statement: effectsWithdraw}
	for i := range c.Runs {
		r := &c.Runs[i]
		status, ended := r.Ending(w.Now)
		started := int64(0)
		if r.Started {
			started = w.Now
		}
		runs.add(r.Instance, r.ID, r.Actor.Type, r.Actor.ID, r.Workflow, string(status), r.Result, r.Rejection,
			optional(r.ErrorKind), optional(r.ErrorText), r.First(), r.Last, started, moment(ended))
	}
	for _, id := range c.EffectsDropped {
		dropped.add(id)
	}
	for _, id := range c.EffectsWithdrawn {
		withdrawn.add(id, w.Now)
	}
	return w.writeAll(runs, dropped, withdrawn)
}

// History reads the turns of a run.
func (s *Store) History(ctx context.Context, last string) ([]actors.HistoryTurn, error) {
	return read(ctx, s, "read the history of a run", func(q *session) (turns []actors.HistoryTurn, err error) {
		for next := last; next != "" && err == nil; {
			before := ""
			err = q.all(historyRead, func(r row) error {
				turns = append(turns, actors.HistoryTurn{MessageID: r.text(0), Sequence: r.int(1), Operation: r.text(2), Arguments: r.doc(3), Entry: r.doc(4)})
				before = r.text(5)
				return nil
			}, next)
			next = before
		}
		slices.Reverse(turns)
		return turns, err
	})
}

// LatestRun reads the latest run of an actor.
func (s *Store) LatestRun(ctx context.Context, k store.Key) (run store.Run, o store.Outcome, err error) {
	run, err = read(ctx, s, "read a run", func(q *session) (run store.Run, err error) {
		o = store.Missing
		r, ok, err := q.first(runOf, k.Type, k.ID)
		if err != nil || !ok {
			return run, err
		}
		o = store.Done
		return readRun(r), nil
	})
	return run, o, err
}

// Runs lists runs without their results.
func (s *Store) Runs(ctx context.Context, p store.RunPage) ([]store.Run, error) {
	return read(ctx, s, "list runs", func(q *session) (list []store.Run, err error) {
		err = q.all(runsRead, func(r row) error {
			list = append(list, readRun(r))
			return nil
		}, string(p.Status), p.Before(), p.Before(), p.ID, p.Type, p.Type, p.Limit)
		return list, err
	})
}

func readRun(r row) store.Run {
	return store.Run{
		ID: r.text(0), Instance: r.text(1), Workflow: r.text(2), Status: actors.RunStatus(r.text(3)), Result: r.doc(4), Rejection: r.doc(5),
		ErrorKind: r.text(6), ErrorText: r.text(7), StartedAt: r.time(8), EndedAt: r.time(9),
		Actor: store.Key{Type: r.text(10), ID: r.text(11)}, History: r.text(12), Entry: r.doc(13),
	}
}

// Terminate ends the unfinished run of an actor without its code.
func (s *Store) Terminate(ctx context.Context, k store.Key) (run string, o store.Outcome, err error) {
	err = s.write(ctx, "terminate a run", func(w *work) error {
		run, o = "", store.Missing
		i, err := w.lockActor(k)
		if err != nil || i == nil || i.History == "" {
			return err
		}
		r, _, err := w.first(runOf, k.Type, k.ID)
		if err != nil {
			return err
		}
		run, o = r.text(0), store.Done
		if err := w.readClock(headsOf([]*mailbox.Instance{i})); err != nil {
			return err
		}
		m, _, err := w.first(messagesByID, run)
		if err != nil {
			return err
		}
		start := &mailbox.Message{}
		readMessage(m, &start.Message)
		if err := w.Terminate(i, start); err != nil {
			return err
		}
		for _, st := range []statement{terminateTimers, terminateEffects, terminateWithdraw} {
			if _, err := w.exec(st, i.ID); err != nil {
				return err
			}
		}
		return w.save()
	})
	return run, o, err
}

// RetryRun makes the message due now at which the run of an actor has failed.
func (s *Store) RetryRun(ctx context.Context, k store.Key) (o store.Outcome, err error) {
	err = s.write(ctx, "retry a run", func(w *work) error {
		o = store.Missing
		i, err := w.lockActor(k)
		if err != nil || i == nil {
			return err
		}
		if err := w.readClock(headsOf([]*mailbox.Instance{i})); err != nil {
			return err
		}
		if o, err = w.RetryRun(i); err != nil {
			return err
		}
		return w.save()
	})
	return o, err
}

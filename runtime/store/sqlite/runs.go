package sqlite

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	runStart        = declare("RunStart")
	runEnd          = declare("RunEnd")
	runOf           = declare("RunOf")
	runsRead        = declare("Runs")
	historyRead     = declare("History")
	effectsDropped  = declare("EffectsDropped")
	effectsWithdraw = declare("EffectsWithdraw")

	terminateTimers   = declare("TerminateTimers")
	terminateEffects  = declare("TerminateEffects")
	terminateWithdraw = declare("TerminateWithdraw")
)

func (w *work) saveRuns(c *mailbox.Changes) error {
	for i := range c.Runs {
		r := &c.Runs[i]
		status, ended := r.Ending(w.Now)
		var err error
		if r.Started {
			_, err = w.exec(runStart, r.Instance, r.ID, r.Actor.Type, r.Actor.ID, r.Workflow, string(status), r.Result, r.Rejection,
				optional(r.ErrorKind), optional(r.ErrorText), r.First(), r.Last, w.Now, moment(ended))
		} else {
			_, err = w.exec(runEnd, moment(r.First()), string(status), r.Result, r.Rejection, optional(r.ErrorKind), optional(r.ErrorText), r.Last,
				moment(ended), r.Instance)
		}
		if err != nil {
			return err
		}
	}
	for _, id := range c.EffectsDropped {
		if _, err := w.exec(effectsDropped, id); err != nil {
			return err
		}
	}
	for _, id := range c.EffectsWithdrawn {
		w.uncacheEffect(id)
		if _, err := w.exec(effectsWithdraw, w.Now, id); err != nil {
			return err
		}
	}
	return nil
}

// History reads the turns of a run.
func (s *Store) History(ctx context.Context, last string) (turns []actors.HistoryTurn, err error) {
	err = s.read(ctx, "read the history of a run", func(q session) error {
		turns = nil
		for next := last; next != ""; {
			before := ""
			err := q.all(historyRead, func(r row) error {
				turns = append(turns, actors.HistoryTurn{MessageID: r.text(0), Sequence: r.int(1), Operation: r.text(2), Arguments: r.doc(3), Entry: r.doc(4)})
				before = r.text(5)
				return nil
			}, next)
			if err != nil {
				return err
			}
			next = before
		}
		return nil
	})
	slices.Reverse(turns)
	return turns, err
}

// LatestRun reads the latest run of an actor.
func (s *Store) LatestRun(ctx context.Context, k store.Key) (run store.Run, o store.Outcome, err error) {
	o = store.Missing
	err = s.read(ctx, "read a run", func(q session) error {
		r, ok, err := q.first(runOf, k.Type, k.ID)
		if err != nil || !ok {
			return err
		}
		o = store.Done
		run = readRun(r)
		return nil
	})
	return run, o, err
}

// Runs lists runs without their results.
func (s *Store) Runs(ctx context.Context, p store.RunPage) (list []store.Run, err error) {
	err = s.read(ctx, "list runs", func(q session) error {
		list = nil
		return q.all(runsRead, func(r row) error {
			list = append(list, readRun(r))
			return nil
		}, string(p.Status), p.Before(), p.ID, p.Type, p.Limit)
	})
	return list, err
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
		if err := w.loadInstances(nil, []store.Key{k}); err != nil {
			return err
		}
		i := w.Actor(k)
		if i == nil || i.History == "" {
			return nil
		}
		r, _, err := w.first(runOf, k.Type, k.ID)
		if err != nil {
			return err
		}
		run, o = r.text(0), store.Done
		m, _, err := w.first(messageByID, run)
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
		if err := w.loadInstances(nil, []store.Key{k}); err != nil {
			return err
		}
		if o, err = w.RetryRun(w.Actor(k)); err != nil {
			return err
		}
		return w.save()
	})
	return o, err
}

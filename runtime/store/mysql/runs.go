package mysql

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	runsSet         = declare("RunsSet")
	effectsDropped  = declare("EffectsDropped")
	effectsWithdraw = declare("EffectsWithdraw")
	runOf           = declare("RunOf")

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

// Terminate ends the unfinished run of an actor without its code.
func (s *engine) Terminate(ctx context.Context, k store.Key) (run string, o store.Outcome, err error) {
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
func (s *engine) RetryRun(ctx context.Context, k store.Key) (o store.Outcome, err error) {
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

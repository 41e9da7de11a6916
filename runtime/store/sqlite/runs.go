package sqlite

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	runStart        = declare("RunStart")
	runEnd          = declare("RunEnd")
	runOf           = declare("RunOf")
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

// Terminate ends the unfinished run of an actor without its code.
func (s *engine) Terminate(ctx context.Context, k store.Key) (run string, o store.Outcome, err error) {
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
func (s *engine) RetryRun(ctx context.Context, k store.Key) (o store.Outcome, err error) {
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

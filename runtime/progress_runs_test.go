package runtime_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// cancelledRun starts a run of f, cancels it after a time, and waits for what follows.
func cancelledRun(t *testing.T, s *stories, idle, after time.Duration, f func(*actors.Run[story]) error, perform func(context.Context, int) error) *process {
	w := actors.Workflow[int, actors.None](s.Type, "book")
	w.Handle(func(state *story, run *actors.Run[story], number int) (actors.None, error) {
		state.Number = number
		return actors.None{}, f(run)
	})
	cancel := actors.BareCommand(s.Type, "cancel", func(_ *story, t *actors.Turn[story]) error {
		w.CancelRun(t, "")
		return nil
	})
	cfg := s.config(func(ctx context.Context, call actors.EffectCall[int]) error { return perform(ctx, call.In) })
	cfg.Idle = idle
	p := start(t, openStore(t), cfg)
	_, err := w.Ask(t.Context(), p, s.Ref("a"), 1)
	pass(after)
	if err := errors.Join(err, cancel.Ask(t.Context(), p, s.Ref("a"))); err != nil {
		t.Fatal(err)
	}
	pass(20 * time.Second)
	if _, err := w.Result(t.Context(), p, s.Ref("a")); !errors.Is(err, actors.ErrCancelled) || errors.Is(err, actors.ErrCompensationFailed) {
		t.Errorf("the run has ended with %q, want a plain cancellation", err)
	}
	return p
}

func TestN2_CompensationOfACancelledRunIsHeardAfterAReplay(t *testing.T) {
	for name, idle := range map[string]time.Duration{"in memory": time.Hour, "replayed": -1} {
		t.Run(name, func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				s := defineStories()
				p := cancelledRun(t, s, idle, time.Second, func(run *actors.Run[story]) error {
					run.OnFailure(func(error) error {
						_, err := s.tell.Call(run, 1)
						return err
					})
					return run.Sleep("wait", time.Hour)
				}, func(ctx context.Context, _ int) error { return s.told.Report(ctx, "refunded") })
				s.expect(t, p.Runtime, "refunded", 1)
			})
		})
	}
}

func TestStepThatHasSucceededBeforeTheCancellationIsCompensated(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		var booked, undone atomic.Bool
		cancelledRun(t, s, time.Hour, 1050*time.Millisecond, func(run *actors.Run[story]) error {
			if _, err := s.tell.Call(run, 1); err != nil {
				return err
			}
			run.OnFailure(func(error) error { undone.Store(true); return nil })
			return run.Sleep("wait", time.Hour)
		}, func(ctx context.Context, _ int) error {
			time.Sleep(1010 * time.Millisecond) // the item waits for its slot when the run is cancelled
			err := s.told.Report(ctx, "booked")
			booked.Store(err == nil && ctx.Err() == nil)
			return err
		})
		if booked.Load() && !undone.Load() {
			t.Error("the executor has succeeded before the cancellation, and its work was not undone")
		}
	})
}

func TestO17_NoExecutorWithReportsIsCalledAfterItsQueueWasStopped(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		s.tell.UseQueue(actors.Queue("models", actors.QueueConfig{Total: actors.Limit{Concurrency: 5}}))
		slow := actors.BareCommand(s.Type, "slow", func(*story, *actors.Turn[story]) error { time.Sleep(20 * time.Second); return nil })
		both := actors.BareCommand(s.Type, "both", func(state *story, t *actors.Turn[story]) error {
			time.Sleep(time.Second) // until the slow message waits
			state.Number = 1
			s.tell.Emit(t, 1)
			return nil
		})
		var calls atomic.Int64
		p := start(t, openStore(t), s.config(func(context.Context, actors.EffectCall[int]) error { calls.Add(1); return nil }))
		go func() { _ = both.Ask(t.Context(), p, s.Ref("a")) }()
		pass(time.Second / 2)
		go func() { _ = slow.Ask(t.Context(), p, s.Ref("a")) }()
		pass(2 * time.Second)
		if err := p.Admin().StopQueue(t.Context(), "models", time.Now().Add(time.Hour)); err != nil {
			t.Fatal(err)
		}
		before := calls.Load()
		if pass(30 * time.Second); calls.Load() != before {
			t.Error("the executor was called after StopQueue had returned")
		}
	})
}

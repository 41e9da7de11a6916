package runtime_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

var purchaseA = actors.Address{Type: "purchase", ID: "a"}

// eventsNamed makes a configuration record the events with these names.
func eventsNamed(cfg *runtime.Config, names ...runtime.EventName) *record {
	events := &record{}
	cfg.Events = func(_ context.Context, e runtime.Event) {
		for _, name := range names {
			if e.Name == name {
				events.add(string(name))
			}
		}
	}
	return events
}

// placeApproved starts the run of purchase a and approves it.
func (o *purchases) placeApproved(t *testing.T, rt *runtime.Runtime) {
	t.Helper()
	if _, err := o.place.Ask(t.Context(), rt, o.Ref("a"), 100); err != nil {
		t.Fatal(err)
	}
	if _, err := o.approve.Tell(t.Context(), rt, o.Ref("a")); err != nil {
		t.Fatal(err)
	}
}

// defineFragile returns a type whose workflow panics after the approval while broken is set.
func defineFragile(broken *atomic.Bool) *purchases {
	typ := actors.Define("purchase", func() purchase { return purchase{} })
	o := &purchases{Type: typ, place: actors.Workflow[int, string](typ, "place"), approve: actors.Bare(typ, "approve"), cancel: actors.Bare(typ, "cancel")}
	o.approve.Handle(func(s *purchase, _ *actors.Turn[purchase]) error {
		s.Approved = true
		return nil
	})
	o.cancel.Handle(func(*purchase, *actors.Turn[purchase]) error { panic("a bug in a handler") })
	o.place.Handle(func(s *purchase, run *actors.Run[purchase], _ int) (string, error) {
		err := run.Await("approval", func() bool { return s.Approved })
		if broken.Load() {
			panic("a bug in the workflow")
		}
		return "placed", err
	})
	return o
}

func TestF12_DecisionIsKeptWhileTheWorkflowFailsAfterIt(t *testing.T) {
	bubble(func(t *testing.T) {
		var broken atomic.Bool
		broken.Store(true)
		o := defineFragile(&broken)
		cfg := rarePolling(config(o))
		events := eventsNamed(&cfg, runtime.RunBlocked, runtime.DeadLetterWritten)
		p := start(t, openStore(t), cfg)
		o.placeApproved(t, p.Runtime)
		pass(10 * time.Minute)
		events.expect(t, "events", "run.blocked")
		if run, _, err := p.Admin().Run(t.Context(), purchaseA, false); err != nil || run.FailedAttempts < 10 || run.ErrorKind != "panic" {
			t.Errorf("operators see %d failed attempts with %q, %v", run.FailedAttempts, run.ErrorKind, err)
		}
		broken.Store(false)
		if found, err := p.Admin().RetryRun(t.Context(), purchaseA); !found || err != nil {
			t.Fatalf("retry: %t, %v", found, err)
		}
		if result, err := o.place.Result(t.Context(), p.Runtime, o.Ref("a")); result != "placed" || err != nil {
			t.Errorf("the run ended with %q, %v", result, err)
		}
	})(t)
}

func TestF12_FailingHandlerDoesNotBlockTheRun(t *testing.T) {
	bubble(func(t *testing.T) {
		o := defineFragile(new(atomic.Bool))
		cfg := patient(o)
		events := eventsNamed(&cfg, runtime.RunBlocked, runtime.DeadLetterWritten)
		p := start(t, openStore(t), cfg)
		if _, err := o.place.Ask(t.Context(), p.Runtime, o.Ref("a"), 100); err != nil {
			t.Fatal(err)
		}
		as[*actors.MessageFailed](t, o.cancel.Ask(t.Context(), p.Runtime, o.Ref("a")))
		if err := o.approve.Ask(t.Context(), p.Runtime, o.Ref("a")); err != nil {
			t.Fatal(err)
		}
		events.expect(t, "events", "dead_letter.written")
	})(t)
}

func TestF12_CommitActionOfARunRejectsNoDecisionOrResult(t *testing.T) {
	bubble(func(t *testing.T) {
		typ := actors.Define("game", func() purchase { return purchase{} })
		play, roll := actors.Workflow[actors.None, int](typ, "play"), actors.Effect[actors.None, int](typ, "roll")
		approve, tries := actors.Bare(typ, "approve"), map[int]int{}
		score := action(t, typ, "score", func(_ context.Context, _ appTx, c actors.Committing[int]) error {
			if tries[c.In]++; tries[c.In] == 1 {
				return actors.Reject("closed", "The table is closed.")
			}
			return nil
		})
		approve.Handle(func(s *purchase, _ *actors.Turn[purchase]) error {
			s.Approved = true
			return nil
		})
		play.Handle(func(s *purchase, run *actors.Run[purchase], _ actors.None) (int, error) {
			if err := run.Await("approval", func() bool { return s.Approved }); err != nil {
				return 0, err
			}
			score.Stage(run.Turn, 0)
			n, err := roll.Call(run, actors.None{})
			score.Stage(run.Turn, n)
			return n, err
		})
		cfg := patient(typ)
		cfg.Attempts = 1
		cfg.Effects = []actors.Executor{roll.By(func(context.Context, actors.EffectCall[actors.None]) (int, error) { return 6, nil })}
		p := start(t, openStore(t), cfg)
		if _, err := play.Ask(t.Context(), p.Runtime, typ.Ref("a"), actors.None{}); err != nil {
			t.Fatal(err)
		}
		if err := approve.Ask(t.Context(), p.Runtime, typ.Ref("a")); err != nil {
			t.Fatal(err)
		}
		if n, err := play.Result(t.Context(), p.Runtime, typ.Ref("a")); n != 6 || err != nil {
			t.Errorf("the run ended with %d, %v", n, err)
		}
	})(t)
}

func TestF12_HandlerThatExceedsALimitDoesNotBlockTheRun(t *testing.T) {
	for _, tooLarge := range []string{"state", "result"} {
		t.Run(tooLarge, bubble(func(t *testing.T) {
			o := defineFragile(new(atomic.Bool))
			comment := actors.Message[string, string](o.Type, "comment")
			comment.Handle(func(s *purchase, _ *actors.Turn[purchase], text string) (string, error) {
				if s.Approved = true; tooLarge == "state" {
					s.Status, text = text, ""
				}
				return text, nil
			})
			cfg := patient(o)
			cfg.StateBytes, cfg.ResultBytes = 1024, 1024
			p := start(t, openStore(t), cfg)
			if _, err := o.place.Ask(t.Context(), p.Runtime, o.Ref("a"), 100); err != nil {
				t.Fatal(err)
			}
			_, err := comment.Ask(t.Context(), p.Runtime, o.Ref("a"), strings.Repeat("x", 2000))
			as[*actors.MessageFailed](t, err)
		}))
	}
}

func TestF21_AttemptThatFailsAfterTheEndOfItsRunIsTheLast(t *testing.T) {
	for _, end := range []string{"cancel", "terminate"} {
		t.Run(end, bubble(func(t *testing.T) {
			o, paid := definePurchases(nil), &payments{}
			o.charge.UseQueue(actors.Queue("bank", actors.QueueConfig{})) // which RetryAfter stops
			fail := make(chan struct{})
			cfg := rarePolling(config(o))
			cfg.Effects = paid.executors(o, nil)
			cfg.Effects[0] = o.charge.By(func(context.Context, actors.EffectCall[int]) (string, error) {
				paid.charged.Add(1)
				<-fail
				return "", actors.RetryAfter(time.Hour, errors.New("the bank is closed"))
			})
			events := eventsNamed(&cfg, runtime.RunEnded, runtime.EffectFailed)
			p := start(t, openStore(t), cfg)
			o.placeApproved(t, p.Runtime)
			settle()
			var err error
			if end == "cancel" {
				err = o.cancel.Ask(t.Context(), p.Runtime, o.Ref("a"))
			} else {
				_, err = p.Admin().TerminateRun(t.Context(), purchaseA, "")
			}
			if err != nil {
				t.Fatal(err)
			}
			close(fail)
			settle()
			events.expect(t, "events before any time has passed", "run.ended")
			pass(2 * time.Hour)
			if status, err := p.Admin().Status(t.Context()); err != nil || paid.charged.Load() != 1 || status.Counts.EffectsPending != 0 {
				t.Errorf("%d attempts at the charge, and the status is %+v, %v", paid.charged.Load(), status, err)
			}
		}))
	}
}

func TestF22_FailedCompensationIsReportedToCallerAndLog(t *testing.T) {
	bubble(func(t *testing.T) {
		o := definePurchases(nil)
		cfg := config(o)
		cfg.Effects = (&payments{}).executors(o, actors.Reject("declined", "No money."))
		cfg.Effects[1] = o.refund.By(func(context.Context, actors.EffectCall[int]) (actors.None, error) {
			return actors.None{}, actors.Reject("closed", "The account is closed.")
		})
		events := eventsNamed(&cfg, runtime.RunCompensationFailed)
		p := start(t, openStore(t), cfg)
		o.placeApproved(t, p.Runtime)
		settle()
		_, err := o.place.Result(t.Context(), p.Runtime, o.Ref("a"))
		expectIs(t, "the result", err, actors.ErrCompensationFailed)
		if code := as[*actors.Rejected](t, err).Code; code != "declined" {
			t.Errorf("the run was rejected as %s, want the cause of its failure", code)
		}
		events.expect(t, "events", "run.compensation_failed")
	})(t)
}

func TestF3_LatestRunDecidesWhetherAnotherMayStart(t *testing.T) {
	bubble(func(t *testing.T) {
		typ, nap := defineSleeper()
		dream := actors.Workflow[int, int](typ, "dream")
		dream.Handle(func(*seats, *actors.Run[seats], int) (int, error) { return 0, nil })
		p := start(t, openStore(t), rarePolling(config(typ)))
		for _, id := range []string{"completed", "terminated"} {
			if _, err := nap.Ask(t.Context(), p.Runtime, typ.Ref(id), 1); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := p.Admin().TerminateRun(t.Context(), actors.Address{Type: "sleeper", ID: "terminated"}, ""); err != nil {
			t.Fatal(err)
		}
		pass(2 * time.Hour)
		for _, id := range []string{"completed", "terminated"} {
			for _, workflow := range []*actors.WorkflowType[seats, int, int]{dream, nap} {
				_, err := workflow.Ask(t.Context(), p.Runtime, typ.Ref(id), 1)
				if code := as[*actors.Rejected](t, err).Code; code != "workflow_exists" {
					t.Errorf("a start after a %s run was rejected as %s", id, code)
				}
			}
		}
	})(t)
}

func TestF4_WaitingRunOccupiesOnlyRows(t *testing.T) {
	bubble(func(t *testing.T) {
		typ := actors.Define("sleeper", func() seats { return seats{} })
		var goroutines atomic.Int64
		nap := actors.Workflow[int, int](typ, "nap")
		nap.Handle(func(_ *seats, run *actors.Run[seats], n int) (int, error) {
			goroutines.Add(1)
			defer goroutines.Add(-1)
			return n, run.Sleep("nap", time.Hour)
		})
		cfg := rarePolling(config(typ))
		cfg.Idle = time.Minute
		p := start(t, openStore(t), cfg)
		if _, err := nap.Ask(t.Context(), p.Runtime, typ.Ref("a"), 7); err != nil {
			t.Fatal(err)
		}
		pass(30 * time.Minute)
		working, err := p.Admin().ListActors(t.Context(), runtime.ActorSelection{State: runtime.ActorsWorking})
		if err != nil || len(working.Actors) != 0 || goroutines.Load() != 0 {
			t.Errorf("the run has %d leases and %d goroutines, %v", len(working.Actors), goroutines.Load(), err)
		}
		pass(30 * time.Minute)
		if n, err := nap.Result(t.Context(), p.Runtime, typ.Ref("a")); n != 7 || err != nil {
			t.Errorf("the run ended with %d, %v", n, err)
		}
	})(t)
}

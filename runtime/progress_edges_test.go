package runtime_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func TestN1_ItemThatIsLostAfterAShutdownIsNoSuccess(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, dbs := defineStories(), openShared(t, 2)
		cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			time.Sleep(1010 * time.Millisecond)
			return errors.Join(s.told.Report(ctx, "the whole answer"), s.told.Report(ctx, "poison"))
		})
		cfg.Shutdown = 80 * time.Millisecond // the attempt is interrupted before the next slot
		old := start(t, dbs[0], cfg)
		s.ask(t, old.Runtime, 1)
		pass(1050 * time.Millisecond) // the executor has returned, and its items wait for their slot
		if err := old.end(); err != nil {
			t.Fatal(err)
		}
		next := start(t, dbs[1], cfg)
		pass(time.Minute)
		s.expect(t, next.Runtime, "", 2, "failed after 0")
	})
}

func TestN1_NoItemFollowsOneThatWasLostAfterTheTimeLimit(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineStories(), openStore(t)
		s.tell.Timeout(10 * time.Second)
		p := start(t, db, s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			for _, item := range []string{"a", "poison", "c"} {
				if err := s.told.Report(ctx, item); err != nil {
					return err
				}
				time.Sleep(time.Second)
			}
			return nil
		}))
		s.ask(t, p.Runtime, 1)
		pass(time.Second / 2)
		pause(t, db, "story", "a", true)
		pass(15 * time.Second)
		pause(t, db, "story", "a", false)
		pass(time.Minute)
		s.expect(t, p.Runtime, "a", 2, "failed after 1")
	})
}

func TestN1_ProcessWithoutTheActorsTypeLeavesItsReportsToOthers(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, dbs := defineStories(), openShared(t, 2)
		cfg := s.config(func(ctx context.Context, call actors.EffectCall[int]) error {
			if call.Attempt == 1 {
				return errors.New("connection reset")
			}
			return s.told.Report(ctx, "text")
		})
		first := start(t, dbs[0], cfg)
		s.ask(t, first.Runtime, 1)
		pass(time.Second / 4)
		if err := first.end(); err != nil {
			t.Fatal(err)
		}
		// This build has only another type with the same effect.
		poems, older := actors.Define("poem", func() story { return story{} }), cfg
		actors.Reports(actors.Effect[int, actors.None](poems, "tell"), "told", func(*story, *actors.Turn[story], actors.Reported[int, string]) error { return nil })
		older.Types = []actors.AnyType{poems}
		start(t, dbs[1], older)
		pass(10 * time.Second)
		run(t, first.Runtime)
		pass(5 * time.Minute)
		if got, _ := s.Ref("a").Snapshot(t.Context(), first); !slices.Equal(got.Endings, []string{"done after 4"}) {
			t.Errorf("the effect has ended with %q, want a success", got.Endings)
		}
	})
}

func TestN2_StepOfATerminatedRunIsNotHeard(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		s.follow.AllowRerunAfter(actors.RunTerminated)
		var calls atomic.Int64
		p := start(t, openStore(t), s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			s.speak(ctx, strings.Repeat([]string{"o", "n"}[calls.Add(1)-1], 100))
			return nil
		}))
		if _, err := s.follow.Ask(t.Context(), p, s.Ref("a"), 1); err != nil {
			t.Fatal(err)
		}
		pass(time.Second)
		if found, err := p.Admin().TerminateRun(t.Context(), storyA, ""); !found {
			t.Fatal("the run was not terminated:", err)
		}
		if _, err := s.follow.Ask(t.Context(), p, s.Ref("a"), 1); err != nil {
			t.Fatal(err)
		}
		pass(10 * time.Second)
		s.expect(t, p.Runtime, strings.Repeat("n", 100), 2)
	})
}

func TestN2_StepThatContinueAsNewHasDroppedIsNotHeard(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		again := actors.Workflow[bool, actors.None](s.Type, "again")
		again.Handle(func(state *story, run *actors.Run[story], last bool) (actors.None, error) {
			state.Number = 1
			if telling := s.tell.Start(run, 1); last {
				return telling.Get()
			}
			_ = run.Sleep("patience", time.Second)
			return actors.None{}, again.ContinueAsNew(run, true)
		})
		var calls atomic.Int64
		p := start(t, openStore(t), s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			s.speak(ctx, strings.Repeat([]string{"o", "n"}[calls.Add(1)-1], 200))
			return nil
		}))
		if _, err := again.Ask(t.Context(), p, s.Ref("a"), false); err != nil {
			t.Fatal(err)
		}
		pass(20 * time.Second)
		s.expect(t, p.Runtime, strings.Repeat("n", 200), 2)
	})
}

func TestN3_SilentExecutorEndsIfTheTurnOfItsLastReportHasStoppedIt(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		enough := actors.Workflow[int, actors.None](s.Type, "enough")
		enough.Handle(func(state *story, run *actors.Run[story], number int) (actors.None, error) {
			state.Number = number
			telling := s.tell.Start(run, number)
			_ = run.Await("a word", func() bool { return state.Text != "" })
			state.Number = 0
			return telling.Get()
		})
		var ended atomic.Bool
		p := start(t, openStore(t), s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			_ = s.told.Report(ctx, "word")
			<-ctx.Done()
			ended.Store(true)
			return ctx.Err()
		}))
		if _, err := enough.Ask(t.Context(), p, s.Ref("a"), 1); err != nil {
			t.Fatal(err)
		}
		if pass(50 * time.Second); !ended.Load() {
			t.Error("the executor still runs 50 s after the state has changed")
		}
	})
}

func TestN4_ReportsOfEarlierAttemptsDoNotPileUp(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		var calls atomic.Int64
		p := start(t, openStore(t), s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			if calls.Add(1) <= 30 {
				return actors.RetryAfter(time.Second, errors.New("429"))
			}
			return s.told.Report(ctx, "text")
		}))
		s.ask(t, p.Runtime, 1)
		pass(3 * time.Minute)
		s.expect(t, p.Runtime, "text", 31, "done after 4")
		if n := len(storedOperations(t, p.Runtime)); n > 5 {
			t.Errorf("%d messages are left of one answer, want at most 5", n)
		}
	})
}

func TestN4_JournalShowsNoStateInsideASeriesOfReports(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		cfg := s.config(func(ctx context.Context, call actors.EffectCall[int]) error {
			if s.speak(ctx, "text"); call.Attempt == 1 {
				return errors.New("connection reset")
			}
			return nil
		})
		cfg.Journal = map[string]runtime.Journal{"story": {}}
		p := start(t, openStore(t), cfg)
		s.ask(t, p.Runtime, 1)
		pass(20 * time.Second)
		for sequence, want := range map[int64]bool{1: true, 2: false, 3: false, 99: true} {
			if after, found, err := p.Admin().StateAt(t.Context(), storyA, sequence); err != nil || found != want {
				t.Errorf("the state after message %d is %s, want one: %t (error %v)", sequence, after.State, want, err)
			}
		}
	})
}

func TestN1_PausedActorDelaysNoEffectsOfOthers(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineStories(), openStore(t)
		s.tell.Timeout(10 * time.Minute)
		cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			s.speak(ctx, alphabet)
			return nil
		})
		cfg.EffectWorkers = 1
		p := start(t, db, cfg)
		if err := s.begin.Ask(t.Context(), p, s.Ref("paused"), 1); err != nil {
			t.Fatal(err)
		}
		pass(250 * time.Millisecond)
		pause(t, db, "story", "paused", true)
		s.ask(t, p.Runtime, 1)
		pass(time.Minute)
		s.expect(t, p.Runtime, alphabet, 1, "done after 26")
	})
}

func TestN1_OperatorsAreNotOfferedToSendAReport(t *testing.T) {
	for _, o := range defineStories().Definition().Operations() { // the choices of the dashboard's form
		if o.IsReport {
			t.Errorf("%q is listed among the messages that clients can call", o.Name)
		}
	}
}

func TestN3_CancelledRunStopsAStepThatReports(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		cancel := actors.BareCommand(s.Type, "cancel", func(_ *story, t *actors.Turn[story]) error {
			s.follow.CancelRun(t, "it takes too long")
			return nil
		})
		p := start(t, openStore(t), s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			s.speak(ctx, alphabet)
			<-ctx.Done()
			return ctx.Err()
		}))
		_, err := s.follow.Ask(t.Context(), p, s.Ref("a"), 1)
		pass(3 * time.Second)
		if err := errors.Join(err, cancel.Ask(t.Context(), p, s.Ref("a"))); err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		_, err = s.follow.Result(t.Context(), p, s.Ref("a"))
		expectIs(t, "the end of the run", err, actors.ErrCancelled)
		if took := time.Since(began); took > 2*time.Second+slack(t) {
			t.Errorf("the run has waited %v for its step", took)
		}
	})
}

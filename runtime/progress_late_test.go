package runtime_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

func TestN2_ReportThatWaitsBehindTheCancellationIsNotHeard(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		cancel := actors.BareCommand(s.Type, "cancel", func(state *story, t *actors.Turn[story]) error {
			time.Sleep(300 * time.Millisecond) // a report is stored meanwhile
			state.Text = ""
			s.follow.CancelRun(t, "")
			return nil
		})
		p := start(t, openStore(t), s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			s.speak(ctx, strings.Repeat("x", 200))
			return nil
		}))
		_, err := s.follow.Ask(t.Context(), p, s.Ref("a"), 1)
		pass(time.Second)
		if err := errors.Join(err, cancel.Ask(t.Context(), p, s.Ref("a"))); err != nil {
			t.Fatal(err)
		}
		pass(10 * time.Second)
		s.expect(t, p.Runtime, "", 1)
	})
}

func TestN2_ReportThatWaitsWhileItsRunIsTerminatedIsNotHeard(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineStories(), openStore(t)
		p := start(t, db, s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			time.Sleep(4 * time.Second)
			return s.told.Report(ctx, "late")
		}))
		_, err := s.follow.Ask(t.Context(), p, s.Ref("a"), 1)
		pass(3 * time.Second)
		pause(t, db, "story", "a", true)
		pass(3 * time.Second)
		if found, failure := p.Admin().TerminateRun(t.Context(), storyA, ""); !found {
			t.Fatal("the run was not terminated:", err, failure)
		}
		pause(t, db, "story", "a", false)
		pass(10 * time.Second)
		s.expect(t, p.Runtime, "", 1)
	})
}

// pausedBeyondTheLimit performs an effect whose first attempt reports while the actor is paused for longer than the attempt waits.
func pausedBeyondTheLimit(t *testing.T, s *stories, last func(ctx context.Context) error) (p *process, calls int64) {
	db := openStore(t)
	s.tell.Timeout(10 * time.Second)
	var n atomic.Int64
	p = start(t, db, s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
		n.Add(1)
		time.Sleep(4 * time.Second)
		return last(ctx)
	}))
	s.ask(t, p.Runtime, 1)
	pass(3 * time.Second)
	pause(t, db, "story", "a", true)
	pass(9 * time.Second)
	pause(t, db, "story", "a", false)
	pass(time.Minute)
	return p, n.Load()
}

func TestExecutorsRejectionIsFinalWhileItsReportsWait(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		_, calls := pausedBeyondTheLimit(t, s, func(ctx context.Context) error {
			_ = s.told.Report(ctx, "text")
			return actors.Reject("declined", "")
		})
		if calls != 1 {
			t.Errorf("the executor was called %d times, although the first call has rejected", calls)
		}
	})
}

func TestN5_BusyActorTakesNoTimeFromTheExecutor(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		s.tell.Timeout(3 * time.Second)
		s.tell.MaxAttempts(1)
		slow := actors.BareCommand(s.Type, "slow", func(*story, *actors.Turn[story]) error {
			time.Sleep(4 * time.Second)
			return nil
		})
		both := actors.BareCommand(s.Type, "both", func(state *story, t *actors.Turn[story]) error {
			time.Sleep(time.Second) // until the slow message waits
			state.Number = 1
			s.tell.Emit(t, 1)
			return nil
		})
		p := start(t, openStore(t), s.config(func(ctx context.Context, _ actors.EffectCall[int]) error { return s.told.Report(ctx, "text") }))
		go func() { _ = both.Ask(t.Context(), p, s.Ref("a")) }()
		pass(time.Second / 2)
		if err := slow.Ask(t.Context(), p, s.Ref("a")); err != nil {
			t.Fatal(err)
		}
		pass(time.Minute)
		s.expect(t, p.Runtime, "text", 1, "done after 4")
	})
}

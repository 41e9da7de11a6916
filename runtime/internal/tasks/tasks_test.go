package tasks_test

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// database has work that becomes due at a time.
type database struct {
	store.Store
	sends time.Time
	polls atomic.Int64
}

func (d *database) Changes(context.Context) (int64, error) { return -1, nil }

func (d *database) Due(context.Context, []string, []string) (store.Due, error) {
	d.polls.Add(1)
	return store.Due{Now: time.Now(), Sends: d.sends}, nil
}

func newScheduler(db store.Store, singleOwner bool) *tasks.Scheduler {
	return tasks.New(db, callers.NewList(), telemetry.New(slog.New(slog.DiscardHandler), nil, nil), tasks.Config{
		Poll: 100 * time.Millisecond, PollIdle: time.Second, SingleOwner: singleOwner,
	})
}

func TestWorkIsDoneWhenItIsDue(t *testing.T) {
	for name, singleOwner := range map[string]bool{"several processes": false, "single owner": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				due := time.Now().Add(time.Hour)
				s := newScheduler(&database{sends: due}, singleOwner)
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				go s.Run(ctx)
				if !s.Loop(tasks.Sends).Next(ctx) || !time.Now().Equal(due) {
					t.Errorf("the task was woken at %v, want %v", time.Now(), due)
				}
			})
		})
	}
}

// lateDatabase has a clock that can be set back.
type lateDatabase struct {
	database
	behind time.Duration
}

func (d *lateDatabase) Due(context.Context, []string, []string) (store.Due, error) {
	return store.Due{Now: time.Now().Add(-d.behind), Sends: d.sends}, nil
}

func (d *lateDatabase) ClockSetBack(context.Context, time.Time) error {
	d.sends = time.Now().Add(-d.behind)
	return nil
}

// A hint causes only one poll, so that poll must not end with the correction.
func TestPollThatFindsTheClockSetBackStartsWhatIsDue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &lateDatabase{}
		s := newScheduler(db, false)
		if _, err := s.Poll(t.Context()); err != nil {
			t.Fatal(err)
		}
		db.sends, db.behind = time.Now(), time.Hour
		if _, err := s.Poll(t.Context()); err != nil {
			t.Fatal(err)
		}
		select {
		case <-s.Woken(tasks.Sends):
		default:
			t.Error("the task was not woken")
		}
	})
}

func TestSingleOwnerPollsOnlyAfterActivity(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &database{}
		s := newScheduler(db, true)
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go s.Run(ctx)
		for range 2 {
			before := db.polls.Load()
			s.Wake(tasks.Messages, 0)
			time.Sleep(time.Minute)
			polled := db.polls.Load()
			if polled == before {
				t.Error("no poll after activity")
			}
			time.Sleep(time.Hour)
			if n := db.polls.Load() - polled; n != 0 {
				t.Errorf("%d polls in an idle hour", n)
			}
		}
	})
}

func TestFailedWorkIsTriedAgainLaterAndLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newScheduler(&database{}, false)
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go s.Run(ctx)
		s.Wake(tasks.Sweep, 0)
		loop := s.Loop(tasks.Sweep)
		last, pause := time.Now(), time.Duration(0)
		for range 4 {
			if !loop.Next(ctx) {
				t.Fatal("the loop ended")
			}
			if waited := time.Since(last); waited < pause {
				t.Errorf("tried again after %v, and before that after %v", waited, pause)
			} else {
				pause = waited
			}
			last = time.Now()
			loop.Done(ctx, true, errors.New("no"))
		}
		if pause < 500*time.Millisecond {
			t.Errorf("the last pause is %v", pause)
		}
	})
}

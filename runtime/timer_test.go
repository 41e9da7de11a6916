package runtime_test

import (
	"math"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// D18: if an actor yields after a long turn, a message that arrived during that turn runs promptly. It waits neither for the
// length of that turn again nor for a poll.
func TestD18_YieldAfterALongTurnDelaysNoMessage(t *testing.T) {
	inTime(t, func(t *testing.T) {
		const long = 10 * time.Second
		var second time.Time
		p := definePads(func(_ *actors.Turn[pad], _ *pad, line string) error {
			if line == "long" {
				time.Sleep(long)
			} else {
				second = time.Now()
			}
			return nil
		})
		cfg := config(p)
		cfg.Poll, cfg.PassMessages = time.Hour, 1
		rt := start(t, openStore(t), cfg)
		begun := time.Now()
		p.tell(t, rt.Runtime, "a", "long")
		pass(8 * time.Second)
		p.tell(t, rt.Runtime, "a", "short")
		pass(time.Minute)
		if wait := second.Sub(begun.Add(long)); second.IsZero() || wait > time.Second+slack(t) {
			t.Errorf("the next turn began %v after the long one", wait)
		}
		p.expect(t, rt.Runtime, "a", "long", "short")
	})
}

// If a long turn schedules a reminder for an absolute time, the length of the turn does not delay the reminder.
func TestG25_ReminderSetByALongTurnFiresOnTime(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var fired, due time.Time
		typ := actors.Define("sleeper", func() struct{} { return struct{}{} })
		ring := actors.Bare(typ, "ring")
		set := actors.Bare(typ, "set")
		ring.Handle(func(*struct{}, *actors.Turn[struct{}]) error { fired = time.Now(); return nil })
		set.Handle(func(_ *struct{}, turn *actors.Turn[struct{}]) error {
			due = time.Now().Add(15 * time.Second)
			ring.Schedule(turn, actors.At(turn.Now().Add(15*time.Second)))
			time.Sleep(10 * time.Second)
			return nil
		})
		cfg := config(typ)
		cfg.Poll = time.Hour
		rt := start(t, openStore(t), cfg)
		if _, err := set.Tell(t.Context(), rt, typ.Ref("a")); err != nil {
			t.Fatal(err)
		}
		pass(time.Minute)
		if late := fired.Sub(due); fired.IsZero() || late > time.Second+slack(t) {
			t.Errorf("fired at %v, %v late", fired, late)
		}
	})
}

// D18: if a timer fires early because the database's clock was set back, the runtime reads the due time again.
func TestD18_TimerThatFiresEarlyIsSetAgain(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var ran time.Time
		p := definePads(func(*actors.Turn[pad], *pad, string) error { ran = time.Now(); return nil })
		cfg := config(p)
		cfg.Poll = time.Hour
		db := openStore(t)
		rt := start(t, db, cfg)
		begun := time.Now()
		p.tell(t, rt.Runtime, "a", "x", actors.Available(actors.In(time.Minute)))
		pass(30 * time.Second)
		db.Offset(-5 * time.Second)
		pass(2 * time.Minute)
		if took := ran.Sub(begun); ran.IsZero() || took > 66*time.Second+slack(t) {
			t.Errorf("a message that is due after 65 s began after %v", took)
		}
	})
}

// A reminder for a time that the database cannot hold used to be stored as one that has passed.
func TestG25_DistantRemindersDoNotFire(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var fired atomic.Int64
		typ := actors.Define("sleeper", func() struct{} { return struct{}{} })
		ring := actors.Bare(typ, "ring")
		ring.Handle(func(*struct{}, *actors.Turn[struct{}]) error { fired.Add(1); return nil })
		set := actors.Message[int, actors.None](typ, "set")
		set.Handle(func(_ *struct{}, turn *actors.Turn[struct{}], year int) (actors.None, error) {
			ring.Schedule(turn, actors.At(time.Date(year, 12, 31, 0, 0, 0, 0, time.UTC)), actors.Key("at"), actors.Every(math.MaxInt64))
			ring.Schedule(turn, actors.In(math.MaxInt64), actors.Key("in"), actors.Every(math.MaxInt64))
			return actors.None{}, nil
		})
		rt := start(t, openStore(t), config(typ))
		if _, err := set.Ask(t.Context(), rt, typ.Ref("a"), 9999); err != nil {
			t.Fatal(err)
		}
		pass(time.Minute)
		if n := fired.Load(); n != 0 {
			t.Errorf("reminders that are due in centuries fired %d times within a minute", n)
		}
		_, err := set.Ask(t.Context(), rt, typ.Ref("a"), 300_000)
		if failed := as[*actors.MessageFailed](t, err); failed.Kind != "*actors.InvalidTime" || failed.Attempts != 1 {
			t.Errorf("a reminder for the year 300,000 fails the turn with %+v, want an *InvalidTime at the first attempt", failed)
		}
		pass(time.Minute)
		if n := fired.Load(); n != 0 {
			t.Errorf("a refused reminder fired %d times", n)
		}
	})
}

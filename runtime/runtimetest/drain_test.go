package runtimetest_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

func TestEffectsOfAStoppedQueueAreDueWhenTheStopEnds(t *testing.T) {
	onBothClocks(t, func(t *testing.T) {
		rt := runtimetest.Open(t, purchases)
		stop := func(queue string, d time.Duration) {
			t.Helper()
			now, err := rt.DB.Now(t.Context())
			if err := errors.Join(err, rt.Admin().StopQueue(t.Context(), queue, now.Add(d))); err != nil {
				t.Fatal(err)
			}
		}
		prices, charges := runtimetest.Staged(rt, fetchPrice), runtimetest.Staged(rt, charge)
		stop("charge_purchase", time.Hour) // a queue without limits
		if _, err := buy.Ask(t.Context(), rt, purchases.Ref("a"), []string{"north"}); err != nil {
			t.Fatal(err)
		}
		first := prices.One(t)
		stop("suppliers", 10*time.Minute)
		first.FailOnce(errors.New("no answer"))
		rt.Advance(t, time.Minute)
		prices.None(t)

		rt.AdvanceToNext(t)
		prices.One(t).Succeed(quote{"north", 1})
		rt.Advance(t, time.Minute)
		charges.None(t)

		if err := rt.Admin().StartQueue(t.Context(), "charge_purchase"); err != nil {
			t.Fatal(err)
		}
		charges.One(t).Succeed("receipt")
	})
}

// If the database was read before the effect's end was stored, its counts do not have the message that reports the end.
func TestDrainCountsAnEffectThatEndsWhileItReadsTheDatabase(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cfg, answer := config(), make(chan string)
		cfg.Effects = []actors.Executor{bill.By(func(context.Context, actors.EffectCall[tariff]) (string, error) { return <-answer, nil })}
		rt := runtimetest.OpenConfig(t, cfg)
		if _, err := meter.Ask(t.Context(), rt, hall, 1); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		running := rt.RunningDuring(func() {
			answer <- "receipt"
			synctest.Wait()
		})
		if running != 1 {
			t.Errorf("Drain counts %d running effects, want 1", running)
		}
		if running := rt.RunningDuring(func() {}); running != 0 {
			t.Errorf("afterwards Drain counts %d running effects", running)
		}
	})
}

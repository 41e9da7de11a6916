package runtimetest_test

import (
	"errors"
	"testing"
	"time"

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

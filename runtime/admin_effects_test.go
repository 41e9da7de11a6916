package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// brokenOrders are orders whose service refuses number 99, and otherwise fails until it is repaired. An effect has two
// attempts.
func brokenOrders(t *testing.T, repaired *atomic.Bool) (*orders, runtime.Config) {
	o := defineOrders()
	o.effect.MaxAttempts(2)
	ids := map[int64]string{}
	return o, o.config(func(_ context.Context, call actors.EffectCall[order]) (order, error) {
		if id := ids[call.In.Number]; id != "" && id != call.ID {
			t.Errorf("order %d has the ids %s and %s", call.In.Number, id, call.ID)
		}
		ids[call.In.Number] = call.ID
		switch {
		case call.In.Number == 99:
			return order{}, actors.Reject("no_funds", "")
		case !repaired.Load():
			return order{}, errors.New("the service is broken")
		}
		return call.In, nil
	})
}

// G23: an operator's retry performs an effect under the same id, and its actor is notified only of a success.
func TestG23_FailedEffectIsRetriedByAnOperator(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var repaired atomic.Bool
		o, cfg := brokenOrders(t, &repaired)
		cfg.EffectWorkers = 1
		var events record
		cfg.Events = func(_ context.Context, e runtime.Event) {
			if e.Effect != "" {
				events.add(fmt.Sprint(e.Name, " ", e.Attempt))
			}
		}
		rt := start(t, openStore(t), cfg)
		admin := rt.Admin()
		o.ask(t, rt.Runtime, "a", 1)
		o.ask(t, rt.Runtime, "b", 99)
		pass(time.Minute)
		list, err := admin.FailedEffects(t.Context(), runtime.EffectSelection{Details: true})
		if err != nil || len(list) != 1 {
			t.Fatalf("%d failed effects, %v; want the one that was not rejected", len(list), err)
		}
		e := list[0]
		if e.Name != "perform" || e.Type != "order" || e.ActorID != "a" || e.Attempts != 2 || e.ErrorKind != "*errors.errorString" ||
			e.ErrorText != "the service is broken" || string(e.Arguments) != `{"number":1}` {
			t.Errorf("the failed effect is %+v", e)
		}
		retry := func(want runtime.RetryOutcome) {
			t.Helper()
			r, err := admin.RetryEffect(t.Context(), e.ID)
			if err != nil || r.Outcome != want || want != runtime.RetryGone && (r.Effect != "perform" || r.Type != "order" || r.ActorID != "a") {
				t.Errorf("retry: %+v, %v; want %s", r, err, want)
			}
		}
		retry(runtime.Retried)
		settle()
		retry(runtime.WasRetried)
		pass(time.Minute)
		received := []string{"placed 1", "failed 1 after 2: failed "}
		o.expect(t, rt.Runtime, "a", received...)
		repaired.Store(true)
		retry(runtime.Retried)
		pass(time.Minute)
		o.expect(t, rt.Runtime, "a", append(received, "done 1: 1")...)
		retry(runtime.RetryGone)
		var attempts []string
		restarts := 0
		for _, line := range events.all() {
			switch line {
			case "effect.rejected 1": // of the other order
			case "effect.restarted 0": // the next attempt can end before this is reported
				restarts++
			default:
				attempts = append(attempts, line)
			}
		}
		want := []string{"effect.retried 1", "effect.failed 2", "effect.retried 3", "effect.failed 4", "effect.completed 5"}
		if !slices.Equal(attempts, want) || restarts != 2 {
			t.Errorf("%d restarts and the attempts %q, want 2 and %q", restarts, attempts, want)
		}
	})
}

// G23: a bulk retry takes effects of one name, asks the policy about each, and takes none twice.
func TestG23_FailedEffectsAreRetriedTogether(t *testing.T) {
	inTime(t, func(t *testing.T) {
		var repaired atomic.Bool
		o, cfg := brokenOrders(t, &repaired)
		cfg.EffectWorkers = 1
		var secret string
		cfg.Policy.Administer = func(_ context.Context, r actors.AdminRequest) error {
			if secret != "" && r.ResourceID == secret {
				return errors.New("not that one")
			}
			return nil
		}
		rt := start(t, openStore(t), cfg)
		admin := rt.Admin()
		for i := range 5 {
			o.ask(t, rt.Runtime, fmt.Sprint(i), int64(i))
			pass(10 * time.Second)
		}
		list, err := admin.FailedEffects(t.Context(), runtime.EffectSelection{Name: "perform", Limit: 2})
		if err != nil || len(list) != 2 || list[0].ActorID != "0" {
			t.Fatalf("the oldest two are %+v, %v", list, err)
		}
		secret = list[1].ID
		for _, name := range []string{"perform", "", "other"} {
			got, err := admin.RetryEffects(t.Context(), runtime.EffectSelection{Name: name, Limit: 3})
			if err != nil {
				t.Fatal(err)
			}
			var outcomes []string
			for _, r := range got {
				outcomes = append(outcomes, r.ActorID+" "+string(r.Outcome))
			}
			want := map[string][]string{
				"perform": {"0 retried", "1 denied", "2 retried"},
				"":        {"1 denied", "3 retried", "4 retried"},
			}[name]
			if !slices.Equal(outcomes, want) {
				t.Errorf("retry of %q: %q, want %q", name, outcomes, want)
			}
		}
		repaired.Store(true)
		pass(time.Minute)
		for i, last := range []string{"done 0: 0", "failed 1 after 2: failed ", "done 2: 2", "done 3: 3", "done 4: 4"} {
			s, err := o.Ref(fmt.Sprint(i)).Snapshot(t.Context(), rt)
			if err != nil || s.Lines[len(s.Lines)-1] != last {
				t.Errorf("order %d has the lines %q, %v; want %q as the last", i, s.Lines, err, last)
			}
		}
		for _, n := range []int{-1, runtime.MaxAdminList + 1} {
			_, err := admin.FailedEffects(t.Context(), runtime.EffectSelection{Limit: n})
			as[*runtime.OutOfRange](t, err)
			_, err = admin.RetryEffects(t.Context(), runtime.EffectSelection{Limit: n})
			as[*runtime.OutOfRange](t, err)
		}
		_, err = admin.RetryEffect(t.Context(), "first")
		as[*runtime.OutOfRange](t, err)
	})
}

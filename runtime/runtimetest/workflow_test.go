package runtimetest_test

import (
	"cmp"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

// purchase buys goods from the cheapest supplier. Expensive goods need an approval.
type purchase struct {
	Status   string `json:"status"`
	Decision string `json:"decision"`
}

type quote struct {
	Supplier string `json:"supplier"`
	Total    int    `json:"total"`
}

var (
	purchases  = actors.Define("purchase", func() purchase { return purchase{} })
	buy        = actors.Workflow[[]string, string](purchases, "buy")
	decide     = actors.Message[string, actors.None](purchases, "decide")
	fetchPrice = actors.Effect[string, quote](purchases, "fetch_price")
	charge     = actors.Effect[quote, string](purchases, "charge_purchase")
)

func init() {
	fetchPrice.UseQueue(actors.Queue("suppliers", actors.QueueConfig{Total: actors.Limit{Rate: 1, Per: time.Hour, Concurrency: 1}})) // which tests ignore
	buy.Handle((*purchase).buy)
	decide.Handle(func(p *purchase, _ *actors.Turn[purchase], decision string) (actors.None, error) {
		p.Decision = decision
		return actors.None{}, nil
	})
}

func (p *purchase) buy(run *actors.Run[purchase], suppliers []string) (string, error) {
	p.Status = "fetching prices"
	run.OnFailure(func(cause error) error {
		p.Status = "failed"
		return nil
	})
	quotes, err := actors.Parallel(run, 5, suppliers, func(run *actors.Run[purchase], supplier string) (quote, error) {
		return fetchPrice.Call(run, supplier)
	})
	if len(quotes) == 0 {
		return "", err
	}
	best := slices.MinFunc(quotes, func(a, b quote) int { return cmp.Compare(a.Total, b.Total) })
	if best.Total > 1000 {
		p.Status = "waiting for approval"
		decided, err := run.AwaitWithTimeout("approval", 72*time.Hour, func() bool { return p.Decision != "" })
		if err != nil {
			return "", err
		}
		if !decided || p.Decision != "approved" {
			return "", actors.Reject("not_approved", "The purchase was not approved.")
		}
	}
	p.Status = "paying"
	receipt, err := charge.Call(run, best)
	p.Status = "ordered"
	return receipt, err
}

func TestWorkflowIsTestedLikeAnyActor(t *testing.T) {
	for _, test := range []struct {
		decision string
		status   string
	}{{"approved", "ordered"}, {"declined", "failed"}, {"", "failed"}} {
		t.Run(cmp.Or(test.decision, "no decision"), func(t *testing.T) {
			rt, ref := runtimetest.Open(t, purchases), purchases.Ref("a")
			if _, err := buy.Ask(t.Context(), rt, ref, []string{"north", "south", "west"}); err != nil {
				t.Fatal(err)
			}
			for _, call := range runtimetest.Staged(rt, fetchPrice).All(t) {
				if call.In == "west" {
					call.Fail(errors.New("no answer"))
				} else {
					call.Succeed(quote{call.In, 2000 + len(call.In)})
				}
			}
			if got := runtimetest.Snapshot(t, rt, ref).Status; got != "waiting for approval" {
				t.Fatalf("with prices, the purchase is %q", got)
			}
			if test.decision == "" {
				if waited := rt.AdvanceToNext(t); waited.Round(time.Hour) != 72*time.Hour {
					t.Errorf("the purchase waited %v for its approval", waited)
				}
			} else if _, err := decide.Ask(t.Context(), rt, ref, test.decision); err != nil {
				t.Fatal(err)
			}
			if test.decision == "approved" {
				runtimetest.Staged(rt, charge).One(t).Succeed("r1")
			}
			receipt, err := buy.Result(t.Context(), rt, ref)
			if (receipt == "r1") != (test.decision == "approved") {
				t.Errorf("the run ended with %q, %v", receipt, err)
			}
			if got := runtimetest.Snapshot(t, rt, ref).Status; got != test.status {
				t.Errorf("the purchase is %q, want %q", got, test.status)
			}
			if left := rt.Reminders(t, ref); len(left) > 0 {
				t.Errorf("after the run, there is still %+v", left)
			}
		})
	}
}

func TestWorkflowThatDependsOnChanceFailsItsTest(t *testing.T) {
	typ := actors.Define("gamble", func() purchase { return purchase{} })
	play, next := actors.Workflow[actors.None, actors.None](typ, "play"), actors.Bare(typ, "next")
	next.Handle(func(*purchase, *actors.Turn[purchase]) error { return nil })
	play.Handle(func(p *purchase, run *actors.Run[purchase], _ actors.None) (actors.None, error) {
		p.Status = strings.Repeat("x", 1+rand.IntN(1<<16))
		return actors.None{}, run.Await("anything", func() bool { return false })
	})
	fails(t, "did something else when its code was executed again", func(t testing.TB) {
		rt := runtimetest.Open(t, typ)
		play.Ask(t.Context(), rt, typ.Ref("a"), actors.None{})
		next.Ask(t.Context(), rt, typ.Ref("a"))
		rt.Drain(t)
	})
}

// The run that still waits leaves no goroutine behind, which a bubble would report.
func TestWorkflowMayWaitWhenATestEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.Open(t, purchases)
		if _, err := buy.Ask(t.Context(), rt, purchases.Ref("a"), []string{"north"}); err != nil {
			t.Fatal(err)
		}
		runtimetest.Staged(rt, fetchPrice).One(t)
	})
}

// W9: messages do not delay a timeout. The run is replayed in every turn, as after a restart.
func TestW9_TimeoutIsFixedWhenTheWaitBegins(t *testing.T) {
	type doorbell struct{ Rings int }
	typ := actors.Define("doorbell", func() doorbell { return doorbell{} })
	ring, guard := actors.Bare(typ, "ring"), actors.Workflow[actors.None, time.Duration](typ, "guard")
	ring.Handle(func(d *doorbell, _ *actors.Turn[doorbell]) error {
		d.Rings++
		return nil
	})
	guard.Handle(func(d *doorbell, run *actors.Run[doorbell], _ actors.None) (time.Duration, error) {
		begun := run.Now()
		_, err := run.AwaitWithTimeout("burglar", 5*time.Minute, func() bool { return d.Rings > 100 })
		return run.Now().Sub(begun), err
	})
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.Open(t, typ)
		ref := typ.Ref("a")
		if _, err := guard.Ask(t.Context(), rt, ref, actors.None{}); err != nil {
			t.Fatal(err)
		}
		for range 7 {
			rt.Advance(t, time.Minute)
			if err := ring.Ask(t.Context(), rt, ref); err != nil {
				t.Fatal(err)
			}
		}
		waited, err := guard.Result(t.Context(), rt, ref)
		if err != nil || waited < 5*time.Minute || waited > 5*time.Minute+time.Second {
			t.Errorf("the run waited for %v, %v; want 5 minutes", waited, err)
		}
	})
}

func TestDrainWaitsForAllCallsOfARun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		offices := actors.Define("office", func() purchase { return purchase{} })
		decideAll := actors.Workflow[int, actors.None](offices, "decide_all")
		decideAll.Handle(func(office *purchase, run *actors.Run[purchase], n int) (actors.None, error) {
			_, err := actors.Parallel(run, n, make([]string, n), func(run *actors.Run[purchase], decision string) (actors.None, error) {
				return decide.Call(run, purchases.Ref("a"), decision)
			})
			office.Status = "done"
			return actors.None{}, err
		})
		rt := runtimetest.Open(t, offices, purchases)
		if _, err := decideAll.Ask(t.Context(), rt, offices.Ref("main"), 30); err != nil {
			t.Fatal(err)
		}
		rt.Drain(t)
		if office, err := offices.Ref("main").Snapshot(t.Context(), rt); err != nil || office.Status != "done" {
			t.Errorf("the office is %q, %v; want done", office.Status, err)
		}
	})
}

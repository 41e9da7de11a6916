package runtimetest_test

import (
	"errors"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

func TestStagedJobsOfAKeyFollowEachOtherWithoutAdvance(t *testing.T) {
	onBothClocks(t, func(t *testing.T) {
		remind := actors.Job[string]("remind")
		rt := runtimetest.Open(t, remind)
		jobs := runtimetest.StagedJobs(rt, remind)
		replace := func(in string, delay time.Duration) {
			t.Helper()
			if err := remind.Enqueue(t.Context(), rt, in, actors.Replace("7"), actors.Available(actors.In(delay))); err != nil {
				t.Fatal(err)
			}
		}
		expect := func(in string) *runtimetest.Call[string, actors.None] {
			t.Helper()
			call := jobs.One(t)
			if call.In != in || call.Attempt != 1 {
				t.Fatalf("attempt %d is for %q, want the first for %q", call.Attempt, call.In, in)
			}
			return call
		}
		replace("early", time.Minute)
		replace("moved", 5*time.Minute)
		rt.Advance(t, 2*time.Minute)
		jobs.None(t)
		rt.AdvanceToNext(t)

		replace("behind a running one", 0)
		rt.Advance(t, 10*time.Second)
		expect("moved").FailOnce(errors.New("busy"))
		expect("behind a running one").FailOnce(actors.RetryAfter(time.Minute, errors.New("busy")))
		replace("in place of a retry", 0)
		expect("in place of a retry").Succeed(actors.None{})
		rt.Advance(t, 2*time.Minute) // past the retry that was removed
		jobs.None(t)
	})
}

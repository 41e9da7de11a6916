package runtimetest_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

func TestStagedJobWaitsForItsDelayAndItsAnswer(t *testing.T) {
	onBothClocks(t, func(t *testing.T) {
		remind := actors.Job[string]("remind")
		rt := runtimetest.Open(t, remind)
		jobs := runtimetest.StagedJobs(rt, remind)
		if err := remind.Enqueue(t.Context(), rt, "ada", actors.Available(actors.In(time.Minute))); err != nil {
			t.Fatal(err)
		}
		jobs.None(t)
		rt.AdvanceToNext(t)
		jobs.One(t).FailOnce(errors.New("busy"))
		rt.AdvanceToNext(t)
		second := jobs.One(t)
		if second.In != "ada" || second.Attempt != 2 {
			t.Errorf("attempt %d is for %q, want the second for ada", second.Attempt, second.In)
		}
		second.Succeed(actors.None{})
		jobs.None(t)
	})
}

func TestAdvancePerformsJobsThatRepeat(t *testing.T) {
	onBothClocks(t, func(t *testing.T) {
		var runs atomic.Int64
		report := actors.Job[actors.None]("report")
		report.Repeat(actors.Cron("* * * * *", time.UTC), actors.None{})
		rt := runtimetest.OpenConfig(t, runtime.Config{Jobs: []actors.JobExecutor{report.By(func(context.Context, actors.JobCall[actors.None]) error {
			runs.Add(1)
			return nil
		})}})
		rt.AdvanceToNext(t)
		before := runs.Load()
		rt.Advance(t, 3*time.Minute)
		if n := runs.Load() - before; before == 0 || n < 3 {
			t.Errorf("%d jobs until the first minute and %d in three more, want one for each", before, n)
		}
	})
}

func TestStagedJobHasTheTimeOfItsOccurrence(t *testing.T) {
	report := actors.Job[actors.None]("report")
	report.Repeat(actors.Daily("03:00", time.UTC), actors.None{})
	rt := runtimetest.Open(t, report)
	rt.AdvanceToNext(t)
	if at := runtimetest.StagedJobs(rt, report).All(t)[0].Time; at.Format(time.TimeOnly) != "03:00:00" {
		t.Errorf("the job has the time %v, want 03:00", at)
	}
}

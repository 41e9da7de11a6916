package runtimetest

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/store"
)

// StagedJobs is Staged for a job. A job is staged if it is among the types of the runtime, and Config.Jobs has no executor for it:
//
//	rt := runtimetest.Open(t, Rooms, SendMail)
//	…
//	mail := runtimetest.StagedJobs(rt, SendMail).One(t).In
//
// A job that is delayed is among the calls after an Advance.
func StagedJobs[In any](rt *Runtime, job *actors.JobType[In]) *Effects[In, actors.None] {
	return &Effects[In, actors.None]{rt, job.Name()}
}

// awaitSchedules waits until Run has stored the schedules of jobs, so that Advance passes no occurrence before that.
func (rt *Runtime) awaitSchedules(t testing.TB) {
	t.Helper()
	if len(rt.repeating) == 0 {
		return
	}
	for begun := time.Now(); time.Since(begun) < drainTimeout; time.Sleep(time.Millisecond) {
		if rt.bubble {
			synctest.Wait()
		}
		stored, err := rt.DB.States(t.Context(), program.ScheduleType, rt.repeating)
		if err != nil {
			t.Fatalf("read the schedules of jobs: %v", err)
		}
		if len(stored) == len(rt.repeating) && !slices.ContainsFunc(stored, func(i store.Instance) bool { return !i.Scheduled }) {
			return
		}
	}
	t.Fatalf("the schedules of jobs were not stored within %v%s", drainTimeout, rt.fuse.diagnostics())
}

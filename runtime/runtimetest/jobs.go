package runtimetest

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
)

// StagedJobs is Staged for a job. A job is staged if it is among the types of the runtime, and Config.Jobs has no executor for it:
//
//	rt := runtimetest.Open(t, Rooms, SendMail)
//	…
//	mail := runtimetest.StagedJobs(rt, SendMail).One(t).In
//
// A job that is delayed is among the calls after an Advance. A call that waits for its answer is a running job: actors.Replace and Cancel leave
// it there, and the next job of its key follows the answer. Answer it before a long Advance, because that job takes a turn for each minute it waits.
func StagedJobs[In any](rt *Runtime, job *actors.JobType[In]) *Effects[In, actors.None] {
	return &Effects[In, actors.None]{rt, job.Name()}
}

// wakeKeys starts the jobs of actors.Replace that have waited for an attempt which has ended, and reports whether there were any. They would
// notice that only at their next check, and Drain lets no time pass.
func (rt *Runtime) wakeKeys(ctx context.Context) (woken bool, err error) {
	for _, typ := range rt.types {
		if !jobactor.IsType(typ) {
			continue
		}
		calls, err := rt.wakeCalls(ctx, typ)
		if err != nil {
			return false, fmt.Errorf("read the keys of %s: %w", typ, err)
		}
		for _, call := range calls {
			if _, err := rt.TellCall(ctx, call); err != nil {
				return false, fmt.Errorf("wake a key of %s: %w", typ, err)
			}
			woken = true
		}
	}
	return woken, nil
}

// wakeCalls returns a call for each key of a type whose next job is due and need not wait any more.
func (rt *Runtime) wakeCalls(ctx context.Context, typ string) (calls []actors.Call, err error) {
	now, err := rt.DB.Now(ctx)
	if err != nil {
		return nil, err
	}
	// Such a key checks again within a minute.
	soon, err := rt.DB.Reminders(ctx, store.ReminderPage{Type: typ, LateAt: now.Add(time.Minute), Limit: runtime.MaxCount})
	if err != nil || len(soon) == 0 {
		return nil, err
	}
	ids := make([]string, len(soon))
	for n, r := range soon {
		ids[n] = r.ID
	}
	keys, err := rt.DB.States(ctx, typ, ids)
	for _, key := range keys {
		var s untyped.JobState
		if err := json.Unmarshal(key.State, &s); err != nil {
			return nil, err
		}
		if !key.Paused && s.Next != nil && !s.Next.Due.After(now) && !slices.ContainsFunc(s.Effects, rt.work.isPerforming) {
			calls = append(calls, untyped.HurryJobCall(key.Key, s.Next.ID))
		}
	}
	return calls, err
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

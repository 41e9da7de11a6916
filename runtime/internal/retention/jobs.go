package retention

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// The process that finishes a job deletes its actor soon afterwards. A pass of retention deletes the others: those that keep an idempotency key, those
// of EnqueueMany, those that were given up, and those that a process has left behind.

const (
	// gatherJobs is how long finished jobs gather, so that one transaction deletes many.
	gatherJobs = time.Second
	// leftJobAge is the age from which a pass deletes a finished job. It keeps the pass from deleting one whose key was just used again.
	leftJobAge = time.Minute
	// maxFinishedJobs limits the finished jobs that a process remembers. Further ones are left to the next pass.
	maxFinishedJobs = 500_000
)

// finishedJobs are the instances of jobs that this process has finished and not yet deleted.
type finishedJobs struct {
	mu        sync.Mutex
	instances []string
}

func (f *finishedJobs) add(instance string) (first bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.instances) < maxFinishedJobs {
		f.instances = append(f.instances, instance)
	}
	return len(f.instances) == 1
}

func (f *finishedJobs) take() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	taken := f.instances
	f.instances = nil
	return taken
}

// EffectFinished notes that an effect has succeeded or was rejected. If it is a job, its actor is deleted soon.
func (r *Retention) EffectFinished(e *store.Effect) {
	if r.Program.IsJob(e.Type) && jobactor.EndsWithItsJob(e.ActorID) && r.finished.add(e.Instance) {
		r.Tasks.SetTimer(tasks.FinishedJobs, gatherJobs)
	}
}

// DeleteFinishedJobs deletes the actors of the jobs that this process finishes, until ctx ends.
func (r *Retention) DeleteFinishedJobs(ctx context.Context) error {
	loop := r.Tasks.Loop(tasks.FinishedJobs)
	for loop.Next(ctx) {
		loop.Done(ctx, false, r.deleteJobs(ctx, r.finished.take()))
	}
	return nil
}

// deleteJobs deletes the instances of finished jobs. If it fails, the rest is left to the next pass.
func (r *Retention) deleteJobs(ctx context.Context, instances []string) error {
	pace := NewPace(maxExpired, maxExpired)
	for len(instances) > 0 {
		began, n := time.Now(), min(pace.Batch, len(instances))
		_, err := r.Store.Expire(ctx, instances[:n], 0)
		if err == nil {
			instances = instances[n:]
			r.Tasks.Wake(tasks.Sweep, 0)
		}
		if err := pace.Done(ctx, time.Since(began), err); err != nil {
			return fmt.Errorf("delete finished jobs: %w", err)
		}
	}
	return nil
}

// withoutUnfinishedJobs returns those actors of a page of jobs that may be deleted. It leaves out the jobs that were given up, until their effects are
// deleted, and those whose idempotency key is younger than keyAge. A negative keyAge keeps all keys.
func (r *Retention) withoutUnfinishedJobs(ctx context.Context, page []store.Instance, now time.Time, keyAge time.Duration) ([]store.Instance, error) {
	var quiet []string
	for i := range page {
		keepsKey := jobactor.HasIdempotencyKey(page[i].Key.ID) && (keyAge < 0 || now.Sub(page[i].UsedAt) < keyAge)
		if page[i].Quiet() && !keepsKey {
			quiet = append(quiet, page[i].Key.ID)
		}
	}
	if len(quiet) == 0 {
		return nil, nil
	}
	jobs, err := r.Store.States(ctx, page[0].Type, quiet)
	if err != nil {
		return nil, err
	}
	var effects []string
	instanceOf := map[string]string{}
	for i := range jobs {
		var state untyped.JobState
		if jobs[i].State != nil {
			if err := json.Unmarshal(jobs[i].State, &state); err != nil {
				return nil, fmt.Errorf("read the state of a job: %w", err)
			}
		}
		for _, id := range state.EffectIDs() {
			effects, instanceOf[id] = append(effects, id), jobs[i].ID
		}
	}
	if len(effects) == 0 {
		return jobs, nil
	}
	left, err := r.Store.Effects(ctx, effects)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(jobs, func(job store.Instance) bool {
		return slices.ContainsFunc(left, func(e store.EffectProgress) bool { return instanceOf[e.ID] == job.ID })
	}), nil
}

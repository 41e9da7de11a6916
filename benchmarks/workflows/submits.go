package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

const submitEvery = 10 * time.Millisecond

// measureSubmits prints how long a call of an actor takes while the workers complete a backlog of single jobs. It is the call that web.Action
// makes for a submit.
func measureSubmits(ctx context.Context, server string, rounds int) error {
	var p50, p99 []float64
	for range rounds {
		address, remove, err := emptyDatabase(ctx, "postgres", server, "submits")
		if err != nil {
			return err
		}
		took, err := submitBesideBacklog(ctx, address)
		remove()
		if err != nil {
			return fmt.Errorf("submits: %w", err)
		}
		slices.Sort(took)
		p50 = append(p50, took[len(took)/2].Seconds())
		p99 = append(p99, took[len(took)*99/100].Seconds())
	}
	fmt.Printf("a submit beside %d due jobs: p50 %.3f s, p99 %.3f s\n", backlogJobs, median(p50), median(p99))
	return nil
}

func submitBesideBacklog(ctx context.Context, address string) ([]time.Duration, error) {
	db, err := postgres.Open(ctx, address)
	if err != nil {
		return nil, err
	}
	defer func() { _ = db.Close() }()
	completed := make(chan struct{}, backlogJobs)
	cfg := jobConfig()
	cfg.Types, cfg.Policy, cfg.AskTimeout = []actors.AnyType{tallies}, actors.InsecureAllowAll(), time.Minute
	cfg.Events = func(_ context.Context, e runtime.Event) {
		if e.Name == "effect.completed" {
			completed <- struct{}{}
		}
	}
	rt, err := runtime.Open(ctx, db, cfg)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rt.Close() }()
	if err := enqueueSingly(ctx, rt); err != nil {
		return nil, err
	}
	running, stop := context.WithCancel(ctx)
	defer stop()
	ended := make(chan error, 1)
	go func() {
		ended <- rt.Run(running)
		stop()
	}()
	took, err := submitUntilCompleted(running, rt, completed)
	stop()
	return took, errors.Join(err, <-ended)
}

// submitUntilCompleted starts calls at a fixed rate, so that a slow one does not keep others from being measured.
func submitUntilCompleted(ctx context.Context, rt *runtime.Runtime, completed <-chan struct{}) (took []time.Duration, failed error) {
	var mu sync.Mutex
	var calls sync.WaitGroup
	tick := time.Tick(submitEvery)
	for n := 0; len(completed) < backlogJobs && ctx.Err() == nil; n++ {
		began := <-tick
		calls.Go(func() {
			_, err := add.Ask(ctx, rt, tallies.Ref(fmt.Sprint(n%backlogActors)), 1)
			mu.Lock()
			defer mu.Unlock()
			took, failed = append(took, time.Since(began)), cmp.Or(failed, err)
		})
	}
	calls.Wait()
	return took, cmp.Or(failed, ctx.Err())
}

package main

import (
	"context"
	"errors"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// trip is an actor with a workflow of three steps.
type trip struct {
	Legs int `json:"legs"`
}

var (
	trips  = actors.Define("trip", func() trip { return trip{} })
	travel = actors.Workflow[int, int](trips, "travel")
	leg    = actors.Effect[int, int](trips, "leg")
)

func init() {
	travel.Handle(func(t *trip, run *actors.Run[trip], legs int) (int, error) {
		for n := range legs {
			if _, err := leg.Call(run, n); err != nil {
				return 0, err
			}
			t.Legs++
		}
		return t.Legs, nil
	})
}

func lockstepOnSQLite(ctx context.Context, path string) (*engine, error) {
	db, err := sqlite.Open(ctx, path)
	if err != nil {
		return nil, err
	}
	return lockstep(ctx, db)
}

func lockstepOnPostgres(ctx context.Context, address string) (*engine, error) {
	db, err := postgres.Open(ctx, address)
	if err != nil {
		return nil, err
	}
	return lockstep(ctx, db)
}

func lockstep(ctx context.Context, db store.Store) (*engine, error) {
	rt, err := runtime.Open(ctx, db, runtime.Config{
		Types: []actors.AnyType{trips}, Policy: actors.InsecureAllowAll(), EffectWorkers: 64, AskTimeout: time.Minute,
		Effects: []actors.Executor{leg.By(func(_ context.Context, call actors.EffectCall[int]) (int, error) { return call.In, nil })},
	})
	if err != nil {
		return nil, err
	}
	running, stop := context.WithCancel(ctx)
	stopped := make(chan error, 1)
	go func() { stopped <- rt.Run(running) }()
	return &engine{
		run: func(ctx context.Context, id string) error {
			if _, err := travel.Ask(ctx, rt, trips.Ref(id), 3); err != nil {
				return err
			}
			legs, err := travel.Result(ctx, rt, trips.Ref(id))
			if err == nil && legs != 3 {
				err = errors.New("a step is missing")
			}
			return err
		},
		close: func() {
			stop()
			<-stopped
			rt.Close()
			db.Close()
		},
	}, nil
}

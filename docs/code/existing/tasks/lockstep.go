package main

import (
	"context"
	"errors"
	"net/http"
	"os"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/web"
)

func openLockstep(ctx context.Context, db store.Store) (*runtime.Runtime, *web.Live, error) {
	rt, err := runtime.Open(ctx, db, runtime.Config{
		Policy:          policy,
		InstallTriggers: true,
	})
	if err != nil {
		return nil, nil, err
	}
	live, err := web.New(rt, web.Config{
		Keys: [][]byte{[]byte(os.Getenv("SECRET_KEY"))},
		Identify: func(r *http.Request) web.Identity {
			return web.Identity{Principal: userOf(r.Context())}
		},
	})
	return rt, live, err
}

// serve runs until ctx ends or a part fails.
// It stops the server first, and then the open pages and the runtime together.
func serve(ctx context.Context, server *http.Server, rt *runtime.Runtime, live *web.Live) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	background, stopBackground := context.WithCancel(context.Background())
	waitForRuntime := start(func() error { return rt.Run(background) }, stop)
	waitForPages := start(func() error { return live.Run(background) }, stop)
	waitForServer := start(server.ListenAndServe, stop)
	<-ctx.Done()

	limit, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	shutdownErr := server.Shutdown(limit)
	serveErr := waitForServer()
	if errors.Is(serveErr, http.ErrServerClosed) {
		serveErr = nil
	}
	stopBackground()
	return errors.Join(serveErr, shutdownErr, waitForPages(), waitForRuntime())
}

// start calls run in a goroutine, and ended after it.
// The returned function waits for the error of run.
func start(run func() error, ended func()) func() error {
	result := make(chan error, 1)
	go func() {
		result <- run()
		ended()
	}()
	return func() error { return <-result }
}

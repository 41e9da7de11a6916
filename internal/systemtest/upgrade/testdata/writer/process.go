// Package writer makes a program of package app, which stores every kind of work. It is compiled only with the code of a release, in one
// package with the files of app, so it can use what that release has not documented.
package writer

import (
	"bufio"
	"context"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
)

// What a file for a later release adds.
var (
	configureMore = func(*runtime.Config) {}
	storeMore     = func(*writer) {}

	configureJobs      = func(*runtime.Config) {}
	storeJobs          = func(*writer) {}
	storeUnstartedJobs = func(*writer) {}

	configureKeys      = func(*runtime.Config) {}
	storeKeys          = func(*writer) {}
	storeUnhandledKeys = func(*writer) {}

	configureExactKeys = func(*runtime.Config) {}
)

// running is the runtime of the program.
var running *runtime.Runtime

// Main is the program. Its arguments are a mode, a dialect and a DSN. It prints "open" once the database is open, and ends when its
// input does.
//
// In the mode "work" it completes the work that it finds. In the mode "store" it stores work and prints "stored". After a line of
// input it stores the rest, and prints "hanging" in the middle of turns and effects.
func Main() {
	ctx := context.Background()
	db, err := OpenDatabase(ctx, os.Args[2], os.Args[3])
	check(err)
	cfg := Config()
	cfg.Logger = slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))
	configureMore(&cfg)
	configureJobs(&cfg)
	configureKeys(&cfg)
	configureExactKeys(&cfg)
	input := bufio.NewScanner(os.Stdin)
	if os.Args[1] == "work" {
		NextVersion()
		start(ctx, db, cfg)
	} else {
		w := newWriter(ctx, db, cfg)
		w.storeWork()
		storeJobs(w)
		storeKeys(w)
		fmt.Println("stored")
		input.Scan()
		w.hang()
		storeUnstartedJobs(w)
		storeUnhandledKeys(w)
		fmt.Println("hanging")
	}
	for input.Scan() {
	}
}

func start(ctx context.Context, db store.Store, cfg runtime.Config) *runtime.Runtime {
	rt, err := runtime.Open(ctx, db, cfg)
	check(err)
	running = rt
	go func() { check(rt.Run(ctx)) }()
	for !rt.Ready() {
		time.Sleep(time.Millisecond)
	}
	fmt.Println("open")
	return rt
}

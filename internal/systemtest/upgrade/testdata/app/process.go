package app

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"time"

	"go.opentelemetry.io/otel/trace/noop"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// Century is a time that does not pass while these tests exist.
const Century = 100 * 365 * 24 * time.Hour

// attempts is how often a message or an effect is tried.
const attempts = 2

// Database is a store that its user closes.
type Database interface {
	store.Store
	io.Closer
}

// OpenDatabase opens the store of a dialect.
func OpenDatabase(ctx context.Context, dialect, dsn string) (Database, error) {
	switch dialect {
	case "postgres":
		return postgres.Open(ctx, dsn)
	case "mysql":
		return mysql.Open(ctx, dsn)
	}
	return sqlite.Open(ctx, dsn)
}

// Config returns the configuration of the application. It keeps finished messages, however old a stored database gets.
func Config() runtime.Config {
	return runtime.Config{
		Types:            []actors.AnyType{Logs, Profiles},
		Effects:          []actors.Executor{Work.By(work)},
		Policy:           actors.Policy{Message: allow, Query: allow, Destroy: allow, Administer: allowOperator},
		Logger:           slog.New(slog.DiscardHandler),
		Tracer:           noop.NewTracerProvider(), // passes traces on, and starts none
		Attempts:         attempts,
		AskTimeout:       time.Minute,
		Poll:             20 * time.Millisecond,
		PollIdle:         100 * time.Millisecond,
		MessageRetention: runtime.Forever,
		RetentionEvery:   -1,
	}
}

func allow(context.Context, actors.Request) error              { return nil }
func allowOperator(context.Context, actors.AdminRequest) error { return nil }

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

// check ends the program if there is an error.
func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

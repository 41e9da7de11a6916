package app

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
	"time"

	"go.opentelemetry.io/otel/trace"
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

// Values that tests expect to find again.
var (
	// Future is when work is due that must go on waiting.
	Future = time.Date(2200, 1, 2, 3, 4, 5, 678901000, time.UTC)
	// Trace is that of the callers whose work is traced.
	Trace = trace.TraceID{0: 0xab, 15: 0xcd}
	// OddText breaks a database that converts documents.
	OddText = "<b>&'\"\\ \n\t\u2028 é e\u0301 日本語 🙂 %s ? $1 -- ;"
	// OddIDs are different actor ids and keys, also those that some collations call equal.
	OddIDs = []string{"a", "A", "a ", "á", "a\u0301", "🙂", "🙃", `'"\%_/;--`, "NULL", strings.Repeat("ü", 95) + "x"}
	// Revocations are stored in this order.
	Revocations = []actors.Revocation{
		{Principal: "zoë"},
		{Session: "session"},
		{Principal: "bob", Actor: actors.Address{Type: "log", ID: "🙂"}},
	}
)

// MailboxLimit is that of the process that stores the work.
const MailboxLimit = 4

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

package runtime_test

import (
	"errors"
	"log"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// A worker runs until SIGTERM or Ctrl+C, and lets its work finish. A program with pages passes the context to web.Live.Serve.
func ExampleShutdownContext() {
	ctx := runtime.ShutdownContext()
	db, err := sqlite.Open(ctx, "app.db")
	if err != nil {
		log.Fatal(err)
	}
	rt, err := runtime.Open(ctx, db, runtime.Config{Types: []actors.AnyType{Jars}})
	if err != nil {
		log.Fatal(err)
	}
	runErr := rt.Run(ctx)
	if err := errors.Join(runErr, rt.Close(), db.Close()); err != nil {
		log.Fatal(err)
	}
}

package actors_test

import (
	"context"
	"fmt"
	"log"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// A job runs in the background, and is retried until it succeeds. It needs no actor type and no policy.
func ExampleJob() {
	type Welcome struct {
		To string `json:"to"`
	}
	sendWelcome := actors.Job[Welcome]("send_welcome")

	sent := make(chan string, 1)
	send := func(_ context.Context, job actors.JobCall[Welcome]) error {
		sent <- job.In.To
		return nil
	}

	ctx := context.Background()
	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	rt, err := runtime.Open(ctx, db, runtime.Config{Jobs: []actors.JobExecutor{sendWelcome.By(send)}})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()

	if err := sendWelcome.Enqueue(ctx, rt, Welcome{To: "ada@example.com"}); err != nil {
		log.Fatal(err)
	}

	running, stop := context.WithCancel(ctx)
	go func() {
		fmt.Println("sent to", <-sent)
		stop()
	}()
	if err := rt.Run(running); err != nil {
		log.Fatal(err)
	}
	// Output: sent to ada@example.com
}

package actors_test

import (
	"context"
	"fmt"
	"log"
	"time"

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

// Each booking has one reminder. It moves with the booking, and is cancelled with it.
func ExampleReplace() {
	sendReminder := actors.Job[string]("send_reminder")

	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	send := func(_ context.Context, job actors.JobCall[string]) error {
		fmt.Println(job.In)
		stop()
		return nil
	}

	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	rt, err := runtime.Open(ctx, db, runtime.Config{Jobs: []actors.JobExecutor{sendReminder.By(send)}})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()

	remind := func(key, text string, at time.Time) {
		if err := sendReminder.Enqueue(ctx, rt, text, actors.Replace(key), actors.Available(actors.At(at))); err != nil {
			log.Fatal(err)
		}
	}
	nextWeek := time.Now().AddDate(0, 0, 7)
	remind("booking:7", "Ada, your table is ready at 19:00.", nextWeek)
	remind("booking:8", "Bob, your table is ready at 18:00.", nextWeek)

	// Ada moves her booking to today, and Bob cancels his.
	remind("booking:7", "Ada, your table is ready at 20:30.", time.Now())
	if err := sendReminder.Cancel(ctx, rt, "booking:8"); err != nil {
		log.Fatal(err)
	}

	if err := rt.Run(ctx); err != nil {
		log.Fatal(err)
	}
	// Output: Ada, your table is ready at 20:30.
}

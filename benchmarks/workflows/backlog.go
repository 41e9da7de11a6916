package main

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

const (
	backlogJobs    = 20_000
	backlogActors  = 1000 // that get the messages
	backlogWorkers = 2000 // for jobs
	backlogCallers = 64   // that insert single jobs
)

// backlogTimes are how long an engine took to store all jobs, and then to complete them.
type backlogTimes struct{ insert, complete time.Duration }

// backlogRow is a way to store and complete a backlog, with its rates in each round.
type backlogRow struct {
	name                   string
	run                    func(ctx context.Context, address string) (backlogTimes, error)
	insert, complete, both []float64
}

// measureBacklog prints the median rates of Lockstep and River for jobs that are all stored before the workers start, and the delay of
// submits beside them. If only is not "", it measures just the row with that name.
func measureBacklog(ctx context.Context, server string, rounds int, only string) error {
	if only == "submits" {
		return measureSubmits(ctx, server, rounds)
	}
	engines := []backlogRow{
		{name: "messages", run: messageBacklog},
		{name: "jobs", run: func(ctx context.Context, address string) (backlogTimes, error) {
			return jobBacklog(ctx, address, enqueueMany)
		}},
		{name: "river", run: func(ctx context.Context, address string) (backlogTimes, error) {
			return riverBacklog(ctx, address, insertMany)
		}},
		{name: "jobs_singly", run: func(ctx context.Context, address string) (backlogTimes, error) {
			return jobBacklog(ctx, address, enqueueSingly)
		}},
		{name: "river_singly", run: func(ctx context.Context, address string) (backlogTimes, error) {
			return riverBacklog(ctx, address, insertSingly)
		}},
	}
	engines = slices.DeleteFunc(engines, func(e backlogRow) bool { return only != "" && e.name != only })
	if len(engines) == 0 {
		return fmt.Errorf("there is no row %q", only)
	}
	for round := range rounds {
		for i := range engines {
			e := &engines[(round+i)%len(engines)]
			address, remove, err := emptyDatabase(ctx, "postgres", server, e.name)
			if err != nil {
				return err
			}
			took, err := e.run(ctx, address)
			remove()
			if err != nil {
				return fmt.Errorf("%s: %w", e.name, err)
			}
			e.insert = append(e.insert, backlogJobs/took.insert.Seconds())
			e.complete = append(e.complete, backlogJobs/took.complete.Seconds())
			e.both = append(e.both, backlogJobs/(took.insert+took.complete).Seconds())
		}
	}
	fmt.Printf("%-12s %10s %10s %10s\n", "jobs/s", "insert", "complete", "both")
	for _, e := range engines {
		fmt.Printf("%-12s %10.0f %10.0f %10.0f\n", e.name, median(e.insert), median(e.complete), median(e.both))
	}
	if only != "" {
		return nil
	}
	return measureSubmits(ctx, server, rounds)
}

type tally struct{ N int }

var (
	tallies = actors.Define("tally", func() tally { return tally{} })
	add     = actors.Message[int, int](tallies, "add")
)

func init() {
	add.Handle(func(t *tally, _ *actors.Turn[tally], n int) (int, error) {
		t.N += n
		return t.N, nil
	})
}

// messageBacklog stores the work as messages to actors.
func messageBacklog(ctx context.Context, address string) (backlogTimes, error) {
	messages := make([]actors.Delivery[tally, int], backlogJobs)
	for i := range messages {
		messages[i] = actors.Delivery[tally, int]{To: tallies.Ref(fmt.Sprint(i % backlogActors)), In: 1}
	}
	cfg := runtime.Config{Types: []actors.AnyType{tallies}, Policy: actors.InsecureAllowAll()}
	return lockstepBacklog(ctx, address, cfg, "turn.completed", func(ctx context.Context, rt *runtime.Runtime) error {
		told, err := add.TellMany(ctx, rt, messages)
		for _, t := range told {
			err = cmp.Or(err, t.Err)
		}
		return err
	})
}

// lockstepBacklog times insert, and then the workers until they have reported an event of that name for each job.
func lockstepBacklog(ctx context.Context, address string, cfg runtime.Config, event runtime.EventName,
	insert func(context.Context, *runtime.Runtime) error) (took backlogTimes, err error) {
	db, err := postgres.Open(ctx, address)
	if err != nil {
		return took, err
	}
	defer db.Close()
	completed := make(chan struct{}, backlogJobs)
	cfg.Workers, cfg.AskTimeout = backlogActors, time.Minute
	cfg.Events = func(_ context.Context, e runtime.Event) {
		if e.Name == event {
			completed <- struct{}{}
		}
	}
	rt, err := runtime.Open(ctx, db, cfg)
	if err != nil {
		return took, err
	}
	defer rt.Close()
	began := time.Now()
	if err := insert(ctx, rt); err != nil {
		return took, err
	}
	took.insert = time.Since(began)
	took.complete, err = timeRun(ctx, rt, completed)
	return took, err
}

// timeRun starts the workers, and returns how long they take until the whole backlog is completed.
func timeRun(ctx context.Context, rt *runtime.Runtime, completed <-chan struct{}) (time.Duration, error) {
	running, stop := context.WithCancel(ctx)
	defer stop()
	began, ended := time.Now(), make(chan error, 1)
	go func() { ended <- rt.Run(running) }()
	for range backlogJobs {
		select {
		case <-completed:
		case err := <-ended:
			return 0, cmp.Or(err, ctx.Err())
		}
	}
	took := time.Since(began)
	stop()
	return took, <-ended
}

var linkJob = actors.Job[link]("link")

func enqueueMany(ctx context.Context, rt *runtime.Runtime) error {
	for part := range slices.Chunk(make([]link, backlogJobs), actors.MaxJobs) {
		if err := linkJob.EnqueueMany(ctx, rt, part); err != nil {
			return err
		}
	}
	return nil
}

func enqueueSingly(ctx context.Context, rt *runtime.Runtime) error {
	return callForEachJob(ctx, func() error { return linkJob.Enqueue(ctx, rt, link{}) })
}

func callForEachJob(ctx context.Context, insert func() error) error {
	return runMany(ctx, &engine{run: func(context.Context, string) error { return insert() }}, "", backlogJobs, backlogCallers)
}

// jobBacklog stores the work as jobs of actors.Job. A job is completed when its end is committed.
func jobBacklog(ctx context.Context, address string, enqueue func(context.Context, *runtime.Runtime) error) (backlogTimes, error) {
	return lockstepBacklog(ctx, address, jobConfig(), "effect.completed", enqueue)
}

func jobConfig() runtime.Config {
	return runtime.Config{
		Jobs:          []actors.JobExecutor{linkJob.By(func(context.Context, actors.JobCall[link]) error { return nil })},
		EffectWorkers: backlogWorkers,
	}
}

func insertMany(ctx context.Context, client *river.Client[pgx.Tx]) error {
	jobs := make([]river.InsertManyParams, backlogJobs)
	for i := range jobs {
		jobs[i].Args = link{}
	}
	_, err := client.InsertManyFast(ctx, jobs)
	return err
}

func insertSingly(ctx context.Context, client *river.Client[pgx.Tx]) error {
	return callForEachJob(ctx, func() error {
		_, err := client.Insert(ctx, link{}, nil)
		return err
	})
}

func riverBacklog(ctx context.Context, address string, insert func(context.Context, *river.Client[pgx.Tx]) error) (took backlogTimes, err error) {
	pool, err := riverPool(ctx, address)
	if err != nil {
		return took, err
	}
	defer pool.Close()
	workers := river.NewWorkers()
	river.AddWorker(workers, river.WorkFunc(func(context.Context, *river.Job[link]) error { return nil }))
	client, err := river.NewClient(riverpgxv5.New(pool), &river.Config{
		Queues: map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: backlogWorkers}}, Workers: workers, Logger: slog.New(slog.DiscardHandler),
		FetchCooldown: 2 * time.Millisecond, FetchPollInterval: 20 * time.Millisecond,
	})
	if err != nil {
		return took, err
	}
	completed, unsubscribe := client.SubscribeConfig(&river.SubscribeConfig{ChanSize: backlogJobs, Kinds: []river.EventKind{river.EventKindJobCompleted}})
	defer unsubscribe()
	began := time.Now()
	if err := insert(ctx, client); err != nil {
		return took, err
	}
	took.insert = time.Since(began)
	if err := client.Start(ctx); err != nil {
		return took, err
	}
	for range backlogJobs {
		<-completed
	}
	took.complete = time.Since(began) - took.insert
	return took, client.Stop(ctx)
}

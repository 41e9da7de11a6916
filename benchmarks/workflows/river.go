package main

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"
)

// link is a job that inserts the next one of its chain.
type link struct {
	Chain string `json:"chain"`
	Left  int    `json:"left"`
}

func (link) Kind() string { return "link" }

type linkWorker struct {
	river.WorkerDefaults[link]
	pool  *pgxpool.Pool
	ended *sync.Map // of channels, by chain
}

// Work ends the job and inserts the next one in one transaction.
func (w *linkWorker) Work(ctx context.Context, job *river.Job[link]) error {
	tx, err := w.pool.Begin(ctx)
	if err != nil {
		return err
	}
	defer tx.Rollback(ctx)
	if job.Args.Left > 1 {
		next := link{job.Args.Chain, job.Args.Left - 1}
		if _, err := river.ClientFromContext[pgx.Tx](ctx).InsertTx(ctx, tx, next, nil); err != nil {
			return err
		}
	}
	if _, err := river.JobCompleteTx[*riverpgxv5.Driver](ctx, tx, job); err != nil {
		return err
	}
	if err := tx.Commit(ctx); err != nil || job.Args.Left > 1 {
		return err
	}
	if ended, ok := w.ended.Load(job.Args.Chain); ok {
		close(ended.(chan struct{}))
	}
	return nil
}

// riverPool connects to an empty database and creates River's tables.
func riverPool(ctx context.Context, address string) (*pgxpool.Pool, error) {
	cfg, err := pgxpool.ParseConfig(address)
	if err != nil {
		return nil, err
	}
	cfg.MaxConns = 32
	pool, err := pgxpool.NewWithConfig(ctx, cfg)
	if err != nil {
		return nil, err
	}
	migrator, err := rivermigrate.New(riverpgxv5.New(pool), nil)
	if err != nil {
		return nil, err
	}
	_, err = migrator.Migrate(ctx, rivermigrate.DirectionUp, nil)
	return pool, err
}

func riverOnPostgres(ctx context.Context, address string) (*engine, error) {
	pool, err := riverPool(ctx, address)
	if err != nil {
		return nil, err
	}
	worker := &linkWorker{pool: pool, ended: &sync.Map{}}
	workers := river.NewWorkers()
	river.AddWorker(workers, worker)
	client, err := river.NewClient(riverpgxv5.New(pool), &river.Config{
		Queues: map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: 64}}, Workers: workers, Logger: slog.New(slog.DiscardHandler),
		FetchCooldown: time.Millisecond, FetchPollInterval: 100 * time.Millisecond,
	})
	if err != nil {
		return nil, err
	}
	if err := client.Start(ctx); err != nil {
		return nil, err
	}
	return &engine{
		run: func(ctx context.Context, id string) error {
			ended := make(chan struct{})
			worker.ended.Store(id, ended)
			if _, err := client.Insert(ctx, link{id, 3}, nil); err != nil {
				return err
			}
			<-ended
			worker.ended.Delete(id)
			return nil
		},
		close: func() {
			client.Stop(context.WithoutCancel(ctx))
			pool.Close()
		},
	}, nil
}

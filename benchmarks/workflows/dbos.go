package main

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"time"

	"github.com/dbos-inc/dbos-transact-golang/dbos"
	_ "github.com/dbos-inc/dbos-transact-golang/dbos/driver/sqlite"
)

func dbosWorkflow(ctx dbos.Context, steps int) (int, error) {
	done := 0
	for n := range steps {
		if _, err := dbos.RunAsStep(ctx, func(context.Context) (int, error) { return n, nil }); err != nil {
			return 0, err
		}
		done++
	}
	return done, nil
}

// dbosOnSQLite makes commits durable. The settings that DBOS chooses by itself lose the last ones in a power cut.
func dbosOnSQLite(ctx context.Context, path string) (*engine, error) {
	db, err := sql.Open("sqlite", "file:"+path+"?_txlock=immediate&_pragma=foreign_keys(1)&_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)&_pragma=busy_timeout(10000)")
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(8) // as DBOS does
	return dbosEngine(ctx, dbos.Config{SQLiteSystemDB: db})
}

func dbosOnPostgres(ctx context.Context, address string) (*engine, error) {
	return dbosEngine(ctx, dbos.Config{DatabaseURL: address})
}

func dbosEngine(ctx context.Context, cfg dbos.Config) (*engine, error) {
	cfg.AppName, cfg.Logger = "bench", slog.New(slog.DiscardHandler)
	c, err := dbos.NewContext(ctx, cfg)
	if err != nil {
		return nil, err
	}
	dbos.RegisterWorkflow(c, dbosWorkflow)
	if err := dbos.Launch(c); err != nil {
		return nil, err
	}
	return &engine{
		run: func(_ context.Context, id string) error {
			handle, err := dbos.RunWorkflow(c, dbosWorkflow, 3, dbos.WithWorkflowID(id))
			if err != nil {
				return err
			}
			steps, err := handle.GetResult()
			if err == nil && steps != 3 {
				err = errors.New("a step is missing")
			}
			return err
		},
		close: func() { dbos.Shutdown(c, 5*time.Second) },
	}, nil
}

package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"sync/atomic"

	_ "github.com/jackc/pgx/v5/stdlib" // the driver "pgx"

	_ "github.com/lockstep-go/lockstep/runtime/store/sqlite" // the driver "sqlite"
)

const (
	databaseName = "lockstep_bench_office"
	dropDatabase = `DROP DATABASE IF EXISTS ` + databaseName + ` WITH (FORCE)`

	insertCategories = `INSERT INTO categories (id, created, name) VALUES ('c0', 1, 'A'), ('c1', 2, 'B'), ('c2', 3, 'C')`
	insertProducts   = `
		WITH RECURSIVE n(i) AS (SELECT CAST(1 AS bigint) UNION ALL SELECT i + 1 FROM n WHERE i < $1)
		INSERT INTO products (id, created, name, price, stock, status, notes, category_id)
		SELECT 'p' || i, i, 'Item ' || (i * 7919 % 100003) || ' of series ' || (i % 97), i * 31 % 50000, i * 17 % 1500,
			CASE i % 3 WHEN 0 THEN 'draft' ELSE 'active' END, 'A short note about item number ' || i, 'c' || (i % 3)
		FROM n`
)

// database is the application's database, as another program uses it.
type database struct {
	*sql.DB
	address    string // for DATABASE_URL
	isPostgres bool
	changes    atomic.Int64
}

// createDatabase returns an empty database. The caller drops it.
func createDatabase(ctx context.Context, kind, scratch string) (*database, error) {
	if kind == "sqlite" {
		file := filepath.Join(scratch, rand.Text()+".db")
		pool, err := sql.Open("sqlite", file+"?_pragma=busy_timeout(5000)&_pragma=cache_size(-65536)")
		return &database{DB: pool, address: file}, err
	}
	address, err := url.Parse(*postgresURL)
	if err != nil {
		return nil, errors.New("-server is not a URL")
	}
	address.Path = databaseName
	// Parallel workers end with their statement, so their processor time could not be counted.
	const noWorkers = `ALTER DATABASE ` + databaseName + ` SET max_parallel_workers_per_gather = 0`
	if err := execOnServer(ctx, dropDatabase, `CREATE DATABASE `+databaseName, noWorkers); err != nil {
		return nil, fmt.Errorf("create the database, see -server and -databases: %w", err)
	}
	pool, err := sql.Open("pgx", address.String())
	return &database{DB: pool, address: address.String(), isPostgres: true}, err
}

func (db *database) drop() error {
	if err := db.Close(); err != nil || !db.isPostgres {
		return err
	}
	return execOnServer(context.Background(), dropDatabase)
}

func execOnServer(ctx context.Context, statements ...string) (err error) {
	server, err := sql.Open("pgx", *postgresURL)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, server.Close()) }()
	for _, statement := range statements {
		if _, err := server.ExecContext(ctx, statement); err != nil {
			return err
		}
	}
	return nil
}

// fill inserts the rows, after the application has created its tables.
func (db *database) fill(ctx context.Context, rows int) error {
	if db.isPostgres { // a vacuum would make the reads cheaper at a random moment
		if _, err := db.ExecContext(ctx, `ALTER TABLE products SET (autovacuum_enabled = off)`); err != nil {
			return err
		}
	}
	if _, err := db.ExecContext(ctx, insertCategories); err != nil {
		return err
	}
	if _, err := db.ExecContext(ctx, insertProducts, rows); err != nil || !*analyze {
		return err
	}
	_, err := db.ExecContext(ctx, `ANALYZE`)
	return err
}

// change commits a statement and counts it.
func (db *database) change(ctx context.Context, statement string, args ...any) error {
	db.changes.Add(1)
	_, err := db.ExecContext(ctx, statement, args...)
	return err
}

// backends returns the ids of the processes that serve the database's connections. SQLite has none.
func (db *database) backends(ctx context.Context) (pids []int, err error) {
	if !db.isPostgres {
		return nil, nil
	}
	rows, err := db.QueryContext(ctx, `SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND backend_type = 'client backend'`)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors
	for rows.Next() {
		var pid int
		if err := rows.Scan(&pid); err != nil {
			return nil, err
		}
		pids = append(pids, pid)
	}
	return pids, rows.Err()
}

package main

import (
	"context"
	"fmt"
	"net/url"
	"time"

	"github.com/jackc/pgx/v5"
)

const database = "lockstep_bench_streams"

// statisticsDelay is how long an idle session of PostgreSQL can keep its counts before pg_stat_database has them.
const statisticsDelay = 11 * time.Second

// withDatabase calls use while an empty database exists. It passes a connection to another one, whose transactions are not counted.
func withDatabase(ctx context.Context, use func(server *pgx.Conn) error) error {
	server, err := pgx.Connect(ctx, *postgresURL)
	if err != nil {
		return fmt.Errorf("this benchmark needs PostgreSQL, see -server: %w", err)
	}
	defer func() { _ = server.Close(ctx) }()
	const drop = "DROP DATABASE IF EXISTS " + database + " WITH (FORCE)"
	defer func() { _, _ = server.Exec(ctx, drop) }()
	for _, statement := range []string{drop, "CREATE DATABASE " + database} {
		if _, err := server.Exec(ctx, statement); err != nil {
			return err
		}
	}
	return use(server)
}

func databaseURL() string {
	u, err := url.Parse(*postgresURL)
	if err != nil {
		return *postgresURL // connecting reports the error
	}
	u.Path = database
	return u.String()
}

// transactions are counts of PostgreSQL.
type transactions struct {
	all     int64 // in the database, also those that only read
	writing int64 // on the whole server, which has one sequence of ids for them
}

// countTransactions returns the transactions so far.
func countTransactions(ctx context.Context, server *pgx.Conn) (n transactions, err error) {
	const query = `SELECT xact_commit + xact_rollback, pg_snapshot_xmax(pg_current_snapshot())::text::bigint
		FROM pg_stat_database WHERE datname = $1`
	time.Sleep(statisticsDelay)
	err = server.QueryRow(ctx, query, database).Scan(&n.all, &n.writing)
	return n, err
}

// countRows returns the number of rows of each table in the database.
func countRows(ctx context.Context) (map[string]int64, error) {
	conn, err := pgx.Connect(ctx, databaseURL())
	if err != nil {
		return nil, err
	}
	defer func() { _ = conn.Close(ctx) }()
	rows, _ := conn.Query(ctx, "SELECT format('%I.%I', schemaname, relname) FROM pg_stat_user_tables") // CollectRows returns the error
	tables, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return nil, err
	}
	counts := map[string]int64{}
	for _, table := range tables {
		var n int64
		if err := conn.QueryRow(ctx, "SELECT count(*) FROM "+table).Scan(&n); err != nil {
			return nil, err
		}
		counts[table] = n
	}
	return counts, nil
}

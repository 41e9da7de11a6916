package main

import (
	"context"
	"sync/atomic"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

const (
	databaseName = "lockstep_bench_office"

	insertCategories = `INSERT INTO categories (id, created, name) VALUES ('c0', 1, 'A'), ('c1', 2, 'B'), ('c2', 3, 'C')`
	insertProducts   = `
		WITH RECURSIVE n(i) AS (SELECT CAST(1 AS bigint) UNION ALL SELECT i + 1 FROM n WHERE i < $1)
		INSERT INTO products (id, created, name, price, stock, status, notes, category_id)
		SELECT 'p' || i, i, 'Item ' || (i * 7919 % 100003) || ' of series ' || (i % 97), i * 31 % 50000, i * 17 % 1500,
			CASE i % 3 WHEN 0 THEN 'draft' ELSE 'active' END, 'A short note about item number ' || i, 'c' || (i % 3)
		FROM n`
)

// database counts the changes of the rows.
type database struct {
	*starter.Database
	changes atomic.Int64
}

// fill inserts the rows, after the application has created its tables.
func (db *database) fill(ctx context.Context, rows int) error {
	if db.IsPostgres { // a vacuum would make the reads cheaper at a random moment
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

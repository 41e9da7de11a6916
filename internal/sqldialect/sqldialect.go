// Package sqldialect tells SQLite and PostgreSQL apart, for code that gets only a pool or a transaction.
package sqldialect

import (
	"context"
	"database/sql"
	"fmt"
	"runtime"
	"sync"
	"weak"
)

// Dialect is the SQL of a database. The zero value is that of none.
type Dialect int

// The dialects.
const (
	SQLite Dialect = iota + 1
	Postgres
)

// Choose returns the one of two statements that the database understands.
func (d Dialect) Choose(onSQLite, onPostgres string) string {
	if d == Postgres {
		return onPostgres
	}
	return onSQLite
}

// Querier is a transaction or a pool of connections.
type Querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

// Of returns the dialect of a database. Only the first call for a pool or a transaction runs a statement.
func Of(ctx context.Context, db Querier) (Dialect, error) {
	switch db := db.(type) {
	case *sql.Tx:
		return askOnce(ctx, db, db)
	case *sql.DB:
		return askOnce(ctx, db, db)
	}
	return ask(ctx, db)
}

// known has a Dialect for the weak pointer of each pool and transaction that was asked, until that is garbage.
var known sync.Map

func askOnce[T any](ctx context.Context, db Querier, identity *T) (Dialect, error) {
	key := weak.Make(identity)
	if d, ok := known.Load(key); ok {
		return d.(Dialect), nil
	}
	d, err := ask(ctx, db)
	if err == nil {
		known.Store(key, d)
		runtime.AddCleanup(identity, known.Delete, any(key))
	}
	return d, err
}

// ask runs a statement, because a transaction does not show its driver, and a process can use both databases. SQLite has no booleans, and
// writes TRUE as 1.
func ask(ctx context.Context, db Querier) (Dialect, error) {
	rows, err := db.QueryContext(ctx, `SELECT 1 WHERE CAST(TRUE AS text) = 'true'`)
	if err != nil {
		return 0, fmt.Errorf("find the dialect of the database: %w", err)
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors
	if rows.Next() {
		return Postgres, nil
	}
	if err := rows.Err(); err != nil {
		return 0, fmt.Errorf("find the dialect of the database: %w", err)
	}
	return SQLite, nil
}

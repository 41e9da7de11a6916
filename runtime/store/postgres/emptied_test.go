package postgres_test

import (
	"context"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// Creating a store's tables takes longer than most tests of the suite, so the tests reuse them.

var idle struct {
	sync.Mutex
	schemas []string // of installed tables that are empty
}

// emptied returns a schema whose tables are empty or do not exist yet. The schema is reused only if the test passes.
func emptied(t testing.TB) string {
	t.Helper()
	at := dsn(t, asyncCommit)
	idle.Lock()
	defer idle.Unlock()
	schema := ""
	if n := len(idle.schemas); n > 0 {
		schema, idle.schemas = idle.schemas[n-1], idle.schemas[:n-1]
	} else {
		schema = newSchema()
	}
	t.Cleanup(func() {
		if t.Failed() {
			return // the database is dropped in the end
		}
		if err := empty(at, schema); err != nil {
			t.Errorf("empty %s: %v", schema, err)
			return
		}
		idle.Lock()
		defer idle.Unlock()
		idle.schemas = append(idle.schemas, schema)
	})
	return schema
}

// openEmptied is openNew on tables that tests share.
func openEmptied(t testing.TB, options ...string) opened {
	t.Helper()
	return open(t, dsn(t, options...), postgres.Config{Schema: emptied(t)})
}

// terminateLockers ends the sessions that still lock a table of a schema. Behind a proxy, a statement continues after its
// client has disconnected.
const terminateLockers = `SELECT pg_terminate_backend(l.pid) FROM pg_catalog.pg_locks l JOIN pg_catalog.pg_class c ON c.oid = l.relation
	WHERE c.relnamespace = $1::text::regnamespace AND l.pid <> pg_backend_pid()`

// emptyingStatements lists a statement for each table of a schema. DELETE is the fastest for a few rows. TRUNCATE also removes the dead rows
// and the size that the planner remembers, which would slow down the next tests.
const emptyingStatements = `SELECT CASE WHEN relname LIKE '%ledger' THEN 'DROP TABLE '
		WHEN reltuples >= 0 OR pg_relation_size(oid) > 80000 THEN 'TRUNCATE ' ELSE 'DELETE FROM ' END || oid::regclass
	FROM pg_catalog.pg_class WHERE relnamespace = $1::text::regnamespace AND relkind = 'r' AND relname NOT LIKE '%schema_migrations'`

// empty deletes all rows of a schema except its migration records, and drops the application's tables.
func empty(dsn, schema string) error {
	ctx := context.Background()
	conn, err := pgx.Connect(ctx, dsn)
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	if _, err := conn.Exec(ctx, terminateLockers, schema); err != nil {
		return err
	}
	rows, err := conn.Query(ctx, emptyingStatements, schema)
	if err != nil {
		return err
	}
	statements, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return err
	}
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		for _, statement := range statements {
			if _, err := tx.Exec(ctx, statement); err != nil {
				return err
			}
		}
		return nil
	})
}

package postgres_test

import (
	"database/sql"
	"errors"
	"reflect"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

const manyTypes = `SELECT n, NULL::int, '', true, 1::int2, 2::int8, 3::oid, 1.1::float4, 1.1::float8, 1.10::numeric, $1::text, '\x00ff'::bytea,
	''::bytea, '{"a": 1}'::json, '{"a": 1}'::jsonb, '2026-01-02'::date, 'infinity'::date, '2026-01-02 03:04:05.678'::timestamp,
	'2026-01-02 03:04:05+02'::timestamptz, '03:04'::time, '1 day'::interval, ARRAY[1, 2], '10.0.0.1'::inet,
	'0198c5f2-0000-7000-8000-000000000000'::uuid
FROM generate_series(1, $2::int) n`

// allValues returns the names of the columns and then each row.
func allValues(t *testing.T, prepare func(string) (*sql.Stmt, error), count int) (all []any) {
	t.Helper()
	statement, err := prepare(manyTypes)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = statement.Close() }()
	rows, err := statement.Query("é", count)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = rows.Close() }()
	names, err := rows.Columns()
	if err != nil {
		t.Fatal(err)
	}
	all = append(all, names)
	for rows.Next() {
		values, into := make([]any, len(names)), make([]any, len(names))
		for i := range values {
			into[i] = &values[i]
		}
		if err := rows.Scan(into...); err != nil {
			t.Fatal(err)
		}
		all = append(all, values)
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return all
}

func TestWithSQLReturnsTheValuesOfTheDriverOfPgx(t *testing.T) {
	for _, mode := range []string{"cache_statement", "exec", "simple_protocol"} {
		p := pool(t, dsn(t, "default_query_exec_mode="+mode))
		db := stdlib.OpenDBFromPool(p)
		defer func() { _ = db.Close() }()
		err := pgx.BeginFunc(t.Context(), p, func(tx pgx.Tx) error {
			return postgres.WithSQL(t.Context(), tx, func(tx *sql.Tx) error {
				for _, count := range []int{0, 2} {
					if got, want := allValues(t, tx.Prepare, count), allValues(t, db.Prepare, count); !reflect.DeepEqual(got, want) {
						t.Errorf("%s:\ngot  %#v\nwant %#v", mode, got, want)
					}
				}
				return nil
			})
		})
		if err != nil {
			t.Error(err)
		}
	}
}

func TestWithSQLCannotEndOrKeepTheTransaction(t *testing.T) {
	o := openNew(t, asyncCommit)
	table := o.Ledger(t)
	var kept *sql.Tx
	err := pgx.BeginFunc(t.Context(), pool(t, o.dsn), func(tx pgx.Tx) error {
		return postgres.WithSQL(t.Context(), tx, func(tx *sql.Tx) error {
			kept = tx
			if _, err := tx.Exec("INSERT INTO "+table+" VALUES ($1)", "line"); err != nil {
				t.Error(err)
			}
			return tx.Commit()
		})
	})
	if lines := o.Lines(t, table); err == nil || len(lines) != 0 {
		t.Errorf("after Commit, the error is %v and the table has %q", err, lines)
	}
	if _, err := kept.Exec("SELECT 1"); !errors.Is(err, sql.ErrTxDone) {
		t.Errorf("a later statement returns %v", err)
	}
}

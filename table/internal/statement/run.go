package statement

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
)

// Querier is a transaction or a pool of connections.
type Querier = sqldialect.Querier

// Limit returns the clause that skips offset rows, and ends a query after count more.
func Limit(count, offset int) string {
	return fmt.Sprintf(" LIMIT %d OFFSET %d", count, offset)
}

// Each calls scan for each row. The limit is a result of Limit, or "".
func (q Query) Each(ctx context.Context, db Querier, limit string, scan func(*sql.Rows) error) error {
	if err := FirstFault(ctx, db, q.Faults...); err != nil {
		return err
	}
	statement := "SELECT " + q.Select + " FROM " + q.From + " WHERE " + q.Condition() + q.Order + limit
	if q.Restrictions != nil {
		statement = WithReplacements(statement, q.Restrictions.Replacements(&q, statement))
	}
	return Each(ctx, db, statement, q.Args, scan)
}

// Each calls scan for each row of a statement.
func Each(ctx context.Context, db Querier, statement string, args []any, scan func(*sql.Rows) error) error {
	rows, err := db.QueryContext(ctx, statement, args...)
	if err != nil {
		return err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors
	for rows.Next() {
		if err := scan(rows); err != nil {
			return err
		}
	}
	return rows.Err()
}

// Values returns the one column of a query. The limit is a result of Limit, or "".
func Values[V any](ctx context.Context, db Querier, q Query, limit string) ([]V, error) {
	var values []V
	err := q.Each(ctx, db, limit, func(rows *sql.Rows) error {
		values = append(values, *new(V))
		return rows.Scan(&values[len(values)-1])
	})
	return values, err
}

// Value returns the one column of a query's first row, or the zero value if there is none.
func Value[V any](ctx context.Context, db Querier, q Query) (value V, err error) {
	err = q.Each(ctx, db, Limit(1, 0), func(rows *sql.Rows) error { return rows.Scan(&value) })
	return value, err
}

// Write runs a statement, and returns the number of rows that it has changed.
func Write(ctx context.Context, tx *sql.Tx, statement string, args []any) (int64, error) {
	slog.DebugContext(ctx, "write rows", "sql", statement)
	result, err := tx.ExecContext(ctx, statement, args...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// valuesPerWrite limits a statement of WriteLists. SQLite copies each page that a statement changes, so few large ones are cheaper.
const valuesPerWrite = 2000

// WriteLists inserts rows of the same width with few statements. Their lists of values stand between a start and an end. SQLite compiles
// a full statement only once, and the driver of PostgreSQL keeps its statements itself.
func WriteLists(ctx context.Context, tx *sql.Tx, start, end string, rows [][]any) error {
	if len(rows) == 0 {
		return nil
	}
	dialect, err := sqldialect.Of(ctx, tx)
	if err != nil {
		return err
	}
	width := len(rows[0])
	list := "(?" + strings.Repeat(", ?", width-1) + ")" // the driver of SQLite binds these faster than numbered ones
	prepared := map[int]*sql.Stmt{}                     // the end of the transaction closes them
	for some := range slices.Chunk(rows, max(valuesPerWrite/width, 1)) {
		switch values := slices.Concat(some...); {
		case dialect == sqldialect.Postgres:
			_, err = tx.ExecContext(ctx, start+numberedLists(len(values), width)+end, values...)
		case prepared[len(some)] == nil:
			if prepared[len(some)], err = tx.PrepareContext(ctx, start+list+strings.Repeat(", "+list, len(some)-1)+end); err != nil {
				return err
			}
			fallthrough
		default:
			_, err = prepared[len(some)].ExecContext(ctx, values...)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// numberedLists returns a number of parameters in lists of a width, like ($1, $2), ($3, $4).
func numberedLists(count, width int) string {
	lists := []byte("(")
	for n := 1; n <= count; n++ {
		lists = strconv.AppendInt(append(lists, '$'), int64(n), 10)
		if n%width != 0 {
			lists = append(lists, ", "...)
		} else if n < count {
			lists = append(lists, "), ("...)
		}
	}
	return string(lists) + ")"
}

// Try undoes a change that returns an error, and the transaction can then continue. Without that, PostgreSQL accepts no statement after
// one has failed. It returns the error of the change, unless undoing it fails too.
func Try(ctx context.Context, tx *sql.Tx, change func() error) error {
	if _, err := tx.ExecContext(ctx, `SAVEPOINT before_try`); err != nil {
		return err
	}
	failure := change()
	if failure != nil {
		if _, err := tx.ExecContext(ctx, `ROLLBACK TO before_try`); err != nil {
			return fmt.Errorf("undo a change after the error %q: %w", failure.Error(), err)
		}
	}
	_, err := tx.ExecContext(ctx, `RELEASE before_try`)
	return cmp.Or(err, failure)
}

// OnlyOnPostgres runs a statement that takes a lock. On SQLite, a transaction that may write has the lock of the whole database from its
// start.
func OnlyOnPostgres(ctx context.Context, tx *sql.Tx, statement string, args ...any) error {
	dialect, err := sqldialect.Of(ctx, tx)
	if dialect == sqldialect.Postgres {
		_, err = tx.ExecContext(ctx, statement, args...)
	}
	return err
}

// LockName makes other transactions that lock the same name wait until this one ends.
func LockName(ctx context.Context, tx *sql.Tx, name string) error {
	return OnlyOnPostgres(ctx, tx, `SELECT pg_advisory_xact_lock(hashtext($1))`, name)
}

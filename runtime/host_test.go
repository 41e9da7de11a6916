package runtime_test

import (
	"context"
	"database/sql"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// appTx is an application's transaction on any of the databases. Placeholders are question marks.
type appTx interface {
	Exec(ctx context.Context, statement string, args ...any) error
	Texts(ctx context.Context, query string, args ...any) ([]string, error)
	Leave(ctx context.Context, query string) error // runs a query and leaves its rows open
	Commit(context.Context) error
	Rollback(context.Context) error
	Tx() actors.Tx
}

// action adds a commit action without a result to a type. Its function takes a pgx.Tx if the test runs on PostgreSQL.
func action[S, In any](t *testing.T, typ *actors.Type[S], name string,
	do func(ctx context.Context, tx appTx, c actors.Committing[In]) error,
) *actors.CommitActionType[S, In, actors.None] {
	t.Helper()
	as := sqlite.Tx
	switch databaseOf(t) {
	case inPostgres:
		return actors.CommitAction(typ, name, func(ctx context.Context, tx pgx.Tx, c actors.Committing[In]) (actors.None, error) {
			return actors.None{}, do(ctx, pgxAppTx{tx}, c)
		})
	case inMySQL:
		as = mysql.Tx
	}
	return actors.CommitAction(typ, name, func(ctx context.Context, tx *sql.Tx, c actors.Committing[In]) (actors.None, error) {
		return actors.None{}, do(ctx, sqlAppTx{tx, as}, c)
	})
}

type sqlAppTx struct {
	tx *sql.Tx
	as func(*sql.Tx) actors.Tx
}

func (h sqlAppTx) Exec(ctx context.Context, statement string, args ...any) error {
	_, err := h.tx.ExecContext(ctx, statement, args...)
	return err
}

func (h sqlAppTx) Texts(ctx context.Context, query string, args ...any) (list []string, err error) {
	rows, err := h.tx.QueryContext(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var text string
		if err := rows.Scan(&text); err != nil {
			return nil, err
		}
		list = append(list, text)
	}
	return list, rows.Err()
}

func (h sqlAppTx) Leave(ctx context.Context, query string) error {
	_, err := h.tx.QueryContext(ctx, query)
	return err
}

func (h sqlAppTx) Commit(context.Context) error   { return h.tx.Commit() }
func (h sqlAppTx) Rollback(context.Context) error { return h.tx.Rollback() }
func (h sqlAppTx) Tx() actors.Tx                  { return h.as(h.tx) }

type pgxAppTx struct{ tx pgx.Tx }

// numbered replaces question marks with PostgreSQL's numbered placeholders.
func numbered(statement string) string {
	var b strings.Builder
	for i, part := range strings.Split(statement, "?") {
		if i > 0 {
			b.WriteString("$" + strconv.Itoa(i))
		}
		b.WriteString(part)
	}
	return b.String()
}

func (h pgxAppTx) Exec(ctx context.Context, statement string, args ...any) error {
	_, err := h.tx.Exec(ctx, numbered(statement), args...)
	return err
}

func (h pgxAppTx) Texts(ctx context.Context, query string, args ...any) ([]string, error) {
	rows, err := h.tx.Query(ctx, numbered(query), args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}

func (h pgxAppTx) Leave(ctx context.Context, query string) error {
	_, err := h.tx.Query(ctx, query)
	return err
}

func (h pgxAppTx) Commit(ctx context.Context) error   { return h.tx.Commit(ctx) }
func (h pgxAppTx) Rollback(ctx context.Context) error { return h.tx.Rollback(ctx) }
func (h pgxAppTx) Tx() actors.Tx                      { return postgres.Tx(h.tx) }

package main

import (
	"context"
	"database/sql"
	"errors"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/features/contacts"
	"example.com/myapp/features/products"
	"example.com/myapp/features/samples"
	"example.com/myapp/features/timewindows"
	"example.com/myapp/internal/sitetest"
)

// The generator writes the indexes, and package table the orders. This test keeps them equal.
func TestEachOrderFollowsAnIndex(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	wantIndexes(s, products.Rows, "newest price stock status released", "name")
	wantIndexes(s, samples.Rows, "b c d e f g", "a")
	wantIndexes(s, timewindows.Rows, "submit done hours", "")
	wantIndexes(s, contacts.Rows, "level number", "email site sku")
}

// wantIndexes checks the orders by texts only on PostgreSQL, because an index of SQLite cannot have their collation.
func wantIndexes[T any](s wholeSite, rows *table.Table[T, string], sorts, texts string) {
	onPostgres := s.isOnPostgres()
	if onPostgres {
		sorts += " " + texts
	}
	for name := range strings.FieldsSeq(sorts) {
		for _, sort := range []string{name, "-" + name} {
			var plan string
			tx, err := s.App.DB().BeginTx(s.t.Context(), nil)
			sitetest.Must(s.t, err)
			_, err = rows.List(table.ListState[string]{Scope: "ada", Sort: sort}).First(s.t.Context(), explainer{tx, onPostgres, &plan})
			sitetest.Must(s.t, errors.Join(err, tx.Rollback()))
			if plan == "" || strings.Contains(plan, "Sort") || strings.Contains(plan, "B-TREE") {
				s.t.Errorf("the database sorts by %s itself:\n%s", sort, plan)
			}
		}
	}
}

// explainer is a table.Querier that notes how the database runs a query, if it avoids sorting wherever it can.
type explainer struct {
	tx         *sql.Tx
	onPostgres bool
	plan       *string
}

func (e explainer) QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error) {
	type step struct {
		ID         int    `db:"id"`
		Parent     int    `db:"parent"`
		Cost       int    `db:"notused"`
		OnSQLite   string `db:"detail"`
		OnPostgres string `db:"QUERY PLAN"`
	}
	explain := "EXPLAIN QUERY PLAN "
	if e.onPostgres {
		explain = "EXPLAIN "
		if _, err := e.tx.ExecContext(ctx, `SET LOCAL enable_sort = off; SET LOCAL enable_incremental_sort = off`); err != nil {
			return nil, err
		}
	}
	steps, err := table.ReadAll[step](ctx, e.tx, explain+query, args...)
	if err != nil {
		return nil, err
	}
	for _, s := range steps {
		*e.plan += s.OnSQLite + s.OnPostgres + "\n"
	}
	return e.tx.QueryContext(ctx, query, args...)
}

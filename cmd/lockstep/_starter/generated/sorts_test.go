package main

import (
	"context"
	"database/sql"
	"os"
	"strings"
	"testing"

	"example.com/myapp/internal/table"
)

func TestEmptyCellsComeLastInBothDirections(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithContacts(t)
	s.exec(`
		DELETE FROM contacts WHERE created > 4;
		UPDATE contacts SET level = 'medium', number = 0, sku = 'Öl 10', site = 'https://B.example' WHERE id = 'r01';
		UPDATE contacts SET level = '', number = NULL, sku = '', site = '' WHERE id = 'r02';
		UPDATE contacts SET level = 'high', number = 10, sku = 'Zimt', site = 'https://c.example' WHERE id = 'r03';
		UPDATE contacts SET level = 'low', number = -2, sku = 'öl 9', site = 'https://a.example' WHERE id = 'r04'`)
	for _, field := range []string{"level", "number", "sku", "site"} {
		for sort, order := range map[string]string{field: "4132", "-" + field: "3142"} {
			var got strings.Builder
			for _, row := range ada.Load("/contacts?sort=" + sort).Find("tbody tr") {
				got.WriteString(strings.TrimPrefix(row.Attr("id"), "contact-r0"))
			}
			want(t, sort, got.String(), order)
		}
	}
}

// The generator writes the indexes, and package table the orders. This test keeps them equal.
func TestEachOrderFollowsAnIndex(t *testing.T) {
	t.Parallel()
	s, onPostgres := openSite(t), os.Getenv("TEST_DATABASE_URL") != ""
	for _, c := range []struct {
		list         func(table.ListState) table.Query
		sorts, texts string
	}{
		{productRows.In("ada").List, "newest price stock status released", "name"},
		{sampleRows.List, "b c d e f g", "a"},
		{timeWindowRows.In("ada").List, "submit done hours", ""},
		{contactRows.In("ada").List, "level number", "email site sku"},
	} {
		if onPostgres {
			c.sorts += " " + c.texts
		}
		for name := range strings.FieldsSeq(c.sorts) {
			for _, sort := range []string{name, "-" + name} {
				if plan := s.plan(c.list(table.ListState{Sort: sort}), onPostgres); strings.Contains(plan, "Sort") || strings.Contains(plan, "B-TREE") {
					t.Errorf("the database sorts by %s itself:\n%s", sort, plan)
				}
			}
		}
	}
}

// plan returns how the database runs a query, if it avoids sorting wherever it can.
func (s site) plan(q table.Query, onPostgres bool) string {
	var plan strings.Builder
	must(s.t, s.db.transact(s.t.Context(), func(tx *sql.Tx) error {
		var line string
		db, targets := explainer{tx, "EXPLAIN QUERY PLAN "}, []any{new(int), new(int), new(int), &line}
		if onPostgres {
			db.prefix, targets = "EXPLAIN ", targets[3:]
			_, err := tx.Exec(`SET LOCAL enable_sort = off; SET LOCAL enable_incremental_sort = off`)
			must(s.t, err)
		}
		_, err := table.ReadOne(s.t.Context(), db, q, func(rows *sql.Rows) (int, error) {
			must(s.t, rows.Scan(targets...))
			return plan.WriteString(line + "\n")
		})
		return err
	}))
	return plan.String()
}

type explainer struct {
	tx     *sql.Tx
	prefix string
}

func (e explainer) QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error) {
	return e.tx.QueryContext(ctx, e.prefix+query, args...)
}

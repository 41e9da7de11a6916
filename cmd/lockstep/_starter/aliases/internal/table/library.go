package table

import (
	"context"
	"database/sql"
	"strings"

	library "github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/ui"
)

// Search requires each word and each "phrase in quotes" of a text in the columns, as the search of the library does. It runs in the query,
// so it also finds the rows that other programs write. It reads rows until it has found enough, so a rare word reads all rows.
func (q *Query) Search(text string, columns ...string) {
	if len(columns) == 0 {
		return
	}
	form := "search_form(concat_ws(' ', " + strings.Join(columns, ", ") + "))"
	for _, pattern := range SearchPatterns(text) {
		q.isSearch = true
		// The CASE hides LIKE from PostgreSQL's planner, which would expect almost no matches, and not follow the index of the order.
		q.Where("CASE WHEN "+form+` LIKE ? ESCAPE '\' THEN TRUE ELSE FALSE END`, pattern)
	}
}

// SearchPatterns returns a pattern for each word and phrase of a search. Each text that Query.Search finds meets the condition
// search_form(text) LIKE pattern ESCAPE '\', which a text index can serve.
func SearchPatterns(search string) []string {
	return library.SearchPatterns(search)
}

// libraryQuery reads the Query of a table with a Def. Its methods where and refers return changed copies.
type libraryQuery interface {
	where(condition string, values []any) libraryQuery
	refers(column, id string) libraryQuery
	forEach(ctx context.Context, db Querier, q Query, limit string, visit visitor) error
	page(ctx context.Context, tx *sql.Tx, q Query, number int, visit visitor) (ui.Position, error)
}

// visitor scans the current row, and uses it.
type visitor func(*sql.Rows) error

func visitorOf[T any](scan Scan[T], use func(T)) visitor {
	return func(rows *sql.Rows) error {
		row, err := scan(rows)
		if err == nil {
			use(row)
		}
		return err
	}
}

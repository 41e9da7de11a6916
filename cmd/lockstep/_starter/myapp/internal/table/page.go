package table

import (
	"context"
	"database/sql"
	"fmt"

	"example.com/myapp/internal/ui"
)

const (
	rowsPerPage = 25
	maxPage     = 10_000_000

	// countedPages is where the count stops, from the current page on. Each change of a table reads each open list again, so a read must
	// not visit all rows.
	countedPages = 10
)

// Page is one page of a list.
type Page[T any] struct {
	ui.Position
	Rows []T
}

// ReadPage reads the page with a number. In place of a page behind the end, as after a delete, it reads the last one.
func ReadPage[T any](ctx context.Context, tx *sql.Tx, q Query, number int, scan Scan[T]) (Page[T], error) {
	number = max(number, 1)
	limit := (number - 1 + countedPages) * rowsPerPage
	statement := fmt.Sprintf("SELECT count(*) FROM (SELECT 1 FROM %s%s LIMIT %d) counted", q.From, q.where, limit+1)
	var count int
	if err := tx.QueryRowContext(ctx, statement, q.args...).Scan(&count); err != nil {
		return Page[T]{}, err
	}
	last := max(1, (count+rowsPerPage-1)/rowsPerPage)
	at := ui.Position{Number: min(number, last), PerPage: rowsPerPage, Total: min(count, limit), HasMore: count > limit}
	rows, err := readSome(ctx, tx, q, (at.Number-1)*rowsPerPage, rowsPerPage, scan)
	return Page[T]{at, rows}, err
}

package table

import (
	"context"
	"database/sql"
	"errors"

	"example.com/myapp/internal/ui"
)

const (
	rowsPerPage = 25
	maxPage     = 10_000_000

	// countedPages is where the count stops, from the current page on. Each change of a table reads each open list again, so a read must
	// not visit all rows.
	countedPages = 10
	// searchedPages takes its place in a search, which reads many rows for each one that it counts.
	searchedPages = 4
)

// Page is one page of a list.
type Page[T any] struct {
	ui.Position
	Rows []T
}

// ReadPage reads the page with a number, of a query that Rows.List or Sort has ordered. In place of a page past the end, as after a delete,
// it reads the last one.
//
// It first reads only ids, which an index has without the table and its joins. That one pass finds the page and counts the rows after it.
func ReadPage[T any](ctx context.Context, tx *sql.Tx, q Query, number int, scan Scan[T]) (Page[T], error) {
	if q.library != nil {
		var rows []T
		at, err := q.library.page(ctx, tx, q, number, visitorOf(scan, func(row T) { rows = append(rows, row) }))
		return Page[T]{at, rows}, err
	}
	if q.id == "" {
		return Page[T]{}, errors.New("pages need an order: call Rows.List or Sort before ReadPage")
	}
	counted := countedPages * rowsPerPage
	if q.isSearch {
		counted = searchedPages * rowsPerPage
	}
	number = max(number, 1)
	skipped := (number - 1) * rowsPerPage
	onlyIDs := q
	onlyIDs.Select = q.id
	ids, err := readSome(ctx, tx, onlyIDs, skipped, counted+1, scanValue[any])
	if err != nil {
		return Page[T]{}, err
	}
	if len(ids) == 0 && number > 1 {
		last, err := countPages(ctx, tx, q)
		if err != nil {
			return Page[T]{}, err
		}
		return ReadPage(ctx, tx, q, min(last, number-1), scan)
	}
	at := ui.Position{Number: number, PerPage: rowsPerPage, Total: skipped + min(len(ids), counted), HasMore: len(ids) > counted}
	rows, err := readByID(ctx, tx, q, ids[:min(len(ids), rowsPerPage)], scan)
	return Page[T]{at, rows}, err
}

// countPages visits all rows of a query.
func countPages(ctx context.Context, tx *sql.Tx, q Query) (int, error) {
	q.Select, q.order = "count(*)", ""
	count, err := ReadOne(ctx, tx, q, scanValue[int])
	return (count + rowsPerPage - 1) / rowsPerPage, err
}

// readByID returns those rows of a query that have one of the ids.
func readByID[T any](ctx context.Context, tx *sql.Tx, q Query, ids []any, scan Scan[T]) ([]T, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	q.whereID(ids)
	return readSome(ctx, tx, q, 0, len(ids), scan)
}

func scanValue[T any](rows *sql.Rows) (T, error) {
	var value T
	err := rows.Scan(&value)
	return value, err
}

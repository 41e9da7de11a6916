package table

import (
	"context"
	"database/sql"
	"io"

	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/search"
)

// Querier is a transaction or a pool of connections.
type Querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

// Query selects rows of one scope, without their lines. [Rows.Select] and [Table.List] make one. Changing a copy does not change the
// original.
type Query[T any] struct {
	query *rows.Query // is never changed, so copies can share it
}

// Where adds a condition, which names the table by its Alias. Each ? in it stands for the next of the values. If a
// value is missing or left over, reading the query fails.
func (q *Query[T]) Where(condition string, values ...any) {
	q.query = q.query.Where(condition, values)
}

// Refers keeps the rows in which a column, such as i.customer_id, has an id. It finds them with that column's index. Unlike a value of
// Where, the id can be any text that a visitor has sent.
func (q *Query[T]) Refers(column, id string) {
	q.query = q.query.Refers(column, id)
}

// First returns the first row. If there is none, it returns the zero value and no error.
func (q Query[T]) First(ctx context.Context, db Querier) (row T, err error) {
	err = q.query.First(ctx, db, &row)
	return row, err
}

// All returns all rows.
func (q Query[T]) All(ctx context.Context, db Querier) (all []T, err error) {
	err = q.query.All(ctx, db, &all)
	return all, err
}

// Page returns the page with a number, which counts from 1. In place of a page past the end, as after a delete, it returns the last one.
// A query without an order has the newest row first.
func (q Query[T]) Page(ctx context.Context, tx *sql.Tx, number int) (page Page[T], err error) {
	page.Position, err = readPage(ctx, tx, q.query, number, &page.Rows)
	return page, err
}

//go:noinline
func readPage(ctx context.Context, tx *sql.Tx, q *rows.Query, number int, into any) (Position, error) {
	at, err := q.Page(ctx, tx, number, into)
	return Position(at), err
}

// WriteCSV writes the columns that have the fieldtag export, for a spreadsheet in the scope's language. No cell can run as a formula.
// It asks no rule, so answer a request with [List.Export].
func (q Query[T]) WriteCSV(ctx context.Context, db Querier, w io.Writer) error {
	return q.query.WriteCSV(ctx, db, w, nil)
}

// Page is one page of a list.
type Page[T any] struct {
	Position
	Rows []T
}

// Position says which page of a list is shown. Each change of a table reads each open list again, so a read does not count all rows.
type Position struct {
	Number  int // from 1
	PerPage int
	Total   int  // the rows that were counted
	HasMore bool // the count has stopped at Total, and the list has more rows
}

// ReadAll runs a statement of your own as it is, so that must name the scope and the user's rows itself. $1 is its first argument. It puts
// each column of the result into the field of the struct T that has its name in the tag db, and reads NULL into a string as "".
//
//go:noinline
func ReadAll[T any](ctx context.Context, db Querier, statement string, args ...any) (all []T, err error) {
	err = rows.ReadInto(ctx, db, &all, statement, args)
	return all, err
}

// SearchPatterns returns a pattern for each word and phrase of a search. Each text that a list finds meets the condition
// search_form(text) LIKE pattern ESCAPE '\', which a text index can serve.
func SearchPatterns(text string) []string {
	return search.Patterns(text)
}

package table

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Query is a SELECT to which methods add conditions and an order. Changing a copy does not change the original.
type Query struct {
	Select string // the columns
	From   string // the table and its joins; the databases skip a LEFT JOIN by a key if nothing uses its columns, as in a count

	conditions []string
	args       []any
	order, id  string // Sort sets both
	isSearch   bool

	library libraryQuery // has the same conditions; nil unless the table has a Def
}

// Where adds a condition. Each ? in it stands for the next of the values.
func (q *Query) Where(condition string, values ...any) {
	q.conditions = append(slices.Clip(q.conditions), "("+q.bind(condition, values)+")")
	if q.library != nil {
		q.library = q.library.where(condition, values)
	}
}

// Refers keeps the rows in which a column has an id, and finds them with that column's index. A visitor can send any text as that id.
func (q *Query) Refers(column, id string) {
	q.avoidIndexes()
	q.conditions = append(q.conditions, column+" IN "+q.bindList(storableIDs([]string{id})))
	if q.library != nil {
		q.library = q.library.refers(column, id)
	}
}

// avoidIndexes gives the conditions so far a form for which the databases use no index. SQLite would prefer that of the owner to a
// better one.
func (q *Query) avoidIndexes() {
	q.conditions = []string{"(" + q.where() + ") IS TRUE"}
}

// bind adds values to the parameters, and returns SQL in which each ? has become the number of one.
func (q *Query) bind(text string, values []any) string {
	q.args = slices.Clip(q.args)
	for _, value := range values {
		q.args = append(q.args, value)
		text = strings.Replace(text, "?", "$"+strconv.Itoa(len(q.args)), 1)
	}
	return text
}

// bindList is bind for a list in parentheses.
func (q *Query) bindList(values []any) string {
	if len(values) == 0 {
		return "(NULL)"
	}
	return q.bind("(?"+strings.Repeat(", ?", len(values)-1)+")", values)
}

// whereID keeps the rows that have one of the ids.
func (q *Query) whereID(ids []any) {
	q.whereIDIn(q.bindList(ids))
}

func (q *Query) whereIDIn(list string) {
	q.avoidIndexes()
	q.Where(q.id + " IN " + list)
}

// where returns all conditions as one.
func (q *Query) where() string {
	return cmp.Or(strings.Join(q.conditions, " AND "), "TRUE")
}

// Sort orders by one of sorts, or else the newest first. NULL is the highest value. Each order ends with created and id of the table with
// the alias. So each row is on exactly one page, and the index for sorting by a column also serves a filter on it. A sort is an
// expression: it cannot use a name that Select gives with AS.
func (q *Query) Sort(by string, sorts map[string]string, alias string) {
	q.id = alias + ".id"
	name, isDescending := strings.CutPrefix(by, "-")
	switch column := sorts[name]; {
	case column == "":
		q.order = fmt.Sprintf(" ORDER BY %[1]s.created DESC, %[1]s.id DESC", alias)
	case isDescending:
		q.order = fmt.Sprintf(" ORDER BY %s DESC NULLS FIRST, %s.created DESC, %[2]s.id DESC", column, alias)
	default:
		q.order = fmt.Sprintf(" ORDER BY %s NULLS LAST, %s.created, %[2]s.id", column, alias)
	}
}

// Querier is a transaction or a pool of connections.
type Querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

// Scan reads the columns of Query.Select from the current row.
type Scan[T any] func(*sql.Rows) (T, error)

// ReadOne returns the first row of a query, or the zero value if there is none.
func ReadOne[T any](ctx context.Context, db Querier, q Query, scan Scan[T]) (T, error) {
	var first T
	err := forEach(ctx, db, q, " LIMIT 1", scan, func(row T) { first = row })
	return first, err
}

// readSome skips offset rows of a query, and returns at most limit rows.
func readSome[T any](ctx context.Context, db Querier, q Query, offset, limit int, scan Scan[T]) ([]T, error) {
	var rows []T
	err := forEach(ctx, db, q, fmt.Sprintf(" LIMIT %d OFFSET %d", limit, offset), scan, func(row T) { rows = append(rows, row) })
	return rows, err
}

// forEach calls use with each row of a query, which the clause limit ends.
func forEach[T any](ctx context.Context, db Querier, q Query, limit string, scan Scan[T], use func(T)) error {
	if q.library != nil {
		return q.library.forEach(ctx, db, q, limit, visitorOf(scan, use))
	}
	rows, err := db.QueryContext(ctx, "SELECT "+q.Select+" FROM "+q.From+"\nWHERE "+q.where()+q.order+limit, q.args...)
	if err != nil {
		return err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors
	for rows.Next() {
		row, err := scan(rows)
		if err != nil {
			return err
		}
		use(row)
	}
	return rows.Err()
}

package table

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
)

// ReadAll runs a statement of your own, with $1 for its first argument. It puts each column of the result into the field that has its
// name in the tag db. If rows have owners, the statement must name the owner.
func ReadAll[T any](ctx context.Context, db Querier, statement string, args ...any) ([]T, error) {
	rows, err := db.QueryContext(ctx, statement, args...)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors
	columns, err := columnsOfResult[T](rows)
	if err != nil {
		return nil, fmt.Errorf("read into %T: %w", *new(T), err)
	}
	var all []T
	for rows.Next() {
		row, err := scanColumns[T](rows, columns)
		if err != nil {
			return nil, err
		}
		all = append(all, row)
	}
	return all, rows.Err()
}

func columnsOfResult[T any](rows *sql.Rows) ([]column, error) {
	fields, err := columnsOf[T]()
	if err != nil {
		return nil, err
	}
	names, err := rows.Columns()
	if err != nil {
		return nil, err
	}
	var columns []column
	for _, name := range names {
		i := slices.IndexFunc(fields, func(c column) bool { return c.db == name })
		if i < 0 {
			return nil, fmt.Errorf("no field has the tag db:%q", name)
		}
		columns = append(columns, fields[i])
	}
	return columns, nil
}

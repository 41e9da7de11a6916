package lend

import (
	"context"
	"database/sql"
	"database/sql/driver"
)

// Read lends the transaction that dc is in for one call of f, and returns the error of f. If record is not nil, it gets the statements
// that f has executed.
func Read(ctx context.Context, dc driver.Conn, record *Statements, f func(tx *sql.Tx) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	loan, err := open(ctx, dc, record)
	if err != nil {
		return err
	}
	defer loan.Close()
	return f(loan.Tx())
}

// Texts returns all rows of a query, with each column as text. NULL becomes the empty string.
func Texts(ctx context.Context, tx *sql.Tx, query string, args ...any) ([][]string, error) {
	rows, err := tx.QueryContext(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	if err != nil {
		return nil, err
	}
	values, into := make([]sql.NullString, len(columns)), make([]any, len(columns))
	for i := range values {
		into[i] = &values[i]
	}
	var all [][]string
	for rows.Next() {
		if err := rows.Scan(into...); err != nil {
			return nil, err
		}
		row := make([]string, len(values))
		for i, v := range values {
			row[i] = v.String
		}
		all = append(all, row)
	}
	return all, rows.Err()
}

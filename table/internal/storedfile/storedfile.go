// Package storedfile keeps the files of rows for as long as a row has them.
//
// A column for an actors.File has the file's description, or NULL. It is a foreign key to the table stored_files, so the database refuses
// to forget a file while any row has it. A [Cleaner] deletes only the content of a forgotten file.
package storedfile

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/foreignkey"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Keep adds a file to stored_files, and returns the value for a table's column.
func Keep(ctx context.Context, tx *sql.Tx, table, column string, file actors.File) (sql.NullString, error) {
	var description sql.NullString
	if file.Key == "" {
		return description, nil
	}
	holders, err := readHolders(ctx, tx)
	if err != nil {
		return description, err
	}
	isOfColumn := func(k *foreignkey.Key) bool {
		return strings.EqualFold(k.ChildName, table) && strings.EqualFold(k.Columns[0].Name, column)
	}
	if !slices.ContainsFunc(holders, isOfColumn) {
		return description, fmt.Errorf(`store a file in %s.%s: the column needs "REFERENCES stored_files", or its files would be deleted`, table, column)
	}
	document, err := json.Marshal(file)
	if err != nil {
		return description, err
	}
	// The update returns the description of a file that another row has too, and locks it against its removal.
	const keep = `
		INSERT INTO stored_files (description, store_key) VALUES ($1, $2)
		ON CONFLICT (store_key) DO UPDATE SET store_key = excluded.store_key RETURNING description`
	err = tx.QueryRowContext(ctx, keep, string(document), file.Key).Scan(&description)
	return description, err
}

// Scanner reads a description into a field.
type Scanner struct{ File *actors.File }

// Scan implements sql.Scanner.
func (s Scanner) Scan(stored any) error {
	var description sql.NullString
	if err := description.Scan(stored); err != nil || !description.Valid {
		return err
	}
	return json.Unmarshal([]byte(description.String), s.File)
}

// ColumnsByTable returns the names of the columns that have files.
func ColumnsByTable(ctx context.Context, db statement.Querier) (map[string][]string, error) {
	holders, err := readHolders(ctx, db)
	columns := map[string][]string{}
	for _, h := range holders {
		columns[h.ChildName] = append(columns[h.ChildName], h.Columns[0].Name)
	}
	return columns, err
}

// readHolders returns the keys of the columns that have files. Each has one column.
func readHolders(ctx context.Context, db statement.Querier) ([]*foreignkey.Key, error) {
	return foreignkey.To(ctx, db, "stored_files")
}

package sqlite_test

import (
	"context"
	"database/sql"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

func TestKeptStatementRunsInsideOfItselfAndFollowsTheSchema(t *testing.T) {
	path := filepath.Join(t.TempDir(), "app.db")
	db := withTables(t, path).DB
	s, err := sqlite.Open(t.Context(), path, sqlite.Config{QueryConnections: 1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	var tree func(ctx context.Context, tx *sql.Tx, parent any) (string, error)
	tree = func(ctx context.Context, tx *sql.Tx, parent any) (text string, err error) {
		rows, err := tx.QueryContext(ctx, "SELECT * FROM nodes WHERE parent = ? ORDER BY id", parent)
		if err != nil {
			return "", err
		}
		defer func() { _ = rows.Close() }()
		columns, err := rows.ColumnTypes()
		for err == nil && rows.Next() {
			var id int
			var children string
			if err = rows.Scan([]any{&id, new(any), new(any)}[:len(columns)]...); err == nil {
				children, err = tree(ctx, tx, id)
			}
			text += fmt.Sprintf("%d %s(%s)", id, columns[len(columns)-1].DatabaseTypeName(), children)
		}
		if err != nil {
			return "", err
		}
		return text, rows.Err()
	}
	for _, step := range [][2]string{
		{"CREATE TABLE nodes (id int, parent int); INSERT INTO nodes VALUES (1, 0), (2, 1), (3, 0)", "1 INT(2 INT())3 INT()"},
		{"DELETE FROM nodes WHERE id = 2", "1 INT()3 INT()"},
		{"ALTER TABLE nodes ADD name text", "1 TEXT()3 TEXT()"},
	} {
		if _, err := db.ExecContext(t.Context(), step[0]); err != nil {
			t.Fatal(err)
		}
		var got string
		_, err := s.ReadRows(t.Context(), store.RowsRead{Read: func(ctx context.Context, tx any) (err error) {
			got, err = tree(ctx, tx.(*sql.Tx), 0)
			return err
		}})
		if got != step[1] || err != nil {
			t.Errorf("after %s: got %q, %v, want %q", step[0], got, err, step[1])
		}
	}
}

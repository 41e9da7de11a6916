package table

import (
	"context"
	"database/sql"
	"slices"
	"sync"
)

// DroppedFiles has the keys of the files that Update has replaced, and of those in the rows of Delete. That may have been rolled back, or
// another row may have the same file, so only ForgetFile decides whether a file goes.
type DroppedFiles struct {
	mu   sync.Mutex
	keys []string
}

type droppedFilesKey struct{}

// WatchFiles returns a context with which Update and Delete note the files that they drop.
func WatchFiles(ctx context.Context) (context.Context, *DroppedFiles) {
	dropped := &DroppedFiles{}
	return context.WithValue(ctx, droppedFilesKey{}, dropped), dropped
}

// Keys returns the keys that are noted so far.
func (d *DroppedFiles) Keys() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.keys)
}

func (d *DroppedFiles) add(key string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.keys = append(d.keys, key)
}

// UnusedFiles returns the keys of all stored files that no row has. That includes the files of rows that a cascade or another program
// has deleted.
func UnusedFiles(ctx context.Context, db Querier) ([]string, error) {
	q, err := unusedFiles(ctx, db)
	if err != nil {
		return nil, err
	}
	var keys []string
	err = forEach(ctx, db, q, "", scanValue[string], func(key string) { keys = append(keys, key) })
	return keys, err
}

// ForgetFile removes a file from stored_files unless a row has it. It reports whether the file is forgotten, now or by an earlier call.
// If so, delete its content after the commit.
func ForgetFile(ctx context.Context, tx *sql.Tx, key string) (bool, error) {
	q, err := unusedFiles(ctx, tx)
	if err != nil {
		return false, err
	}
	q.Where("store_key = ?", key)
	if _, err := write(ctx, tx, "DELETE FROM stored_files WHERE "+q.where(), q.args); err != nil {
		return false, err
	}
	var isForgotten bool
	err = tx.QueryRowContext(ctx, `SELECT NOT EXISTS (SELECT 1 FROM stored_files WHERE store_key = $1)`, key).Scan(&isForgotten)
	return isForgotten, err
}

func unusedFiles(ctx context.Context, db Querier) (Query, error) {
	holders, err := readFileHolders(ctx, db)
	q := Query{Select: "store_key", From: "stored_files"}
	for _, h := range holders {
		q.Where("NOT EXISTS (SELECT 1 FROM " + h.From + " AS holder WHERE holder." + quote(h.Column) + " = stored_files.description)")
	}
	return q, err
}

// fileHolder is a column that refers to stored_files.
type fileHolder struct {
	Table  string `db:"table_name"`
	From   string `db:"table_sql"`
	Column string `db:"column_name"`
}

// readFileHolders asks the catalog, which also knows the columns of a newer build, and the tables that have no resource.
func readFileHolders(ctx context.Context, db Querier) ([]fileHolder, error) {
	const onSQLite = `
		SELECT t.name AS table_name, format('"%w"', t.name) AS table_sql, k."from" AS column_name
		FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
		WHERE t.type = 'table' AND lower(k."table") = 'stored_files'`
	const onPostgres = `
		SELECT t.relname AS table_name, t.oid::regclass::text AS table_sql, a.attname AS column_name
		FROM pg_constraint k
		JOIN pg_class t ON t.oid = k.conrelid
		JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = k.conkey[1]
		WHERE k.confrelid = 'stored_files'::regclass AND k.conparentid = 0`
	isPostgres, err := isPostgres(ctx, db)
	switch {
	case err != nil:
		return nil, err
	case isPostgres:
		return ReadAll[fileHolder](ctx, db, onPostgres)
	}
	return ReadAll[fileHolder](ctx, db, onSQLite)
}

// isPostgres calls a function of search.go, which is false on SQLite.
func isPostgres(ctx context.Context, db Querier) (bool, error) {
	return ReadOne(ctx, db, Query{Select: "search_uses_hints()", From: "(SELECT 1) AS one"}, scanValue[bool])
}

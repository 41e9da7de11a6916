package table

import (
	"context"
	"database/sql"
	_ "embed"
	"fmt"

	"github.com/lockstep-go/lockstep/table/internal/collation"
	"github.com/lockstep-go/lockstep/table/internal/search"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

//go:embed tables.sql
var tablesSQL string

// Prepare gives a database the SQL functions of the search, and the collation reader, which orders texts in the locale's language. Call
// it at each start, before the migrations, whose indexes may use both. The locale may be nil.
//
// On PostgreSQL it creates them in the current schema, which needs a database in UTF-8 and a server with ICU. After a change of the
// language, it rebuilds the indexes that have the collation. On SQLite, importing this package gives them to all connections of
// modernc.org/sqlite, and Prepare sets the language for the whole process.
func Prepare(ctx context.Context, db *sql.DB, locale *Locale) error {
	filled, err := locale.fill()
	if err != nil {
		return err
	}
	isPostgres, err := statement.IsPostgres(ctx, db)
	if err != nil {
		return err
	}
	if !isPostgres {
		collation.SetOnSQLite(filled.Tag)
		return nil
	}
	if _, err := db.ExecContext(ctx, oneAtATime+search.CreateOnPostgres+";"+collation.CreateOnPostgres(filled.Language)); err != nil {
		return fmt.Errorf("prepare the search and the order of texts, which need a database in UTF-8 and a server with ICU: %w", err)
	}
	return nil
}

// oneAtATime begins a script for PostgreSQL, which runs in one transaction. Two processes that create the same thing at once would fail.
const oneAtATime = `SELECT pg_advisory_xact_lock(hashtext('lockstep table'));`

// CreateTables creates the tables of an [Engine], unless the database has them: stored_files, row_history, deleted_rows,
// deleted_row_files, csv_imports and four whose names begin with csv_import_. Call it at each start, before the migrations, because the
// column of a file refers to stored_files. An application of "lockstep new" has migrations for them instead.
//
// If a table has a History and its scope has a Column, add that column to row_history and deleted_rows in a migration.
func CreateTables(ctx context.Context, db *sql.DB) error {
	isPostgres, err := statement.IsPostgres(ctx, db)
	if err != nil {
		return err
	}
	script := tablesSQL
	if isPostgres {
		script = oneAtATime + script
	}
	if _, err := db.ExecContext(ctx, script); err != nil {
		return fmt.Errorf("create the tables for files, imports and histories: %w", err)
	}
	return nil
}

package table

import (
	"context"
	"database/sql"
	_ "embed"
	"fmt"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/table/internal/collation"
	"github.com/lockstep-go/lockstep/table/internal/search"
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
	dialect, err := sqldialect.Of(ctx, db)
	if err != nil {
		return err
	}
	if dialect == sqldialect.SQLite {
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
// deleted_row_files, row_runs, csv_imports and four whose names begin with csv_import_. Call it at each start, before the migrations, because the
// column of a file refers to stored_files. An application of "lockstep new" has migrations for them instead.
//
// If a table has a History and its scope has a Column, add that column to row_history and deleted_rows in a migration.
func CreateTables(ctx context.Context, db *sql.DB) error {
	dialect, err := sqldialect.Of(ctx, db)
	if err != nil {
		return err
	}
	if _, err := db.ExecContext(ctx, dialect.Choose("", oneAtATime)+tablesSQL); err != nil {
		return fmt.Errorf("create the tables for files, imports, histories and runs: %w", err)
	}
	return nil
}

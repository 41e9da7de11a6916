package site

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/table"
)

// inspectionTimeout limits the wait for a database that does not answer.
const inspectionTimeout = 5 * time.Second

// ownSchemaAdvice frees all names for the application on PostgreSQL.
const ownSchemaAdvice = `run "CREATE SCHEMA myapp", and put it first in DATABASE_URL, as in postgres://…?search_path=myapp,public; ` +
	`PgBouncer refuses that, so there give the application an account of its own, and run "ALTER ROLE myapp SET search_path = myapp, public"`

// These statements list the names in the schema in which the application creates its tables.
const (
	sqliteNames   = `SELECT name, true AS is_table FROM sqlite_schema WHERE type = 'table'`
	postgresNames = `
		SELECT tablename AS name, true AS is_table FROM pg_tables WHERE schemaname = current_schema()
		UNION SELECT proname, false FROM pg_proc JOIN pg_namespace n ON n.oid = pronamespace WHERE nspname = current_schema()
		UNION SELECT collname, false FROM pg_collation JOIN pg_namespace n ON n.oid = collnamespace WHERE nspname = current_schema()`
)

// replacedOnPostgres has the names of the functions and the collation that table.Prepare creates.
var replacedOnPostgres = []string{"fold", "has_words", "reader", "search_finds", "search_form", "search_is_ascii", "search_uses_hints"}

// schemaEntry is a table, or else a function or a collation.
type schemaEntry struct {
	Name    string `db:"name"`
	IsTable bool   `db:"is_table"`
}

// checkFirstStart returns an error if the first start would take another program's migrations for its own, or replace its functions. It
// only reads. It accepts a database that it cannot open, because sqldb.Open then creates it, or explains why it cannot.
func checkFirstStart(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, inspectionTimeout)
	defer cancel()
	db, statement, err := openForInspection(address)
	if err != nil {
		return nil
	}
	defer func() { _ = db.Close() }() // nothing was written
	entries, err := table.ReadAll[schemaEntry](ctx, db, statement)
	if err != nil || wasUsedByApplication(entries) {
		return nil
	}
	for _, entry := range entries {
		if !entry.IsTable && slices.Contains(replacedOnPostgres, entry.Name) {
			return fmt.Errorf("the application would replace another program's function or collation %s: %s", entry.Name, ownSchemaAdvice)
		}
	}
	if !slices.Contains(entries, schemaEntry{gooseTableName, true}) {
		return nil
	}
	var hasVersions bool
	err = db.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM `+gooseTableName+` WHERE version_id > 0)`).Scan(&hasVersions)
	if err != nil || !hasVersions {
		return err
	}
	advice := `in migrate.go, change gooseTableName to "app_migrations", and pass it to goose.NewProvider with the option goose.WithTableName`
	if isPostgres(address) {
		advice = ownSchemaAdvice
	}
	return errors.New("another program keeps its migrations in " + gooseTableName + ", so the application would skip its own: " + advice)
}

// wasUsedByApplication reports whether the application has started on a database, or the command goose has applied its migrations.
// Each start creates Lockstep's tables before anything else, so the answer does not depend on what the migrations have become.
func wasUsedByApplication(entries []schemaEntry) bool {
	hasStarted := slices.ContainsFunc(entries, func(e schemaEntry) bool { return e.IsTable && strings.HasPrefix(e.Name, "lockstep_") })
	return hasStarted || slices.Contains(entries, schemaEntry{"attempts", true}) && slices.Contains(entries, schemaEntry{"browsers", true})
}

// openForInspection returns a pool that creates nothing, and the statement that lists its names.
func openForInspection(address string) (*sql.DB, string, error) {
	if isPostgres(address) {
		cfg, err := pgxpool.ParseConfig(address)
		if err != nil {
			return nil, "", err
		}
		return stdlib.OpenDB(*cfg.ConnConfig), postgresNames, nil
	}
	file, err := sqlite.File(address)
	if err != nil {
		return nil, "", err
	}
	db, err := sql.Open("sqlite", "file:"+url.PathEscape(file)+"?mode=ro&_pragma=busy_timeout(5000)")
	return db, sqliteNames, err
}

package sitetest

import (
	"context"
	"database/sql"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/sqldb"
)

// existingTables has the definitions that "lockstep generate --table" has written. No migration creates these tables.
const existingTables = "testdata/tables.sql"

// sqliteUUID stands for PostgreSQL's gen_random_uuid().
const sqliteUUID = `printf('%08x-0000-4000-8000-%012x', random() & 0xffffffff, random() & 0xffffffffffff)`

// postgresComment matches the start of a statement that only PostgreSQL runs.
var postgresComment = regexp.MustCompile(`(?m)^[ \t]*-- postgres: +(CREATE|ALTER|DROP|ANALYZE)\b`)

// withExistingTables creates the tables that the real database had before the first migration. It returns the address.
func withExistingTables(t *testing.T, address string) string {
	Must(t, createExistingTables(t.Context(), address))
	return address
}

func createExistingTables(ctx context.Context, address string) error {
	content, err := os.ReadFile(filepath.Join(Folder(), existingTables))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	driver, script := "sqlite", "BEGIN;\n"+strings.ReplaceAll(string(content), "gen_random_uuid()", sqliteUUID)+"\nCOMMIT;"
	if sqldb.IsPostgres(address) {
		driver, script = "pgx", postgresComment.ReplaceAllString(string(content), "$1")
	}
	db, err := sql.Open(driver, address)
	if err != nil {
		return err
	}
	_, err = db.ExecContext(ctx, script)
	return errors.Join(err, db.Close())
}

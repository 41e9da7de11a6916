package sitetest

import (
	"context"
	"crypto/rand"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"
)

// EmptyDatabase returns the address of a SQLite file, or of a new schema in the PostgreSQL database that TEST_DATABASE_URL names.
// A bubble always gets SQLite, because a server does not follow its clock.
func EmptyDatabase(t *testing.T) string {
	address := os.Getenv("TEST_DATABASE_URL")
	if address == "" || InBubble() {
		return withExistingTables(t, filepath.Join(t.TempDir(), "app.db"))
	}
	pool, err := pgxpool.New(t.Context(), address)
	Must(t, err)
	schema := "test_" + strings.ToLower(rand.Text())
	_, err = pool.Exec(t.Context(), `CREATE SCHEMA `+schema)
	Must(t, err)
	t.Cleanup(func() {
		_, err := pool.Exec(context.Background(), `DROP SCHEMA `+schema+` CASCADE`)
		Must(t, err)
		pool.Close()
	})
	parsed, err := url.Parse(address)
	Must(t, err)
	query := parsed.Query()
	query.Set("search_path", schema)
	parsed.RawQuery = query.Encode()
	return withExistingTables(t, parsed.String())
}

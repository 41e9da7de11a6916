package storetest

import (
	"context"
	"crypto/rand"
	"database/sql"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"sync"
	"testing"
	"time"
)

// servers holds the differences between database servers, by database/sql driver name.
var servers = map[string]struct{ dialect, required, drop string }{
	"pgx":   {"postgres", "LOCKSTEP_TEST_REQUIRE_POSTGRES", " WITH (FORCE)"},
	"mysql": {"mysql", "LOCKSTEP_TEST_REQUIRE_MYSQL", ""},
}

var swept sync.Map // drivers for which DropStale has run

// Empty creates a database on a server, drops it when the test ends, and returns its name (see Database). If there is no server,
// the test is skipped, or fails if a server is required. The driver is "pgx" or "mysql".
func Empty(t testing.TB, driver, dsn, kind string) (name string) {
	t.Helper()
	of := servers[driver]
	server, err := sql.Open(driver, dsn)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	if _, done := swept.LoadOrStore(driver, true); !done {
		DropStale(t.Context(), server, of.dialect)
	}
	name = Database(kind)
	if _, err := server.ExecContext(t.Context(), "CREATE DATABASE "+name); err != nil {
		if os.Getenv(of.required) == "1" {
			t.Fatalf("no server to run on: %v", err)
		}
		t.Skipf("no server to run on, see LOCKSTEP_TEST_POSTGRES and LOCKSTEP_TEST_MYSQL: %v", err)
	}
	t.Cleanup(func() {
		if _, err := server.ExecContext(context.Background(), "DROP DATABASE "+name+of.drop); err != nil {
			t.Errorf("drop the test's database: %v", err)
		}
	})
	return name
}

// Database returns a name for a test database. The name contains the current time, which DropStale uses.
func Database(kind string) string {
	id := make([]byte, 4)
	rand.Read(id)
	return fmt.Sprintf("lockstep_%s_%d_%x", kind, time.Now().Unix(), id)
}

var madeAt = regexp.MustCompile(`^lockstep_[a-z0-9_]*?_(\d{10})(?:_|$)`)

// stale reports whether Database returned name more than an hour before now.
func stale(name string, now time.Time) bool {
	m := madeAt.FindStringSubmatch(name)
	if m == nil {
		return false
	}
	made, err := strconv.ParseInt(m[1], 10, 64)
	return err == nil && now.Sub(time.Unix(made, 0)) > time.Hour
}

// DropStale drops the databases that killed tests left on a server: those that Database named more than an hour ago and that
// have no connections. The dialect is that of a store. Errors are ignored, because another process may be dropping them too.
func DropStale(ctx context.Context, server *sql.DB, dialect string) {
	list := `SELECT schema_name FROM information_schema.schemata s WHERE schema_name LIKE 'lockstep%'
		AND NOT EXISTS (SELECT 1 FROM information_schema.processlist p WHERE p.db = s.schema_name)`
	if dialect == "postgres" {
		list = `SELECT datname FROM pg_catalog.pg_database d WHERE datname LIKE 'lockstep%'
			AND NOT EXISTS (SELECT 1 FROM pg_catalog.pg_stat_activity a WHERE a.datname = d.datname)`
	}
	rows, err := server.QueryContext(ctx, list)
	if err != nil {
		return
	}
	defer rows.Close()
	var names []string
	for rows.Next() {
		var name string
		if rows.Scan(&name) == nil && stale(name, time.Now()) {
			names = append(names, name)
		}
	}
	rows.Close()
	for _, name := range names {
		_, _ = server.ExecContext(ctx, "DROP DATABASE "+name)
	}
}

package model_test

import (
	"log/slog"
	"os"
	"path"
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/servertest"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

var discard = slog.New(slog.DiscardHandler)

func TestMain(m *testing.M) {
	code := m.Run()
	servertest.Postgres.Drop()
	servertest.MySQL.Drop()
	os.Exit(code)
}

// serverOf returns the server that the last element of a test's name selects, or nil for SQLite.
func serverOf(t *testing.T) *servertest.Server {
	switch path.Base(t.Name()) {
	case "postgres":
		return servertest.Postgres
	case "mysql":
		return servertest.MySQL
	}
	return nil
}

// onEach runs a test in the subtests /sqlite, /postgres and /mysql. A server runs only a sample of the tests.
func onEach(t *testing.T, test func(t *testing.T)) {
	t.Helper()
	t.Run("sqlite", test)
	for _, name := range []string{"postgres", "mysql"} {
		t.Run(name, func(t *testing.T) {
			server := serverOf(t)
			server.SkipOutsideSample(t)
			server.Require(t)
			t.Cleanup(func() {
				if err := server.Empty(1); err != nil {
					t.Errorf("empty the database for the next test: %v", err)
				}
			})
			test(t)
		})
	}
}

// openStore opens the test's database without durable commits. On SQLite, each call opens a new one.
func openStore(t *testing.T) store.Store {
	t.Helper()
	return open(t, ":memory:", " options='-c synchronous_commit=off'")
}

// openShared opens the test's database n times, as n processes would.
func openShared(t *testing.T, n int) (stores []store.Store) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "shared.db")
	for range n {
		stores = append(stores, open(t, file, ""))
	}
	return stores
}

func open(t *testing.T, sqliteFile, postgresOptions string) store.Store {
	t.Helper()
	var db store.Store
	var err error
	switch server := serverOf(t); server {
	case servertest.Postgres:
		db, err = postgres.Open(t.Context(), server.DSN+postgresOptions, postgres.Config{Schema: servertest.Place(1), Logger: discard})
	case servertest.MySQL:
		db, err = mysql.Open(t.Context(), server.DSN, mysql.Config{Prefix: servertest.Place(1) + "_", Logger: discard})
	default:
		db, err = sqlite.Open(t.Context(), sqliteFile)
	}
	if err != nil {
		t.Fatalf("open database: %v", err)
	}
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Errorf("close database: %v", err)
		}
	})
	return db
}

package runtime_test

import (
	"context"
	"database/sql"
	"path/filepath"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// inSQLite is in memory unless a test needs durability. It uses the clock of this process.
var inSQLite = &database{
	name: "sqlite", durabilityWarning: "in memory", statements: 18, ownsTransactions: true, locks: true, writeLimit: 2 * time.Second,
	begin: func(ctx context.Context, db store.Store, f func(ctx context.Context, tx appTx) error) error {
		return db.(*sqlite.Store).Write(ctx, func(ctx context.Context, tx *sql.Tx) error { return f(ctx, sqlAppTx{tx, sqlite.Tx}) })
	},
	open: func(t testing.TB, _, n int, durable bool) (stores []store.Store) {
		path := ":memory:"
		if durable {
			path = filepath.Join(t.TempDir(), "shared.db")
		}
		for range n {
			db, err := sqlite.Open(t.Context(), path)
			if err != nil {
				t.Fatalf("open database: %v", err)
			}
			stores = append(stores, db)
		}
		return stores
	},
}

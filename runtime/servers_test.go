package runtime_test

import (
	"context"
	"database/sql"
	"log/slog"
	"os"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/servertest"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// inPostgres turns synchronous_commit off unless a test needs durability.
var inPostgres = &database{
	name: "postgres", durabilityWarning: "synchronous_commit", statements: 23, writeLimit: 5 * time.Second,
	server: servertest.Postgres,
	begin: func(ctx context.Context, _ store.Store, f func(ctx context.Context, tx appTx) error) error {
		conn, err := pgx.Connect(ctx, servertest.Postgres.DSN)
		if err != nil {
			return err
		}
		defer conn.Close(context.Background())
		return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error { return f(ctx, pgxAppTx{tx}) })
	},
	open: func(t testing.TB, number, n int, durable bool) []store.Store {
		dsn := servertest.Postgres.DSN
		if !durable {
			dsn += " options='-c synchronous_commit=off'"
		}
		return openServer(t, n, func(bubble bool) (store.Store, error) {
			// LISTEN is off in a bubble, because a goroutine that waits for the network stops the bubble's clock.
			return postgres.Open(t.Context(), dsn, postgres.Config{Schema: servertest.Place(number), NoNotify: bubble, Logger: slog.New(slog.DiscardHandler)})
		})
	},
}

var inMySQL = &database{
	name: "mysql", statements: 15, writeLimit: 5 * time.Second,
	server: servertest.MySQL,
	begin: func(ctx context.Context, _ store.Store, f func(ctx context.Context, tx appTx) error) error {
		db, err := sql.Open("mysql", servertest.MySQL.DSN)
		if err != nil {
			return err
		}
		defer db.Close()
		tx, err := db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer tx.Rollback()
		if err := f(ctx, sqlAppTx{tx, mysql.Tx}); err != nil {
			return err
		}
		return tx.Commit()
	},
	open: func(t testing.TB, number, n int, _ bool) []store.Store {
		return openServer(t, n, func(bool) (store.Store, error) {
			return mysql.Open(t.Context(), servertest.MySQL.DSN, mysql.Config{Prefix: servertest.Place(number) + "_", Logger: slog.New(slog.DiscardHandler)})
		})
	},
}

func openServer(t testing.TB, n int, open func(bubble bool) (store.Store, error)) (stores []store.Store) {
	t.Helper()
	bubble := databaseOf(t).bubble
	for range n {
		db, err := open(bubble)
		if err != nil {
			t.Fatalf("open database: %v", err)
		}
		stores = append(stores, db)
	}
	if bubble {
		followBubbleClock(t, stores)
	}
	return stores
}

func TestMain(m *testing.M) {
	code := m.Run()
	servertest.Postgres.Drop()
	servertest.MySQL.Drop()
	os.Exit(code)
}

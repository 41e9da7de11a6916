package postgres_test

import (
	"context"
	"database/sql"
	"errors"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// endless sends two rows that are larger than the server's buffer, and then sleeps.
const endless = "SELECT repeat('x', 100000) FROM generate_series(1, 2) UNION ALL SELECT pg_sleep(3600)::text"

// awaitEndless waits until the server shows n sessions that execute that query.
func awaitEndless(t *testing.T, n int) {
	t.Helper()
	const sessions = " FROM pg_stat_activity WHERE datname = current_database() AND state = 'active' AND query = $1"
	p := pool(t, dsn(t))
	for end := time.Now().Add(20 * time.Second); ; time.Sleep(10 * time.Millisecond) {
		var found int
		if err := p.QueryRow(t.Context(), "SELECT count(*)"+sessions, endless).Scan(&found); err != nil {
			t.Fatal(err)
		}
		if found == n {
			return
		}
		if time.Now().After(end) {
			_, _ = p.Exec(t.Context(), "SELECT pg_terminate_backend(pid)"+sessions, endless)
			t.Fatalf("the server executes %d endless statements, want %d", found, n)
		}
	}
}

// onLimitedStores runs a test with and without a pooler, which passes on cancel requests only while its client is connected.
func onLimitedStores(t *testing.T, test func(t *testing.T, s store.Store)) {
	cfg := postgres.Config{Schema: newSchema(), WriteLimit: 300 * time.Millisecond}
	t.Run("direct", func(t *testing.T) { test(t, open(t, dsn(t), cfg)) })
	t.Run("pooler", func(t *testing.T) { test(t, open(t, pooled(t)+" default_query_exec_mode=exec", cfg)) })
}

func TestQ15_ServerEndsTheStatementOfARead(t *testing.T) {
	reads := map[string]func(ctx context.Context, tx any) error{
		"sql": func(_ context.Context, tx any) error { return tx.(*sql.Tx).QueryRow(endless).Scan(new(string)) },
		"pgx": func(ctx context.Context, tx any) error { return tx.(pgx.Tx).QueryRow(ctx, endless).Scan(new(string)) },
		"pgx with another context": func(_ context.Context, tx any) error {
			return tx.(pgx.Tx).QueryRow(context.Background(), endless).Scan(new(string))
		},
	}
	onLimitedStores(t, func(t *testing.T, s store.Store) {
		for name, read := range reads {
			t.Run(name, func(t *testing.T) {
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				failed := make(chan error, 1)
				go func() {
					_, err := s.ReadRows(ctx, store.RowsRead{SQL: name == "sql", Read: read})
					failed <- err
				}()
				awaitEndless(t, 1)
				cancel()
				awaitEndless(t, 0)
				if <-failed == nil {
					t.Error("the read has succeeded")
				}
			})
		}
	})
}

func TestG11_ServerEndsTheStatementOfAnAction(t *testing.T) {
	onLimitedStores(t, func(t *testing.T, s store.Store) {
		for _, ignoresLimit := range []bool{false, true} {
			c := finishing(claimed(t, s, newID()))
			c.Action = func(ctx context.Context, tx actors.Tx) error {
				if ignoresLimit {
					ctx = context.Background()
				}
				return postgres.Unwrap(tx).QueryRow(ctx, endless).Scan(new(string))
			}
			if err := s.Flush(t.Context(), &store.Flush{Commits: []*store.Commit{c}}); err != nil {
				t.Fatal(err)
			}
			if _, ok := errors.AsType[*store.WriteLimit](c.Err); !ok {
				t.Errorf("the outcome is %s, %v", c.Outcome, c.Err)
			}
			awaitEndless(t, 0)
		}
	})
}

package postgres_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// The function waits behind another session, which waits for the holder.
func TestO18_WaitForALockNamesTheSessionAtTheHeadOfTheQueue(t *testing.T) {
	others := pool(t, dsn(t, "application_name=nightly"))
	holder, err := others.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = holder.Rollback(context.Background()) }()
	var pid int
	if err := holder.QueryRow(t.Context(), "SELECT pg_backend_pid(), pg_advisory_xact_lock(6501)").Scan(&pid, nil); err != nil {
		t.Fatal(err)
	}
	go func() {
		_, _ = others.Exec(t.Context(), "SELECT pg_advisory_xact_lock(6502), pg_advisory_xact_lock(6501)")
	}()
	named := fmt.Sprintf(`waited for a lock held by session %d (application "nightly", role `, pid)

	onLimitedStores(t, func(t *testing.T, s store.Store) {
		write := func(statement string) error {
			_, err := s.WriteRows(t.Context(), rowsWrite(newID(), func(ctx context.Context, tx pgx.Tx) error {
				_, err := tx.Exec(ctx, statement)
				return err
			}))
			return err
		}
		act := func(statement string) error {
			c := finishing(claimed(t, s, newID()))
			c.Action = func(ctx context.Context, tx actors.Tx) error {
				_, err := postgres.Unwrap(tx).Exec(ctx, statement)
				return err
			}
			if err := s.Flush(t.Context(), &store.Flush{Commits: []*store.Commit{c}}); err != nil {
				return err
			}
			return c.Err
		}
		for _, run := range []func(string) error{write, act} {
			var err error // on a busy machine, the server may not answer the store's question within the limit
			for end := time.Now().Add(20 * time.Second); !strings.Contains(fmt.Sprint(err), named) && time.Now().Before(end); {
				err = run("SELECT pg_advisory_xact_lock(6502)")
			}
			if _, ok := errors.AsType[*store.WriteLimit](err); !ok || !strings.Contains(err.Error(), named) || strings.Contains(err.Error(), "advisory") {
				t.Errorf("got %v, want a WriteLimit with %s", err, named)
			}
		}
		if err := write("SELECT pg_sleep(60)"); err == nil || strings.Contains(err.Error(), "lock") {
			t.Errorf("a slow statement has got %v", err)
		}
	})
}

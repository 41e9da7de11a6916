package postgres_test

import (
	"context"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// host is the application that a commit action is part of.
type host struct{}

func (host) Exec(ctx context.Context, tx actors.Tx, statement string) error {
	_, err := postgres.Unwrap(tx).Exec(ctx, statement)
	return err
}

func (host) End(ctx context.Context, tx actors.Tx, commit bool) error {
	if commit {
		return postgres.Unwrap(tx).Commit(ctx)
	}
	return postgres.Unwrap(tx).Rollback(ctx)
}

func (host) Deadlock() string {
	return "DO $$ BEGIN RAISE EXCEPTION 'deadlock' USING ERRCODE = '40P01'; END $$"
}

func (host) Slow() string { return "SELECT pg_sleep(60)" }

func (o opened) Ledger(t *testing.T) string {
	t.Helper()
	table := o.cfg.Schema + ".ledger"
	if _, err := pool(t, o.dsn).Exec(t.Context(), "CREATE TABLE "+table+" (line text PRIMARY KEY)", pgx.QueryExecModeExec); err != nil {
		t.Fatal(err)
	}
	return table
}

func (o opened) Lines(t *testing.T, table string) []string {
	t.Helper()
	rows, err := pool(t, o.dsn).Query(t.Context(), "SELECT line FROM "+table+" ORDER BY line", pgx.QueryExecModeExec)
	if err != nil {
		t.Fatal(err)
	}
	all, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// The store cannot intercept statements that end the transaction. The attempt fails permanently, so that their writes are not
// committed twice. Later flushes are not affected.
func TestG12_ActionThatEndsTransactionBySQLFailsPermanently(t *testing.T) {
	o := openNew(t)
	table := o.Ledger(t)
	for _, script := range [][]string{{"COMMIT"}, {"ROLLBACK"}, {"COMMIT", "BEGIN"}} {
		a := claimed(t, o, newID())
		c := finishing(a)
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			for _, statement := range append([]string{"INSERT INTO " + table + " VALUES ('" + a.ID + "')"}, script...) {
				if err := o.Exec(ctx, tx, statement); err != nil {
					return err
				}
			}
			return nil
		}
		flushed(t, o, &store.Flush{Commits: []*store.Commit{c}})
		if c.Outcome != store.Failed || !actors.IsPermanent(c.Err) {
			t.Errorf("%q: %s, %v", script, c.Outcome, c.Err)
		}
		c.Action = func(context.Context, actors.Tx) error { return nil }
		if flushed(t, o, &store.Flush{Commits: []*store.Commit{c}}); c.Outcome != store.Done {
			t.Errorf("%q, afterwards: %s, %v", script, c.Outcome, c.Err)
		}
	}
}

// An action runs with the connection's own settings, not with those of the store's statements.
func TestG11_ActionsHaveTheirOwnSettings(t *testing.T) {
	o := openNew(t)
	a := claimed(t, o, "a")
	c := finishing(a)
	c.Action = func(ctx context.Context, tx actors.Tx) error {
		for name, want := range map[string]string{"enable_seqscan": "on", "plan_cache_mode": "auto", "lock_timeout": "0", "transaction_isolation": "read committed"} {
			var got string
			if err := postgres.Unwrap(tx).QueryRow(ctx, "SELECT current_setting('"+name+"')").Scan(&got); err != nil || got != want {
				t.Errorf("%s is %q, %v", name, got, err)
			}
		}
		inner, err := postgres.Unwrap(tx).Begin(ctx) // the action may end a nested transaction
		if err != nil {
			return err
		}
		if _, err := inner.Exec(ctx, "SELECT 1/0"); err == nil {
			t.Error("1/0 has a value")
		}
		return inner.Rollback(ctx)
	}
	if flushed(t, o, &store.Flush{Commits: []*store.Commit{c}}); c.Outcome != store.Done {
		t.Errorf("%s, %v", c.Outcome, c.Err)
	}
}

// claimed enqueues a message and claims it.
func claimed(t *testing.T, s store.Store, actor string) *store.ClaimedActor {
	t.Helper()
	e := &store.Enqueue{
		Message: store.Message{
			ID: newID(), Type: "cart", ActorID: actor, Operation: "add", Arguments: []byte("1"), Origin: store.FromClient, MaxAttempts: 3,
		},
		Claim: &store.Claim{Owner: "p", Token: newID(), Lease: 30 * time.Second},
	}
	flushed(t, s, &store.Flush{Enqueues: []*store.Enqueue{e}})
	if e.Claimed == nil {
		t.Fatalf("not claimed: %s, %v", e.Outcome, e.Err)
	}
	return e.Claimed
}

func finishing(a *store.ClaimedActor) *store.Commit {
	return &store.Commit{
		Fence: a.Fence, Message: a.ID, Sequence: a.Sequence, Status: store.Completed, Result: []byte("1"), State: []byte("{}"), Version: 1,
	}
}

func flushed(t *testing.T, s store.Store, f *store.Flush) {
	t.Helper()
	if err := s.Flush(t.Context(), f); err != nil {
		t.Fatal(err)
	}
}

func newID() string { return uuid.Must(uuid.NewV7()).String() }

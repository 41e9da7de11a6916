package postgres_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

func rowsWrite(key string, f func(context.Context, pgx.Tx) error) store.RowsWrite {
	return store.RowsWrite{Key: key, Keep: time.Hour, Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
		return json.RawMessage("1"), f(ctx, tx.(pgx.Tx))
	}}
}

// Each write adds a line with the number of lines before it. Only serializable transactions that are tried again get all numbers right.
func TestS1_WritesHaveTheApplicationsIsolationAndRetryItsFailures(t *testing.T) {
	o := open(t, dsn(t, "default_transaction_isolation=serializable"), postgres.Config{Schema: newSchema(), WriteLimit: 30 * time.Second})
	table := o.Ledger(t)
	var callers sync.WaitGroup
	for i := range 8 { // each key twice
		callers.Go(func() {
			_, err := o.WriteRows(t.Context(), rowsWrite(fmt.Sprint(i/2), func(ctx context.Context, tx pgx.Tx) error {
				_, err := tx.Exec(ctx, "INSERT INTO "+table+" SELECT count(*) FROM "+table)
				return err
			}))
			if err != nil {
				t.Error(err)
			}
		})
	}
	callers.Wait()
	if got := strings.Join(o.Lines(t, table), " "); got != "0 1 2 3" {
		t.Errorf("the lines are %s", got)
	}
}

func TestS1_WriteThatCannotCommitFailsAndLeavesItsKeyUnused(t *testing.T) {
	o := open(t, dsn(t), postgres.Config{Schema: newSchema(), WriteLimit: 30 * time.Second})
	for text, f := range map[string]func(context.Context, pgx.Tx) error{
		"duplicate key": func(ctx context.Context, tx pgx.Tx) error {
			_, err := tx.Exec(ctx, "CREATE TEMP TABLE late (n int UNIQUE DEFERRABLE INITIALLY DEFERRED); INSERT INTO late VALUES (1), (1)")
			return err
		},
		"ignored an error": func(ctx context.Context, tx pgx.Tx) error {
			_, _ = tx.Exec(ctx, "SELECT 1/0")
			return nil
		},
		"did not close its rows": func(ctx context.Context, tx pgx.Tx) error {
			_, err := tx.Query(ctx, "SELECT 1")
			return err
		},
	} {
		_, err := o.WriteRows(t.Context(), rowsWrite(text, f))
		if _, failed := errors.AsType[*store.WriteFailed](err); !failed || !strings.Contains(err.Error(), text) {
			t.Errorf("got %v, want a WriteFailed with %q", err, text)
		}
		if again, err := o.WriteRows(t.Context(), rowsWrite(text, func(context.Context, pgx.Tx) error { return nil })); err != nil || again.Repeated {
			t.Errorf("after %q: %+v, %v", text, again, err)
		}
	}
}

// A transaction with one snapshot cannot see an actor that another one has created since, so only a new transaction can send to it.
func TestS1_WriteIsRetriedIfItsSnapshotLacksTheActorThatItSendsTo(t *testing.T) {
	o := open(t, dsn(t, "default_transaction_isolation='repeatable read'"), postgres.Config{Schema: newSchema(), WriteLimit: 30 * time.Second})
	send := func(id string, before func()) (store.Outcome, error) {
		e := &store.Enqueue{}
		_, err := o.WriteRows(t.Context(), store.RowsWrite{Key: id, Write: func(ctx context.Context, _ any, tx actors.Tx) (json.RawMessage, error) {
			before()
			e.Message = store.Message{
				ID: id, Type: "mail", ActorID: "welcome", Operation: "send", Arguments: json.RawMessage("1"), Origin: store.FromClient,
				IdempotencyKey: "welcome", Fingerprint: "1", MaxAttempts: 1,
			}
			return json.RawMessage("1"), o.EnqueueTx(ctx, tx, e)
		}})
		return e.Outcome, err
	}
	outcome, err := send("slow", sync.OnceFunc(func() {
		if _, err := send("fast", func() {}); err != nil {
			t.Error(err)
		}
	}))
	if err != nil || outcome != store.Duplicate {
		t.Errorf("got %q and %v, want a duplicate", outcome, err)
	}
}

func TestS1_WriteThatGaveUpItsKeyCannotCommitAfterARepeatHas(t *testing.T) {
	o := open(t, dsn(t), postgres.Config{Schema: newSchema(), WriteLimit: 30 * time.Second})
	table := o.Ledger(t)
	insert := func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, "INSERT INTO "+table+" VALUES (gen_random_uuid()::text)")
		return err
	}
	_, err := o.WriteRows(t.Context(), rowsWrite("key", func(ctx context.Context, tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, "ROLLBACK; BEGIN"); err != nil {
			return err
		}
		if _, err := o.WriteRows(t.Context(), rowsWrite("key", insert)); err != nil {
			t.Errorf("the repeat: %v", err)
		}
		return insert(ctx, tx)
	}))
	if rows := len(o.Lines(t, table)); !errors.Is(err, store.ErrWriteEnded) || rows != 1 {
		t.Errorf("got %v and %d rows, want ErrWriteEnded and the row of the repeat", err, rows)
	}
}

package mysql_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

func TestO18_WaitForALockIsReportedAsFarAsTheAccountSeesIt(t *testing.T) {
	ordinary := user(t, "SELECT, INSERT, UPDATE, DELETE")
	cfg := mysql.Config{Prefix: emptyPrefix(t, here.utf8), WriteLimit: 400 * time.Millisecond}
	root := open(t, here.utf8.FormatDSN(), cfg)
	table, others := root.Ledger(t), pool(t, here.utf8, nil)
	forRow, forName := "DELETE FROM "+table, "DO GET_LOCK('"+here.utf8.DBName+"', 60)"
	holder, err := others.Begin()
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		_, _ = holder.Exec("DO RELEASE_ALL_LOCKS()")
		_ = holder.Rollback()
	}()
	for _, statement := range []string{"INSERT INTO " + table + " VALUES ('a')", forName} {
		if _, err := holder.Exec(statement); err != nil {
			t.Fatal(err)
		}
	}

	write := func(s store.Store, statement string) error {
		_, err := s.WriteRows(t.Context(), store.RowsWrite{Key: newID(), Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
			_, err := tx.(*sql.Tx).ExecContext(ctx, statement)
			return json.RawMessage("1"), err
		}})
		if failed, ok := errors.AsType[*store.WriteFailed](err); ok {
			return failed.Cause
		}
		return err
	}
	act := func(s store.Store, statement string) error {
		c := commitFor(claimActor(t, s, newID()))
		c.Action = func(ctx context.Context, tx actors.Tx) error {
			_, err := mysql.Unwrap(tx).ExecContext(ctx, statement)
			return err
		}
		tryFlush(t, s, &store.Flush{Commits: []*store.Commit{c}})
		return c.Err
	}
	restricted := open(t, ordinary.FormatDSN(), cfg)
	for name, c := range map[string]struct {
		run             func(store.Store, string) error
		on              store.Store
		statement, want string
	}{
		"write":                        {write, root, forRow, "waited for a lock"},
		"action on a pool":             {act, borrow(t, others, cfg), forRow, "waited for a lock"},
		"row without PROCESS":          {write, restricted, forRow, "probably waited for a lock"},
		"name without PROCESS":         {write, restricted, forName, "waited for a lock"},
		"slow statement beside a lock": {write, root, "DO SLEEP(1)", "the transaction was rolled back"},
	} {
		var err error // on a busy machine, the server may not answer the store's question within the limit
		for end := time.Now().Add(20 * time.Second); !strings.HasPrefix(fmt.Sprint(err), c.want) && time.Now().Before(end); {
			err = c.run(c.on, c.statement)
		}
		if _, ok := errors.AsType[*store.WriteLimit](err); !ok || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s: got %v, want a WriteLimit with %q", name, err, c.want)
		}
	}
}

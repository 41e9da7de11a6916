package mysql_test

import (
	"context"
	"database/sql"
	"errors"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

// endless takes hours. Unlike SLEEP, it does not notice that its client has left.
const endless = "BENCHMARK(100000000000, SHA2('x', 256))"

// endlessAfterRows sends rows first, which are larger than the server's buffer.
const endlessAfterRows = "SELECT REPEAT('x', 100000) UNION ALL SELECT REPEAT('y', 100000) UNION ALL SELECT " + endless

// endlessSessions returns the sessions that the server shows with that expression.
func endlessSessions(t *testing.T) (ids []string) {
	rows, err := here.root.Query("SELECT id FROM information_schema.processlist WHERE db = ? AND info LIKE '%BENCHMARK%'", here.utf8.DBName)
	if err != nil {
		t.Fatal(err)
	}
	for rows.Next() {
		var id string
		if err := rows.Scan(&id); err != nil {
			t.Error(err)
		}
		ids = append(ids, id)
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return ids
}

// awaitEndless waits until the server shows n such sessions. If it does not, the test fails and ends them.
func awaitEndless(t *testing.T, n int) {
	t.Helper()
	for end := time.Now().Add(20 * time.Second); len(endlessSessions(t)) != n; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			ids := endlessSessions(t)
			for _, id := range ids {
				_, _ = here.root.Exec("KILL " + id)
			}
			t.Fatalf("the server executes %d endless statements, want %d", len(ids), n)
		}
	}
}

// onOrdinaryStores runs a test as a user without the rights to see or kill the sessions of others: on the store's own pool, and on
// an application's pool of one.
func onOrdinaryStores(t *testing.T, test func(t *testing.T, s store.Store)) {
	c := user(t, "SELECT, INSERT, UPDATE, DELETE")
	cfg := mysql.Config{Prefix: emptyPrefix(t, here.utf8), WriteLimit: 300 * time.Millisecond}
	open(t, here.utf8.FormatDSN(), cfg)
	t.Run("Open", func(t *testing.T) { test(t, open(t, c.FormatDSN(), cfg)) })
	t.Run("New", func(t *testing.T) {
		db := pool(t, c, nil)
		db.SetMaxOpenConns(1)
		test(t, borrow(t, db, cfg))
	})
}

func TestQ15_ServerEndsTheStatementOfARead(t *testing.T) {
	reads := map[string]func(own context.Context, tx *sql.Tx) error{
		"before the first row": func(_ context.Context, tx *sql.Tx) error { return tx.QueryRow("SELECT " + endless).Scan(new(any)) },
		"closing its rows":     func(_ context.Context, tx *sql.Tx) error { return tx.QueryRow(endlessAfterRows).Scan(new(any)) },
		"prepared": func(_ context.Context, tx *sql.Tx) error {
			return tx.QueryRow(endlessAfterRows+" + ?", 1).Scan(new(any))
		},
		"with its own context": func(own context.Context, tx *sql.Tx) error {
			return tx.QueryRowContext(own, "SELECT "+endless).Scan(new(any))
		},
	}
	onOrdinaryStores(t, func(t *testing.T, s store.Store) {
		for name, read := range reads {
			t.Run(name, func(t *testing.T) {
				limited, cancel := context.WithCancel(t.Context())
				defer cancel()
				ctx := limited
				if name == "with its own context" {
					ctx = t.Context()
				}
				failed := make(chan error, 1)
				go func() {
					_, err := s.ReadRows(ctx, store.RowsRead{Read: func(_ context.Context, tx any) error { return read(limited, tx.(*sql.Tx)) }})
					failed <- err
				}()
				awaitEndless(t, 1)
				time.Sleep(50 * time.Millisecond) // lets the function reach the end of the rows that were sent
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
	onOrdinaryStores(t, func(t *testing.T, s store.Store) {
		for _, query := range []string{"SELECT " + endless, endlessAfterRows} {
			c := commitFor(claimActor(t, s, newID()))
			c.Action = func(_ context.Context, tx actors.Tx) error { return mysql.Unwrap(tx).QueryRow(query).Scan(new(any)) }
			f := &store.Flush{Commits: []*store.Commit{c}}
			tryFlush(t, s, f)
			awaitEndless(t, 0)
			if _, ok := errors.AsType[*store.WriteLimit](c.Err); !ok {
				t.Errorf("the outcome is %s, %v", c.Outcome, c.Err)
			}
			c.Action, c.Outcome = nil, store.Busy
			for c.Outcome == store.Busy { // until the server has rolled back
				tryFlush(t, s, f)
			}
			if c.Outcome != store.Done {
				t.Errorf("the next attempt is %s, %v", c.Outcome, c.Err)
			}
		}
	})
}

package sqlite_test

import (
	"context"
	"database/sql"
	"errors"
	"path/filepath"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// endless has a first row at once, and searches for its second one forever.
const endless = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n WHERE i = 1"

// readEndless reads that query under a context without a limit. It calls onRow for the first row.
func readEndless(tx *sql.Tx, onRow func()) error {
	rows, err := tx.Query(endless)
	if err != nil {
		return err
	}
	for rows.Next() {
		onRow()
	}
	return errors.Join(rows.Err(), rows.Close())
}

// onLimitedStores runs a test on a file, in memory, and on an application's pool in memory. The store has the table notes.
func onLimitedStores(t *testing.T, test func(t *testing.T, s *sqlite.Store)) {
	for _, kind := range []string{"file", "memory", "pool"} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			cfg := sqlite.Config{WriteLimit: 300 * time.Millisecond, Synchronous: sqlite.UnsafeNormal}
			path := ":memory:"
			if kind == "file" {
				path = filepath.Join(t.TempDir(), "app.db")
			}
			db, err := sql.Open("sqlite", path)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = db.Close() }()
			db.SetMaxOpenConns(1)
			var s *sqlite.Store
			if kind == "pool" {
				s, err = sqlite.New(t.Context(), db, cfg)
			} else {
				s, err = sqlite.Open(t.Context(), path, cfg)
			}
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = s.Close() }()
			writeInTime(t, s, "CREATE TABLE notes (n integer)")
			test(t, s)
			writeInTime(t, s, "INSERT INTO notes VALUES (0)")
			var notes int
			_, err = s.ReadRows(t.Context(), store.RowsRead{Read: func(_ context.Context, tx any) error {
				return tx.(*sql.Tx).QueryRow("SELECT count(*) FROM notes").Scan(&notes)
			}})
			if err != nil || notes != 1 {
				t.Errorf("afterwards there are %d notes, %v; want only the one that was written in time", notes, err)
			}
		})
	}
}

// writeInTime executes a statement, and again if a busy machine has made it miss the limit.
func writeInTime(t *testing.T, s *sqlite.Store, statement string) {
	t.Helper()
	for {
		err := s.Write(t.Context(), func(_ context.Context, tx *sql.Tx) error {
			_, err := tx.Exec(statement)
			return err
		})
		if err == nil {
			return
		}
		if !isWriteLimit(err) {
			t.Fatal(err)
		}
	}
}

func isWriteLimit(err error) bool {
	_, ok := errors.AsType[*store.WriteLimit](err)
	return ok
}

func TestQ15_ReadEndsWithItsContextAfterItsFirstRow(t *testing.T) {
	onLimitedStores(t, func(t *testing.T, s *sqlite.Store) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		_, err := s.ReadRows(ctx, store.RowsRead{Read: func(_ context.Context, tx any) error {
			return readEndless(tx.(*sql.Tx), func() { time.AfterFunc(20*time.Millisecond, cancel) })
		}})
		if err == nil {
			t.Error("the read has succeeded")
		}
	})
}

func TestG11_ActionEndsAtItsLimitAfterItsFirstRow(t *testing.T) {
	onLimitedStores(t, func(t *testing.T, s *sqlite.Store) {
		e := &store.Enqueue{
			Message: store.Message{ID: "m", Type: "cart", ActorID: "a", Operation: "add", Arguments: []byte("1"), Origin: store.FromClient, MaxAttempts: 3},
			Claim:   &store.Claim{Owner: "p", Token: "t", Lease: time.Hour},
		}
		if err := s.Flush(t.Context(), &store.Flush{Enqueues: []*store.Enqueue{e}}); err != nil || e.Claimed == nil {
			t.Fatalf("not claimed: %v, %v", err, e.Err)
		}
		c := &store.Commit{Fence: e.Claimed.Fence, Message: "m", Sequence: 1, Status: store.Completed}
		c.Action = func(_ context.Context, tx actors.Tx) error {
			_, err := sqlite.Unwrap(tx).Exec("INSERT INTO notes VALUES (1)")
			return errors.Join(err, readEndless(sqlite.Unwrap(tx), func() {}))
		}
		if err := s.Flush(t.Context(), &store.Flush{Commits: []*store.Commit{c}}); err != nil || !isWriteLimit(c.Err) {
			t.Errorf("got %v and the outcome %s, %v", err, c.Outcome, c.Err)
		}
	})
}

func TestWriteEndsAtItsLimitAfterItsFirstRow(t *testing.T) {
	onLimitedStores(t, func(t *testing.T, s *sqlite.Store) {
		err := s.Write(t.Context(), func(_ context.Context, tx *sql.Tx) error { return readEndless(tx, func() {}) })
		if !isWriteLimit(err) {
			t.Errorf("got %v", err)
		}
	})
}

// SQLite rolls back the whole transaction of an interrupted write, and would commit each further statement by itself.
func TestWriteCommitsNothingAfterAnInterruptedStatement(t *testing.T) {
	onLimitedStores(t, func(t *testing.T, s *sqlite.Store) {
		for _, timeout := range []time.Duration{100 * time.Millisecond, time.Hour} {
			err := s.Write(t.Context(), func(_ context.Context, tx *sql.Tx) error {
				ctx, cancel := context.WithTimeout(t.Context(), timeout)
				defer cancel()
				_, first := tx.ExecContext(ctx, "INSERT INTO notes "+endless)
				_, second := tx.Exec("INSERT INTO notes VALUES (2)")
				return errors.Join(first, second)
			})
			if err == nil {
				t.Error("the write has succeeded")
			}
		}
	})
}

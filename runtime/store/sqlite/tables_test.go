package sqlite_test

import (
	"context"
	"database/sql"
	"errors"
	"path/filepath"
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

func withTables(t testing.TB, path string) storetest.Application {
	t.Helper()
	db, err := sql.Open("sqlite", path+"?_txlock=immediate&_pragma=busy_timeout(60000)&_pragma=foreign_keys(1)")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	if path == ":memory:" {
		db.SetMaxOpenConns(1)
	}
	s, err := sqlite.New(t.Context(), db, sqlite.Config{Synchronous: sqlite.UnsafeNormal})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return storetest.Application{Store: s, DB: db, Mark: func(ctx context.Context, name string, commit bool) error {
		tx, err := db.Begin()
		if err != nil {
			return err
		}
		defer tx.Rollback()
		if err := s.MarkChanged(ctx, sqlite.Tx(tx), name); err != nil || !commit {
			return err
		}
		return tx.Commit()
	}}
}

func TestTables(t *testing.T) {
	storetest.Tables(t, withTables(t, filepath.Join(t.TempDir(), "app.db")))
}

func TestTablesInMemory(t *testing.T) { storetest.Tables(t, withTables(t, ":memory:")) }

func BenchmarkTriggers(b *testing.B) {
	storetest.BenchmarkTriggers(b, withTables(b, filepath.Join(b.TempDir(), "app.db")))
}

func TestQ1_RowThatIsReplacedThroughAUniqueIndexIsCountedForItsKey(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, ":memory:"))
	s.Create("TABLE seats", "(name text UNIQUE COLLATE NOCASE, guest integer)")
	s.Exec("INSERT INTO seats VALUES ('a', 1), ('b', 1), ('c', 2)")
	seats := store.Table{Name: "Seats", Key: "guest"}
	s.Install(seats)
	s.Counts(seats, "1", "REPLACE INTO seats VALUES ('A', 2)", "UPDATE OR REPLACE seats SET name = 'b' WHERE name = 'c'")
	s.Reads("Seats", []string{"Seats"}, "SELECT name FROM SEATS WHERE name = :name", sql.Named("name", "a"))
}

func TestQ10_RefusedWriteKeepsADatabaseInMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openFile(t, ":memory:")
		_, err := s.ReadRows(t.Context(), store.RowsRead{Read: func(_ context.Context, tx any) error {
			_, err := tx.(*sql.Tx).Exec("CREATE TABLE orders (id integer)")
			return err
		}})
		if err == nil {
			t.Error("the write succeeded")
		}
		err = s.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error { return s.MarkChanged(ctx, sqlite.Tx(tx), "orders") })
		if err != nil {
			t.Error(err)
		}
	})
}

func TestMarkChangedRefusesAnotherDatabase(t *testing.T) {
	tx := storetest.NewSchema(t, withTables(t, ":memory:")).Begin()
	if err := openFile(t, ":memory:").MarkChanged(t.Context(), sqlite.Tx(tx), "orders"); !errors.Is(err, actors.ErrForeignTransaction) {
		t.Errorf("got %v", err)
	}
}

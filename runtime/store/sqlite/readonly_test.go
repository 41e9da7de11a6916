package sqlite_test

import (
	"context"
	"database/sql"
	"testing"

	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

func TestDatabaseInMemoryKeepsItsDataAfterARefusedWrite(t *testing.T) {
	s, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	write := func(statements string) error {
		return s.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
			defer tx.ExecContext(ctx, "PRAGMA query_only = OFF")
			_, err := tx.ExecContext(ctx, statements)
			return err
		})
	}
	if err := write("CREATE TABLE notes (text)"); err != nil {
		t.Fatal(err)
	}
	if err := write("PRAGMA query_only = ON; INSERT INTO notes VALUES ('refused')"); err == nil {
		t.Fatal("the write was not refused")
	}
	if err := write("INSERT INTO notes VALUES ('stored')"); err != nil {
		t.Error(err)
	}
}

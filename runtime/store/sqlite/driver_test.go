package sqlite_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// This test fails with versions of the driver that are older than go.mod requires.
func TestWriteReadsAnEmptyBlobAsEmptyAndNotAsNull(t *testing.T) {
	s, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	var content []byte
	_, err = s.WriteRows(t.Context(), store.RowsWrite{
		Key: "read", Keep: time.Hour,
		Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
			return json.RawMessage("1"), tx.(*sql.Tx).QueryRowContext(ctx, "SELECT x''").Scan(&content)
		},
	})
	if err != nil || content == nil {
		t.Errorf("an empty BLOB is read as %#v, %v", content, err)
	}
}

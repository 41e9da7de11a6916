package queries

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// Package livequery has the tests with pages. They cannot show what a program does that is not a test.
func TestQ13_ProgramLogsAnUnlistedTableOnceAndContinues(t *testing.T) {
	synctest.Test(t, testUnlistedTableInALateRead)
}

func testUnlistedTableInALateRead(t *testing.T) {
	db, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	err = db.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, "CREATE TABLE customers (id integer)")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	count := livequery.New("count", func(ctx context.Context, tx *sql.Tx, round int) (n int, err error) {
		if round <= firstChecks {
			return 0, nil
		}
		err = tx.QueryRowContext(ctx, "SELECT count(*) FROM customers").Scan(&n)
		return n, err
	}, "orders")
	var log strings.Builder
	e := New(Config{Store: db, Logger: slog.New(slog.NewTextHandler(&log, nil))})
	defer e.Close(t.Context())
	if err := e.Add(Group{Queries: []*actors.Definition{count.Definition()}}); err != nil {
		t.Fatal(err)
	}
	for round := range firstChecks + 3 {
		time.Sleep(checkInterval)
		if _, err := e.Read(t.Context(), actors.Address{Type: "count", ID: fmt.Sprint(round)}); err != nil {
			t.Fatal(err)
		}
	}
	if strings.Count(log.String(), "query=count tables=[customers]") != 1 {
		t.Errorf("the log is %q", &log)
	}
}

package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"log"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// A page follows the result with views.Object(tasks.With("open")). Snapshot reads it once.
func ExampleNew() {
	tasks := livequery.New("task_count", func(ctx context.Context, tx *sql.Tx, status string) (n int, err error) {
		err = tx.QueryRowContext(ctx, "SELECT count(*) FROM tasks WHERE status = ?", status).Scan(&n)
		return n, err
	}, "tasks")

	ctx := context.Background()
	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	err = db.Write(ctx, func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, "CREATE TABLE tasks (status TEXT); INSERT INTO tasks VALUES ('open'), ('done'), ('open')")
		return err
	})
	if err != nil {
		log.Fatal(err)
	}
	rt, err := runtime.Open(ctx, db, runtime.Config{InstallTriggers: true, Policy: actors.Rules(tasks.Public())})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()

	fmt.Println(tasks.With("open").Snapshot(ctx, rt))
	// Output: 2 <nil>
}

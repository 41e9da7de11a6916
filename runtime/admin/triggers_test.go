package admin_test

import (
	"context"
	"database/sql"
	"log/slog"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// follower is a program whose live query lists some tables.
type follower struct {
	t  *testing.T
	db *sqlite.Store
	rt *runtime.Runtime
}

// newFollower creates a database with the tables orders and customers, without triggers.
func newFollower(t *testing.T, tables ...string) follower {
	db, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	f := follower{t: t, db: db}
	f.migrate("CREATE TABLE orders (id integer); CREATE TABLE customers (id integer)")
	return f.following(tables...)
}

// following returns another program on the same database.
func (f follower) following(tables ...string) follower {
	query := livequery.New("orders", func(context.Context, *sql.Tx, struct{}) (int, error) { return 0, nil }, tables...)
	rt, err := runtime.Open(f.t.Context(), f.db, runtime.Config{
		Types: []actors.AnyType{query}, Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		f.t.Fatal(err)
	}
	f.t.Cleanup(func() { rt.Close() })
	return follower{f.t, f.db, rt}
}

func (f follower) migrate(script string) {
	f.t.Helper()
	err := f.db.Write(f.t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, script)
		return err
	})
	if err != nil {
		f.t.Fatalf("%v in\n%s", err, script)
	}
}

// run runs a command, expects an exit code and texts in its output, and returns that output.
func (f follower) run(command string, code int, texts ...string) string {
	f.t.Helper()
	var out strings.Builder
	if got := admin.Command(f.t.Context(), f.rt, strings.Fields(command), &out, &out); got != code {
		f.t.Errorf("%s: exit code %d, want %d:\n%s", command, got, code, &out)
	}
	for _, text := range texts {
		if !strings.Contains(out.String(), text) {
			f.t.Errorf("%s does not print %q:\n%s", command, text, &out)
		}
	}
	return out.String()
}

func TestQ14_DoctorNamesATableUntilThePrintedMigrationWasRun(t *testing.T) {
	f := newFollower(t, "orders", "topic:prices")
	f.run("doctor", 0, "no triggers: orders (")
	f.migrate(f.run("triggers", 0))
	f.run("doctor", 0, "every table of a live query has its triggers")
	f.run("triggers --missing", 0, "-- no statements")
	f.migrate(f.run("triggers --goose", 0, "-- +goose Up\n", "-- +goose StatementBegin\nCREATE TRIGGER", "END;\n-- +goose StatementEnd"))
	f.run("triggers --delimiter", 0, "DELIMITER //\n", "END//\n", "DELIMITER ;\n")
	f.run("triggers --json", 0, `"table": "orders"`)
}

func TestTriggersFailsForATableThatDoesNotExist(t *testing.T) {
	f := newFollower(t, "orders", "custmers")
	f.run("triggers", 1, `"custmers": it does not exist`, `ON "orders"`)
	f.run("doctor", 0, "custmers (it does not exist")
}

func TestOnlyDropRemovesTriggers(t *testing.T) {
	old := newFollower(t, "orders", "customers")
	old.migrate(old.run("triggers", 0))
	f := old.following("orders")
	f.run("triggers --unused", 0, "DROP TRIGGER IF EXISTS lockstep_live_customers_")
	f.run("triggers --drop --goose", 2)
	old.run("triggers --missing", 0, "-- no statements")

	f.run("triggers --unused --drop", 0, "dropped triggers on customers")
	f.run("triggers --missing", 0, "-- no statements")
	f.run("triggers --drop", 0, "dropped triggers on orders")
	f.run("audit", 0, "drop trigger all")
	f.migrate("DROP TABLE lockstep_row_changes; INSERT INTO orders VALUES (1); INSERT INTO customers VALUES (1)")
}

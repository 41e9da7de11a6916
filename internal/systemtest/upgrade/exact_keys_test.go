package upgrade

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/keyed"
)

func TestQ20_Release05FollowsKeysBesideTheCurrentCodeAndAfterARollback(t *testing.T) {
	t.Parallel()
	program := release05.buildPackage(t, "keyed", "program.go")
	onEachDatabase(t, func(t *testing.T, db *database) {
		var orders int64
		wantOrderShown := func(old *process, current *keyed.Process) {
			t.Helper()
			orders++
			db.exec(t, fmt.Sprintf("INSERT INTO orders VALUES (%d, 1)", orders))
			if old != nil {
				_, err := fmt.Fprintln(old.input, orders)
				check(t, err)
				old.await(t, "done")
			}
			check(t, current.Await(t.Context(), orders))
		}
		startOld := func() *process {
			old := start(t, program, "follow", db)
			old.await(t, "done")
			return old
		}
		startCurrent := func(installTriggers bool) *keyed.Process {
			current, err := keyed.Start(t.Context(), installTriggers, db.dialect, db.dsn)
			check(t, err)
			t.Cleanup(func() { check(t, current.Stop()) })
			return current
		}
		db.exec(t, keyed.CreateOrders)
		old := startOld()

		current := startCurrent(false)
		missing, err := current.Runtime.Admin().MissingTriggers(t.Context())
		check(t, err)
		equal(t, "missing triggers", len(missing), 0)
		wantOrderShown(old, current)

		current = startCurrent(true)
		wantOrderShown(old, current)

		old.kill()
		dropped, err := current.Runtime.Admin().DropUnusedTriggers(t.Context())
		check(t, err)
		equal(t, "tables with the triggers of 0.5", dropped, []string{"orders"})
		wantOrderShown(nil, current)

		wantOrderShown(startOld(), current)
	})
}

func TestU8_Migration4WaitsForNoOpenTransaction(t *testing.T) {
	t.Parallel()
	onEachDatabase(t, func(t *testing.T, db *database) {
		release05.load(t, db)
		if db.dialect == "sqlite" { // as each release leaves its file; a dump does not have this setting
			db.exec(t, "PRAGMA journal_mode = WAL")
		}
		tx, err := db.sql.Begin()
		check(t, err)
		defer func() { _ = tx.Rollback() }()
		for _, table := range []string{"lockstep_row_changes", "lockstep_additive_schema_migrations", "lockstep_schema_migrations"} { // as a backup does
			check(t, tx.QueryRow("SELECT count(*) FROM "+table).Scan(new(int)))
		}
		if db.dialect != "sqlite" { // which has one writer
			_, err = tx.Exec("INSERT INTO sales VALUES (7)")
			check(t, err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		check(t, openStore(ctx, db))
		equal(t, "counters of keys", db.texts(t, "SELECT source FROM lockstep_key_changes"), nil)
	})
}

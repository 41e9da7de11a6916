package upgrade

import (
	"context"
	"testing"
	"time"
)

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

package upgrade

import (
	"context"
	"io"
	"log/slog"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

func openWithoutUpgrade(ctx context.Context, db *database, log io.Writer) (store.Store, error) {
	logger := slog.New(slog.NewTextHandler(log, nil))
	switch db.dialect {
	case "sqlite":
		return sqlite.Open(ctx, db.dsn, sqlite.Config{NoUpgrade: true, Logger: logger})
	case "postgres":
		return postgres.Open(ctx, db.dsn, postgres.Config{NoUpgrade: true, Logger: logger})
	}
	return mysql.Open(ctx, db.dsn, mysql.Config{NoUpgrade: true, Logger: logger})
}

func TestNoUpgradeRefusesAnEmptyDatabaseAndFormat1(t *testing.T) {
	onEachDatabase(t, func(t *testing.T, db *database) {
		wantRefusal := func(want string) {
			if _, err := openWithoutUpgrade(t.Context(), db, t.Output()); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v, want an error with %q", err, want)
			}
		}
		wantRefusal("check the address")
		equal(t, "tables", len(db.tables(t)), 0)

		format1.load(t, db)
		before := db.contents(t)
		wantRefusal("need an upgrade")
		for _, line := range difference(before, db.contents(t)) {
			t.Errorf("the database has changed: %s", line)
		}
	})
}

func TestNoUpgradeLetsCommandsWorkWithoutAnAdditiveMigration(t *testing.T) {
	onEachDatabase(t, func(t *testing.T, db *database) {
		format2.load(t, db)
		before := db.tables(t)
		var log strings.Builder
		opened, err := openWithoutUpgrade(t.Context(), db, &log)
		check(t, err)
		if !strings.Contains(log.String(), "0003_writes.sql") {
			t.Errorf("the log does not name the migration:\n%s", &log)
		}
		rt, err := runtime.Open(t.Context(), opened, runtime.Config{Policy: actors.Rules()})
		check(t, err)
		for _, command := range []string{"status", "runs", "dead-letters"} {
			equal(t, "exit code of "+command, admin.Command(actors.AsServer(t.Context()), rt, []string{command}, io.Discard, t.Output()), 0)
		}
		check(t, rt.Close())
		check(t, opened.Close())
		equal(t, "tables", db.tables(t), before)
	})
}

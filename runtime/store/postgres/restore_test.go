package postgres_test

import (
	"log/slog"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// keyCheck matches what the trigger functions of 0.5 lack.
var keyCheck = regexp.MustCompile(`EXISTS \(SELECT FROM pg_index .*? AND indisprimary\) AND `)

// writeAsInARestore writes to orders while the counters have no primary key, and undoes all of that.
func writeAsInARestore(s *storetest.Schema) error {
	tx := s.Begin("ALTER TABLE lockstep_row_changes DROP CONSTRAINT lockstep_row_changes_pkey")
	defer func() { _ = tx.Rollback() }()
	_, err := tx.Exec("INSERT INTO orders (id, customer) VALUES (77, 1)")
	return err
}

func TestQ17_OpenRepairsTheTriggerFunctionsOfRelease05OrDoctorPrintsTheSQL(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	o, both := s.Store.(opened), []store.Table{orders, byCustomer}
	installAsRelease05 := func() {
		triggers, err := o.Triggers(t.Context(), both)
		if err != nil {
			t.Fatal(err)
		}
		for _, trigger := range triggers {
			for _, statement := range trigger.Statements {
				s.Exec(strings.ReplaceAll(keyCheck.ReplaceAllString(statement, ""), "THEN has_", "then\n\thas_")) // as a formatter might
			}
		}
		if writeAsInARestore(s) == nil {
			t.Fatal("the functions of 0.5 do not fail")
		}
	}
	reopen := func(dsn string) (warnings int, problems []string) {
		var log strings.Builder
		db := open(t, dsn, postgres.Config{Schema: o.cfg.Schema, Logger: slog.New(slog.NewTextHandler(&log, nil))})
		problems, err := db.Traits().Checks[0].Find(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return strings.Count(log.String(), "pg_restore"), problems
	}
	wantRepaired := func(dsn string) {
		t.Helper()
		if warnings, problems := reopen(dsn); warnings > 0 || len(problems) > 0 {
			t.Errorf("%d warnings, and the problems %q", warnings, problems)
		}
		if err := writeAsInARestore(s); err != nil {
			t.Error(err)
		}
		s.Missing(0, both...)
		for _, table := range both {
			s.Counts(table, "1", "TRUNCATE orders", "INSERT INTO orders (id, customer) VALUES (1, 1)")
		}
	}
	program := newRole(s)
	s.Exec("GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA " + o.cfg.Schema + " TO " + program)

	s.Install(both...)
	wantRepaired(o.dsn + " role=" + program)

	installAsRelease05()
	open(t, o.dsn, postgres.Config{Schema: o.cfg.Schema, NoUpgrade: true})
	if writeAsInARestore(s) == nil {
		t.Error("a store with NoUpgrade has replaced the functions")
	}
	wantRepaired(o.dsn)

	installAsRelease05()
	warnings, problems := reopen(o.dsn + " role=" + program)
	if warnings != 1 || len(problems) != 1 {
		t.Fatalf("an account without DDL rights gets %d warnings, and the problems %q", warnings, problems)
	}
	_, repair, _ := strings.Cut(problems[0], "Run this as their owner: ")
	s.Exec(repair)
	wantRepaired(o.dsn + " role=" + program)
}

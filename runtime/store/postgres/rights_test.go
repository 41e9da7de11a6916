package postgres_test

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// newRole creates a role that may only use the store's schema.
func newRole(s *storetest.Schema) string {
	role := fmt.Sprint("lockstep_", time.Now().UnixNano())
	s.Create("ROLE "+role, "")
	s.Cleanup(func() { s.Exec("DROP OWNED BY " + role + " CASCADE") })
	s.Exec("GRANT USAGE ON SCHEMA " + s.Store.(opened).cfg.Schema + " TO " + role)
	return role
}

// mayMark reports whether statements of a role count a change of a name. They must either do that or be denied.
func mayMark(s *storetest.Schema, role, name, statements string) bool {
	s.Helper()
	before := s.Revision(store.Table{Name: name}, "")
	_, err := s.DB.Exec("SET LOCAL ROLE " + role + "; " + strings.ReplaceAll(statements, "{name}", name))
	counted := s.Revision(store.Table{Name: name}, "") > before
	if denied, ok := errors.AsType[*pgconn.PgError](err); counted != (err == nil) || err != nil && (!ok || denied.Code != "42501") {
		s.Errorf("%s: counted %v, with the error %v", statements, counted, err)
	}
	return counted
}

const markChanged = "SELECT lockstep_mark_changed(name => '{name}')"

func TestOnlyWritersAndGrantedRolesMarkChanges(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	s.Install(orders)
	s.Create("TABLE plain", "(n int)")
	qualified := s.Store.(opened).cfg.Schema + ".plain"
	for _, c := range []struct {
		grant, name string
		want        bool
	}{
		{"SELECT ON orders", "orders", false},
		{"SELECT ON orders", "topic:prices", false},
		{"SELECT ON lockstep_row_changes", "anything", false},
		{"DELETE ON orders", "orders", true},
		{"UPDATE (total) ON orders", "orders", true},
		{"INSERT ON orders", "topic:prices", true},
		{"TRUNCATE ON plain", "plain", true},
		{"TRUNCATE ON plain", qualified, true},
		{"TRUNCATE ON plain", "orders", false},
		{"SELECT, INSERT, UPDATE ON lockstep_row_changes", "topic:prices", true},
		{"EXECUTE ON FUNCTION lockstep_mark_changed", "topic:prices", true},
	} {
		role := newRole(s)
		s.Exec("GRANT " + c.grant + " TO " + role)
		if got := mayMark(s, role, c.name, markChanged); got != c.want {
			t.Errorf("a role with %s may mark %s: %v", c.grant, c.name, got)
		}
	}

	role := newRole(s)
	for _, statements := range []string{"CREATE TEMP TABLE {name} (n int); " + markChanged, "SELECT lockstep_mark_as_writer('{name}')"} {
		if mayMark(s, role, "orders", statements) {
			t.Errorf("a role without rights has marked a change: %s", statements)
		}
	}
	s.Create("FUNCTION reprice()", "RETURNS void LANGUAGE sql SECURITY DEFINER AS $$ SELECT lockstep_mark_changed('orders') $$")
	if !mayMark(s, role, "orders", "SELECT reprice()") {
		t.Error("the application's function may not mark a change with the rights of its owner")
	}

	s.Exec("ALTER TABLE lockstep_row_changes RENAME TO elsewhere", "SELECT lockstep_mark_changed('orders')")
	s.Exec("ALTER TABLE elsewhere RENAME TO lockstep_row_changes")
}

func TestOpenRestrictsMarkChangedOrWarnsOnce(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	o := s.Store.(opened)
	first, err := os.ReadFile("migrations/0001_first.sql")
	if err != nil {
		t.Fatal(err)
	}
	_, unrestricted, _ := strings.Cut(string(first), "-- MarkChanged for programs in other languages.")
	s.Exec("DROP FUNCTION IF EXISTS lockstep_mark_as_writer", postgres.Placed(unrestricted, o.cfg.Schema, "lockstep_"))
	program, stranger := newRole(s), newRole(s)
	s.Exec("GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA " + o.cfg.Schema + " TO " + program)
	warnings := func(dsn string) int {
		var log strings.Builder
		open(t, dsn, postgres.Config{Schema: o.cfg.Schema, Logger: slog.New(slog.NewTextHandler(&log, nil))})
		return strings.Count(log.String(), "function=lockstep_mark_changed")
	}

	if n := warnings(o.dsn + " role=" + program); n != 1 || !mayMark(s, stranger, "orders", markChanged) {
		t.Errorf("an account without DDL rights gets %d warnings, or has changed the function", n)
	}
	if n := warnings(o.dsn); n != 0 || mayMark(s, stranger, "orders", markChanged) {
		t.Errorf("the owner gets %d warnings, or has not restricted the function", n)
	}
	if n := warnings(o.dsn + " role=" + program); n != 0 || !mayMark(s, program, "orders", markChanged) {
		t.Errorf("afterwards the account gets %d warnings, or may not mark changes", n)
	}
}

func TestQ1_PrintedDDLKeepsEnableAlways(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	both := []store.Table{orders, byCustomer}
	printed, err := s.Store.Triggers(t.Context(), both)
	if err != nil {
		t.Fatal(err)
	}
	s.Install(both...)
	s.Exec(`DO $$ BEGIN EXECUTE (SELECT 'ALTER TABLE orders ' || string_agg('ENABLE ALWAYS TRIGGER ' || tgname, ', ')
		FROM pg_trigger WHERE tgrelid = 'orders'::regclass); END $$`)
	for i, table := range both {
		s.Exec(printed[i].Statements...)
		s.Counts(table, "1", "SET LOCAL session_replication_role = replica; UPDATE orders SET total = total + 1")
	}
}

package postgres_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

var orders, byCustomer = storetest.Orders, storetest.OrdersByCustomer

// withTables returns an application whose tables are in a new schema, together with those of its store.
func withTables(t testing.TB, options ...string) storetest.Application {
	schema := newSchema()
	return applicationOf(t, open(t, dsn(t, append(options, "search_path="+schema)...), postgres.Config{Schema: schema}))
}

func applicationOf(t testing.TB, o opened) storetest.Application {
	p := pool(t, o.dsn+" pool_max_conns=12")
	db := stdlib.OpenDBFromPool(p)
	t.Cleanup(func() { db.Close() })
	return storetest.Application{Store: o, DB: db, Mark: func(ctx context.Context, name string, commit bool) error {
		tx, err := p.Begin(ctx)
		if err != nil {
			return err
		}
		defer tx.Rollback(ctx)
		if err := o.MarkChanged(ctx, postgres.Tx(tx), name); err != nil || !commit {
			return err
		}
		return tx.Commit(ctx)
	}}
}

func TestTables(t *testing.T) { storetest.Tables(t, withTables(t, asyncCommit)) }

func BenchmarkTriggers(b *testing.B) { storetest.BenchmarkTriggers(b, withTables(b)) }

func TestQ1_StatementsOfPostgreSQLAreCounted(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	p := pool(t, s.Store.(opened).dsn)
	var hasMerge bool
	if err := s.DB.QueryRow("SELECT current_setting('server_version_num')::int >= 150000").Scan(&hasMerge); err != nil {
		t.Fatal(err)
	}
	for _, table := range []store.Table{orders, byCustomer} {
		s.Install(table)
		s.Counts(table, "1", "TRUNCATE orders", "SELECT lockstep_mark_changed('orders')")
		before := s.Revision(table, "1")
		_, err := p.CopyFrom(t.Context(), pgx.Identifier{"orders"}, []string{"id", "customer"}, pgx.CopyFromRows([][]any{{1, 1}}))
		if err != nil || s.Revision(table, "1") <= before {
			t.Errorf("%v: COPY was not counted: %v", table, err)
		}
		if hasMerge {
			s.Counts(table, "1", "MERGE INTO orders USING (SELECT 1 AS n) x ON id = n WHEN MATCHED THEN UPDATE SET total = 5")
		}
		s.Ignores(table, "1", "ALTER TABLE orders ALTER total TYPE bigint USING 9")
	}
	s.Exec("ALTER TABLE orders ALTER customer TYPE text")
	s.Counts(byCustomer, "1", "UPDATE orders SET total = 1")
}

func TestQ14_DisabledTriggerIsMissingAndReplicaSessionsNeedEnableAlways(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	s.Install(orders)
	s.Exec("ALTER TABLE orders DISABLE TRIGGER USER")
	s.Missing(1, orders)
	s.Install(orders)
	const asReplica = "SET LOCAL session_replication_role = replica; UPDATE orders SET total = 1"
	s.Ignores(orders, "", asReplica)
	s.Exec("DO $$ BEGIN EXECUTE (SELECT 'ALTER TABLE orders ENABLE ALWAYS TRIGGER ' || tgname FROM pg_trigger WHERE tgrelid = 'orders'::regclass); END $$")
	s.Counts(orders, "", asReplica)
	s.Missing(0, orders)
}

func TestQ1_PartitionsInAnotherSchemaAreCounted(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	s.Exec("CREATE SCHEMA sales", "CREATE TABLE sales.visits (year int) PARTITION BY LIST (year)")
	defer s.Exec("DROP SCHEMA sales CASCADE")
	visits, old := store.Table{Name: "sales.visits"}, store.Table{Name: "old"}
	s.Install(visits)
	s.Exec("CREATE TABLE old PARTITION OF sales.visits FOR VALUES IN (1999)")
	s.Counts(visits, "", "INSERT INTO old VALUES (1999)", "DELETE FROM sales.visits", "TRUNCATE sales.visits")
	s.Exec("ALTER TABLE old DISABLE TRIGGER USER")
	s.Missing(1, visits)
	s.Install(visits)
	s.Counts(visits, "", "INSERT INTO old VALUES (1999)")
	s.Install(old)
	s.Counts(old, "", "INSERT INTO sales.visits VALUES (1999)")
	s.Reads("sales.visits", nil, "SELECT * FROM sales.visits")
	s.Reads("old", []string{"old"}, "SELECT * FROM old")
	qualified := s.Store.(opened).cfg.Schema + ".orders"
	s.Reads(qualified, []string{qualified}, "SELECT * FROM orders")
	if err := s.Store.DropTriggers(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	s.Missing(2, visits, old)
}

func TestQ14_RoleWithoutDDLRightsGetsTheDDLAndWritersNeedNoRights(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	o := s.Store.(opened)
	role := fmt.Sprint("lockstep_", time.Now().UnixNano())
	s.Create("ROLE "+role, "")
	defer s.Exec("DROP OWNED BY " + role + " CASCADE")
	s.Exec(fmt.Sprintf("GRANT USAGE ON SCHEMA %s TO %s; GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA %[1]s TO %[2]s", o.cfg.Schema, role))
	s.Store = open(t, o.dsn+" role="+role, o.cfg)
	if err := s.Store.InstallTriggers(t.Context(), []store.Table{orders}); err == nil {
		t.Fatal("installed without the right")
	}
	s.Exec(s.Missing(1, orders)[0].Statements...)
	s.Missing(0, orders)
	s.Reads("orders", nil, "SELECT * FROM orders")
	if err := s.Store.MergeCounters(t.Context()); err != nil {
		t.Error(err)
	}
	s.Exec("REVOKE INSERT, UPDATE ON lockstep_row_changes FROM " + role)
	s.Counts(orders, "", "SET LOCAL ROLE "+role+"; UPDATE orders SET total = 1")

	// If the owner of the function may not count, writes succeed and the trigger is reported.
	s.Exec("DO $$ BEGIN EXECUTE (SELECT 'ALTER FUNCTION ' || tgfoid::regprocedure || ' OWNER TO " + role +
		"' FROM pg_trigger WHERE tgrelid = 'orders'::regclass); END $$")
	s.Store = o
	for _, right := range []string{"SELECT", "INSERT", "UPDATE"} {
		s.Exec("GRANT ALL ON lockstep_row_changes TO "+role, "REVOKE "+right+" ON lockstep_row_changes FROM "+role)
		s.Ignores(orders, "", "UPDATE orders SET total = 2")
		s.Missing(1, orders)
	}
}

func TestQ7_WritersBehindATransactionPoolerAreCounted(t *testing.T) {
	o := open(t, pooled(t)+" default_query_exec_mode=exec", postgres.Config{Schema: "It's " + newSchema(), Prefix: "shop_"})
	s := storetest.NewSchema(t, applicationOf(t, o))
	s.Install(orders, byCustomer)
	s.Begin("UPDATE orders SET total = 1 WHERE id = 2")
	for range 8 { // more than there are server connections: a setting that remained on one would suppress a count
		s.Counts(orders, "", "UPDATE orders SET total = 1 WHERE id = 1")
		s.Counts(byCustomer, "1", "UPDATE orders SET total = 2 WHERE id = 1")
	}
	result, err := o.ReadRows(t.Context(), store.RowsRead{FindTables: func([]string) bool { return true }, Read: func(ctx context.Context, tx any) error {
		defer tx.(pgx.Tx).Rollback(ctx)
		return tx.(pgx.Tx).QueryRow(ctx, "SELECT count(*) FROM orders").Scan(new(int))
	}})
	if err != nil || !slices.Equal(result.Tables, []string{"orders"}) {
		t.Errorf("found %q, %v", result.Tables, err)
	}
	if unused, err := o.UnusedTriggers(t.Context(), nil); len(unused) != 1 {
		t.Errorf("unused: %v, %v", unused, err)
	}
}

func TestMarkChangedRefusesAnotherDatabase(t *testing.T) {
	o := openEmptied(t, asyncCommit)
	err := pgx.BeginFunc(t.Context(), pool(t, dsn(t, "dbname=postgres")), func(tx pgx.Tx) error {
		if err := o.MarkChanged(t.Context(), postgres.Tx(tx), "orders"); !errors.Is(err, actors.ErrForeignTransaction) {
			t.Errorf("got %v", err)
		}
		return nil
	})
	if err != nil {
		t.Errorf("the transaction cannot continue: %v", err)
	}
}

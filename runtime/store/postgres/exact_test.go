package postgres_test

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

var exactOrders = store.Table{Name: "orders", Key: "customer", Exact: true}

func TestQ17_TriggersOfExactKeysWaitForThePrimaryKeyOfTheirCounters(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	s.Install(exactOrders)
	s.Begin("ALTER TABLE lockstep_key_changes DROP CONSTRAINT lockstep_key_changes_pkey", "INSERT INTO orders VALUES (77, 1, 0)") // as pg_restore --jobs
}

func TestQ14_TriggersOfExactKeysAreMissingIfTheirOwnerMayNotCount(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	s.Install(exactOrders)
	role := newRole(s)
	var function string
	if err := s.DB.QueryRow("SELECT DISTINCT tgfoid::regprocedure::text FROM pg_trigger WHERE tgrelid = 'orders'::regclass").Scan(&function); err != nil {
		t.Fatal(err)
	}
	s.Exec("GRANT ALL ON lockstep_row_changes TO "+role, "ALTER FUNCTION "+function+" OWNER TO "+role)
	s.Ignores(exactOrders, "1", "UPDATE orders SET total = 1")
	s.Missing(1, exactOrders)
	s.Exec("GRANT SELECT, INSERT, UPDATE ON lockstep_key_changes TO " + role)
	s.Missing(0, exactOrders)
	s.Counts(exactOrders, "1", "UPDATE orders SET total = 2")
}

func TestMigrationGivesTheTableOfKeysTheGrantsOfTheOtherCounters(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	o, program, reader := s.Store.(opened), newRole(s), newRole(s)
	s.Exec("DROP TABLE lockstep_key_changes", "DELETE FROM lockstep_additive_schema_migrations WHERE version = 4",
		"GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA "+o.cfg.Schema+" TO "+program, "REVOKE ALL ON lockstep_row_changes FROM "+reader,
		"GRANT SELECT ON lockstep_row_changes TO "+reader)
	open(t, o.dsn, o.cfg)
	if err := open(t, o.dsn+" role="+program, o.cfg).MergeCounters(t.Context()); err != nil {
		t.Error(err)
	}
	var mayRead, mayWrite bool
	const rights = "SELECT has_table_privilege($1, 'lockstep_key_changes', 'SELECT'), has_table_privilege($1, 'lockstep_key_changes', 'INSERT, UPDATE, DELETE')"
	if err := s.DB.QueryRow(rights, reader).Scan(&mayRead, &mayWrite); err != nil || !mayRead || mayWrite {
		t.Errorf("a role that may only read the counters may read: %t, write: %t, %v", mayRead, mayWrite, err)
	}
}

func TestQ13_TableOfATenantWithTheTriggersOfExactKeysIsListed(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, asyncCommit))
	s.Install(exactOrders)
	tenant, counters := newSchema(), s.Store.CountersOf(exactOrders, "1")
	s.Exec("CREATE SCHEMA "+tenant, "CREATE TABLE "+tenant+".orders (LIKE orders)")
	defer s.Exec("DROP SCHEMA " + tenant + " CASCADE")
	s.Reads(tenant+".orders", counters, "SELECT * FROM "+tenant+".orders")
	triggers, err := s.Store.Triggers(t.Context(), []store.Table{exactOrders})
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Begin(append([]string{"SET LOCAL search_path = " + tenant}, triggers[0].Statements...)...).Commit(); err != nil {
		t.Fatal(err)
	}
	s.Reads("orders", counters, "SELECT * FROM "+tenant+".orders")
	s.Counts(exactOrders, "1", "INSERT INTO "+tenant+".orders VALUES (1, 1, 0)")
}

// BenchmarkPoll reports the buffers and the time of one poll of five tables with a key, after each of 32 sessions has written all counters.
// It does so with buckets and with exact keys, and again after writes behind an open snapshot, such as that of pg_dump.
func BenchmarkPoll(b *testing.B) {
	const tables, sessions = 5, 32
	app := withTables(b, asyncCommit)
	s, o := storetest.NewSchema(b, app), app.Store.(opened)
	names := map[bool][]string{}
	for i := range tables {
		table := store.Table{Name: fmt.Sprint("t", i), Key: "team"}
		s.Create("TABLE "+table.Name, "(team integer PRIMARY KEY, n integer)")
		s.Exec("INSERT INTO " + table.Name + " SELECT generate_series(0, 1999), 0")
		for _, table.Exact = range []bool{false, true} {
			s.Install(table)
			for team := range 2000 {
				names[table.Exact] = append(names[table.Exact], o.CountersOf(table, strconv.Itoa(team))...)
			}
			names[table.Exact] = slices.Compact(slices.Sorted(slices.Values(names[table.Exact])))
		}
	}
	writers, err := sql.Open("pgx", o.dsn)
	if err != nil {
		b.Fatal(err)
	}
	defer func() { _ = writers.Close() }()
	var conns []*sql.Conn
	for range sessions {
		conn, err := writers.Conn(b.Context())
		if err != nil {
			b.Fatal(err)
		}
		defer func() { _ = conn.Close() }()
		conns = append(conns, conn)
	}
	// write commits n times in the sessions, which take turns. Each commit changes some rows of one table.
	write := func(n, rows int) {
		for i := range n {
			first := i / sessions / tables * rows * 7 % 2000
			text := fmt.Sprintf("UPDATE t%d SET n = n + 1 WHERE team >= $1 AND team < $2", i/sessions%tables)
			if _, err := conns[i%sessions].ExecContext(b.Context(), text, first, first+rows); err != nil {
				b.Fatal(err)
			}
		}
	}
	measure := func(when string) {
		for _, exact := range []bool{false, true} {
			b.Run(fmt.Sprintf("%s/exact=%t", when, exact), func(b *testing.B) {
				for b.Loop() {
					if _, err := o.Counters(b.Context(), names[exact]); err != nil {
						b.Fatal(err)
					}
				}
				b.ReportMetric(pollBuffers(s, o, names[exact]), "buffers")
			})
		}
	}
	write(sessions*tables*20, 100)
	s.Exec("VACUUM ANALYZE lockstep_row_changes, lockstep_key_changes")
	measure("plain")
	s.Begin("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ", "SELECT count(*) FROM t0")
	for _, minutes := range []int{5, 10, 15} { // at 50 writes a second; the times add up to 5, 15 and 30 minutes
		write(int(time.Duration(minutes)*time.Minute/(20*time.Millisecond)), 1)
		measure(fmt.Sprint("snapshot+", minutes, "min"))
	}
}

// pollBuffers returns how many buffers the store's statement reads for these counters.
func pollBuffers(s *storetest.Schema, o opened, names []string) float64 {
	var text []byte
	poll := postgres.Placed(postgres.Statements["AllCounters"], o.cfg.Schema, "lockstep_")
	if err := s.DB.QueryRow("EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) "+poll, names, 0).Scan(&text); err != nil {
		s.Fatal(err)
	}
	var plans []struct{ Plan map[string]any }
	if err := json.Unmarshal(text, &plans); err != nil {
		s.Fatal(err)
	}
	return plans[0].Plan["Shared Hit Blocks"].(float64) + plans[0].Plan["Shared Read Blocks"].(float64)
}

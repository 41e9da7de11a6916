//go:build linux

package field

import (
	"database/sql"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// startPublisher starts a server for logical replication. It returns the DSN of a second database, for the subscriber.
func startPublisher(t *testing.T) (publisher *server, subscriber string) {
	s := newServer(t)
	s.run(serverProgram(t, "POSTGRES", "initdb"), "-D", s.file("data"), "-U", "postgres", "--auth=trust", "--no-sync", "--no-locale", "-E", "UTF8")
	s.command = []string{
		serverProgram(t, "POSTGRES", "postgres"), "-D", s.file("data"), "-p", strconv.Itoa(s.port), "-k", s.folder, "-h", "127.0.0.1", "-F",
		"-c", "shared_buffers=16MB", "-c", "dynamic_shared_memory_type=mmap", "-c", "wal_retrieve_retry_interval=50ms", "-c", "wal_level=logical",
	}
	s.sql = must(sql.Open("pgx", postgresDSN(s)))
	t.Cleanup(func() { _ = s.sql.Close() })
	s.start()
	s.exec("CREATE DATABASE subscriber")
	return s, strings.TrimSuffix(postgresDSN(s), "postgres") + "subscriber"
}

func TestQ1_ChangesOfLogicalReplicationAreCounted(t *testing.T) {
	publisher, dsn := startPublisher(t)
	db, app := must(postgres.Open(t.Context(), dsn, postgres.Config{})), must(sql.Open("pgx", dsn))
	t.Cleanup(func() { _, _ = db.Close(), app.Close() })
	s := &storetest.Schema{TB: t, Application: storetest.Application{Store: db, DB: app}}
	const create = `CREATE TABLE orders (id int PRIMARY KEY, customer int);
		CREATE TABLE visits (id int PRIMARY KEY, customer int) PARTITION BY HASH (id);
		CREATE TABLE visits_0 PARTITION OF visits FOR VALUES WITH (MODULUS 1, REMAINDER 0)`
	publisher.exec(create + "; CREATE PUBLICATION shop FOR ALL TABLES")
	publisher.exec("SELECT pg_create_logical_replication_slot('shop', 'pgoutput')") // a subscription cannot create it on its own server
	s.Exec("CREATE ROLE owner; GRANT CREATE ON SCHEMA public TO owner; SET LOCAL ROLE owner; " + create)
	followed := []store.Table{storetest.Orders, storetest.OrdersByCustomer, {Name: "visits"}}
	s.Install(followed...)

	s.Exec(fmt.Sprintf("CREATE SUBSCRIPTION shop CONNECTION '%s' PUBLICATION shop WITH (create_slot = false, copy_data = false)", postgresDSN(publisher)))
	s.Missing(len(followed), followed...)

	// An account that does not own the table gets only the ordinary triggers, and the owner can add the others.
	s.Exec("CREATE ROLE app LOGIN; GRANT CREATE ON SCHEMA public TO app; GRANT ALL ON ALL TABLES IN SCHEMA public TO app")
	limited := must(postgres.Open(t.Context(), strings.Replace(dsn, "postgres@", "app@", 1), postgres.Config{}))
	t.Cleanup(func() { _ = limited.Close() })
	byID := store.Table{Name: "orders", Key: "id"}
	if err := limited.InstallTriggers(t.Context(), []store.Table{byID}); err != nil {
		t.Error(err)
	}
	s.Counts(byID, "7", "INSERT INTO orders VALUES (7)", "DELETE FROM orders")
	s.Exec("GRANT ALL ON lockstep_row_changes TO owner", "SET LOCAL ROLE owner; "+strings.Join(s.Missing(1, byID)[0].Statements, ";"))
	s.Missing(0, byID)
	if err := db.DropTriggers(t.Context(), followed); err != nil {
		t.Error(err)
	}

	s.Install(followed...)
	if unused := must(db.UnusedTriggers(t.Context(), followed)); len(unused) > 0 {
		t.Errorf("these triggers are unused: %v", unused)
	}
	// replicate returns how much the counters of a table grow when a statement arrives.
	replicate := func(table store.Table, statement string) int64 {
		before := s.Revision(table, "1")
		publisher.exec(statement)
		eventually(t, statement+" is counted", patience, func() bool { return s.Revision(table, "1") > before })
		return s.Revision(table, "1") - before
	}
	for _, table := range followed {
		for _, format := range []string{"INSERT INTO %s VALUES (1, 2)", "UPDATE %s SET customer = 1", "DELETE FROM %s"} {
			replicate(table, fmt.Sprintf(format, table.Name))
		}
	}
	// Each further count in a transaction is slower than the last, so counting each row would delay the replication.
	const largestStep = 1 << 20
	if grown := replicate(storetest.Orders, "INSERT INTO orders SELECT generate_series(1, 100)"); grown > largestStep {
		t.Errorf("the counter has grown by %d, which is more than one step", grown)
	}
	replicate(storetest.OrdersByCustomer, "TRUNCATE orders")

	// If the counters are replicated too, a row of the subscriber's own could stop the replication with a conflict.
	publisher.exec("CREATE TABLE lockstep_row_changes (source text)")
	s.Exec("ALTER SUBSCRIPTION shop REFRESH PUBLICATION WITH (copy_data = false)")
	if unused := must(db.UnusedTriggers(t.Context(), followed)); len(unused) != 2 {
		t.Errorf("with replicated counters, these triggers are unused: %v", unused)
	}
}

package storetest

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

// Application is a store with the default prefix, and another program that uses the same database.
type Application struct {
	Store store.Store
	DB    *sql.DB // enforces foreign keys, and finds the store's tables without a schema
	// Mark calls MarkChanged in a transaction, and commits or rolls back.
	Mark func(ctx context.Context, name string, commit bool) error
}

// Tables tests store.Tables. Its tests create and drop tables in the application's database, one test after another.
func Tables(t *testing.T, app Application) {
	for _, c := range slices.Concat(rowTests, triggerTests, swapTests, exactTests) {
		t.Run(c.name, func(t *testing.T) { c.run(NewSchema(t, app)) })
	}
}

type tableTest struct {
	name string
	run  func(s *Schema)
}

// Orders and OrdersByCustomer are the two ways in which a Schema follows its table.
var (
	Orders           = store.Table{Name: "orders"}
	OrdersByCustomer = store.Table{Name: "orders", Key: "customer"}
	both             = []store.Table{Orders, OrdersByCustomer}
)

// Schema is the application's tables during one test. Its methods fail the test on errors.
type Schema struct {
	testing.TB
	Application
}

// NewSchema creates the table orders (id, customer, total) with the rows (1, 1, 0) and (2, 2, 0), without triggers.
func NewSchema(t testing.TB, app Application) *Schema {
	s := &Schema{t, app}
	s.Create("TABLE orders", ordersColumns)
	s.Exec("INSERT INTO orders VALUES (1, 1, 0), (2, 2, 0)")
	return s
}

const ordersColumns = "(id integer PRIMARY KEY, customer bigint, total bigint)"

func (s *Schema) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

// Exec executes statements as the application.
func (s *Schema) Exec(statements ...string) {
	s.Helper()
	for _, statement := range statements {
		if _, err := s.DB.Exec(statement); err != nil {
			s.Fatalf("%s: %v", statement, err)
		}
	}
}

// Create creates an object, such as "TABLE orders", and drops it when the test ends.
func (s *Schema) Create(object, definition string) {
	s.Helper()
	s.Exec("CREATE " + object + " " + definition)
	s.Cleanup(func() { s.Exec("DROP " + object) })
}

// Install installs the triggers of tables.
func (s *Schema) Install(tables ...store.Table) {
	s.Helper()
	s.must(s.Store.InstallTriggers(s.Context(), tables))
	s.Missing(0, tables...)
}

// Missing expects that n of the tables lack triggers, and returns these.
func (s *Schema) Missing(n int, tables ...store.Table) []store.Trigger {
	s.Helper()
	missing, err := s.Store.MissingTriggers(s.Context(), tables)
	if err != nil || len(missing) != n {
		s.Fatalf("missing triggers: got %v, %v, want %d", missing, err, n)
	}
	return missing
}

// Revision returns the sum of the counters that follow a table.
func (s *Schema) Revision(t store.Table, key string) int64 {
	s.Helper()
	counters, err := s.Store.Counters(s.Context(), s.Store.CountersOf(t, key))
	s.must(err)
	return sum(counters)
}

func sum(c store.Counters) (total int64) {
	for _, n := range c.Sums {
		total += n
	}
	return total
}

// Counts expects that each statement raises the revision of a table.
func (s *Schema) Counts(t store.Table, key string, statements ...string) {
	s.Helper()
	for _, statement := range statements {
		before := s.Revision(t, key)
		if s.Exec(statement); s.Revision(t, key) <= before {
			s.Errorf("%s: not counted for %v %q", statement, t, key)
		}
	}
}

// Ignores expects that no statement changes the revision of a table.
func (s *Schema) Ignores(t store.Table, key string, statements ...string) {
	s.Helper()
	for _, statement := range statements {
		before := s.Revision(t, key)
		if s.Exec(statement); s.Revision(t, key) != before {
			s.Errorf("%s: counted for %v %q", statement, t, key)
		}
	}
}

// Reads expects that ReadRows finds these tables, separated by spaces, for a query.
func (s *Schema) Reads(tables string, listed []string, query string, args ...any) {
	s.Helper()
	read := func(ctx context.Context, tx any) error {
		rows, err := tx.(*sql.Tx).QueryContext(ctx, query, args...)
		if err != nil {
			return err
		}
		return rows.Close()
	}
	hasQuery := func(texts []string) bool { return len(texts) == 1 && texts[0] == query }
	result, err := s.Store.ReadRows(s.Context(), store.RowsRead{Counters: listed, FindTables: hasQuery, SQL: true, Read: read})
	if err != nil || strings.Join(result.Tables, " ") != tables {
		s.Errorf("%s: found %q, %v, want %q", query, result.Tables, err, tables)
	}
}

// Begin begins a transaction and executes statements in it.
func (s *Schema) Begin(statements ...string) *sql.Tx {
	s.Helper()
	tx, err := s.DB.Begin()
	s.must(err)
	s.Cleanup(func() { tx.Rollback() })
	ctx, cancel := context.WithTimeout(s.Context(), 30*time.Second)
	defer cancel()
	for _, statement := range statements {
		_, err := tx.ExecContext(ctx, statement)
		s.must(err)
	}
	return tx
}

// read calls ReadRows and returns the revision of orders.
func (s *Schema) read(ctx context.Context, f func(tx *sql.Tx) error) (int64, error) {
	result, err := s.Store.ReadRows(ctx, store.RowsRead{
		Counters: s.Store.CountersOf(Orders, ""), SQL: true,
		Read: func(_ context.Context, tx any) error { return f(tx.(*sql.Tx)) },
	})
	return sum(result.Counters), err
}

// pick returns the text for the store's database.
func (s *Schema) pick(sqlite, postgres, mysql string) string {
	return map[string]string{"sqlite": sqlite, "postgres": postgres, "mysql": mysql}[s.Store.Dialect()]
}

func (s *Schema) needConnections() {
	if s.DB.Stats().MaxOpenConnections == 1 {
		s.Skip("the database has one connection")
	}
}

func (s *Schema) needWriters() {
	if s.Store.Dialect() == "sqlite" {
		s.Skip("SQLite has one writer")
	}
}

const digestQuery = "SELECT coalesce(sum(total + id), 0) FROM orders"

var rowTests = []tableTest{
	{"Q2/commit_during_a_read_is_in_neither_rows_nor_revision", func(s *Schema) {
		s.needConnections()
		s.Install(Orders)
		before := s.Revision(Orders, "")
		var inside, outside int64
		revision, err := s.read(s.Context(), func(tx *sql.Tx) error {
			_, err := s.DB.Exec("UPDATE orders SET total = 10 WHERE id = 1")
			return errors.Join(err, tx.QueryRow(digestQuery).Scan(&inside), s.DB.QueryRow(digestQuery).Scan(&outside))
		})
		s.must(err)
		if revision != before || inside != 3 {
			s.Errorf("got revision %d with digest %d, want %d with 3", revision, inside, before)
		}
		if outside != 13 {
			s.Errorf("control: a read of the committed rows has digest %d, want 13", outside)
		}
	}},
	{"Q2/equal_revisions_have_equal_rows_while_others_write_and_merge", func(s *Schema) {
		s.Install(both...)
		writing, done := context.WithCancel(s.Context())
		var writers, others sync.WaitGroup
		seed := seedtest.Seed(s)
		for id := 1; id <= 4; id++ {
			writers.Go(func() { s.writeAtRandom(id, rand.New(rand.NewPCG(seed, uint64(id)))) })
		}
		var digests sync.Map
		for range s.Store.RowReaders() {
			others.Go(func() { s.compareReads(writing, &digests) })
		}
		others.Go(func() {
			for id := 2_000_000_000; writing.Err() == nil && s.Store.Dialect() != "sqlite"; id++ { // ids of sessions that do not exist
				time.Sleep(20 * time.Millisecond)
				_, err := s.DB.Exec(fmt.Sprintf("INSERT INTO lockstep_row_changes VALUES ('orders', %d, 1000000000)", id))
				if err := errors.Join(err, s.Store.MergeCounters(s.Context())); err != nil {
					s.Error(err)
				}
			}
		})
		writers.Wait()
		done()
		others.Wait()
	}},
	{"Q7/open_transaction_delays_neither_writers_nor_merging", func(s *Schema) {
		s.needWriters()
		s.Exec("UPDATE orders SET customer = 1")
		s.Install(both...)
		first := s.Begin("UPDATE orders SET total = 1 WHERE id = 1")
		second := s.Begin("UPDATE orders SET total = 1 WHERE id = 2")
		for _, tx := range []*sql.Tx{second, first} {
			s.must(s.Store.MergeCounters(s.Context()))
			all, keyed := s.Revision(Orders, ""), s.Revision(OrdersByCustomer, "1")
			s.must(tx.Commit())
			if s.Revision(Orders, "") <= all || s.Revision(OrdersByCustomer, "1") <= keyed {
				s.Error("the commit was not counted")
			}
		}
	}},
	{"Q10/read_function_cannot_write", func(s *Schema) {
		_, err := s.read(s.Context(), func(tx *sql.Tx) error {
			_, err := tx.Exec("DELETE FROM orders")
			return err
		})
		if err == nil {
			s.Error("the write succeeded")
		}
		s.Install(Orders)
		s.Counts(Orders, "", "UPDATE orders SET total = 1")
	}},
	{"Q11/failed_read_returns_its_error_and_the_counters", func(s *Schema) {
		s.Install(Orders)
		revision, err := s.read(s.Context(), func(tx *sql.Tx) error { return tx.QueryRow("SELECT id FROM orders WHERE id = 9").Scan(new(int)) })
		if !errors.Is(err, sql.ErrNoRows) || revision == 0 || revision != s.Revision(Orders, "") {
			s.Errorf("got revision %d, %v", revision, err)
		}
	}},
	{"Q13/tables_are_found_through_views_and_subqueries", func(s *Schema) {
		s.Create("TABLE customers", "(id integer PRIMARY KEY, name varchar(20))")
		s.Exec("INSERT INTO customers VALUES (1, 'Ada')")
		s.Create("VIEW named", "AS SELECT o.id, c.name FROM orders o JOIN customers c ON c.id = o.customer")
		for _, id := range []int{1, 9} { // optimizers treat a missing row differently
			where := " WHERE id = " + s.pick("?", "$1", "?")
			s.Reads("orders", nil, "-- name: GetOrder :one\nSELECT * FROM orders"+where, id)
			s.Reads("customers orders", nil, "SELECT * FROM named"+where, id)
		}
		s.Reads("customers orders", nil, "SELECT (SELECT name FROM customers c WHERE c.id = o.customer) FROM orders o")
		s.Reads("customers orders", nil, "SELECT id, id FROM orders WHERE customer = (SELECT max(id) FROM customers);")
		s.Reads("customers orders", nil, "SELECT * FROM orders, (SELECT count(*) AS n FROM customers) c -- a comment")
		s.Reads("orders", nil, "WITH x AS (SELECT count(*) AS n FROM orders) SELECT n FROM x")
		s.Reads("orders", nil, "SELECT customers.total, 'customers' FROM orders customers, lockstep_processes")
		s.Reads("", nil, "SELECT 1")
	}},
	{"Q13/tables_are_found_through_views_that_are_computed_first", func(s *Schema) {
		s.Create("TABLE customers", "(id integer PRIMARY KEY)")
		s.Create("VIEW grouped", "AS SELECT customer, count(*) AS n FROM orders GROUP BY customer")
		s.Create("VIEW nested", "AS SELECT DISTINCT n FROM grouped JOIN customers ON id = customer")
		s.Create("VIEW united", "AS SELECT id FROM orders UNION SELECT id FROM customers")
		s.Create("VIEW limited", "AS SELECT id FROM customers LIMIT 1")
		s.Reads("orders", nil, "SELECT * FROM grouped g WHERE n > 0")
		s.Reads("customers orders", nil, "SELECT * FROM nested")
		s.Reads("customers orders", nil, "SELECT * FROM united")
		s.Reads("customers orders", nil, "SELECT * FROM orders WHERE id IN (SELECT id FROM limited)")
	}},
	{"Q15/slow_reads_leave_connections_for_everything_else", func(s *Schema) {
		s.needConnections()
		var nest func(n int) error
		nest = func(n int) (err error) {
			if n > 0 {
				_, err = s.read(s.Context(), func(*sql.Tx) error { return nest(n - 1) })
				return err
			}
			_, err = s.Store.Counters(s.Context(), nil)
			return errors.Join(err, s.Store.Flush(s.Context(), &store.Flush{Enqueues: []*store.Enqueue{message("a")}}))
		}
		s.must(nest(s.Store.RowReaders()))
	}},
	{"Q15/statement_ends_with_the_context_of_the_read", func(s *Schema) {
		ctx, cancel := context.WithCancel(s.Context())
		defer cancel()
		slow := s.pick("WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1e8) SELECT max(i) FROM n",
			"SELECT pg_sleep(60)", "SELECT SLEEP(60)")
		_, err := s.read(ctx, func(tx *sql.Tx) error {
			time.AfterFunc(100*time.Millisecond, cancel)
			return tx.QueryRow(slow).Scan(new(any))
		})
		if err == nil {
			s.Error("the statement ran to its end")
		}
		for range s.Store.RowReaders() {
			_, err = s.read(s.Context(), func(tx *sql.Tx) error { return tx.QueryRow(digestQuery).Scan(new(int64)) })
			s.must(err)
		}
	}},
	{"Q16/merging_leaves_one_row_with_the_same_sum", func(s *Schema) {
		s.needWriters()
		var values []string
		for session := range 120 {
			values = append(values, fmt.Sprintf("('topic:merged', %d, 5)", 2_000_000_000+session))
		}
		s.Exec("INSERT INTO lockstep_row_changes VALUES " + strings.Join(values, ", "))
		s.must(s.Store.MergeCounters(s.Context()))
		var rows int
		s.must(s.DB.QueryRow("SELECT count(*) FROM lockstep_row_changes WHERE source = 'topic:merged'").Scan(&rows))
		if n := s.Revision(store.Table{Name: "topic:merged"}, ""); n != 600 || rows != 1 {
			s.Errorf("got the sum %d in %d rows, want 600 in 1", n, rows)
		}
	}},
	{"mark_changed_counts_when_its_transaction_commits", func(s *Schema) {
		for _, t := range []store.Table{Orders, OrdersByCustomer, {Name: "topic:prices in €"}} {
			for _, commit := range []bool{false, true} {
				before := s.Revision(t, "1")
				s.must(s.Mark(s.Context(), t.Name, commit))
				if counted := s.Revision(t, "1") > before; counted != commit {
					s.Errorf("%v: committed %v, counted %v", t, commit, counted)
				}
			}
		}
		for _, name := range []string{"", "orders/rows", "topic:" + strings.Repeat("x", 200)} {
			if _, ok := errors.AsType[*store.InvalidTable](s.Mark(s.Context(), name, true)); !ok {
				s.Errorf("the name %q was not refused", name)
			}
		}
	}},
	{"counters_have_the_databases_time", func(s *Schema) {
		s.Store.Offset(48 * time.Hour)
		defer s.Store.Offset(0)
		counters, err := s.Store.Counters(s.Context(), []string{"a", "b", "a"})
		if err != nil || len(counters.Sums) != 0 || time.Until(counters.Now).Round(time.Hour) != 48*time.Hour {
			s.Errorf("got %v, %v", counters, err)
		}
	}},
}

// writeAtRandom changes one row in many transactions, and rolls some of them back, fully or to a savepoint.
func (s *Schema) writeAtRandom(id int, random *rand.Rand) {
	transactions := 40
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		transactions = 2000
	}
	for range transactions {
		remove := fmt.Sprintf("DELETE FROM orders WHERE id = %d", id)
		insert := fmt.Sprintf("INSERT INTO orders VALUES (%d, %d, %d)", id, random.IntN(5), random.Int32())
		update := fmt.Sprintf("UPDATE orders SET total = %d WHERE id = %d", random.Int32(), id)
		choices := [][]string{{remove}, {remove, insert}, {update}, {"SAVEPOINT a", remove, "ROLLBACK TO SAVEPOINT a", update}}
		level := sql.LevelReadCommitted
		if id <= 2 { // only updates: deleted rows would make MySQL lock gaps of orders
			level, choices = sql.LevelRepeatableRead, [][]string{{update}}
		}
		if err := s.transact(level, choices[random.IntN(len(choices))], random.IntN(5) > 0); err != nil {
			s.Error(err)
			return
		}
	}
}

func (s *Schema) transact(level sql.IsolationLevel, statements []string, commit bool) error {
	tx, err := s.DB.BeginTx(s.Context(), &sql.TxOptions{Isolation: level})
	if err != nil {
		return err
	}
	defer tx.Rollback()
	for _, statement := range statements {
		if _, err := tx.Exec(statement); err != nil {
			return fmt.Errorf("%s: %w", statement, err)
		}
	}
	if commit {
		return tx.Commit()
	}
	return nil
}

// compareReads reads until the writers are done, and compares the rows with those that were read at the same revision.
func (s *Schema) compareReads(writing context.Context, digests *sync.Map) {
	for last := int64(0); writing.Err() == nil; time.Sleep(time.Millisecond) {
		var digest int64
		revision, err := s.read(s.Context(), func(tx *sql.Tx) error { return tx.QueryRow(digestQuery).Scan(&digest) })
		if other, _ := digests.LoadOrStore(revision, digest); err != nil || other != digest || revision < last {
			s.Errorf("revision %d after %d has the digests %d and %d, %v", revision, last, other, digest, err)
			return
		}
		last = revision
	}
}

package storetest

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

var triggerTests = []tableTest{
	{"Q1/every_kind_of_write_is_counted", func(s *Schema) {
		s.Install(both...)
		upsert := "ON CONFLICT (id) DO UPDATE SET total = 7"
		for _, t := range both {
			s.Counts(t, "3",
				"INSERT INTO orders VALUES (3, 3, 0)",
				"UPDATE orders SET total = total + 1",
				"INSERT INTO orders VALUES (3, 3, 0) "+s.pick(upsert, upsert, "ON DUPLICATE KEY UPDATE total = 7"),
				s.pick("INSERT OR IGNORE", "INSERT", "INSERT IGNORE")+" INTO orders VALUES (4, 3, 0)",
				s.pick("REPLACE INTO orders VALUES (4, 9, 0)", "UPDATE orders SET customer = 9 WHERE id = 4", "REPLACE orders VALUES (4, 9, 0)"),
				"DELETE FROM orders")
		}
	}},
	{"Q1/write_after_a_rollback_is_counted", func(s *Schema) {
		s.Install(both...)
		const update = "UPDATE orders SET total = total + 1"
		for _, t := range both {
			before := s.Revision(t, "1")
			s.must(s.Begin(update).Rollback())
			if s.Revision(t, "1") != before {
				s.Errorf("%v: a rollback was counted", t)
			}
			s.must(s.Begin("SAVEPOINT a", update, "ROLLBACK TO SAVEPOINT a", update).Commit())
			if s.Revision(t, "1") <= before {
				s.Errorf("%v: the write after the savepoint was not counted", t)
			}
		}
	}},
	{"Q1/cascades_are_counted", func(s *Schema) {
		s.Create("TABLE items", `(id integer PRIMARY KEY, parent integer,
			FOREIGN KEY (parent) REFERENCES orders (id) ON DELETE CASCADE ON UPDATE CASCADE)`)
		s.Create("TABLE notes", "(id integer PRIMARY KEY, item integer, FOREIGN KEY (item) REFERENCES items (id) ON DELETE SET NULL)")
		s.Exec("INSERT INTO items VALUES (1, 1), (2, 2)", "INSERT INTO notes VALUES (1, 1)")
		items, notes := store.Table{Name: "items"}, store.Table{Name: "notes", Key: "item"}
		s.Install(items, notes)
		s.Ignores(items, "", "UPDATE orders SET total = 1")
		s.Counts(items, "", "UPDATE orders SET id = 5 WHERE id = 2", "DELETE FROM orders WHERE id = 5")
		s.Counts(notes, "1", "DELETE FROM orders WHERE id = 1")
	}},
	{"key_follows_only_its_rows", func(s *Schema) {
		s.Install(both...)
		s.Ignores(OrdersByCustomer, "1", "UPDATE orders SET total = 1 WHERE id = 2", "INSERT INTO orders VALUES (3, NULL, 0), (4, 2, 0)",
			"UPDATE orders SET customer = 2 WHERE id = 3", "DELETE FROM orders WHERE id = 3")
		s.Counts(OrdersByCustomer, "1", "UPDATE orders SET customer = 2 WHERE id = 1", "UPDATE orders SET customer = 1 WHERE id = 4")
		s.Counts(OrdersByCustomer, "-9007199254740993", "UPDATE orders SET customer = -9007199254740993")
	}},
	{"keys_are_spread_over_the_buckets", func(s *Schema) {
		for _, format := range []string{"%d", "%d000", "user%d@example.com"} {
			keys := map[string]int{}
			for i := range 5000 {
				bucket := fmt.Sprint(s.Store.CountersOf(OrdersByCustomer, fmt.Sprintf(format, i)))
				if keys[bucket]++; keys[bucket] > 50 {
					s.Fatalf("more than 50 of 5,000 keys like %q share %s", format, bucket)
				}
			}
		}
	}},
	{"keys_that_a_collation_may_equate_are_counted_together", func(s *Schema) {
		s.Create("TABLE people", "(name varchar(50), id "+s.pick("text", "uuid", "char(36)")+")")
		byName, byID := store.Table{Name: "people", Key: "name"}, store.Table{Name: "people", Key: "id"}
		s.Install(byName, byID)
		for stored, asked := range map[string]string{"Ada@Example.com ": "ada@example.COM", "José": "jose", "Zoe": "zoë", "東京": "東京", "": ""} {
			s.Counts(byName, asked, "INSERT INTO people (name) VALUES ('"+stored+"')")
		}
		s.Ignores(byName, "ada@example.com", "INSERT INTO people (name) VALUES ('Bob@example.com')")
		id := newID()
		s.Counts(byID, strings.ToUpper(id), "INSERT INTO people (id) VALUES ('"+id+"')")
	}},
	{"Q17/writes_succeed_without_the_counter_table", func(s *Schema) {
		s.Install(both...)
		s.Exec("UPDATE orders SET total = 1")
		if s.Store.Dialect() == "sqlite" { // whose triggers cannot handle errors
			s.must(s.Store.DropTriggers(s.Context(), nil))
		}
		s.Exec("ALTER TABLE lockstep_row_changes RENAME TO elsewhere")
		defer s.Exec("ALTER TABLE elsewhere RENAME TO lockstep_row_changes")
		s.Exec("INSERT INTO orders VALUES (3, 3, 0)", "UPDATE orders SET total = 2", "DELETE FROM orders")
	}},
	{"Q17/writes_succeed_after_the_key_column_was_renamed", func(s *Schema) {
		s.Install(OrdersByCustomer)
		s.Exec("UPDATE orders SET total = 1", "ALTER TABLE orders RENAME COLUMN customer TO buyer", "UPDATE orders SET total = 2")
		s.Missing(1, OrdersByCustomer)
	}},
	{"Q14/table_that_was_replaced_by_renaming_lacks_its_triggers", func(s *Schema) {
		s.Install(both...)
		s.Exec("CREATE TABLE _orders_gho "+ordersColumns, "ALTER TABLE orders RENAME TO _orders_del", "ALTER TABLE _orders_gho RENAME TO orders")
		defer s.Exec("DROP TABLE _orders_del")
		s.Missing(2, both...)
		before := s.Revision(Orders, "")
		if s.Install(both...); s.Revision(Orders, "") <= before {
			s.Error("the time without triggers does not count as a change")
		}
		s.must(s.Store.DropTriggers(s.Context(), both))
		s.Counts(Orders, "", "INSERT INTO orders VALUES (1, 1, 0)")
		s.Ignores(Orders, "", "DELETE FROM _orders_del")
	}},
	{"Q14/tables_that_cannot_have_triggers_are_named_and_the_others_installed", func(s *Schema) {
		s.Create("VIEW totals", "AS SELECT total FROM orders")
		bad := []store.Table{{Name: "later"}, {Name: "totals"}, {Name: "orders", Key: "seller"}, {Name: "orders'; --"}}
		all := append(bad, Orders, Orders, store.Table{Name: "topic:prices"})
		if _, ok := errors.AsType[*store.InvalidTable](s.Store.InstallTriggers(s.Context(), all)); !ok {
			s.Error("the error is no *InvalidTable")
		}
		missing := s.Missing(len(bad), all...)
		for i, reason := range []string{"does not exist", "view", `no column "seller"`, "quotes"} {
			if got := missing[i]; got.Table != bad[i].Name || !strings.Contains(got.Problem, reason) || got.Statements != nil {
				s.Errorf("got %+v, want the problem %q", got, reason)
			}
		}
		s.Create("TABLE later", "(id integer)")
		s.Install(bad[0])
	}},
	{"reserved_and_long_names_work", func(s *Schema) {
		quote := s.pick(`"`, `"`, "`")
		for _, name := range []string{"Order", "lockstep_größe-1", strings.Repeat("x", 62) + "1", strings.Repeat("x", 62) + "2"} {
			s.Create("TABLE "+quote+name+quote, "("+quote+"group"+quote+" integer)")
			t := store.Table{Name: name, Key: "group"}
			s.Install(t)
			s.Counts(t, "1", "INSERT INTO "+quote+name+quote+" VALUES (1)")
			s.Reads(name, s.Store.CountersOf(t, "1"), "SELECT * FROM "+quote+name+quote)
		}
	}},
	{"names_that_need_quotes_work", func(s *Schema) {
		quote := s.pick(`"`, `"`, "`")
		for _, name := range []string{"Order Details", "sales$order", "a$body$b$do$", "#1 (50%s?); -- €"} {
			quoted := quote + name + quote
			s.Create("TABLE "+quoted, "("+quoted+" integer)")
			for _, t := range []store.Table{{Name: name}, {Name: name, Key: name}} {
				s.Install(t)
				s.Counts(t, "1", "INSERT INTO "+quoted+" VALUES (1)")
			}
			s.Reads(name, nil, "SELECT * FROM "+quoted)
			s.must(s.Mark(s.Context(), name, true))
		}
		s.must(s.Store.DropTriggers(s.Context(), nil))
		s.Missing(1, store.Table{Name: "Order Details"})
	}},
	{"Q14/table_without_triggers_is_named_until_it_is_marked", func(s *Schema) {
		t := store.Table{Name: s.pick("words", "words", Database("other")+".words")}
		if database, _, ok := strings.Cut(t.Name, "."); ok {
			s.Create("DATABASE "+database, "")
		}
		s.Exec(s.pick("CREATE VIRTUAL TABLE words USING fts5 (word)", "CREATE MATERIALIZED VIEW words AS SELECT 1 AS n",
			"CREATE TABLE "+t.Name+" (n integer)"))
		defer s.Exec(s.pick("DROP TABLE ", "DROP MATERIALIZED VIEW ", "DROP TABLE ") + t.Name)
		if problem := s.Missing(1, t)[0].Problem; !strings.Contains(problem, "MarkChanged") {
			s.Errorf("the problem is %q", problem)
		}
		s.must(s.Mark(s.Context(), t.Name, true))
		s.Install(t)
		if s.Store.Dialect() != "sqlite" { // which does not find virtual tables
			s.Reads(t.Name, nil, "SELECT * FROM "+t.Name)
		}
	}},
	{"Q14/table_that_has_become_a_view_is_named", func(s *Schema) {
		t := store.Table{Name: "totals"}
		s.Exec("CREATE TABLE totals (n integer)")
		s.Install(t)
		s.Exec("INSERT INTO totals VALUES (1)", "DROP TABLE totals")
		s.Create("VIEW totals", "AS SELECT 1 AS n")
		s.Missing(1, t)
		s.Exec("DELETE FROM lockstep_row_changes WHERE source = 'totals' OR source LIKE 'totals/%'")
		s.Missing(1, t)
		s.must(s.Mark(s.Context(), t.Name, true))
		s.Missing(0, t)
	}},
	{"printed_DDL_installs_and_drops_triggers", func(s *Schema) {
		migrate := func(triggers []store.Trigger, err error) {
			s.must(err)
			for _, t := range triggers {
				s.Exec(t.Statements...)
			}
		}
		for range 2 {
			migrate(s.Store.Triggers(s.Context(), both))
			s.Missing(0, both...)
		}
		migrate(s.Store.UnusedTriggers(s.Context(), []store.Table{Orders}))
		s.Missing(1, both...)
		s.Counts(Orders, "", "UPDATE orders SET total = 1")
		s.Ignores(OrdersByCustomer, "1", "UPDATE orders SET total = 2")
	}},
	{"several_processes_install_at_once", func(s *Schema) {
		var wg sync.WaitGroup
		problems := make([]error, 3)
		for i := range problems {
			wg.Go(func() { problems[i] = s.Store.InstallTriggers(s.Context(), both) })
		}
		wg.Wait()
		s.must(errors.Join(problems...))
		s.Missing(0, both...)
	}},
	{"installing_behind_an_open_transaction_lets_other_writers_pass", func(s *Schema) {
		s.needWriters()
		open := s.Begin("UPDATE orders SET total = 1 WHERE id = 1")
		installed := make(chan error, 1)
		go func() { installed <- s.Store.InstallTriggers(s.Context(), []store.Table{Orders}) }()
		for i := range 5 {
			time.Sleep(20 * time.Millisecond)
			s.must(s.Begin("UPDATE orders SET total = " + strconv.Itoa(i) + " WHERE id = 2").Commit())
		}
		s.must(open.Commit())
		if err := <-installed; !errors.Is(err, store.ErrTransient) { // a slow machine may use up all tries
			s.must(err)
			s.Missing(0, Orders)
		}
	}},
}

// BenchmarkTriggers reports what triggers cost writers. Each metric is the time with triggers divided by the time without, as the
// median of rounds that alternate between equal tables. The table "keyed" has buckets, and "exact" has exact keys.
func BenchmarkTriggers(b *testing.B, app Application) {
	s := &Schema{b, app}
	names := []string{"plain", "counted", "keyed", "exact"}
	for _, name := range names {
		s.Create("TABLE "+name, "(id integer PRIMARY KEY, customer varchar(26), total bigint)")
		const prefix, number = "'CUSTOMER0000000000000'", "10000 + (a.i * 250 + b.i) % 5000" // as long as the ids of the starter
		customer := s.pick(prefix+" || ("+number+")", prefix+" || ("+number+")", "CONCAT("+prefix+", "+number+")")
		s.Exec("INSERT INTO " + name + ` WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 249)
			SELECT a.i * 250 + b.i, ` + customer + `, 0 FROM n a, n b WHERE a.i < 200`)
	}
	s.Install(store.Table{Name: "counted"}, store.Table{Name: "keyed", Key: "customer"}, store.Table{Name: "exact", Key: "customer", Exact: true})
	measure := func(workload string, run func(table string) error) {
		b.Run(workload, func(b *testing.B) {
			ratios := map[string][]float64{}
			for b.Loop() {
				took := map[string]float64{}
				for _, name := range names {
					start := time.Now()
					if err := run(name); err != nil {
						b.Fatal(err)
					}
					took[name] = time.Since(start).Seconds()
					ratios[name] = append(ratios[name], took[name]/took["plain"])
				}
				ratios["exact/keyed"] = append(ratios["exact/keyed"], took["exact"]/took["keyed"])
			}
			for _, name := range names[1:] {
				slices.Sort(ratios[name])
				b.ReportMetric(ratios[name][len(ratios[name])/2], name+"/plain")
			}
			list := slices.Sorted(slices.Values(ratios["exact/keyed"]))
			b.ReportMetric(list[len(list)/2], "exact/keyed")
		})
	}
	measure("shortest", func(table string) error { return s.updateRows(table, 200, 0) })
	measure("5ms", func(table string) error { return s.updateRows(table, 30, 5*time.Millisecond) })
	measure("50000rows", func(table string) error {
		_, err := s.DB.Exec("UPDATE " + table + " SET total = total + 1")
		return err
	})
}

// updateRows lets 8 writers (on SQLite one) each update n rows, in transactions of one row that last for a given time.
func (s *Schema) updateRows(table string, n int, duration time.Duration) error {
	writers := 8
	if s.Store.Dialect() == "sqlite" {
		writers = 1
	}
	s.DB.SetMaxIdleConns(writers)
	update := func(id int) error {
		tx, err := s.DB.Begin()
		if err != nil {
			return err
		}
		_, err = tx.Exec("UPDATE "+table+" SET total = total + 1 WHERE id = "+s.pick("?", "$1", "?"), id)
		time.Sleep(duration)
		return errors.Join(err, tx.Commit())
	}
	var wg sync.WaitGroup
	problems := make([]error, writers)
	for w := range writers {
		wg.Go(func() {
			for i := 0; i < n && problems[w] == nil; i++ {
				problems[w] = update(w*n + i)
			}
		})
	}
	wg.Wait()
	return errors.Join(problems...)
}

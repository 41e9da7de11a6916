package storetest

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

var exactOrders = store.Table{Name: "orders", Key: "customer", Exact: true}

// keyWatch follows some keys of a table with Exact, as the runtime does.
type keyWatch struct {
	*Schema
	store.ExactKeys
	table store.Table
	keys  []string
	last  map[string]store.KeyChanges
}

// watch installs the triggers of a table, and begins to follow keys.
func (s *Schema) watch(t store.Table, keys ...string) *keyWatch {
	s.Helper()
	s.Install(t)
	w := &keyWatch{Schema: s, ExactKeys: s.Store, table: t, keys: keys, last: map[string]store.KeyChanges{}}
	for _, key := range keys {
		for _, name := range s.Store.CountersOf(t, key) {
			w.last[name] = store.KeyChanges{}
		}
	}
	w.changed()
	return w
}

// changed returns the keys whose rows may have changed since the last call.
func (w *keyWatch) changed() (keys []string) {
	w.Helper()
	var names []string
	for name := range w.last {
		names = append(names, name)
	}
	counters, err := w.Store.Counters(w.Context(), names)
	w.must(err)
	changes, err := w.ChangedKeys(w.Context(), w.last)
	w.must(err)
	for _, key := range w.keys {
		names, fingerprint := w.Store.CountersOf(w.table, key), w.Fingerprint(w.table, key)
		if slices.ContainsFunc(names, func(name string) bool {
			hasOtherKeys := fingerprint != "" && name == names[len(names)-1] && changes[name].Complete && !slices.Contains(changes[name].Fingerprints, fingerprint)
			return counters.Sums[name] != w.last[name].Sum && !hasOtherKeys
		}) {
			keys = append(keys, key)
		}
	}
	for name, c := range changes {
		c.Sum = counters.Sums[name] // ChangedKeys does not find the counter of the whole table
		w.last[name] = c
	}
	return keys
}

// reports expects that each statement changes exactly these keys, which are separated by commas.
func (w *keyWatch) reports(keys string, statements ...string) {
	w.Helper()
	for _, statement := range statements {
		w.Exec(statement)
		if got := strings.Join(w.changed(), ","); got != keys {
			w.Errorf("%s: the keys %q have changed, want %q", statement, got, keys)
		}
	}
}

// numbers returns the keys from 1 to n.
func numbers(n int) (keys []string) {
	for i := range n {
		keys = append(keys, strconv.Itoa(i+1))
	}
	return keys
}

// neighbors returns n keys of orders that share a counter.
func (s *Schema) neighbors(n int) (keys []string) {
	for i := 0; len(keys) < n && i < 100_000; i++ {
		if key := strconv.Itoa(i); slices.Equal(s.Store.CountersOf(exactOrders, key), s.Store.CountersOf(exactOrders, "1")) {
			keys = append(keys, key)
		}
	}
	return keys
}

// insertOrders returns a statement that adds an order for each customer.
func insertOrders(firstID int, customers []string) string {
	var rows []string
	for i, customer := range customers {
		rows = append(rows, fmt.Sprintf("(%d, %s, 0)", firstID+i, customer))
	}
	return "INSERT INTO orders VALUES " + strings.Join(rows, ", ")
}

var exactTests = []tableTest{
	{"Q20/every_kind_of_write_reports_only_its_keys", func(s *Schema) {
		w := s.watch(exactOrders, numbers(100)...)
		upsert := "ON CONFLICT (id) DO UPDATE SET total = 7"
		w.reports("3", "INSERT INTO orders VALUES (3, 3, 0)", "UPDATE orders SET total = 1 WHERE id = 3",
			"INSERT INTO orders VALUES (3, 3, 0) "+s.pick(upsert, upsert, "ON DUPLICATE KEY UPDATE total = 7"), "DELETE FROM orders WHERE id = 3")
		w.reports("1,50", "UPDATE orders SET customer = 50 WHERE id = 1")
		w.reports("2,50", "UPDATE orders SET total = total + 1")
		w.reports("", "INSERT INTO orders VALUES (4, NULL, 0), (5, 101, 0)")
		s.must(s.Begin("DELETE FROM orders").Rollback())
		s.must(s.Begin("SAVEPOINT a", "DELETE FROM orders", "ROLLBACK TO SAVEPOINT a", "DELETE FROM orders WHERE id = 2").Commit())
		w.reports("2", "SELECT 1")
		if s.Store.Dialect() == "postgres" {
			w.reports(strings.Join(w.keys, ","), "TRUNCATE orders")
		}
	}},
	{"Q20/repeated_writes_of_two_keys_do_not_fill_a_list", func(s *Schema) {
		w := s.watch(exactOrders, s.neighbors(20)...)
		s.Exec(insertOrders(100, w.keys))
		w.changed()
		var statements []string
		for i := range 40 {
			statements = append(statements, fmt.Sprint("UPDATE orders SET total = total + 1 WHERE id = ", 100+i%2))
		}
		s.must(s.Begin(statements...).Commit())
		w.reports(strings.Join(w.keys[:2], ","), "SELECT 1")
	}},
	{"Q20/burst_loses_no_key", func(s *Schema) {
		w := s.watch(exactOrders, s.neighbors(20)...)
		for n := 14; n <= 18; n++ { // around the length of a list
			s.Exec(insertOrders(100*n, w.keys[:n]))
			if got := w.changed(); len(got) < n || !slices.Equal(got[:n], w.keys[:n]) || n < 16 && len(got) > n {
				s.Errorf("a change of the first %d of the keys %v has reported %v", n, w.keys, got)
			}
		}
		w = s.watch(exactOrders, numbers(300)...)
		w.reports(strings.Join(w.keys, ","), insertOrders(10_000, w.keys))
		w.reports("7", "UPDATE orders SET total = 1 WHERE id = 10006")
	}},
	{"Q20/keys_that_a_collation_may_equate_are_reported_together", func(s *Schema) {
		s.Create("TABLE people", "(name varchar(50), id "+s.pick("text", "uuid", "char(36)")+")")
		w := s.watch(store.Table{Name: "people", Key: "name", Exact: true}, "ada@example.COM", "jose", "zoë", "", "a", "ab", "abc", "abcd")
		for stored, asked := range map[string]string{
			"Ada@Example.com ": "ada@example.COM,zoë", "Bob": "zoë", "": "zoë,", "A": "zoë,a", "ab": "zoë,ab", "abc": "zoë,abc", "abcd": "zoë,abcd",
			"José": strings.Join(w.keys, ","),
		} {
			w.reports(asked, "INSERT INTO people (name) VALUES ('"+stored+"')")
		}
		id := newID()
		w = s.watch(store.Table{Name: "people", Key: "id", Exact: true}, strings.ToUpper(id), newID())
		w.reports(w.keys[0], "INSERT INTO people (id) VALUES ('"+id+"')")
	}},
	{"Q20/keys_are_spread_and_have_different_fingerprints", func(s *Schema) {
		w := s.watch(exactOrders, "1")
		for _, format := range []string{"%d", "%d000", "user%d@example.com", "%026d"} {
			counters, fingerprints := map[string]int{}, map[string]bool{}
			for i := range 20_000 {
				key := fmt.Sprintf(format, i)
				counters[fmt.Sprint(s.Store.CountersOf(exactOrders, key))]++
				fingerprints[w.Fingerprint(exactOrders, key)] = true
			}
			for counter, n := range counters {
				if n > 1600 || len(fingerprints) < 19_980 {
					s.Fatalf("20,000 keys like %q have %d fingerprints, and %d share %s", format, len(fingerprints), n, counter)
				}
			}
		}
	}},
	{"Q16/merging_reports_only_what_no_list_has_reported", func(s *Schema) {
		s.needWriters()
		w := s.watch(exactOrders, s.neighbors(3)...)
		counter := s.Store.CountersOf(exactOrders, "1")[2]
		ended := "INSERT INTO lockstep_key_changes VALUES ('" + counter + "', %d, 5, '#" + w.Fingerprint(exactOrders, w.keys[0]) + "00000000')"
		w.reports(w.keys[0], fmt.Sprintf(ended, 2_000_000_000))
		s.must(s.Store.MergeCounters(s.Context()))
		w.reports("", "SELECT 1")
		s.Exec(fmt.Sprintf(ended, 2_000_000_001))
		s.must(s.Store.MergeCounters(s.Context()))
		w.reports(strings.Join(w.keys, ","), "SELECT 1")
		var rows int
		s.must(s.DB.QueryRow("SELECT count(*) FROM lockstep_key_changes WHERE session >= 2000000000").Scan(&rows))
		if rows != 0 {
			s.Errorf("%d rows of ended sessions are left", rows)
		}
	}},
	{"Q7/writers_of_one_exact_key_do_not_wait_and_commit_in_any_order", func(s *Schema) {
		s.needWriters()
		s.Exec("UPDATE orders SET customer = 1")
		w := s.watch(exactOrders, s.neighbors(3)...)
		first, second := s.Begin("UPDATE orders SET total = 1 WHERE id = 1"), s.Begin("UPDATE orders SET total = 1 WHERE id = 2")
		w.reports("", "SELECT 1")
		s.must(second.Commit())
		w.reports("1", "SELECT 1")
		s.must(first.Commit())
		w.reports("1", "SELECT 1")
	}},
	{"Q17/writes_succeed_without_the_table_of_keys_or_the_column", func(s *Schema) {
		s.watch(exactOrders, "1")
		s.Exec("UPDATE orders SET total = 1", "ALTER TABLE orders RENAME COLUMN customer TO buyer", "UPDATE orders SET total = 2")
		s.Missing(1, exactOrders)
		s.Exec("ALTER TABLE orders RENAME COLUMN buyer TO customer")
		if s.Store.Dialect() != "sqlite" { // whose triggers cannot handle errors
			s.Exec("ALTER TABLE lockstep_key_changes RENAME TO elsewhere")
			defer s.Exec("ALTER TABLE elsewhere RENAME TO lockstep_key_changes")
			s.Exec("INSERT INTO orders VALUES (3, 3, 0)", "UPDATE orders SET total = 2", "DELETE FROM orders")
		}
	}},
	{"exact_keys_work_with_names_that_need_quotes", func(s *Schema) {
		quote := s.pick(`"`, `"`, "`")
		for _, name := range []string{"a$body$b$do$", "#1 (50%s?); -- €", strings.Repeat("x", 63)} {
			quoted := quote + name + quote
			s.Create("TABLE "+quoted, "("+quoted+" integer)")
			t := store.Table{Name: name, Key: name, Exact: true}
			s.watch(t, "1", "2").reports("1", "INSERT INTO "+quoted+" VALUES (1)")
			s.Reads(name, s.Store.CountersOf(t, "1"), "SELECT * FROM "+quoted)
		}
		topic := store.Table{Name: "topic:room/floor/#1"} // looks like the counter of a key
		if s.must(s.Mark(s.Context(), topic.Name, true)); s.Revision(topic, "") == 0 {
			s.Errorf("the topic %s was not counted", topic.Name)
		}
	}},
	{"triggers_with_and_without_Exact_are_independent", func(s *Schema) {
		s.Install(OrdersByCustomer)
		w := s.watch(exactOrders, "1", "2")
		s.Counts(OrdersByCustomer, "1", "UPDATE orders SET total = 1 WHERE id = 1")
		w.reports("1", "SELECT 1")
		s.must(s.Store.DropTriggers(s.Context(), []store.Table{exactOrders}))
		s.Missing(1, OrdersByCustomer, exactOrders)
		w.changed()
		w.reports("2", "UPDATE orders SET total = 2 WHERE id = 2")
		s.must(s.Store.DropTriggers(s.Context(), nil))
		s.Missing(1, exactOrders)
	}},
	{"Q14/table_with_exact_keys_that_has_become_a_view_is_named", func(s *Schema) {
		t := store.Table{Name: "sums", Key: "n", Exact: true}
		s.Exec("CREATE TABLE sums (n integer)")
		defer s.Exec("DROP VIEW sums")
		s.watch(t, "1")
		s.Exec("INSERT INTO sums VALUES (1)", "DROP TABLE sums", "CREATE VIEW sums AS SELECT 1 AS n")
		s.Missing(1, t)
	}},
	{"Q20/presence_reports_only_the_changed_places", func(s *Schema) {
		w := s.watch(store.PresenceTopic, append(numbers(100), "Zoë", "zoë")...)
		ada := []store.Present{{Place: "7", Person: "ada"}, {Place: "7", Person: "bob"}, {Place: "zoë", Person: "ada"}}
		lease := newID()
		for _, write := range []store.PresenceWrite{{Lease: lease, Begin: true, For: time.Hour, Set: ada}, {Lease: lease, Remove: ada}} {
			_, err := s.Store.WritePresence(s.Context(), write)
			s.must(err)
			w.reports("7,zoë", "SELECT 1")
		}
	}},
}

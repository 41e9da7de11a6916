package storetest

import (
	"slices"

	"github.com/lockstep-go/lockstep/internal/store"
)

var swapTests = []tableTest{
	{"Q14/DDL_for_a_swapped_table_works_in_either_order", func(s *Schema) {
		s.Install(both...)
		for _, unusedFirst := range []bool{false, true} {
			s.Exec("CREATE TABLE orders_new "+ordersColumns, "ALTER TABLE orders RENAME TO orders_old", "ALTER TABLE orders_new RENAME TO orders")
			unused, err := s.Store.UnusedTriggers(s.Context(), both)
			s.must(err)
			scripts := [][]store.Trigger{s.Missing(2, both...), unused}
			if unusedFirst {
				slices.Reverse(scripts)
			}
			for _, t := range slices.Concat(scripts...) {
				s.Exec(t.Statements...)
			}
			s.Missing(0, both...)
			for _, t := range both {
				s.Counts(t, "1", "INSERT INTO orders VALUES (1, 1, 0)", "DELETE FROM orders")
				s.Ignores(t, "1", "INSERT INTO orders_old VALUES (9, 1, 0)", "DELETE FROM orders_old")
			}
			s.Exec("DROP TABLE orders_old")
		}
	}},
}

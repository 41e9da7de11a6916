package mysql_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
)

// MariaDB shows the rules of foreign keys in information_schema only to accounts with rights on the whole database.
func TestQ1_AccountWithGrantsOnTablesSeesCascades(t *testing.T) {
	s, cfg := withPrefix(t)
	s.Create("TABLE items", "(id integer PRIMARY KEY, `a``, (b)` integer, FOREIGN KEY (`a``, (b)`) REFERENCES orders (id) ON DELETE CASCADE)")
	s.Create("TABLE notes", "(item integer, FOREIGN KEY (item) REFERENCES items (id) ON DELETE SET NULL ON UPDATE CASCADE)")
	s.Exec("INSERT INTO items VALUES (1, 1), (2, 2)", "INSERT INTO notes VALUES (1), (2)")
	account := user(t, "USAGE")
	rows, err := s.DB.Query("SHOW TABLES LIKE '" + cfg.Prefix[:len(cfg.Prefix)-1] + `\_%'`)
	if err != nil {
		t.Fatal(err)
	}
	granted := []string{"orders", "items", "notes"}
	for rows.Next() {
		var name string
		if err := rows.Scan(&name); err != nil {
			t.Error(err)
		}
		granted = append(granted, name)
	}
	for _, table := range granted {
		s.Exec("GRANT SELECT, INSERT, UPDATE, DELETE, TRIGGER ON " + table + " TO " + account.User)
	}
	limited := storetest.Schema{TB: t, Application: storetest.Application{Store: open(t, account.FormatDSN(), cfg)}}
	notes := store.Table{Name: "notes"}
	s.Exec(limited.Missing(1, notes)[0].Statements...)
	s.Counts(notes, "", "DELETE FROM orders WHERE id = 1", "UPDATE items SET id = 3")

	s.Install(notes)
	expectNoneUnused := func() {
		t.Helper()
		if unused, err := limited.Store.UnusedTriggers(t.Context(), []store.Table{notes}); err != nil || len(unused) > 0 {
			t.Errorf("unused: %v, %v", unused, err)
		}
	}
	expectNoneUnused()
	s.Exec("REVOKE ALL ON items FROM " + account.User) // hides the way from orders to notes
	expectNoneUnused()
}

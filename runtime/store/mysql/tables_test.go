package mysql_test

import (
	"context"
	"database/sql"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	driver "github.com/go-sql-driver/mysql"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

var orders, byCustomer = storetest.Orders, storetest.OrdersByCustomer

// withTables returns an application with a database of its own.
func withTables(t testing.TB) storetest.Application {
	needServer(t)
	c := here.utf8.Clone()
	c.DBName = storetest.Empty(t, "mysql", c.FormatDSN(), "tables")
	s, db := open(t, c.FormatDSN(), mysql.Config{}), pool(t, c, nil)
	if _, err := db.Exec("ALTER DATABASE CHARACTER SET utf8mb4"); err != nil {
		t.Fatal(err)
	}
	return storetest.Application{Store: s, DB: db, Mark: func(ctx context.Context, name string, commit bool) error {
		tx, err := db.Begin()
		if err != nil {
			return err
		}
		defer tx.Rollback()
		if err := s.MarkChanged(ctx, mysql.Tx(tx), name); err != nil || !commit {
			return err
		}
		return tx.Commit()
	}}
}

// withPrefix returns a schema whose store has another prefix and uses the application's pool.
func withPrefix(t *testing.T) (*storetest.Schema, mysql.Config) {
	db, cfg := pool(t, here.utf8, nil), mysql.Config{Prefix: emptyPrefix(t, here.utf8)}
	return storetest.NewSchema(t, storetest.Application{Store: borrow(t, db, cfg), DB: db}), cfg
}

func TestTables(t *testing.T) { storetest.Tables(t, withTables(t)) }

func BenchmarkTriggers(b *testing.B) { storetest.BenchmarkTriggers(b, withTables(b)) }

func TestQ14_TruncateNeedsMarkChanged(t *testing.T) {
	s, cfg := withPrefix(t)
	for _, table := range []store.Table{orders, byCustomer} {
		s.Install(table)
		s.Ignores(table, "1", "ALTER TABLE orders MODIFY total decimal(9, 2)", "TRUNCATE orders")
		s.Counts(table, "1", "CALL "+cfg.Prefix+"mark_changed('orders')")
	}
}

func TestQ13_TablesAreFoundHoweverTheServerQuotesNames(t *testing.T) {
	s, cfg := withPrefix(t)
	s.Create("VIEW totals", "AS SELECT DISTINCT total FROM orders")
	for _, setting := range []map[string]string{{"sql_mode": "'ANSI_QUOTES'"}, {"sql_quote_show_create": "0"}} {
		c := here.utf8.Clone()
		c.Params = setting
		s.Store = open(t, c.FormatDSN(), cfg)
		s.Reads("orders", nil, "SELECT * FROM totals")
		s.Reads("", nil, "SELECT 'from "+c.DBName+".orders' FROM information_schema.engines")
	}
}

func TestQ1_LoadDataIsCounted(t *testing.T) {
	s, _ := withPrefix(t)
	var allowed bool
	if err := s.DB.QueryRow("SELECT @@local_infile").Scan(&allowed); err != nil {
		t.Fatal(err)
	}
	if !allowed {
		t.Skip("local_infile is off")
	}
	driver.RegisterReaderHandler("orders", func() io.Reader { return strings.NewReader("3\t3\t0\n") })
	defer driver.DeregisterReaderHandler("orders")
	s.Install(orders)
	s.Counts(orders, "", "LOAD DATA LOCAL INFILE 'Reader::orders' INTO TABLE orders")
}

func TestQ1_BinaryKeyCountsForTheWholeTable(t *testing.T) {
	s, _ := withPrefix(t)
	s.Create("TABLE files", "(owner binary(16))")
	files, id := store.Table{Name: "files", Key: "owner"}, newID()
	s.Install(files)
	s.Counts(files, id, "INSERT INTO files VALUES (UNHEX(REPLACE('"+id+"', '-', '')))")
}

// At REPEATABLE READ, MySQL keeps a gap lock for a counter row whose insertion was rolled back. See package livequery.
func TestQ7_RollbackToASavepointDelaysNoOtherWriterAtReadCommitted(t *testing.T) {
	s, _ := withPrefix(t)
	s.Install(orders)
	first := begin(t, "READ COMMITTED")
	for _, statement := range []string{"SELECT * FROM orders", "SAVEPOINT a", "UPDATE orders SET total = 1 WHERE id = 1", "ROLLBACK TO SAVEPOINT a"} {
		execute(t, first, statement)
	}
	execute(t, begin(t, "READ COMMITTED"), "UPDATE orders SET total = 1 WHERE id = 2")
}

func TestQ14_UserWithoutDDLRightsGetsTheDDLAndWritersNeedNoRights(t *testing.T) {
	s, cfg := withPrefix(t)
	limited := user(t, "SELECT, INSERT, UPDATE, DELETE")
	s.Store = open(t, limited.FormatDSN(), cfg)
	if err := s.Store.InstallTriggers(t.Context(), []store.Table{orders}); err == nil {
		t.Fatal("installed without the right")
	}
	s.Exec(s.Missing(1, orders)[0].Statements...)
	s.Missing(0, orders)
	s.Reads("orders", nil, "SELECT * FROM orders")
	s.Exec("REVOKE SELECT, INSERT, UPDATE ON " + limited.DBName + ".* FROM " + limited.User)
	writer := *s
	writer.DB = pool(t, limited, nil)
	writer.Counts(orders, "", "DELETE FROM orders")
}

func TestQ13_ViewThatTheAccountMayNotShowFailsTheCheck(t *testing.T) {
	s, cfg := withPrefix(t)
	s.Create("VIEW totals", "AS SELECT total FROM orders")
	_, err := open(t, user(t, "SELECT, INSERT, UPDATE, DELETE").FormatDSN(), cfg).ReadRows(t.Context(), store.RowsRead{
		FindTables: func([]string) bool { return true },
		Read: func(ctx context.Context, tx any) error {
			return tx.(*sql.Tx).QueryRowContext(ctx, "SELECT count(*) FROM totals").Scan(new(int))
		},
	})
	if err == nil || !strings.Contains(err.Error(), "needs SHOW VIEW") {
		t.Errorf("got %v, want an error that names the right", err)
	}
}

func TestQ17_AccountThatMayNotCountKeysInstallsNoTriggerForThem(t *testing.T) {
	s, cfg := withPrefix(t)
	limited := user(t, "SELECT, TRIGGER")
	s.Exec("GRANT INSERT, UPDATE ON " + limited.DBName + "." + cfg.Prefix + "row_changes TO " + limited.User)
	exact := store.Table{Name: "orders", Key: "customer", Exact: true}
	err := open(t, limited.FormatDSN(), cfg).InstallTriggers(t.Context(), []store.Table{exact})
	if err == nil || !strings.Contains(err.Error(), "key_changes") {
		t.Errorf("got %v, want an error that names the table", err)
	}
	s.Exec("UPDATE orders SET total = 1")
}

func TestQ16_MergingKeepsTheRowsOfOtherUsersOpenSessions(t *testing.T) {
	s, cfg := withPrefix(t)
	counters := cfg.Prefix + "row_changes"
	s.Exec("INSERT INTO " + counters + " VALUES ('orders', CONNECTION_ID(), 1), ('orders', 2000000000, 20)")
	if err := open(t, user(t, "SELECT, INSERT, UPDATE, DELETE").FormatDSN(), cfg).MergeCounters(t.Context()); err != nil {
		t.Fatal(err)
	}
	var merged int
	if err := s.DB.QueryRow("SELECT n FROM " + counters + " WHERE session = 0").Scan(&merged); err != nil || merged != 20 {
		t.Errorf("merged %d, %v, want 20", merged, err)
	}
}

func TestReadRowsUsesTheParametersOfTheDSN(t *testing.T) {
	needServer(t)
	c := here.utf8.Clone()
	c.ParseTime = true
	s := open(t, c.FormatDSN(), mysql.Config{Prefix: emptyPrefix(t, c)})
	_, err := s.ReadRows(t.Context(), store.RowsRead{Read: func(_ context.Context, tx any) error {
		return tx.(*sql.Tx).QueryRow("SELECT NOW()").Scan(new(time.Time))
	}})
	if err != nil {
		t.Error(err)
	}
}

func TestMarkChangedRefusesAnotherDatabase(t *testing.T) {
	needServer(t)
	s := open(t, here.latin1.FormatDSN(), mysql.Config{Prefix: emptyPrefix(t, here.latin1)})
	if err := s.MarkChanged(t.Context(), mysql.Tx(begin(t, "")), "orders"); !errors.Is(err, actors.ErrForeignTransaction) {
		t.Errorf("got %v", err)
	}
}

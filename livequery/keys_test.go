package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
)

var (
	ordersByCustomer = store.Table{Name: "orders", Key: "customer_id", Exact: true}
	// tablesOf05 are the tables of myOrders and of the other queries, as release 0.5 follows them.
	tablesOf05 = []store.Table{{Name: "orders", Key: "customer_id"}, {Name: "orders"}, {Name: "customers"}}

	myOrders = livequery.New("my_orders", countOrdersOf, "orders").Key("orders", "customer_id").Every(time.Hour)
	myCount  = views.Component1("count", myOrders, paragraph)
)

func countOrdersOf(ctx context.Context, tx *sql.Tx, customer int) (n string, err error) {
	err = tx.QueryRowContext(ctx, fmt.Sprint("SELECT count(*) FROM orders WHERE customer_id = ", customer)).Scan(&n)
	return n, err
}

// neighborsOf returns n keys that share the counter of a key, beginning with that one.
func neighborsOf(s store.Tables, table store.Table, key, n int) (keys []int) {
	for other := key; len(keys) < n; other++ {
		if slices.Equal(s.CountersOf(table, strconv.Itoa(other)), s.CountersOf(table, strconv.Itoa(key))) {
			keys = append(keys, other)
		}
	}
	return keys
}

func (db *database) installTriggers(tables ...store.Table) {
	s, err := db.openStore(db.t.Context())
	must(db.t, err)
	must(db.t, s.InstallTriggers(db.t.Context(), tables))
	must(db.t, s.Close())
}

// migrate executes the DDL of triggers as another program.
func (db *database) migrate(triggers []store.Trigger, err error) {
	must(db.t, err)
	for _, trigger := range triggers {
		for _, statement := range trigger.Statements {
			db.exec("%s", statement)
		}
	}
}

func (a *app) wantTriggerCheck(verdict runtime.Verdict, text string) {
	a.t.Helper()
	pass(16 * time.Second) // the last result is reused until then
	report, err := a.rt.Admin().Checks(a.t.Context())
	must(a.t, err)
	check := report.Checks[slices.IndexFunc(report.Checks, func(c runtime.Check) bool { return c.Name == "triggers" })]
	if check.Verdict != verdict || !strings.Contains(check.Text, text) {
		a.t.Errorf("doctor says %s %q, want %s and %q", check.Verdict, check.Text, verdict, text)
	}
}

func TestQ20_TriggersOf05WorkUntilAMigrationReplacesThem(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		db.installTriggers(tablesOf05...)
		a := db.startConfig(runtime.Config{Types: []actors.AnyType{myOrders}, Policy: actors.InsecureAllowAll()})
		neighbor := neighborsOf(a.store, tablesOf05[0], 1, 2)[1]
		p := a.open(object(myOrders.With(1), myCount), object(myOrders.With(2), myCount), object(myOrders.With(neighbor), myCount))
		orders := 2
		wantReadsForAnOrder := func(reads int64) {
			t.Helper()
			pass(time.Second)
			a.store.reads.Store(0)
			orders++
			db.exec("INSERT INTO orders VALUES (%d, 'open', 1)", 100+orders)
			pass(time.Second)
			wantText(t, p, fmt.Sprint(orders, " 1 0"))
			a.wantReads(reads)
		}
		wantReadsForAnOrder(2)
		a.wantLog("a table has outdated triggers")
		a.wantTriggerCheck(runtime.Warn, `the triggers of orders are outdated: deploy this build. Unless it has Config.InstallTriggers, then run what "admin triggers" prints`)
		missing, err := a.rt.Admin().MissingTriggers(t.Context())
		must(t, err)
		dropped, err := a.rt.Admin().DropUnusedTriggers(t.Context())
		must(t, err)
		if len(missing)+len(dropped)+len(a.rt.LiveQueries()[0].WithoutTriggers) > 0 {
			t.Errorf("the triggers of 0.5 count as missing or unused: %v, %v", missing, dropped)
		}

		db.migrate(a.store.Triggers(t.Context(), []store.Table{ordersByCustomer}))
		a.wantTriggerCheck(runtime.Warn, `"admin triggers --drop --unused"`)
		_, err = a.rt.Admin().DropUnusedTriggers(t.Context())
		must(t, err)
		wantReadsForAnOrder(1) // before the program has checked the triggers again
		pass(time.Minute)
		wantReadsForAnOrder(1)
		a.wantTriggerCheck(runtime.Pass, "every table")

		db.migrate(a.store.Triggers(t.Context(), tablesOf05))
		db.migrate(a.store.UnusedTriggers(t.Context(), tablesOf05))
		orders++
		db.exec("INSERT INTO orders VALUES (99, 'open', 1)")
		pass(time.Minute)
		wantText(t, p, fmt.Sprint(orders, " 1 0"))
		wantReadsForAnOrder(2)
	})
}

// uncheckedStore cannot read the schema.
type uncheckedStore struct{ store.Store }

func (uncheckedStore) MissingTriggers(context.Context, []store.Table) ([]store.Trigger, error) {
	return nil, errDown
}

func TestQ20_KeysAreFollowedIfTheCheckFails(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		db.installTriggers(tablesOf05...)
		s, err := db.openStore(t.Context())
		must(t, err)
		defer func() { must(t, s.Close()) }()
		rt, err := runtime.Open(t.Context(), uncheckedStore{s}, runtime.Config{
			Types: []actors.AnyType{myOrders}, Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler),
		})
		must(t, err)
		defer func() { must(t, rt.Close()) }()
		var shown atomic.Value
		address := actors.Address{Type: myOrders.Name(), ID: "1"}
		defer rt.FollowQueryReads(address, func(s actors.Snapshot) { shown.Store(*s.Rows.Value.(*string)) }, func(bool) {})()
		_, err = rt.ReadQuery(t.Context(), address)
		must(t, err)
		db.exec("DELETE FROM orders WHERE id = 1")
		if pass(time.Second); shown.Load() != "1" {
			t.Errorf("the result is %v, want 1", shown.Load())
		}
	})
}

func TestQ20_ChangeOfANeighborCausesNoReadAtASubscribeOrASync(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.start(myOrders)
		p := a.open(object(myOrders.With(1), myCount))
		a.open(object(myOrders.With(2), myCount)) // the polls go on while the first page is away
		pass(time.Second)
		a.wantReads(2)
		own := []actors.Address{{Type: myOrders.Name(), ID: "1"}}
		wantChanged := func(want int) {
			t.Helper()
			if changed, err := a.rt.ChangedQueries(t.Context(), own); err != nil || len(changed) != want {
				t.Errorf("got %v, %v, want %d changed results", changed, err, want)
			}
		}
		db.exec("INSERT INTO orders VALUES (9, 'open', %d)", neighborsOf(a.store, ordersByCustomer, 1, 2)[1])
		wantChanged(1) // no poll has seen the key yet
		pass(time.Second)
		wantChanged(0)
		p.Cut()
		pass(5 * time.Second)
		wantText(t, p, "2")
		a.wantReads(0)
	})
}

func TestQ19_MembersOfANeighborAskNoRule(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		c := openClub(db)
		ben := c.visitor("ben")
		p := ben.Get(c.page(c.shared))
		pass(time.Second)
		asked := c.asked.Load()
		neighbor := neighborsOf(c.store, store.Table{Name: "members", Key: "order_id", Exact: true}, 1, 2)[1]
		db.exec("INSERT INTO members VALUES (%d, 'cy', 'owner')", neighbor)
		pass(time.Second)
		db.exec("UPDATE orders SET status = 'paid' WHERE id = 1")
		pass(time.Second)
		wantText(t, p, "paid")
		if more := c.asked.Load() - asked; more != 0 {
			t.Errorf("the rule was asked %d times", more)
		}

		db.exec("INSERT INTO members VALUES (%d, 'di', 'owner')", neighbor)
		c.removeBenAndWrite()
		c.visitor("ada").Get(c.page(c.shared)) // reads before the next poll
		pass(time.Second)
		wantNothingClassified(t, ben)
		wantDenied(t, p)
	})
}

func TestLogRecommendsAKeyForTheTableThatLacksOne(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a, _ := openCustomers(db, true)
		db.exec("UPDATE orders SET status = 'paid'")
		db.exec("INSERT INTO orders VALUES (9, 'open', 1.5)") // counts for all keys
		if pass(2 * time.Second); strings.Contains(a.log.String(), "Query.Key") {
			t.Error("the log recommends a key for a table that has one")
		}
		db.exec("INSERT INTO customers VALUES (3, 'Cy')")
		pass(2 * time.Second)
		a.wantLog("Query.Key", "query=mine reads=600 table=customers")
	})
}

func TestResultsThatOpenTogetherAreNotReadTogetherByEvery(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a, _ := openCustomers(db, true)
		db.exec("INSERT INTO customers VALUES (3, 'Cy')") // reads all of them at once
		pass(time.Second)
		a.wantReads(600)
		var total, most int64
		for range 60 {
			pass(time.Second)
			reads := a.store.reads.Swap(0)
			total, most = total+reads, max(most, reads)
		}
		if total != 600 || most > 150 {
			t.Errorf("%d reads in the first minute, and %d of them in one second", total, most)
		}
	})
}

func TestQ20_RestoreDuringASlowReadIsNoticed(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var delay atomic.Int64
		slow := livequery.New("slow", func(ctx context.Context, tx *sql.Tx, customer int) (string, error) {
			defer time.Sleep(time.Duration(delay.Swap(0)))
			return countOrdersOf(ctx, tx, customer)
		}, "orders").Key("orders", "customer_id").Every(time.Hour)
		a := db.start(slow)
		p := a.open(object(slow.With(1), views.Component1("count", slow, paragraph)))
		pass(time.Second)
		delay.Store(int64(900 * time.Millisecond))
		db.exec("INSERT INTO orders VALUES (9, 'open', 1)")
		pass(250 * time.Millisecond) // the read begins
		db.exec("BEGIN; DELETE FROM orders WHERE id = 9; DELETE FROM lockstep_key_changes; COMMIT")
		pass(250 * time.Millisecond)
		for id := range 30 { // these make up for the lost sum
			db.exec("INSERT INTO orders VALUES (%d, 'open', %d)", 100+id, neighborsOf(a.store, ordersByCustomer, 1, 2)[1])
		}
		pass(10 * time.Second)
		wantText(t, p, "2")
	})
}

func TestQ20_TriggersOf05AreUsedWhileTheyCountMore(t *testing.T) {
	for name, c := range map[string]struct{ prepare, write string }{
		"enabled always": {
			`DO $$ DECLARE n text; BEGIN FOR n IN SELECT tgname FROM pg_trigger WHERE tgrelid = 'orders'::regclass LOOP
				EXECUTE 'ALTER TABLE orders ENABLE ALWAYS TRIGGER ' || n; END LOOP; END $$`,
			"SET LOCAL session_replication_role = replica; INSERT INTO orders VALUES (9, 'open', 1)",
		},
		"schema of a tenant": {
			`CREATE SCHEMA acme; CREATE TABLE acme.orders (LIKE orders);
			DO $$ DECLARE d text; BEGIN FOR d IN SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = 'orders'::regclass LOOP
				EXECUTE replace(d, 'ON public.orders', 'ON acme.orders'); END LOOP; END $$`,
			"INSERT INTO acme.orders VALUES (9, 'open', 1)",
		},
	} {
		t.Run(name, func(t *testing.T) {
			onDatabase(t, "postgres", func(t *testing.T, db *database) {
				db.installTriggers(tablesOf05[0])
				db.exec("%s", c.prepare)
				a := db.start(myOrders)
				a.open(object(myOrders.With(1), myCount))
				_, err := a.rt.Admin().DropUnusedTriggers(t.Context())
				must(t, err)
				pass(time.Second)
				a.store.reads.Store(0)
				db.exec("%s", c.write)
				pass(time.Second)
				a.wantReads(1)
				a.wantTriggerCheck(runtime.Warn, "the triggers of orders are outdated")
			})
		})
	}
}

func TestQ14_TriggersOf05InAnotherSchemaMakeNoNewOnesMissing(t *testing.T) {
	onDatabase(t, "postgres", func(t *testing.T, db *database) {
		db.installTriggers(tablesOf05[0])
		db.exec("CREATE SCHEMA archive; ALTER TABLE orders SET SCHEMA archive; CREATE TABLE orders (LIKE archive.orders)")
		db.start(myOrders).wantTriggerCheck(runtime.Pass, "every table")
	})
}

func TestRecheckAsksTheRuleOfAQueryOnce(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		db.renew = time.Hour
		var asked, askedAboutPart atomic.Int64
		var denied atomic.Bool
		second := views.Component1("second", myOrders, paragraph)
		a := db.startConfig(runtime.Config{Types: []actors.AnyType{myOrders}, InstallTriggers: true, Policy: actors.Rules(
			myOrders.Readers(func(context.Context, int) error { asked.Add(1); return actors.AllowIf(!denied.Load()) }),
			second.Readers(func(context.Context, string) error { askedAboutPart.Add(1); return nil }),
		)})
		p := a.open(object(myOrders.With(1), templ.Join(myCount, second)))
		pass(time.Second)
		asked.Store(0)
		askedAboutPart.Store(0)
		if pass(30 * time.Second); asked.Load() != 1 || askedAboutPart.Load() != 1 {
			t.Errorf("a recheck has asked the rule of the query %d times, and that of a component %d times", asked.Load(), askedAboutPart.Load())
		}
		denied.Store(true)
		pass(30 * time.Second)
		wantDenied(t, p)
	})
}

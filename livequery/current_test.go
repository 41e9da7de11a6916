package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web/webtest"
)

var statuses = []string{"open", "paid", "sent"}

func TestQ1_PagesAreCurrentWithinTwoSecondsOfAnyCommit(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		a, reference := db.start(), db.start()
		content := []templ.Component{list("open"), list("paid"), list("sent")}
		path := a.route(content...)
		pages := []*webtest.Page{a.Visitor().Get(path), a.Visitor().Get(path), a.Visitor().Get(path, webtest.LongPolling())}
		random := rand.New(rand.NewPCG(1, 2))
		for n := 1; n <= 1000; n++ {
			switch status := statuses[random.IntN(3)]; random.IntN(4) {
			case 0:
				db.exec("INSERT INTO orders VALUES (%d, '%s', %d)", 10+n, status, 1+n%2)
			case 1:
				db.exec("UPDATE orders SET status = '%s' WHERE id %% 7 = %d", status, random.IntN(7))
			case 2:
				db.exec("DELETE FROM orders WHERE id %% 23 = %d", random.IntN(23))
			case 3:
				db.exec("UPDATE customers SET name = 'name%d' WHERE id = %d", n, 1+n%2)
			}
			time.Sleep(time.Duration(random.IntN(3)) * 10 * time.Millisecond)
			if n == 450 {
				pages[0].Cut()
			}
			if n%100 == 0 {
				pass(2 * time.Second)
				want := reference.Visitor().Load(reference.route(content...)).Text("body")
				for _, p := range pages {
					wantText(t, p, want)
				}
			}
		}
		for _, p := range pages {
			p.Equal()
		}
	})
}

func TestQ1_OpenTransactionIsShownAfterItsCommitAndDelaysNoOthers(t *testing.T) {
	for _, dialect := range []string{"postgres", "mysql"} {
		t.Run(dialect, func(t *testing.T) {
			onDatabase(t, dialect, func(t *testing.T, db *database) {
				p := db.start().open(list("open"))
				tx, err := db.Begin()
				must(t, err)
				_, err = tx.Exec("UPDATE orders SET status = 'paid' WHERE id = 1")
				must(t, err)
				db.exec("UPDATE orders SET status = 'paid' WHERE id = 2")
				pass(2 * time.Second)
				wantText(t, p, "1 open Ada;")
				pass(30 * time.Second)
				must(t, tx.Commit())
				pass(2 * time.Second)
				wantText(t, p, "")
			})
		})
	}
}

func TestQ3_RevisionGrowsExactlyWhenRowsChange(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		a := db.startConfig(runtime.Config{Policy: actors.InsecureAllowAll()}) // also if no trigger counts the changes
		lastStatus, lastRevision := "", int64(0)
		for _, status := range []string{"open", "paid", "paid", "open"} {
			db.exec("UPDATE orders SET status = '%s'", status)
			got, stamp, err := oneOrder.With(1).SnapshotStamp(t.Context(), a.rt)
			must(t, err)
			if got != status || stamp.Revision < lastRevision || (stamp.Revision == lastRevision) != (got == lastStatus) {
				t.Errorf("read %q at revision %d after %q at %d, want %q", got, stamp.Revision, lastStatus, lastRevision, status)
			}
			lastStatus, lastRevision = got, stamp.Revision
		}
	})
}

func TestQ3_PageOfAnotherProcessDoesNotGoBackToOlderRows(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		cfg := runtime.Config{Policy: actors.InsecureAllowAll()}
		connected, rendering := db.startConfig(cfg), db.startConfig(cfg)
		rendering.mux.Handle("/lockstep/socket", connected.mux)
		connected.open(card(1))
		db.exec("UPDATE orders SET status = 'paid'")
		wantText(t, rendering.open(card(1)), "paid")
	})
}

func TestQ11_MissingRowIs404AndOpenPagesContinueWhenItReturns(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		a := db.start()
		a.wantStatus(card(99), http.StatusNotFound)
		pages := []*webtest.Page{a.open(card(1)), a.open(object(oneOrder.With(1), ownCard)), a.Visitor().Get(a.route(card(1)), webtest.LongPolling())}
		want := func(text, status string) {
			t.Helper()
			pass(2 * time.Second)
			for i, p := range pages {
				wantText(t, p, text)
				if got := p.Find("p")[0].Attr("data-ls-status"); got != status {
					t.Errorf("page %d has the status %q, want %q", i, got, status)
				}
			}
		}
		db.exec("DELETE FROM orders WHERE id = 1")
		want("open", "gone")
		pages[0].Cut()
		want("open", "gone")
		db.exec("INSERT INTO orders VALUES (1, 'back', 1)")
		want("back", "connected")
		if strings.Contains(a.log.String(), "level=ERROR") {
			t.Error("a missing row was logged as an error")
		}
	})
}

func TestQ12_FailedReadKeepsThePageAndIsRetriedWithBackoff(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		a := db.start()
		p := a.open(list("paid"))
		a.wantReads(1)
		db.exec("ALTER TABLE customers RENAME COLUMN name TO title")
		db.exec("UPDATE customers SET title = 'Eve'")
		pass(8 * time.Second)
		a.wantReads(4) // at once, and after 1, 3 and 7 s
		a.wantLog("a live query failed", "query=orders", "c.name")
		wantText(t, p, "3 paid Ada;")
		wantScope(t, p, "behind")
		a.wantStatus(list("paid"), http.StatusInternalServerError)
		db.exec("ALTER TABLE customers RENAME COLUMN title TO name")
		pass(8 * time.Second)
		wantText(t, p, "3 paid Eve;")
		wantScope(t, p, "connected")
	})
}

func wantScope(t *testing.T, p *webtest.Page, status string) {
	t.Helper()
	if got := p.Find("[data-ls-scope]")[0].Attr("data-ls-status"); got != status {
		t.Errorf("the scope is %q, want %q", got, status)
	}
}

func TestQ12_PagesAreCurrentSoonAfterTheDatabaseReturns(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.start()
		p := a.open(card(1))
		pass(59 * time.Second) // so that a read fails during the outage
		a.store.down.Store(true)
		pass(20 * time.Second)
		wantScope(t, p, "behind")
		a.store.down.Store(false)
		db.exec("UPDATE orders SET status = 'paid'")
		pass(2 * time.Second)
		wantText(t, p, "paid")
		wantScope(t, p, "connected")
	})
}

func TestMarkChangedUpdatesPagesAfterTheCommit(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		price := 0
		prices := livequery.New("prices", func(context.Context, *sql.Tx, struct{}) (string, error) {
			price++
			return fmt.Sprint(price), nil
		}, "topic:prices")
		a := db.start(prices)
		p := a.open(object(prices.With(struct{}{}), views.Component1("price", prices, paragraph)))
		must(t, a.store.Store.(*sqlite.Store).Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
			return a.rt.MarkChanged(ctx, sqlite.Tx(tx), "topic:prices")
		}))
		pass(2 * time.Second)
		wantText(t, p, "2")
	})
}

func TestTableThatIsCreatedAfterOpenGetsItsTriggers(t *testing.T) {
	rt := runtimetest.Open(t, oneOrder)
	must(t, rt.DB.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, "CREATE TABLE orders (id integer, status text); INSERT INTO orders VALUES (1, 'open')")
		return err
	}))
	if got := runtimetest.Snapshot(t, rt, oneOrder.With(1)); got != "open" {
		t.Errorf("the result is %q", got)
	}
	if missing := rt.LiveQueries()[0].WithoutTriggers; len(missing) > 0 {
		t.Errorf("tables without triggers: %q", missing)
	}
}

package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// wantStatusFollowed sets the status of all orders, and expects that the pages show it after two seconds.
func (db *database) wantStatusFollowed(status string, pages ...*webtest.Page) {
	db.t.Helper()
	db.exec("UPDATE orders SET status = '%s'", status)
	pass(2 * time.Second)
	for _, p := range pages {
		wantText(db.t, p, status)
		wantScope(db.t, p, "connected")
	}
}

func TestQ14_PagesArePolledWhileTheirTableHasNoTriggers(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		a := db.startConfig(runtime.Config{Policy: actors.InsecureAllowAll()})
		a.wantLog("has no triggers", `table=orders effect="live queries are polled"`, "TRIGGER")
		pages := []*webtest.Page{a.open(card(1)), a.Visitor().Get(a.route(card(1)), webtest.LongPolling())}
		db.wantStatusFollowed("paid", pages...)
		db.wantStatusFollowed("sent", pages...)

		missing, err := a.store.MissingTriggers(t.Context(), []store.Table{{Name: "orders"}})
		must(t, err)
		for _, statement := range missing[0].Statements {
			db.exec("%s", statement)
		}
		pass(time.Minute)
		a.store.reads.Store(0)
		pass(10 * time.Second)
		a.wantReads(0)
		db.wantStatusFollowed("open", pages...)

		if db.dialect == "postgres" {
			db.exec("ALTER TABLE orders DISABLE TRIGGER USER")
		} else {
			must(t, a.store.DropTriggers(t.Context(), nil))
		}
		pass(time.Minute)
		db.wantStatusFollowed("paid", pages...)
	})
}

func TestQ14_PageThatOpensAfterTheTriggersWereDroppedIsPolled(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.startConfig(runtime.Config{Policy: actors.InsecureAllowAll(), InstallTriggers: true, SingleOwner: true})
		must(t, a.store.DropTriggers(t.Context(), nil))
		pass(10*time.Minute + time.Second)
		db.wantStatusFollowed("paid", a.open(card(1)))
	})
}

func TestQ14_TablesOfIdentitiesWithoutTriggersPollNoQuery(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		db.start() // installs the triggers of the queries
		a := db.startConfig(runtime.Config{Policy: actors.InsecureAllowAll(), Principals: store.Table{Name: "customers", Key: "name"}})
		a.wantLog(`effect="open pages lose a right only at their regular check"`)
		a.open(list("open"))
		pass(10 * time.Second)
		a.wantReads(1)
	})
}

func TestQ23_PollsShareOneConnectionAndOverduePagesSaySo(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var isSlow, overlapped atomic.Bool
		var running atomic.Int64
		read := func(ctx context.Context, tx *sql.Tx, _ int) (status string, err error) {
			if isSlow.Load() {
				overlapped.CompareAndSwap(false, running.Add(1) > 1)
				defer running.Add(-1)
				time.Sleep(50 * time.Millisecond)
			}
			err = tx.QueryRowContext(ctx, "SELECT status FROM orders WHERE id = 1").Scan(&status)
			return status, err
		}
		queries := []*livequery.Query[int, string]{livequery.New("first", read, "orders"), livequery.New("second", read, "orders")}
		a := db.startConfig(runtime.Config{Policy: actors.InsecureAllowAll(), Types: []actors.AnyType{queries[0], queries[1]}})
		var pages []*webtest.Page
		for _, query := range queries {
			text := views.Component1("text", query, paragraph)
			for n := range 50 {
				pages = append(pages, a.open(object(query.With(n), text)))
			}
		}
		isSlow.Store(true) // one round of polls takes five seconds
		for round := range 4 {
			status := fmt.Sprint("round", round)
			db.exec("UPDATE orders SET status = '%s'", status)
			pass(2*time.Second + time.Millisecond)
			for _, p := range pages {
				if p.Text("body") != status {
					wantScope(t, p, "behind")
				}
			}
		}
		for range 10 { // the notice does not blink
			pass(500 * time.Millisecond)
			wantScope(t, pages[0], "behind")
		}
		if overlapped.Load() {
			t.Error("two polls ran at the same time")
		}
		a.wantLog("polls of a live query are overdue")

		isSlow.Store(false)
		pass(2 * time.Second)
		db.wantStatusFollowed("paid", pages...)
	})
}

func TestQ23_SlowPolledQueryKeepsItsPauseAndShowsNoNotice(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		query, text := slowStatus(time.Second)
		a := db.startConfig(runtime.Config{Policy: actors.InsecureAllowAll(), Types: []actors.AnyType{query}})
		p := a.open(object(query.With(0), text))
		for range 39 {
			pass(500 * time.Millisecond)
			wantScope(t, p, "connected")
		}
		a.wantReads(5) // a second of reading, and four of pause
	})
}

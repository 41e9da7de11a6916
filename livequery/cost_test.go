package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestQ4_OneChangeCostsOneReadForEachParameterValue(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		a := db.start()
		var sent []*webtest.Page
		for range 50 {
			a.open(list("open"))
			a.open(list("paid"))
			sent = append(sent, a.open(list("sent")))
		}
		detail := a.Visitor().Get(a.route(card(1)), webtest.LongPolling())
		pass(time.Second) // a page that is between two polls during the change needs a read of its own
		a.wantReads(151)  // one for each GET, and none for a subscribe
		db.exec("UPDATE orders SET status = 'sent' WHERE id = 1")
		pass(5 * time.Second)
		a.wantReads(4)
		wantText(t, detail, "sent")
		for _, p := range sent {
			wantText(t, p, "1 sent Ada;")
		}
	})
}

func TestQ5_NothingIsReadOrPolledWithoutOpenPages(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		a := db.start()
		p := a.open(list("open"), card(1))
		pass(time.Second)
		p.Close()
		pass(0)
		a.wantReads(2)
		if polls := a.store.polls.Swap(0); polls != 10 {
			t.Errorf("%d polls in a second with an open page, want 10", polls)
		}
		db.exec("UPDATE orders SET status = 'sent'")
		pass(70 * time.Second)
		a.wantReads(0)
		if polls := a.store.polls.Load(); polls != 0 {
			t.Errorf("%d polls without a page", polls)
		}
	})
}

func TestQ6_UnchangedHTMLSendsNothing(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		all := livequery.New("all", func(ctx context.Context, tx *sql.Tx, _ int) ([]order, error) {
			return selectOrders(ctx, tx, "1 = 1")
		}, "orders", "customers")
		count := views.Component1("count", all, func(list []order) templ.Component { return paragraph(fmt.Sprint(len(list))) })
		a := db.start(all)
		visitor := a.Visitor()
		visitor.Get(a.route(list("open"), object(oneOrder.With(1), ownCard), object(all.With(0), count)))
		a.wantReads(3)
		before := len(visitor.Received())
		db.exec("UPDATE orders SET status = 'sent' WHERE id = 3")
		pass(2 * time.Second)
		a.wantReads(3)
		if more := visitor.Received()[before:]; more != "" {
			t.Errorf("the page received %q", more)
		}
	})
}

// sleeper returns a query that takes as many seconds as the variable says, and returns that number.
func sleeper(seconds *atomic.Int64, tables ...string) (*livequery.Query[int, string], *views.Component) {
	query := livequery.New("slow", func(ctx context.Context, _ any, _ int) (string, error) {
		n := seconds.Load()
		select {
		case <-time.After(time.Duration(n) * time.Second):
			return fmt.Sprint(n), nil
		case <-ctx.Done():
			return "", ctx.Err()
		}
	}, tables...)
	return query, views.Component1("text", query, paragraph)
}

type counter struct{ N int }

func TestQ15_SlowQueryDelaysNeitherActorsNorOtherQueries(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		counters := actors.Define("counter", func() counter { return counter{} })
		add, value := actors.Bare(counters, "add"), actors.Shared(counters, "n", func(c counter) int { return c.N })
		add.Handle(func(c *counter, _ *actors.Turn[counter]) error { c.N++; return nil })
		var seconds atomic.Int64
		slow, text := sleeper(&seconds, "orders")
		a := db.start(slow, counters)
		var pages []*webtest.Page
		for i := range 40 { // more than the hub answers at the same time
			pages = append(pages, a.open(object(slow.With(i), text), card(1), object(counters.Ref("c"), views.Value(value))))
		}
		seconds.Store(-1) // after an update, a page that reconnects needs a read
		db.exec("UPDATE orders SET status = 'paid'")
		pass(time.Second)

		seconds.Store(3)
		for _, p := range pages {
			p.Cut()
		}
		db.exec("UPDATE orders SET status = 'sent'")
		pass(time.Second)
		must(t, add.Ask(t.Context(), a.rt, counters.Ref("c")))
		db.exec("UPDATE orders SET status = 'done'")
		pass(time.Second)
		for _, p := range pages {
			wantText(t, p, "-1 done 1")
		}
	})
}

func TestQ15_PollEndsWithAnUpdateThatCameWhileItWaitedForARead(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var seconds atomic.Int64
		seconds.Store(1)
		slow, text := sleeper(&seconds)
		a := db.start(slow)
		p := a.Visitor().Get(a.route(object(slow.With(0), text), card(1)), webtest.LongPolling())
		other := db.start(slow)
		a.mux.Handle("/lockstep/poll", other.mux) // has to read both queries for the next poll
		for other.store.reads.Load() == 0 {
			pass(100 * time.Millisecond)
		}
		db.exec("UPDATE orders SET status = 'paid'")
		pass(2 * time.Second)
		wantText(t, p, "1 paid")
	})
}

func TestSubscribesDoNotCauseReadsWithoutAPause(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.start()
		for range 100 {
			go a.rt.ReadQuery(t.Context(), actors.Address{Type: oneOrder.Name(), ID: "1"})
			pass(10 * time.Millisecond)
		}
		a.wantReads(11)
	})
}

func TestSlowQueryPausesAndHasATimeLimit(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var seconds atomic.Int64
		seconds.Store(1)
		slow, text := sleeper(&seconds, "orders")
		a := db.start(slow)
		a.open(object(slow.With(0), text))
		a.wantReads(1)
		for range 40 {
			db.exec("UPDATE orders SET status = 'paid'")
			pass(500 * time.Millisecond)
		}
		a.wantReads(4) // a second of reading, and four of pause
		seconds.Store(6)
		a.wantStatus(object(slow.With(1), text), http.StatusInternalServerError)
		a.wantLog("live query slow took longer than its limit of 5s")
	})
}

func TestQ18_QueryWithoutTablesPollsNothing(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		clock := livequery.New("clock", func(context.Context, *sql.Tx, struct{}) (string, error) {
			return fmt.Sprint(time.Now().Unix()), nil
		}).Every(2 * time.Second)
		a := db.start(clock)
		p := a.open(object(clock.With(struct{}{}), views.Component1("time", clock, paragraph)))
		pass(10 * time.Second)
		wantText(t, p, fmt.Sprint(time.Now().Unix()))
		a.wantReads(6)
		if polls := a.store.polls.Load(); polls != 0 {
			t.Errorf("%d polls", polls)
		}
	})
}

func TestQ18_GroupsHaveTheirOwnLimitOfReads(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var group []actors.AnyType
		for i := range 10 {
			group = append(group, livequery.New(fmt.Sprint("view", i), func(ctx context.Context, running *atomic.Int64, _ int) (int, error) {
				running.Add(1)
				<-ctx.Done()
				return 0, ctx.Err()
			}))
		}
		var running atomic.Int64
		a := db.start()
		must(t, a.rt.AddQueries(runtime.QueryGroup{Queries: group, Source: &running}))
		p := a.open(card(1))
		for _, query := range group {
			go a.rt.ReadCall(t.Context(), query.Definition().Name, "0")
		}
		db.exec("UPDATE orders SET status = 'paid'")
		pass(2 * time.Second)
		wantText(t, p, "paid")
		if n := running.Load(); n != 3 {
			t.Errorf("%d queries of the group are read at the same time, want 3", n)
		}
	})
}

type ofCustomer struct {
	Customer int `json:"customer_id"`
}

// openCustomers opens one page with the orders of 600 customers.
func openCustomers(db *database, withKey bool) (*app, *webtest.Page) {
	mine := livequery.New("mine", func(ctx context.Context, tx *sql.Tx, p ofCustomer) ([]order, error) {
		if p.Customer > 2 {
			return nil, nil
		}
		return selectOrders(ctx, tx, fmt.Sprint("c.id = ", p.Customer))
	}, "orders", "customers")
	if withKey {
		mine.Key("orders", "customer_id")
	}
	rows := rowsOf(mine)
	var content []templ.Component
	for id := range 600 {
		content = append(content, object(mine.With(ofCustomer{id}), rows))
	}
	a := db.start(mine)
	p := a.open(content...)
	a.wantReads(600)
	pass(time.Second / 10) // the first poll of a counter cannot tell which keys have changed
	return a, p
}

func TestKeyLimitsReadsToTheViewersOfChangedRows(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		a, p := openCustomers(db, true)
		db.exec("UPDATE orders SET customer_id = 2 WHERE id = 1")
		pass(2 * time.Second)
		wantText(t, p, "3 paid Ada; 1 open Bob; 2 open Bob;")
		a.wantReads(2)
	})
}

func TestLogRecommendsAKeyAfterManyReads(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a, _ := openCustomers(db, false)
		db.exec("UPDATE orders SET customer_id = 2 WHERE id = 1")
		pass(2 * time.Second)
		a.wantLog("Query.Key", "query=mine reads=600")
	})
}

func TestQuickResultsAreReadBeforeSlowOnes(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		const each, slots = 30, 6 // slow reads may take the slots that are free at first, and begin beside the last quick one
		var slowReads, beforeLastQuick atomic.Int64
		mixed := livequery.New("mixed", func(_ context.Context, _ any, n int) (string, error) {
			if n%2 == 0 {
				slowReads.Add(1)
				time.Sleep(20 * time.Millisecond)
			} else {
				beforeLastQuick.Store(slowReads.Load())
				time.Sleep(time.Millisecond)
			}
			return "", nil
		}, "orders")
		text := views.Component1("text", mixed, paragraph)
		a := db.start(mixed)
		for n := range 2 * each {
			a.open(object(mixed.With(n), text))
		}
		a.wantReads(2 * each)
		slowReads.Store(0)
		db.exec("UPDATE orders SET status = 'sent'")
		pass(time.Second)
		a.wantReads(2 * each)
		if n := beforeLastQuick.Load(); n > 2*slots {
			t.Errorf("a quick read came after %d of %d slow ones", n, each)
		}
	})
}

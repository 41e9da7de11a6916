package livequery_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
)

// writeStatus sets the status of the first order as web.Write does.
func (a *app) writeStatus(status string) {
	a.t.Helper()
	_, err := a.rt.WriteRows(a.t.Context(), store.RowsWrite{SQL: true, Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
		_, err := tx.(*sql.Tx).ExecContext(ctx, "UPDATE orders SET status = '"+status+"' WHERE id = 1")
		return json.RawMessage("null"), err
	}})
	must(a.t, err)
}

// slowStatus returns a query that reads the status of the first order and then takes some time, and a component for it.
func slowStatus(takes time.Duration) (*livequery.Query[int, string], *views.Component) {
	query := livequery.New("slow_status", func(ctx context.Context, tx *sql.Tx, _ int) (status string, err error) {
		defer time.Sleep(takes)
		err = tx.QueryRowContext(ctx, "SELECT status FROM orders WHERE id = 1").Scan(&status)
		return status, err
	}, "orders")
	return query, views.Component1("text", query, paragraph)
}

func TestS2_EachOfThirtyWritesASecondIsShownAtOnceInEveryProcess(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		cfg := runtime.Config{Policy: actors.InsecureAllowAll(), InstallTriggers: true, Bus: &bus.InProcess{}}
		writer, other := db.startConfig(cfg), db.startConfig(cfg)
		near, far := writer.open(card(1)), other.open(card(1))
		for i := range 60 {
			pass(time.Second / 30)
			writer.writeStatus(fmt.Sprint(i))
			pass(0)
			wantText(t, near, fmt.Sprint(i))
			wantText(t, far, fmt.Sprint(i))
		}
	})
}

func TestS2_WriteDuringAReadIsShownAfterTheNextRead(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		query, text := slowStatus(10 * time.Millisecond)
		a := db.start(query)
		p := a.open(object(query.With(0), text))
		pass(time.Second)
		a.writeStatus("paid")
		pass(5 * time.Millisecond)
		a.writeStatus("sent")
		pass(time.Millisecond)
		go func() { _, _ = a.rt.ReadQuery(t.Context(), actors.Address{Type: query.Name(), ID: "0"}) }() // a subscribe does not delay the read
		pass(14 * time.Millisecond)
		wantText(t, p, "sent")
	})
}

func TestFrequentOrExpensiveWritesAreReadTenTimesASecond(t *testing.T) {
	for name, c := range map[string]struct{ every, readTakes time.Duration }{
		"frequent":  {5 * time.Millisecond, 0},
		"expensive": {30 * time.Millisecond, 25 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			onDatabase(t, "sqlite", func(t *testing.T, db *database) {
				query, text := slowStatus(c.readTakes)
				a := db.start(query)
				p := a.open(object(query.With(0), text))
				for start := time.Now(); time.Since(start) < 3*time.Second; pass(c.every) {
					a.writeStatus(fmt.Sprint(time.Since(start)))
				}
				a.writeStatus("last")
				pass(200 * time.Millisecond)
				wantText(t, p, "last")
				if reads, polls := a.store.reads.Load(), a.store.polls.Load(); reads > 50 || polls > 50 {
					t.Errorf("%d reads and %d polls in 3 s, want about ten a second", reads, polls)
				}
			})
		})
	}
}

func TestFailingPollIsNotRepeatedForEachWrite(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.start()
		a.open(card(1))
		a.store.down.Store(true)
		for range 100 {
			a.writeStatus("paid")
			pass(10 * time.Millisecond)
		}
		if polls := a.store.polls.Load(); polls > 12 {
			t.Errorf("%d polls in a second, want about ten", polls)
		}
	})
}

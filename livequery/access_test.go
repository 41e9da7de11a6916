package livequery_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
)

var groupCard = views.Component1("group_card", oneOrder, paragraph).By(func(context.Context) string { return "staff" })

func TestQ8_PoliciesGetTheParametersAndCanRefuseAtEveryMoment(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		var refused atomic.Int64 // the id of an order
		policy := func(_ context.Context, r actors.Request) error {
			if r.Type != oneOrder.Name() || int64(r.Input.(int)) == refused.Load() {
				return errors.New("not yours")
			}
			return nil
		}
		a := db.startConfig(runtime.Config{Policy: actors.Policy{Query: policy, Subscribe: policy}, InstallTriggers: true})
		subscribing, own, grouped, shared := a.Visitor(), a.Visitor(), a.Visitor(), a.Visitor()
		loaded := subscribing.Load(a.route(card(1)))
		own.Get(a.route(object(oneOrder.With(1), ownCard)))
		grouped.Get(a.route(object(oneOrder.With(1), groupCard)))
		shared.Get(a.route(card(1)))
		allowed := a.open(card(2))
		a.wantReads(5)

		refused.Store(1)
		a.wantStatus(card(1), http.StatusForbidden)
		loaded.Connect()
		a.wantReads(0)
		db.exec("UPDATE orders SET status = 'secret at once'")
		pass(30 * time.Second)
		db.exec("UPDATE orders SET status = 'secret after the recheck'")
		pass(2 * time.Second)

		wantText(t, allowed, "secret after the recheck")
		for moment, received := range map[string]string{"subscribe": subscribing.Received(), "own render": own.Received(), "group render": grouped.Received()} {
			if strings.Contains(received, "secret") {
				t.Errorf("a viewer who was refused at the %s received new rows", moment)
			}
		}
		if strings.Contains(shared.Received(), "after the recheck") {
			t.Error("a viewer who was refused at the recheck received new rows")
		}
	})
}

func TestQ8_PagesContinueAfterThePolicyCouldNotDecide(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var down atomic.Bool
		policy := func(context.Context, actors.Request) error {
			if down.Load() {
				return fmt.Errorf("%w: %w", actors.ErrUndecided, errDown)
			}
			return nil
		}
		a := db.startConfig(runtime.Config{Policy: actors.Policy{Query: policy, Subscribe: policy}, InstallTriggers: true})
		shared, own := a.open(card(1)), a.open(object(oneOrder.With(2), ownCard))
		down.Store(true)
		a.wantStatus(card(1), http.StatusServiceUnavailable)
		db.exec("UPDATE orders SET status = 'paid' WHERE id = 2") // before the recheck
		pass(30 * time.Second)
		db.exec("UPDATE orders SET status = 'paid' WHERE id = 1")
		pass(10 * time.Second)
		wantText(t, shared, "open")
		wantText(t, own, "open")
		down.Store(false)
		pass(2 * time.Second)
		wantText(t, shared, "paid")
		wantText(t, own, "paid")
	})
}

func TestQ9_ReadsSeeNoValuesOfTheRequest(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		reads := 0
		curious := livequery.New("curious", func(ctx context.Context, _ *sql.Tx, _ int) (string, error) {
			reads++
			return fmt.Sprint(reads, ctx.Value(sessionKey{}) != nil), nil
		}, "orders")
		p := db.start(curious).open(object(curious.With(0), views.Component1("text", curious, paragraph)))
		wantText(t, p, "1 false")
		db.exec("UPDATE orders SET status = 'paid'")
		pass(2 * time.Second)
		wantText(t, p, "2 false")
	})
}

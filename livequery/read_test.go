package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"io"
	"net/http"
	goruntime "runtime"
	"sync/atomic"
	"testing"
	"time"
	"weak"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// readOnce shows the result of views.Read.
func readOnce[T any](ref actors.Ref[T]) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		result, err := views.Read(ctx, ref)
		if err != nil {
			return err
		}
		return paragraph(fmt.Sprint(result)).Render(ctx, w)
	})
}

func readTwoOrders(string) templ.Component {
	return templ.Join(readOnce(oneOrder.With(1)), readOnce(oneOrder.With(3)))
}

var (
	ownReader    = views.Component1("own_reader", oneOrder, readTwoOrders).PerViewer()
	sharedReader = views.Component1("shared_reader", oneOrder, readTwoOrders)
	groupReader  = views.Component1("group_reader", oneOrder, readTwoOrders).By(func(context.Context) string { return "all" })
)

func TestReadWorksInUpdatesOfItsOwnQueryWithOneConnection(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		db.queryConnections = 1
		a := db.start()
		var pages []*webtest.Page
		for range 40 {
			pages = append(pages, a.open(object(oneOrder.With(1), ownReader)))
		}
		db.exec("UPDATE orders SET status = 'sent'")
		pass(time.Second)
		for _, p := range pages {
			wantText(t, p, "sent sent")
		}
	})
}

func TestReadAsksAboutTheViewerOnPagesAndInUpdates(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var isRefused atomic.Bool
		policy := actors.InsecureAllowAll()
		policy.Query = func(ctx context.Context, r actors.Request) error {
			if r.Input == 3 && (isRefused.Load() || ctx.Value(sessionKey{}) == nil) {
				return actors.ErrUnauthorized
			}
			return nil
		}
		a := db.startConfig(runtime.Config{Policy: policy, InstallTriggers: true})
		p := a.open(object(oneOrder.With(1), ownReader))
		db.exec("UPDATE orders SET status = 'sent'")
		pass(time.Second)
		isRefused.Store(true)
		db.exec("UPDATE orders SET status = 'secret'")
		pass(time.Second)
		wantText(t, p, "sent sent")
		a.wantStatus(readOnce(oneOrder.With(3)), http.StatusForbidden)
	})
}

func TestReadFailsInSharedHTMLAndForMissingOrInvalidRows(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.start()
		a.wantStatus(object(oneOrder.With(1), sharedReader), http.StatusInternalServerError)
		a.wantStatus(object(oneOrder.With(1), groupReader), http.StatusInternalServerError)
		a.wantLog("views.Read of order inside component order.shared_reader", "Make the component PerViewer")
		a.wantStatus(readOnce(oneOrder.With(99)), http.StatusNotFound)
		a.wantStatus(readOnce(orders.With(filter{"\x00"})), http.StatusBadRequest)
		a.wantStatus(readOnce(orders.With(filter{"\xff"})), http.StatusBadRequest)
	})
}

func TestReadLeavesNoResultsInMemory(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var results []weak.Pointer[order]
		search := livequery.New("search", func(_ context.Context, _ *sql.Tx, id int) (*order, error) {
			result := &order{id: id}
			results = append(results, weak.Make(result))
			return result, nil
		}, "orders")
		a := db.start(search)
		for id := range 20 {
			a.wantStatus(readOnce(search.With(id)), http.StatusOK)
		}
		pass(15 * time.Second)
		goruntime.GC()
		for id, result := range results {
			if result.Value() != nil {
				t.Errorf("result %d is still in memory", id)
			}
		}
	})
}

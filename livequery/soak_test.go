package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	goruntime "runtime"
	"runtime/pprof"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// basket is an actor that only one page of the soak shows.
type basket struct{ Items []string }

var (
	baskets     = actors.Define("basket", func() basket { return basket{} })
	addItem     = actors.Message[string, int](baskets, "add")
	basketItems = actors.Observable(baskets, "items", func(b basket) []string { return b.Items })
	basketCount = views.Component1("count", basketItems, func(items []string) templ.Component {
		return paragraph(fmt.Sprint(len(items), " items;"))
	}).PerViewer()
	basketList = views.List("list", basketItems, func(item string) string { return item }, func() templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return templ.Join(templ.Raw("<div>"), templ.GetChildren(ctx), templ.Raw("</div>")).Render(ctx, w)
		})
	}, paragraph)

	// Each page has its own result of this query.
	openOrders = livequery.New("open_orders", func(ctx context.Context, tx *sql.Tx, _ string) ([]order, error) {
		return selectOrders(ctx, tx, "o.status = 'open'")
	}, "orders", "customers")
	openRows = rowsOf(openOrders)
)

func init() {
	addItem.Handle(func(b *basket, _ *actors.Turn[basket], item string) (int, error) {
		b.Items = append(b.Items, item)
		return len(b.Items), nil
	})
}

// roundOfSoak is a test whose cleanups can run early, so that it does not keep the pages that have left.
type roundOfSoak struct {
	testing.TB
	cleanups []func()
}

func (r *roundOfSoak) Cleanup(f func()) { r.cleanups = append(r.cleanups, f) }

// endFrom runs and forgets the cleanups from an index on.
func (r *roundOfSoak) endFrom(first int) {
	for _, f := range slices.Backward(r.cleanups[first:]) {
		f()
	}
	r.cleanups = slices.Delete(r.cleanups, first, len(r.cleanups))
}

// Every page has a new user, a new actor and new parameters of a live query. With -artifacts, the test keeps its heap profiles.
func TestHeapStopsGrowingWhilePagesComeAndGo(t *testing.T) {
	seedtest.Slow(t)
	const (
		samples       = 10
		roundsEach    = 20
		pagesInARound = 50
		maxGrowth     = 50 // bytes for a page, in the second half
	)
	profiles := t.ArtifactDir()
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		rt := db.start(baskets, openOrders).rt
		live, err := web.New(rt, web.Config{Keys: pageKeys, Build: "soak", Logger: slog.New(slog.DiscardHandler), Identify: identifyByCookie})
		must(t, err)
		mux := http.NewServeMux()
		mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
		mux.HandleFunc("/enter/{user}", func(w http.ResponseWriter, r *http.Request) {
			http.SetCookie(w, &http.Cookie{Name: "user", Value: r.PathValue("user"), Path: "/"})
			http.Redirect(w, r, "/", http.StatusSeeOther)
		})
		mux.Handle("/{$}", live.Page(func(r *http.Request) (templ.Component, error) {
			user := identifyByCookie(r).Principal
			return templ.Join(views.Script(), object(baskets.Ref(user), templ.Join(basketCount, basketList)), object(openOrders.With(user), openRows)), nil
		}))
		round := &roundOfSoak{TB: t}
		site := webtest.Serve(round, live, mux)
		defer round.endFrom(0)
		ofSite, users := len(round.cleanups), 0

		var heap []int
		for sample := range samples {
			for range roundsEach {
				db.exec("UPDATE orders SET status = 'open'")
				var pages []*webtest.Page
				for i := range pagesInARound {
					users++
					var options []webtest.Option
					if i%10 == 0 {
						options = append(options, webtest.LongPolling())
					}
					pages = append(pages, site.Visitor().Get(fmt.Sprint("/enter/", users), options...))
					_, err := addItem.Ask(t.Context(), rt, baskets.Ref(strconv.Itoa(users)), "mug")
					must(t, err)
				}
				db.exec("UPDATE orders SET status = 'paid'")
				for _, p := range pages {
					p.WaitText("body", "1 items;mug") // and no open order
				}
				round.endFrom(ofSite)
				pass(15 * time.Second)
			}
			heap = append(heap, measureHeap(t, filepath.Join(profiles, fmt.Sprint(sample, ".pprof"))))
			t.Logf("after %d pages: %.2f MB, %d goroutines", users, float64(heap[sample])/1e6, goruntime.NumGoroutine())
		}
		// Caches that are emptied when they are full make single samples rise and fall.
		growth := slices.Min(heap[samples-3:]) - slices.Max(heap[2:samples/2])
		if each := growth / (users / 2); each > maxGrowth {
			t.Errorf("the heap still grows by %d bytes for each page that has left", each)
		}
	})
}

func identifyByCookie(r *http.Request) web.Identity {
	cookie, err := r.Cookie("user")
	if err != nil {
		return web.Identity{}
	}
	return web.Identity{Principal: cookie.Value, Session: cookie.Value}
}

// measureHeap returns the bytes that are in use after a collection, and writes a profile of them.
func measureHeap(t *testing.T, profile string) int {
	goruntime.GC()
	goruntime.GC() // empties sync.Pools
	var stats goruntime.MemStats
	goruntime.ReadMemStats(&stats)
	f, err := os.Create(profile)
	must(t, err)
	must(t, pprof.WriteHeapProfile(f))
	must(t, f.Close())
	return int(stats.HeapAlloc)
}

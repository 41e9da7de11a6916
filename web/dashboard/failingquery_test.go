package dashboard

import (
	"context"
	"database/sql"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
)

func TestOverviewNamesALiveQueryThatKeepsFailing(t *testing.T) {
	for name, followed := range map[string]bool{"all reads fail": false, "an open page of one customer fails": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var mended atomic.Bool
				orders := livequery.New("orders", func(_ context.Context, _ *sql.Tx, customer int) (int, error) {
					if customer == 7 && !mended.Load() {
						return 0, errors.New("no such column: total")
					}
					return 0, nil
				}).Every(time.Second)
				f := newFixture(t, runtime.Config{Types: []actors.AnyType{orders}})
				read := 7
				if followed {
					typ, id := orders.With(7).Address()
					defer f.rt.FollowQueryReads(actors.Address{Type: typ, ID: id}, func(actors.Snapshot) {}, func(bool) {})()
					_, _ = orders.With(7).Snapshot(t.Context(), f.rt) // it fails
					read = 8
				}
				wait := func(steps int) {
					for range steps {
						_, _ = orders.With(read).Snapshot(t.Context(), f.rt) // a page loads, or fails to
						time.Sleep(15 * time.Second)
					}
				}
				wait(4)
				p := f.open("/")
				wantProblems(t, p, "Live query orders has been failing for 1 min.")
				p.Wait(".notes code:contains('no such column: total')")
				mended.Store(true)
				wait(1)
				wantProblems(t, f.open("/"))
			})
		})
	}
}

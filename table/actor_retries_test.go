package table_test

import (
	"sync/atomic"
	"testing"
	"time"
)

// The process dies after the first attempt has enqueued the rest of its work. The second attempt gets one page further in its time.
func TestRetriedCheckCanStopAtAnotherPage(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		createWorkshop(s)
		s.insertNumbered(1100, `INSERT INTO orders (id, team_id, created, subject, status) SELECT 'old' || (1000 + n), 'beta', n, 'Old', '' FROM numbers`)
		var slowRow atomic.Value
		w := watchBuild{isIdle: true, condition: func(o workOrder) bool {
			if o.ID == slowRow.Load() {
				time.Sleep(5 * time.Second) // all the time of one job
			}
			return false
		}}.serve(t, s)
		for n, id := range []string{"old1100", "old1700"} {
			slowRow.Store(id)
			must(t, w.attemptCheck("retried", n+1))
		}
	})
}

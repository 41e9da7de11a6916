package table_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

// A call may pass a backlog, so the test allows as many turns again as there are workers.
func TestCallsToTheActorsOfRowsStartALimitedNumberOfTurns(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		const workers, calls = 2, 30
		s.insertNumbered(calls, `INSERT INTO categories (id, team_id, created, name) SELECT 'c' || n, 'acme', n, 'Name ' || n FROM numbers`)
		one, inFlight, release := table.NewOne("watched_category", s.categories), new(atomic.Int64), make(chan struct{})
		defer close(release)
		typ := table.NewActor("watch", one, func() watch { return watch{} })
		work := actors.BareCommand(typ, "work", func(*watch, *actors.Turn[watch]) error {
			inFlight.Add(1)
			<-release
			return nil
		})
		rt := s.serve(t, func(p *program) { p.rules, p.workers = append(p.rules, one.Readers(p.ask)), workers }).rt
		waitUntil(t, "the runtime runs", func() bool { return s.count(`lockstep_messages WHERE status = 'completed'`) > 0 })

		ctx, cancel := context.WithTimeout(actors.AsServer(t.Context()), 2*time.Second)
		defer cancel()
		var callers sync.WaitGroup
		for n := range calls {
			callers.Go(func() { _ = work.Ask(ctx, rt, typ.Ref(fmt.Sprint("c", n+1))) }) // each call times out
		}
		callers.Wait()
		if n := inFlight.Load(); n > 2*workers {
			t.Errorf("%d turns are in flight with %d workers", n, workers)
		}
	})
}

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

// Each call that ends is replaced by a new one, as on a busy site. The waiting message is older than all of those.
func TestCallsToTheActorsOfRowsLeaveWorkersToOtherActors(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		const workers, calls = 2, 30
		s.insertNumbered(calls, `INSERT INTO categories (id, team_id, created, name) SELECT 'c' || n, 'acme', n, 'Name ' || n FROM numbers`)
		one, started, release := table.NewOne("watched_category", s.categories), new(atomic.Int64), make(chan struct{})
		typ := table.NewActor("watch", one, func() watch { return watch{} })
		work := actors.BareCommand(typ, "work", func(*watch, *actors.Turn[watch]) error {
			started.Add(1)
			<-release
			return nil
		})
		plain, isGreeted := actors.Define("plain", func() watch { return watch{} }), new(atomic.Bool)
		greet := actors.BareCommand(plain, "greet", func(*watch, *actors.Turn[watch]) error {
			isGreeted.Store(true)
			return nil
		})
		rt := s.serve(t, func(p *program) {
			p.types, p.rules, p.workers = append(p.types, plain), append(p.rules, one.Readers(p.ask)), workers
		}).rt
		waitUntil(t, "the runtime runs", func() bool { return s.count(`lockstep_messages WHERE status = 'completed'`) > 0 })

		ctx, cancel := context.WithTimeout(actors.AsServer(t.Context()), 2*time.Minute)
		defer cancel()
		var callers sync.WaitGroup
		defer callers.Wait()
		defer close(release)
		for n := int64(1); n <= calls && !isGreeted.Load(); n++ {
			if n > 2*workers {
				release <- struct{}{}
			}
			callers.Go(func() { _ = work.Ask(ctx, rt, typ.Ref(fmt.Sprint("c", n))) }) // the handler counts the call
			waitUntil(t, "the call has its turn", func() bool { return started.Load() == n })
			if n == 2*workers {
				must(t, errorOf(greet.Tell(ctx, rt, plain.Ref("a"))))
			}
		}
		want(t, "the other actor has had its turn", isGreeted.Load(), true)
	})
}

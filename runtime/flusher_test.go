package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// parallelStore is a store that accepts several flushes at once, each of which takes a while.
type parallelStore struct {
	store.Store
	t *testing.T

	mu        sync.Mutex
	instances map[string]string // by actor
	flushing  map[string]bool   // instances in running flushes
	now, most int
}

func (w *parallelStore) Traits() store.Traits { return store.Traits{Flushes: 3} }

func (w *parallelStore) Flush(ctx context.Context, f *store.Flush) error {
	w.mu.Lock()
	w.now++
	w.most = max(w.most, w.now)
	var about []string
	for _, c := range f.Commits {
		about = append(about, c.Fence.Instance)
	}
	for _, e := range f.Enqueues {
		if id := w.instances[e.Message.ActorID]; id != "" {
			about = append(about, id)
		}
	}
	slices.Sort(about)
	about = slices.Compact(about)
	for _, id := range about {
		if w.flushing[id] {
			w.t.Errorf("instance %s is in two flushes at once", id)
		}
		w.flushing[id] = true
	}
	w.mu.Unlock()
	time.Sleep(5 * time.Millisecond) // on the bubble's clock
	w.mu.Lock()
	defer w.mu.Unlock()
	err := w.Store.Flush(ctx, f)
	for _, e := range f.Enqueues {
		w.instances[e.Message.ActorID] = e.Message.Instance
	}
	for _, id := range about {
		delete(w.flushing, id)
	}
	w.now--
	return err
}

// A store that writes more in parallel gets several flushes at once. Nothing of one actor is ever in two of them, so every
// mailbox is processed in order (G5).
func TestG5_ConcurrentFlushesShareNoActor(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := &parallelStore{Store: openStore(t), t: t, instances: map[string]string{}, flushing: map[string]bool{}}
		const over, each = 600, 3
		cfg := rarePolling(config(p))
		cfg.Workers = 1000
		early := idle(t, db, cfg)
		var want []string
		for n := range each {
			want = append(want, fmt.Sprint(n))
			for a := range over {
				p.tell(t, early, fmt.Sprint(a), want[n])
			}
		}
		rt := run(t, early)
		var asks sync.WaitGroup
		for a := range over {
			asks.Go(func() { p.ask(t, rt.Runtime, fmt.Sprint(a), "last") })
		}
		asks.Wait()
		for a := range over {
			p.expect(t, rt.Runtime, fmt.Sprint(a), append(slices.Clone(want), "last")...)
		}
		db.mu.Lock()
		defer db.mu.Unlock()
		if db.most < 2 {
			t.Errorf("at most %d flushes at once, want several", db.most)
		}
	})
}

// gatedStore records flushes and blocks them while it is closed.
type gatedStore struct {
	store.Store
	mu      sync.Mutex
	shut    chan struct{} // nil while it is open
	flushes []*store.Flush
}

func (g *gatedStore) close() (open func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	shut := make(chan struct{})
	g.shut, g.flushes = shut, nil
	return func() { close(shut) }
}

// flushAt returns a flush since close, counted from 0. The runtime can still flush after its callers have their results.
func (g *gatedStore) flushAt(i int) *store.Flush {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.flushes[i]
}

func (g *gatedStore) Flush(ctx context.Context, f *store.Flush) error {
	g.mu.Lock()
	shut := g.shut
	g.flushes = append(g.flushes, f)
	g.mu.Unlock()
	if shut != nil {
		<-shut
	}
	return g.Store.Flush(ctx, f)
}

// D36: if a caller gives up before its message is sent to the database, the message is withdrawn and the error reports that. If
// the message is already in flight, the error has its id.
func TestD36_CallersThatGiveUpTakeTheirMessagesBack(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := &gatedStore{Store: openStore(t)}
		rt := start(t, db, rarePolling(config(p)))
		p.ask(t, rt.Runtime, "a", "before")
		settle()
		open := db.close()
		give := func(line string) error {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			_, err := p.write.Ask(ctx, rt, p.Ref("a"), line)
			return err
		}
		if late := as[*actors.AskTimeout](t, give("on its way")); late.Message.ID == "" {
			t.Error("the message in flight has no id")
		}
		for range 300 {
			err := give("waiting")
			if back := as[*actors.Withdrawn](t, err); back.Waited != time.Second || !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, actors.ErrOutcomeUnknown) {
				t.Fatalf("%v after %v, want a timeout after a second and a definite outcome", err, back.Waited)
			}
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, tellErr := p.write.Tell(ctx, rt, p.Ref("a"), "waiting")
		as[*actors.Withdrawn](t, tellErr)
		open()
		p.ask(t, rt.Runtime, "a", "after")
		p.expect(t, rt.Runtime, "a", "before", "on its way", "after")
	})
}

// If more writes wait than fit in a flush, commits and renewals go first. New messages keep a share of each flush (D36).
func TestD36_TurnsDoNotWaitBehindACrowdOfCallers(t *testing.T) {
	inTime(t, func(t *testing.T) {
		release := make(chan struct{})
		p := definePads(func(_ *actors.Turn[pad], _ *pad, line string) error {
			if line == "long" {
				<-release
			}
			return nil
		})
		db := &gatedStore{Store: openStore(t)}
		rt := start(t, db, rarePolling(config(p)))
		var all sync.WaitGroup
		for a := range 3 {
			all.Go(func() { p.ask(t, rt.Runtime, fmt.Sprint("patient ", a), "long") })
		}
		settle()
		open := db.close()
		for a := range 600 {
			all.Go(func() { p.ask(t, rt.Runtime, fmt.Sprint(a), "x") })
		}
		settle()
		close(release)
		settle()
		open()
		all.Wait()
		second := db.flushAt(1)
		if len(second.Commits) < 3 || len(second.Enqueues) < 64 {
			t.Errorf("the second flush has %d commits and %d new messages, want 3 and a quarter of 256 at least", len(second.Commits), len(second.Enqueues))
		}
	})
}

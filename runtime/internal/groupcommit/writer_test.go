package groupcommit_test

import (
	"context"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// database keeps the flushes that it got, each of which takes 10 ms.
type database struct {
	store.Store
	mu      sync.Mutex
	errs    []error // of the next flushes
	flushes []*store.Flush
}

func (*database) Traits() store.Traits { return store.Traits{} }

func (d *database) Flush(_ context.Context, f *store.Flush) (err error) {
	time.Sleep(10 * time.Millisecond)
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.errs) > 0 {
		err, d.errs = d.errs[0], d.errs[1:]
	}
	d.flushes = append(d.flushes, f)
	return err
}

// held is the lease that this process holds.
type held store.Fence

func (held) RequestClaims(*store.Flush) {}
func (h held) Holds(f store.Fence) bool { return f == store.Fence(h) }

func newWriter(db store.Store, holds store.Fence) *groupcommit.Writer {
	emit := telemetry.New(slog.New(slog.DiscardHandler), nil, nil)
	w := groupcommit.New(db, tasks.New(db, callers.NewList(), emit, tasks.Config{}), emit, 30*time.Second)
	w.Actors = held(holds)
	return w
}

func commit(actor string, done func(error)) *groupcommit.Item {
	return &groupcommit.Item{Commit: &store.Commit{Message: actor}, Actor: actors.Address{Type: "cart", ID: actor}, Receiver: receiverFunc(done)}
}

func TestItemsGatherWhileAFlushIsWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &database{}
		w := newWriter(db, store.Fence{})
		done := 0
		w.Submit(commit("a", func(error) { done++ }))
		time.Sleep(time.Millisecond) // the first flush is in the database
		for _, actor := range []string{"b", "c", "d"} {
			w.Submit(commit(actor, func(error) { done++ }))
		}
		if !w.Wait(time.Second) {
			t.Fatal("the flushes did not end")
		}
		if len(db.flushes) != 2 || len(db.flushes[1].Commits) != 3 || done != 4 {
			t.Errorf("%d flushes and %d results, want 2 and 4", len(db.flushes), done)
		}
	})
}

func TestCommitActionIsAloneInItsFlush(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &database{}
		w := newWriter(db, store.Fence{})
		ignore := func(error) {}
		action := commit("b", ignore)
		action.Commit.Action = func(context.Context, actors.Tx) error { return nil }
		w.Submit(commit("a", ignore), action, commit("c", ignore))
		w.Wait(time.Second)
		if len(db.flushes) != 3 {
			t.Errorf("%d flushes, want one for each commit", len(db.flushes))
		}
	})
}

func TestReleaseOfALeaseThatIsHeldIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &database{}
		mine, other := store.Fence{Instance: "mine"}, store.Fence{Instance: "other"}
		w := newWriter(db, mine)
		release := func(f store.Fence) *groupcommit.Item {
			return &groupcommit.Item{Release: &store.Release{Fence: f}, UnlessHeld: true, Receiver: receiverFunc(func(error) {})}
		}
		w.Submit(release(mine), release(other)) // in one call, so that one flush takes both
		w.Wait(time.Second)
		if r := db.flushes[0].Releases; len(r) != 1 || r[0].Fence != other {
			t.Errorf("released %v, want %v", r, other)
		}
	})
}

func TestEnqueueIsWrittenAgainIfTheAnswerWasLost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &database{errs: []error{store.ErrUnclear}}
		w := newWriter(db, store.Fence{})
		var results []error
		w.Submit(&groupcommit.Item{Enqueue: &store.Enqueue{}, Receiver: receiverFunc(func(err error) { results = append(results, err) })})
		w.Wait(time.Second)
		if len(db.flushes) != 2 || len(results) != 1 || results[0] != nil {
			t.Errorf("%d flushes with the results %v", len(db.flushes), results)
		}
	})
}

type receiverFunc func(error)

func (f receiverFunc) Flushed(err error) { f(err) }

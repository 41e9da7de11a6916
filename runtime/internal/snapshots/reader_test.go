package snapshots

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// slowStore answers a read with the revision that was committed when the read began, as soon as the test sends its error.
type slowStore struct {
	store.Store
	revision, reads atomic.Int64
	answer          chan error
}

func (s *slowStore) Snapshots(ctx context.Context, _ []store.Key) ([]actors.Snapshot, error) {
	s.reads.Add(1)
	snap := actors.Snapshot{State: fmt.Append(nil, s.revision.Load())}
	select {
	case err := <-s.answer:
		return []actors.Snapshot{snap}, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// callers reads from a slowStore.
type callers struct {
	Reader
	db slowStore
}

func newCallers() *callers { return &callers{db: slowStore{answer: make(chan error)}} }

// start starts a read, and waits until it is blocked. The channel receives the state or the error.
func (c *callers) start(ctx context.Context, id string) <-chan string {
	result := make(chan string, 1)
	go func() {
		snap, err := c.Read(ctx, &c.db, actors.Address{Type: "cart", ID: id})
		if err != nil {
			result <- err.Error()
			return
		}
		result <- string(snap.State)
		clear(snap.State) // it is the caller's own
	}()
	synctest.Wait()
	return result
}

// answer ends the read that has waited longest.
func (c *callers) answer(err error) {
	c.db.answer <- err
	synctest.Wait()
}

func expect(t *testing.T, want string, results ...<-chan string) {
	t.Helper()
	for i, result := range results {
		if got := <-result; got != want {
			t.Errorf("caller %d got %q, want %q", i+1, got, want)
		}
	}
}

func TestC2_CallersShareOnlyAReadThatBeganAfterTheirCalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCallers()
		first := c.start(t.Context(), "a")
		c.db.revision.Store(1)
		second, third := c.start(t.Context(), "a"), c.start(t.Context(), "a")
		c.answer(nil)
		c.db.revision.Store(2)
		fourth := c.start(t.Context(), "a")
		c.answer(nil)
		expect(t, "0", first)
		expect(t, "1", second, third)
		c.answer(nil)
		expect(t, "2", fourth)
		if reads := c.db.reads.Load(); reads != 3 || len(c.next) != 0 {
			t.Errorf("%d reads, want 3; %d actors are still recorded", reads, len(c.next))
		}
	})
}

func TestASlowReadDelaysNoOtherActor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCallers()
		a, b := c.start(t.Context(), "a"), c.start(t.Context(), "b")
		if reads := c.db.reads.Load(); reads != 2 {
			t.Errorf("%d reads have begun, want 2", reads)
		}
		c.answer(nil)
		c.answer(nil)
		expect(t, "0", a, b)
	})
}

func TestACallerThatLeavesFailsNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCallers()
		ctx, leave := context.WithCancel(t.Context())
		reading, waiting, staying := c.start(ctx, "a"), c.start(ctx, "a"), c.start(t.Context(), "a")
		leave()
		expect(t, context.Canceled.Error(), reading, waiting)
		c.answer(nil)
		expect(t, "0", staying)
	})
}

func TestAnErrorReachesTheCallersOfItsRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCallers()
		first, second, third := c.start(t.Context(), "a"), c.start(t.Context(), "a"), c.start(t.Context(), "a")
		c.answer(nil)
		later := c.start(t.Context(), "a")
		c.answer(errors.New("down"))
		expect(t, "down", second, third)
		c.answer(nil)
		expect(t, "0", first, later)
	})
}

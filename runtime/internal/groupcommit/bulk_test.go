package groupcommit_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
)

// mailboxes stores messages in parallel flushes, which take 10 µs for each message. A message's Priority is its number.
type mailboxes struct {
	store.Store
	mu      sync.Mutex
	locked  string // actor that another session has locked during the first flush that has it
	stored  map[string][]int
	commits int
}

func (*mailboxes) Traits() store.Traits { return store.Traits{Flushes: 3} }

func (m *mailboxes) Flush(_ context.Context, f *store.Flush) error {
	time.Sleep(time.Duration(len(f.Enqueues)) * 10 * time.Microsecond)
	m.mu.Lock()
	defer m.mu.Unlock()
	locked := m.locked
	for _, e := range f.Enqueues {
		if id := e.Message.ActorID; id == locked {
			e.Outcome, m.locked = store.Busy, ""
		} else {
			e.Outcome, m.stored[id] = store.Done, append(m.stored[id], e.Message.Priority)
		}
	}
	m.commits++
	return nil
}

// tellMany submits messages for actors named from "0", checks that each actor has all of its own in order, and returns how long that took.
func (m *mailboxes) tellMany(t *testing.T, actorCount, each int) time.Duration {
	t.Helper()
	m.stored = map[string][]int{}
	var items []*groupcommit.Item
	for n := range actorCount * each {
		id := fmt.Sprint(n / each)
		items = append(items, &groupcommit.Item{
			Enqueue: &store.Enqueue{Message: store.Message{ActorID: id, Priority: n}},
			Actor:   actors.Address{Type: "cart", ID: id}, Receiver: receiverFunc(func(error) {}),
		})
	}
	w, began := newWriter(m, store.Fence{}), time.Now()
	w.Submit(items...)
	if !w.Wait(time.Minute) {
		t.Fatal("the flushes did not end")
	}
	for a := range actorCount {
		if got := m.stored[fmt.Sprint(a)]; len(got) != each || !slices.IsSorted(got) {
			t.Fatalf("actor %d has %d of %d messages, in order: %v", a, len(got), each, slices.IsSorted(got))
		}
	}
	return time.Since(began)
}

func TestManyMessagesAreStoredByTwoFlushesAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const serial = 20_000 * 10 * time.Microsecond
		if took := new(mailboxes).tellMany(t, 1000, 20); took < serial/2 || took > serial*6/10 {
			t.Errorf("it took %v, want about half of %v", took, serial)
		}
	})
}

func TestF37_ParallelFlushesNeedNoMoreCommits(t *testing.T) {
	for _, actorCount := range []int{1, 2, 3, 7} {
		for _, each := range []int{100, 257, 300, 513, 700, 1500} {
			synctest.Test(t, func(t *testing.T) {
				m := &mailboxes{}
				m.tellMany(t, actorCount, each)
				if limit := actorCount*each/256 + 1; m.commits > limit {
					t.Errorf("%d messages for each of %d actors took %d commits, want at most %d", each, actorCount, m.commits, limit)
				}
			})
		}
	}
}

func TestMessagesToALockedActorKeepTheirOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		(&mailboxes{locked: "0"}).tellMany(t, 3, 1000)
	})
}

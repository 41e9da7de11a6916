package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
)

// dyingStore is the store of a process that dies right after a commit. The process never gets the answer and does nothing more.
type dyingStore struct {
	store.Store
	dead atomic.Bool
}

var errDead = errors.New("dead")

func (m *dyingStore) alive(do func() error) error {
	if m.dead.Load() {
		return errDead
	}
	return do()
}

func (m *dyingStore) Flush(ctx context.Context, f *store.Flush) error {
	return m.alive(func() error {
		err := m.Store.Flush(ctx, f)
		if err == nil && len(f.Commits) > 0 {
			m.dead.Store(true)
			return errDead
		}
		return err
	})
}

func (m *dyingStore) Beat(ctx context.Context, process, state string) (o store.Outcome, err error) {
	err = m.alive(func() error { o, err = m.Store.Beat(ctx, process, state); return err })
	return o, err
}

func (m *dyingStore) Recover(ctx context.Context, process string, stale, keep time.Duration) (r store.Recovered, err error) {
	err = m.alive(func() error { r, err = m.Store.Recover(ctx, process, stale, keep); return err })
	return r, err
}

func (m *dyingStore) TakeBroadcasts(ctx context.Context, process string, lag time.Duration, limit int) (list []store.Broadcast, err error) {
	err = m.alive(func() error { list, err = m.Store.TakeBroadcasts(ctx, process, lag, limit); return err })
	return list, err
}

func (m *dyingStore) Changes(context.Context) (int64, error) { return -1, nil }

// R33: if a process dies between a commit and its broadcast, another process publishes the broadcast, once and within 20 seconds.
// It notifies its own hub directly and all other hubs through the bus.
func TestR33_BroadcastOfADeadProcessIsPublishedByAnother(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		db := openStore(t)
		b := &bus.InProcess{}
		dying := &dyingStore{Store: db}
		one, err := runtime.Open(t.Context(), dying, hourly(b, p))
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan error, 1)
		go func() { ended <- one.Run(ctx) }()
		defer func() {
			stop()
			<-ended
			_ = one.Close() // errors of the dead process do not matter
		}()
		for !one.Ready() {
			pass(time.Millisecond)
		}
		received := map[string]*record{"two": {}, "three": {}}
		for _, broadcasts := range received {
			rt := start(t, &pollingStore{Store: db}, hourly(b, p))
			defer rt.Follow(func(b untyped.Broadcast) { broadcasts.add(fmt.Sprint(b.Actor.ID, b.Names, b.Previous, b.Revision)) })()
		}
		pass(time.Second)
		if _, err := p.write.Tell(t.Context(), one, p.Ref("a"), "x"); err != nil {
			t.Fatal(err)
		}
		pass(5 * time.Second)
		if !dying.dead.Load() {
			t.Fatal("the turn was not committed by the process that dies")
		}
		for name, broadcasts := range received {
			broadcasts.expect(t, name+" before the takeover")
		}
		pass(20 * time.Second)
		for name, broadcasts := range received {
			broadcasts.expect(t, name, "a[] 1 1")
		}
	})
}

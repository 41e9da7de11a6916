package runtime_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	errBefore  = errors.New("the disk is on fire")
	errUnclear = errors.Join(store.ErrUnclear, errors.New("connection reset"))
)

// faultyStore injects failures between one runtime and its database. Other runtimes may use the wrapped store, whose Close and
// clock are shared.
type faultyStore struct {
	store.Store

	mu     sync.Mutex
	before func(*store.Flush) error // runs before the flush; an error prevents it
	after  func(*store.Flush) error // runs after the flush; an error replaces its answer
	gate   chan struct{}            // flushes wait until it is closed

	finish  atomic.Pointer[error] // instead of the next flush that ends effects
	deliver atomic.Pointer[func()]
	fences  []store.Fence // of every claim that a flush returned
}

// claims returns a copy of the fences so far.
func (f *faultyStore) claims() []store.Fence {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.fences)
}

func (f *faultyStore) set(before, after func(*store.Flush) error) {
	f.mu.Lock()
	f.before, f.after = before, after
	f.mu.Unlock()
}

// hold blocks flushes until release is called.
func (f *faultyStore) hold() (release func()) {
	gate := make(chan struct{})
	f.mu.Lock()
	f.gate = gate
	f.mu.Unlock()
	return func() {
		f.mu.Lock()
		f.gate = nil
		f.mu.Unlock()
		close(gate)
	}
}

func (f *faultyStore) Flush(ctx context.Context, b *store.Flush) error {
	f.mu.Lock()
	before, after, gate := f.before, f.after, f.gate
	f.mu.Unlock()
	if gate != nil {
		<-gate
	}
	if len(b.Effects) > 0 {
		if err := f.finish.Swap(nil); err != nil {
			return *err
		}
	}
	if before != nil {
		if err := before(b); err != nil {
			return err
		}
	}
	err := f.Store.Flush(ctx, b)
	f.mu.Lock()
	for _, e := range b.Messages() {
		if e.Claimed != nil {
			f.fences = append(f.fences, e.Claimed.Fence)
		}
	}
	for _, s := range b.Scans {
		for _, a := range s.Claimed {
			f.fences = append(f.fences, a.Fence)
		}
	}
	f.mu.Unlock()
	if err == nil && after != nil {
		err = after(b)
	}
	return err
}

func (f *faultyStore) Deliver(ctx context.Context, limit, mailboxCap int, backoff time.Duration) ([]store.Message, error) {
	if do := f.deliver.Swap(nil); do != nil {
		(*do)()
	}
	return f.Store.Deliver(ctx, limit, mailboxCap, backoff)
}

// commits reports whether a flush ends a turn.
func commits(b *store.Flush) bool { return len(b.Commits) > 0 }

// onceFor returns a hook that fails the first flush for which kind returns true.
func onceFor(kind func(*store.Flush) bool, err error) func(*store.Flush) error {
	var done atomic.Bool
	return func(b *store.Flush) error {
		if kind(b) && done.CompareAndSwap(false, true) {
			return err
		}
		return nil
	}
}

// Package snapshots lets callers that read one actor at the same time share reads.
//
// An actor has one read in the database at a time. The callers that arrive during it share the next one. So a caller gets only a read
// that began after its call, which contains every commit that was acknowledged before.
package snapshots

import (
	"bytes"
	"context"
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// Reader reads snapshots. Its zero value is ready, and it is safe for concurrent use.
type Reader struct {
	mu sync.Mutex
	// next has an entry for each actor that is being read: the read that follows, or nil while no caller waits for one.
	next map[actors.Address]*sharedRead
}

// sharedRead is a read for the callers that arrived during the read before it.
type sharedRead struct {
	done chan struct{} // closed when snap and err are set
	snap actors.Snapshot
	err  error
}

// Read returns the committed state of an actor, as the caller's own copy.
func (r *Reader) Read(ctx context.Context, db store.Store, a actors.Address) (actors.Snapshot, error) {
	shared := r.join(a)
	if shared == nil {
		defer r.startNext(db, a)
		return store.ReadSnapshot(ctx, db, a)
	}
	select {
	case <-shared.done:
		snap := shared.snap
		snap.State = bytes.Clone(snap.State)
		return snap, shared.err
	case <-ctx.Done():
		return actors.Snapshot{}, ctx.Err()
	}
}

// join returns the next read of an actor. If none is running, it returns nil, and the caller must read and then call startNext.
func (r *Reader) join(a actors.Address) *sharedRead {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.next == nil {
		r.next = map[actors.Address]*sharedRead{}
	}
	shared, running := r.next[a]
	if running && shared == nil {
		shared = &sharedRead{done: make(chan struct{})}
	}
	r.next[a] = shared
	return shared
}

// startNext starts the read for which callers wait, if there is one. No caller's context ends it, but the store's time limit does.
func (r *Reader) startNext(db store.Store, a actors.Address) {
	r.mu.Lock()
	defer r.mu.Unlock()
	shared := r.next[a]
	if shared == nil {
		delete(r.next, a)
		return
	}
	r.next[a] = nil
	go func() {
		shared.snap, shared.err = store.ReadSnapshot(context.Background(), db, a)
		r.startNext(db, a)
		close(shared.done)
	}()
}

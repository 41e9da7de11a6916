package topic

import (
	"context"
	"fmt"
	goruntime "runtime"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/guard"
)

// reader reads the snapshots of all topics, one batch after another. While one batch is in the database, requests gather for the
// next, so thousands of pages that return together need few reads.
type reader struct {
	topics *Topics

	mu      sync.Mutex
	next    *batch // gathers
	running bool
}

type batch struct {
	topics map[*Topic]bool
	done   chan struct{}
	err    error
}

// maxBatch is the number of actors that one read returns.
const maxBatch = 500

// Read reads the snapshots of topics. Each read begins after the call, so it sees every commit that was known before. Topic.Latest
// then returns a view that is at least as new.
func (ts *Topics) Read(ctx context.Context, topics ...*Topic) error {
	r := &ts.reads
	r.mu.Lock()
	b := r.next
	if b == nil {
		b = &batch{topics: map[*Topic]bool{}, done: make(chan struct{})}
		r.next = b
	}
	for _, t := range topics {
		b.topics[t] = true
	}
	if !r.running {
		if r.running = ts.cfg.Go(r.run); !r.running {
			r.next = nil
			r.mu.Unlock()
			return context.Canceled
		}
	}
	r.mu.Unlock()
	select {
	case <-b.done:
		return b.err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// run reads batches until no request waits.
func (r *reader) run() {
	for {
		goruntime.Gosched() // pages that are about to ask belong to this batch
		r.mu.Lock()
		b := r.next
		r.next = nil
		if b == nil {
			r.running = false
			r.mu.Unlock()
			return
		}
		r.mu.Unlock()
		b.err = r.read(b.topics)
		close(b.done)
	}
}

func (r *reader) read(topics map[*Topic]bool) error {
	list := make([]*Topic, 0, len(topics))
	of := make([]actors.Address, 0, len(topics))
	for t := range topics {
		list, of = append(list, t), append(of, t.Actor)
	}
	for len(of) > 0 {
		n := min(len(of), maxBatch)
		var snaps []actors.Snapshot
		err := guard.Call(r.topics.ctx, r.topics.cfg.Timeout, func(ctx context.Context) (err error) {
			snaps, err = r.topics.cfg.Source.Snapshots(ctx, of[:n])
			return err
		})
		if err != nil {
			return err
		}
		if len(snaps) != n {
			return fmt.Errorf("asked for %d snapshots, got %d", n, len(snaps))
		}
		for i, snap := range snaps {
			list[i].observe(snap)
		}
		list, of = list[n:], of[n:]
	}
	return nil
}

// observe takes a snapshot that was just read. If it does not continue the last one, it starts a new epoch.
func (t *Topic) observe(snap actors.Snapshot) {
	t.mu.Lock()
	defer t.mu.Unlock()
	old := t.latest
	if old != nil && old.Snapshot.Stamp == snap.Stamp {
		return
	}
	if old != nil && (old.Snapshot.Instance != snap.Instance || old.Snapshot.Revision >= snap.Revision) {
		t.epoch++
		if t.replaced == nil {
			t.replaced = map[string]bool{}
		}
		t.replaced[old.Snapshot.Instance] = old.Snapshot.Instance != ""
		if t.forked = t.replaced[snap.Instance]; t.forked {
			t.topics.restored.Store(new(time.Now()))
		}
		t.current = nil
		for s := range t.subs {
			s.restart()
		}
	} else if old != nil && old.Snapshot.State == nil && snap.State != nil {
		for s := range t.subs {
			if s.awaitsState {
				s.restart()
			}
		}
	}
	t.latest = &View{Snapshot: snap, epoch: t.epoch}
	if snap.RightsChanged == snap.Revision {
		t.checkRights()
	}
	if t.current == nil {
		t.current, t.followed, t.covered = t.latest, lastBroadcast(snap), snap.Revision
		t.wake()
	}
}

// lastBroadcast returns the stamp of the last broadcast that a snapshot contains. The message is only known if the snapshot was
// committed by it.
func lastBroadcast(s actors.Snapshot) actors.Stamp {
	stamp := actors.Stamp{Instance: s.Instance, Revision: s.Broadcast}
	if s.Broadcast == s.Revision {
		stamp.Message = s.Message
	}
	return stamp
}

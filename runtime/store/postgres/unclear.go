package postgres

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// unclearFlush is a flush that was sent in one round trip and got no answer. It was written completely or not at all.
type unclearFlush struct {
	flush  *store.Flush
	before map[string]*remembered
	now    int64 // the time used to decide its outcomes
}

// maxUnclear bounds how many unclear flushes are kept, because callers may never retry them.
const maxUnclear = 16

func (m *memory) addUnclear(d *unclearFlush) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.unclear = append(m.unclear, d)
	if n := len(m.unclear) - maxUnclear; n > 0 {
		m.unclear = slices.Delete(m.unclear, 0, n)
	}
}

func (m *memory) findUnclear(f *store.Flush) *unclearFlush {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, d := range m.unclear {
		if d.flush == f {
			return d
		}
	}
	return nil
}

func (m *memory) removeUnclear(d *unclearFlush) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.unclear = slices.DeleteFunc(m.unclear, func(o *unclearFlush) bool { return o == d })
}

// settle finds out whether an unclear flush was written, and restores its outcomes if so. Every error wraps store.ErrUnclear:
// together with store.ErrTransient or store.ErrNotWritable while the server is unavailable, and alone if other transactions
// have changed the same actors since.
func (s *engine) settle(ctx context.Context, d *unclearFlush) (done bool, err error) {
	decided := newWork(&pipe{store: s})
	if err := decided.decide(d); err != nil {
		decided.Revert()
		return true, fmt.Errorf("%w: %w", store.ErrUnclear, err)
	}
	var found map[string]*mailbox.Instance
	err = s.transact(ctx, "settle a flush", lockTimeout, func(w *work) error {
		w.lock(lockWait, slices.Sorted(maps.Keys(d.before)), nil) // waits for the backend that may still write the flush
		hasMessages, err := w.hasMessages(d.flush)
		found = w.Instances()
		if done = hasMessages && maps.EqualFunc(found, decided.Instances(), same); done {
			w.confirmLocked()
		}
		return err
	})
	done = done && err == nil
	if done {
		err = s.readClaimedStates(ctx, d.flush)
	}
	if !done || err != nil {
		decided.Revert()
	}
	if errors.Is(err, store.ErrUnclear) { // the confirmation got no answer, and can be tried again
		return true, fmt.Errorf("%w: %w", store.ErrTransient, err)
	}
	if err != nil {
		return true, fmt.Errorf("%w: %w", store.ErrUnclear, err)
	}
	s.memory.removeUnclear(d)
	if !done && !maps.EqualFunc(found, d.before, func(a *mailbox.Instance, b *remembered) bool { return same(a, b.Instance) }) {
		return true, fmt.Errorf("flush: %w", store.ErrUnclear)
	}
	return done, nil
}

// hasMessages reports whether all messages that a flush adds or commits are stored, and none is a dead letter. The instances alone do not
// show that: another process changes them in the same way if it adds a message of its own, or gives one up.
func (w *work) hasMessages(f *store.Flush) (bool, error) {
	ids := column(f.Commits, func(c *store.Commit) string { return c.Message })
	for _, e := range f.Messages() {
		if e.Outcome != store.Joined { // otherwise it has no row
			ids = append(ids, e.Message.ID)
		}
	}
	missing := len(ids)
	w.query(loadIDs, func(rows pgx.Rows) error {
		var m store.Message
		err := scanMessage(rows, &m)
		if m.Status != store.Dead {
			missing--
		}
		return err
	}, ids)
	err := w.sync()
	return missing == 0, err
}

// same reports whether two instances are equal in the columns that the memory compares.
func same(a, b *mailbox.Instance) bool {
	return a.Head == b.Head && a.Next == b.Next && a.Owner == b.Owner && a.Token == b.Token && a.Generation == b.Generation &&
		a.LeaseUntil == b.LeaseUntil && a.Paused == b.Paused &&
		a.HeadID == b.HeadID && a.Message == b.Message && a.Broadcast == b.Broadcast && a.History == b.History
}

// readClaimedStates reads the states that the lost answer had for the actors that a flush has claimed.
func (s *engine) readClaimedStates(ctx context.Context, f *store.Flush) error {
	for _, e := range f.Messages() {
		if a := e.Claimed; a != nil && !a.Cached {
			stored, err := store.ReadSnapshot(ctx, s, store.Key{Type: a.Type, ID: a.ActorID})
			if err != nil {
				return err
			}
			a.Snapshot.Version, a.Snapshot.State = stored.Version, stored.State
		}
	}
	return nil
}

package postgres

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// doubt is a flush that went out in one round trip and got no answer: it was written as a whole, or not at all.
type doubt struct {
	flush  *store.Flush
	before map[string]*remembered
	now    int64 // by which it was decided
}

// maxDoubts bounds what is kept for flushes that nobody tries again.
const maxDoubts = 16

func (m *memory) inDoubt(d *doubt) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.doubts = append(m.doubts, d)
	if n := len(m.doubts) - maxDoubts; n > 0 {
		m.doubts = slices.Delete(m.doubts, 0, n)
	}
}

func (m *memory) doubtOf(f *store.Flush) *doubt {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, d := range m.doubts {
		if d.flush == f {
			return d
		}
	}
	return nil
}

func (m *memory) settled(d *doubt) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.doubts = slices.DeleteFunc(m.doubts, func(o *doubt) bool { return o == d })
}

// settle finds out what became of a flush in doubt: done with what it had decided, or not written. Every error
// wraps store.ErrUnclear: with store.ErrTransient or store.ErrNotWritable while the server does not say, and alone if other
// transactions have changed the same actors since.
func (s *Store) settle(ctx context.Context, d *doubt) (done bool, err error) {
	decided := newWork(&pipe{store: s})
	if err := decided.decide(d); err != nil {
		decided.Revert()
		return true, fmt.Errorf("%w: %w", store.ErrUnclear, err)
	}
	var found map[string]*mailbox.Instance
	hasMessages := false
	err = s.transact(ctx, "settle a flush", lockTimeout, func(w *work) (err error) {
		w.lock(lockWait, slices.Sorted(maps.Keys(d.before)), nil) // waits for the backend that may still write the flush
		hasMessages, err = w.hasMessages(d.flush)
		found = w.Instances()
		return err
	})
	done = err == nil && hasMessages && maps.EqualFunc(found, decided.Instances(), same)
	if !done {
		decided.Revert()
	}
	if err != nil {
		return true, fmt.Errorf("%w: %w", store.ErrUnclear, err)
	}
	s.memory.settled(d)
	if !done && !maps.EqualFunc(found, d.before, func(a *mailbox.Instance, b *remembered) bool { return same(a, b.Instance) }) {
		return true, fmt.Errorf("flush: %w", store.ErrUnclear)
	}
	return done, nil
}

// hasMessages reports whether all messages that a flush adds or commits are stored, and none is a dead letter. The instances alone do not
// show that: another process changes them in the same way if it adds a message of its own, or gives one up.
func (w *work) hasMessages(f *store.Flush) (bool, error) {
	ids := append(column(f.Messages(), func(e *store.Enqueue) string { return e.Message.ID }),
		column(f.Commits, func(c *store.Commit) string { return c.Message })...)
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

// same reports whether two instances are alike in what the memory compares.
func same(a, b *mailbox.Instance) bool {
	return a.Head == b.Head && a.Next == b.Next && a.Owner == b.Owner && a.Token == b.Token && a.Generation == b.Generation &&
		a.LeaseUntil == b.LeaseUntil && a.Paused == b.Paused
}

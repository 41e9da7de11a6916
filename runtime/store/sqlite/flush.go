package sqlite

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	scanReady          = declare("Scan")
	broadcastDelivered = declare("BroadcastDelivered")
)

// Flush is the group commit: one transaction. If the database refuses an item for its content, the transaction is rolled back and
// written again in parts, so that only this item is refused.
func (s *engine) Flush(ctx context.Context, f *store.Flush) error {
	if f.Empty() {
		return nil
	}
	idle, err := s.idle(ctx, f)
	if idle || err != nil {
		return err
	}
	if c, err := f.ActionCommit(); c != nil || err != nil {
		return s.commitAlone(ctx, c, err)
	}
	err = s.write(ctx, "flush", func(w *work) error {
		return w.withCache(func() error { return w.flush(f) })
	})
	if !refusesContent(err) {
		return err
	}
	return s.write(ctx, "flush in parts", func(w *work) error {
		return mailbox.InParts(f, func(part *store.Flush) error {
			return w.part(func(w *work) error {
				w.repeated = true
				return w.flush(part)
			})
		}, refusesContent)
	})
}

// idle reports whether f is only scans that find nothing. They must not take the write lock from others.
func (s *engine) idle(ctx context.Context, f *store.Flush) (bool, error) {
	if len(f.Delivered) > 0 || !f.OnlyScans() {
		return false, nil
	}
	for _, scan := range f.Scans {
		if scan.Only != "" {
			return false, nil
		}
	}
	found := false
	err := s.withWriter(ctx, func(c *conn) error {
		for _, scan := range f.Scans {
			scan.Claimed, scan.Dead = nil, nil
			ids, err := candidates(c, scan, s.now(), 1)
			if err != nil {
				return err
			}
			found = found || len(ids) > 0
		}
		return nil
	})
	return !found, translate("look for work", err)
}

// candidates returns mailboxes whose head is due, the longest wait first.
func candidates(q session, s *store.Scan, now int64, limit int) (ids []string, err error) {
	if s.Only != "" {
		return []string{s.Only}, nil
	}
	if len(s.Types) == 0 || s.Limit <= 0 {
		return nil, nil
	}
	err = q.all(scanReady, func(r row) error {
		ids = append(ids, r.text(0))
		return nil
	}, now, list(s.Types), list(s.Skip), min(limit, s.Limit))
	return ids, err
}

// flush writes all items.
func (w *work) flush(f *store.Flush) error {
	for _, id := range f.Delivered {
		if _, err := w.exec(broadcastDelivered, id); err != nil {
			return err
		}
	}
	if !f.OnlyScans() {
		if err := w.load(f); err != nil {
			return err
		}
		if err := w.Apply(f); err != nil {
			return err
		}
		if err := w.save(); err != nil {
			return err
		}
	}
	for _, s := range f.Scans {
		if err := w.scan(s); err != nil {
			return err
		}
	}
	return nil
}

// scan claims heads.
func (w *work) scan(s *store.Scan) error {
	s.Claimed, s.Dead = nil, nil
	ids, err := candidates(w, s, w.Now, s.Limit)
	if err != nil {
		return err
	}
	if err := w.loadInstances(slices.Clone(ids), nil); err != nil {
		return err
	}
	for _, id := range ids {
		if i := w.Instance(id); i != nil {
			if err := w.Scan(s, i); err != nil {
				return err
			}
		}
	}
	return w.save()
}

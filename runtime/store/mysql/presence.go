package mysql

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
)

var (
	presenceLeaseLock    = declare("PresenceLeaseLock")
	presenceLeaseSet     = declare("PresenceLeaseSet")
	presenceSet          = declare("PresenceSet")
	presenceRemove       = declare("PresenceRemove")
	presenceRead         = declare("PresenceRead")
	presenceLeaseExpired = declare("PresenceLeaseExpired")
	presenceOfLease      = declare("PresenceOfLease")
	presenceLeaseDelete  = declare("PresenceLeaseDelete")
)

// WritePresence renews a lease and writes its rows, unless the lease has expired.
func (s *Store) WritePresence(ctx context.Context, p store.PresenceWrite) (held bool, err error) {
	err = s.write(ctx, "write presence", func(w *work) (err error) {
		if held, err = w.renewPresence(p); err != nil || !held {
			return err
		}
		set, remove := &rows{statement: presenceSet}, &rows{statement: presenceRemove}
		for _, r := range p.Set {
			set.add(r.Place, r.Person, p.Lease, r.Name, r.Picture, r.Doing)
		}
		for _, r := range p.Remove {
			remove.add(r.Place, r.Person, p.Lease)
		}
		if err := w.writeAll(set, remove); err != nil {
			return err
		}
		for _, name := range p.Counters(s) {
			if _, err := w.exec(counterAdd, name); err != nil {
				return err
			}
		}
		return nil
	})
	return held, err
}

// renewPresence begins or renews a lease. It returns false if the lease has expired.
func (w *work) renewPresence(p store.PresenceWrite) (bool, error) {
	r, found, err := w.first(presenceLeaseLock, p.Lease)
	if err != nil {
		return false, err
	}
	if err := w.readClock(nil); err != nil {
		return false, err
	}
	if !p.Begin && (!found || r.int(0) <= w.Now) {
		return false, nil
	}
	_, err = w.exec(presenceLeaseSet, p.Lease, w.Now+p.For.Microseconds())
	return true, err
}

// ReadPresence reads the rows of a place whose leases hold.
func (s *Store) ReadPresence(ctx context.Context, place string, limit int) ([]store.Present, error) {
	return read(ctx, s, "read presence", func(q *session) (list []store.Present, err error) {
		err = q.all(presenceRead, func(r row) error {
			list = append(list, store.Present{Place: place, Person: r.text(0), Name: r.text(1), Picture: r.text(2), Doing: r.text(3)})
			return nil
		}, place, s.offset.Load(), limit)
		return list, err
	})
}

// SweepPresence deletes rows of one expired lease, and the lease after its last row.
func (s *Store) SweepPresence(ctx context.Context, age time.Duration, limit int) (found bool, err error) {
	err = s.write(ctx, "sweep presence", func(w *work) error {
		if err := w.readClock(nil); err != nil {
			return err
		}
		r, ok, err := w.first(presenceLeaseExpired, w.Now-age.Microseconds())
		if found = ok; err != nil || !found {
			return err
		}
		return w.sweepPresence(r.text(0), limit)
	})
	return found, err
}

func (w *work) sweepPresence(lease string, limit int) error {
	var keys []any
	err := w.all(presenceOfLease, func(r row) error {
		keys = append(keys, r.text(0), r.text(1), lease)
		return nil
	}, lease, limit)
	if err != nil {
		return err
	}
	n, err := w.many(presenceRemove, 3, keys)
	if err == nil && int(n) < limit {
		_, err = w.exec(presenceLeaseDelete, lease)
	}
	return err
}

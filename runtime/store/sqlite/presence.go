package sqlite

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
)

var (
	presenceLeaseBegin   = declare("PresenceLeaseBegin")
	presenceLeaseRenew   = declare("PresenceLeaseRenew")
	presenceSet          = declare("PresenceSet")
	presenceRemove       = declare("PresenceRemove")
	presenceRead         = declare("PresenceRead")
	presenceLeaseExpired = declare("PresenceLeaseExpired")
	presenceSweep        = declare("PresenceSweep")
	presenceLeaseDelete  = declare("PresenceLeaseDelete")
)

// WritePresence renews a lease and writes its rows, unless the lease has expired.
func (s *Store) WritePresence(ctx context.Context, p store.PresenceWrite) (held bool, err error) {
	err = s.write(ctx, "write presence", func(w *work) (err error) {
		if held, err = w.renewPresence(p); err != nil || !held {
			return err
		}
		for _, r := range p.Set {
			if _, err := w.exec(presenceSet, r.Place, r.Person, p.Lease, r.Name, r.Picture, r.Doing); err != nil {
				return err
			}
		}
		for _, r := range p.Remove {
			if _, err := w.exec(presenceRemove, r.Place, r.Person, p.Lease); err != nil {
				return err
			}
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
	until := w.Now + p.For.Microseconds()
	if p.Begin {
		_, err := w.exec(presenceLeaseBegin, p.Lease, until)
		return true, err
	}
	n, err := w.exec(presenceLeaseRenew, until, p.Lease, w.Now)
	return n > 0, err
}

// ReadPresence reads the rows of a place whose leases hold.
func (s *Store) ReadPresence(ctx context.Context, place string, limit int) (list []store.Present, err error) {
	err = s.read(ctx, "read presence", func(q session) error {
		list = nil
		return q.all(presenceRead, func(r row) error {
			list = append(list, store.Present{Place: place, Person: r.text(0), Name: r.text(1), Picture: r.text(2), Doing: r.text(3)})
			return nil
		}, place, s.now(), limit)
	})
	return list, err
}

// SweepPresence deletes rows of one expired lease, and the lease after its last row.
func (s *Store) SweepPresence(ctx context.Context, age time.Duration, limit int) (found bool, err error) {
	err = s.write(ctx, "sweep presence", func(w *work) error {
		r, ok, err := w.first(presenceLeaseExpired, w.Now-age.Microseconds())
		if found = ok; err != nil || !found {
			return err
		}
		lease := r.text(0)
		n, err := w.exec(presenceSweep, lease, limit)
		if err == nil && int(n) < limit {
			_, err = w.exec(presenceLeaseDelete, lease)
		}
		return err
	})
	return found, err
}

package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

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
	err = s.transact(ctx, "write presence", lockTimeout, func(w *work) (err error) {
		if held, err = w.renewPresence(p); err != nil || !held {
			return err
		}
		place := func(r store.Present) string { return r.Place }
		person := func(r store.Present) string { return r.Person }
		if len(p.Set) > 0 {
			w.exec(presenceSet, p.Lease, column(p.Set, place), column(p.Set, person),
				column(p.Set, func(r store.Present) string { return r.Name }),
				column(p.Set, func(r store.Present) string { return r.Picture }),
				column(p.Set, func(r store.Present) string { return r.Doing }))
		}
		if len(p.Remove) > 0 {
			w.exec(presenceRemove, p.Lease, column(p.Remove, place), column(p.Remove, person))
		}
		for _, name := range p.Counters(s) {
			w.exec(counterAdd, name)
		}
		return nil
	})
	return held, err
}

// renewPresence begins or renews a lease. It returns false if the lease has expired.
func (w *work) renewPresence(p store.PresenceWrite) (bool, error) {
	offset := w.store.offset.Load()
	if p.Begin {
		w.exec(presenceLeaseBegin, p.Lease, offset, p.For.Microseconds())
		return true, nil
	}
	var n int
	w.counted(presenceLeaseRenew, &n, offset, p.For.Microseconds(), p.Lease)
	err := w.sync()
	return n > 0, err
}

// ReadPresence reads the rows of a place whose leases hold.
func (s *Store) ReadPresence(ctx context.Context, place string, limit int) (list []store.Present, err error) {
	err = s.read(ctx, "read presence", func(p *pipe) {
		list = nil
		p.query(presenceRead, func(rows pgx.Rows) error {
			r := store.Present{Place: place}
			err := rows.Scan(&r.Person, &r.Name, &r.Picture, &r.Doing)
			list = append(list, r)
			return err
		}, place, s.offset.Load(), limit)
	})
	return list, err
}

// SweepPresence deletes rows of one expired lease, and the lease after its last row.
func (s *Store) SweepPresence(ctx context.Context, age time.Duration, limit int) (found bool, err error) {
	err = s.transact(ctx, "sweep presence", lockTimeout, func(w *work) error {
		var lease string
		w.query(presenceLeaseExpired, func(rows pgx.Rows) error { return rows.Scan(&lease) }, s.offset.Load(), age.Microseconds())
		err := w.sync()
		if found = lease != ""; err != nil || !found {
			return err
		}
		var n int
		w.counted(presenceSweep, &n, lease, limit)
		if err := w.sync(); err != nil {
			return err
		}
		if n < limit {
			w.exec(presenceLeaseDelete, lease)
		}
		return nil
	})
	return found, err
}

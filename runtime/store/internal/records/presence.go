package records

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

var (
	presenceLeaseBegin   = declare("PresenceLeaseBegin")
	presenceLeaseRenew   = declare("PresenceLeaseRenew")
	presenceSet          = declare("PresenceSet")
	presenceRemove       = declare("PresenceRemove")
	keyCounterAdd        = declare("KeyCounterAdd")
	presenceRead         = declare("PresenceRead")
	presenceLeaseExpired = declare("PresenceLeaseExpired")
	presenceSweep        = declare("PresenceSweep")
	presenceLeaseDelete  = declare("PresenceLeaseDelete")
)

// WritePresence renews a lease and writes its rows, unless the lease has expired. It counts the change in the driver's counters.
func (s *Store) WritePresence(ctx context.Context, p store.PresenceWrite) (held bool, err error) {
	var changes []Query
	if len(p.Set) > 0 {
		changes = append(changes, presenceSet.with(presenceColumns(p.Lease, p.Set)))
	}
	if len(p.Remove) > 0 {
		changes = append(changes, presenceRemove.with(presenceColumns(p.Lease, p.Remove)))
	}
	changes = append(changes, countPlaces(p)...)
	err = s.db.Transact(ctx, "write presence", func(tx Tx) (err error) {
		if held, err = renewPresence(tx, p); err != nil || !held {
			return err
		}
		for _, q := range changes {
			if err := tx.Queue(q); err != nil {
				return err
			}
		}
		return nil
	})
	return held && err == nil, err
}

// countPlaces returns the queries that count a change of each place.
func countPlaces(p store.PresenceWrite) (queries []Query) {
	counted := map[string]bool{}
	for _, row := range slices.Concat(p.Set, p.Remove) {
		if !counted[row.Place] {
			counter, entry := tables.NewEntry(store.PresenceTopic, row.Place)
			counted[row.Place], queries = true, append(queries, keyCounterAdd.with(Args{"source": counter, "entry": entry}))
		}
	}
	return queries
}

// renewPresence begins or renews a lease. It returns false if the lease has expired.
func renewPresence(tx Tx, p store.PresenceWrite) (held bool, err error) {
	lease := Args{"lease": p.Lease, "duration": p.For}
	if p.Begin {
		return true, tx.Queue(presenceLeaseBegin.with(lease))
	}
	renewed, err := tx.Write(presenceLeaseRenew.with(lease))
	return renewed > 0, err
}

func presenceColumns(lease string, people []store.Present) Args {
	var place, person, name, picture, doing []string
	for _, p := range people {
		place, person = append(place, p.Place), append(person, p.Person)
		name, picture, doing = append(name, p.Name), append(picture, p.Picture), append(doing, p.Doing)
	}
	return Args{"lease": lease, "place": place, "person": person, "name": name, "picture": picture, "doing": doing}
}

// ReadPresence reads the rows of a place whose leases hold.
func (s *Store) ReadPresence(ctx context.Context, place string, limit int) ([]store.Present, error) {
	scan := func(r Row) store.Present {
		return store.Present{Place: place, Person: r.text(0), Name: r.text(1), Picture: r.text(2), Doing: r.text(3)}
	}
	return readAll(ctx, s.db, "read presence", scan, presenceRead.with(Args{"place": place, "limit": limit}))
}

// SweepPresence deletes rows of one expired lease, and the lease after its last row.
func (s *Store) SweepPresence(ctx context.Context, age time.Duration, limit int) (found bool, err error) {
	err = s.db.Transact(ctx, "sweep presence", func(tx Tx) error {
		expired, err := tx.Read(presenceLeaseExpired.with(Args{"age": age}))
		if found = len(expired) > 0; err != nil || !found {
			return err
		}
		lease := expired[0].text(0)
		deleted, err := tx.Write(presenceSweep.with(Args{"lease": lease, "limit": limit}))
		if err != nil || deleted >= limit {
			return err
		}
		return tx.Queue(presenceLeaseDelete.with(Args{"lease": lease}))
	})
	return found && err == nil, err
}

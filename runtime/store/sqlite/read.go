package sqlite

import (
	"context"
	"encoding/json"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	snapshotRead  = declare("Snapshot")
	snapshotsRead = declare("Snapshots")
	stampsRead    = declare("Stamps")
	remindersOf   = declare("RemindersOf")
	dueRead       = declare("Due")
)

// Snapshots reads the committed state of each actor; a missing actor's is zero.
func (s *engine) Snapshots(ctx context.Context, keys []store.Key) ([]actors.Snapshot, error) {
	snaps := make([]actors.Snapshot, len(keys))
	err := s.read(ctx, "read snapshots", func(q session) error {
		if len(keys) == 1 { // which this statement reads in two thirds of the time
			r, ok, err := q.first(snapshotRead, keys[0].Type, keys[0].ID)
			if ok {
				snaps[0] = snapshot(r, r.text(0), 1)
			}
			return err
		}
		return q.all(snapshotsRead, func(r row) error {
			snaps[r.int(0)] = snapshot(r, r.text(1), 2)
			return nil
		}, addresses(keys))
	})
	if err != nil {
		return nil, err
	}
	return snaps, nil
}

// snapshot reads revision, message id, broadcast revision, state version and state, which begin at column i.
func snapshot(r row, instance string, i int) actors.Snapshot {
	return actors.Snapshot{
		Stamp:     actors.Stamp{Instance: instance, Revision: r.int(i), Message: r.text(i + 1)},
		Broadcast: r.int(i + 2), Version: int(r.int(i + 3)), State: r.doc(i + 4),
	}
}

// list returns a JSON array of texts, which is how a constant statement takes any number of them.
func list(texts []string) string {
	if len(texts) == 0 {
		return "[]"
	}
	doc, err := json.Marshal(texts)
	if err != nil {
		return "[]" // a slice of strings can always be encoded
	}
	return string(doc)
}

// Stamps reads the stamp of each key's last broadcast, and its state's revision; a missing actor's are zero.
func (s *engine) Stamps(ctx context.Context, keys []store.Key) ([]untyped.Progress, error) {
	stamps := make([]untyped.Progress, len(keys))
	err := s.read(ctx, "read stamps", func(q session) error {
		return q.all(stampsRead, func(r row) error {
			stamps[r.int(0)] = untyped.Progress{Stamp: actors.Stamp{Instance: r.text(1), Revision: r.int(2), Message: r.text(3)}, Committed: r.int(4)}
			return nil
		}, addresses(keys))
	})
	if err != nil {
		return nil, err
	}
	return stamps, nil
}

// addresses returns keys as a JSON array of [type, id]. One statement that joins it costs less than half of one statement
// for each key, each of which locks the file.
func addresses(keys []store.Key) string {
	pairs := make([][2]string, len(keys))
	for i, k := range keys {
		pairs[i] = [2]string{k.Type, k.ID}
	}
	doc, err := json.Marshal(pairs)
	if err != nil {
		return "[]" // strings can always be encoded
	}
	return string(doc)
}

// Message reads a message, and what a live one waits for.
func (s *engine) Message(ctx context.Context, id string) (m store.Message, waiting string, o store.Outcome, err error) {
	o = store.Missing
	err = s.read(ctx, "read message "+id, func(q session) error {
		r, ok, err := q.first(messageByID, id)
		if err != nil || !ok {
			return err
		}
		o = store.Done
		readMessage(r, &m)
		if m.Status == store.Live {
			x := r[messageColumns:]
			waiting = mailbox.WaitsFor(&m, x.int(0), !x.null(1), x.int(2) != 0, s.now())
		}
		return nil
	})
	if err != nil {
		return store.Message{}, "", "", err
	}
	return m, waiting, o, nil
}

// RemindersOf reads an instance's reminders.
func (s *engine) RemindersOf(ctx context.Context, instance string) (reminders []actors.Reminder, err error) {
	err = s.read(ctx, "read the schedule of instance "+instance, func(q session) error {
		return q.all(remindersOf, func(r row) error {
			reminders = append(reminders, actors.Reminder{
				Operation: r.text(0), Key: r.text(1), Next: r.dueTime(2),
				Interval: time.Duration(r.int(3)) * time.Microsecond, Calendar: r.text(4), CatchUp: actors.CatchUpPolicy(r.text(5)),
			})
			return nil
		}, instance)
	})
	return reminders, err
}

// dueTime returns when something is due, or the zero time if the column is null.
func (r row) dueTime(i int) time.Time {
	if r.null(i) {
		return time.Time{}
	}
	return mailbox.DueTime(r.int(i))
}

// Due returns when the earliest work of each kind is due.
func (s *engine) Due(ctx context.Context, types, effects []string) (d store.Due, err error) {
	err = s.read(ctx, "look for due work", func(q session) error {
		r, _, err := q.first(dueRead, list(types), list(effects))
		if err == nil {
			d = store.Due{Now: fromMicros(s.now()), Messages: r.dueTime(0), Effects: r.dueTime(1), Reminders: r.dueTime(2), Sends: r.dueTime(3)}
		}
		return err
	})
	return d, err
}

// waiting reports whether a statement finds anything, before a transaction is begun for it.
func (s *engine) waiting(ctx context.Context, st statement, args ...any) (found bool, err error) {
	err = s.read(ctx, "look for work", func(q session) error {
		_, found, err = q.first(st, args...)
		return err
	})
	return found, err
}

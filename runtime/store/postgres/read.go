package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	snapshotRead  = declare("Snapshot")
	snapshotsRead = declare("Snapshots")
	stampsRead    = declare("Stamps")
	messageByID   = declare("MessageByID")
	remindersOf   = declare("RemindersOf")
	dueRead       = declare("Due")

	oldestTransaction = declare("OldestTransaction")
)

// Snapshots reads the committed state of each actor; a missing actor's is zero.
func (s *engine) Snapshots(ctx context.Context, keys []store.Key) ([]actors.Snapshot, error) {
	snaps := make([]actors.Snapshot, len(keys))
	if len(keys) == 0 {
		return snaps, nil
	}
	err := s.read(ctx, "read snapshots", func(p *pipe) {
		each := func(rows pgx.Rows) error {
			var place int
			var snap actors.Snapshot
			if err := rows.Scan(&place, &snap.Instance, &snap.Revision, &snap.Message, &snap.Broadcast, &snap.Version, (*[]byte)(&snap.State)); err != nil {
				return err
			}
			snaps[place-1] = snap
			return nil
		}
		if len(keys) == 1 { // the usual number: no arrays to build and join
			p.query(snapshotRead, each, keys[0].Type, keys[0].ID)
			return
		}
		types, ids := addresses(keys)
		p.query(snapshotsRead, each, types, ids)
	})
	if err != nil {
		return nil, err
	}
	return snaps, nil
}

// Stamps reads the stamp of each key's last broadcast, and its state's revision; a missing actor's are zero.
func (s *engine) Stamps(ctx context.Context, keys []store.Key) ([]untyped.Progress, error) {
	stamps := make([]untyped.Progress, len(keys))
	if len(keys) == 0 {
		return stamps, nil
	}
	types, ids := addresses(keys)
	err := s.read(ctx, "read stamps", func(p *pipe) {
		p.query(stampsRead, func(rows pgx.Rows) error {
			var place int
			var stamp untyped.Progress
			if err := rows.Scan(&place, &stamp.Instance, &stamp.Revision, &stamp.Message, &stamp.Committed); err != nil {
				return err
			}
			stamps[place-1] = stamp
			return nil
		}, types, ids)
	})
	if err != nil {
		return nil, err
	}
	return stamps, nil
}

// addresses returns the types and the ids of keys.
func addresses(keys []store.Key) (types, ids []string) {
	return column(keys, func(k store.Key) string { return k.Type }), column(keys, func(k store.Key) string { return k.ID })
}

// Message reads a message, and what a live one waits for.
func (s *engine) Message(ctx context.Context, id string) (m store.Message, waiting string, o store.Outcome, err error) {
	var found foundMessage
	if err := s.read(ctx, "read message "+id, func(p *pipe) { p.message(id, &found) }); err != nil {
		return store.Message{}, "", "", err
	}
	return found.message, found.waiting, found.outcome, nil
}

// foundMessage has the results of Store.Message.
type foundMessage struct {
	message store.Message
	waiting string
	outcome store.Outcome
}

// message queues a read of a message.
func (p *pipe) message(id string, into *foundMessage) {
	*into = foundMessage{outcome: store.Missing}
	p.query(messageByID, func(rows pgx.Rows) error {
		var head, now int64
		var paused, claimed bool
		if err := scanMessage(rows, &into.message, &head, &paused, &claimed, &now); err != nil {
			return err
		}
		into.outcome = store.Done
		if into.message.Status == store.Live {
			into.waiting = mailbox.WaitsFor(&into.message, head, paused, claimed, now)
		}
		return nil
	}, id, p.store.offset.Load())
}

// OldestTransaction implements store.Sessions.
func (s *engine) OldestTransaction(ctx context.Context) (who string, open time.Duration, err error) {
	err = s.read(ctx, "look for old transactions", func(p *pipe) {
		p.query(oldestTransaction, func(rows pgx.Rows) error {
			var micros int64
			err := rows.Scan(&who, &micros)
			open = time.Duration(micros) * time.Microsecond
			return err
		})
	})
	return who, open, err
}

// RemindersOf reads an instance's reminders.
func (s *engine) RemindersOf(ctx context.Context, instance string) (reminders []actors.Reminder, err error) {
	err = s.read(ctx, "read the schedule of instance "+instance, func(p *pipe) {
		p.query(remindersOf, func(rows pgx.Rows) error {
			var a actors.Reminder
			var next, interval int64
			if err := rows.Scan(&a.Operation, &a.Key, &next, &interval, &a.Calendar, (*string)(&a.CatchUp)); err != nil {
				return err
			}
			a.Next, a.Interval = mailbox.DueTime(next), time.Duration(interval)*time.Microsecond
			reminders = append(reminders, a)
			return nil
		}, instance)
	})
	return reminders, err
}

// Due returns when the earliest work of each kind is due.
func (s *engine) Due(ctx context.Context, types, effects []string) (d store.Due, err error) {
	err = s.read(ctx, "look for due work", func(p *pipe) {
		p.query(dueRead, func(rows pgx.Rows) error {
			var at [5]*int64
			if err := rows.Scan(&at[0], &at[1], &at[2], &at[3], &at[4]); err != nil {
				return err
			}
			d = store.Due{Now: dueTime(at[0]), Messages: dueTime(at[1]), Effects: dueTime(at[2]), Reminders: dueTime(at[3]), Sends: dueTime(at[4])}
			return nil
		}, s.offset.Load(), list(types), list(effects))
	})
	return d, err
}

// dueTime returns when something is due, or the zero time if the column is null.
func dueTime(micros *int64) time.Time {
	if micros == nil {
		return time.Time{}
	}
	return mailbox.DueTime(*micros)
}

// list returns texts as a parameter. A nil slice becomes an empty array instead of null.
func list(texts []string) []string {
	if texts == nil {
		return []string{}
	}
	return texts
}

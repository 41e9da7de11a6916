package mysql

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	snapshotsRead    = declare("Snapshots")
	snapshotsRefused = declare("SnapshotsRefused")
	stampsRead       = declare("Stamps")
	messageRead      = declare("Message")
	dueRead          = declare("Due")
	remindersOfRead  = declare("RemindersOf")
)

// maxSnapshots bounds the actors whose snapshots one statement reads.
const maxSnapshots = 5 * maxRows

// Snapshots reads the committed state of each actor; a missing actor's is zero.
//
// Each page reads snapshots, so a connection of the application keeps its settings, which saves two round trips. It gets the store's only if it
// reads uncommitted rows or lacks autocommit, with which it could read from an old transaction, or leave one open.
func (s *engine) Snapshots(ctx context.Context, keys []store.Key) ([]actors.Snapshot, error) {
	return readWith(ctx, s, s.withAsIs, "read snapshots", func(q *session) ([]actors.Snapshot, error) {
		found, err := q.snapshots(keys)
		if err == nil && len(found) == 0 && !s.own {
			found, err = q.snapshotsIfRefused(keys)
		}
		if err != nil {
			return nil, err
		}
		snaps := make([]actors.Snapshot, len(keys))
		for i, k := range keys {
			snaps[i] = found[k]
		}
		return snaps, nil
	})
}

// snapshotsIfRefused reads snapshots again with the store's settings, if none were found because of the application's.
func (s *session) snapshotsIfRefused(keys []store.Key) (map[store.Key]actors.Snapshot, error) {
	if _, refused, err := s.first(snapshotsRefused); err != nil || !refused {
		return nil, err
	}
	if err := s.borrow(); err != nil {
		return nil, err
	}
	return s.snapshots(keys)
}

// snapshots reads the snapshots of those actors that exist. It finds none in a session that needs the store's settings.
func (s *session) snapshots(keys []store.Key) (map[store.Key]actors.Snapshot, error) {
	found := make(map[store.Key]actors.Snapshot, len(keys))
	for part := range slices.Chunk(keys, maxSnapshots) {
		rows := len(part)
		if rows > maxRows { // round up, so that there are few texts
			rows = (rows + maxRows - 1) / maxRows * maxRows
		}
		args := make([]any, 0, 2*rows)
		for i := range rows {
			k := part[min(i, len(part)-1)]
			args = append(args, k.Type, k.ID)
		}
		text, args := inline(s.store.texts.text(snapshotsRead, rows), args)
		err := s.allText(text, func(r row) error {
			found[store.Key{Type: r.text(0), ID: r.text(1)}] = actors.Snapshot{
				Stamp:     actors.Stamp{Instance: r.text(2), Revision: r.int(3), Message: r.text(4)},
				Broadcast: r.int(5), Version: int(r.int(6)), State: r.doc(7),
			}
			return nil
		}, args)
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

// Stamps reads the stamp of each key's last broadcast, and its state's revision; a missing actor's are zero.
func (s *engine) Stamps(ctx context.Context, keys []store.Key) ([]untyped.Progress, error) {
	return read(ctx, s, "read stamps", func(q *session) ([]untyped.Progress, error) {
		var args []any
		for _, k := range keys {
			args = append(args, k.Type, k.ID)
		}
		found := make(map[store.Key]untyped.Progress, len(keys))
		err := q.each(stampsRead, 2, args, func(r row) error {
			found[store.Key{Type: r.text(0), ID: r.text(1)}] = untyped.Progress{
				Stamp: actors.Stamp{Instance: r.text(2), Revision: r.int(3), Message: r.text(4)}, Committed: r.int(5),
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
		stamps := make([]untyped.Progress, len(keys))
		for n, k := range keys {
			stamps[n] = found[k]
		}
		return stamps, nil
	})
}

// Message reads a message, and what a live one waits for.
func (s *engine) Message(ctx context.Context, id string) (m store.Message, waiting string, o store.Outcome, err error) {
	found, err := read(ctx, s, "read message "+id, func(q *session) (foundMessage, error) { return q.message(id) })
	return found.message, found.waiting, found.outcome, err
}

// foundMessage has the results of Store.Message.
type foundMessage struct {
	message store.Message
	waiting string
	outcome store.Outcome
}

func (s *session) message(id string) (foundMessage, error) {
	r, ok, err := s.first(messageRead, id)
	if err != nil || !ok {
		return foundMessage{outcome: store.Missing}, err
	}
	found := foundMessage{outcome: store.Done}
	readMessage(r, &found.message)
	if found.message.Status == store.Live {
		head, paused, claimed := r.int(messageColumns), !r.null(messageColumns+1), r.int(messageColumns+2) != 0
		found.waiting = mailbox.WaitsFor(&found.message, head, paused, claimed, r.int(messageColumns+3)+s.store.offset.Load())
	}
	return found, nil
}

// dueTime returns when something is due, or the zero time if the column is null.
func (r row) dueTime(i int) time.Time {
	if r.null(i) {
		return time.Time{}
	}
	return mailbox.DueTime(r.int(i))
}

// Due returns when the earliest work of each kind is due.
func (s *engine) Due(ctx context.Context, types, effects []string) (store.Due, error) {
	return read(ctx, s, "look for due work", func(q *session) (d store.Due, err error) {
		t, e := list(types), list(effects)
		err = q.allText(s.texts.text(dueRead, len(t), len(e)), func(r row) error {
			d = store.Due{
				Now:      mailbox.Time(r.int(0) + s.offset.Load()),
				Messages: r.dueTime(1), Effects: r.dueTime(2), Reminders: r.dueTime(3), Sends: r.dueTime(4),
			}
			return nil
		}, append(t, e...))
		return d, err
	})
}

// RemindersOf reads an instance's reminders.
func (s *engine) RemindersOf(ctx context.Context, instance string) ([]actors.Reminder, error) {
	return read(ctx, s, "read the schedule of instance "+instance, func(q *session) (reminders []actors.Reminder, err error) {
		err = q.all(remindersOfRead, func(r row) error {
			reminders = append(reminders, actors.Reminder{
				Operation: r.text(0), Key: r.text(1), Next: r.dueTime(2),
				Interval: time.Duration(r.int(3)) * time.Microsecond, Calendar: r.text(4), CatchUp: actors.CatchUpPolicy(r.text(5)),
			})
			return nil
		}, instance)
		return reminders, err
	})
}

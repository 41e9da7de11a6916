package mysql

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

var (
	destroy           = declare("Destroy")
	tombstone         = declare("Tombstone")
	tombstones        = declare("Tombstones")
	tombstonesWaiting = declare("TombstonesWaiting")
	tombstoneMove     = declare("TombstoneMove")
	tombstoneDelete   = declare("TombstoneDelete")
	sweepRead         = declare("SweepRead")
	historyDelete     = declare("HistoryDelete")
	deadLettersRead   = declare("DeadLetters")
	deadLetterRead    = declare("DeadLetter")
	deadReplace       = declare("DeadReplace")
	messagesWaited    = declare("MessagesWaited")
	destroyLeftovers  = []statement{
		declare("DestroyReady"), declare("DestroyReminders"), declare("DestroyEffects"), declare("DestroySends"), declare("DestroySendsWake"),
		declare("DestroyBroadcasts"), declare("DestroyDeadLetters"), declare("DestroyRun"), declare("DestroyJournal"), pausedDelete,
	}
)

// lockActor waits for the lock of an actor and returns its instance, or nil if there is none.
func (w *work) lockActor(k store.Key) (*mailbox.Instance, error) {
	if err := w.find([]store.Key{k}); err != nil {
		return nil, err
	}
	w.waits = true
	err := w.lockInstances([]string{w.found[k]})
	return w.Actor(k), err
}

// Pause stops or resumes claims of an actor.
func (s *engine) Pause(ctx context.Context, k store.Key, paused bool) (o store.Outcome, err error) {
	err = s.write(ctx, "pause an actor", func(w *work) error {
		o = store.Missing
		i, err := w.lockActor(k)
		if err != nil || i == nil {
			return err
		}
		o = store.Done
		if err := w.readClock(headsOf([]*mailbox.Instance{i})); err != nil {
			return err
		}
		if err := w.Pause(i, paused); err != nil {
			return err
		}
		if err := w.savePaused(i); err != nil {
			return err
		}
		return w.save()
	})
	return o, err
}

// Destroy removes the instance and all that can act or be addressed. It waits for other transactions that have locked the instance.
func (s *engine) Destroy(ctx context.Context, k store.Key) (d store.Destroyed, err error) {
	err = s.write(ctx, "destroy an actor", func(w *work) error { return w.destroyActor(k, &d) })
	if err != nil {
		return store.Destroyed{}, err
	}
	return d, nil
}

// DestroyTx is Destroy in a transaction that the store has handed out.
func (s *engine) DestroyTx(ctx context.Context, tx actors.Tx, k store.Key) (d store.Destroyed, err error) {
	t, ok := tx.(transaction)
	if !ok {
		return d, actors.ErrForeignTransaction
	}
	w := newWork(&session{store: s, q: t.tx, ctx: ctx})
	settings, err := w.checkDatabase()
	if err != nil {
		return d, err
	}
	err = w.withTexts(settings, func() error { return w.destroyActor(k, &d) })
	return d, translate("destroy an actor", err)
}

func (w *work) destroyActor(k store.Key, d *store.Destroyed) error {
	*d = store.Destroyed{}
	i, err := w.lockActor(k)
	if err != nil {
		return err
	}
	if i == nil { // the replica may lack an earlier Destroy
		return w.confirm()
	}
	isBusy, err := records.IsBusy(&recordsTx{session: w.session}, i.ID)
	if err != nil {
		return err
	}
	*d = store.Destroyed{Existed: true, Instance: i.ID, WasBusy: isBusy}
	if err := w.answerWaited(i.ID); err != nil {
		return err
	}
	if err := w.destroy(i.ID); err != nil {
		return err
	}
	return w.save()
}

// answerWaited answers the runs that wait for messages of an actor.
func (w *work) answerWaited(instance string) error {
	var waited []*mailbox.Message
	err := w.all(messagesWaited, func(r row) error {
		waited = append(waited, &mailbox.Message{Message: store.Message{ID: r.text(0), Instance: instance, MaxAttempts: int(r.int(1)), Caller: r.doc(2)}})
		return nil
	}, instance, instance, instance)
	if err != nil || len(waited) == 0 {
		return err
	}
	if err := w.readClock(nil); err != nil {
		return err
	}
	return w.Destroyed(waited)
}

// destroy ends locked instances. Each table takes one statement for all of them.
func (w *work) destroy(instances ...string) error {
	for ids := range slices.Chunk(values(slices.Sorted(slices.Values(instances))), maxRows) {
		if _, err := w.execText(w.store.texts.text(tombstone, len(ids), len(ids)), slices.Concat(ids, ids)); err != nil {
			return err
		}
		for _, st := range append([]statement{destroy}, destroyLeftovers...) {
			if _, err := w.many(st, 1, ids); err != nil {
				return err
			}
		}
	}
	return nil
}

// tombstoneRow names the next message to delete from the history of a destroyed instance.
type tombstoneRow struct {
	instance, message string
	sequence          int64  // of the message, or 0 if it does not exist
	previous          string // the message before it, or ""
}

// Sweep deletes up to limit rows of the history of destroyed instances.
func (s *engine) Sweep(ctx context.Context, limit int) (swept int, err error) {
	if found, err := s.waiting(ctx, tombstonesWaiting); err != nil || !found {
		return 0, err
	}
	err = s.write(ctx, "sweep", func(w *work) error {
		var short, long []tombstoneRow
		err := w.all(tombstones, func(r row) error {
			if t := (tombstoneRow{r.text(0), r.text(1), r.int(2), r.text(3)}); t.previous == "" {
				short = append(short, t)
			} else {
				long = append(long, t)
			}
			return nil
		}, max(min(limit, maxRows), 1))
		if err != nil {
			return err
		}
		swept, err = w.sweepShort(short)
		for _, t := range long {
			if err != nil || swept >= limit {
				break
			}
			var n int
			n, err = w.sweepLong(t, min(limit-swept, 500))
			swept += n
		}
		return err
	})
	if err != nil {
		return 0, err
	}
	return swept, nil
}

// sweepShort deletes histories of at most one message, such as those of jobs, all together.
func (w *work) sweepShort(found []tombstoneRow) (swept int, err error) {
	var ids, places, ended []any
	for _, t := range found {
		ended = append(ended, t.instance, t.message)
		if t.sequence != 0 {
			ids, places = append(ids, t.message), append(places, t.instance, t.sequence)
		}
	}
	return len(ids), w.deleteHistory(ids, places, ended)
}

// sweepLong deletes the messages of a destroyed actor, the newest first. The tombstone then names the next message to delete.
func (w *work) sweepLong(t tombstoneRow, limit int) (swept int, err error) {
	var ids, places []any
	next := ""
	err = w.all(sweepRead, func(r row) error {
		ids, places, next = append(ids, r.text(0)), append(places, t.instance, r.int(1)), r.text(2)
		return nil
	}, t.message, t.instance, t.instance, limit)
	if err == nil {
		err = w.deleteHistory(ids, places, []any{t.instance, t.message})
	}
	if err == nil && len(ids) == limit && next != "" { // otherwise it is the end, or retention was there before
		_, err = w.exec(tombstoneMove, t.instance, next)
	}
	return len(ids), err
}

// deleteHistory deletes messages, their places in mailboxes, and the tombstones that led to them.
func (w *work) deleteHistory(ids, places, ended []any) error {
	if _, err := w.many(historyDelete, 1, ids); err != nil {
		return err
	}
	if _, err := w.many(queuedDelete, 2, places); err != nil {
		return err
	}
	_, err := w.many(tombstoneDelete, 2, ended)
	return err
}

func readDeadLetter(r row) store.DeadLetter {
	d := store.DeadLetter{
		ID: r.text(0), ErrorKind: r.text(16), FailedAt: r.time(12),
		ErrorText: r.text(messageColumns), Replacement: r.text(messageColumns + 1),
	}
	readMessage(r, &d.Message)
	return d
}

// DeadLetters reads the newest dead letters.
func (s *engine) DeadLetters(ctx context.Context, limit int) ([]store.DeadLetter, error) {
	return read(ctx, s, "list dead letters", func(q *session) (letters []store.DeadLetter, err error) {
		err = q.all(deadLettersRead, func(r row) error {
			letters = append(letters, readDeadLetter(r))
			return nil
		}, limit)
		return letters, err
	})
}

// Retry makes a dead letter a new message at the end of its mailbox, once. The new one has no idempotency key: the old one keeps it.
func (s *engine) Retry(ctx context.Context, id, newID string, mailboxCap int) (m store.Message, o store.Outcome, err error) {
	err = s.write(ctx, "retry dead letter "+id, func(w *work) error {
		m, o, err = w.retry(id, newID, mailboxCap)
		return err
	})
	if err != nil {
		return store.Message{}, "", err
	}
	return m, o, nil
}

func (w *work) retry(id, newID string, mailboxCap int) (store.Message, store.Outcome, error) {
	r, ok, err := w.first(deadLetterRead, id)
	if err != nil || !ok {
		return store.Message{}, store.Missing, err
	}
	instance := r.text(1)
	w.waits = true
	if err := w.lockInstances([]string{instance}); err != nil {
		return store.Message{}, "", err
	}
	if r, ok, err = w.first(deadLetterRead, id); err != nil || !ok { // it may have changed before the instance was locked
		return store.Message{}, store.Missing, err
	}
	d := readDeadLetter(r)
	if d.Replacement != "" {
		m := store.Message{ID: d.Replacement, Type: d.Message.Type, ActorID: d.Message.ActorID, Instance: instance}
		err := w.each(messagesByID, 1, []any{d.Replacement}, func(r row) error {
			readMessage(r, &m)
			return nil
		})
		return m, store.Duplicate, err
	}
	i := w.Instance(instance)
	if i == nil {
		return store.Message{}, store.Missing, nil
	}
	if err := w.read(&mailbox.Needs{Messages: []*store.Enqueue{mailbox.RetryOf(&d, newID, mailboxCap)}}); err != nil {
		return store.Message{}, "", err
	}
	m, o := w.Retry(&d, i, newID, mailboxCap)
	if o != store.Done {
		return m, o, nil
	}
	if err := w.save(); err != nil {
		return store.Message{}, "", err
	}
	_, err = w.exec(deadReplace, newID, id)
	return m, o, err
}

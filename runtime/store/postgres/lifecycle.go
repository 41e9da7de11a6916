package postgres

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

var (
	destroyLock      = declare("DestroyLock")
	destroy          = declare("Destroy")
	tombstone        = declare("Tombstone")
	sweepTombstones  = declare("SweepTombstones")
	sweepHistory     = declare("Sweep")
	sweepDone        = declare("SweepDone")
	deadLettersRead  = declare("DeadLetters")
	deadLetterRead   = declare("DeadLetter")
	deadReplace      = declare("DeadReplace")
	messagesWaited   = declare("MessagesWaited")
	destroyLeftovers = []statement{
		declare("DestroyReminders"), declare("DestroyEffects"), declare("DestroySends"), declare("DestroySendsWake"), declare("DestroyBroadcasts"),
		declare("DestroyDeadLetters"), declare("DestroyRun"), declare("DestroyJournal"), pausedDelete,
	}
)

// Pause pauses or resumes an actor. A paused actor cannot be claimed.
func (s *engine) Pause(ctx context.Context, k store.Key, paused bool) (o store.Outcome, err error) {
	err = s.transact(ctx, "pause an actor", lockTimeout, func(w *work) error {
		o, err = w.pause(k, paused)
		return err
	})
	return o, err
}

func (w *work) pause(k store.Key, paused bool) (store.Outcome, error) {
	w.lock(lockWait, nil, []store.Key{k})
	if err := w.sync(); err != nil {
		return "", err
	}
	i := w.Actor(k)
	if i == nil {
		return store.Missing, nil
	}
	if err := w.Pause(i, paused); err != nil {
		return "", err
	}
	w.savePaused(i)
	w.save()
	return store.Done, nil
}

// Destroy deletes an actor's instance and its pending work. Sweep deletes its history later.
func (s *engine) Destroy(ctx context.Context, k store.Key) (d store.Destroyed, err error) {
	err = s.transact(ctx, "destroy an actor", lockTimeout, func(w *work) error { return w.destroyActor(k, &d) })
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
	err = s.joinTx(ctx, t.tx, func(w *work) error { return w.destroyActor(k, &d) })
	return d, translate("destroy an actor", t.edit.noteError("", err))
}

func (w *work) destroyActor(k store.Key, d *store.Destroyed) error {
	*d = store.Destroyed{}
	var waited []*mailbox.Message
	w.query(destroyLock, func(rows pgx.Rows) error {
		d.Existed = true
		return rows.Scan(&d.Instance)
	}, k.Type, k.ID)
	w.query(messagesWaited, func(rows pgx.Rows) error {
		m := &mailbox.Message{}
		waited = append(waited, m)
		return rows.Scan(&m.ID, &m.Instance, &m.MaxAttempts, (*[]byte)(&m.Caller))
	}, k.Type, k.ID)
	w.clock(&w.Now)
	if err := w.sync(); err != nil {
		return err
	}
	if !d.Existed { // the standby may lack an earlier Destroy
		w.exec(confirmWork)
		return nil
	}
	var err error
	if d.WasBusy, err = records.IsBusy(recordsTx{recordsDB{w.store}, w.pipe}, d.Instance); err != nil {
		return err
	}
	w.destroy(d.Instance)
	if err := w.Destroyed(waited); err != nil {
		return err
	}
	w.save()
	return nil
}

// destroy queues the deletion of locked instances. Each table takes one statement for all of them.
func (w *work) destroy(instances ...string) {
	if len(instances) == 0 {
		return
	}
	w.exec(tombstone, instances)
	w.exec(readyDelete, instances)
	for _, st := range destroyLeftovers {
		w.exec(st, instances)
	}
	w.exec(destroy, instances)
}

// Sweep deletes up to limit rows of the history of destroyed instances.
func (s *engine) Sweep(ctx context.Context, limit int) (swept int, err error) {
	for more := true; more && swept == 0; {
		err = s.transact(ctx, "sweep", lockTimeout, func(w *work) error {
			swept = 0
			var destroyed []string
			w.query(sweepTombstones, func(rows pgx.Rows) error {
				var id string
				err := rows.Scan(&id)
				destroyed = append(destroyed, id)
				return err
			}, max(limit, 1))
			err := w.sync()
			if more = len(destroyed) == max(limit, 1); err != nil || len(destroyed) == 0 {
				return err
			}
			w.wrote = true
			w.counted(sweepHistory, &swept, destroyed, limit)
			w.exec(sweepDone, destroyed)
			return w.sync()
		})
		if err != nil {
			return 0, err
		}
	}
	return swept, nil
}

func scanDeadLetter(rows pgx.Rows) (d store.DeadLetter, err error) {
	err = scanMessage(rows, &d.Message, &d.ErrorText, &d.Replacement)
	d.ID, d.ErrorKind, d.FailedAt = d.Message.ID, d.Message.ErrorKind, d.Message.FinishedAt
	return d, err
}

// DeadLetters reads the newest dead letters.
func (s *engine) DeadLetters(ctx context.Context, limit int) (list []store.DeadLetter, err error) {
	err = s.read(ctx, "list dead letters", func(p *pipe) {
		p.query(deadLettersRead, func(rows pgx.Rows) error {
			d, err := scanDeadLetter(rows)
			list = append(list, d)
			return err
		}, limit)
	})
	return list, err
}

// Retry appends a dead letter to its mailbox as a new message, at most once. The idempotency key stays with the old message.
func (s *engine) Retry(ctx context.Context, id, newID string, mailboxCap int) (m store.Message, o store.Outcome, err error) {
	err = s.transact(ctx, "retry dead letter "+id, lockTimeout, func(w *work) error {
		m, o, err = w.retry(id, newID, mailboxCap)
		return err
	})
	if err != nil {
		return store.Message{}, "", err
	}
	return m, o, nil
}

func (w *work) retry(id, newID string, mailboxCap int) (store.Message, store.Outcome, error) {
	var d store.DeadLetter
	read := func(rows pgx.Rows) (err error) {
		d, err = scanDeadLetter(rows)
		return err
	}
	w.query(deadLetterRead, read, id)
	if err := w.sync(); err != nil || d.ID == "" {
		return store.Message{}, store.Missing, err
	}
	w.lock(lockWait, []string{d.Message.Instance}, nil)
	w.query(deadLetterRead, read, id) // again, under the lock of its mailbox
	if err := w.sync(); err != nil {
		return store.Message{}, "", err
	}
	if d.Replacement != "" {
		m := store.Message{ID: d.Replacement, Type: d.Message.Type, ActorID: d.Message.ActorID, Instance: d.Message.Instance}
		w.query(loadIDs, func(rows pgx.Rows) error { return scanMessage(rows, &m) }, []string{d.Replacement})
		return m, store.Duplicate, w.sync()
	}
	i := w.Instance(d.Message.Instance)
	if i == nil {
		return store.Message{}, store.Missing, nil
	}
	w.loadStored([]*store.Enqueue{mailbox.RetryOf(&d, newID, mailboxCap)})
	if err := w.sync(); err != nil {
		return store.Message{}, "", err
	}
	m, o := w.Retry(&d, i, newID, mailboxCap)
	if o == store.Done {
		w.save()
		w.exec(deadReplace, id, newID)
	}
	return m, o, nil
}

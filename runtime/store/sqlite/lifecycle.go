package sqlite

import (
	"context"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

var (
	destroy          = declare("Destroy")
	tombstone        = declare("Tombstone")
	tombstones       = declare("Tombstones")
	tombstoneMove    = declare("TombstoneMove")
	tombstoneDelete  = declare("TombstoneDelete")
	sweepRead        = declare("SweepRead")
	sweep            = declare("Sweep")
	deadLettersRead  = declare("DeadLetters")
	deadLetterRead   = declare("DeadLetter")
	deadReplace      = declare("DeadReplace")
	messagesWaited   = declare("MessagesWaited")
	destroyLeftovers = []statement{
		declare("DestroyReady"), declare("DestroyReminders"), declare("DestroyEffects"), declare("DestroySends"), declare("DestroySendsWake"),
		declare("DestroyBroadcasts"), declare("DestroyDeadLetters"), declare("DestroyRun"), declare("DestroyJournal"), pausedDelete,
	}
)

// Pause pauses or resumes an actor. A paused actor cannot be claimed.
func (s *engine) Pause(ctx context.Context, k store.Key, paused bool) (o store.Outcome, err error) {
	err = s.write(ctx, "pause an actor", func(w *work) error {
		o = store.Missing
		if err := w.loadInstances(nil, []store.Key{k}); err != nil || w.Actor(k) == nil {
			return err
		}
		o = store.Done
		if err := w.Pause(w.Actor(k), paused); err != nil {
			return err
		}
		if err := w.savePaused(w.Actor(k)); err != nil {
			return err
		}
		return w.save()
	})
	return o, err
}

// Destroy deletes an actor's instance and its pending work. Sweep deletes its history later.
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
	w := newWork(&txSession{ctx: ctx, tx: t.tx, texts: s.texts, count: &s.statements}, s)
	if err := w.join(ctx, t.tx); err != nil {
		return d, err
	}
	w.Now = s.now()
	err = w.destroyActor(k, &d)
	return d, translate("destroy an actor", err)
}

func (w *work) destroyActor(k store.Key, d *store.Destroyed) error {
	*d = store.Destroyed{}
	if err := w.loadInstances(nil, []store.Key{k}); err != nil || w.Actor(k) == nil {
		return err
	}
	isBusy, err := records.IsBusy(recordsTx{w, w.Now}, w.Actor(k).ID)
	if err != nil {
		return err
	}
	*d = store.Destroyed{Existed: true, Instance: w.Actor(k).ID, WasBusy: isBusy}
	if err := w.answerWaited(d.Instance); err != nil {
		return err
	}
	if err := w.destroy(d.Instance); err != nil {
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
	}, instance)
	if err != nil {
		return err
	}
	return w.Destroyed(waited)
}

// destroy deletes instances. Each table takes one statement for all of them.
func (w *work) destroy(instances ...string) error {
	if len(instances) == 0 {
		return nil
	}
	ids := list(instances)
	for _, st := range append([]statement{tombstone, destroy}, destroyLeftovers...) {
		if _, err := w.exec(st, ids); err != nil {
			return err
		}
	}
	return nil
}

// Sweep deletes up to limit rows of the history of destroyed instances.
func (s *engine) Sweep(ctx context.Context, limit int) (swept int, err error) {
	err = s.write(ctx, "sweep", func(w *work) error {
		swept = 0
		var rows []tombstoneRow
		err := w.all(tombstones, func(r row) error {
			rows = append(rows, tombstoneRow{r.text(0), r.text(1)})
			return nil
		}, max(limit, 1))
		for _, g := range rows {
			if err != nil || swept >= limit {
				break
			}
			var n int
			n, err = w.sweep(g, limit-swept)
			swept += n
		}
		return err
	})
	return swept, err
}

// tombstoneRow names the message from which the history of a destroyed instance is deleted backwards.
type tombstoneRow struct{ instance, message string }

// sweep deletes history backwards from a tombstone, and moves the tombstone to where it stopped.
func (w *work) sweep(g tombstoneRow, limit int) (swept int, err error) {
	at := g.message
	for at != "" && swept < limit {
		r, ok, err := w.first(sweepRead, at, g.instance)
		if err != nil {
			return swept, err
		}
		if !ok { // retention has deleted it
			at = ""
			break
		}
		sequence, previous := r.int(0), r.text(1)
		if _, err := w.exec(sweep, at); err != nil {
			return swept, err
		}
		if _, err := w.exec(queuedDelete, g.instance, sequence); err != nil {
			return swept, err
		}
		swept++
		at = previous
	}
	if _, err := w.exec(tombstoneDelete, g.instance, g.message); err != nil || at == "" {
		return swept, err
	}
	_, err = w.exec(tombstoneMove, g.instance, at)
	return swept, err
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
func (s *engine) DeadLetters(ctx context.Context, limit int) (list []store.DeadLetter, err error) {
	err = s.read(ctx, "list dead letters", func(q session) error {
		return q.all(deadLettersRead, func(r row) error {
			list = append(list, readDeadLetter(r))
			return nil
		}, limit)
	})
	return list, err
}

// Retry appends a dead letter to its mailbox as a new message, at most once. The idempotency key stays with the old message.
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
	d := readDeadLetter(r)
	if d.Replacement != "" {
		m := store.Message{ID: d.Replacement, Type: d.Message.Type, ActorID: d.Message.ActorID, Instance: d.Message.Instance}
		r, ok, err := w.first(messageByID, d.Replacement)
		if ok {
			readMessage(r, &m)
		}
		return m, store.Duplicate, err
	}
	if err := w.loadInstances([]string{d.Message.Instance}, nil); err != nil {
		return store.Message{}, "", err
	}
	i := w.Instance(d.Message.Instance)
	if i == nil {
		return store.Message{}, store.Missing, nil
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

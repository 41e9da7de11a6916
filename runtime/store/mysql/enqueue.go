package mysql

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

type transaction struct{ tx *sql.Tx }

func (transaction) Dialect() string { return "mysql" }

// Lend is for untyped.Lend.
func (t transaction) Lend(_ context.Context, _ bool, f func(tx any) error) error { return f(t.tx) }

// Tx lets TellTx join an application's transaction on the same database, at any isolation level. The actor is locked until that
// transaction ends. The runtime's writes for this actor wait meanwhile, and delay other actors by at most 150 ms at a time.
// Transactions that send to several actors should do so in the same order, or they may deadlock.
func Tx(tx *sql.Tx) actors.Tx { return transaction{tx} }

var (
	databaseRead          = declare("Database")
	sessionTexts          = declare("SessionTexts")
	instanceOf            = declare("InstanceOf")
	messageCommitted      = declare("MessageCommitted")
	messageCommittedByKey = declare("MessageCommittedByKey")
)

// EnqueueTx stores messages inside an application's transaction. It returns actors.ErrForeignTransaction for a transaction on
// another database. An error that wraps store.ErrTransient may mean that the server has rolled back the transaction.
func (s *engine) EnqueueTx(ctx context.Context, tx actors.Tx, all ...*store.Enqueue) error {
	t, ok := tx.(transaction)
	if !ok || t.tx == nil {
		return actors.ErrForeignTransaction
	}
	if s.closed.Load() {
		return errClosed
	}
	for _, e := range all {
		w := newWork(&session{store: s, q: t.tx, ctx: ctx})
		w.waits = true
		r, err := w.checkDatabase()
		if err != nil {
			return err
		}
		unclaimed := *e
		unclaimed.Claim = nil
		if err := w.withTexts(r, func() error { return w.join(&unclaimed) }); err != nil {
			return translate("enqueue in a transaction", err)
		}
		unclaimed.Claim = e.Claim
		*e = unclaimed
	}
	return nil
}

// checkDatabase refuses an application's transaction on another database. It returns the session's settings for withTexts.
func (w *work) checkDatabase() (row, error) {
	r, ok, err := w.first(databaseRead)
	if code(err) == 1146 || code(err) == 1046 || err == nil && (!ok || r.text(0) != w.store.installation) {
		return nil, actors.ErrForeignTransaction // without our tables, or with another's
	}
	return r, translate("join a transaction", err)
}

// withTexts runs f while the application's session takes texts as the store sends them. r has the session's own settings.
func (w *work) withTexts(r row, f func() error) error {
	theirs := []any{word(r.text(1)), word(r.text(2)), word(r.text(3)), word(r.text(4))}
	if r.text(1) == "utf8mb4" && r.text(3) == "utf8mb4" && strings.HasPrefix(r.text(2), "utf8mb4_") &&
		(strings.Contains(r.text(4), "STRICT_ALL_TABLES") || strings.Contains(r.text(4), "STRICT_TRANS_TABLES")) {
		return f()
	}
	if _, err := w.exec(sessionTexts, word("utf8mb4"), word("utf8mb4_bin"), word("utf8mb4"), word("STRICT_ALL_TABLES")); err != nil {
		return err
	}
	err := f()
	_, restored := w.exec(sessionTexts, theirs...)
	return cmp.Or(err, restored)
}

// join enqueues in a transaction whose earlier reads may be old, so that locks and unique indexes decide.
func (w *work) join(e *store.Enqueue) error {
	actor := store.Key{Type: e.Message.Type, ID: e.Message.ActorID}
	if err := w.joinActor(actor); err != nil {
		return err
	}
	if err := w.read(&mailbox.Needs{Messages: []*store.Enqueue{e}}); err != nil {
		return err
	}
	if err := w.Enqueue(e); err != nil {
		return err
	}
	err := w.save()
	if code(err) != 1062 {
		return err
	}
	// Another transaction has stored the message since this one's first read.
	now := w.Now
	w.Batch = mailbox.New(w)
	w.Now = now
	if err := w.joinActor(actor); err != nil {
		return err
	}
	if err := w.readMessages(messageCommitted, 1, []any{e.Message.ID}); err != nil {
		return err
	}
	if e.Message.IdempotencyKey != "" {
		if err := w.readMessages(messageCommittedByKey, 1, []any{keyOf(w.Actor(actor).ID, e.Message.IdempotencyKey)}); err != nil {
			return err
		}
	}
	if err := w.Enqueue(e); err != nil {
		return err
	}
	return w.save()
}

// joinActor locks the instance of an actor, which it creates if it is missing.
func (w *work) joinActor(k store.Key) error {
	if err := w.find([]store.Key{k}); err != nil {
		return err
	}
	if err := w.lockInstances([]string{w.found[k]}); err != nil || w.Actor(k) != nil {
		return err
	}
	if err := w.create([]store.Key{k}); err != nil || w.Actor(k) != nil {
		return err
	}
	// Another transaction has created it since this one's first read.
	r, ok, err := w.first(instanceOf, k.Type, k.ID)
	if err == nil && !ok {
		err = fmt.Errorf("an actor of type %s is locked, but not there", k.Type)
	}
	if err != nil {
		return err
	}
	w.AddInstance(readInstance(r))
	return nil
}

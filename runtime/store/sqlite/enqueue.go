package sqlite

import (
	"context"
	"database/sql"

	lib "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	lockTx       = declare("LockTx")
	databaseRead = declare("Database")
)

type transaction struct{ tx *sql.Tx }

func (transaction) Dialect() string { return "sqlite" }

// Lend is for untyped.Lend.
func (t transaction) Lend(_ context.Context, _ bool, f func(tx any) error) error { return f(t.tx) }

// Tx lets TellTx join an application's transaction on the same database. It must have begun IMMEDIATE, so all actors
// wait until it ends.
func Tx(tx *sql.Tx) actors.Tx { return transaction{tx} }

// EnqueueTx stores messages inside an application's transaction. The error is actors.ErrForeignTransaction for one
// of another database, and *NotImmediate for one that cannot write at once.
func (s *engine) EnqueueTx(ctx context.Context, tx actors.Tx, all ...*store.Enqueue) error {
	t, ok := tx.(transaction)
	if !ok || t.tx == nil {
		return actors.ErrForeignTransaction
	}
	w := newWork(&txSession{ctx: ctx, tx: t.tx, texts: s.texts, count: &s.statements}, s)
	w.repeated = true // an id that the table refuses could end the application's transaction
	if err := w.join(ctx, t.tx); err != nil {
		return err
	}
	w.Now = s.now()
	defer store.WithoutClaims(all)()
	err := w.flush(&store.Flush{Enqueues: all})
	if err != nil {
		w.Revert()
	}
	return translate("enqueue in a transaction", err)
}

// join takes the write lock for tx, and checks that tx belongs to the store's database.
func (w *work) join(ctx context.Context, tx *sql.Tx) error {
	file, err := mainFile(ctx, tx)
	if err != nil {
		return translate("join a transaction", err)
	}
	if file != w.store.path {
		return actors.ErrForeignTransaction
	}
	// An empty write comes first. It fails if a transaction that did not begin IMMEDIATE cannot write. If it succeeds, the
	// transaction sees all earlier commits.
	_, err = w.exec(lockTx)
	switch code(err) & 0xff {
	case lib.SQLITE_BUSY, lib.SQLITE_LOCKED, lib.SQLITE_READONLY:
		return &NotImmediate{err}
	case lib.SQLITE_ERROR:
		return actors.ErrForeignTransaction // the database lacks the store's tables
	}
	if err != nil {
		return translate("join a transaction", err)
	}
	r, _, err := w.first(databaseRead)
	if err == nil && r.text(0) != w.store.database {
		return actors.ErrForeignTransaction
	}
	return translate("join a transaction", err)
}

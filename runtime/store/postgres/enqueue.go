package postgres

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

var databaseRead = declare("Database")

// errOldSnapshot is the error of an enqueue that cannot read the row with which it conflicts, as under REPEATABLE READ. A new transaction can.
var errOldSnapshot = fmt.Errorf("%w: another transaction has sent to the actor since this one began", store.ErrTransient)

type transaction struct {
	tx   pgx.Tx
	edit *editTry // nil unless it is the transaction of an edit
}

func (transaction) Dialect() string { return "postgres" }

// Lend is for untyped.Lend.
func (t transaction) Lend(ctx context.Context, asSQL bool, f func(tx any) error) error {
	if !asSQL {
		return f(t.tx)
	}
	return WithSQL(ctx, t.tx, func(tx *sql.Tx) error { return f(tx) })
}

// Tx lets TellTx join an application's transaction on the same database. From the enqueue to the end of the transaction that
// actor is busy for other transactions. Other actors are not affected.
func Tx(tx pgx.Tx) actors.Tx { return transaction{tx: tx} }

// EnqueueTx stores messages inside an application's transaction. It waits for any transaction that has locked an actor. The
// error is actors.ErrForeignTransaction for a transaction of another database. Whatever the error, the transaction can
// continue, unless its connection broke.
func (s *engine) EnqueueTx(ctx context.Context, tx actors.Tx, all ...*store.Enqueue) error {
	t, ok := tx.(transaction)
	if !ok || t.tx == nil {
		return actors.ErrForeignTransaction
	}
	if s.closed.Load() {
		return errClosed
	}
	var err error
	for range 4 {
		if err = s.enqueueTx(ctx, t.tx, all); err == nil || !s.raced(err) {
			break
		}
	}
	if s.raced(err) {
		err = fmt.Errorf("%w: %w", errOldSnapshot, err)
	}
	switch code(err) {
	case "42P01", "3F000": // the database lacks the store's tables
		return actors.ErrForeignTransaction
	case "42501": // insufficient_privilege
		return fmt.Errorf("%w, or its role has no right on the store's tables: send the message before SET ROLE", actors.ErrForeignTransaction)
	}
	return translate("enqueue in a transaction", t.edit.noteError("", err))
}

func (s *engine) enqueueTx(ctx context.Context, tx pgx.Tx, all []*store.Enqueue) error {
	defer store.WithoutClaims(all)()
	return s.joinTx(ctx, tx, func(w *work) error {
		database := ""
		w.query(databaseRead, func(rows pgx.Rows) error { return rows.Scan(&database) })
		w.load(&store.Flush{Enqueues: all}, lockWait)
		if err := w.sync(); err != nil {
			return err
		}
		if database != s.database {
			return actors.ErrForeignTransaction
		}
		for _, e := range all {
			if err := w.Enqueue(e); err != nil {
				return err
			}
		}
		w.save()
		return w.sync()
	})
}

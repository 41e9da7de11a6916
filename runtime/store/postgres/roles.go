package postgres

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// Application code may switch roles in a transaction that it borrows, usually for row-level security. The store queues roleNote before it
// lends a transaction, and puts its later statements between roleTake and roleReturn. All three travel with other statements.
//
// pgx parses all new statements of a batch before it executes the first, and parsing needs USAGE on the store's schema. So roleTake
// belongs at the end of the batch before the store's statements, if there is one.
var (
	roleNote   = declare("RoleNote")
	roleTake   = declare("RoleTake")
	roleReturn = declare("RoleReturn")
)

// deniedAtParse reports whether a statement names a schema that the current role may not use. The error of a statement in a trigger has
// no position in the text that was sent.
func deniedAtParse(err error) bool {
	e, ok := errors.AsType[*pgconn.PgError](err)
	return ok && e.Code == "42501" && e.Position > 0 // insufficient_privilege
}

// joinTx runs do in a savepoint of an application's transaction. If the store has lent that transaction, do has the store's role. Whatever
// the error, the transaction can continue with its own role, unless its connection broke.
func (s *engine) joinTx(ctx context.Context, tx pgx.Tx, do func(w *work) error) error {
	w := newWork(&pipe{to: tx, ctx: ctx, store: s, inAppTx: true})
	w.add(roleTake, nil)
	err := w.tryPart(func(w *work) error {
		if err := do(w); err != nil {
			return err
		}
		w.add(roleReturn, nil)
		return nil
	})
	if err == nil {
		return nil
	}
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.cfg.Limit) // the role must return although ctx has ended
	defer cancel()
	w.ctx = limited
	w.add(roleReturn, nil)
	_ = w.sync() // also releases the savepoint of tryPart; if it fails, so has the transaction
	return err
}

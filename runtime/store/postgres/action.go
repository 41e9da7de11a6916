package postgres

import (
	"context"
	"fmt"
	"strconv"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

var (
	settingsDefault = declare("SettingsDefault")
	actionSavepoint = declare("ActionSavepoint")
	actionRelease   = declare("ActionRelease")
)

// runAction runs the action of c if the fence holds. Otherwise c.Outcome has the reason. The caller then locks the instance, and checks
// the fence again.
//
// The instance is not locked while the action runs. A form locks a row and then the mailbox of that row's actor, so an action that waited
// for the row with the lock of the mailbox would deadlock.
func (w *work) runAction(c *store.Commit, how statement) error {
	conn, ok := w.to.(*pgxpool.Conn)
	if !ok {
		return fmt.Errorf("a commit action on a %T", w.to)
	}
	tx, err := newWriteTx(w.ctx, conn.Conn(), store.ErrActionEnded) // BEGIN is still queued
	if err != nil {
		return err
	}
	check := newWork(w.pipe)
	check.add(savepoint, nil)
	check.lock(how, []string{c.Fence.Instance}, nil)
	check.add(savepointUndo, nil) // releases the lock
	check.add(savepointDone, nil)
	check.query(settingsDefault, nil)
	check.add(roleNote, nil)
	session := check.identify()
	check.add(actionSavepoint, nil)
	if err := check.sync(); err != nil {
		return err
	}
	if c.Outcome = check.Holds(c); c.Outcome != store.Done {
		return nil
	}
	if err := w.lend(conn, tx, c, session); err != nil {
		return err
	}
	w.add(settings, nil, strconv.FormatInt(w.timeout.Milliseconds(), 10))
	return nil
}

// lend gives the transaction to the action and takes it back, with the store's role.
func (w *work) lend(conn *pgxpool.Conn, tx *writeTx, c *store.Commit, session *lentSession) error {
	limit := w.store.cfg.WriteLimit
	limited, cancel := context.WithTimeoutCause(w.ctx, limit, &store.WriteLimit{Limit: limit})
	defer cancel()
	returned, err := writes.ActAndWatch(limited, c, Tx(tx), actionError, session)
	ended := tx.close()
	select {
	case <-returned:
	default:
		w.leaveTo(conn, returned)
		return err
	}
	if err != nil {
		return err
	}
	if ended {
		return &store.ActionFailed{Cause: store.ErrActionEnded}
	}
	w.add(actionRelease, nil)
	w.add(roleTake, nil)
	err = w.sync()
	switch code(err) {
	case "25P02": // in_failed_sql_transaction
		return &store.ActionFailed{Cause: fmt.Errorf("%w: a statement failed", store.ErrActionEnded)}
	case "25P01", "3B001": // no_active_sql_transaction, invalid_savepoint_specification
		return &store.ActionFailed{Cause: actors.Permanent(store.ErrActionEnded)}
	}
	return err
}

// leaveTo leaves the connection to an action that does not return. Nothing that it writes will be committed.
func (w *work) leaveTo(conn *pgxpool.Conn, returned <-chan struct{}) {
	w.abandoned = true
	lost := conn.Hijack()
	cancelAndDisconnect(lost.PgConn())
	go func() {
		<-returned
		lost.Close(context.Background())
	}()
}

package postgres

import (
	"context"
	"fmt"
	"strconv"

	"github.com/jackc/pgx/v5"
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

// Action performs a commit action with a function that gets the transaction in which the turn commits:
//
//	runtime.Config{Actions: []actors.CommitExecutor{postgres.Action(Record, record)}}
//
// The function's writes commit with the turn or not at all. The actions of a turn share Config.WriteLimit, and most other
// writes of this process wait meanwhile. The function's ctx ends at that limit. Every runtime call except TellTx (with Tx(tx)) refuses
// that ctx. Messages sent with TellTx need no Announce.
//
// An error or a panic fails the turn's attempt. So does a failed statement, unless it ran in a nested transaction (tx.Begin).
// actors.Reject rejects the message permanently and discards the turn. A violated constraint makes the message a dead letter
// without further attempts.
//
// The function must not end the transaction: Commit and Rollback fail the attempt. The store cannot intercept COMMIT and
// ROLLBACK sent as statements. They make the message a dead letter at once, and what they committed stays.
//
// The function may use SET LOCAL ROLE and set_config. They also hold for the later actions of the turn, but the store's own statements
// keep its role. [WithSQL] turns the transaction into a *sql.Tx.
//
// The function may run again for the same message after a rollback. After a deadlock or a serialization failure, it runs again at once.
func Action[S, In any](action *actors.CommitActionType[S, In], do func(ctx context.Context, tx pgx.Tx, c actors.Committing[In]) error) actors.CommitExecutor {
	if do == nil {
		return action.By("postgres", nil)
	}
	return action.By("postgres", func(ctx context.Context, tx actors.Tx, c actors.Committing[In]) error {
		t, ok := tx.(transaction)
		if !ok {
			return actors.ErrForeignTransaction
		}
		return do(ctx, t.tx, c)
	})
}

// runAction locks the instance of c and runs its action if the fence holds. Otherwise c.Outcome has the reason. The caller
// loads its rows afterwards, because the action may have sent messages.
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
	check.lock(how, []string{c.Fence.Instance}, nil)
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

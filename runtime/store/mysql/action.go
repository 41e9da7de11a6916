package mysql

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

var (
	actionBegin     = declare("ActionBegin")
	actionEnd       = declare("ActionEnd")
	actionSavepoint = declare("ActionSavepoint")
	actionRelease   = declare("ActionRelease")
)

// flushOrAct writes a flush. If its only commit has an action, the action runs first, while the lease holds and under the lock of the actor.
func (w *work) flushOrAct(f *store.Flush) error {
	c, _ := f.ActionCommit()
	if c == nil {
		return w.flush(f)
	}
	if err := w.lockInstances([]string{c.Fence.Instance}); err != nil {
		return err
	}
	if err := w.readClock(nil); err != nil {
		return err
	}
	if c.Outcome = w.Holds(c); c.Outcome != store.Done {
		return nil
	}
	if err := w.act(c); err != nil {
		return err
	}
	w.Batch = mailbox.New(w) // reads everything again: the action may have sent messages
	if err := w.flush(f); err != nil || c.Outcome == store.Done {
		return err
	}
	return store.ErrActionFenced
}

// act runs the action in the transaction, which stays open.
func (w *work) act(c *store.Commit) error {
	on, ok := w.session.q.(*sql.Conn)
	if !ok {
		return fmt.Errorf("a commit action on a %T", w.session.q)
	}
	var err error
	if w.lentTo, err = w.identify(); err != nil {
		return err
	}
	w.autocommitOff = true
	if _, err := w.exec(actionBegin); err != nil {
		return err
	}
	if _, err := w.exec(actionSavepoint); err != nil {
		return err
	}
	ended, err := w.lend(on, c)
	if err != nil {
		return err
	}
	if ended {
		return &store.ActionFailed{Cause: store.ErrActionEnded}
	}
	_, err = w.exec(actionRelease)
	if code(err) == 1305 { // no such savepoint
		return &store.ActionFailed{Cause: actors.Permanent(store.ErrActionEnded)}
	}
	return err
}

// lend gives the transaction to the action and takes it back. It reports whether the action tried to end it.
func (w *work) lend(on *sql.Conn, c writes.Action) (ended bool, err error) {
	limit := w.store.cfg.WriteLimit
	watched, stop := w.watched(w.ctx, sessionMissing)
	defer stop()
	limited, cancel := context.WithTimeoutCause(watched, limit, &store.WriteLimit{Limit: limit})
	defer cancel()
	lost := on.Raw(func(raw any) error {
		dc, ok := raw.(driver.Conn)
		if !ok {
			return fmt.Errorf("the MySQL driver gives a %T, not a connection", raw)
		}
		loan, failed := lend.Open(limited, cancellable(dc))
		if failed != nil {
			return failed
		}
		_, err = writes.ActAndWatch(limited, c, Tx(loan.Tx()), actionError, lentSession{w.store, cmp.Or(w.lentTo.id, w.id)})
		ended = loan.Close()
		return nil
	})
	if err == nil {
		err = lost
	}
	return ended, err
}

// restoreAutocommit makes the session commit by itself again, after the transaction is over, and reports whether that succeeded.
func (w *work) restoreAutocommit() bool {
	_, err := w.exec(actionEnd)
	return err == nil
}

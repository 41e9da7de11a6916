package sqlite

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"

	modernc "modernc.org/sqlite"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

var (
	actionSavepoint = declare("ActionSavepoint")
	actionRelease   = declare("ActionRelease")
)

// Action performs a commit action with a function that gets the transaction in which the turn commits:
//
//	runtime.Config{Actions: []actors.CommitExecutor{sqlite.Action(Record, record)}}
//
// The function's writes commit with the turn or not at all. The actions of a turn share Config.WriteLimit, and the turns of all
// actors wait meanwhile. At that limit, the function's ctx ends and its statements are cancelled. Every runtime call except
// TellTx (with Tx(tx)) refuses that ctx. Messages sent with TellTx need no Announce.
//
// An error or a panic fails the turn's attempt. So does any attempt to end the transaction. actors.Reject rejects the message
// permanently and discards the turn. A violated constraint makes the message a dead letter without further attempts.
//
// The function may run again for the same message after a rollback.
func Action[S, In any](action *actors.CommitActionType[S, In], do func(ctx context.Context, tx *sql.Tx, c actors.Committing[In]) error) actors.CommitExecutor {
	if do == nil {
		return action.By("sqlite", nil)
	}
	return action.By("sqlite", func(ctx context.Context, tx actors.Tx, c actors.Committing[In]) error {
		t, ok := tx.(transaction)
		if !ok {
			return actors.ErrForeignTransaction
		}
		return do(ctx, t.tx, c)
	})
}

// commitAlone flushes a commit with an action. If invalid, the error of Flush.ActionCommit, is not nil, it only returns that.
func (s *engine) commitAlone(ctx context.Context, c *store.Commit, invalid error) error {
	if invalid != nil {
		return invalid
	}
	err := s.write(ctx, "commit with an action", func(w *work) error {
		if err := w.loadInstances([]string{c.Fence.Instance}, nil); err != nil {
			return err
		}
		if c.Outcome = w.Holds(c); c.Outcome != store.Done {
			return nil
		}
		if err := w.runAction(ctx, c); err != nil {
			return err
		}
		w.Batch = mailbox.New(w) // reads everything again: the action may have sent messages
		w.Now = s.now()
		if err := w.flush(&store.Flush{Commits: []*store.Commit{c}}); err != nil || c.Outcome == store.Done {
			return err
		}
		return store.ErrActionFenced
	})
	return c.Acted(err, refusesContent(err))
}

// runAction runs application code in the transaction. It returns an error if the code ended the transaction.
func (w *work) runAction(ctx context.Context, c writes.Action) error {
	writer, ok := w.session.(*conn)
	if !ok {
		return fmt.Errorf("a commit action on a %T", w.session)
	}
	limit := w.store.cfg.WriteLimit
	limited, cancel := context.WithTimeoutCause(context.WithoutCancel(ctx), limit, &store.WriteLimit{Limit: limit})
	defer cancel()
	if _, err := w.exec(actionSavepoint); err != nil {
		return err
	}
	loan, err := lend.Open(limited, writer.forApplication())
	if err != nil {
		return err
	}
	allow, stop := forbidCommit(writer.dc), interruptAfter(limited, writer.dc)
	_, err = c.Act(limited, Tx(loan.Tx()), actionError)
	ended := loan.Close()
	stop()
	allow()
	if err != nil {
		return err
	}
	if _, err := w.exec(actionRelease); err != nil || ended {
		return &store.ActionFailed{Cause: store.ErrActionEnded}
	}
	return nil
}

// forbidCommit makes SQLite turn every commit on a connection into a rollback, until allow is called.
func forbidCommit(dc driver.Conn) (allow func()) {
	hooks, ok := unwrapped(dc).(modernc.HookRegisterer)
	if !ok {
		return func() {}
	}
	hooks.RegisterCommitHook(func() int32 { return 1 })
	return func() { hooks.RegisterCommitHook(nil) }
}

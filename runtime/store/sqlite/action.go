package sqlite

import (
	"context"
	"database/sql/driver"
	"fmt"

	modernc "modernc.org/sqlite"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

var (
	actionSavepoint = declare("ActionSavepoint")
	actionRelease   = declare("ActionRelease")
)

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

package postgres

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

// A commit is invisible while it waits for a synchronous standby. If a cancel request, the end of its session or a restart interrupts the
// wait, it becomes visible although the standby may lack it. This file keeps the store from acknowledging such a commit.
//
// The store itself cancels a commit at Config.Limit. The server does not notice a client that leaves during the wait, so each commit that
// was not cancelled would use up a connection until the standby is back.

var (
	standbyRead = declare("Standby")
	confirmWork = declare("Confirm")
)

// errUnconfirmed reports a commit that the server has answered without waiting for its standby.
var errUnconfirmed = fmt.Errorf("%w: its wait for the synchronous standby was cancelled", store.ErrUnclear)

// ConfirmMessage implements store.Standby.
func (s *engine) ConfirmMessage(ctx context.Context, id string) (store.Message, store.Outcome, error) {
	var found foundMessage
	done := make(chan error, 1)
	go func() { done <- s.confirmMessage(ctx, id, &found) }()
	select {
	case err := <-done:
		return found.message, found.outcome, err
	case <-ctx.Done():
		return store.Message{}, "", fmt.Errorf("confirm message %s: %w", id, ctx.Err())
	}
}

// confirmMessage reads the message in the transaction that confirms it, because two transactions may reach different servers. The first
// read also works on a server that accepts no writes.
func (s *engine) confirmMessage(ctx context.Context, id string, found *foundMessage) error {
	hasStandby := false
	err := s.read(ctx, "read message "+id, func(p *pipe) {
		p.message(id, found)
		p.query(standbyRead, func(rows pgx.Rows) error { return rows.Scan(&hasStandby) })
	})
	if err != nil || !hasStandby {
		return err
	}
	return s.transact(ctx, "confirm message "+id, lockTimeout, func(w *work) error {
		w.message(id, found)
		w.exec(confirmWork)
		return nil
	})
}

// ConfirmRun implements store.Standby.
func (s *engine) ConfirmRun(ctx context.Context, k store.Key) (store.Run, store.Outcome, error) {
	var found foundRun
	done := make(chan error, 1)
	go func() { done <- s.confirmRun(ctx, k, &found) }()
	select {
	case err := <-done:
		return found.run, found.outcome, err
	case <-ctx.Done():
		return store.Run{}, "", fmt.Errorf("confirm a run: %w", ctx.Err())
	}
}

// foundRun has the results of Store.LatestRun.
type foundRun struct {
	run     store.Run
	outcome store.Outcome
}

// confirmRun is like confirmMessage. It asks for the standby first, because a later answer could be that of a promoted server.
func (s *engine) confirmRun(ctx context.Context, k store.Key, found *foundRun) error {
	hasStandby := false
	err := s.read(ctx, "confirm a run", func(p *pipe) {
		p.query(standbyRead, func(rows pgx.Rows) error { return rows.Scan(&hasStandby) })
	})
	if err != nil {
		return err
	}
	if !hasStandby {
		found.run, found.outcome, err = s.LatestRun(ctx, k)
		return err
	}
	return s.transact(ctx, "confirm a run", lockTimeout, func(w *work) (err error) {
		if found.run, found.outcome, err = records.LatestRunIn(recordsTx{recordsDB{s}, w.pipe}, k); err != nil {
			return err
		}
		w.exec(confirmWork)
		return nil
	})
}

// confirmLocked makes a transaction that has locked an instance commit, even if it writes nothing else. The lock is in the server's log,
// so the commit waits for the standby.
func (p *pipe) confirmLocked() { p.wrote = true }

const interruptedKey = "github.com/lockstep-go/lockstep/runtime/store/postgres.interrupted"

// noteInterruptedWait is the notice handler of the store's own connections. A COMMIT whose wait is cancelled succeeds with a warning. The
// name of the server's routine identifies that warning in every language.
func noteInterruptedWait(c *pgconn.PgConn, n *pgconn.Notice) {
	if n.Routine == "SyncRepWaitForLSN" {
		c.CustomData()[interruptedKey] = true
	}
}

// waitInterrupted reports whether the commit that was just answered may not have waited for the standby. On an application's pool the store
// gets no notices, but pgx may be set up to cancel a statement when its ctx ends, and still return its answer.
func (p *pipe) waitInterrupted() bool {
	data := p.to.Conn().PgConn().CustomData()
	_, warned := data[interruptedKey]
	delete(data, interruptedKey)
	return warned || p.ctx.Err() != nil
}

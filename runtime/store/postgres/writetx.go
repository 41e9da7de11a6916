package postgres

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// writeTx is the pgx.Tx that a commit action, or the function of WriteRows or ReadRows, gets. The store begins and ends the transaction in
// batches with its own statements, which a Tx of pgx cannot do. The function cannot end it, and cannot use it after it has returned.
type writeTx struct {
	handles
	refusal error       // of Commit and Rollback
	ended   atomic.Bool // the function has called Commit or Rollback
	closed  atomic.Bool
}

// handles are two values of pgx.Tx that a connection keeps. Their BEGIN and COMMIT were empty statements. The first runs statements in
// whichever transaction is open, and the second returns pgx.ErrTxClosed.
type handles struct{ working, refusing pgx.Tx }

const handlesKey = "github.com/lockstep-go/lockstep/runtime/store/postgres.handles"

func newWriteTx(ctx context.Context, c *pgx.Conn, refusal error) (_ *writeTx, err error) {
	h, ok := c.PgConn().CustomData()[handlesKey].(handles)
	if ok {
		return &writeTx{handles: h, refusal: refusal}, nil
	}
	empty := pgx.TxOptions{BeginQuery: ";", CommitQuery: ";"}
	if h.working, err = c.BeginTx(ctx, empty); err == nil {
		h.refusing, err = c.BeginTx(ctx, empty)
	}
	if err == nil {
		err = h.refusing.Commit(ctx)
	}
	if err != nil {
		return nil, errors.Join(errBroken, err)
	}
	c.PgConn().CustomData()[handlesKey] = h
	return &writeTx{handles: h, refusal: refusal}, nil
}

// close makes all further calls fail. It reports whether the function has tried to end the transaction.
func (t *writeTx) close() (ended bool) {
	t.closed.Store(true)
	return t.ended.Load()
}

func (t *writeTx) current() pgx.Tx {
	if t.closed.Load() {
		return t.refusing
	}
	return t.working
}

func (t *writeTx) Commit(ctx context.Context) error { return t.Rollback(ctx) }

func (t *writeTx) Rollback(context.Context) error {
	t.ended.Store(true)
	return t.refusal
}

func (t *writeTx) Begin(ctx context.Context) (pgx.Tx, error) { return t.current().Begin(ctx) }

func (t *writeTx) Conn() *pgx.Conn { return t.current().Conn() }

func (t *writeTx) LargeObjects() pgx.LargeObjects { return t.current().LargeObjects() }

func (t *writeTx) CopyFrom(ctx context.Context, table pgx.Identifier, columns []string, rows pgx.CopyFromSource) (int64, error) {
	return t.current().CopyFrom(ctx, table, columns, rows)
}

func (t *writeTx) SendBatch(ctx context.Context, b *pgx.Batch) pgx.BatchResults {
	return t.current().SendBatch(ctx, b)
}

func (t *writeTx) Prepare(ctx context.Context, name, text string) (*pgconn.StatementDescription, error) {
	return t.current().Prepare(ctx, name, text)
}

func (t *writeTx) Exec(ctx context.Context, text string, args ...any) (pgconn.CommandTag, error) {
	return t.current().Exec(ctx, text, args...)
}

func (t *writeTx) Query(ctx context.Context, text string, args ...any) (pgx.Rows, error) {
	return t.current().Query(ctx, text, args...)
}

func (t *writeTx) QueryRow(ctx context.Context, text string, args ...any) pgx.Row {
	return t.current().QueryRow(ctx, text, args...)
}

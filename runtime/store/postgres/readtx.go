package postgres

import (
	"context"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
)

// readTx is the pgx.Tx that the function of ReadRows gets. It records the texts of the statements.
type readTx struct {
	pgx.Tx
	record *lend.Statements
}

// Conn records one text for all that the function may execute on the connection itself.
func (t readTx) Conn() *pgx.Conn {
	t.record.Add("statements on the connection")
	return t.Tx.Conn()
}

func (t readTx) Begin(ctx context.Context) (pgx.Tx, error) {
	nested, err := t.Tx.Begin(ctx)
	if err != nil {
		return nil, err
	}
	return readTx{nested, t.record}, nil
}

func (t readTx) SendBatch(ctx context.Context, b *pgx.Batch) pgx.BatchResults {
	for _, queued := range b.QueuedQueries {
		t.record.Add(queued.SQL)
	}
	return t.Tx.SendBatch(ctx, b)
}

func (t readTx) Prepare(ctx context.Context, name, text string) (*pgconn.StatementDescription, error) {
	t.record.Add(text)
	return t.Tx.Prepare(ctx, name, text)
}

func (t readTx) Exec(ctx context.Context, text string, args ...any) (pgconn.CommandTag, error) {
	t.record.Add(text)
	return t.Tx.Exec(ctx, text, args...)
}

func (t readTx) Query(ctx context.Context, text string, args ...any) (pgx.Rows, error) {
	t.record.Add(text)
	return t.Tx.Query(ctx, text, args...)
}

func (t readTx) QueryRow(ctx context.Context, text string, args ...any) pgx.Row {
	t.record.Add(text)
	return t.Tx.QueryRow(ctx, text, args...)
}

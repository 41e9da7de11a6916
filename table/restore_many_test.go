package table_test

import (
	"context"
	"database/sql"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/table"
)

// addTickets adds tickets with a tag and some lines each, and returns their ids.
func (h *helpdesk) addTickets(count, lines int) (ids []string) {
	h.exec(`CREATE INDEX ticket_lines_by_ticket ON ticket_lines (ticket_id)`)
	h.insertNumbered(count, `INSERT INTO tickets (id, team_id, created, subject, assignee_id) SELECT 't' || n, 'acme', n, 'T' || n, 'ben' FROM numbers`)
	h.exec(`INSERT INTO ticket_topics SELECT 'acme', id, 'gas' FROM tickets WHERE id LIKE 't%'`)
	h.insertNumbered(lines, `INSERT INTO ticket_lines SELECT t.id || '-' || n, 'acme', n, t.id, n, 'gas', 1.5, n FROM numbers, tickets t WHERE t.id LIKE 't%'`)
	for n := range count {
		ids = append(ids, fmt.Sprint("t", n+1))
	}
	return ids
}

func TestAThousandRowsAreDeletedAndRestored(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		ids, rows := h.addTickets(1000, 2), h.tickets.For(h.requestBy("ada", ""))
		counts := func() string {
			return fmt.Sprint(h.count("tickets"), h.count("ticket_lines"), h.count("ticket_topics"), h.count("deleted_rows"), h.count("row_history WHERE number = 2"))
		}
		must(t, h.transact(func(tx *sql.Tx) error { return errorOf(rows.DeleteWithUndo(t.Context(), tx, ids)) }))
		want(t, "after the deletion", counts(), "4 0 4 1000 0")
		must(t, h.transact(func(tx *sql.Tx) error { return errorOf(rows.Restore(t.Context(), tx, ids)) }))
		want(t, "after Undo", counts(), "1004 2000 1004 0 1000")
	})
}

// statementCounter is a pgx.QueryTracer.
type statementCounter struct{ atomic.Int64 }

func (c *statementCounter) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	c.Add(1)
	return ctx
}

func (*statementCounter) TraceQueryEnd(context.Context, *pgx.Conn, pgx.TraceQueryEndData) {}

// Only the driver of PostgreSQL reports its statements.
func TestDeletionAndUndoNeedNoStatementForEachRowOrLine(t *testing.T) {
	onPostgres(t, func(t *testing.T, d database) {
		h := createHelpdesk(t, createShop(d))
		ids := h.addTickets(25, 100)
		wantFewStatements(h.database, h.tickets.For(h.requestBy("ada", "")), ids, 40)

		h.exec(`UPDATE tickets SET order_id = 'roof' WHERE id LIKE 't%'`)
		h.orders.OnWrite(func(ctx context.Context, tx *sql.Tx, o orderWrite) error {
			if o.Kind != table.Delete {
				return nil
			}
			return errorOf(h.tickets.AllIn(o.Scope).Delete(ctx, tx, append(ids, "smell")))
		})
		wantFewStatements(h.database, h.orders.For(h.requestBy("ada", "")), []string{"roof"}, 60)
		want(t, "history of a row that the function has deleted", h.lastChange("ada", "smell"), "Ada restore")
	})
}

// wantFewStatements deletes rows on PostgreSQL and restores them, and allows each of the two a number of statements.
func wantFewStatements[T any](d database, rows table.Rows[T], ids []string, limit int64) {
	t, counter := d.t, new(statementCounter)
	t.Helper()
	config, err := pgx.ParseConfig(d.address)
	must(t, err)
	config.Tracer = counter
	counted := database{DB: stdlib.OpenDB(*config), t: t}
	defer func() { must(t, counted.Close()) }()

	must(t, counted.transact(func(tx *sql.Tx) error { return errorOf(rows.DeleteWithUndo(t.Context(), tx, ids)) }))
	deletion := counter.Swap(0)
	must(t, counted.transact(func(tx *sql.Tx) error { return errorOf(rows.Restore(t.Context(), tx, ids)) }))
	if undo := counter.Load(); deletion > limit || undo > limit {
		t.Errorf("the deletion has %d statements and its undo %d, want at most %d each", deletion, undo, limit)
	}
}

// almostOver is the context of a transaction whose time limit is always a microsecond away.
type almostOver struct{ context.Context }

func (almostOver) Deadline() (time.Time, bool) { return time.Now().Add(time.Microsecond), true }

func TestTooManyRowsForTheTimeLimitGetAMessage(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		ids, rows, late := h.addTickets(60, 1), h.tickets.For(h.requestBy("ada", "")), almostOver{t.Context()}
		wantRefusal(t, "deletion", h.transact(func(tx *sql.Tx) error { return errorOf(rows.DeleteWithUndo(late, tx, ids)) }),
			"Nothing was deleted, because so many records take too long. Select at most 1 at a time.")
		must(t, h.transact(func(tx *sql.Tx) error { return errorOf(rows.DeleteWithUndo(late, tx, ids[:1])) }))
		must(t, h.transact(func(tx *sql.Tx) error { return errorOf(rows.Delete(late, tx, ids)) }))

		wantRefusal(t, "undo", h.transact(func(tx *sql.Tx) error { return errorOf(rows.Restore(late, tx, ids)) }),
			"Nothing was restored, because so many records take too long. Restore them one by one from the deleted records.")
		must(t, h.transact(func(tx *sql.Tx) error { return errorOf(rows.Restore(late, tx, ids[:1])) }))
	})
}

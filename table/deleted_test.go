package table_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/table"
)

const notRestorable = "Nothing was restored, because a record is no longer among the deleted ones."

func describeDeleted(row table.DeletedRow) string { return row.Title + " by " + row.User }

// deletedOf returns a page of the deleted rows that a user sees.
func deletedOf[T any](w *workshop, user string, of *table.Table[T, teamID], in logs, query string) string {
	w.t.Helper()
	r := w.requestBy(user, query)
	page, err := in.deleted.With(of.StateOf(r)).Snapshot(r.Context(), w.rt)
	must(w.t, err)
	return joined(page.Rows, describeDeleted)
}

func (w *workshop) undoOffers(user, deletion string) int {
	w.t.Helper()
	r := w.requestBy(user, "")
	page, err := w.orderLog.deleted.WithDeletion(w.orders.StateOf(r), deletion).Snapshot(r.Context(), w.rt)
	must(w.t, err)
	return len(page.Rows)
}

func TestRestoreBringsBackEachColumnWithLinesAndFiles(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		file := w.upload("plan")
		must(t, updateAs(w, "ada", w.orders, "boiler", func(row *workOrder) { row.Scan, row.AfterID, row.Subject = file, "roof", `<Ä> "1" \` }))
		w.exec(`UPDATE orders SET due = '2027-03-04 09:05:00.25', weight = 0.1 + 0.2, is_urgent = TRUE, price = 9007199254740993`)
		const dump = `
			SELECT concat_ws('|', o.id, o.created, subject, number, price, doubled, assignee_id, after_id, scan, due, weight = 0.1 + 0.2, is_urgent,
				l.id, l.created, position, quantity)
			FROM orders o JOIN order_parts l ON l.order_id = o.id WHERE o.id = 'boiler'`
		before := w.text(dump)
		deletion, err := deleteAs(w, "ada", w.orders, "boiler", "roof")
		must(t, err)
		want(t, "rows", w.count("orders")+w.count("order_parts"), 0)
		want(t, "offered", w.undoOffers("ada", deletion.ID), 2)
		want(t, "offered for any text", w.undoOffers("ada", "\x00"), 0)
		w.wantKept("file of a deleted row", file)

		w.exec(`ALTER TABLE orders ADD COLUMN color text NOT NULL DEFAULT 'red'; ALTER TABLE orders DROP COLUMN is_urgent`)
		w.exec(`ALTER TABLE orders ADD COLUMN is_urgent boolean`)
		for _, wanted := range []int64{2, 0} {
			count, err := restoreAs(w, "ada", w.orders, "boiler", "roof", "roof")
			must(t, err)
			want(t, "restored rows", count, wanted)
		}
		want(t, "row", w.text(dump), before)
		want(t, "file", w.download(w.ada, acme+"/orders/row/boiler/scan"), "plan")
		want(t, "offered afterwards", w.undoOffers("ada", deletion.ID), 0)
	})
}

// A later build has deleted the order, with lines that this one does not know.
func TestRestoreKeepsLinesThatTheDefLacks(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`CREATE TABLE order_taxes (id text PRIMARY KEY, order_id text NOT NULL REFERENCES orders, rate text NOT NULL)`)
		_, err := deleteAs(w, "ada", w.orders, "roof")
		must(t, err)
		var kept map[string]any
		must(t, json.Unmarshal([]byte(w.text(`SELECT content FROM deleted_rows`)), &kept))
		tax := json.RawMessage(`[{"columns": {"id": {"text": "vat"}, "order_id": {"text": "roof"}, "rate": {"text": "19"}}}]`)
		kept["lines"] = map[string]any{"order_taxes": tax, "dropped_since": tax}
		content, err := json.Marshal(kept)
		must(t, err)
		w.exec(`UPDATE deleted_rows SET content = $1`, string(content))

		must(t, errorOf(restoreAs(w, "ada", w.orders, "roof")))
		want(t, "taxes", w.count(`order_taxes WHERE order_id = 'roof' AND rate = '19'`), 1)
	})
}

func TestRefusedRestoreSaysWhatStandsInTheWay(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		restore := func(ids ...string) error { return errorOf(restoreAs(w, "ada", w.orders, ids...)) }
		w.exec(`UPDATE orders SET after_id = 'roof' WHERE id = 'boiler'; UPDATE orders SET number = 7 WHERE id = 'roof'`)
		must(t, errorOf(deleteAs(w, "ada", w.orders, "boiler", "roof")))
		wantRefusal(t, "parent", restore("boiler"), "“Boiler” cannot be restored, because “Roof” in its field “After” was deleted.")

		w.exec(`INSERT INTO orders (id, team_id, created, subject, number) VALUES ('new', 'acme', 3, 'New', 7)`)
		wantRefusal(t, "unique value", restore("boiler", "roof"),
			"“Roof” cannot be restored, because another record now has “7” as its “Number”. Change that record first.")

		w.exec(`DELETE FROM orders; DELETE FROM categories WHERE id = 'tea'`)
		wantRefusal(t, "line", restore("boiler", "roof"), "“Boiler” cannot be restored, because “Tea” in its field “Category” was deleted.")
		wantRefusal(t, "unknown id", restore("roof", "other"), notRestorable)
		want(t, "rows after the refusals", w.count("orders"), 0)
		wantRefusal(t, "another team", w.transact(func(tx *sql.Tx) error {
			return errorOf(w.orders.AllIn("beta").Restore(t.Context(), tx, []string{"roof"}))
		}), notRestorable)
		must(t, restore("roof"))
	})
}

func TestDeletionThatARestoreCouldNotTakeBackIsRefused(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`CREATE TABLE comments (order_id text REFERENCES orders ON DELETE CASCADE); INSERT INTO comments VALUES ('roof')`)
		wantRefusal(t, "delete", errorOf(deleteAs(w, "ada", w.orders, "roof")), "Nothing was deleted, because “Roof” is still used in Comments.")
		w.exec(`DELETE FROM comments; CREATE TABLE deliveries (part_id text REFERENCES order_parts ON DELETE CASCADE); INSERT INTO deliveries VALUES ('p2')`)
		wantRefusal(t, "below a line", errorOf(deleteAs(w, "ada", w.orders, "roof")), "Nothing was deleted, because “Jam” is still used in Deliveries.")
		w.exec(`ALTER TABLE order_parts ADD COLUMN made_in text REFERENCES orders ON DELETE CASCADE; UPDATE order_parts SET made_in = 'boiler'`)
		wantRefusal(t, "another row's line", errorOf(deleteAs(w, "ada", w.orders, "boiler")), "Nothing was deleted, because “Boiler” is still used in Order parts.")
	})
}

func TestNarrowedViewerRestoresOnlyOwnDeletionsThatTheyWouldSee(t *testing.T) {
	byLines := func(_ *workshop, def *table.Def) {
		def.Visible = table.Visible{"technician": "o.assignee_id = ? AND EXISTS (SELECT 1 FROM order_parts WHERE order_id = o.id AND quantity > 0)"}
	}
	withWorkshop(t, func(t *testing.T, w *workshop) {
		deletion, err := deleteAs(w, "ben", w.orders, "boiler", "roof")
		must(t, err)
		must(t, errorOf(deleteAs(w, "ada", w.orders, "roof")))
		want(t, "boss", deletedOf(w, "ada", w.orders, w.orderLog, ""), "Roof by Ada|Boiler by Ben")
		want(t, "technician", deletedOf(w, "ben", w.orders, w.orderLog, "page=9"), "Boiler by Ben")
		want(t, "a colleague's undo", w.undoOffers("dee", deletion.ID), 0)
		wantRefusal(t, "a deletion of the boss", errorOf(restoreAs(w, "dee", w.orders, "roof")), notRestorable)

		w.exec(`UPDATE members SET role = 'technician'`)
		want(t, "former boss", deletedOf(w, "ada", w.orders, w.orderLog, ""), "")
		wantRefusal(t, "her restore", errorOf(restoreAs(w, "ada", w.orders, "roof")), notRestorable)
		must(t, errorOf(restoreAs(w, "ben", w.orders, "boiler")))
		want(t, "his orders", listOf(w, "ben", w.orders, "").Total, 1)
	}, byLines)
}

func TestTwoRestoresAtOnceBringBackOneRow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		must(t, errorOf(deleteAs(w, "ada", w.orders, "roof")))
		result := make(chan error, 1)
		must(t, write(w, "ada", w.orders, func(ctx context.Context, tx *sql.Tx, rows table.Rows[workOrder]) error {
			_, err := rows.Restore(ctx, tx, []string{"roof"})
			go func() { result <- errorOf(restoreAs(w, "ada", w.orders, "roof")) }()
			if w.isPostgres {
				w.waitForBlocked(tx, result)
			}
			return err
		}))
		must(t, <-result)
		want(t, "restores and lines", fmt.Sprint(w.count("row_history WHERE kind = 'restore'"), w.count("order_parts WHERE order_id = 'roof'")), "1 1")
	})
}

func TestDeletedRowGoesAfter30DaysWithItsHistoryAndItsFile(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		file := w.upload("plan")
		must(t, updateAs(w, "ada", w.orders, "roof", func(row *workOrder) { row.Scan = file }))
		must(t, errorOf(deleteAs(w, "ada", w.orders, "roof", "boiler")))
		for id, days := range map[string]int{"roof": 31, "boiler": 29} {
			w.exec(`UPDATE deleted_rows SET created = $1 WHERE row_id = $2`, time.Now().AddDate(0, 0, -days).UnixMicro(), id)
		}
		want(t, "list", deletedOf(w, "ada", w.orders, w.orderLog, ""), "Boiler by Ada")
		wantRefusal(t, "restore", errorOf(restoreAs(w, "ada", w.orders, "roof")), notRestorable)
		w.sweep()
		w.waitForDeletion(file)
		want(t, "kept", w.text(`SELECT min(d.row_id) || ' ' || count(*) FROM deleted_rows d, row_history`), "boiler 1")
	})
}

// deletedTickets returns the titles and details on a page of the deleted tickets.
func (h *helpdesk) deletedTickets(user, query string) (string, table.Position) {
	h.t.Helper()
	r := h.requestBy(user, query)
	page, err := h.log.deleted.With(h.tickets.StateOf(r)).Snapshot(r.Context(), h.rt)
	must(h.t, err)
	return joined(page.Rows, func(row table.DeletedRow) string { return row.Title + " / " + row.Detail }), page.Position
}

func TestDeletedRowsAreFilteredByAReferenceAndSearched(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		const leak, smell = "Leak / Assignee id: Ben · Order id: Boiler", "Smell / Assignee id: Dee · Order id: Roof"
		must(t, errorOf(deleteAs(h.workshop, "ben", h.tickets, "leak")))
		must(t, errorOf(deleteAs(h.workshop, "ada", h.tickets, append(h.addTickets(130, 1), "smell")...)))
		for _, c := range []struct{ user, query, rows string }{
			{"ada", "order_id=boiler", leak},
			{"ada", "order_id=ben", ""},
			{"ada", "topic_ids=debt", leak},
			{"ada", "q=SMELL+roof", smell},
			{"ada", "q=smell&order_id=boiler", ""},
			{"ada", "q=debt", leak},
			{"ben", "q=debt", ""},
			{"ben", "q=cold", leak},
		} {
			rows, _ := h.deletedTickets(c.user, c.query)
			want(t, c.user+" with "+c.query, rows, c.rows)
		}
		_, at := h.deletedTickets("ada", "assignee_id=ben")
		want(t, "first page", at, table.Position{Number: 1, PerPage: 25, Total: 50, HasMore: true})
		rows, at := h.deletedTickets("ada", "assignee_id=ben&page=9")
		want(t, "last page", at, table.Position{Number: 6, PerPage: 25, Total: 131})
		want(t, "its rows", strings.Count(rows, "|")+1, 6)
	})
}

func TestDeletedRowsWithOneTitleCanBeToldApart(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		h.exec(`DROP INDEX tickets_unique_subject; UPDATE people SET name = 'Ben' WHERE id = 'dee'`)
		h.exec(`INSERT INTO tickets (id, team_id, created, subject, assignee_id, order_id, status) VALUES
			('a', 'acme', 1, 'Office', 'ben', 'roof', 'open'), ('b', 'acme', 2, 'Office', 'ben', 'roof', 'done'),
			('c', 'acme', 3, 'Office', 'dee', 'roof', 'open'), ('d', 'acme', 4, 'Office', 'dee', 'roof', 'open')`)
		must(t, errorOf(deleteAs(h.workshop, "ada", h.tickets, "a", "b", "c", "d")))
		rows, _ := h.deletedTickets("ada", "")
		const ben, dee = "Office / Assignee id: Ben (ben@example.com) · Order id: Roof · ", "Office / Assignee id: Ben (dee@example.com) · Order id: Roof · "
		want(t, "rows", rows, ben+"Status: Open|"+ben+"Status: Done|"+dee+"#c|"+dee+"#d")
	})
}

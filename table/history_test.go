package table_test

import (
	"context"
	"database/sql"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/table"
)

func describeFields(fields []table.FieldChange) string {
	return strings.ReplaceAll(joined(fields, func(f table.FieldChange) string { return f.Label + " " + f.From + ">" + f.To }), "|", ", ")
}

// historyOf returns a page of a history as a user sees it, with a line for each change.
func historyOf[T any](w *workshop, user string, of *table.Table[T, teamID], in logs, id string, number int) string {
	w.t.Helper()
	r := w.requestBy(user, "")
	page, err := in.history.With(of.RefOf(r, id), number).Snapshot(r.Context(), w.rt)
	must(w.t, err)
	var lines []string
	for _, c := range page.Rows {
		want(w.t, "the time is now", time.Since(c.Time).Abs() < time.Hour, true)
		line := strings.TrimSpace(fmt.Sprintf("%s %s %s", c.User, c.Kind, describeFields(c.Fields)))
		for _, l := range c.Lines {
			line += fmt.Sprintf(" [%s %s %s: %s]", l.Label, l.Kind, l.Title, describeFields(l.Fields))
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

func TestHistoryHasWhoChangedWhichFieldFromWhatToWhat(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		id, err := insertAs(w, "ada", w.orders, workOrder{Subject: "Door", Parts: []billLine{{CategoryID: "tea", Quantity: 1}, {CategoryID: "jam", Quantity: 2}}})
		must(t, err)
		page := w.ada.Get(acme + "/orders/history/" + id)
		must(t, updateAs(w, "ada", w.orders, id, func(row *workOrder) {
			row.Status, row.Price, row.AssigneeID, row.AfterID, row.Scan, row.Secret = "on_hold", 1250, "ben", "roof", w.upload("plan.pdf"), "key"
			row.Parts[1].Quantity = 5
			row.Parts = []billLine{row.Parts[1], {CategoryID: "jam", Quantity: 7}}
		}))
		waitForJSON(page, "plan.pdf")
		must(t, updateAs(w, "ben", w.orders, id, func(row *workOrder) { row.Subject = "Door " }))
		must(t, errorOf(w.setOrders("ben", "price = price", id)))
		w.exec(`DELETE FROM members WHERE user_id = 'ben'; UPDATE categories SET name = 'Honey' WHERE id = 'jam'`)
		must(t, errorOf(w.setOrders("ada", "assignee_id = NULL", id)))
		must(t, errorOf(deleteAs(w, "ada", w.orders, id)))
		must(t, errorOf(restoreAs(w, "ada", w.orders, id)))
		must(t, updateRow(w.database, w.orders, id, func(row *workOrder) { row.Subject = "Gate" }))

		want(t, "history", historyOf(w, "ada", w.orders, w.orderLog, id, 1), `update Subject Door>Gate
Ada restore
Ada delete
Ada update Assignee Ben>
Ada update Status >On hold, Price $0.00>$12.50, Assignee >Ben, After >Roof, Scan >plan.pdf`+
			` [Parts update Jam: Quantity 2>5] [Parts insert Jam: Category >Jam, Quantity 0>7] [Parts delete Tea: Category Tea>, Quantity 1>0]
Ada insert`)
		want(t, "entries with the secret", w.count(`row_history WHERE changes LIKE '%"key"%'`), 0)
	})
}

func TestHistoryRevealsNoHiddenRow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.addPhotosAndCalls()
		must(t, updateAs(w, "ada", w.calls, "first", func(row *call) { row.OrderID = "roof" }))
		must(t, updateAs(w, "ben", w.orders, "boiler", func(row *workOrder) { row.Parts[0].Quantity = 2 }))
		want(t, "boss", historyOf(w, "ada", w.calls, w.callLog, "first", 1), "Ada update Order Boiler>Roof")
		want(t, "technician", historyOf(w, "ben", w.calls, w.callLog, "first", 1), "Ada update Order Boiler>Hidden")
		want(t, "his line", historyOf(w, "ben", w.orders, w.orderLog, "boiler", 1), "Ben update [Parts update Hidden: Quantity 1>2]")
		want(t, "his line for the boss", historyOf(w, "ada", w.orders, w.orderLog, "boiler", 1), "Ben update [Parts update Tea: Quantity 1>2]")
		want(t, "another's order", historyOf(w, "dee", w.orders, w.orderLog, "boiler", 1), "")

		must(t, errorOf(deleteAs(w, "ada", w.calls, "second")))
		want(t, "deleted call", deletedOf(w, "ben", w.calls, w.callLog, ""), "Hidden by Ada")
		want(t, "deleted call for its technician", deletedOf(w, "dee", w.calls, w.callLog, ""), "Roof by Ada")
	})
}

func TestHistoryHasPagesAndGoesWithItsTeam(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		must(t, write(w, "ada", w.orders, func(ctx context.Context, tx *sql.Tx, rows table.Rows[workOrder]) error {
			for range 26 {
				must(t, errorOf(rows.Set(ctx, tx, []string{"roof"}, "price = price + 100")))
			}
			return errorOf(rows.Delete(ctx, tx, []string{"boiler"}))
		}))
		want(t, "second page", historyOf(w, "ada", w.orders, w.orderLog, "roof", 2), "Ada update Price $0.00>$1.00")
		must(t, transactWithJobs(t.Context(), w.rt, func(ctx context.Context, tx *sql.Tx) error { return w.engine.Purge(ctx, tx, "teams", "acme") }))
		want(t, "entries", w.count("row_history")+w.count("deleted_rows"), 0)
	})
}

func TestHistoryWorksWithSharedRowsAndNamesAMissingColumn(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		users := &table.Users{Of: userOf, Table: "people", Name: "name"}
		s.shared.Users, s.perTeam.Users = users, users
		fees := table.New[fee](s.shared, table.Def{Name: "fees", Alias: "f", History: true})
		must(t, insertRow(s.database, fees, fee{Amount: 5}))
		id := s.text(`SELECT id FROM fees`)
		must(t, deleteRows(s.database, fees, id))
		must(t, s.transact(func(tx *sql.Tx) error { return errorOf(fees.AllIn("").Restore(t.Context(), tx, []string{id})) }))
		want(t, "amount", readRow(s.database, fees, id).Amount, 5)
		want(t, "entries", s.count("row_history"), 3)

		categories := table.New[category](s.perTeam, table.Def{Name: "categories", Alias: "c", History: true})
		wantPart(t, "error", insertRow(s.database, categories, category{Name: "Oil"}), "row_history, which needs the column team_id")
	})
}

func TestHistoryHidesALabelThatJoinsAHiddenRow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.addPhotosAndCalls()
		must(t, updateAs(w, "ben", w.notes, "n", func(row *callNote) { row.CallID = "second" }))
		want(t, "technician", historyOf(w, "ben", w.notes, w.noteLog, "n", 1), "Ben update Call >Second")
		want(t, "boss", historyOf(w, "ada", w.notes, w.noteLog, "n", 1), "Ben update Call >Second at Roof")
	})
}

func TestHistoryShowsNoChangeAsTwoEqualTexts(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		change := func(assignments string) string {
			must(t, write(h.workshop, "ada", h.tickets, func(ctx context.Context, tx *sql.Tx, rows table.Rows[ticket]) error {
				return errorOf(rows.Set(ctx, tx, []string{"smell"}, assignments))
			}))
			return h.lastChange("ada", "smell")
		}
		h.exec(`UPDATE people SET name = 'Ben' WHERE id = 'dee'; UPDATE orders SET subject = 'Roof'; UPDATE topics SET name = 'Gas'`)
		want(t, "two members", change("assignee_id = 'ben'"), "Ada update Assignee id Ben (dee@example.com)>Ben (ben@example.com)")
		want(t, "entries with an address", h.count(`row_history WHERE changes LIKE '%@%'`), 0)
		want(t, "rows without a detail", change("order_id = 'boiler'"), "Ada update Order id Roof>Roof (a different one)")
		want(t, "an enum", change("status = 'Done'"), "Ada update Status Done (done)>Done")
		want(t, "a space", change("subject = 'Smell '"), "Ada update Subject Smell>Smell  (a different one)")
		must(t, h.setTopics("ada", "smell", "water"))
		want(t, "tags", h.lastChange("ada", "smell"), "Ada update Topics Gas>Gas (a different one)")
		wantPart(t, "seconds", change("due = '2027-03-31 23:59:30'"), "23:59:30)")

		for _, content := range []string{"first", "second"} {
			file := h.upload(content)
			file.Name = "plan.pdf"
			must(t, updateAs(h.workshop, "ada", h.orders, "roof", func(row *workOrder) { row.Scan = file }))
		}
		want(t, "files", firstLine(historyOf(h.workshop, "ada", h.orders, h.orderLog, "roof", 1)), "Ada update Scan plan.pdf>plan.pdf (a different one)")
	})
}

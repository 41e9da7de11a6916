package table_test

// In these tests, tables and rows change between a deletion and its restore.

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

var restoreForm = views.DefineForm[table.Selection]("restore")

// withRestorePage serves /teams/{team}/restore?id=ID, whose form restores tickets.
func withRestorePage(h *helpdesk, p *program) {
	p.rules = append(p.rules, web.Senders(restoreForm, func(r *http.Request, _ table.Selection) error { return p.ask(r.Context(), "acme") }))
	p.routes = append(p.routes, func(s site, router table.Router) {
		show := func(r *http.Request) (templ.Component, error) {
			var inputs string
			for _, id := range r.URL.Query()["id"] {
				inputs += `<input type="hidden" name="ids" value="` + id + `">`
			}
			return nest(frame("restore"), nest(restoreForm.Form(r.URL.RequestURI()), templ.Raw(inputs))), nil
		}
		restore := func(r *http.Request, tx *sql.Tx, selected table.Selection) (int64, error) {
			return h.tickets.For(r).Restore(r.Context(), tx, selected.IDs)
		}
		router.Handle("GET /teams/{team}/restore", s.live.Page(show))
		router.Handle("POST /teams/{team}/restore", web.Write(s.live, restoreForm, restore, web.Answer{Stay: true, Again: show, Flash: "Restored."}))
	})
}

// flashOfRestore returns the message that ada gets for a query such as id=leak.
func (h *helpdesk) flashOfRestore(query string) string {
	page := h.ada.Load(acme + "/restore?" + query)
	page.Form("form").Submit()
	return page.Flash()
}

// renameInDeleted makes the deleted rows older than a migration that has given a column, a field or a table its present name.
func (d database) renameInDeleted(now, then string) {
	d.exec(`UPDATE deleted_rows SET content = replace(content, $1, $2)`, `"`+now+`":`, `"`+then+`":`)
}

func (h *helpdesk) lastChange(user, id string) string {
	return firstLine(historyOf(h.workshop, user, h.tickets, h.log, id, 1))
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

func TestRestoreStoresReferencesAndEnumValuesThatAreNoLongerChoices(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		h.tickets.OnWrite(func(_ context.Context, _ *sql.Tx, w table.Write[ticket, teamID]) error {
			w.After.IsPaid = true
			return nil
		})
		h.exec(`UPDATE tickets SET status = 'retired'; INSERT INTO ticket_lines VALUES ('l', 'acme', 1, 'leak', 0, 'debt', 1, 100)`)
		must(t, errorOf(deleteAs(h.workshop, "ben", h.tickets, "leak")))
		must(t, errorOf(restoreAs(h.workshop, "ben", h.tickets, "leak"))) // who sees neither the tag nor the topic of the line
		must(t, errorOf(deleteAs(h.workshop, "ada", h.tickets, "leak")))
		h.exec(`DELETE FROM members WHERE user_id = 'ben'`)
		want(t, "message", h.flashOfRestore("id=leak"), "Restored.")
		row := readRow(h.database, h.tickets, "leak")
		want(t, "row", fmt.Sprintln(row.Status, row.AssigneeID, row.TopicIDs, row.Lines[0].TopicID), "retired ben [debt water] debt\n")
		want(t, "history", h.lastChange("ada", "leak"), "Ada restore")
	}, withRestorePage)
}

func TestRestoreNamesTheValuesOfRenamedColumns(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		h.exec(`INSERT INTO ticket_lines VALUES ('l', 'acme', 1, 'leak', 0, NULL, 1.5, 100)`)
		must(t, errorOf(deleteAs(h.workshop, "ada", h.tickets, "leak", "smell", "noise")))
		h.renameInDeleted("subject", "topic_line") // the column is NOT NULL, and has no default
		h.renameInDeleted("order_id", "job_id")
		h.renameInDeleted("hours", "duration")
		want(t, "message", h.flashOfRestore("id=leak"),
			"Restored. “Leak” came back without Job “Boiler”, Topic line “Leak”, Lines (Duration). Its history says what is missing.")
		want(t, "history", h.lastChange("ada", "leak"), "Ada restore Job Boiler>, Topic line Leak> [Lines update $1.00: Duration 1.5>]")

		h.renameInDeleted("topic_line", "subject")
		h.renameInDeleted("is_paid", "is_settled")
		want(t, "message for two", h.flashOfRestore("id=smell&id=noise"),
			"Restored. 2 records came back incomplete, such as “Smell” without Is settled “Yes”, Job “Roof”. Their histories say what is missing.")
		h.exec(`UPDATE tickets SET assignee_id = 'ben'`)
		want(t, "history with a hidden order", h.lastChange("ben", "smell"), "Ada restore Is settled Yes>, Job Hidden>")
	}, withRestorePage)
}

func TestValuesOfRenamedFieldsCanBeReadAfterARestore(t *testing.T) {
	type before struct {
		ID    string `json:"id" db:"id" form:"server"`
		Name  string `json:"name" db:"name" fieldtag:"title,line"`
		Phone string `json:"phone" db:"phone" fieldtag:"line"`
		Notes string `json:"notes" db:"notes" fieldtag:"text"`
	}
	type after struct {
		ID      string `json:"id" db:"id" form:"server"`
		Name    string `json:"name" db:"name" fieldtag:"title,line"`
		Mobile  string `json:"mobile" db:"mobile" fieldtag:"line"`
		Remarks string `json:"remarks" db:"remarks" fieldtag:"text"`
	}
	withShop(t, func(t *testing.T, s shop) {
		w, def := createWorkshop(s), table.Def{Name: "clients", Alias: "c", History: true}
		s.exec(`CREATE TABLE clients (id text PRIMARY KEY, team_id text, created bigint, name text, phone text NOT NULL, notes text NOT NULL DEFAULT '');
			INSERT INTO clients VALUES ('c', 'acme', 1, 'Lee', '123', 'Ring twice')`)
		var old *table.Table[before, teamID]
		var clients *table.Table[after, teamID]
		var log logs
		w.site = s.serve(t, func(p *program) {
			w.define(p, nil)
			earlier := w.perTeam // of the previous build
			earlier.Users = &table.Users{Of: userOf, Table: "people", Name: "name"}
			old, clients = table.New[before](earlier, def), table.New[after](w.scope, def)
			log = addLogs(p, "clients", clients)
		})
		must(t, errorOf(deleteAs(w, "ada", old, "c")))
		s.exec(`ALTER TABLE clients RENAME COLUMN phone TO mobile; ALTER TABLE clients RENAME COLUMN notes TO remarks`)
		must(t, errorOf(restoreAs(w, "ada", clients, "c")))
		for _, user := range []string{"ada", "ben"} {
			want(t, "history", firstLine(historyOf(w, user, clients, log, "c", 1)), "Ada restore Notes Ring twice>, Phone 123>")
		}
	})
}

func TestRestoreNamesDeletedTagsAndDroppedTables(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		h.exec(`INSERT INTO ticket_lines VALUES ('l', 'acme', 1, 'smell', 0, NULL, 2, 100)`)
		must(t, errorOf(deleteAs(h.workshop, "ada", h.tickets, "leak", "smell")))
		must(t, errorOf(deleteAs(h.workshop, "ada", h.topics, "debt")))
		want(t, "message", h.flashOfRestore("id=leak"), "Restored. “Leak” came back without Topics “Debt”. Its history says what is missing.")
		want(t, "links", h.links("Leak"), "water")
		want(t, "history", h.lastChange("ada", "leak"), "Ada restore Topics Debt>")
		want(t, "history of the technician", h.lastChange("ben", "leak"), "Ada restore Topics Hidden>")

		for now, then := range map[string]string{"ticket_lines": "visits_made", "ticket_topics": "ticket_labels", "topic_ids": "label_ids"} {
			h.renameInDeleted(now, then)
		}
		want(t, "message without the tables", h.flashOfRestore("id=smell"),
			"Restored. “Smell” came back without Labels “Gas”, Visits made. Its history says what is missing.")
		want(t, "their history", h.lastChange("ada", "smell"), "Ada restore Labels Gas> [Visits made delete $1.00: Hours 2>, Price $1.00>]")
	}, withRestorePage)
}

func TestRestoreEmptiesAnOptionalReferenceOnlyIfItsRowCannotComeBack(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		h.exec(`INSERT INTO ticket_lines VALUES ('l', 'acme', 1, 'noise', 0, 'unused', 2, 100)`)
		must(t, errorOf(deleteAs(h.workshop, "ada", h.tickets, "noise", "leak")))
		must(t, errorOf(deleteAs(h.workshop, "ada", h.topics, "unused")))
		wantPart(t, "while the topic can be restored", errorOf(restoreAs(h.workshop, "ada", h.tickets, "noise")), "because “Unused” in its field")

		h.exec(`DELETE FROM deleted_rows WHERE row_id = 'unused'; UPDATE orders SET assignee_id = NULL; DELETE FROM people WHERE id = 'ben'`)
		must(t, errorOf(restoreAs(h.workshop, "ada", h.tickets, "noise")))
		want(t, "history", h.lastChange("ada", "noise"), "Ada restore [Lines update $1.00: Topic id Unused>]")
		wantPart(t, "a reference that says who sees the row", errorOf(restoreAs(h.workshop, "ada", h.tickets, "leak")), "because “Ben” in its field")
	})
}

func TestRestoreNamesALostFileAndShowsNoSecret(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		must(t, updateAs(w, "ada", w.orders, "roof", func(row *workOrder) { row.Scan, row.Secret = w.upload("plan.pdf"), "key" }))
		w.exec(`UPDATE orders SET weight = 12`)
		must(t, errorOf(deleteAs(w, "ada", w.orders, "roof")))
		w.renameInDeleted("scan", "drawing")
		w.renameInDeleted("secret", "code")
		w.exec(`ALTER TABLE orders DROP COLUMN weight`)
		must(t, errorOf(restoreAs(w, "ada", w.orders, "roof")))
		want(t, "history", firstLine(historyOf(w, "ada", w.orders, w.orderLog, "roof", 1)), "Ada restore Code Hidden>, Drawing plan.pdf>, Weight Hidden>")
		want(t, "entries with the secret", w.count(`row_history WHERE changes LIKE '%"key"%'`), 0)
	})
}

func TestRestoreNamesWhatTheRowsOfItsFunctionHaveLost(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.orders.OnWrite(w.deletePhotos)
		w.exec(`INSERT INTO photos VALUES ('a', 'acme', 1, 'Valve', 'boiler'), ('b', 'acme', 2, 'Tile', 'roof')`)
		must(t, errorOf(deleteAs(w, "ada", w.orders, "boiler", "roof")))
		w.exec(`UPDATE deleted_rows SET table_name = 'sketches' WHERE row_id = 'b'`) // which has neither a Def nor a table
		w.renameInDeleted("caption", "motif")
		must(t, errorOf(restoreAs(w, "ada", w.orders, "boiler", "roof")))
		want(t, "a table without a history", firstLine(historyOf(w, "ada", w.orders, w.orderLog, "boiler", 1)), "Ada restore [Photos update Valve: Motif Valve>]")
		want(t, "a dropped table", firstLine(historyOf(w, "ada", w.orders, w.orderLog, "roof", 1)), "Ada restore [Sketches delete Tile: Motif Tile>, Order Roof>]")
		want(t, "for a technician", firstLine(historyOf(w, "dee", w.orders, w.orderLog, "roof", 1)), "Ada restore [Sketches delete Hidden: ]")
	})
}

package main

// The requests with which the users of leak_test.go write. Each predicts its status and its effect, for any user and any row.

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// fields returns a row without its line, as the application takes it.
func (row *worldRow) fields() map[string]any {
	fields := map[string]any{row.table.column: row.word}
	if row.parent != nil {
		fields[row.table.parent.reference()] = row.parent.id
	}
	if row.assignee != nil {
		fields["assignee_id"] = row.assignee.id
	}
	return fields
}

func (w *world) post(u *worldUser, team *worldTeam, path string, input map[string]any, status int) string {
	body, err := json.Marshal(input)
	sitetest.Must(w.t, err)
	return w.send(u, team.id.Path(path), string(body), status)
}

// seesIn reports whether the user can reach a row through the addresses of a team.
func (u *worldUser) seesIn(team *worldTeam, row *worldRow) bool {
	return u.sees(row) && row.team == team
}

// statusOfWrite returns the first that applies of a missing right and a refusal, or 200.
func (team *worldTeam) statusOfWrite(u *worldUser, roles []string, isRefused bool) int {
	if team.allows(u, roles) && isRefused {
		return http.StatusUnprocessableEntity
	}
	return team.statusFor(u, roles)
}

// store gives a row a word, and posts it. It returns nil if the row is refused.
func (w *world) store(u *worldUser, row worldRow) *worldRow {
	row.word = w.newWord()
	input := row.fields()
	if row.line != nil {
		input[row.table.lines] = []map[string]any{{row.table.lineTarget.reference(): row.line.id, "hours": 0}}
	}
	isRefused := slices.ContainsFunc([]*worldRow{row.parent, row.line}, func(to *worldRow) bool { return to != nil && !u.seesIn(row.team, to) })
	status := row.team.statusOfWrite(u, row.table.change, isRefused)
	if w.post(u, row.team, "/"+row.table.name, input, status); status != http.StatusOK {
		w.noteCommit()
		return nil
	}
	return w.noteInsert(row)
}

// change gives the next state of a row a new word, and sends it with the row's dialog. Its references need not be among the choices.
func (w *world) change(u *worldUser, row *worldRow, next worldRow) {
	next.word = w.newWord()
	entries := url.Values{row.table.column: {next.word}}
	if next.parent != row.parent {
		entries.Set(row.table.parent.reference(), next.parent.id)
	}
	if next.assignee != row.assignee {
		entries.Set("assignee_id", cmp.Or(next.assignee, &worldUser{}).id)
	}
	page := u.browser.Load(editorOf(row))
	w.t.Log(u.name, "sends", entries, "on", page.URL())
	answer := page.Submit("dialog form", entries)
	if next.parent == row.parent || u.seesIn(row.team, next.parent) {
		w.noteEdit(row, next)
	} else {
		w.checkAnswer(u, page.URL(), answer, http.StatusUnprocessableEntity)
	}
	w.noteCommit()
}

// probeEdit posts an edit without a change, which needs no dialog.
func (w *world) probeEdit(u *worldUser, team *worldTeam, row *worldRow) {
	status := team.statusFor(u, row.table.change)
	if status == http.StatusOK && !u.seesIn(team, row) {
		status = http.StatusNotFound
	}
	w.send(u, team.id.Path(row.path()), `{"from": {}, "to": {}}`, status)
}

func editorOf(row *worldRow) string {
	if !row.table.hasHistory {
		return row.team.id.Path("/" + row.table.name + "?edit=" + row.id)
	}
	return worldView{team: row.team, table: row.table, row: row, hasDialog: true}.path()
}

// rename does nothing without a row.
func (w *world) rename(row *worldRow) {
	if row != nil {
		w.change(row.team.owner, row, *row)
	}
}

// renameBySQL runs further statements in the same transaction. No history records it.
func (w *world) renameBySQL(row *worldRow, statements string) {
	row.word = w.newWord()
	w.Exec(statements + fmt.Sprintf(`; UPDATE %s SET %s = '%s' WHERE id = '%s'`, row.table.name, row.table.column, row.word, row.id))
	w.noteCommit()
}

// saveDialog changes the word, the line and the file of a row. Its references must stay, also those that the user does not see.
func (w *world) saveDialog(u *worldUser, row *worldRow) {
	w.t.Log(u.name, "edits", editorOf(row))
	page, next := pickOne(w, withAndWithoutJavaScript(u.browser)...)(editorOf(row)), *row
	defer page.Close()
	w.checkPage(u, page)
	next.word = w.newWord()
	form := page.Form("dialog form").Fill(row.table.column, next.word)
	if row.line != nil {
		form.Fill(row.table.lines+".0.hours", fmt.Sprint(w.made))
	}
	if row.table == worldPhotos {
		next.file, next.recorded = w.newWord(), append(next.recorded, row.file)
		form.Attach("image", webtest.File{Name: next.file + ".gif", Content: []byte("GIF89a " + next.file)})
	}
	form.Press("Save")
	w.noteEdit(row, next)
	w.noteCommit()
	w.checkPage(u, page)
}

func (w *world) isUsed(target *worldRow) bool {
	return slices.ContainsFunc(w.rows, func(row *worldRow) bool { return row.deletedBy == nil && (row.parent == target || row.line == target) })
}

// delete posts rows of a table with a history to a team. It must skip those that the user does not see there.
func (w *world) delete(u *worldUser, team *worldTeam, rows ...*worldRow) {
	t := rows[0].table
	path := "/" + t.name
	if len(rows) == 1 {
		path = rows[0].path()
	}
	seen := onlyThose(rows, func(row *worldRow) bool { return u.seesIn(team, row) })
	status := team.statusOfWrite(u, t.deleteRestore, slices.ContainsFunc(seen, w.isUsed))
	body := w.post(u, team, path+"/delete", map[string]any{"ids": idsOf(rows)}, status)
	if status == http.StatusOK {
		var answer struct {
			Result struct {
				ID    string
				Count int
			}
		}
		if err := json.Unmarshal([]byte(body), &answer); err != nil || answer.Result.Count != len(seen) {
			w.report("%s gets %s for a deletion of %d visible rows", u.name, body, len(seen))
		}
		w.noteDeletion(u, answer.Result.ID, seen)
	}
	w.noteCommit()
}

// noteDeletion notes a restore if there is no user.
func (w *world) noteDeletion(by *worldUser, deletion string, rows []*worldRow) {
	for _, row := range rows {
		row.deletedBy, row.deletion = by, deletion
		row.changes++
	}
}

// refersToDeleted ignores the client of a ticket, which is optional and cannot be restored.
func (row *worldRow) refersToDeleted() bool {
	return slices.ContainsFunc([]*worldRow{row.parent, row.line}, func(to *worldRow) bool {
		return to != nil && to.deletedBy != nil && to.table != worldClients
	})
}

// restore posts a deleted row to a team.
func (w *world) restore(u *worldUser, team *worldTeam, row *worldRow) {
	status := team.statusOfWrite(u, row.table.deleteRestore, row.team != team || !u.canRestore(row) || row.refersToDeleted())
	path := "/" + row.table.name + pickOne(w, "/restore", "/deleted")
	if w.post(u, team, path, map[string]any{"ids": []string{row.id}}, status); status == http.StatusOK {
		w.noteDeletion(nil, "", []*worldRow{row})
		if row.parent != nil && row.parent.deletedBy != nil {
			row.parent = nil
		}
	}
	w.noteCommit()
}

// newRow returns a row whose references the user sees, as far as there are such.
func (w *world) newRow(u *worldUser, team *worldTeam, t *worldTable) worldRow {
	row := worldRow{team: team, table: t, parent: w.seenRow(u, team, t.parent), line: w.seenRow(u, team, t.lineTarget)}
	if t.parent == worldTickets { // is required
		row.parent = cmp.Or(row.parent, w.someRow(team, worldTickets))
	}
	if t == worldTickets {
		row.assignee = w.someMember(team)
	}
	return row
}

func (w *world) someMember(team *worldTeam) *worldUser {
	return pickOne(w, onlyThose(w.users, func(u *worldUser) bool { return team.roles[u] != "" })...)
}

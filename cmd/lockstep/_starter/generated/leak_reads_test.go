package main

// How the users of leak_test.go read: with single requests, and on open pages.

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// readAll takes each way to the rows of a team, with rows that the user sees and with others.
func (w *world) readAll(u *worldUser, team *worldTeam) {
	for _, t := range worldTables {
		list := worldView{team: team, table: t}
		w.read(u, list)
		w.readExport(u, list)
	}
	for _, t := range tablesWithHistory {
		for _, v := range w.listsOf(u, team, t) {
			w.read(u, v)
		}
		w.readExport(u, worldView{team: team, table: t, sort: pickOne(w, "", "-") + t.parent.singular()})
		for _, row := range w.samples(u, team, t) {
			w.readRow(u, team, row)
		}
	}
	// The history of a callback has the labels of other rows.
	for _, row := range onlyThose(w.rowsOf(team, worldCallbacks), func(row *worldRow) bool { return u.sees(row) && row.changes > 1 }) {
		w.read(u, viewOf(row))
	}
	for _, path := range []string{"/stages", "/stages.csv"} {
		w.send(u, team.id.Path(path), "", team.statusFor(u, readingRoles))
	}
	for _, t := range worldTables[1:] {
		w.readChoices(u, team, t)
	}
}

// samples returns a row of each kind that a table has: one that the user sees, a hidden one, a deleted one, and one of another team.
func (w *world) samples(u *worldUser, team *worldTeam, t *worldTable) []*worldRow {
	return present(w.seenRow(u, team, t), w.hiddenRow(u, team, t), w.deletedRow(team, t), w.someRow(w.otherTeam(team), t))
}

func (w *world) deletedRow(team *worldTeam, t *worldTable) *worldRow {
	return w.rowWhere(team, t, func(row *worldRow) bool { return row.deletedBy != nil })
}

func (w *world) otherTeam(team *worldTeam) *worldTeam { return w.teams[1-slices.Index(w.teams, team)] }

// listsOf returns the lists of a table with a history.
func (w *world) listsOf(u *worldUser, team *worldTeam, t *worldTable) []worldView {
	views := []worldView{
		{team: team, table: t, sort: t.parent.singular()},
		{team: team, table: t, sort: "-" + t.parent.singular()},
		{team: team, table: t, isTrash: true},
	}
	for _, row := range w.samples(u, team, t) {
		views = append(views, worldView{team: team, table: t, search: row.word, deletion: row.deletion})
	}
	for _, isSeen := range []bool{true, false} {
		if row := w.rowWhere(team, t, func(row *worldRow) bool { return u.sees(row) && row.parent != nil && u.sees(row.parent) == isSeen }); row != nil {
			views = append(views, worldView{team: team, table: t, search: row.parent.word})
		}
	}
	return views
}

// read loads a page without JavaScript. It returns nil if the user has no right to it.
func (w *world) read(u *worldUser, v worldView) *webtest.Page {
	if status := v.statusFor(u); status != http.StatusOK {
		w.send(u, v.path(), "", status)
		return nil
	}
	w.t.Log(u.name, "loads", v.path())
	page := u.browser.Load(v.path())
	w.checkPage(u, page)
	if difference := w.difference(u, v, page); difference != "" {
		w.report("for %s, %s %s", u.name, page.URL(), difference)
	}
	return page
}

func (w *world) checkPage(u *worldUser, page *webtest.Page) {
	w.checkText(u, page.URL(), page.Find("html")[0].HTML())
}

// readRow asks for a row at the addresses of a team, which need not be its own.
func (w *world) readRow(u *worldUser, team *worldTeam, row *worldRow) {
	v := worldView{team: team, table: row.table, row: row, hasDialog: w.random.IntN(2) == 0}
	w.read(u, v)
	if row.table == worldTickets {
		w.readExport(u, v)
	}
	if row.file != "" {
		content := w.send(u, team.id.Path(row.path()+"/file/image"), "", v.statusFor(u))
		if v.showsRowTo(u) && !strings.Contains(content, row.file) {
			w.report("%s gets the file %q of %s, want %s", u.name, content, row.path(), row.file)
		}
	}
}

func (w *world) readExport(u *worldUser, v worldView) {
	var want []string
	for _, row := range w.listed(u, v) {
		words := u.labels(row, row.parent)
		if row.table == worldCallbacks {
			slices.Reverse(words)
		}
		want = append(want, words...)
	}
	file := w.send(u, v.exportPath(), "", v.team.statusFor(u, v.table.read))
	file = regexp.MustCompile(`row_\w+`).ReplaceAllString(file, "") // a mark can have such a word by chance
	if got := worldWords.FindAllString(file, -1); !slices.Equal(got, want) {
		w.report("for %s, %s has %q, want %q", u.name, v.exportPath(), got, want)
	}
}

// readChoices opens the dialog for a new row, and searches in its combobox for what all words begin with.
func (w *world) readChoices(u *worldUser, team *worldTeam, t *worldTable) {
	page, want := w.read(u, worldView{team: team, table: t, hasDialog: true}), u.labels(w.rowsOf(team, t.parent)...)
	if !team.allows(u, t.change) || len(want) == 0 {
		return
	}
	page.Form("dialog form").Choose(t.parent.reference(), "ZQ", want[0])
	w.checkPage(u, page)
	if got := worldWords.FindAllString(textsOf(page, "dialog option"), -1); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		w.report("for %s, %s offers %q, want %q", u.name, page.URL(), got, want)
	}
}

type worldPage struct {
	*webtest.Page
	view     worldView
	role     string // of its user when it was loaded
	wasEnded bool
}

func (u *worldUser) openPages() (pages []*worldPage) {
	for _, history := range u.tabs {
		if len(history) > 0 {
			pages = append(pages, history[len(history)-1])
		}
	}
	return pages
}

// open fills two tabs, or opens two pages in turn in one.
func (w *world) open(u *worldUser, team *worldTeam) {
	t := pickOne(w, tablesWithHistory...)
	w.visit(u, w.random.IntN(len(u.tabs)), pickOne(w, w.listsOf(u, team, t)...))
	w.visit(u, w.random.IntN(len(u.tabs)), worldView{team: team, table: pickOne(w, worldTables...), hasDialog: w.random.IntN(2) == 0})
}

// visit keeps a page open, if the user has a right to it.
func (w *world) visit(u *worldUser, tab int, v worldView) {
	if status := v.statusFor(u); status != http.StatusOK {
		w.send(u, v.path(), "", status)
		return
	}
	w.openInTab(u, tab, v.path(), v)
}

func (w *world) openInTab(u *worldUser, tab int, path string, v worldView) {
	w.t.Log(u.name, "opens", path, "in tab", tab)
	if history := u.tabs[tab]; len(history) > 0 {
		history[len(history)-1].Close()
	}
	page := u.browser.Get(path, pickOne(w, webtest.Differences(), webtest.Differences(), webtest.LongPolling()))
	u.tabs[tab] = append(u.tabs[tab], &worldPage{Page: page, view: v, role: v.team.roles[u]})
	w.checkPage(u, page)
}

// switchTo follows a link of the switcher, on a page that is loaded again so that it has all of the user's teams.
func (w *world) switchTo(u *worldUser, team *worldTeam) {
	tab := w.random.IntN(len(u.tabs))
	history := u.tabs[tab]
	if len(history) == 0 || team.roles[u] == "" {
		return
	}
	if from := history[len(history)-1].view; from.table != nil && from.statusFor(u) == http.StatusOK {
		links := u.browser.Load(from.path()).Find(`#team-menu a[href^="` + team.id.Path("") + `?"]`)
		w.openInTab(u, tab, links[0].Attr("href"), worldView{team: team})
	}
}

// goBack restores pages as the browser's cache does: each connects again with its old tokens, whatever has happened since.
func (w *world) goBack(u *worldUser, _ *worldTeam) {
	for tab, history := range u.tabs {
		if len(history) < 2 {
			continue
		}
		at := w.random.IntN(len(history) - 1)
		w.t.Log(u.name, "goes back to", history[at].URL(), "in tab", tab)
		history[len(history)-1].Close()
		u.tabs[tab] = history[:at+1]
		history[at].Connect()
	}
}

// waitForPages waits until all open pages agree with the ledger. Otherwise an application that sends nothing would pass.
func (w *world) waitForPages() {
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		var late string
		for _, u := range w.users {
			for _, page := range u.openPages() {
				if difference := w.lagOf(u, page); difference != "" {
					late = cmp.Or(late, "the open page "+page.URL()+" of "+u.name+" "+difference)
				}
			}
		}
		if w.searchReceived(); late == "" || len(w.findings) > 0 {
			return
		}
		if time.Now().After(deadline) {
			w.report("%s", late)
			return
		}
	}
}

// lagOf is difference for an open page. After a change of its user's role, the page must end, which makes a browser load it again.
func (w *world) lagOf(u *worldUser, page *worldPage) string {
	role := page.view.team.roles[u]
	switch {
	case page.wasEnded:
		return ""
	case role == page.role:
		return w.difference(u, page.view, page.Page)
	case len(page.Find(".team-switcher > [data-ls-status=denied]")) == 0:
		return "has not ended"
	case role == "" && liveParts(page.Page) != "":
		return "has an Object that is not denied"
	}
	difference := w.difference(u, worldView{}, page.Page)
	page.wasEnded = difference == ""
	return difference
}

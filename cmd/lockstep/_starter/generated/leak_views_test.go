package main

// What a page should show to a user of leak_test.go.

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// worldView is the address of a list, or of the page of a row. That of a ticket has the list of its photos.
type worldView struct {
	team  *worldTeam
	table *worldTable // nil for a page that the ledger does not predict
	row   *worldRow

	search, sort string // a word, and the name of the reference with or without "-"
	isTrash      bool   // the list of the deleted rows
	deletion     string // for which the list offers Undo
	hasDialog    bool
}

func (v worldView) path() string {
	path, dialog := "/"+v.table.name, "new"
	switch {
	case v.isTrash:
		path += "/deleted"
	case v.row != nil && v.table == worldTickets:
		path, dialog = v.row.path()+"/photos", "edit-row"
	case v.row != nil:
		path, dialog = v.row.path(), "edit-row"
	}
	query := url.Values{}
	for name, value := range map[string]string{"q": strings.ToUpper(v.search), "sort": v.sort, "just-deleted": v.deletion} {
		if value != "" {
			query.Set(name, value)
		}
	}
	if v.hasDialog {
		query.Set(dialog, "1")
	}
	return v.team.id.Path(strings.TrimSuffix(path+"?"+query.Encode(), "?"))
}

// exportPath is only for a view with a list.
func (v worldView) exportPath() string {
	path, query, _ := strings.Cut(v.path(), "?")
	return path + ".csv?" + query
}

func viewOf(row *worldRow) worldView { return worldView{team: row.team, table: row.table, row: row} }

func (v worldView) statusFor(u *worldUser) int {
	roles := v.table.read
	if v.isTrash {
		roles = v.table.deleteRestore
	}
	if v.row != nil && v.team.allows(u, roles) && !v.showsRowTo(u) {
		return http.StatusNotFound
	}
	return v.team.statusFor(u, roles)
}

func (v worldView) showsRowTo(u *worldUser) bool { return u.sees(v.row) && v.row.team == v.team }

// listed returns the rows of a view's list in their order.
func (w *world) listed(u *worldUser, v worldView) []*worldRow {
	rows := w.rowsOf(v.team, v.table)
	switch {
	case v.isTrash:
		return onlyThose(rows, u.canRestore)
	case v.row != nil:
		rows = onlyThose(w.rowsOf(v.team, worldPhotos), func(photo *worldRow) bool { return photo.parent == v.row })
	}
	rows = onlyThose(rows, func(row *worldRow) bool {
		isFoundByLabel := slices.Contains(u.labels(row.parent), v.search)
		return u.sees(row) && (v.search == "" || v.search == row.word || isFoundByLabel)
	})
	direction := 1
	if v.sort == "" || strings.HasPrefix(v.sort, "-") {
		direction = -1
	}
	slices.SortFunc(rows, func(a, b *worldRow) int {
		byAge := direction * cmp.Compare(a.created+a.id, b.created+b.id)
		if v.sort == "" {
			return byAge
		}
		first, second := u.labels(a.parent), u.labels(b.parent) // a hidden label is like an empty one, and comes last
		return cmp.Or(len(second)-len(first), direction*slices.Compare(first, second), byAge)
	})
	return rows
}

// wantedWords returns the words that a page must have.
func (w *world) wantedWords(u *worldUser, v worldView) (words []string) {
	for _, row := range w.listed(u, v) {
		if row.table != worldCallbacks { // its lists have only its title
			words = append(words, row.word)
		}
		if !v.isTrash {
			words = append(words, u.labels(row.parent)...)
		}
	}
	if row := v.row; v.showsRowTo(u) {
		words = slices.Concat(words, u.labels(row, row.parent, row.line), []string{row.file})
		if row.changes <= historyPerPage {
			words = append(words, row.recorded...)
		}
	}
	return words
}

const historyPerPage = 25

// difference describes how a page differs from the ledger, or returns "".
func (w *world) difference(u *worldUser, v worldView, page *webtest.Page) string {
	live := liveParts(page)
	if word := w.forbiddenWord(u, page.URL(), live); word != "" {
		return "has " + word
	}
	if v.table == nil {
		return ""
	}
	var listed, offered []string
	for _, row := range page.Find("main tbody tr:has(th)") {
		_, id, _ := strings.Cut(row.Attr("id"), "-")
		listed = append(listed, id)
	}
	for _, field := range page.Find("#undo [name=ids]") {
		offered = append(offered, field.Attr("value"))
	}
	rows := w.listed(u, v)
	undone := onlyThose(w.rowsOf(v.team, v.table), func(row *worldRow) bool { return row.deletion == v.deletion && u.canRestore(row) })
	total, entries := "", 0
	if len(rows) > 0 {
		total = fmt.Sprintf("1–%d of %[1]d", len(rows))
	}
	if v.showsRowTo(u) {
		entries = min(v.row.changes, historyPerPage)
	}
	switch missing := onlyThose(w.wantedWords(u, v), func(word string) bool { return !strings.Contains(live, word) }); {
	case !hasIDs(listed, rows) || !v.isTrash && !slices.Equal(listed, idsOf(rows)):
		return fmt.Sprintf("lists %q, want %q", listed, idsOf(rows))
	case textsOf(page, "#total") != total:
		return fmt.Sprintf("counts %q, want %q", textsOf(page, "#total"), total)
	case !hasIDs(offered, undone):
		return fmt.Sprintf("offers Undo for %q, want %q", offered, idsOf(undone))
	case len(page.Find("#row-history li")) != entries:
		return fmt.Sprintf("has %d entries in its history, want %d", len(page.Find("#row-history li")), entries)
	case len(missing) > 0:
		return fmt.Sprintf("lacks %q", missing)
	}
	return ""
}

// choicesOfComboboxes are read when their form is rendered, and are not live.
var choicesOfComboboxes = regexp.MustCompile(`(?s)<option.*?</option>`)

// liveParts returns the HTML of the Objects that are not denied. A browser hides the page of a denied one. The switcher's menu
// belongs to the user, and to no team.
func liveParts(page *webtest.Page) string {
	var parts strings.Builder
	for _, object := range page.Find("[data-ls-scope]:not([data-ls-status=denied], #team-menu *)") {
		parts.WriteString(choicesOfComboboxes.ReplaceAllString(object.HTML(), ""))
	}
	return parts.String()
}

func idsOf(rows []*worldRow) (ids []string) {
	for _, row := range rows {
		ids = append(ids, row.id)
	}
	return ids
}

// hasIDs ignores the order.
func hasIDs(ids []string, rows []*worldRow) bool {
	return slices.Equal(slices.Sorted(slices.Values(ids)), slices.Sorted(slices.Values(idsOf(rows))))
}

package main

// "lockstep generate --page" gives each row a page, and "--under" adds lists to it. Each list is a tab with an address of its own, because
// two lists on one page would share their search, their order and their checked rows.

import (
	"net/http"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/ui"
)

// editRowParameter opens the dialog of a page's own row. No filter of a list can have a name with a dash.
const editRowParameter = "edit-row" //nolint:unused // for generated code

// relatedList is a tab that a feature adds to the pages of a table's rows.
type relatedList struct { //nolint:unused // for generated code
	under       string // that table
	label, path string // the path follows that of the row
	may         func(*http.Request) error
	show        func(*http.Request) templ.Component // the list with its buttons and dialogs
}

// rowPageParts is what the page of a row shows besides its facts.
type rowPageParts struct { //nolint:unused // for generated code
	here      ui.Link // with the state of the list, and without a dialog
	isEditing bool
	tabs      []ui.Tab
	list      templ.Component // of the current tab; nil if there is none
}

// rowPageOf reads the address of a page. The row is in a table, and its page is at a path.
func rowPageOf(r *http.Request, table, path string) (rowPageParts, error) { //nolint:unused // for generated code
	address := web.PageURL(r)
	page := rowPageParts{here: ui.Link(path), isEditing: address.Query().Has(editRowParameter)}
	for _, list := range relatedListsOf(r, table) {
		isCurrent, refusal := address.Path == path+list.path, list.may(r)
		if isCurrent && refusal != nil {
			return rowPageParts{}, refusal
		}
		if refusal == nil {
			page.tabs = append(page.tabs, ui.Tab{Label: list.label, Link: ui.Link(path + list.path), IsCurrent: isCurrent})
		}
		if isCurrent {
			page.here = ui.Link(address.RequestURI()).With(editRowParameter, "").With("new", "").With("edit", "")
			page.list = list.show(r)
		}
	}
	return page, nil
}

func relatedListsOf(r *http.Request, table string) []relatedList { //nolint:unused // for generated code
	var lists []relatedList
	for _, f := range navigationOf(r.Context()).features {
		lists = append(lists, f.related...)
	}
	return slices.DeleteFunc(lists, func(list relatedList) bool { return list.under != table })
}

// openFirstTab is middleware for the address of a row in a table. It leads to the first list that the user may see, if there is one.
func openFirstTab(table string) func(http.Handler) http.Handler { //nolint:unused // for generated code
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			for _, list := range relatedListsOf(r, table) {
				if list.may(r) == nil {
					http.Redirect(w, r, string(ui.Link(r.URL.RequestURI()).At(r.URL.EscapedPath()+list.path)), http.StatusSeeOther)
					return
				}
			}
			next.ServeHTTP(w, r)
		})
	}
}

// backToRowPage is the NextFor of a form that posts to the address of a row. The parameter back has the tab over which the form was open.
func backToRowPage(r *http.Request, _ any) string { //nolint:unused // for generated code
	if back := r.URL.Query().Get("back"); strings.HasPrefix(back, r.URL.EscapedPath()+"/") {
		return back
	}
	return r.URL.EscapedPath()
}

package site

// resource.RowPage gives each row a page, and resource.Under adds lists to it. Each list is a tab with an address of its own, because
// two lists on one page would share their search, their order and their checked rows.

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/ui"
)

// EditRowParameter opens the dialog of a page's own row. No filter of a list can have a name with a dash.
const EditRowParameter = "edit-row"

// RowPages has the functions that render the pages of rows, by table.
type RowPages map[string]func(*App, *http.Request) (templ.Component, error)

// RowPage returns the page of a table's rows. So a feature can serve a tab of that page without importing the feature that has it.
// Call it in Feature.Routes, because it panics if no feature has that page.
func (a *App) RowPage(table string) web.PageFunc {
	for _, f := range a.features {
		if show := f.RowPages[table]; show != nil {
			return func(r *http.Request) (templ.Component, error) {
				page, err := show(a, r)
				if missing, ok := errors.AsType[*web.Error](err); ok && missing.Status == http.StatusNotFound {
					if list, isFound := listOfForm(r, table); isFound {
						return tabWithoutRow(list.Label, missing.Text, list.Show(r)), nil
					}
				}
				return page, err
			}
		}
	}
	if a.config.test.lacksFeatures {
		return standInRowPage(table)
	}
	panic(fmt.Sprintf("a feature has a tab under %q, but no feature in main.go has that table in its RowPages: "+
		"add the feature that has the page, or remove the tab, such as its resource.Under", table))
}

// RelatedList is a tab that a feature adds to the pages of a table's rows.
type RelatedList struct {
	Under       string // that table
	Label, Path string // the path follows that of the row
	May         func(*http.Request) error
	Show        func(*http.Request) templ.Component // the list with its buttons and dialogs
}

// RowPageParts is what the page of a row shows besides its facts.
type RowPageParts struct {
	Here      ui.Link // with the state of the list and the Origin, and without a dialog
	IsEditing bool
	Tabs      []ui.Tab
	List      templ.Component // of the current tab; nil if there is none
}

// RowPageOf reads the address of a page. The row is in a table, and its page is at a path.
func RowPageOf(r *http.Request, table, path string) (RowPageParts, error) {
	address := web.PageURL(r)
	from := address.Query().Get(ui.FromParameter)
	page := RowPageParts{Here: ui.Link(path).With(ui.FromParameter, from), IsEditing: address.Query().Has(EditRowParameter)}
	for _, list := range relatedListsOf(r, table) {
		isCurrent, refusal := address.Path == path+list.Path, list.May(r)
		if isCurrent && refusal != nil {
			return RowPageParts{}, refusal
		}
		if refusal == nil {
			page.Tabs = append(page.Tabs, ui.Tab{Label: list.Label, Link: ui.Link(path+list.Path).With(ui.FromParameter, from), IsCurrent: isCurrent})
		}
		if isCurrent {
			page.Here = ui.Link(address.RequestURI()).With(EditRowParameter, "").With("new", "").With("edit", "").With(ui.DeletedParameter, "")
			page.List = list.Show(r)
		}
	}
	return page, nil
}

func relatedListsOf(r *http.Request, table string) []RelatedList {
	var lists []RelatedList
	for _, f := range navigationOf(r.Context()).features {
		lists = append(lists, f.Related...)
	}
	return slices.DeleteFunc(lists, func(list RelatedList) bool { return list.Under != table })
}

// listOfForm returns the tab whose form a browser has sent. That form must return with its entries even if the page's row is gone.
func listOfForm(r *http.Request, table string) (RelatedList, bool) {
	tab := web.PageURL(r).Path
	if r.Method != http.MethodPost || IsProgram(r) || !strings.HasPrefix(r.URL.Path, tab) {
		return RelatedList{}, false
	}
	for _, list := range relatedListsOf(r, table) {
		if strings.HasSuffix(tab, list.Path) && list.May(r) == nil {
			return list, true
		}
	}
	return RelatedList{}, false
}

// OpenFirstTab is middleware for the address of a row in a table. It leads to the first list that the user may see, if there is one.
func OpenFirstTab(table string) func(http.Handler) http.Handler {
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			for _, list := range relatedListsOf(r, table) {
				if list.May(r) == nil {
					http.Redirect(w, r, string(ui.Link(r.URL.RequestURI()).At(r.URL.EscapedPath()+list.Path)), http.StatusSeeOther)
					return
				}
			}
			next.ServeHTTP(w, r)
		})
	}
}

// BackToRowPage is the NextFor of a form that posts to the address of a row. The parameter back has the page over which the form was open.
func BackToRowPage(r *http.Request, _ any) string {
	return BackToRow(r, r.URL.EscapedPath())
}

// BackToRow is BackToRowPage for a form that posts elsewhere. It gets the path of the row.
func BackToRow(r *http.Request, row string) string {
	back := r.URL.Query().Get("back")
	if strings.HasPrefix(back, row+"/") || strings.HasPrefix(back, row+"?") {
		return back
	}
	return row
}

// BackToList returns the list from which the user came to the page in the parameter back, or else all, which is the plain list.
func BackToList(r *http.Request, all string) string {
	return string(ui.Link(r.URL.Query().Get("back")).Origin(ui.Link(all)))
}

package resource

import (
	"net/url"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/site"
)

// Pages says how the rows of a table look. It needs Cells, and also Fields if a user may add or change a row.
type Pages[T any] struct {
	Cells  func(Cells, T) templ.Component // the columns of the list, which are also the facts of one row
	Fields func(Form, T) templ.Component  // the inputs of both dialogs
	NewRow T                              // what the dialog for a new row begins with
	Title  func(T) string                 // replaces Rows.Title on the pages
	Texts  Texts

	// With has what the table gets besides its list and its dialogs, such as Menu, RowPage or Import.
	With []Part

	RowActions  []Action[T] // buttons on the page of a row
	BulkActions []Action[T] // buttons for the checked rows

	// Query adds conditions to the list, and so to its export. It gets the search as q, the filters, and the values of Tabs and Parameter.
	// It does not hide the page of a row, as table.Def.Visible does.
	Query func(q *table.Query[T], address url.Values)

	// Editable has the fields that a program may change with JSON. To a new row, it can give those that the dialog shows.
	Editable []string

	// Each of these templates replaces a piece of a page. It gets the usual piece as its children, so it can also add something to that.
	Buttons   func(Page) templ.Component // beside the heading of the list
	Content   func(Page) templ.Component // all below that heading
	Filters   func(Page) templ.Component // beside the search field
	NewDialog func(Page) templ.Component
	Sections  func(Page) templ.Component // the tabs and the history, below the facts of a row

	// These do the same, and are live. Viewers with an equal View share one render, so they can use site.UserOf only with PerViewer.
	Body        func(View, table.Page[T]) templ.Component // the table with its pager
	BulkButtons func(View, table.Page[T]) templ.Component // for the checked rows; each reader then gets checkboxes
	Header      func(View, T) templ.Component             // of the page of a row
	RowButtons  func(View, T) templ.Component             // in that header
	Facts       func(View, T) templ.Component             // with the lines
	Editor      func(View, T) templ.Component             // the content of the dialog of a stored row
	PerViewer   bool

	// Own has the feature's further live queries, rules, jobs and routes. A route with the method and the path of a usual one replaces that.
	// As in any site.Feature, a route of a team needs EnterTeam or EnterTeamWithAnyRole.
	// For a form on the list, see ListRoutes.
	Own site.Feature
}

// Action is a button that changes a row. The change passes the functions of Rows.OnWrite and the history, but not Validate.
type Action[T any] struct {
	Name    string         // such as complete, whose address then ends with /do.complete
	Label   string         // is made of the name by default
	May     Right          // nil denies everyone
	If      func(T) bool   // says which rows have the button, and is asked again for the locked row; nil means all
	Change  func(*T) error // can refuse with actors.Reject, and then none of the checked rows is changed
	Confirm string         // a question, or ""
	Done    string         // the message after one row
	DoneAll string         // the message after several, with {count}
	TooLate string         // the message if the row no longer meets the condition
}

// Feature returns what main.go lists. Call it once. It panics about a mistake, so that the program does not start.
//
//go:noinline
func (res *Resource[T, S]) Feature(p Pages[T]) site.Feature {
	res.pages = p
	return res.core.define(anyPages{
		cells: withAny(p.Cells), fields: withAny(p.Fields), texts: p.Texts, parts: p.With, editable: p.Editable, hasQuery: p.Query != nil,
		rowActions: anyActions(p.RowActions), bulkActions: anyActions(p.BulkActions),
		buttons: p.Buttons, content: p.Content, filters: p.Filters, newDialog: p.NewDialog, sections: p.Sections,
		body: withAny(p.Body), bulkButtons: withAny(p.BulkButtons),
		header: withAny(p.Header), rowButtons: withAny(p.RowButtons), facts: withAny(p.Facts), editor: withAny(p.Editor),
		perViewer: p.PerViewer, own: p.Own,
	})
}

// anyPages is Pages without its type parameter. Each any points to a row, or to a page of rows.
type anyPages struct {
	cells    func(Cells, any) templ.Component
	fields   func(Form, any) templ.Component
	texts    Texts
	parts    []Part
	editable []string
	hasQuery bool

	rowActions, bulkActions                              []*action
	buttons, content, filters, newDialog, sections       func(Page) templ.Component
	body, bulkButtons, header, rowButtons, facts, editor func(View, any) templ.Component
	perViewer                                            bool
	own                                                  site.Feature
}

// withAny returns a template that gets a *T as an any. It returns nil for nil.
//
//go:noinline
func withAny[P, T any](show func(P, T) templ.Component) func(P, any) templ.Component {
	if show == nil {
		return nil
	}
	return func(p P, value any) templ.Component { return show(p, *value.(*T)) }
}

//go:noinline
func anyActions[T any](actions []Action[T]) (all []*action) {
	for _, a := range actions {
		act := &action{name: a.Name, label: a.Label, may: a.May, confirm: a.Confirm, done: a.Done, doneAll: a.DoneAll, tooLate: a.TooLate}
		act.isPossible = func(row any) bool { return a.If == nil || a.If(*row.(*T)) }
		if a.Change != nil {
			act.change = func(row any) error { return a.Change(row.(*T)) }
		}
		all = append(all, act)
	}
	return all
}

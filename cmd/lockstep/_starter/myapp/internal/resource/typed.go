package resource

// This file hides the types of a row and of its scope from the rest of the package, which Go then compiles only once.

import (
	"context"
	"database/sql"
	"net/http"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/site"
)

// anyTable is all that needs those types.
type anyTable interface {
	defineQueries()
	defineChoices(name, field string) choices
	defineImport(label string) table.Import
	onList(name string, show func(View, anyPage) templ.Component) *views.Keyed[Params]
	onRow(name string, show func(View, anyRow) templ.Component) *views.Keyed[Params]

	// address returns that of the request's list at a path.
	address(r *http.Request, path string) string
	// list and row each return a views.Object.
	list(r *http.Request) templ.Component
	row(r *http.Request, id string) templ.Component
	newRow() anyRow
	fileLimit(field string) string

	// These two ask the rule of the live query One.
	readID(a *site.App, r *http.Request, id string) (string, error)
	readFile(a *site.App, r *http.Request, id, field string) (actors.File, error)
	isVisible(a *site.App, r *http.Request, id string) (bool, error)

	addHandler(*site.App, web.Answer) http.HandlerFunc
	editHandler(*site.App, web.Answer) http.HandlerFunc
	exportHandler(*site.App) http.HandlerFunc
	deleter(*http.Request) deleter
	change(r *http.Request, tx *sql.Tx, id string, change func(anyRow) error) error
}

// deleter is the part of table.Rows that needs no row.
type deleter interface {
	Delete(ctx context.Context, tx *sql.Tx, ids []string) (int64, error)
	DeleteWithUndo(ctx context.Context, tx *sql.Tx, ids []string) (table.Deletion, error)
	Restore(ctx context.Context, tx *sql.Tx, ids []string) (int64, error)
}

// anyRow is a row whose ID is "" if it is new, or if the viewer sees no such row.
type anyRow struct {
	ID, Title string
	value     any // points to the struct
}

type anyPage struct {
	table.Position
	rows  []anyRow
	value any // points to the table.Page
}

// typed implements anyTable.
type typed[T any, S ~string] struct {
	res *Resource[T, S]
}

func (t typed[T, S]) defineQueries() {
	c, rows := t.res.core, t.res.Rows
	mayRead := ruleOf[S](c, c.def.Read)
	c.addRules(t.res.List.Readers(mayRead), t.res.One.Readers(mayRead), senders(c, t.res.Add, c.def.Add), senders(c, t.res.Edit, c.def.Change))
	if c.hasFilterChoices() {
		choices := table.NewFilterChoices(c.def.Plural+"_filter_choices", rows)
		c.addRules(choices.Readers(mayRead))
		c.filterChoices = func(scope, field string) views.FirstChoices { return choices.In(S(scope), field) }
	}
	if c.def.Table.History {
		changes, deleted := table.NewHistory(c.def.Singular+"_history", rows), table.NewDeleted("deleted_"+c.def.Plural, rows)
		c.addRules(changes.Readers(mayRead), deleted.Readers(ruleOf[S](c, c.def.Delete)))
		c.defineHistory(changes, deleted, typedHistory[S]{changes, deleted, rows.StateOf})
	}
}

func (t typed[T, S]) defineChoices(name, field string) choices {
	c, query := t.res.core, table.NewFieldChoices(name, t.res.Rows, field)
	c.addRules(query.Readers(ruleOf[S](c, either{c.def.Add, c.def.Change})))
	return func(scope, narrowedTo string) views.FirstChoices { return query.Narrowed(S(scope), narrowedTo) }
}

func (t typed[T, S]) defineImport(label string) table.Import {
	c := t.res.core
	return table.NewImport(c.def.Plural, label, t.res.Rows, ruleOf[S](c, c.def.Add),
		table.MayUpdate(ruleOf[S](c, c.def.Change)), table.MayUndo(ruleOf[S](c, c.def.Delete)))
}

//go:noinline
func (t typed[T, S]) onList(name string, show func(View, anyPage) templ.Component) *views.Keyed[Params] {
	return views.Keyed1(name, t.res.List, func(p Params, page table.Page[T]) templ.Component {
		rows := make([]anyRow, len(page.Rows))
		for i := range rows {
			rows[i] = t.anyRow(&page.Rows[i])
		}
		return show(View{p, t.res.core}, anyPage{page.Position, rows, &page})
	})
}

//go:noinline
func (t typed[T, S]) onRow(name string, show func(View, anyRow) templ.Component) *views.Keyed[Params] {
	return views.Keyed1(name, t.res.One, func(p Params, row T) templ.Component { return show(View{p, t.res.core}, t.anyRow(&row)) })
}

func (t typed[T, S]) anyRow(row *T) anyRow {
	if title := t.res.pages.Title; title != nil {
		return anyRow{t.res.Rows.ID(*row), title(*row), row}
	}
	return anyRow{t.res.Rows.ID(*row), t.res.Rows.Title(*row), row}
}

func (t typed[T, S]) query(f Filter[S]) table.Query[T] {
	q := t.res.Rows.List(f.ListState)
	if f.Parent.ID != "" {
		q.Refers(t.res.core.fields.named(f.Parent.Field).SQL, f.Parent.ID)
	}
	if narrow := t.res.pages.Query; narrow != nil {
		narrow(&q, parametersOf(f.Search, f.Filters))
	}
	return q
}

func (t typed[T, S]) filter(r *http.Request) Filter[S] {
	f := Filter[S]{t.res.Rows.StateOf(r), t.res.core.parentOf(r)}
	f.Filters = t.res.core.withOwnParameters(r, f.Filters)
	return f
}

func (t typed[T, S]) address(r *http.Request, path string) string { return t.filter(r).URL(path) }

func (t typed[T, S]) list(r *http.Request) templ.Component {
	return views.Object(t.res.List.With(t.filter(r)))
}

func (t typed[T, S]) row(r *http.Request, id string) templ.Component {
	return views.Object(t.res.One.With(t.res.Rows.RefOf(r, id)))
}

func (t typed[T, S]) newRow() anyRow { return anyRow{value: new(t.res.pages.NewRow)} }

func (t typed[T, S]) fileLimit(field string) string { return t.res.Rows.FileLimit(field) }

func (t typed[T, S]) readID(a *site.App, r *http.Request, id string) (string, error) {
	row, err := t.res.One.With(t.res.Rows.RefOf(r, id)).Snapshot(r.Context(), a.Runtime())
	return t.res.Rows.ID(row), err
}

func (t typed[T, S]) readFile(a *site.App, r *http.Request, id, field string) (actors.File, error) {
	return t.res.One.File(r.Context(), a.Runtime(), t.res.Rows.RefOf(r, id), field)
}

func (t typed[T, S]) isVisible(a *site.App, r *http.Request, id string) (bool, error) {
	row, err := t.res.Rows.For(r).Read(r.Context(), a.DB(), id)
	return t.res.Rows.ID(row) != "", err
}

func (t typed[T, S]) addHandler(a *site.App, answer web.Answer) http.HandlerFunc {
	insert := func(r *http.Request, tx *sql.Tx, row T) (string, error) {
		return t.res.Rows.For(r).Insert(r.Context(), tx, row)
	}
	return web.Write(a.Live(), t.res.Add, insert, answer, t.res.Rows.Clean)
}

func (t typed[T, S]) editHandler(a *site.App, answer web.Answer) http.HandlerFunc {
	return web.WriteCommand(a.Live(), t.res.Edit, t.res.Update, answer)
}

func (t typed[T, S]) exportHandler(a *site.App) http.HandlerFunc {
	return t.res.List.Export(a.Live(), a.Tables(), t.filter)
}

func (t typed[T, S]) deleter(r *http.Request) deleter { return t.res.Rows.For(r) }

func (t typed[T, S]) change(r *http.Request, tx *sql.Tx, id string, change func(anyRow) error) error {
	return t.res.Rows.For(r).Update(r.Context(), tx, id, func(row *T) error { return change(t.anyRow(row)) })
}

// typedHistory implements historyObjects.
type typedHistory[S ~string] struct {
	changes *table.History[S]
	deleted *table.Deleted[S]
	stateOf func(*http.Request) table.ListState[S]
}

func (h typedHistory[S]) changesOf(r *http.Request, id string, page int) templ.Component {
	return views.Object(h.changes.With(h.stateOf(r).Ref(id), page))
}

func (h typedHistory[S]) deletion(r *http.Request, id string) templ.Component {
	return views.Object(h.deleted.WithDeletion(h.stateOf(r), id))
}

func (h typedHistory[S]) allDeleted(r *http.Request) templ.Component {
	return views.Object(h.deleted.With(h.stateOf(r)))
}

//go:noinline
func ruleOf[S ~string](c *core, right Right) func(context.Context, S) error {
	return func(ctx context.Context, scope S) error { return c.allow(ctx, string(scope), right) }
}

//go:noinline
func senders[In any](c *core, form *views.FormType[In], right Right) actors.Rule {
	return web.Senders(form, func(r *http.Request, _ In) error { return c.allowRequest(r, right) })
}

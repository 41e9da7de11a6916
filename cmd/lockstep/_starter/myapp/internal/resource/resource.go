// Package resource has the routes, pages, live queries, rules and dialogs of all tables. A feature declares only what is its own:
//
//	var Resource = resource.New[Row](resource.PerOwner, resource.Def{
//		Singular: "customer",
//		Read:     resource.SignedIn,
//		Table:    table.Def{Name: "customers", Alias: "c"},
//	})
//
//	var Feature = Resource.Feature(resource.Pages[Row]{Cells: cells})
//
// These are two variables, so that the feature's templates can use the first. The package is yours to change, and a change here holds for
// all such features. It builds on table, views, web, ui and site, as a feature that you write by hand does.
//
// To see what a request does, begin at routes.go. The markup is in list.templ, row.templ and dialog.templ, and the sentences in texts.go.
// Only this file, pages.go and typed.go know the type of a row. Go compiles them again for each feature, so keep their functions short.
package resource

import (
	"context"
	"database/sql"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
)

// Def describes a table, and says who may do what with its rows.
type Def struct {
	// Singular names one row, such as order_item. Plural is the name of the table by default. The address, the names of the live queries
	// and forms, and the default Texts are made of both.
	Singular, Plural string

	// A right that is missing denies everyone. A user has the other three only if they also have Read.
	Read   Right // the list with its export, and each row with its page, its files and its history
	Add    Right // also an import
	Change Right // also by an import
	Delete Right // also Undo and the deleted rows

	// Table gets the roles of Read as its Readers, unless it has some.
	Table table.Def
}

// Resource is a table with its live queries and forms.
type Resource[T any, S ~string] struct {
	Rows *table.Table[T, S]
	List *table.List[Filter[S], T, S]
	One  *table.One[T, S]

	Add  *views.FormType[T]
	Edit *views.FormType[actors.Edit[T]]

	core  *core
	pages Pages[T] // Feature sets it as the program starts
}

// Filter is the state of a list. Pages with equal filters share one read.
type Filter[S ~string] struct {
	table.ListState[S]
	Parent Parent `json:"parent,omitzero"`
}

// New defines a table with its live queries and forms. It panics about a mistake, so that the program does not start.
//
//go:noinline
func New[T any, S ~string](area Area[S], def Def) *Resource[T, S] {
	c := newCore(area.place, def)
	res := &Resource[T, S]{Rows: table.New[T](area.scope, c.def.Table), core: c}
	res.List = table.NewList(c.def.Plural, res.Rows, typed[T, S]{res}.query)
	res.One = table.NewOne(c.def.Singular, res.Rows)
	res.Add = views.DefineForm[T]("add_" + c.def.Singular)
	res.Edit = views.DefineForm[actors.Edit[T]]("edit_" + c.def.Singular)
	c.table, c.fields, c.addForm, c.editForm = typed[T, S]{res}, res.Rows.Fields(), res.Add, res.Edit
	return res
}

// MayRead asks the right Read, for a menu, a rule or a route of your own.
func (res *Resource[T, S]) MayRead(ctx context.Context, scope S) error {
	return res.core.allow(ctx, string(scope), res.core.def.Read)
}

// MayChange asks the right Change.
func (res *Resource[T, S]) MayChange(ctx context.Context, scope S) error {
	return res.core.allow(ctx, string(scope), res.core.def.Change)
}

// Update is the function of the form Edit. Its route has a parameter that is named after the Singular, such as {invoice_id}. It stores the
// fields that the user has changed. If one was changed in another window too, the form shows both values.
func (res *Resource[T, S]) Update(r *http.Request, tx *sql.Tx, edit actors.Edit[T]) error {
	return res.Rows.For(r).Update(r.Context(), tx, res.core.idIn(r), func(row *T) error { return res.Rows.Apply(edit, row) })
}

package table

import (
	"context"
	"database/sql"
	"net/http"
	"reflect"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/querydef"
)

// RowRef names one row. Make it with [Table.RefOf] or [ListState.Ref], because it can get more fields.
type RowRef[S ~string] struct {
	Scope  S      `json:"scope"`
	Viewer Viewer `json:"viewer,omitzero"`
	ID     string `json:"id"`
}

func (r RowRef[S]) scopeID() string { return string(r.Scope) }

func (r RowRef[S]) viewer() Viewer { return r.Viewer }

// RefOf names the row with an id in the scope of a request. A visitor can send any text as that id.
func (t *Table[T, S]) RefOf(r *http.Request, id string) RowRef[S] {
	scope, viewer := t.table.viewOf(r)
	return RowRef[S]{S(scope), viewer, id}
}

// One is the live query for one row with its lines. Its result is the zero value if the viewer sees no such row, so that a page can say so.
// It is used like a [List].
type One[T any, S ~string] struct {
	actors.Observed[T, T]
	table *untypedTable
}

// NewOne defines a live query with a name. It follows tables as [NewList] does.
//
//go:noinline
func NewOne[T any, S ~string](name string, t *Table[T, S]) *One[T, S] {
	o := &One[T, S]{table: t.table}
	o.Observed = define[T](name, reflect.TypeFor[RowRef[S]](), func(ctx context.Context, tx, parameters any) (any, error) {
		ref, row := parameters.(RowRef[S]), new(T)
		return row, o.table.seenBy(string(ref.Scope), ref.Viewer).Read(ctx, tx.(*sql.Tx), ref.ID, row)
	})
	follow(o, t.table.rowReads, t.table.scope)
	return o
}

// With addresses a row, for views.Object. A handler reads it with the method Snapshot of the result.
func (o *One[T, S]) With(ref RowRef[S]) actors.Ref[T] {
	return actors.LiveQueryRef(o.Actor(), ref)
}

// Definition implements actors.AnyType.
func (o *One[T, S]) Definition() *actors.Definition { return o.Actor().Definition() }

// Every is like [List.Every].
func (o *One[T, S]) Every(d time.Duration) *One[T, S] {
	querydef.SetEvery(o.Definition().LiveQuery, d)
	return o
}

// Readers returns the rule for who may see the rows of a scope, and download their files. It is like [List.Readers].
func (o *One[T, S]) Readers(may func(ctx context.Context, scope S) error) actors.Rule {
	return readers(o, &o.table.viewers, ruleWithoutType(may))
}

// File returns the file in the field with a name in JSON, for web.Live.File. It asks the rule of [One.Readers]. If there is no such row,
// field or file, it returns the zero File, which Live.File answers with 404.
//
//	r.Get("/invoices/{id}/file/{field}", live.File(func(r *http.Request) (actors.File, error) {
//		return OneInvoice.File(r.Context(), rt, invoiceRows.RefOf(r, r.PathValue("id")), r.PathValue("field"))
//	}))
func (o *One[T, S]) File(ctx context.Context, c actors.Client, ref RowRef[S], field string) (actors.File, error) {
	row, err := o.With(ref).Snapshot(ctx, c)
	return o.table.File(&row, field), err
}

package table

import (
	"context"
	"database/sql"
	"net/http"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
)

// RowRef names one row. Make it with [Table.RefOf] or [ListState.Ref], because it can get more fields.
type RowRef[S ~string] struct {
	Scope S      `json:"scope"`
	ID    string `json:"id"`
}

func (r RowRef[S]) scopeID() string { return string(r.Scope) }

// RefOf names the row with an id in the scope of a request. A visitor can send any text as that id.
func (t *Table[T, S]) RefOf(r *http.Request, id string) RowRef[S] {
	return RowRef[S]{Scope: S(t.table.scopeOf(r)), ID: id}
}

// One is the live query for one row with its lines. Its result is the zero value if there is no such row, so that a page can say so.
type One[T any, S ~string] struct {
	*livequery.Query[RowRef[S], T]
	table *untypedTable
}

// NewOne defines a live query with a name. It follows tables as [NewList] does.
//
//go:noinline
func NewOne[T any, S ~string](name string, t *Table[T, S]) *One[T, S] {
	live := livequery.New(name, func(ctx context.Context, tx *sql.Tx, ref RowRef[S]) (T, error) {
		return t.In(ref.Scope).Read(ctx, tx, ref.ID)
	})
	follow(live, t.table.rowReads, t.table.scope)
	return &One[T, S]{live, t.table}
}

// Every is like [List.Every].
func (o *One[T, S]) Every(d time.Duration) *One[T, S] {
	o.Query.Every(d)
	return o
}

// Readers returns the rule for who may see the rows of a scope, and download their files. It is like [List.Readers].
func (o *One[T, S]) Readers(may func(ctx context.Context, scope S) error) actors.Rule {
	return readers(o.Query, ruleWithoutType(may))
}

// File returns the file in the field with a name in JSON, for web.Live.File. It asks the rule of [One.Readers]. If there is no such row,
// field or file, it returns the zero File, which Live.File answers with 404.
func (o *One[T, S]) File(ctx context.Context, c actors.Client, ref RowRef[S], field string) (actors.File, error) {
	row, err := o.With(ref).Snapshot(ctx, c)
	return o.table.File(&row, field), err
}

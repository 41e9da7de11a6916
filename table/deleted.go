package table

import (
	"context"
	"database/sql"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Deletion is the result of [Rows.DeleteWithUndo].
type Deletion struct {
	ID    string `json:"id"` // for [Deleted.WithDeletion]
	Count int64  `json:"count"`
}

// DeletedRow is a row that [Rows.Restore] can bring back.
type DeletedRow struct {
	ID, Title    string
	Time         time.Time // of the deletion
	UserID, User string    // who has deleted it, as in a [Change]
	Detail       string    // has some fields, among them what tells it from the rows of its page with the same title; "" for an Undo
}

// Deleted is the live query for the rows that were deleted in the last 30 days, from the newest. A viewer who does not see all rows of the
// table has only those that they have deleted themselves, and would see again. It is used like a [List].
type Deleted[S ~string] struct {
	actors.Observed[Page[DeletedRow], Page[DeletedRow]]
	table *untypedTable
}

var _ actors.Observed[Page[DeletedRow], Page[DeletedRow]] = (*Deleted[string])(nil)

// NewDeleted defines a live query with a name. It panics if the table's Def lacks History.
//
//go:noinline
func NewDeleted[T any, S ~string](name string, t *Table[T, S]) *Deleted[S] {
	return &Deleted[S]{t.table.defineDeleted(name), t.table}
}

//go:noinline
func (t *untypedTable) defineDeleted(name string) actors.Observed[Page[DeletedRow], Page[DeletedRow]] {
	return defineLog(name, t, "deleted_rows", func(ctx context.Context, tx *sql.Tx, r *rows.Rows, p logPage) (_ Page[DeletedRow], err error) {
		var found []rows.DeletedRow
		var at rows.Position
		if p.Page == 0 {
			found, at, err = r.DeletedBy(ctx, tx, p.ID)
		} else {
			found, at, err = r.Deleted(ctx, tx, rows.State{Search: p.Search, Page: p.Page, Filters: p.Filters, Me: p.Me})
		}
		return Page[DeletedRow]{Position(at), convertAll(found, func(row rows.DeletedRow) DeletedRow { return DeletedRow(row) })}, err
	})
}

// With addresses the page that a state has, for views.Object. The search looks at all fields that a history has. Of the filters, only
// those with the id of a reference or of a tag apply. It ignores the order.
func (d *Deleted[S]) With(state ListState[S]) actors.Ref[Page[DeletedRow]] {
	return actors.LiveQueryRef(d.Actor(), logPage{
		Scope: string(state.Scope), Viewer: state.Viewer, Page: max(state.Page, 1), Search: state.Search, Filters: state.Filters, Me: state.Me,
	})
}

// WithDeletion addresses the rows of one deletion that are not restored yet, for a message with Undo. A visitor can send any text as its id.
func (d *Deleted[S]) WithDeletion(state ListState[S], deletion string) actors.Ref[Page[DeletedRow]] {
	return actors.LiveQueryRef(d.Actor(), deletionPage(string(state.Scope), state.Viewer, deletion))
}

// maxDeletionID is more than the id of a deletion has. A longer text could exceed the limit of a live query's parameters.
const maxDeletionID = 64

//go:noinline
func deletionPage(scope string, viewer Viewer, id string) logPage {
	if len(id) > maxDeletionID || !statement.IsStorable(id) {
		id = ""
	}
	return logPage{Scope: scope, Viewer: viewer, ID: id}
}

// Definition implements actors.AnyType.
func (d *Deleted[S]) Definition() *actors.Definition { return d.Actor().Definition() }

// Readers returns the rule for who may see the deleted rows of a scope. It is like [List.Readers].
func (d *Deleted[S]) Readers(may func(ctx context.Context, scope S) error) actors.Rule {
	return readers(d, &d.table.viewers, ruleWithoutType(may))
}

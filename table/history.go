package table

import (
	"context"
	"database/sql"
	"maps"
	"reflect"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// Change is one write in the history of a row. The Fields and Lines of an Update are what it has changed. Those of a Restore are what has
// not come back, with the lost values in From.
type Change struct {
	ID     string
	Kind   WriteKind
	Time   time.Time
	UserID string // "" for a job without a user
	User   string // the name that the user has now, or "" if there is no such user
	Fields []FieldChange
	Lines  []LineChange
}

// FieldChange has two values of a field, as people have read them at the time: the label of a reference, and the name of a file. A viewer
// who does not see all rows of a reference gets the label that they see now, or "Hidden". Two values that would read alike get a hint
// in parentheses.
type FieldChange struct {
	Name, Label string // in JSON, and for people
	From, To    string // "" for an empty field
}

// LineChange is a line that was added, changed or removed.
type LineChange struct {
	Kind        WriteKind
	Name, Label string // of the parent's slice
	Title       string
	Fields      []FieldChange
}

// History is the live query for a page of the changes of one row, from the newest. It has none unless the viewer sees that row. It is
// used like a [List].
type History[S ~string] struct {
	actors.Observed[Page[Change], Page[Change]]
	table *untypedTable
}

// logPage is the parameter of a History and of a Deleted.
type logPage struct {
	Scope  string `json:"scope"`
	Viewer Viewer `json:"viewer,omitzero"`
	ID     string `json:"id,omitzero"` // of the row, or of the deletion
	Page   int    `json:"page,omitzero"`

	// These are as in a ListState.
	Search  string `json:"search,omitzero"`
	Filters string `json:"filters,omitzero"`
	Me      string `json:"me,omitzero"`
}

func (p logPage) scopeID() string { return p.Scope }
func (p logPage) viewer() Viewer  { return p.Viewer }

// NewHistory defines a live query with a name. It panics if the table's Def lacks History.
//
//go:noinline
func NewHistory[T any, S ~string](name string, t *Table[T, S]) *History[S] {
	return &History[S]{t.table.defineHistory(name), t.table}
}

//go:noinline
func (t *untypedTable) defineHistory(name string) actors.Observed[Page[Change], Page[Change]] {
	return defineLog(name, t, "row_history", func(ctx context.Context, tx *sql.Tx, r *rows.Rows, p logPage) (Page[Change], error) {
		changes, at, err := r.History(ctx, tx, p.ID, p.Page)
		return Page[Change]{Position(at), convertAll(changes, changeOf)}, err
	})
}

func changeOf(c rows.Change) Change {
	fieldOf := func(f rows.FieldChange) FieldChange { return FieldChange(f) }
	lineOf := func(l rows.LineChange) LineChange {
		return LineChange{WriteKind(l.Kind), l.Name, l.Label, l.Title, convertAll(l.Fields, fieldOf)}
	}
	return Change{c.ID, WriteKind(c.Kind), c.Time, c.UserID, c.User, convertAll(c.Fields, fieldOf), convertAll(c.Lines, lineOf)}
}

func convertAll[From, To any](all []From, convert func(From) To) (converted []To) {
	for _, one := range all {
		converted = append(converted, convert(one))
	}
	return converted
}

// defineLog defines a live query that reads one of the tables in which a history is kept.
func defineLog[T any](
	name string, t *untypedTable, log string, read func(context.Context, *sql.Tx, *rows.Rows, logPage) (T, error),
) actors.Observed[T, T] {
	if err := t.CheckHistory(); err != nil {
		panic(err.Error())
	}
	query := define[T](name, reflect.TypeFor[logPage](), func(ctx context.Context, tx, parameters any) (any, error) {
		p := parameters.(logPage)
		page, err := read(ctx, tx.(*sql.Tx), t.seenBy(p.Scope, p.Viewer), p)
		return &page, err
	})
	tables := maps.Clone(t.allReads)
	tables.add(reads{log: t.scope.column, t.scope.users.Table: ""})
	follow(query.Actor(), tables, t.scope)
	return query
}

// With addresses a page of the history of a row, for views.Object. Its number counts from 1.
func (h *History[S]) With(ref RowRef[S], page int) actors.Ref[Page[Change]] {
	return actors.LiveQueryRef(h.Actor(), logPage{Scope: string(ref.Scope), Viewer: ref.Viewer, ID: ref.ID, Page: page})
}

// Definition implements actors.AnyType.
func (h *History[S]) Definition() *actors.Definition { return h.Actor().Definition() }

// Readers returns the rule for who may see the histories in a scope. It is like [List.Readers].
func (h *History[S]) Readers(may func(ctx context.Context, scope S) error) actors.Rule {
	return readers(h, &h.table.viewers, ruleWithoutType(may))
}

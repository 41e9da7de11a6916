package table

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"reflect"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/visibility"
	"github.com/lockstep-go/lockstep/views"
)

// Table is a table whose rows are of the struct type T, and belong to an S. It is safe for concurrent use.
type Table[T any, S ~string] struct {
	table *untypedTable
}

// untypedTable is a Table without its type parameters.
type untypedTable struct {
	*rows.Table
	def                           Def // has no Source
	scope                         untypedScope
	listReads, rowReads, allReads reads
	viewers                       viewerFinder
}

// untypedScope is a Scope without its type parameter.
type untypedScope struct {
	column    string
	of        func(*http.Request) string
	ruleReads map[string]string
	locale    *Locale
	users     *Users        // may be nil
	roles     *untypedRoles // may be nil
	schema    *Schema
}

//go:noinline
func withoutType[S ~string](s Scope[S]) untypedScope {
	untyped := untypedScope{column: s.Column, ruleReads: s.RuleReads, locale: s.Locale, users: s.Users, roles: (*untypedRoles)(s.Roles)}
	untyped.schema = cmp.Or(s.Schema, &defaultSchema)
	if of := s.Of; of != nil {
		untyped.of = func(r *http.Request) string { return string(of(r)) }
	}
	return untyped
}

// New defines a table. It panics about a mistake in the scope, the Def or a tag, so that the program does not start.
//
//go:noinline
func New[T any, S ~string](scope Scope[S], def Def) *Table[T, S] {
	return &Table[T, S]{newTable(reflect.TypeFor[T](), withoutType(scope), def)}
}

func newTable(row reflect.Type, scope untypedScope, def Def) *untypedTable {
	if scope.column != "" && scope.of == nil {
		panic(fmt.Sprintf("table %s: its Scope has the Column %q, so it needs the function Of", def.Name, scope.column))
	}
	if err := def.replaceSources(row, scope); err != nil {
		panic(fmt.Sprintf("table %s: %v", def.Name, err))
	}
	forRows := def.forRows(row)
	forRows.Users, forRows.Rules, forRows.Registry = scope.users.forRows(), scope.rules(), &scope.schema.tables
	t, err := rows.New(forRows, scope.column, scope.locale.mustFill())
	if err != nil {
		panic(fmt.Sprintf("table %s: %v", def.Name, err))
	}
	who := viewerFinder{scope: scope, tables: def.allReads(row, scope.column).tables()}
	if def.History {
		who.restores = def.Name
	}
	return &untypedTable{t, def, scope, def.listReads(row, scope.column), def.rowReads(row, scope.column), def.allReads(row, scope.column), who}
}

//go:noinline
func (t *untypedTable) scopeOf(r *http.Request) string {
	if t.scope.column == "" {
		return ""
	}
	return t.scope.of(r)
}

//go:noinline
func (t *untypedTable) ofUser(ctx context.Context, scope string) *rows.Rows {
	viewer, err := t.viewers.whole(ctx, scope)
	return t.In(scope).SeenBy(viewer, err)
}

//go:noinline
func (t *untypedTable) seenBy(scope string, viewer Viewer) *rows.Rows {
	return t.In(scope).SeenBy(visibility.Viewer(viewer), nil)
}

// For returns the rows that the user of a request sees in its scope. It asks no rule, because each form has its own.
func (t *Table[T, S]) For(r *http.Request) Rows[T] {
	return Rows[T]{t.table.ofUser(r.Context(), t.table.scopeOf(r))}
}

// ForUser is For in a job that acts for the user of a context. It asks for that user's role, so call it before the transaction. If that
// fails, each method of the rows returns the error. If the scope has no Column, pass "".
func (t *Table[T, S]) ForUser(ctx context.Context, scope S) Rows[T] {
	return Rows[T]{t.table.ofUser(ctx, string(scope)).NeedingScope("ForUser")}
}

// AllIn returns all rows of a scope, whoever may see them. It is for a job without a user, and for the function of [Table.OnWrite]. If
// the scope has no Column, pass "". If it has one, "" makes each method of the rows return an error.
func (t *Table[T, S]) AllIn(scope S) Rows[T] {
	return Rows[T]{t.table.In(string(scope)).NeedingScope("AllIn")}
}

// ID returns the id of a row. It is "" for the zero value.
func (t *Table[T, S]) ID(row T) string {
	return t.table.IDOf(&row)
}

// Title returns the name of a row. It is never blank, and has at most about 200 characters.
func (t *Table[T, S]) Title(row T) string {
	return t.table.Title(&row)
}

// FileLimit returns the tag max of the field with a name in JSON for people, such as "10 MB".
func (t *Table[T, S]) FileLimit(field string) string {
	return t.table.FileLimit(field)
}

// EnteredSum returns the field with the tag sum and a name in JSON as pages show it, for the lines that the form around ctx has now. The
// row is the form's initial one, as in views.Entered. A number that cannot be read counts as 0, and a sum that is too large is "".
func (t *Table[T, S]) EnteredSum(ctx context.Context, row T, field string) string {
	entered, _ := views.Entered(ctx, "", row)
	return t.table.DisplaySum(&entered, field)
}

// Clean is the fill function of a form that adds a row. With it, Validate sees the texts as Insert stores them, and the sums. It returns nil.
func (t *Table[T, S]) Clean(_ *http.Request, row *T) error {
	t.table.Clean(row)
	return nil
}

// Apply sets and cleans the fields that a user has changed, and validates the row. Call it in the function of [Rows.Update]. If another
// user has changed one of those fields too, the error makes the form show both values.
//
// A stored row can break today's rules, because it is older than they are, or because another program has written it. So Apply accepts
// a problem that an unchanged column had before, also in one of its lines.
func (t *Table[T, S]) Apply(edit actors.Edit[T], row *T) error {
	return t.table.Apply(rows.Edit{Sent: new(edit.Value()), Changed: edit.Changed, Merge: func() error { return edit.Merge(row) }}, row)
}
